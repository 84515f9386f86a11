//! The requests at the edges: what became of each, and how long it took.

use super::{EDGE_TINT, Moment};
use crate::cache::config::ORIGIN;
use crate::cache::protocol_info::note;
use crate::shared::presentation::picture_parts::latest_bars;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Bars, Noted, PastRequest, Phrase, Tint};
use faultline_kernel::{NodeId, Time, Value};

/// How many readers have a bar: usually, and where they may queue at the origin.
const READERS: usize = 3;
const QUEUEING_READERS: usize = 8;
pub(super) const READING: &[u8] = &[note::HITS, note::MISSES, note::JOINS, note::OWN_CHANGE];
/// The requests that bring an edge a copy.
pub(super) const FETCHING: &[u8] = &[note::MISSES, note::WRITES_THROUGH];

/// A request at an edge.
pub(super) struct Visit {
    pub(super) edge: NodeId,
    pub(super) page: Value,
    /// The kind of the note that says what the edge did with it.
    pub(super) kind: u8,
    pub(super) asked: Time,
    pub(super) answered: Option<Time>,
    /// When its client gave up.
    failed: Option<Time>,
}

impl Visit {
    /// When its client stopped waiting.
    pub(super) fn ended(&self) -> Option<Time> {
        self.answered.or(self.failed)
    }

    /// How long it has waited, in whole milliseconds.
    pub(super) fn millis(&self, now: Time) -> u64 {
        (self.ended().unwrap_or(now).since(self.asked).0 + 500) / 1_000
    }
}

/// The requests with notes of these kinds, the earliest first.
pub(super) fn visits(moment: &Moment<'_>, kinds: &[u8]) -> Vec<Visit> {
    let mut requests: BTreeMap<(Time, NodeId), Vec<PastRequest>> = BTreeMap::new();
    for request in moment.past.requests() {
        requests.entry((request.asked, request.node)).or_default().push(request);
    }
    let visit = |told: Noted| {
        let (page, together) = (told.value("page"), requests.get_mut(&(told.time, told.node))?);
        let request = together.remove(together.iter().position(|it| it.args.contains(&page))?);
        let answered = request.answer.map(|(time, ..)| time);
        let failed = request.failed;
        Some(Visit { edge: told.node, page, kind: told.kind, asked: told.time, answered, failed })
    };
    moment.notes(kinds).into_iter().filter_map(visit).collect()
}

/// A bar for each of the latest readers. That of one who still waits grows.
pub(super) fn waits(moment: &Moment<'_>) -> Bars {
    let count = if moment.config.work.is_some() { QUEUEING_READERS } else { READERS };
    let bar = |read: &Visit| {
        let (outcome, tint) = match read.kind {
            _ if read.failed.is_some() => ("gave-up", Tint::Warning),
            _ if read.answered.is_none() => ("waits", Tint::Warning),
            note::MISSES => ("miss", Tint::Warning),
            note::JOINS => ("joins", EDGE_TINT),
            _ => ("hit", Tint::Good),
        };
        let name =
            Phrase::new(if moment.config.edges > 1 { "read-at-edge" } else { "read-of-page" });
        let name = name.with("edge", read.edge).with("page", read.page).with("origin", ORIGIN);
        (name.with("outcome", Value::Word(outcome)), read.millis(moment.now), tint)
    };
    latest_bars("waits", "millis", &visits(moment, READING), count, bar)
}
