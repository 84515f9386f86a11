//! What clients got out of a run: how many requests were served, and how long they waited.
//!
//! A wait lasts from the first try of a request until its client is served, is refused, finds the
//! node down or gives up. A redirect or a timeout after which the client asks again does not end
//! it. A request that was not served would have needed more than its wait, so it can lengthen a
//! mean or a percentile, but never shorten it.

use super::{mean, millis};
use faultline_kernel::{ProtocolInfo, Span, Time, Value};
use faultline_sim::{AnswerFate, EventKind, Log, Record, RequestFate};
use std::collections::{BTreeMap, BTreeSet};

/// What the clients of a run were served.
#[derive(Debug, Default)]
pub(crate) struct Service {
    /// The waits of all requests, in the order of their ends.
    pub(crate) waits: Vec<Wait>,
    /// The longest time in which no request was served, from a request to the end of the same or a
    /// later one; `None` if nothing was asked, or if every request failed.
    pub(crate) longest_outage: Option<Span>,
}

/// How long a request has waited.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Wait {
    /// When it ended; for an open request, the end of the run.
    pub(super) end: Time,
    length: Span,
    pub(super) fate: Fate,
}

/// What has become of a request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Fate {
    /// The client got what it wanted.
    Served,
    /// It was refused, found the node down or was given up.
    Failed,
    Open,
}

/// The mean of some waits in milliseconds: see [`counted`].
pub(super) fn mean_wait(waits: &[Wait]) -> Option<f64> {
    let mean = |lengths: &[u64]| mean(lengths.iter().map(|length| millis(*length)));
    mean(&counted(waits, mean)?)
}

/// The longest of the quickest `permille` thousandths of some waits: see [`counted`].
pub(crate) fn wait_percentile(waits: &[Wait], permille: usize) -> Option<Span> {
    let percentile = |lengths: &[u64]| {
        let mut sorted = lengths.to_vec();
        sorted.sort_unstable();
        sorted.get((sorted.len() * permille).div_ceil(1_000).max(1) - 1).copied()
    };
    percentile(&counted(waits, |served| percentile(served).map(millis))?).map(Span)
}

/// The microseconds of the waits that count: those of served requests, and those of the others that
/// are longer than the `summary` of the served ones, in milliseconds. It is `None` if no request
/// was served, or if more of them failed, because a system that fails quickly is not fast.
fn counted(waits: &[Wait], summary: impl Fn(&[u64]) -> Option<f64>) -> Option<Vec<u64>> {
    let with_fate = |fate| waits.iter().filter(move |it| it.fate == fate).map(|it| it.length.0);
    let served: Vec<u64> = with_fate(Fate::Served).collect();
    if with_fate(Fate::Failed).count() > served.len() {
        return None;
    }
    let of_served = summary(&served)?;
    let counts = |wait: &&Wait| wait.fate == Fate::Served || millis(wait.length.0) > of_served;
    Some(waits.iter().filter(counts).map(|wait| wait.length.0).collect())
}

/// Whether a client asks a node in this event. When a paused node gets to a request, the log has
/// that request a second time.
pub(super) fn is_attempt(log: &Log, record: &Record) -> bool {
    let is_request = |record: &Record| record.kind() == EventKind::Request;
    is_request(record) && !record.caused_by().and_then(|it| log.get(it)).is_some_and(is_request)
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
        self.add_wait(first_made, now, Fate::Served);
        self.add_outage(self.waiting_since, now);
        self.unserved_since = (!self.is_idle()).then_some(now);
        self.waiting_since = self.unserved_since;
    }

    /// The request that was first made at this time ends without being served, if it was open.
    fn fail(&mut self, first_made: Option<Time>, now: Time) {
        let Some(first_made) = first_made else { return };
        self.add_wait(first_made, now, Fate::Failed);
        self.add_outage(self.unserved_since, now);
        self.waiting_since = if self.is_idle() { None } else { self.unserved_since };
    }

    /// Whether no client waits.
    fn is_idle(&self) -> bool {
        self.open.is_empty() && self.repeated.is_empty()
    }

    fn add_wait(&mut self, first_made: Time, end: Time, fate: Fate) {
        self.service.waits.push(Wait { end, length: end.since(first_made), fate });
    }

    fn add_outage(&mut self, since: Option<Time>, now: Time) {
        let outage = since.map(|since| now.since(since));
        self.service.longest_outage = self.service.longest_outage.max(outage);
    }

    fn end(mut self, until: Time) -> Service {
        for first_made in std::mem::take(&mut self.open).into_values() {
            self.add_wait(first_made, until, Fate::Open);
            self.add_outage(self.unserved_since, until);
        }
        if self.service.waits.iter().all(|wait| wait.fate == Fate::Failed) {
            self.service.longest_outage = None;
        }
        self.service
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn waits(fate: Fate, lengths_ms: &[u64]) -> Vec<Wait> {
        let wait = |length: &u64| Wait { end: Time::ZERO, length: Span::millis(*length), fate };
        lengths_ms.iter().map(wait).collect()
    }

    #[test]
    fn a_percentile_is_the_longest_wait_of_the_quickest() {
        let served = waits(Fate::Served, &[50, 10, 40, 20, 30]);
        let found = [1, 500, 800, 990].map(|permille| wait_percentile(&served, permille));
        assert_eq!(found, [10, 30, 40, 50].map(|wait| Some(Span::millis(wait))));
        assert_eq!(wait_percentile(&[], 500), None);
    }

    #[test]
    fn a_request_that_was_not_served_can_only_lengthen_the_waits() {
        for fate in [Fate::Failed, Fate::Open] {
            let with = |others| [waits(Fate::Served, &[10, 30]), waits(fate, others)].concat();
            assert_eq!(mean_wait(&with(&[0, 5])), Some(20.0));
            assert_eq!(mean_wait(&with(&[0, 80])), Some(40.0));
            assert_eq!(wait_percentile(&with(&[0, 0]), 500), Some(Span::millis(10)));
            assert_eq!(wait_percentile(&with(&[0, 80]), 990), Some(Span::millis(80)));
        }
    }

    #[test]
    fn there_is_no_wait_if_most_requests_fail_or_none_is_served() {
        let mostly_failed = [waits(Fate::Served, &[10]), waits(Fate::Failed, &[0, 0])].concat();
        assert_eq!([mean_wait(&mostly_failed), mean_wait(&waits(Fate::Open, &[1]))], [None; 2]);
    }
}
