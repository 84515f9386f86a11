//! The control that the reader has moved last. What its new value changes takes the place of the
//! explanation until it has been read, the reader acts again, or a property is violated.

use crate::browser::clock::now_ms;
use crate::state::lab_handle::next_number;
use faultline_explain::playground::{ControlRow, SentenceRow};
use faultline_kernel::Time;
use gloo::timers::callback::Timeout;
use std::cell::RefCell;
use yew::prelude::*;

/// How long the sentence stays while the run plays.
const READING_MS: u32 = 12_000;
/// A run that does not have the new value after this time has refused it.
const WAITING_MS_MAX: f64 = 30_000.0;

thread_local! {
    /// It outlives the page, because a slider can lead from a graph to a swarm.
    static LAST: RefCell<Option<Change>> = const { RefCell::new(None) };
}

struct Change {
    number: u32,
    /// The control as it was, and when it was moved.
    before: ControlRow,
    moved_ms: f64,
    was_broken: bool,
    /// Once the run has the new value: the sentence, and the run when it was last looked at.
    told: Option<(SentenceRow, RunState)>,
}

/// What shows whether the reader has moved on.
#[derive(Clone, Copy)]
pub(crate) struct RunState {
    /// The numbers of the run, of its settings and of its interventions.
    pub(crate) actions: (u32, u32, usize),
    pub(crate) time: Time,
    pub(crate) is_paused: bool,
    /// Whether the usual explanation tells of a violated property.
    pub(crate) is_broken: bool,
}

/// The sentence about a change.
#[derive(Clone, PartialEq)]
pub(crate) struct ToldChange {
    pub(crate) sentence: SentenceRow,
    /// It tells the change from all others.
    pub(crate) number: u32,
    is_paused: bool,
}

/// Notes that a control is about to get another value. A violation that the reader has already
/// seen, as `was_broken` says, does not displace the sentence.
pub(crate) fn note(before: &ControlRow, was_broken: bool) {
    let (number, before) = (next_number(), before.clone());
    LAST.set(Some(Change { number, before, moved_ms: now_ms(), was_broken, told: None }));
}

/// The sentence that is due in this state of the run. `explain` gets the control as it was, and has
/// a sentence once the run has the new value.
pub(crate) fn follow(
    now: impl FnOnce() -> RunState,
    explain: impl FnOnce(&ControlRow) -> Option<SentenceRow>,
) -> Option<ToldChange> {
    let (mut change, now) = (LAST.take()?, now());
    let sentence = match change.told.take() {
        Some((_, seen)) if now.has_moved_on_from(&seen) => return None,
        Some((sentence, _)) => sentence,
        None => {
            let Some(sentence) = explain(&change.before) else {
                LAST.set((now_ms() - change.moved_ms < WAITING_MS_MAX).then_some(change));
                return None;
            };
            sentence
        }
    };
    if now.is_broken && !change.was_broken {
        return None;
    }
    let (number, told) = (change.number, Some((sentence.clone(), now)));
    LAST.set(Some(Change { told, was_broken: now.is_broken, ..change }));
    Some(ToldChange { sentence, number, is_paused: now.is_paused })
}

impl RunState {
    fn has_moved_on_from(&self, seen: &Self) -> bool {
        let has_stepped = self.is_paused && seen.is_paused && self.time != seen.time;
        self.actions != seen.actions || self.time < seen.time || has_stepped
    }
}

/// The change, until the run has played for long enough to read its sentence.
#[hook]
pub(crate) fn use_until_read(change: Option<ToldChange>) -> Option<ToldChange> {
    let read = use_state_eq(|| None);
    let counting = change.as_ref().filter(|change| !change.is_paused).map(|change| change.number);
    let set_read = read.setter();
    use_effect_with(counting, move |counting| {
        let timer = counting.map(|number| {
            Timeout::new(READING_MS, move || {
                LAST.set(LAST.take().filter(|change| change.number != number));
                set_read.set(Some(number));
            })
        });
        move || drop(timer)
    });
    change.filter(|change| *read != Some(change.number))
}
