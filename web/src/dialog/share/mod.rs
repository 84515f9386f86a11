//! The dialog *Share*: a list of forms, each with a preview that is made by the code that makes its
//! result. A screen only says what is shared, as a [`Subject`].

mod address;
mod copying;
mod embedding;
mod files;
mod film;
mod film_preview;
mod frame;
mod handout;
mod homework;
mod markdown;
mod pane;
mod pictures;
mod run;
mod subject;

pub(crate) use super::documents::HandoutContent;
pub(crate) use address::length_warning;
pub(crate) use copying::CopyField;
pub(crate) use embedding::iframe_html;
pub(crate) use files::open_button;
pub(crate) use handout::{HandoutButtons, LoadingHandout};
pub(crate) use subject::{Subject, Target, TourTargets};

use super::Modal;
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::widgets::icons::{Icon, icon, icon_of_path};
use address::Choices;
use std::rc::Rc;
use subject::{Form, ShareAs};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// What the dialog is given.
#[derive(Properties)]
pub(crate) struct Props {
    /// It is called when the dialog opens, and again whenever `title` has changed.
    pub(crate) subject: Callback<(), Subject>,
    /// The title of the run, which the user can change in the dialog.
    #[prop_or_default]
    pub(crate) title: String,
    pub(crate) send: Callback<UserAction>,
}

/// Nothing else changes behind the dialog, so it is not rendered again with its page.
impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        self.send == other.send && self.title == other.title
    }
}

/// What every form is given.
#[derive(Clone, Properties, PartialEq)]
struct FormProps {
    subject: Rc<Subject>,
    /// Where links and frames lead.
    choices: UseStateHandle<Choices>,
    open: ShareAs,
    send: Callback<UserAction>,
}

/// The dialog.
#[component]
pub(crate) fn Share(props: &Props) -> Html {
    let subject = use_memo(props.title.clone(), |_| props.subject.emit(()));
    let choices = use_state(|| Choices::of(&subject));
    let kinds = || subject.forms.iter().map(|form| form.kind);
    let first = kinds().next();
    let open = use_state(|| first.unwrap_or(ShareAs::Link));
    let send = props.send.clone();
    let given = FormProps { subject: Rc::clone(&subject), choices, open: *open, send };
    // The film stays, so that one that is being saved is not cancelled.
    let is_shown = |form: &&Form| form.kind == *open || form.kind == ShareAs::Film;
    let pane = |form: &Form| {
        html! {
            <div key={form.kind as u8} class="share-pane" hidden={form.kind != *open} role="group"
                aria-label={name(form.kind)}>
                { form.view.emit(given.clone()) }
            </div>
        }
    };
    html! {
        <Modal title={subject.heading.clone()} send={props.send.clone()}>
            { for subject.warnings.iter().map(|text| html! { <p class="warning">{ text }</p> }) }
            <div class="share" hidden={first.is_none()}>
                <div class="share-forms" role="group" aria-label={words::plain("page-share-as")}>
                    { for kinds().map(|kind| form_button(kind, &open)) }
                </div>
                <>{ for subject.forms.iter().filter(is_shown).map(pane) }</>
            </div>
        </Modal>
    }
}

fn form_button(kind: ShareAs, open: &UseStateHandle<ShareAs>) -> Html {
    let (is_open, open) = (**open == kind, open.setter());
    html! {
        <button type="button" class="quiet-button" aria-pressed={is_open.to_string()}
            autofocus={is_open} onclick={move |_: MouseEvent| open.set(kind)}
            onkeydown={|event: KeyboardEvent| move_in_list(&event)}>
            { form_icon(kind) }{ name(kind) }
        </button>
    }
}

/// An arrow key opens the next form, or the one before.
fn move_in_list(event: &KeyboardEvent) {
    let Some(button) = event.target_dyn_into::<Element>() else { return };
    let next = match event.key().as_str() {
        "ArrowDown" | "ArrowRight" => button.next_element_sibling(),
        "ArrowUp" | "ArrowLeft" => button.previous_element_sibling(),
        _ => return,
    };
    event.prevent_default();
    focus(next.clone());
    if let Some(next) = next {
        next.unchecked_into::<web_sys::HtmlElement>().click();
    }
}

fn name(kind: ShareAs) -> String {
    words::plain(match kind {
        ShareAs::Link => "page-share-as-link",
        ShareAs::Homework => "page-share-as-homework",
        ShareAs::Embed => "page-share-as-embed",
        ShareAs::Markdown => "page-share-as-markdown",
        ShareAs::Picture => "page-share-as-picture",
        ShareAs::Strip => "page-share-as-strip",
        ShareAs::Sequence => "page-share-as-sequence",
        ShareAs::Film => "page-share-as-film",
        ShareAs::Handout => "page-handout",
        ShareAs::Files => "page-share-as-files",
    })
}

fn form_icon(kind: ShareAs) -> Html {
    icon_of_path(match kind {
        ShareAs::Link => return icon(Icon::Link),
        ShareAs::Homework => "M4 2h10v14H4zM6.5 9l2 2 3-4",
        ShareAs::Embed => "M6 5L2 9l4 4M12 5l4 4-4 4",
        ShareAs::Markdown => "M3 6.5h12M3 11.5h12M7.5 3L6 15M12 3l-1.5 12",
        ShareAs::Picture => "M3 3h12v12H3zM5 15l6.5-6.5L15 12M6.5 6.5v.1",
        ShareAs::Strip => "M3 3h12v12H3zM7 3v12M11 3v12",
        ShareAs::Sequence => "M4 4l10 10M14 9v5H9",
        ShareAs::Film => "M3 3h12v12H3zM6 3v12M12 3v12M3 7h3M3 11h3m6-4h3m-3 4h3",
        ShareAs::Handout => "M5 7V2h8v5M5 13H2V7h14v6h-3M5 11h8v5H5z",
        ShareAs::Files => "M4 2h6l4 4v10H4zM10 2v4h4",
    })
}
