//! The form *Files*: the run itself, a web page that opens it, and its events for other programs.

use super::copying::{copied, copy};
use super::frame::Frame;
use super::pane::{Outcome, actions, preview, radios, saved, setting};
use super::run::{Run, RunProps};
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::page_url::EMBED;
use crate::opening::{local_files, single_file};
use faultline_guests::recording;
use faultline_lab::{ARROWS_MAX, EXPORTED_EVENTS_MAX, log_export};
use faultline_scenario::link;
use faultline_session::{Session, saved};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The preview shows so many characters of a file.
const PREVIEW_CHARS_MAX: usize = 20_000;

/// A file that is a text.
#[derive(Clone, Copy)]
struct TextFile {
    /// The id of its name.
    word: &'static str,
    ending: &'static str,
    write: fn(&Session) -> String,
    /// It may lack the first events of a run that has more.
    events_max: u32,
}

const SCENARIO: TextFile = TextFile {
    word: "page-share-scenario",
    ending: ".faultline.json",
    write: |session| saved::scenario(session.timeline()).to_json(),
    events_max: u32::MAX,
};
const RECORDING: TextFile = TextFile {
    ending: ".recording.json",
    write: |session| recording::to_json(session).unwrap_or_default(),
    ..SCENARIO
};
const TABLE: TextFile = TextFile {
    word: "page-share-csv",
    ending: ".csv",
    // Without the byte order mark, Excel does not read it as UTF-8.
    write: |session| ["\u{feff}", &log_export::csv(session)].concat(),
    events_max: EXPORTED_EVENTS_MAX,
};
const SHIVIZ: TextFile = TextFile {
    word: "page-share-shiviz",
    ending: ".shiviz.log",
    write: log_export::shiviz,
    ..TABLE
};
const MERMAID: TextFile = TextFile {
    word: "page-share-mermaid",
    ending: ".mmd",
    write: log_export::mermaid,
    events_max: ARROWS_MAX,
};

#[component]
pub(super) fn FilesForm(props: &RunProps) -> Html {
    let (chosen, outcome) = (use_state(|| 0), use_state(|| Ok(String::new())));
    let run = &*props.run;
    let files: &[TextFile] = match run.lab() {
        None => &[SCENARIO],
        Some(_) if run.is_recording() => &[RECORDING, TABLE],
        Some(_) => &[SCENARIO, TABLE, SHIVIZ, MERMAID],
    };
    let file = files.get(*chosen);
    let text = use_memo(*chosen, |_| match run.lab().zip(file) {
        Some((lab, file)) => lab.read(file.write),
        None => run.here.to_json(),
    });
    let web_page = (!run.is_recording()).then_some("page-share-web-page");
    let names: Vec<_> = files.iter().map(|it| it.word).chain(web_page).map(words::plain).collect();
    let (content, buttons) = match file {
        Some(file) => {
            let name = local_files::file_name(&run.file_title(), file.ending);
            (view_text(run, file, &text), text_buttons(name, text, setting(&outcome)))
        }
        None => view_web_page(props, setting(&outcome)),
    };
    html! {
        <>
            { radios("page-share-format", &names, *chosen, &setting(&chosen)) }
            { content }
            { actions(&outcome, open_button(&props.form.send), buttons) }
        </>
    }
}

fn view_text(run: &Run, file: &TextFile, text: &str) -> Html {
    let end = text.char_indices().nth(PREVIEW_CHARS_MAX).map(|(index, _)| index);
    let limits = [("events", EXPORTED_EVENTS_MAX.into()), ("arrows", ARROWS_MAX.into())];
    let events = run.lab().map(|lab| lab.read(|session| session.timeline().event_count()));
    html! {
        <>
            if file.word == SCENARIO.word {
                <p class="secondary-text">{ words::plain("page-share-drop") }</p>
            }
            if events.is_some_and(|events| events > file.events_max) {
                <p class="warning">{ words::say("page-share-part", &limits) }</p>
            }
            { preview(Some(Ok(html! { <pre>{ &text[..end.unwrap_or(text.len())] }</pre> }))) }
            if end.is_some() {
                <p class="secondary-text">{ words::plain("page-share-beginning") }</p>
            }
        </>
    }
}

fn text_buttons(name: String, text: Rc<String>, report: Callback<Outcome>) -> Html {
    let content = Rc::clone(&text);
    let save = report.reform(move |_| saved(&name, local_files::save(&name, &content)));
    let onclick = move |_: MouseEvent| {
        let (text, report) = (Rc::clone(&text), report.clone());
        spawn_local(async move { report.emit(copied(copy(&text).await)) });
    };
    html! {
        <>
            <button type="button" {onclick}>{ words::plain("page-copy") }</button>
            { save_button(save) }
        </>
    }
}

/// The preview of the web page, and its button.
fn view_web_page(RunProps { run, form }: &RunProps, report: Callback<Outcome>) -> (Html, Html) {
    let fragment = link::encode(&run.scenario(form.at_moment(run)));
    let content = html! {
        <>
            <p class="secondary-text">{ words::plain("page-share-web-page-about") }</p>
            { form.moment_option(run) }
            <Frame fragment={fragment.clone()} query={EMBED} send={form.send.clone()} />
        </>
    };
    let title = run.file_title();
    let save = Callback::from(move |_| {
        let (fragment, title, report) = (fragment.clone(), title.clone(), report.clone());
        report.emit(Ok(words::plain("page-file-on-its-way")));
        spawn_local(async move {
            let name = single_file::download(&fragment, &title).await;
            report.emit(name.and_then(|name| saved(&name, Some(()))));
        });
    });
    (content, save_button(save))
}

fn save_button(onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class="primary-button" {onclick}>
            { words::plain("page-share-download") }
        </button>
    }
}

/// The button that opens a file.
pub(crate) fn open_button(send: &Callback<UserAction>) -> Html {
    let send = send.clone();
    let onchange = move |event: Event| {
        let Some(input) = event.target_dyn_into::<HtmlInputElement>() else { return };
        if let Some(file) = input.files().and_then(|files| files.get(0)) {
            local_files::read(&file, send.clone());
        }
        // Without this, choosing the same file again would cause no event.
        input.set_value("");
    };
    html! {
        <label class="button">
            { words::plain("page-share-open") }
            <input class="visually-hidden" type="file" {onchange} />
        </label>
    }
}
