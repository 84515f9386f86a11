//! The share dialog: a link, HTML for other pages, a handout, a film, and files.

use super::film::FilmForm;
use super::handout::HandoutButtons;
use super::qr_code::QrCode;
use super::{Modal, picture_export};
use crate::actions::user_actions::UserAction;
use crate::base::lab::{ARROWS_MAX, EXPORTED_EVENTS_MAX, Scenario, Session, StoryPhase, link};
use crate::base::words::{self, TextArgument, join_sentences};
use crate::browser::page_url;
use crate::code;
use crate::opening::local_files;
use crate::panel::settings::settings;
use crate::state::lab_handle::LabHandle;
use crate::state::story_drafts::{self, SharedDraft};
use faultline_lab::export_text::xml_text;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

/// What the dialog is given.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle,
    pub(crate) send: Callback<UserAction>,
}

/// The dialog.
#[component]
pub(crate) fn Share(props: &Props) -> Html {
    let (written, problem) = written_story(&props.lab);
    // Its text was loaded with the settings, without which there is no doubt.
    let doubt = settings::loaded().and_then(|_| story_drafts::doubt(&props.lab));
    let (lab, send) = (&props.lab, &props.send);
    let phase = lab.read(Session::story).map(|story| story.state).filter(|_| written.is_none());
    // A story begins with its first step, unless its reader has made something else of it.
    let is_story = phase.map_or(written.is_some(), |phase| phase != StoryPhase::Left(true));
    let with_moment = use_state(|| !is_story);
    let here = Rc::new(written.clone().unwrap_or_else(|| lab.read(Session::scenario_for_link)));
    let scenario = match written {
        None if *with_moment => lab.read(Session::scenario_at_moment),
        Some(written) if *with_moment => written,
        _ => from_start(&here),
    };
    let events = props.lab.read(Session::event_count);
    let limits = [
        ("events", TextArgument::from(EXPORTED_EVENTS_MAX)),
        ("arrows", TextArgument::from(ARROWS_MAX)),
    ];
    html! {
        <Modal title={words::plain("page-share-title")} send={props.send.clone()}>
            { for doubt.map(|doubt| html! { <p class="warning">{ doubt }</p> }) }
            <>{ for problem.map(|problem| html! { <p class="warning">{ problem }</p> }) }</>
            if lab.has_program() {
                <p class="warning">
                    { words::plain("page-share-code") }
                    if code::HAS_CHANGES.get() {
                        { " " }<b>{ words::plain("page-share-code-changed") }</b>
                    }
                </p>
            }
            <Links scenario={scenario.clone()}>
                { checkbox("page-share-moment", &with_moment) }
            </Links>
            { lecture_rows(&here, phase) }
            { file_buttons(send) }
            <div class="file-row" role="group" aria-label={words::plain("page-share-as")}>
                <span>{ words::plain("page-share-as") }</span>
                { picture_button(props, "page-share-png", picture_export::save_png) }
                { picture_button(props, "page-share-svg", picture_export::save_svg) }
                { picture_button(props, "page-share-film", picture_export::save_film) }
                { super::web_page::button(&link::encode(&scenario), &scenario.title, send) }
                <>{ for ExportFormat::ALL.iter().map(|format| export_button(props, *format)) }</>
            </div>
            <p class="secondary-text" hidden={events <= ARROWS_MAX}>
                { words::say("page-share-part", &limits) }
            </p>
            <p class="secondary-text">{ words::plain("page-share-drop") }</p>
        </Modal>
    }
}

/// The dialog for a recording, which only files carry.
#[component]
pub(crate) fn ShareRecording(props: &Props) -> Html {
    html! {
        <Modal title={words::plain("page-share-title")} send={props.send.clone()}>
            <p>{ words::plain("recording-cannot-link") }</p>
            { file_buttons(&props.send) }
            <div class="file-row" role="group" aria-label={words::plain("page-share-as")}>
                <span>{ words::plain("page-share-as") }</span>
                { picture_button(props, "page-share-png", picture_export::save_png) }
                { picture_button(props, "page-share-svg", picture_export::save_svg) }
                { export_button(props, ExportFormat::Csv) }
            </div>
        </Modal>
    }
}

/// A scenario that opens at its beginning, also if it was opened by a link to a later time.
pub(crate) fn from_start(scenario: &Scenario) -> Scenario {
    let first_step = scenario.steps.first().map(|step| step.at_us);
    let open_us = match faultline_lab::library_scenario(&scenario.protocol, &scenario.library_id) {
        Ok(original) => original.open_us,
        Err(_) => scenario.open_us.min(first_step),
    };
    // The check was computed for the moment.
    Scenario { open_us, moment: None, check: None, ..scenario.clone() }
}

