//! What clients got out of a run: how many requests were served, and how long they waited.
//!
//! A wait lasts from the first try of a request until its client is served, is refused, finds the
//! node down or gives up. A redirect or a timeout after which the client asks again does not end
//! it. So a cluster that refuses everything has short waits: its failure shows in the number of
//! requests that were served, and in the longest outage.

use faultline_kernel::{ProtocolInfo, Span, Time, Value};
use faultline_sim::{AnswerFate, EventKind, Log, Record, RequestFate};
use std::collections::{BTreeMap, BTreeSet};

/// What the clients of a run were served.
#[derive(Debug, Default)]
pub(crate) struct Service {
    /// When the requests were answered that got what the client wanted.
    pub(super) served: Vec<Time>,
    /// When each request ended and how long it had waited, in the order of the ends.
    pub(crate) ended: Vec<(Time, Span)>,
    /// How long the other requests have waited so far.
    open: Vec<Span>,
    /// The longest time in which no request was served, from a request to the end of the same or a
    /// later one; `None` if nothing was asked.
    pub(crate) longest_outage: Option<Span>,
}

impl Service {
    /// How long each request has waited.
    pub(super) fn waits(&self) -> impl Iterator<Item = Span> {
        self.ended.iter().map(|(_, wait)| *wait).chain(self.open.iter().copied())
    }

    /// The longest time that the quickest `permille` thousandths of all requests waited.
    pub(crate) fn longest_wait_of(&self, permille: usize) -> Option<Span> {
        percentile(self.waits().collect(), permille)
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
    /// When a request that its client makes again was first made, by the event of its time-out.
    repeated: BTreeMap<u32, Time>,
    /// Since when no request was served though one was made.
    unserved_since: Option<Time>,
    /// The start of the outage that ends if a request is served now. If no client waited after the
    /// last failure, nothing is known of that time, and it is the start of the next request.
    waiting_since: Option<Time>,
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
                    false => requests.fail(first_made, record.time),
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
        if record.request_fate() == RequestFate::Late {
            return;
        }
        self.unserved_since.get_or_insert(record.time);
        self.waiting_since.get_or_insert(record.time);
        self.open.entry(number).or_insert(repeated.unwrap_or(record.time));
        if record.request_fate() == RequestFate::NodeDown {
            let first_made = self.open.remove(&number);
            self.fail(first_made, record.time);
        }
    }

    fn answer(&mut self, record: &Record, done: bool, is_continued: bool) {
        if is_continued && !done {
            return;
        }
        let (first_made, now) = (self.open.remove(&u64::from(record.other)), record.time);
        let Some(first_made) = first_made.filter(|_| done) else {
            return self.fail(first_made, now);
        };
        self.service.served.push(now);
        self.service.ended.push((now, now.since(first_made)));
        self.add_outage(self.waiting_since, now);
        self.unserved_since = (!self.open.is_empty()).then_some(now);
        self.waiting_since = self.unserved_since;
    }

    /// The request that was first made at this time ends without being served, if it was open.
    fn fail(&mut self, first_made: Option<Time>, now: Time) {
        let Some(first_made) = first_made else { return };
        self.service.ended.push((now, now.since(first_made)));
        self.add_outage(self.unserved_since, now);
        let is_idle = self.open.is_empty() && self.repeated.is_empty();
        self.waiting_since = if is_idle { None } else { self.unserved_since };
    }

    fn add_outage(&mut self, since: Option<Time>, now: Time) {
        let outage = since.map(|since| now.since(since));
        self.service.longest_outage = self.service.longest_outage.max(outage);
    }

    fn end(mut self, until: Time) -> Service {
        if !self.open.is_empty() {
            self.add_outage(self.unserved_since, until);
        }
        self.service.open = self.open.values().map(|time| until.since(*time)).collect();
        self.service
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_percentile_is_the_longest_wait_of_the_quickest() {
        let ended = [50, 10, 40, 20, 30].map(|wait| (Time::ZERO, Span::millis(wait))).to_vec();
        let service = Service { ended, ..Service::default() };
        let found = [1, 500, 800, 990].map(|permille| service.longest_wait_of(permille));
        assert_eq!(found, [10, 30, 40, 50].map(|wait| Some(Span::millis(wait))));
        assert_eq!(Service::default().longest_wait_of(500), None);
    }
}
