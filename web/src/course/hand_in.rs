//! Handing in a course: the student's name, what is still missing, and the receipt.

use super::handed_in_programs::{self, is_outdated};
use super::parts::{card, item_title, save, typed, work};
use super::shelf::OpenCourse;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::dialog::share::CopyField;
use crate::state::progress::{Keeper, keeper, set_student_name, student_name, use_progress};
use faultline_teaching::course::{Item, Progress, Receipt};
use yew::prelude::*;

/// How many unfinished items are named.
const NAMED_MAX: usize = 5;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) open: OpenCourse,
    pub(super) send: Callback<UserAction>,
}

/// The card with the receipt.
#[component]
pub(super) fn HandIn(Props { open, send }: &Props) -> Html {
    let (progress, redraw, name) = (use_progress(), use_force_update(), student_name());
    let saved = use_state(|| None);
    let oninput = move |event: InputEvent| {
        set_student_name(&typed(&event));
        redraw.force_update();
    };
    let receipt = Receipt::new(open, &name, &progress);
    let problem =
        receipt.as_ref().err().filter(|_| !name.trim().is_empty()).map(ToString::to_string);
    let file = receipt.ok().map(|receipt| (receipt.file_name(), receipt.to_text()));
    let copy = file.as_ref().map(|(_, text)| {
        html! { <CopyField label={words::plain("page-receipt-text")} text={text.clone()} rows=2 /> }
    });
    let programs = handed_in_programs::view(open, &progress, send);
    let (disabled, send) = (file.is_none(), send.clone());
    let confirmation = file
        .as_ref()
        .filter(|_| *saved == file)
        .map(|(name, _)| words::say("page-receipt-saved", &[("name", name.as_str().into())]));
    let onclick = move |_| {
        file.iter().for_each(|(name, text)| save(name, text, &send));
        saved.set(file.clone());
    };
    let content = html! {
        <>
            { view_missing(open, &progress) }
            { programs }
            if keeper() == Keeper::Host && !open.fits_compact_record(&progress) {
                <p class="warning">{ words::plain("page-receipt-no-space") }</p>
            }
            <label class="course-field">
                <span>{ words::plain("page-receipt-name") }</span>
                <input type="text" class="receipt-name" autocomplete="name" value={name}
                    {oninput} />
            </label>
            if let Some(id) = progress.student(open).filter(|_| open.has_problems()) {
                <p>{ words::say("page-id-receipt", &[("id", id.as_str().into())]) }</p>
            }
            <p class="warning" role="status">{ problem.unwrap_or_default() }</p>
            <button type="button" {disabled} {onclick}>
                { words::plain("page-receipt-save") }
            </button>
            <p aria-live="polite">{ confirmation }</p>
            // Always one node: if their number changed, Yew would replace the field above.
            { copy.unwrap_or_default() }
            <p class="secondary-text">{ words::plain("page-receipt-about") }</p>
        </>
    };
    card("page-receipt", content)
}

fn view_missing(open: &OpenCourse, progress: &Progress) -> Html {
    let missing = open.items().iter().filter(|item| !progress.standing(item).is_done);
    let missing: Vec<&Item> = missing.collect();
    if missing.is_empty() {
        let is_complete = !open.items().iter().any(|item| is_outdated(item, progress));
        return html! { if is_complete { <p>{ words::plain("page-receipt-complete") }</p> } };
    }
    if !open.items().iter().any(|item| progress.standing(item).is_begun) {
        return html! { <p>{ words::plain("page-receipt-empty") }</p> };
    }
    let row = |item: &&Item| {
        let standing = progress.standing(item);
        let left = work(standing.questions - standing.answered, standing.tasks - standing.solved);
        let left = match (left.is_empty(), standing.is_begun) {
            (_, false) => words::plain("page-receipt-not-begun"),
            (true, true) => words::plain("page-receipt-not-ended"),
            (false, true) => left.join(", "),
        };
        html! { <li>{ item_title(item) }<span class="secondary-text">{ ": " }{ left }</span></li> }
    };
    html! {
        <div class="course-missing">
            <p>{ words::plain("page-receipt-missing") }</p>
            <ul>{ for missing.iter().take(NAMED_MAX).map(row) }</ul>
            { words::and_more(missing.len().saturating_sub(NAMED_MAX)) }
        </div>
    }
}
