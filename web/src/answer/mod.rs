//! What all questions of the tab *Ask* share: the pane that a question gets, and the card with its
//! answer. The tab adds their styles and texts.

use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::state::lab_handle::LabHandle;
use crate::state::memory::Memory;
use crate::widgets::icons::{Icon, icon};
use faultline_scenario::Scenario;
use faultline_session::Session;
use std::rc::Rc;
use yew::prelude::*;

/// The style sheet of panes and answers.
pub(crate) const STYLES: &str = include_str!("answer.css");

/// A question about the algorithm, which fills the space beside the list of questions.
pub(crate) struct Pane {
    /// Its name in a link, which never changes.
    pub(crate) id: &'static str,
    /// The id of its text in the list.
    pub(crate) title: &'static str,
    pub(crate) is_offered: fn(&Session) -> bool,
    pub(crate) view: fn(PaneProps) -> Html,
}

/// What a pane is given.
#[derive(Clone, Properties, PartialEq)]
pub(crate) struct PaneProps {
    /// The run from which the reader came. It is paused, and all of its protocol is loaded.
    pub(crate) lab: LabHandle,
    pub(crate) answers: KeptAnswers,
    /// The reader's choices as the link has them: letters, digits, `.`, `_` and `-`.
    pub(crate) detail: String,
    /// Writes other choices into the link.
    pub(crate) on_detail: Callback<String>,
    /// Opens a run, from which a button leads back to the question.
    pub(crate) play: Callback<Scenario>,
    pub(crate) send: Callback<UserAction>,
}

/// What the panes have found out about one protocol. The tab keeps it while they are closed, also
/// for a reader who asks again from the run of a counter-example.
#[derive(Clone, Default)]
pub(crate) struct KeptAnswers(Rc<Memory>);

impl KeptAnswers {
    /// What the pane with this type has kept. See [`Memory`].
    pub(crate) fn get<T: Default + 'static>(&self) -> Rc<T> {
        self.0.get()
    }
}

impl PartialEq for KeptAnswers {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// What the card is given.
#[derive(Properties, PartialEq)]
pub(crate) struct CardProps {
    /// How the question was understood, and what the answer assumes.
    #[prop_or_default]
    pub(crate) opening: String,
    /// The answer in one sentence, which a screen reader announces.
    pub(crate) headline: String,
    /// What happens in the run that shows it.
    #[prop_or_default]
    pub(crate) steps: Vec<String>,
    /// Reasons and other details.
    #[prop_or_default]
    pub(crate) children: Html,
    #[prop_or_default]
    pub(crate) buttons: Html,
    /// The bounds of a search, in small print.
    #[prop_or_default]
    pub(crate) note: String,
    #[prop_or_default]
    pub(crate) is_busy: bool,
}

/// The answer to a question.
#[component]
pub(crate) fn AnswerCard(props: &CardProps) -> Html {
    html! {
        <section class="answer-card" aria-label={words::plain("page-ask-answer")}
            aria-busy={props.is_busy.to_string()}>
            <p class="answer-opening" hidden={props.opening.is_empty()}>{ &props.opening }</p>
            <p class="answer-headline" role="status">{ &props.headline }</p>
            <div class="answer-body">
                <ol hidden={props.steps.is_empty()}>
                    { for props.steps.iter().map(|step| html! { <li>{ step }</li> }) }
                </ol>
                <div class="answer-details">{ props.children.clone() }</div>
                <div class="answer-buttons">{ props.buttons.clone() }</div>
                <p class="answer-note" hidden={props.note.is_empty()}>{ &props.note }</p>
            </div>
        </section>
    }
}

/// The button *Play this run*.
pub(crate) fn play_button(onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class="primary-button" {onclick}>
            { icon(Icon::Play) }{ words::plain("page-ask-play") }
        </button>
    }
}
