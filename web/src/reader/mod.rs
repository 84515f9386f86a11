//! The one way to read a story: a caption, *Back* and a main button. The lab's [`Telling`] says
//! what they show. Tours, stories, figures and the editor's preview only choose a [`Layout`], and
//! add what is around it.

pub(crate) mod announcer;
mod buttons;
mod caption;
mod question;
pub(crate) mod story;
mod task;

pub(crate) use buttons::{Button, STOPPING_MS};

use crate::actions::user_actions::UserAction;
use crate::base::node_names::NodeNames;
use crate::base::words;
use crate::widgets::shared_widgets::scroll_into_sight;
use buttons::use_just_changed;
use faultline_session::captions::Telling;
use web_sys::Element;
use yew::prelude::*;

/// What has to be in sight. The caption above it shrinks first, and scrolls by itself.
const AWAITED: &str = ".question:has(.answer:enabled), .verdict:not([hidden]), .your-move";
/// The button with which a task goes on, such as *Try again*.
const TASK_BUTTON: &str = ".exercise > .primary-button:not([hidden])";

/// Where a story is read.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Layout {
    Story,
    Tour,
    /// Below the picture: in a figure, on a projector, and as the preview of a script.
    Figure,
    /// A tour in the same place.
    TourFigure,
}

impl Layout {
    /// The classes of the caption's box and of the controls.
    fn classes(self) -> [&'static str; 2] {
        match self {
            Self::Story => ["story-steps", "story-controls"],
            Self::Tour => ["tour-card", "story-controls"],
            Self::Figure | Self::TourFigure => ["figure-caption", "figure-controls"],
        }
    }

    /// Whether the buttons are small, and share a row below the picture with other controls.
    fn is_compact(self) -> bool {
        matches!(self, Self::Figure | Self::TourFigure)
    }

    fn is_tour(self) -> bool {
        matches!(self, Self::Tour | Self::TourFigure)
    }
}

/// What a [`Reader`] is given.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) layout: Layout,
    /// Without it there are only the `explanation` and the other controls.
    pub(crate) telling: Option<Telling>,
    /// What is going on in a run that the captions are not about.
    #[prop_or_default]
    pub(crate) explanation: Option<Html>,
    /// With these, the words of a caption are explained, and its names light their nodes.
    #[prop_or_default]
    pub(crate) names: Option<NodeNames>,
    /// Whether the glossary has arrived, after which the texts are rendered again.
    #[prop_or_default]
    pub(crate) glossary: bool,
    /// The main button at the end of the story.
    #[prop_or_default]
    pub(crate) onward: Option<Button>,
    /// Whether *Back* leads from the first step to another story.
    #[prop_or_default]
    pub(crate) has_previous: bool,
    /// What comes before and after the caption.
    #[prop_or_default]
    pub(crate) around_caption: [Html; 2],
    /// What comes before and after the buttons.
    #[prop_or_default]
    pub(crate) around_buttons: [Html; 2],
    #[prop_or_default]
    pub(crate) hides_controls: bool,
    pub(crate) send: Callback<UserAction>,
}

/// The caption and the controls, as two siblings.
#[component]
pub(crate) fn Reader(props: &Props) -> Html {
    let (card, telling) = (use_node_ref(), props.telling.as_ref());
    let shown = telling.map(|it| {
        let verdict = it.question.as_ref().map(|question| question.outcome.is_some());
        (
            it.captions.clone(),
            verdict,
            it.task.as_ref().map(|task| task.state),
            it.has_left(),
            it.your_move.is_some(),
        )
    });
    use_effect_with(shown, {
        let card = card.clone();
        move |_| {
            let Some(card) = card.cast::<Element>() else { return };
            card.set_scroll_top(0);
            for selector in [AWAITED, TASK_BUTTON] {
                scroll_into_sight(card.query_selector(selector).ok().flatten());
            }
        }
    });
    let just_changed = use_just_changed(props);
    let [card_class, controls_class] = props.layout.classes();
    let [before, after] = props.around_buttons.clone();
    let is_compact = props.layout.is_compact();
    let may_scroll = is_compact || props.layout.is_tour();
    let name = |word| is_compact.then(|| words::plain(word));
    let content = telling.map(|it| caption::view(props, it)).or_else(|| props.explanation.clone());
    html! { <>
        <section class={card_class} ref={card} tabindex={may_scroll.then_some("0")}
            aria-label={name("page-figure-caption")}>
            { content }
        </section>
        <section class={controls_class} hidden={props.hides_controls}
            aria-label={name("page-transport")}>
            { before }{ telling.map(|it| buttons::view(props, it, just_changed)) }{ after }
        </section>
    </> }
}

/// The text with this id, filled with the number of the step and the number of all steps.
pub(crate) fn position(id: &str, telling: &Telling) -> String {
    let (step, count) = (telling.step() + 1, telling.story.moments.len());
    words::say(id, &[("step", step.into()), ("count", count.into())])
}
