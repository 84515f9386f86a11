//! The stories that the user is writing, at the top of the library.

use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::UserAction;
use crate::base::lab::protocol_title;
use crate::base::words;
use crate::opening::local_files;
use crate::state::story_drafts;
use faultline_lab::{DraftRow, StoryDraft};
use wasm_bindgen::JsValue;
use web_sys::Element;
use yew::prelude::*;

/// How many characters of a title are shown.
const TITLE_MAX: usize = 200;

/// What the list is given.
#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) send: Callback<UserAction>,
}

/// The list.
pub(super) struct DraftList {
    rows: Vec<DraftRow>,
    /// The id of the draft of which the user is asked whether to delete it.
    deleting: Option<String>,
    /// Where the focus goes, because its button is gone.
    focus: Option<&'static str>,
    /// Whether the list is shown. It stays when its last draft is deleted.
    is_shown: bool,
    section: NodeRef,
}

#[derive(Clone)]
pub(super) enum Msg {
    Open(String),
    AskToDelete(String),
    Keep,
    Delete(String),
    /// Saves an entry as it is.
    SaveText(String),
}

impl Component for DraftList {
    type Message = Msg;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        let rows = story_drafts::rows();
        let is_shown = !rows.is_empty();
        Self { rows, deleting: None, focus: None, is_shown, section: NodeRef::default() }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let send = &ctx.props().send;
        self.deleting = None;
        self.focus = Some(if matches!(msg, Msg::AskToDelete(_)) { ".keep" } else { "h2" });
        match msg {
            // If another tab has deleted it, it leaves the list.
            Msg::Open(id) => {
                story_drafts::reopen(&id)
                    .into_iter()
                    .for_each(|it| send.emit(UserAction::Request(it)));
            }
            Msg::AskToDelete(id) => self.deleting = Some(id),
            Msg::Keep => {}
            Msg::Delete(id) => {
                story_drafts::delete(&id);
                // The editor may be showing it.
                send.emit(UserAction::OpenTab(None));
            }
            Msg::SaveText(id) => {
                let text = story_drafts::stored_text(&id).unwrap_or_default();
                if local_files::save("faultline-draft.txt", &text).is_none() {
                    send.emit(UserAction::Banner(Some(words::plain("page-cannot-save"))));
                }
            }
        }
        self.rows = story_drafts::rows();
        true
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        if let Some((selector, section)) = self.focus.take().zip(self.section.cast::<Element>()) {
            focus(section.query_selector(selector).ok().flatten());
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        if !self.is_shown {
            return Html::default();
        }
        let about = if self.rows.is_empty() { "page-drafts-none" } else { "page-drafts-about" };
        html! {
            <section class="drafts" aria-labelledby="drafts-title" ref={self.section.clone()}>
                <h2 id="drafts-title" tabindex="-1">{ words::plain("page-drafts") }</h2>
                <p class="secondary-text">{ words::plain(about) }</p>
                <ul>{ for self.rows.iter().map(|row| self.view_row(ctx, row)) }</ul>
            </section>
        }
    }
}

impl DraftList {
    fn view_row(&self, ctx: &Context<Self>, row: &DraftRow) -> Html {
        let title = row.draft.as_ref().map_or_else(|| words::plain("page-drafts-damaged"), title);
        let onclick = |msg: Msg| ctx.link().callback(move |_: MouseEvent| msg.clone());
        let button = |word: &str, class: &'static str, msg: Msg| {
            let text = words::plain(word);
            let name = [&text, ": ", &title].concat();
            html! {
                <button type="button" {class} aria-label={name} onclick={onclick(msg)}>
                    { text }
                </button>
            }
        };
        let id = || row.id.clone();
        let name = match &row.draft {
            Some(draft) => html! {
                <button type="button" class="draft" onclick={onclick(Msg::Open(id()))}>
                    <b>{ &title }</b>
                    <small>{ details(draft, row.changed_ms) }</small>
                    <small class="warning" hidden={row.is_saved}>
                        { words::plain("page-drafts-unsaved") }
                    </small>
                </button>
            },
            None => html! {
                <p class="draft">
                    <b>{ &title }</b><small>{ words::plain("page-drafts-damaged-about") }</small>
                </p>
            },
        };
        let buttons = match self.deleting.as_ref() == Some(&row.id) {
            true => vec![
                button("page-drafts-delete-now", "delete", Msg::Delete(id())),
                button("page-drafts-keep", "keep", Msg::Keep),
            ],
            false => vec![
                button("page-drafts-save", "", Msg::SaveText(id())),
                button("page-drafts-delete", "", Msg::AskToDelete(id())),
            ],
        };
        // A draft that can be opened is saved with Share.
        let skipped = usize::from(row.draft.is_some() && self.deleting.as_ref() != Some(&row.id));
        html! { <li>{ name }<>{ for buttons.into_iter().skip(skipped) }</></li> }
    }
}

fn title(draft: &StoryDraft) -> String {
    match draft.title.trim() {
        "" => words::plain("page-drafts-untitled"),
        title => title.chars().take(TITLE_MAX).collect(),
    }
}

/// Its protocol, its length, and when it was changed, as the user's system writes dates.
fn details(draft: &StoryDraft, changed_ms: u64) -> String {
    let date = js_sys::Date::new(&JsValue::from_f64(changed_ms as f64));
    let date = String::from(date.to_locale_string("default", &JsValue::UNDEFINED));
    let protocol: String = protocol_title(&draft.protocol).chars().take(TITLE_MAX).collect();
    let steps = words::say("page-drafts-steps", &[("count", draft.steps.len().into())]);
    [protocol, steps, date].join(" · ")
}
