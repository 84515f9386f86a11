//! Chooses the events of a sequence diagram: first what the explanation needs, then where the
//! values in it came from, and then earlier causes for as long as the diagram stays small.

use faultline_kernel::{ExchangeRole, NodeId};
use faultline_picture::Explanation;
use faultline_session::picture::sequence::past::{Past, SEARCHED_EVENTS_MAX};
use faultline_session::picture::sequence::pseudocode::has;
use faultline_sim::{EventKind, MarkLevel, Record};

/// How many messages a diagram has at most.
pub(super) const SEQUENCE_MESSAGES_MAX: usize = 120;
/// How many of the events of an explanation are drawn.
const REPORTED_MAX: usize = 12;
/// How many of the events behind a violation are considered.
const VIOLATION_CAUSES_MAX: usize = 8;
/// Earlier causes are added while there are at most so many messages, lanes and exchanges.
const SMALL_MESSAGES: usize = 10;
const SMALL_LANES: usize = 6;
const EARLIER_EXCHANGES_MAX: usize = 3;

/// A message, by its events.
#[derive(Clone, Copy)]
pub(super) struct Message {
    pub(super) send: u32,
    /// Its delivery or its loss.
    pub(super) ending: Option<u32>,
}

/// The events of a diagram.
#[derive(Clone)]
pub(super) struct Selection<'a> {
    past: &'a Past<'a>,
    pub(super) messages: Vec<Message>,
    /// The events that get a label, the main one first.
    pub(super) marks: Vec<u32>,
    /// Pairs of notes of one node, of which the second reads what the first has written.
    pub(super) held: Vec<(u32, u32)>,
    /// Whether messages were left out for the limit.
    pub(super) is_cut_short: bool,
}

impl<'a> Selection<'a> {
    pub(super) fn of(past: &'a Past<'a>, explanation: &Explanation) -> Self {
        let (messages, marks, held) = Default::default();
        let mut all = Self { past, messages, marks, held, is_cut_short: false };
        all.marks = past.reported(explanation);
        all.marks.truncate(REPORTED_MAX);
        let reported = all.marks.clone();
        let earlier = reported.first().and_then(|main| all.add_main(*main));
        for event in reported.iter().skip(1) {
            all.add_message(*event);
            all.add_step(past.handler(*event));
        }
        all.add_claims(explanation);
        all.add_earlier(earlier);
        all.mark_sources();
        all
    }

    /// The nodes that take part, each with the first handler that involves it.
    pub(super) fn nodes(&self) -> Vec<(NodeId, u32)> {
        let mut nodes = Vec::new();
        for event in self.messages.iter().map(|message| &message.send).chain(&self.marks) {
            let record = self.past.record(*event);
            let receiver = (record.kind() == EventKind::Send).then_some(NodeId(record.other));
            let involved = record.node_id().into_iter().chain(receiver);
            nodes.extend(involved.map(|node| (node, self.past.handler(*event))));
        }
        nodes.sort_unstable();
        nodes.dedup_by_key(|(node, _)| *node);
        nodes
    }

    /// Adds what led to the main event. Returns the handler with which that began.
    fn add_main(&mut self, event: u32) -> Option<u32> {
        let past = self.past;
        let record = past.record(event);
        let mut handler = past.handler(event);
        match record.kind() {
            EventKind::Send | EventKind::Lost | EventKind::Duplicate => {
                handler = self.add_message(event)?;
            }
            EventKind::Input => {
                let loss = past.first(event, &|later| {
                    matches!(later.kind(), EventKind::Lost | EventKind::Input) && later != record
                });
                self.add_message(loss?);
                return None;
            }
            EventKind::ClientTimeout => handler = record.caused_by()?,
            EventKind::Broken => {
                let causes = past.formatter().why(event, VIOLATION_CAUSES_MAX).into_iter();
                let decisions = causes.filter(|row| row.mark.is_some()).map(|row| row.event);
                self.marks.extend(decisions.filter(|event| past.is(*event, EventKind::Note)));
                for evidence in past.formatter().evidence(record) {
                    self.add_message(evidence);
                }
            }
            _ => {}
        }
        let earlier = self.add_step(handler);
        if past.is(handler, EventKind::Timer) && past.main_note(handler).is_some() {
            self.add_wait(handler);
        }
        self.add_origins(handler);
        earlier
    }

