//! The metrics about clients, from a list of their requests.

use super::events::Run;
use faultline_sim::{AnswerFate, EventKind, RequestFate};
use std::collections::BTreeMap;

#[derive(Clone, Copy, PartialEq)]
enum Ending {
    Served,
    Failed,
    StillWaits,
}

/// A request with all its attempts.
struct Request {
    /// The index of its first event, and of its last one. It is beyond the log if it still waits.
    first: usize,
    last: usize,
    ending: Ending,
}

/// All requests of a run, in the order in which they were made.
pub(super) struct Requests<'a> {
    run: &'a Run<'a>,
    all: Vec<Request>,
    /// How often a client has asked a node.
    pub(super) attempts: usize,
}

impl<'a> Requests<'a> {
    pub(super) fn of(run: &'a Run<'a>) -> Self {
        let (mut all, mut attempts, beyond) = (Vec::<Request>::new(), 0, run.events.len());
        // The request that waits for the attempt with some number, and the one that an event ended.
        let (mut waiting, mut ended_by) = (BTreeMap::new(), BTreeMap::new());
        for (index, event) in run.events.iter().enumerate() {
            let record = event.record;
            let (number, ending) = match record.kind() {
                EventKind::Request => {
                    let cause = record.caused_by().map(|cause| cause as usize);
                    // A paused node gets to a request later, and the log then has it once more.
                    if cause.is_none_or(|it| run.events[it].record.kind() != EventKind::Request) {
                        let request = cause.map_or(all.len(), |cause| ended_by[&cause]);
                        let first = all.get(request).map_or(index, |known| known.first);
                        let open = Request { first, last: beyond, ending: Ending::StillWaits };
                        match all.get_mut(request) {
                            Some(known) => *known = open,
                            None => all.push(open),
                        }
                        waiting.insert(event.number(0), request);
                        attempts += 1;
                    }
                    if record.request_fate() != RequestFate::NodeDown {
                        continue;
                    }
                    (event.number(0), Ending::Failed)
                }
                EventKind::Answer if record.answer_fate() == AnswerFate::Heard => (
                    record.other.into(),
                    if event.serves { Ending::Served } else { Ending::Failed },
                ),
                EventKind::ClientTimeout => (event.number(0), Ending::Failed),
                _ => continue,
            };
            if let Some(request) = waiting.remove(&number) {
                (all[request].last, all[request].ending) = (index, ending);
                ended_by.insert(index, request);
            }
        }
        Self { run, all, attempts }
    }

    fn time(&self, event: usize) -> u64 {
        self.run.events.get(event).map_or(self.run.end, |event| event.at)
    }

    /// The waits of the requests that ended in this way, in milliseconds.
    fn waits(&self, ending: Ending) -> Vec<f64> {
        let those = self.all.iter().filter(|request| request.ending == ending);
        those.map(|it| (self.time(it.last) - self.time(it.first)) as f64 / 1e3).collect()
    }

    pub(super) fn served(&self) -> usize {
        self.waits(Ending::Served).len()
    }

    /// A summary of the waits of served requests, and of the others that took longer than that.
    pub(super) fn wait(&self, summary: impl Fn(&[f64]) -> f64) -> Option<f64> {
        let [served, failed, open] =
            [Ending::Served, Ending::Failed, Ending::StillWaits].map(|it| self.waits(it));
        if served.is_empty() || failed.len() > served.len() {
            return None;
        }
        let of_served = summary(&served);
        let longer = failed.into_iter().chain(open).filter(|wait| *wait > of_served);
        Some(summary(&Vec::from_iter(served.iter().copied().chain(longer))))
    }

    /// For each request, this goes back from its end to the start of its time without service.
    pub(super) fn longest_without_answer(&self) -> Option<f64> {
        if self.all.iter().all(|request| request.ending == Ending::Failed) {
            return None;
        }
        let latest = |ending: Ending, before: usize| {
            let earlier = self.all.iter().filter(|it| it.ending == ending && it.last < before);
            earlier.map(|request| request.last).max()
        };
        let waits_at = |event: usize| self.all.iter().any(|it| it.first < event && event < it.last);
        let next_request = |after: Option<usize>| {
            let mut starts = self.all.iter().map(|request| request.first);
            starts.find(|first| Some(*first) > after).expect("the request itself is later")
        };
        let outage = |request: &Request| {
            let service = latest(Ending::Served, request.last);
            let failure = latest(Ending::Failed, request.last).filter(|it| Some(*it) > service);
            let start = match (failure, service) {
                // Service may have returned at any time in which no client was waiting.
                (Some(failure), _) if request.ending == Ending::Served && !waits_at(failure) => {
                    next_request(Some(failure))
                }
                (_, Some(service)) if waits_at(service) => service,
                _ => next_request(service),
            };
            self.time(request.last) - self.time(start)
        };
        self.all.iter().map(outage).max().map(|micros| micros as f64 / 1e3)
    }
}

/// The least of the waits that so many percent of them do not exceed.
pub(super) fn percentile(waits: &[f64], percent: usize) -> f64 {
    let covers = |limit: &f64| {
        waits.iter().filter(|wait| *wait <= limit).count() * 100 >= waits.len() * percent
    };
    waits.iter().copied().filter(covers).fold(f64::INFINITY, f64::min)
}
