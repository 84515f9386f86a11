//! The share dialog: a link, HTML for other pages, a handout, a film, and files.

mod embedding;
mod exports;
mod script_forms;

pub(crate) use embedding::{PREVIEW_SIZE, Preview, iframe_html};

use super::Modal;
use super::film::FilmForm;
use super::handout::HandoutButtons;
use super::qr_code::QrCode;
use crate::actions::user_actions::{ShareAs, UserAction};
use crate::base::lab::{Scenario, Session, StoryPhase, link};
use crate::base::words::{self, TextArgument, join_sentences};
use crate::browser::page_url;
use crate::opening::local_files;
use crate::opening::script_player::failed_check_in;
use crate::panel::settings::settings;
use crate::state::lab_handle::LabHandle;
use crate::state::story_drafts::{self, SharedDraft};
use crate::widgets::playback_controls::PlaybackRefs;
use crate::{code, figure};
use embedding::Embedding;
use exports::Pictures;
use faultline_lab::drawing::Still;
use script_forms::{ScriptForms, unchanged_script};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

/// What the dialog is given.
#[derive(Clone, Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle,
    pub(crate) send: Callback<UserAction>,
    /// What the dialog opens at, if not at the link.
    #[prop_or_default]
    pub(crate) form: Option<ShareAs>,
}

/// The dialog.
#[component]
pub(crate) fn Share(props: &Props) -> Html {
    let (written, problem) = written_story(&props.lab);
    // Its text was loaded with the settings, without which there is no doubt.
    let doubt = settings::loaded().and_then(|_| story_drafts::doubt(&props.lab));
    let (lab, send) = (&props.lab, &props.send);
    let phase = lab.read(Session::story).map(|story| story.state).filter(|_| written.is_none());
    let lost = use_memo((), |()| lost_inputs(lab));
    // A story begins with its first step, unless its reader has made something else of it.
    let is_script = lab.read(|it| it.opened_scenario().script().is_some() && !it.can_undo());
    let is_story =
        phase.map_or(written.is_some() || is_script, |phase| phase != StoryPhase::Left(true));
    let with_moment = use_state(|| !is_story && props.form != Some(ShareAs::Embed));
    let here = Rc::new(written.clone().unwrap_or_else(|| lab.read(Session::scenario_for_link)));
    let scenario = match written {
        None if *with_moment => lab.read(Session::scenario_at_moment),
        Some(written) if *with_moment => written,
        _ => from_start(&here),
    };
    let web_page = super::web_page::button(&link::encode(&scenario), &scenario.title, send);
    let files = html! { <>{ file_buttons(send) }{ web_page }</> };
    let exports = html! {
        <>
            <Pictures dialog={props.clone()}
                story={(!here.steps.is_empty()).then(|| Rc::clone(&here))} />
            { lecture_rows(&here, phase) }
            { exports::other_formats(props) }
        </>
    };
    let failure = use_memo((), |()| lab.read(|it| failed_check_in(it.opened_scenario())));
    let warnings = [(*failure).clone(), (*lost).clone(), doubt, problem].into_iter().flatten();
    let previewed = lab.clone();
    let preview = Callback::from(move |()| preview(&previewed));
    html! {
        <Modal title={words::plain("page-share-title")} send={props.send.clone()}>
            { for warnings.map(|text| html! { <p class="warning">{ text }</p> }) }
            if lab.has_program() {
                <p class="warning">
                    { words::plain("page-share-code") }
                    if code::HAS_CHANGES.get() {
                        { " " }<b>{ words::plain("page-share-code-changed") }</b>
                    }
                </p>
            }
            <ShareTabs {scenario} {with_moment} {files} {preview} {exports} form={props.form} />
        </Modal>
    }
}

fn preview(lab: &LabHandle) -> Preview {
    figure::footer::add_styles_and_texts();
    let parts = figure::of_run::parts(&figure::Props {
        lab,
        view_version: lab.view_version(0),
        options: &page_url::view_options(),
        playback_refs: &PlaybackRefs::default(),
        send: &Callback::noop(),
    });
    Preview { picture: lab.read(|session| Still::of_session(session, PREVIEW_SIZE)), parts }
}