    /// Adds the messages that led to a handler or, if no message did, those that it has sent.
    /// Returns the handler with which they began.
    fn add_step(&mut self, handler: u32) -> Option<u32> {
        if self.past.is(handler, EventKind::Deliver) {
            return self.add_exchange(handler);
        }
        self.marks.push(handler);
        for send in self.past.sends(handler) {
            self.add_copy(send, None);
        }
        Some(handler)
    }

    /// Adds a delivery. A reply comes with its request, and with the replies that arrived earlier.
    fn add_exchange(&mut self, delivery: u32) -> Option<u32> {
        let past = self.past;
        let first = self.add_with_request(delivery)?;
        for reply in past.notes(delivery).filter_map(|note| past.quorum(note)).flatten() {
            self.add_with_request(reply);
        }
        if past.message_kind(delivery).exchange_role != ExchangeRole::Request {
            self.add_replies(first, past.record(delivery).node, delivery);
        }
        Some(first)
    }

    fn add_with_request(&mut self, delivery: u32) -> Option<u32> {
        let sender = self.add_message(delivery)?;
        let is_reply = self.past.message_kind(delivery).exchange_role != ExchangeRole::Request;
        if is_reply { self.add_message(sender).or(Some(sender)) } else { Some(sender) }
    }

    /// Adds the replies to the messages of a handler that reached a node, or were lost on their way
    /// there, before `end`.
    fn add_replies(&mut self, handler: u32, node: u32, end: u32) {
        let past = self.past;
        let requests = self.messages.iter().filter(|it| past.handler(it.send) == handler);
        let arrivals: Vec<u32> = requests.filter_map(|request| request.ending).collect();
        for reply in arrivals.into_iter().flat_map(|arrival| past.sends(arrival)) {
            if past.record(reply).other == node
                && past.message_kind(reply).exchange_role != ExchangeRole::Request
                && let Some(ending) = past.ending(reply).filter(|ending| *ending < end)
            {
                self.add_copy(reply, Some(ending));
            }
        }
    }

    /// Adds the message that an event is about, and the other copies if it is a broadcast request.
    /// Returns the handler that sent it.
    fn add_message(&mut self, event: u32) -> Option<u32> {
        let past = self.past;
        let send = past.sending(event)?;
        let is_ending = past.is(event, EventKind::Deliver) || past.is(event, EventKind::Lost);
        self.add_copy(send, is_ending.then_some(event));
        let (handler, kind) = (past.handler(send), past.message_kind(send));
        if kind.exchange_role == ExchangeRole::Request {
            for copy in past.sends(handler).filter(|copy| past.message_kind(*copy) == kind) {
                self.add_copy(copy, None);
            }
        }
        Some(handler)
    }

    /// A duplicated message has several endings. Unless one is given, the first is drawn.
    fn add_copy(&mut self, send: u32, ending: Option<u32>) {
        let is_same = |it: &Message| it.send == send && (ending.is_none() || it.ending == ending);
        if self.messages.iter().any(is_same) {
            return;
        }
        if self.messages.len() == SEQUENCE_MESSAGES_MAX {
            self.is_cut_short = true;
            return;
        }
        self.messages.push(Message { send, ending: ending.or_else(|| self.past.ending(send)) });
    }

    /// Adds what a node waited for in vain: the replies to its requests, or else the last message
    /// to it that was lost.
    fn add_wait(&mut self, timer: u32) {
        let (past, record) = (self.past, self.past.record(timer));
        let Some(set_in) = record.caused_by() else { return };
        let request = past.latest(timer, &|it| self.is_request(it, EventKind::Send, record.node));
        if let Some(handler) = request.filter(|it| *it > set_in).and_then(|it| self.add_message(it))
        {
            self.add_replies(handler, record.node, timer);
            return;
        }
        let loss =
            past.latest(timer, &|it| it.kind() == EventKind::Lost && it.other == record.node);
        if let Some(loss) = loss.filter(|loss| *loss > set_in) {
            self.add_message(loss);
        }
    }

    /// Whether an event of this kind is about a request that a node has sent.
    fn is_request(&self, record: &Record, kind: EventKind, node: u32) -> bool {
        let role = || self.past.about.messages[usize::from(record.subkind())].exchange_role;
        record.kind() == kind && record.node == node && role() == ExchangeRole::Request
    }

