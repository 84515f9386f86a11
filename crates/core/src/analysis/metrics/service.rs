//! What clients got out of a run: how many requests were served, and how long they waited.
//!
//! A request that failed, because it was refused, given up or never answered, counts as waiting
//! until the next one that is served, as if its client had gone on asking, or until the end of the
//! run. Counted otherwise, a cluster that answers a few requests and then stands still would look
//! quicker than one that works.

use faultline_kernel::{ProtocolInfo, Span, Time, Value};
use faultline_sim::{AnswerFate, EventKind, Log, Record, RequestFate};
use std::collections::{BTreeMap, BTreeSet};

/// What the clients of a run were served.
#[derive(Debug, Default)]
pub(crate) struct Service {
    /// When the requests were answered that got what the client wanted.
    pub(super) served: Vec<Time>,
    /// When each request ended to wait and how long it had waited, in the order of the ends.
    pub(super) waits: Vec<(Time, Span)>,
    /// The longest time in which no request was served while one waited or had failed; `None` if
    /// nothing was asked.
    pub(crate) longest_outage: Option<Span>,
}

impl Service {
    /// The longest time that the quickest `permille` thousandths of all requests waited.
    pub(crate) fn longest_wait_of(&self, permille: usize) -> Option<Span> {
        percentile(self.waits.iter().map(|(_, wait)| *wait).collect(), permille)
    }
}

/// The greatest of the smallest `permille` thousandths.
pub(super) fn percentile<T: Ord + Copy>(mut values: Vec<T>, permille: usize) -> Option<T> {
    values.sort_unstable();
    let rank = (values.len() * permille).div_ceil(1_000).max(1);
    values.get(rank - 1).copied()
}

/// The requests of a run up to some event.
#[derive(Default)]
struct RequestTracker {
    /// When each of them was first made that is not over, by its number.
    open: BTreeMap<u64, Time>,
    /// When those were first made that have failed since one was served last.
    failed: Vec<Time>,
    /// When a request that its client makes again was first made, by the event of its time-out.
    repeated: BTreeMap<u32, Time>,
    /// Since when no request was served though one was made.
    unserved_since: Option<Time>,
    service: Service,
}

/// Counts what clients were served in so many events, up to `until`.
pub(crate) fn service(log: &Log, events: u32, about: &ProtocolInfo, until: Time) -> Service {
    let records = || log.iter_from(0).take(events as usize);
    let requests = records().filter(|record| record.kind() == EventKind::Request);
    // An answer or a time-out that leads to another request does not end the waiting.
    let continued: BTreeSet<u32> = requests.filter_map(Record::caused_by).collect();
    let mut requests = RequestTracker::default();
    for (event, record) in (0..).zip(records()) {
        let is_continued = continued.contains(&event);
        match record.kind() {
            EventKind::Request => requests.ask(number(log, record), record),
            EventKind::Answer if record.answer_fate() == AnswerFate::Heard => {
                let done = about.answers[usize::from(record.subkind())].done;
                requests.answer(record, done, is_continued);
            }
            EventKind::ClientTimeout => {
                let first_made = requests.open.remove(&number(log, record));
                match is_continued {
                    true => requests.repeated.extend(first_made.map(|time| (event, time))),
                    false => requests.failed.extend(first_made),
                }
            }
            _ => {}
        }
    }
    requests.end(until)
}

/// The number of the request that is made or given up.
fn number(log: &Log, record: &Record) -> u64 {
    match log.note(record).map(|note| note.args[0]) {
        Some(Value::Number(number)) => number,
        _ => u64::MAX,
    }
}

impl RequestTracker {
    fn ask(&mut self, number: u64, record: &Record) {
        let repeated = record.caused_by().and_then(|cause| self.repeated.remove(&cause));
        match record.request_fate() {
            RequestFate::Late => return,
            RequestFate::NodeDown => {
                let first_made = self.open.remove(&number).or(repeated).unwrap_or(record.time);
                self.failed.push(first_made);
            }
            RequestFate::Arrived | RequestFate::Unreachable => {
                self.open.entry(number).or_insert(repeated.unwrap_or(record.time));
            }
        }
        self.unserved_since.get_or_insert(record.time);
    }

    fn answer(&mut self, record: &Record, done: bool, is_continued: bool) {
        let number = u64::from(record.other);
        if !done {
            if !is_continued {
                self.failed.extend(self.open.remove(&number));
            }
            return;
        }
        let Some(first_made) = self.open.remove(&number) else { return };
        self.service.served.push(record.time);
        self.end_waits(std::iter::once(first_made), record.time);
        if !self.open.is_empty() {
            self.unserved_since = Some(record.time);
        }
    }

    /// Requests that were made at these times, and all that failed before, wait no longer.
    fn end_waits(&mut self, first_made: impl Iterator<Item = Time>, now: Time) {
        let ended = first_made.chain(self.failed.drain(..)).map(|time| (now, now.since(time)));
        self.service.waits.extend(ended);
        let outage = self.unserved_since.take().map(|since| now.since(since));
        self.service.longest_outage = self.service.longest_outage.max(outage);
    }

    fn end(mut self, until: Time) -> Service {
        let open = std::mem::take(&mut self.open);
        self.end_waits(open.into_values(), until);
        self.service
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_percentile_is_the_longest_wait_of_the_quickest() {
        let waits = [50, 10, 40, 20, 30].map(|wait| (Time::ZERO, Span::millis(wait))).to_vec();
        let service = Service { waits, ..Service::default() };
        let found = [1, 500, 800, 990].map(|permille| service.longest_wait_of(permille));
        assert_eq!(found, [10, 30, 40, 50].map(|wait| Some(Span::millis(wait))));
        assert_eq!(Service::default().longest_wait_of(500), None);
    }
}