/// The dialog for a recording, which only files carry.
#[component]
pub(crate) fn ShareRecording(props: &Props) -> Html {
    html! {
        <Modal title={words::plain("page-share-title")} send={props.send.clone()}>
            <p>{ words::plain("recording-cannot-link") }</p>
            { file_buttons(&props.send) }
            <Pictures dialog={props.clone()} />
            { exports::other_formats(props) }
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

/// What [`ShareTabs`] is given.
#[derive(Properties, PartialEq)]
pub(crate) struct TabsProps {
    pub(crate) scenario: Scenario,
    /// Whether the scenario opens at the current moment.
    pub(crate) with_moment: UseStateHandle<bool>,
    /// The buttons that save and open files.
    pub(crate) files: Html,
    pub(crate) preview: Callback<(), Preview>,
    pub(crate) exports: Html,
    #[prop_or_default]
    pub(crate) form: Option<ShareAs>,
}

#[derive(Clone, Copy, PartialEq)]
enum Tab {
    Link,
    Embed,
    Export,
}

/// The three ways to share a scenario, one at a time.
#[component]
pub(crate) fn ShareTabs(props: &TabsProps) -> Html {
    let open = use_state(|| match props.form {
        None => Tab::Link,
        Some(ShareAs::Embed) => Tab::Embed,
        Some(ShareAs::Picture | ShareAs::Strip | ShareAs::Film) => Tab::Export,
    });
    let is_whole = use_state(|| false);
    let links = use_memo(props.scenario.clone(), |it| [link::shortest(it), link::encode(it)]);
    let fragment = &links[usize::from(*is_whole)];
    let url = page_url::share_url(fragment, "");
    // Until the user chooses, a frame plays from the start: by now the run may be over.
    let link_default = use_state(|| Some(*props.with_moment));
    let chosen = link_default.setter();
    let tab = |tab: Tab, word: &str| {
        let (is_open, open) = (*open == tab, open.setter());
        let (link_default, with_moment) = (*link_default, props.with_moment.setter());
        let onclick = move |_: MouseEvent| {
            open.set(tab);
            if let Some(link_default) = link_default {
                with_moment.set(link_default && tab != Tab::Embed);
            }
        };
        html! {
            <button type="button" class="quiet-button" aria-pressed={is_open.to_string()}
                {onclick}>{ words::plain(word) }</button>
        }
    };
    let script = use_memo(props.scenario.clone(), unchanged_script);
    let link_options = html! {
        <>
            <div onchange={move |_: Event| chosen.set(None)}>
                { checkbox("page-share-moment", &props.with_moment) }
            </div>
            if links[0] != links[1] {
                { checkbox("page-share-whole", &is_whole) }
            }
            { length_warning(fragment) }
        </>
    };
    html! {
        <div class="share">
            <div class="share-tabs">
                { tab(Tab::Link, "page-share-tab-link") }
                { tab(Tab::Embed, "page-share-tab-embed") }
                { tab(Tab::Export, "page-share-tab-export") }
            </div>
            if *open == Tab::Link {
                <CopyField label={words::plain("page-share-link")} text={url.clone()} rows=3 />
                { link_options.clone() }
                <QrCode {url} name={words::translated(&props.scenario.title).to_owned()} />
                <div class="file-row">{ props.files.clone() }</div>
                <p class="secondary-text">{ words::plain("page-share-drop") }</p>
            } else if *open == Tab::Embed {
                { embed_tab(props, fragment, (*script).clone(), link_options) }
            }
            // It stays in the dialog, so that a film that is being made is not cancelled.
            <div class="share-exports" hidden={*open != Tab::Export}>{ props.exports.clone() }</div>
        </div>
    }
}

/// A run that is still what its script gives is offered as that text.
fn embed_tab(props: &TabsProps, fragment: &str, script: Option<String>, options: Html) -> Html {
    let (preview, fragment) = (props.preview.emit(()), fragment.to_owned());
    let (title, picture) = (preview.parts.title.clone(), preview.picture.clone());
    let frame = html! {
        <Embedding fragment={fragment.clone()} {preview}
            suggests_figure={props.scenario.program.is_empty()} />
    };
    match script {
        Some(script) => html! {
            <ScriptForms {script} {title} {fragment} {picture} {frame} link_options={options} />
        },
        None => html! { <>{ frame }{ options }</> },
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

/// A warning if the author's story is shared with a run that lacks or ignores some interventions.
fn lost_inputs(lab: &LabHandle) -> Option<String> {
    let draft = story_drafts::about(lab);
    lab.read(|session| {
        // Interventions were added to a story that was otherwise only looked at.
        let is_changed = lab.shows_changed_run() && session.has_story() && !session.has_program();
        let draft = draft.or_else(|| is_changed.then(|| session.written_story()))?;
        story_drafts::missing_inputs(session, &draft)
            .or_else(|| story_drafts::idle_inputs(session, &draft))
    })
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