/// What [`Links`] is given.
#[derive(Properties, PartialEq)]
pub(crate) struct LinksProps {
    pub(crate) scenario: Scenario,
    /// The choice of the moment.
    pub(crate) children: Html,
}

/// The shortest link to a scenario, its QR code, and the HTML of a frame that shows it.
#[component]
pub(crate) fn Links(props: &LinksProps) -> Html {
    let (is_whole, only_play) = (use_state(|| false), use_state(|| false));
    let links = use_memo(props.scenario.clone(), |it| [link::shortest(it), link::encode(it)]);
    let (fragment, title) =
        (&links[usize::from(*is_whole)], words::translated(&props.scenario.title));
    let url = page_url::share_url(fragment, "");
    let query = if *only_play { page_url::EMBED_TO_PLAY } else { page_url::EMBED };
    let iframe_html = iframe_html(&page_url::share_url(fragment, query), title);
    html! {
        <>
            <CopyField label={words::plain("page-share-link")} text={url.clone()} rows=3 />
            { props.children.clone() }
            if links[0] != links[1] {
                { checkbox("page-share-whole", &is_whole) }
            }
            { length_warning(fragment) }
            <QrCode {url} name={title.to_owned()} />
            <CopyField label={words::plain("page-share-frame")} text={iframe_html} rows=2 />
            { checkbox("page-share-only-play", &only_play) }
        </>
    }
}

/// The handout and the film of a scenario that opens at the moment that is shown, where its story
/// is in this phase.
pub(crate) fn lecture_rows(scenario: &Rc<Scenario>, phase: Option<StoryPhase>) -> Html {
    let story_goes_on = matches!(phase, Some(StoryPhase::Continues | StoryPhase::Asks));
    html! {
        <>
            if !scenario.steps.is_empty() {
                <HandoutButtons title={scenario.title.clone()}
                    stories={Rc::new(vec![(**scenario).clone()])} />
            }
            <FilmForm scenario={Rc::clone(scenario)} {story_goes_on} />
        </>
    }
}

/// A checkbox for a state, with the text of this id.
pub(crate) fn checkbox(word: &str, state: &UseStateHandle<bool>) -> Html {
    let (checked, setter) = (**state, state.setter());
    html! {
        <label class="checkbox-row">
            <input type="checkbox" {checked} onchange={move |_: Event| setter.set(!checked)} />
            { words::plain(word) }
        </label>
    }
}

/// The run with the story that is being written about it, if there is one that the run does not
/// tell yet, and what the user has to know about it.
fn written_story(lab: &LabHandle) -> (Option<Scenario>, Option<String>) {
    match story_drafts::shared(lab) {
        Some(SharedDraft { scenario: Ok(scenario), missing }) => {
            let say = |it: String| words::say("page-share-unfinished", &[("reason", it.into())]);
            let has_branches = lab.read(|session| session.branches().len() > 1);
            let one_branch = has_branches.then(|| words::plain("page-share-one-branch"));
            let missing = missing.map(|missing| say(missing.to_string()));
            (Some(scenario), join_sentences([missing, one_branch]))
        }
        Some(SharedDraft { scenario: Err(reason), .. }) => {
            (None, Some(story_drafts::left_out(&reason)))
        }
        None => (None, None),
    }
}

/// A warning if the link is so long that some programs cut it off.
pub(crate) fn length_warning(fragment: &str) -> Html {
    let id = match fragment.len() {
        length if length > link::LENGTH_MAX => "page-share-too-long",
        length if length > link::LENGTH_WARNING => "page-share-long",
        _ => return Html::default(),
    };
    let text = words::say(id, &[("count", TextArgument::from(fragment.len() as u64))]);
    html! { <p class="warning">{ text }</p> }
}

/// The buttons that save the run as a scenario file, and open one.
pub(crate) fn file_buttons(send: &Callback<UserAction>) -> Html {
    let open = {
        let send = send.clone();
        Callback::from(move |event: Event| {
            let input: Option<HtmlInputElement> =
                event.target().and_then(|target| target.dyn_into().ok());
            let Some(input) = input else { return };
            if let Some(file) = input.files().and_then(|files| files.get(0)) {
                local_files::read(&file, send.clone());
            }
            // Without this, choosing the same file again would cause no event.
            input.set_value("");
        })
    };
    html! {
        <p class="file-row">
            <button type="button" onclick={send.reform(|_: MouseEvent| UserAction::Save)}>
                { words::plain("page-share-save") }
            </button>
            <label class="button">
                { words::plain("page-share-open") }
                <input class="visually-hidden" type="file" onchange={open} />
            </label>
        </p>
    }
}