    /// Adds how a node came to hold what a handler reads. If it reads nothing, the same is done for
    /// the nodes whose messages led to it.
    fn add_origins(&mut self, handler: u32) {
        let past = self.past;
        let read_in = |handler| {
            let pairs = |note| past.origins(note).into_iter().map(move |origin| (origin, note));
            past.notes(handler).flat_map(pairs).collect::<Vec<_>>()
        };
        self.held = read_in(handler);
        if self.held.is_empty() {
            let is_heard = |message: &&Message| {
                past.record(message.send).other == past.record(handler).node
                    && message.ending.is_some_and(|ending| past.is(ending, EventKind::Deliver))
            };
            let heard = self.messages.iter().filter(is_heard);
            self.held = heard.flat_map(|message| read_in(past.handler(message.send))).collect();
        }
        for (origin, _) in self.held.clone() {
            self.add_origin(origin);
        }
    }

    fn add_origin(&mut self, note: u32) {
        let handler = self.past.handler(note);
        if self.messages.iter().all(|message| self.past.handler(message.send) != handler) {
            self.add_step(handler);
        }
    }

    /// Adds the messages in flight that the explanation names, the origins of its values, and the
    /// messages that a waiting node cannot get through.
    fn add_claims(&mut self, explanation: &Explanation) {
        let past = self.past;
        for flight in past.play.messages().iter().filter(|flight| flight.sent_by < past.end) {
            let Some(send) = past.sending(flight.sent_by) else { continue };
            let message = (flight.name.from, flight.name.to, past.message_kind(send).id);
            if explanation.messages.contains(&message) {
                self.add_message(send);
            }
        }
        // The origin of a deleted value is already there, and its successor would only distract.
        let states = if self.held.is_empty() { past.states() } else { &[] };
        for state in states {
            let fields = explanation.fields.iter().filter(|(_, id, _)| has(&state.fields, id));
            let entries = explanation.entries.iter().filter(|_| state.is_log);
            let values = fields.map(|(node, ..)| (*node, None));
            let values = values.chain(entries.map(|(node, index)| (*node, Some(*index))));
            for (node, position) in values.take(REPORTED_MAX) {
                if let Some(note) = past.writer(state, node, position, past.end) {
                    self.add_origin(note);
                }
            }
        }
        let waiting = explanation.request.filter(|request| request.answer.is_none());
        if let Some((asked, _)) = waiting.and_then(|request| past.request(&request)) {
            self.add_replies(asked, past.record(asked).node, past.end);
            self.add_blocked(past.record(asked).node, asked);
        } else if let Some((node, among, count)) = &explanation.reach
            && *count < among.len()
        {
            let inputs =
                past.play.log_index().events(EventKind::Input, 0, past.end).last().copied();
            self.add_blocked(node.0, inputs.unwrap_or(0));
        }
    }

    /// Adds the first broadcast of a node since an event that lost a copy, with its replies.
    fn add_blocked(&mut self, node: u32, since: u32) {
        let loss = self.past.first(since, &|record| {
            record.cause > since && self.is_request(record, EventKind::Lost, node)
        });
        if let Some(handler) = loss.and_then(|loss| self.add_message(loss)) {
            self.add_replies(handler, node, self.past.end);
        }
    }

    /// Follows the causes of a handler back, through timers, one whole exchange at a time.
    fn add_earlier(&mut self, mut handler: Option<u32>) {
        let past = self.past;
        let lanes_max = self.nodes().len().max(SMALL_LANES);
        for _ in 0..EARLIER_EXCHANGES_MAX {
            let causes = std::iter::successors(handler, |event| past.record(*event).caused_by());
            let cause = causes.take(SEARCHED_EVENTS_MAX).find(|it| !past.is(*it, EventKind::Timer));
            self.marks.extend(cause.filter(|cause| past.is(*cause, EventKind::Request)));
            let Some(delivery) = cause.filter(|it| past.is(*it, EventKind::Deliver)) else {
                return;
            };
            let mut larger = self.clone();
            handler = larger.add_exchange(delivery);
            if larger.messages.len() > SMALL_MESSAGES || larger.nodes().len() > lanes_max {
                return;
            }
            *self = larger;
            let is_election = |note: &u32| past.record(*note).mark() == Some(MarkLevel::Leadership);
            self.marks.extend(past.main_note(delivery).filter(is_election));
        }
    }

    /// Labels the requests and the timeouts with which the messages began.
    fn mark_sources(&mut self) {
        let past = self.past;
        for handler in self.messages.iter().map(|message| past.handler(message.send)) {
            let is_timeout =
                past.is(handler, EventKind::Timer) && past.main_note(handler).is_some();
            if is_timeout || past.is(handler, EventKind::Request) {
                self.marks.push(handler);
            }
        }
    }
}
