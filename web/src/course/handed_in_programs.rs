//! Shows which programs a receipt has, and lets the student choose another.

use super::parts::{button, item_title, link_button};
use super::shelf::OpenCourse;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::code::has_later_program;
use crate::dialog::share::CopyField;
use crate::state::progress;
use faultline_teaching::course::{CheckedProgram, Item, Progress};
use wasm_bindgen::JsValue;
use yew::prelude::*;

/// Whether the receipt lacks the program that the student wrote last for an item.
pub(super) fn is_outdated(item: &Item, progress: &Progress) -> bool {
    (item.exercise().is_some() || item.assignment().is_some()) && has_later_program(item, progress)
}

pub(super) fn view(open: &OpenCourse, progress: &Progress, send: &Callback<UserAction>) -> Html {
    let view_item = |(index, item): (usize, &Item)| {
        let (programs, is_outdated) = (progress.programs(item.key()), is_outdated(item, progress));
        let row = |(place, program): (usize, &CheckedProgram<'_>)| {
            view_program(item, program, place == 0)
        };
        html! {
            if is_outdated || !programs.is_empty() {
                <div class="course-programs" role="group" aria-label={item_title(item)}>
                    <b>{ item_title(item) }</b>
                    <>{ for programs.iter().enumerate().map(row) }</>
                    if is_outdated {
                        <p class="warning">{ words::plain("page-receipt-outdated") }</p>
                        { link_button(&open.item_link(index), "page-receipt-check", send) }
                    }
                </div>
            }
        }
    };
    open.items().iter().enumerate().map(view_item).collect()
}

fn view_program(item: &Item, program: &CheckedProgram<'_>, is_handed_in: bool) -> Html {
    let what = if item.assignment().is_some_and(|it| it.is_starting_code(program.text)) {
        words::plain("page-receipt-starting-code")
    } else {
        words::say("page-receipt-own-code", &[("count", program.text.lines().count().into())])
    };
    let word = if is_handed_in { "page-receipt-program" } else { "page-receipt-other-program" };
    let time = program.time_ms.map(|ms| {
        let date = js_sys::Date::new(&JsValue::from_f64(ms as f64));
        String::from(date.to_locale_string("default", &JsValue::UNDEFINED))
    });
    let (key, text) = (item.key().to_owned(), program.text.to_owned());
    let choose = Callback::from(move |()| {
        progress::change_program(&key, |progress| progress.choose_program(&key, &text));
    });
    html! {
        <details>
            <summary>
                { words::say(word, &[("program", what.into())]) }{ " " }
                <span class="secondary-text">{ time.unwrap_or_default() }</span>
            </summary>
            <CopyField label={words::plain("page-receipt-code")} text={program.text.to_owned()}
                rows=8 />
            if program.can_be_chosen && !is_handed_in {
                { button("page-receipt-choose", "", choose) }
            }
        </details>
    }
}
