//! Tells the embedding page of the progress in the open course.
//!
//! Any page can embed a course in a hidden frame. So the host learns nothing of what the browser
//! has stored until the reader has acted in the frame.

use super::overflow;
use super::screen::ReachedScreen;
use crate::opening::host_results;
use crate::state::progress::{self, Change, Keeper, Watcher, keeper};
use faultline_teaching::course::Progress;
use faultline_wasm::result_message::ResultMessage;
use gloo::events::{EventListener, EventListenerOptions};
use std::cell::Cell;
use std::rc::Rc;
use yew::Callback;

/// The events that show that the reader uses the frame. A pointer that only scrolls causes none.
const ACTIONS: [&str; 4] = ["click", "pointerup", "keydown", "drop"];

/// Reports every change of the progress, until it is dropped.
pub(super) struct HostReports {
    has_reader_acted: Rc<Cell<bool>>,
    _changes: Watcher,
    _actions: [EventListener; ACTIONS.len()],
}

impl HostReports {
    pub(super) fn new() -> Self {
        let has_reader_acted = Rc::new(Cell::new(false));
        let has_acted = Rc::clone(&has_reader_acted);
        let changes = Watcher::new(Callback::from(move |change| report(has_acted.get(), change)));
        let actions = ACTIONS.map(|name| {
            let has_acted = Rc::clone(&has_reader_acted);
            let first = EventListenerOptions::run_in_capture_phase();
            EventListener::new_with_options(&gloo::utils::window(), name, first, move |event| {
                if event.is_trusted() && !has_acted.replace(true) && keeper() != Keeper::Host {
                    report(true, Change::Work);
                }
            })
        });
        Self { has_reader_acted, _changes: changes, _actions: actions }
    }

    /// Reports the progress although it has not changed.
    pub(super) fn report(&self) {
        report(self.has_reader_acted.get(), Change::Work);
    }
}

fn report(has_reader_acted: bool, change: Change) {
    let Some(ReachedScreen { screen, .. }) =
        host_results::host().and_then(|_| ReachedScreen::latest())
    else {
        return;
    };
    let Some(open) = screen.course() else { return };
    let may_tell = has_reader_acted || keeper() == Keeper::Host;
    let progress = if may_tell { progress::current() } else { Progress::default() };
    let mut message = ResultMessage::progress(open, &progress, screen.item());
    if let ResultMessage::Progress(report) = &mut message {
        report.moved = change == Change::Place;
        if has_reader_acted && report.improvable && !report.moved {
            overflow::keep(open, &progress);
        }
    }
    host_results::tell(&message);
}
