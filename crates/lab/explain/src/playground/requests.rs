//! The requests of clients. One request may take several tries, each at another node.

use super::circumstances::{INPUTS_READ_MAX, RunAt};
use faultline_kernel::illustration::{Past, PastRequest, ViewSubject};
use faultline_kernel::{NodeId, Time, Value};
use faultline_session::run::past_of_run::PastOfRun;
use faultline_sim::{AnswerFate, EventKind, Input, Record, RequestFate};

impl<'a> RunAt<'a> {
    /// The times and nodes of the latest requests that the reader made. Unlike those of a file,
    /// they have a position in the log.
    pub(super) fn readers_requests(self) -> Vec<(Time, NodeId)> {
        let done = &self.play.run.inputs()[..self.world.inputs_done()];
        let latest = done[done.len().saturating_sub(INPUTS_READ_MAX)..].iter();
        let requests = latest.filter_map(|scheduled| match scheduled.input {
            Input::Request { node, .. } => scheduled.after.and(Some((scheduled.at, node))),
            _ => None,
        });
        requests.collect()
    }

    /// The number of the request that is made, answered or given up in an event.
    fn request_number(self, record: &Record) -> Option<u64> {
        if record.kind() == EventKind::Answer {
            return Some(record.other.into());
        }
        let [Value::Number(number), ..] = self.play.run.log().note(record)?.args else {
            return None;
        };
        Some(number)
    }

    /// The events in which the client heard an answer to the request of this event: any redirects,
    /// and the result.
    pub(super) fn answers_to(self, request: u32) -> Vec<u32> {
        let (log, index) = (self.play.run.log(), self.play.log_index());
        let number = log.get(request).and_then(|record| self.request_number(record));
        let answers = index.events(EventKind::Answer, 0, self.moment.events);
        let later = &answers[answers.partition_point(|answer| *answer < request)..];
        let is_heard = |it: &Record| {
            self.request_number(it) == number && it.answer_fate() == AnswerFate::Heard
        };
        let later = later.iter().copied().take(INPUTS_READ_MAX);
        later.filter(|answer| log.get(*answer).is_some_and(is_heard)).collect()
    }

    /// The event of the latest request that is not part of a steady load, unless a fault came
    /// after it.
    pub(super) fn request_since_fault(self) -> Option<u32> {
        let requests = self.latest(EventKind::Request, INPUTS_READ_MAX);
        let (event, _) = requests.into_iter().rfind(|(_, record)| record.mark().is_some())?;
        self.faults().last().is_none_or(|(fault, ..)| *fault < event).then_some(event)
    }

    pub(super) fn last_request(self) -> Option<PastRequest> {
        let subject = &ViewSubject::default();
        PastOfRun { play: self.play, events: self.moment.events, subject }.requests().pop()
    }

    /// Whether there was a fault, before which the last request had been answered.
    pub(super) fn is_idle_since_fault(self) -> bool {
        let Some((fault, time, _)) = self.faults().pop() else { return false };
        self.latest(EventKind::Request, 1).iter().all(|(request, _)| *request < fault)
            && self.last_request().is_none_or(|it| it.answer.is_some_and(|end| end.0 <= time))
    }

    /// The latest tries, without those that a node got to only after its client had given up.
    fn tries(self) -> Vec<(u32, &'a Record)> {
        let mut tries = self.latest(EventKind::Request, INPUTS_READ_MAX);
        tries.retain(|(_, record)| record.request_fate() != RequestFate::Late);
        tries
    }

    /// The last try of the last request.
    fn last_try(self) -> Option<(u32, &'a Record)> {
        self.tries().into_iter().max_by_key(|(_, record)| self.request_number(record))
    }

    /// Whether the last request did not reach the node that was asked last.
    pub(super) fn has_last_request_failed(self) -> bool {
        self.last_try().is_some_and(|(_, record)| record.request_fate() != RequestFate::Arrived)
    }

    /// The requests of [`faultline_kernel::playground::Circumstances::waiting_requests`], each with
    /// the event of its last try.
    pub(super) fn waiting_requests(self) -> Vec<(u32, PastRequest)> {
        let (log, index, tries) = (self.play.run.log(), self.play.log_index(), self.tries());
        let has_ended = |kind, number, tried| {
            let events = index.events(kind, 0, self.moment.events);
            let later = events[events.partition_point(|event| *event < tried)..].iter();
            later.filter_map(|event| log.get(*event)).any(|it| {
                self.request_number(it) == number
                    && (kind != EventKind::Answer || it.answer_fate() == AnswerFate::Heard)
            })
        };
        let waiting = |(_, first): &(u32, &Record)| {
            first.mark()?;
            let (number, note) = (self.request_number(first), log.note(first)?);
            let &(tried, last) = tries.iter().rfind(|(_, it)| self.request_number(it) == number)?;
            let is_open = last.request_fate() == RequestFate::Arrived
                && !has_ended(EventKind::Answer, number, tried)
                && !has_ended(EventKind::ClientTimeout, number, tried);
            let [_, args @ ..] = note.args;
            let request = PastRequest::new(first.time, last.node_id()?, note.kind, args);
            is_open.then_some((tried, request))
        };
        tries.iter().filter_map(waiting).collect()
    }
}
