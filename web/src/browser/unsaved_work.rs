//! Knows whether the page has work that a reload would lose. As long as it has, the browser asks
//! before it leaves the page.

use crate::browser::page_url;
use gloo::events::{EventListener, EventListenerOptions};
use std::cell::Cell;

/// Work that is only in memory.
#[derive(Clone, Copy)]
pub(crate) enum Unsaved {
    /// A script, diagram, situation, exam or course that the storage has refused.
    Draft = 1,
    /// A program that the storage has refused.
    Program = 2,
    /// The changes to the open run, whose link cannot be written yet or is too long.
    Run = 4,
    /// A run that the reader has left, and that the tab's storage does not have.
    LeftRun = 8,
    /// Answers or solutions that wait for their chunk, and that the storage does not have.
    Results = 16,
    /// Work in a course that neither a lasting storage nor a host has.
    Progress = 32,
    /// A table of grades that has changed since it was saved.
    Grades = 64,
    /// An answer to a problem that is typed but not submitted, and that the storage has refused.
    TypedAnswer = 128,
}

/// A frame does not keep its host from being left for these, which come from trying a figure.
const IGNORED_IN_FRAME: u8 = Unsaved::Run as u8 | Unsaved::LeftRun as u8 | Unsaved::Results as u8;

thread_local! {
    /// A bit for each kind of which the page has some.
    static KINDS: Cell<u8> = const { Cell::new(0) };
    static QUESTION: Cell<Option<EventListener>> = const { Cell::new(None) };
}

/// Notes whether the page has work of this kind.
pub(crate) fn set(kind: Unsaved, is_there: bool) {
    let kinds = if is_there { KINDS.get() | kind as u8 } else { KINDS.get() & !(kind as u8) };
    if KINDS.replace(kinds) != kinds {
        let asked = if page_url::is_framed() { kinds & !IGNORED_IN_FRAME } else { kinds };
        QUESTION.set((asked != 0).then(ask_before_leaving));
    }
}

/// Whether a reload would lose work.
pub(crate) fn exists() -> bool {
    KINDS.get() != 0
}

fn ask_before_leaving() -> EventListener {
    let (window, options) = (gloo::utils::window(), EventListenerOptions::enable_prevent_default());
    EventListener::new_with_options(&window, "beforeunload", options, yew::Event::prevent_default)
}
