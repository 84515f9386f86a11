//! The exams that were printed or saved in this browser. Each is kept until the teacher deletes it,
//! because only its code and its problems give its key again.

use super::order::Order;
use crate::base::words;
use crate::browser::page_url;
use crate::course::parts::{card, date};
use crate::state::drafts::{Draft, DraftKind, OpenDraft};
use faultline_teaching::problem::Kind;
use yew::prelude::*;

/// What the teacher does with one of them.
#[derive(Clone)]
pub(super) enum Action {
    PrintKey(Order),
    SaveKey(Order),
    /// Asks whether to delete the exam with this id, or stops asking.
    AskToDelete(Option<String>),
    Delete(String),
}

/// Keeps an exam, unless it is kept already.
pub(super) fn keep(order: &Order) {
    OpenDraft::new(DraftKind::Exam, order.to_json().into()).keep();
}

/// The list, if there are any. Of the exam with the id `deleting` the teacher is asked.
pub(super) fn view(deleting: Option<&str>, act: &Callback<Action>) -> Html {
    let row = |draft: Draft| {
        let order = Order::from_json(&draft.text)?;
        Some(view_row(&draft, order, deleting == Some(&draft.id), act))
    };
    let rows: Vec<Html> = DraftKind::Exam.all().into_iter().filter_map(row).collect();
    if rows.is_empty() {
        return Html::default();
    }
    card("page-exam-past", html! { <ul class="course-items">{ for rows }</ul> })
}

fn view_row(draft: &Draft, order: Order, asks: bool, act: &Callback<Action>) -> Html {
    let title = match order.title.trim() {
        "" => words::plain("page-drafts-untitled"),
        title => title.to_owned(),
    };
    let problems: Vec<String> = order.kinds.iter().copied().map(Kind::title).collect();
    let button = |word: &str, action: Action| {
        let (text, onclick) = (words::plain(word), act.reform(move |_| action.clone()));
        let name = [&text, ": ", &title].concat();
        html! { <button type="button" aria-label={name} {onclick}>{ text }</button> }
    };
    let id = draft.id.clone();
    // The last button stays where it is, and so keeps the focus.
    let buttons = if asks {
        [
            Html::default(),
            button("page-drafts-delete-now", Action::Delete(id)),
            button("page-drafts-keep", Action::AskToDelete(None)),
        ]
    } else {
        // A sandboxed frame may not print, and is not told so.
        let may_print = !page_url::view_options().embed;
        let print = || button("page-exam-print-key", Action::PrintKey(order.clone()));
        [
            may_print.then(print).unwrap_or_default(),
            button("page-exam-save-key", Action::SaveKey(order)),
            button("page-drafts-delete", Action::AskToDelete(Some(id))),
        ]
    };
    html! {
        <li>
            <div>
                <b>{ &title }</b>
                <small>{ date(draft.changed_at_ms) }{ " · " }{ problems.join(" · ") }</small>
                if DraftKind::Exam.is_unsaved(&draft.id) {
                    <small class="warning">{ words::plain("page-drafts-unsaved") }</small>
                }
            </div>
            <div class="course-buttons">{ for buttons }</div>
        </li>
    }
}
