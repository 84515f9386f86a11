//! Bounded searches in the log. A *handler* is the event that made a node act: a delivery, a timer,
//! a request or a start. It is the cause of the node's notes and of the messages that it sends.

use super::pseudocode::{self, Access, Pseudocode, State, has};
use crate::run::event_text::EventFormatter;
use crate::run::scenario_run::ScenarioRun;
use faultline_kernel::illustration::PastRequest;
use faultline_kernel::{ExchangeRole, MessageKind, NodeId, NoteKind, ProtocolInfo, Value};
use faultline_picture::Explanation;
use faultline_picture::sequence::At;
use faultline_sim::{EventKind, Log, Record};
use std::cmp::Reverse;
use std::ops::RangeInclusive;

/// How many events one search reads.
pub const SEARCHED_EVENTS_MAX: usize = 20_000;
/// How many of the first and of the last replies of a node are replayed to see whether they count.
const REPLAYED_REPLIES_MAX: usize = 6;
/// For how many of the positions that a note reads the origin is shown.
const POSITIONS_MAX: usize = 5;

/// A run up to the moment that is explained.
pub struct Past<'a> {
    /// The run.
    pub play: &'a ScenarioRun,
    /// The tables of its protocol.
    pub about: &'static ProtocolInfo,
    /// Its events.
    pub log: &'a Log,
    /// That of its protocol, if it has any.
    pub pseudocode: Option<&'static Pseudocode>,
    /// The number of events that have happened.
    pub end: u32,
    /// Whether the first event of each step counts as its handler. The timers of a recording leave
    /// no events, so all that a node does would otherwise be drawn at its last message.
    pub(super) is_by_steps: bool,
}

impl<'a> Past<'a> {
    /// A run up to this number of events.
    pub fn of(play: &'a ScenarioRun, end: u32) -> Self {
        let (about, log) = (play.protocol.about, play.run.log());
        let (pseudocode, end) = (pseudocode::of(about.id), end.min(log.len()));
        Self { play, about, log, pseudocode, end, is_by_steps: false }
    }

    /// Where an event is in a diagram.
    pub fn at(&self, event: u32) -> At {
        (self.record(event).time, event)
    }

    /// The number of events before the step of an event, which may be the next one to happen.
    pub(super) fn step_begin(&self, event: u32) -> u32 {
        if event < self.log.len() { self.log.step_begin(event) } else { event }
    }

