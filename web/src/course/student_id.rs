//! Asks for the id from which a student's problems are drawn, and lets the student correct it.

use super::parts::{button, typed};
use super::shelf::OpenCourse;
use crate::actions::keyboard_shortcuts::focus;
use crate::base::words;
use crate::state::progress::{self, use_progress};
use crate::state::typed_texts::TypedTexts;
use faultline_teaching::course::{Mode, STUDENT_ID_CHARS_MAX, StudentId};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) open: OpenCourse,
}

/// The id with a button that changes it, or the form that asks for it.
#[component]
pub(super) fn StudentIdBox(Props { open }: &Props) -> Html {
    let (progress, place) = (use_progress(), use_node_ref());
    // `None` until the student has pressed a button here.
    let is_changing = use_state(|| None);
    use_effect_with(*is_changing, {
        let place = place.clone();
        // The button that had the focus is gone.
        move |is_changing: &Option<bool>| {
            let place = place.cast::<web_sys::Element>().filter(|_| is_changing.is_some());
            focus(place.and_then(|place| place.query_selector("input, button").ok()?));
        }
    });
    let set_changing = |value: bool| {
        let is_changing = is_changing.setter();
        Callback::from(move |()| is_changing.set(Some(value)))
    };
    let current = progress.student(open).cloned();
    let content = match current.as_ref().filter(|_| *is_changing != Some(true)) {
        Some(id) => html! {
            <>
                <p>{ words::say("page-id-shown", &[("id", id.as_str().into())]) }</p>
                if progress.platform_student().is_none() {
                    { button("page-id-change", "", set_changing(true)) }
                }
            </>
        },
        None => html! { <IdForm open={open.clone()} {current} close={set_changing(false)} /> },
    };
    html! { <div class="course-id" ref={place}>{ content }</div> }
}

#[derive(Properties, PartialEq)]
struct FormProps {
    open: OpenCourse,
    current: Option<StudentId>,
    close: Callback<()>,
}

/// This is not a `form` element, because a sandboxed frame may not submit one.
#[component]
fn IdForm(FormProps { open, current, close }: &FormProps) -> Html {
    let form = ["id ", open.id()].concat();
    let text = use_state(|| match current {
        Some(id) => id.as_str().to_owned(),
        None => TypedTexts::InTab.load(&form).concat(),
    });
    let is_refused = use_state(|| false);
    let confirm = {
        let (open, close, refuse) = (open.clone(), close.clone(), is_refused.setter());
        let id = StudentId::new(&text).ok();
        Callback::from(move |()| {
            let Some(id) = id.clone() else { return refuse.set(true) };
            progress::change(|progress| progress.set_student(&open, id));
            close.emit(());
        })
    };
    let onkeydown = confirm.filter_reform(|event: KeyboardEvent| {
        // The key must not also press the button that gets the focus.
        (event.key() == "Enter").then(|| event.prevent_default())
    });
    let about = match (open.mode(), current) {
        (Mode::Solutions, _) => "page-id-about-solutions",
        (_, Some(_)) => "page-id-about-change",
        (_, None) => "page-id-about",
    };
    let set_text = text.setter();
    let oninput = move |event: InputEvent| {
        TypedTexts::InTab.keep(&form, &[typed(&event)]);
        set_text.set(typed(&event));
    };
    html! {
        <div class="course-card">
            <label class="course-field">
                <span>{ words::plain("page-id") }</span>
                <input type="text" autocomplete="off" autocapitalize="none" spellcheck="false"
                    maxlength={STUDENT_ID_CHARS_MAX.to_string()} value={(*text).clone()}
                    aria-describedby="course-id-about"
                    onkeydown={move |event| _ = onkeydown.emit(event)} {oninput} />
            </label>
            <div id="course-id-about">
                <p hidden={open.id_hint().is_empty()}>{ open.id_hint() }</p>
                <p class="secondary-text">{ words::plain(about) }</p>
            </div>
            if *is_refused && text.trim().is_empty() {
                <p class="warning" role="alert">{ words::plain("page-id-missing") }</p>
            }
            <div class="course-buttons">
                { button("page-id-confirm", "primary-button", confirm) }
                if current.is_some() {
                    { button("page-id-cancel", "", close.clone()) }
                }
            </div>
        </div>
    }
}