/// A format in which the run can be exported.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum ExportFormat {
    Csv,
    Shiviz,
    Mermaid,
}

impl ExportFormat {
    const ALL: [Self; 3] = [Self::Csv, Self::Shiviz, Self::Mermaid];

    /// The id of its name, and the ending of its files.
    fn word_and_ending(self) -> (&'static str, &'static str) {
        match self {
            Self::Csv => ("page-share-csv", ".csv"),
            Self::Shiviz => ("page-share-shiviz", ".shiviz.log"),
            Self::Mermaid => ("page-share-mermaid", ".mmd"),
        }
    }

    fn export(self, lab: &LabHandle) -> String {
        match self {
            // Without the byte order mark, Excel does not read it as UTF-8.
            Self::Csv => ["\u{feff}", &lab.read(Session::csv)].concat(),
            Self::Shiviz => lab.read(Session::shiviz),
            Self::Mermaid => lab.read(Session::mermaid),
        }
    }
}

fn picture_button(props: &Props, word: &str, save: fn(&LabHandle, Callback<UserAction>)) -> Html {
    let (lab, send) = (props.lab.clone(), props.send.clone());
    let onclick = Callback::from(move |_: MouseEvent| save(&lab, send.clone()));
    html! { <button type="button" {onclick}>{ words::plain(word) }</button> }
}

fn export_button(props: &Props, format: ExportFormat) -> Html {
    let (word, ending) = format.word_and_ending();
    let (lab, send) = (props.lab.clone(), props.send.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        let name = local_files::file_name(&lab.read(|session| session.title().to_owned()), ending);
        if local_files::save(&name, &format.export(&lab)).is_none() {
            send.emit(UserAction::Banner(Some(words::plain("page-cannot-save"))));
        }
    });
    html! { <button type="button" {onclick}>{ words::plain(word) }</button> }
}

/// The HTML that embeds this run in another page.
pub(crate) fn iframe_html(url: &str, title: &str) -> String {
    let title = xml_text(title);
    [
        "<iframe src=\"",
        url,
        "\" title=\"",
        &title,
        // With an origin of its own the frame could load nothing from most servers.
        "\" loading=\"lazy\" sandbox=\"allow-scripts allow-same-origin allow-popups ",
        "allow-popups-to-escape-sandbox allow-downloads\" allow=\"clipboard-write; fullscreen\" ",
        // A plain height, because learning platforms drop `aspect-ratio`.
        "height=\"600\" style=\"width:100%;max-height:90vh;border:0\">",
        "</iframe>",
    ]
    .concat()
}

/// What a [`CopyField`] is given.
#[derive(Properties, PartialEq)]
pub(crate) struct CopyFieldProps {
    pub(crate) label: String,
    pub(crate) text: String,
    pub(crate) rows: u32,
}

/// A read-only text with a button that copies it. If the browser does not allow that, the button
/// selects the text instead.
#[component]
pub(crate) fn CopyField(props: &CopyFieldProps) -> Html {
    let field = use_node_ref();
    let button_word = use_state(|| "page-copy");
    let onclick = {
        let (field, button_word, text) = (field.clone(), button_word.clone(), props.text.clone());
        Callback::from(move |_: MouseEvent| {
            let (field, button_word, text) = (field.clone(), button_word.clone(), text.clone());
            spawn_local(async move {
                if copy(&text).await.is_some() {
                    button_word.set("page-copied");
                } else if let Some(field) = field.cast::<HtmlTextAreaElement>() {
                    // Without the focus the text is still selected.
                    let _ = field.focus();
                    field.select();
                    button_word.set("page-selected");
                }
            });
        })
    };
    html! {
        <div class="copy-field">
            <label>
                <span>{ &props.label }</span>
                <textarea readonly=true ref={field} rows={props.rows.to_string()}
                    value={props.text.clone()} />
            </label>
            <button type="button" {onclick} aria-live="polite">
                { words::plain(*button_word) }
            </button>
        </div>
    }
}

/// Copies a text to the clipboard; `None` if the browser does not allow it.
async fn copy(text: &str) -> Option<()> {
    let navigator = web_sys::window()?.navigator();
    // The type says that there always is a clipboard, but embedded and unencrypted pages have none.
    let clipboard = js_sys::Reflect::get(&navigator, &"clipboard".into()).ok()?;
    let clipboard: web_sys::Clipboard = clipboard.dyn_into().ok()?;
    JsFuture::from(clipboard.write_text(text)).await.ok().map(|_| ())
}
