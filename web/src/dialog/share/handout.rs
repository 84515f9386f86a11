//! The form *Handout*, and the buttons with which a course prints and saves one.

use super::pane::{
    Outcome, actions, checkbox, preview, radios, saved, setting, use_made, view_outcome,
};
use super::run::RunProps;
use crate::base::words;
use crate::browser::printing;
use crate::dialog::documents::{self, HandoutContent, HandoutFile};
use crate::opening::banners::not_loaded;
use crate::opening::local_files;
use faultline_scenario::Scenario;
use std::pin::Pin;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// It ends with nothing if a part of the program could not be loaded.
pub(crate) type LoadingHandout = Pin<Box<dyn Future<Output = Option<HandoutContent>>>>;

/// Prints or saves a handout.
type Delivery = fn(&HandoutFile) -> Outcome;

#[component]
pub(super) fn HandoutForm(props: &RunProps) -> Html {
    let (answers, outcome) = (use_state(|| false), use_state(|| Ok(String::new())));
    let (run, with_answers) = (Rc::clone(&props.run), *answers);
    // Someone who has changed the run of a tour most likely wants that run.
    let choice = use_state(|| usize::from(props.run.opens_at_moment));
    let of_tour = &props.form.subject.tour_handout;
    let whole = if *choice == 0 { of_tour.clone() } else { None };
    let is_whole = whole.is_some();
    let handout = use_made((is_whole, with_answers), async move {
        let content = if let Some(whole) = whole {
            whole.emit(()).await.ok_or_else(not_loaded)?
        } else {
            let story = Scenario::clone(&*run.story().await?);
            let (title, stories) = (story.title.clone(), Rc::new(vec![story]));
            HandoutContent { title, notes: Vec::new(), stories }
        };
        make(content, with_answers).await
    });
    let choices = ["page-share-tour", "page-handout-run"].map(words::plain);
    let deliver = handout
        .clone()
        .and_then(Result::ok)
        .map(|file| setting(&outcome).reform(move |deliver: Delivery| deliver(&file)));
    let steps = &props.run.here.steps;
    let asks = steps.iter().any(|step| step.question.is_some() || step.task.is_some());
    let edit = if is_whole { Html::default() } else { props.edit_button() };
    let sheet = |file: Rc<HandoutFile>| {
        printing::add_handout_styles();
        // The lab has escaped all texts.
        html! { <div class="handout">{ Html::from_html_unchecked(file.body.clone()) }</div> }
    };
    html! {
        <>
            if of_tour.is_some() {
                { radios("page-handout", &choices, *choice, &setting(&choice)) }
            }
            { preview(handout.map(|handout| handout.map(sheet))) }
            if is_whole || asks {
                { checkbox("page-handout-answers", &answers) }
            }
            { actions(&outcome, edit, buttons(deliver.as_ref(), "primary-button")) }
        </>
    }
}

/// What [`HandoutButtons`] is given.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) title: String,
    /// Their protocols are loaded.
    pub(crate) stories: Rc<Vec<Scenario>>,
}

/// A row for the handout of many stories, which is made only when a button is pressed.
#[component]
pub(crate) fn HandoutButtons(props: &Props) -> Html {
    let (answers, outcome) = (use_state(|| false), use_state(|| Some(Ok(String::new()))));
    let (title, stories) = (props.title.clone(), Rc::clone(&props.stories));
    let content = HandoutContent { title, notes: Vec::new(), stories };
    let (with_answers, report) = (*answers, outcome.setter());
    let deliver = Callback::from(move |deliver: Delivery| {
        let (file, report) = (make(content.clone(), with_answers), report.clone());
        report.set(None);
        spawn_local(async move { report.set(Some(file.await.and_then(|it| deliver(&it)))) });
    });
    let said = (*outcome).clone().unwrap_or_else(|| Ok(words::plain("page-handout-busy")));
    html! {
        <div class="file-row lecture-row" role="group" aria-label={words::plain("page-handout")}>
            <b>{ words::plain("page-handout") }</b>
            { buttons(outcome.is_some().then_some(&deliver), "") }
            { checkbox("page-handout-answers", &answers) }
            { view_outcome(&said) }
        </div>
    }
}

/// Without `deliver` they only seem disabled: a disabled button would lose the focus.
fn buttons(deliver: Option<&Callback<Delivery>>, class_of_save: &'static str) -> Html {
    let button = |word: &str, class: &'static str, delivery: Delivery| {
        html! {
            <button type="button" {class} aria-disabled={deliver.is_none().to_string()}
                onclick={deliver.map(|it| it.reform(move |_: MouseEvent| delivery))}>
                { words::plain(word) }
            </button>
        }
    };
    // A sandboxed frame may not print, and is not told so.
    let window = gloo::utils::window();
    let is_frame =
        window.parent().ok().flatten().is_none_or(|it| !js_sys::Object::is(&it, &window));
    html! {
        <>
            if !is_frame {
                { button("page-handout-print", "", print) }
            }
            { button("page-handout-save", class_of_save, save) }
        </>
    }
}

async fn make(content: HandoutContent, with_answers: bool) -> Result<HandoutFile, String> {
    (documents::load().await?.handout)(content, with_answers).await
}

fn print(file: &HandoutFile) -> Outcome {
    printing::print(&file.body).map_err(|_| words::plain("page-handout-cannot-print"))?;
    Ok(String::new())
}

fn save(file: &HandoutFile) -> Outcome {
    saved(&file.name, local_files::save(&file.name, &file.html))
}
