//! The caption and the row of controls, for a run and for a swarm.

use super::presenter::{self, Speed};
use super::projector::Projector;
use crate::actions::course_place;
use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::full_screen::is_full_screen;
use crate::browser::mount_page;
use crate::browser::page_url::{self, ShownControls, ViewOptions};
use crate::diagram::svg_element::set;
use crate::opening::script_player::failed_check_in;
use crate::reader::{Layout, Reader};
use crate::widgets::icons::{Icon, icon};
use crate::widgets::playback_controls::{play_button, step_buttons};
use faultline_lab::drawing;
use faultline_scenario::words::in_english;
use faultline_scenario::{Scenario, Step};
use faultline_session::captions::Telling;
use faultline_wasm::view_options::chosen_sliders;
use std::sync::Once;
use web_sys::Element;
use yew::prelude::*;

/// What a run or a swarm contributes to its figure.
#[derive(Clone, PartialEq)]
pub(crate) struct Parts {
    pub(crate) title: String,
    pub(crate) telling: Option<Telling>,
    /// What is said about a run that follows no story, in place of a caption.
    pub(crate) explanation: Option<Html>,
    pub(crate) playing: bool,
    /// The ids of the names of a step back and a step forward.
    pub(crate) step_names: [&'static str; 2],
    pub(crate) speed: Speed,
    pub(crate) timeline: Html,
    /// The buttons of the protocol.
    pub(crate) buttons: Html,
    /// The id of the line that says what the reader can do in the picture.
    pub(crate) hint: Option<&'static str>,
    /// Renders the sliders with these ids.
    pub(crate) sliders: Callback<Vec<String>, Html>,
    /// Changes whenever another scenario is opened.
    pub(crate) run: u32,
    /// Gives the scenario of the run.
    pub(crate) scenario: Callback<(), Option<Scenario>>,
    /// Writes the fragment of a link to the run as it is now.
    pub(crate) fragment: Callback<(), String>,
    pub(crate) send: Callback<UserAction>,
}

/// The title of a figure. That of a playground names only its protocol.
pub(crate) fn title(protocol: &str, scenario: &str) -> String {
    drawing::title(protocol, if is_playground(scenario) { "" } else { scenario })
}

/// The title after which the files of a run are named. A playground has that of its retold story.
pub(crate) fn file_title(protocol: &str, scenario: &str) -> String {
    if is_playground(scenario) {
        words::say("lab-written-title", &[("protocol", drawing::title(protocol, "").into())])
    } else {
        scenario.to_owned()
    }
}

fn is_playground(title: &str) -> bool {
    title == in_english(|| words::plain("page-playground"))
}

/// What is below the picture of this page.
pub(crate) fn of_page(parts: Parts, options: &ViewOptions) -> Html {
    add_styles_and_texts();
    html! {
        <>
            <Footer {parts} options={options.clone()} is_presented={is_full_screen()}
                sliders={chosen_sliders(&page_url::query())} />
            { view_projector() }
        </>
    }
}

/// See [`super::FigureChunk::projector`].
pub(super) fn view_projector() -> Html {
    add_styles_and_texts();
    html! { if is_full_screen() { <Projector /> } }
}

/// Whatever shows a figure calls this before.
pub(crate) fn add_styles_and_texts() {
    static ADDED: Once = Once::new();
    ADDED.call_once(|| {
        // Without its styles a figure is ugly, and still works.
        let _ = mount_page::add_styles(include_str!("figure.css"));
        words::add(include_str!(concat!(env!("OUT_DIR"), "/figure.txt")));
    });
}

/// What a [`Footer`] is given.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) parts: Parts,
    pub(crate) options: ViewOptions,
    /// The ids of the chosen sliders.
    pub(crate) sliders: Vec<String>,
    /// Whether it fills the screen of a projector.
    #[prop_or_default]
    pub(crate) is_presented: bool,
}