    /// What puts its events into words.
    pub fn formatter(&self) -> EventFormatter<'a> {
        EventFormatter { about: self.about, play: self.play }
    }

    /// The record of an event in the log.
    pub fn record(&self, event: u32) -> &'a Record {
        self.log.get(event).expect("only events of the log are followed")
    }

    /// Whether an event is of this kind.
    pub fn is(&self, event: u32, kind: EventKind) -> bool {
        self.log.get(event).is_some_and(|record| record.kind() == kind)
    }

    /// The kind of the message that an event is about.
    pub fn message_kind(&self, event: u32) -> &'static MessageKind {
        &self.about.messages[usize::from(self.record(event).subkind())]
    }

    /// Whether the message that an event sends is a reply.
    pub fn is_reply(&self, send: u32) -> bool {
        self.message_kind(send).exchange_role != ExchangeRole::Request
    }

    /// The kind of an event, if it is a note.
    pub fn note_kind(&self, event: u32) -> Option<&'static NoteKind> {
        let record = self.log.get(event).filter(|record| record.kind() == EventKind::Note)?;
        self.about.notes.get(usize::from(record.subkind()))
    }

    /// Whether an event is the first start of a node.
    pub fn is_first_boot(&self, event: u32) -> bool {
        self.is(event, EventKind::Boot) && self.record(event).caused_by().is_none()
    }

    /// Whether an event belongs to a routine step, such as a heartbeat.
    pub fn is_routine(&self, event: u32) -> bool {
        let step = self.formatter().row_without_text(self.log.step_begin(event));
        step.is_some_and(|row| row.routine)
    }

    /// The latest event before `end` that is wanted.
    pub fn latest(&self, end: u32, is_wanted: &dyn Fn(&Record) -> bool) -> Option<u32> {
        (0..end).rev().take(SEARCHED_EVENTS_MAX).find(|event| is_wanted(self.record(*event)))
    }

    /// The first event from `start` on that is wanted.
    pub fn first(&self, start: u32, is_wanted: &dyn Fn(&Record) -> bool) -> Option<u32> {
        (start..self.end).take(SEARCHED_EVENTS_MAX).find(|event| is_wanted(self.record(*event)))
    }

    /// The latest milestone at one of these nodes, or else at any node.
    pub fn latest_milestone(&self, nodes: &[NodeId]) -> Option<u32> {
        let index = self.play.log_index();
        let all = index.milestones(self.end);
        let mut latest = all.iter().rev().take(SEARCHED_EVENTS_MAX);
        let own = latest.find(|event| nodes.contains(&NodeId(self.record(**event).node)));
        own.or(all.last()).copied()
    }

    /// The handler in which an event happened, or else the event itself.
    pub fn handler(&self, event: u32) -> u32 {
        use faultline_sim::EventKind::{Answer, Broken, Note, Saved, Send};
        let record = self.record(event);
        let is_effect = matches!(record.kind(), Note | Send | Answer | Saved | Broken);
        if is_effect && self.is_by_steps {
            return self.log.step_begin(event);
        }
        record.caused_by().filter(|_| is_effect).unwrap_or(event)
    }

    /// The notes of a handler.
    pub fn notes(&self, handler: u32) -> impl Iterator<Item = u32> {
        (handler..self.log.step_end(handler))
            .filter(move |event| self.is(*event, EventKind::Note))
            .filter(move |event| self.record(*event).cause == handler)
    }

    /// The first of the most important notes of a handler.
    pub fn main_note(&self, handler: u32) -> Option<u32> {
        let importance = |note: &u32| Reverse(self.note_kind(*note).map(|kind| kind.importance));
        self.notes(handler).min_by_key(importance)
    }

    /// The messages that a handler has sent. They may have waited for the disk.
    pub fn sends(&self, handler: u32) -> impl Iterator<Item = u32> {
        let first = self.play.log_index().first_send_caused_by(handler);
        (first..self.log.step_end(first).min(self.end))
            .filter(move |event| self.is(*event, EventKind::Send))
            .filter(move |event| self.record(*event).cause == handler)
    }

    /// The sending of the message that an event is about.
    pub fn sending(&self, event: u32) -> Option<u32> {
        let record = self.log.get(event)?;
        match record.kind() {
            EventKind::Send => Some(event),
            EventKind::Deliver | EventKind::Lost | EventKind::Duplicate => {
                self.sending(record.cause)
            }
            _ => None,
        }
    }

    /// The delivery or the loss of a message.
    pub fn ending(&self, send: u32) -> Option<u32> {
        self.first(send, &|record| {
            record.cause == send && matches!(record.kind(), EventKind::Deliver | EventKind::Lost)
        })
    }

    /// The event in which a request was made, and that of its answer.
    pub fn request(&self, request: &PastRequest) -> Option<(u32, Option<u32>)> {
        let mut events = (0..self.log.count_until(request.asked).min(self.end))
            .rev()
            .take(SEARCHED_EVENTS_MAX)
            .filter(|event| self.is(*event, EventKind::Request));
        let (asked, number) = events.find_map(|event| {
            let note = self.log.note(self.record(event))?;
            let [number, args @ ..] = note.args;
            (note.kind == request.kind && args == request.args).then_some((event, number))
        })?;
        let answer = request.answer.and_then(|(time, ..)| {
            self.latest(self.log.count_until(time).min(self.end), &|record| {
                record.kind() == EventKind::Answer && number == record.other.into()
            })
        });
        Some((asked, answer))
    }

    /// The events that an explanation reports, the main one first. An intervention that delivers a
    /// message or fires a timer stands for that delivery or that timer.
    pub fn reported(&self, explanation: &Explanation) -> Vec<u32> {
        let effect = |event: &u32| {
            let mut step = *event..self.log.step_end(*event);
            let is_move =
                |it: &u32| self.is(*it, EventKind::Deliver) || self.is(*it, EventKind::Timer);
            if self.is(*event, EventKind::Input) {
                step.find(is_move).unwrap_or(*event)
            } else {
                *event
            }
        };
        let mut events: Vec<u32> =
            explanation.events.iter().filter(|event| **event < self.end).map(effect).collect();
        if let Some((asked, answer)) = explanation.request.and_then(|it| self.request(&it)) {
            events.extend(answer.into_iter().chain([asked]));
        }
        events
    }

    /// The number that a note has as this argument.
    fn number(&self, note: u32, argument: Option<&String>) -> Option<u64> {
        let argument = argument?;
        let index = self.note_kind(note)?.args.iter().position(|name| name == argument)?;
        as_number(self.log.note(self.record(note))?.args[index])
    }

    fn positions(&self, note: u32, access: &Access) -> RangeInclusive<u64> {
        let count = self.number(note, access.count.as_ref()).unwrap_or(1);
        match self.number(note, access.at.as_ref()) {
            Some(last) => last.saturating_add(1).saturating_sub(count)..=last,
            None => self.number(note, access.from.as_ref()).unwrap_or(0)..=u64::MAX,
        }
    }

    /// The parts of a node's state that the pseudocode names.
    pub fn states(&self) -> &'static [State] {
        self.pseudocode.map_or(&[], |code| &code.state)
    }

    /// The last note before `end` with which a node wrote a state, at this position or at any.
    pub fn writer(
        &self,
        state: &State,
        node: NodeId,
        position: Option<u64>,
        end: u32,
    ) -> Option<u32> {
        let index = self.play.log_index();
        let latest = |access: &Access| {
            let (kind, _) = (0..).zip(self.about.notes).find(|(_, kind)| kind.id == access.note)?;
            let notes = index.events(EventKind::Note, kind, end).iter().rev().copied();
            notes.take(SEARCHED_EVENTS_MAX).find(|note| {
                self.record(*note).node == node.0
                    && position.is_none_or(|it| self.positions(*note, access).contains(&it))
            })
        };
        state.written_by.iter().filter_map(latest).max()
    }

    /// The earlier notes that wrote what a note reads.
    pub fn origins(&self, note: u32) -> Vec<u32> {
        let Some(kind) = self.note_kind(note) else { return Vec::new() };
        let (node, mut origins) = (NodeId(self.record(note).node), Vec::new());
        for state in self.states() {
            for access in state.read_by.iter().filter(|access| access.note == kind.id) {
                let positions = self.positions(note, access).rev().take(POSITIONS_MAX);
                origins.extend(positions.filter_map(|it| self.writer(state, node, Some(it), note)));
            }
        }
        origins.dedup();
        origins
    }

    /// The deliveries of the replies that a decision has counted, one for each sender.
    pub fn quorum(&self, note: u32) -> Option<Vec<u32>> {
        let id = self.note_kind(note)?.id;
        let quorum = self.pseudocode?.quorums.iter().find(|quorum| has(&quorum.notes, id))?;
        let counted = match self.number(note, quorum.equals.as_ref()) {
            Some(number) => number..=number,
            None => self.number(note, quorum.at_least.as_ref())?..=u64::MAX,
        };
        let mut found = vec![self.handler(note)];
        for reply in self.possible_replies(note, &quorum.replies) {
            if found.iter().any(|known| self.record(*known).other == self.record(reply).other) {
                continue;
            }
            let fields = self.sending(reply).and_then(|send| self.play.sent_message(send));
            let field = fields.into_iter().flatten().find(|(id, _)| *id == quorum.field);
            if field.and_then(|(_, value)| as_number(value)).is_some_and(|it| counted.contains(&it))
            {
                found.push(reply);
            }
        }
        Some(found)
    }

    /// The first and the last deliveries of these kinds from each node, between the origin of a
    /// decision and the decision. They are in the order of the log, so one replay reads them all.
    fn possible_replies(&self, note: u32, kinds: &[String]) -> Vec<u32> {
        let start = self.origins(note).first().copied().unwrap_or(0);
        let mut by_sender = vec![Vec::new(); self.play.members()];
        for event in (start..note).rev().take(SEARCHED_EVENTS_MAX) {
            let record = self.record(event);
            if record.kind() == EventKind::Deliver
                && record.node == self.record(note).node
                && has(kinds, self.message_kind(event).id)
            {
                by_sender[record.other as usize].push(event);
            }
        }
        for replies in by_sender.iter_mut().filter(|it| it.len() > 2 * REPLAYED_REPLIES_MAX) {
            replies.drain(REPLAYED_REPLIES_MAX..replies.len() - REPLAYED_REPLIES_MAX);
        }
        let mut replies = by_sender.concat();
        replies.sort_unstable();
        replies
    }
}

fn as_number(value: Value) -> Option<u64> {
    if let Value::Number(number) = value { Some(number) } else { None }
}
