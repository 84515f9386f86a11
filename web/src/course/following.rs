//! What happens while a course is followed: its items count as opened, the tab is named, a clicker
//! goes from item to item, and the embedding page is told of the progress.

use super::host_reports::HostReports;
use super::parts::request;
use super::screen::{ReachedScreen, Screen};
use crate::actions::course_place::{self, CoursePlace};
use crate::actions::user_actions::UserAction;
use crate::browser::tab_title;
use crate::opening::host_results;
use crate::state::progress;
use faultline_teaching::course::Progress;
use std::cell::OnceCell;
use std::rc::Rc;
use yew::Callback;

thread_local! {
    static FOR_HOST: OnceCell<Rc<HostReports>> = const { OnceCell::new() };
}

/// See [`super::was_drawn`].
pub(super) fn was_drawn(drawn: &mut Option<Rc<CoursePlace>>) {
    let place = course_place::open();
    let is_new = std::mem::replace(drawn, place.clone()) != place;
    let Some(reached) = ReachedScreen::open() else { return };
    tab_title::set(&reached.screen.title());
    if is_new {
        course_place::LAST.set(place.filter(|_| reached.screen.is_for_students()));
        arrive(&reached);
    }
}

fn arrive(reached: &ReachedScreen) {
    let reports = FOR_HOST.with(|cell| Rc::clone(cell.get_or_init(|| HostReports::new().into())));
    let before = progress::current();
    if let Screen::Item(open, index) = &reached.screen {
        let note = |progress: &mut Progress| progress.note_opened(&open.items()[*index]);
        if reached.is_by_host {
            progress::change_without_storing(note)
        } else {
            progress::change(note)
        }
    }
    // Of a change the host has heard already.
    if progress::current() == before {
        reports.report();
    }
}

/// A clicker goes from the overview through the items. After the last one, and before the overview,
/// a host has the key; without a host the overview follows.
pub(super) fn turn_page(forward: bool, send: &Callback<UserAction>) -> bool {
    let link = match (ReachedScreen::open().map(|reached| reached.screen), forward) {
        (Some(Screen::Overview(open)), true) => open.item_link(0),
        (Some(Screen::Item(open, index)), true) if index + 1 < open.items().len() => {
            open.item_link(index + 1)
        }
        (Some(Screen::Item(open, _)), true) if host_results::host().is_none() => {
            open.address().to_owned()
        }
        (Some(Screen::Item(open, index)), false) => open.link_before(index),
        _ => return false,
    };
    send.emit(request(&link));
    true
}