/// The caption and the controls.
#[component]
pub(crate) fn Footer(Props { parts, options, sliders, is_presented }: &Props) -> Html {
    // A slider may replace the scenario, so it is remembered when the run opens.
    let start = use_memo(parts.run, |_| parts.scenario.emit(()));
    let failure = use_memo(parts.run, |_| failed_check_in((*start).as_ref()?));
    let start_again = {
        let (start, send) = (start.clone(), parts.send.clone());
        move |_: MouseEvent| start.iter().for_each(|start| send.emit(open_again(start.clone())))
    };
    let steps = (*start).as_ref().map_or(&[][..], |start| &start.steps);
    let again = words::plain("page-figure-again");
    let after_buttons = html! { <>
        if options.controls == ShownControls::Full {
            { parts.timeline.clone() }
        }
        if options.has_tools() {
            <div class="figure-experiments">
                { parts.buttons.clone() }{ parts.sliders.emit(sliders.clone()) }
            </div>
        }
        if options.is_figure() {
            <button type="button" class="round-button start-again" title={again.clone()}
                aria-label={again} onclick={start_again}>
                { icon(Icon::Again) }
            </button>
            { link_to_page(&parts.fragment) }
        }
        if *is_presented {
            { presenter::view(&parts.speed, &parts.send) }
        }
    </> };
    let play = if *is_presented {
        step_buttons(&parts.send, parts.playing, parts.step_names)
    } else {
        play_button(&parts.send, parts.playing)
    };
    html! {
        <footer class={classes!("figure-footer", parts.telling.is_some().then_some("of-story"))}>
            <h1 class="visually-hidden">{ &parts.title }</h1>
            if let Some(hint) = parts.hint.filter(|_| options.has_tools()) {
                <p class="click-hint"><span>{ words::for_pointer(&words::plain(hint)) }</span></p>
            }
            <Reader layout={Layout::Figure} telling={parts.telling.clone()}
                explanation={parts.explanation.clone()} send={parts.send.clone()}
                around_buttons={[play, after_buttons]}
                hides_controls={options.controls == ShownControls::None} />
            if parts.telling.is_some() {
                { view_caption_space(steps) }
            }
            if let Some(failure) = &*failure {
                <p class="figure-failure" role="alert" tabindex="0">{ failure }</p>
            }
        </footer>
    }
}

fn open_again(start: Scenario) -> UserAction {
    match course_place::fragment() {
        Some(item) => UserAction::Request(ScenarioRequest::link(item)),
        None => {
            let request = ScenarioRequest::link(format!("p={}", start.protocol));
            UserAction::Open(request, Box::new(Ok(start)))
        }
    }
}

/// An invisible box as high as the longest caption and a question. A frame asks its host for that
/// much space.
fn view_caption_space(steps: &[Step]) -> Html {
    let text = |step: &Step| words::translated(&step.text).to_owned();
    let asks = steps.iter().any(|step| step.question.is_some() || step.task.is_some());
    html! {
        <div class={classes!("caption-space", asks.then_some("asks"))} aria-hidden="true">
            { for steps.iter().map(|step| html! { <p data-text={text(step)} /> }) }
        </div>
    }
}

/// Opens the run in a tab of its own. Its address is written only when the reader is about to use
/// it, because the run keeps changing.
fn link_to_page(fragment: &Callback<(), String>) -> Html {
    let href = page_url::share_url(&page_url::fragment(), "");
    // In a notebook the page has no address.
    if href.starts_with("about:") {
        return Html::default();
    }
    let (link, name) = (NodeRef::default(), words::plain("page-figure-open"));
    let renew = {
        let (link, fragment) = (link.clone(), fragment.clone());
        Callback::from(move |_: MouseEvent| {
            if let Some(link) = link.cast::<Element>() {
                set(&link, "href", &page_url::share_url(&fragment.emit(()), ""));
            }
        })
    };
    html! {
        <a class="round-button" ref={link} {href} target="_blank" title={name.clone()}
            aria-label={name} onmousedown={renew.clone()} onclick={renew}>{ icon(Icon::Open) }</a>
    }
}
