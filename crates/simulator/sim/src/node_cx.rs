//! The context of a handler in a world.

use crate::client_history::ClientEvent;
use crate::erased_cx::ErasedCx;
use crate::protocol_instance::Payloads;
use crate::requests::AnsweredRequest;
use faultline_kernel::{
    Cx, Detail, NodeId, NodeSpec, Note, Operation, Outcome, PropertyChecker, Protocol,
    ProtocolAnswer, ProtocolMessage, RequestId, RngPurpose, ShortText, Span, SpanRange, Time,
    TimerName, Value,
};
use std::rc::Rc;

/// A node while its handler runs. Its effects are applied to the world at once.
pub(crate) struct NodeCx<'a, 'd, 'w, 'l, P: Protocol> {
    pub(crate) config: &'a P::Config,
    pub(crate) disk: &'a mut P::Disk,
    pub(crate) payloads: &'a mut Payloads<P>,
    pub(crate) effects: &'d mut ErasedCx<'w, 'l>,
    /// Set while `assert_ignored` tries a handler: notes are dropped, and other effects are errors.
    pub(crate) is_dry_run: bool,
}

impl<P: Protocol> NodeCx<'_, '_, '_, '_, P> {
    #[inline(always)]
    fn before_effect(&self) {
        debug_assert!(
            !self.is_dry_run,
            "{}: a message that should be ignored has an effect",
            const { &P::INFO }.id
        );
    }

    /// Sends a message, and its copy if the network duplicates it.
    pub(crate) fn post(&mut self, cause: u32, to: NodeId, kind: u8, message: P::Message) {
        let event = self.effects.world.events;
        let (slot, copy) = match message.given_fate() {
            None => self.effects.post(cause, to, kind, message.size()),
            Some(fate) => (self.effects.post_given(cause, to, kind, fate), None),
        };
        if let Some(detail) = message.detail() {
            // The sending, and the copy if there is one.
            for event in event..self.effects.world.events {
                self.effects.recorder.attach(event, Some(Rc::clone(&detail)));
            }
        }
        if let Some(copy) = copy {
            self.payloads.put(copy, message.clone());
        }
        self.payloads.put(slot, message);
    }

    /// Answers a client; one that is sent to another node asks there.
    pub(crate) fn reply(&mut self, cause: u32, to: RequestId, answer: &P::Answer) {
        let kind = answer.kind();
        let done = const { &P::INFO }.answers[usize::from(kind)].done;
        let redirect = answer.redirect();
        let closed = self.effects.reply(cause, to, kind, done, redirect);
        if P::CheckerState::WATCHES_CLIENTS && self.effects.world.setup.check_properties {
            self.payloads.answers.push((to, answer.clone()));
        }
        match (answer.outcome(), redirect) {
            (Outcome::Found(value), _) => self.effects.recorder.record_returned(value),
            (_, Some(node)) => self.effects.recorder.record_returned(Value::Node(node)),
            _ => {}
        }
        match closed {
            None => {}
            Some(AnsweredRequest::Late(place)) => self.payloads.close(place),
            Some(AnsweredRequest::Heard(place)) => {
                self.payloads.close(place);
                let response = || Some(ClientEvent::Response(answer.outcome()));
                self.effects.recorder.record_client_event(to, response);
            }
        }
    }
}

impl<P: Protocol> Cx<P> for NodeCx<'_, '_, '_, '_, P> {
    fn me(&self) -> NodeId {
        self.effects.me
    }

    fn now(&self) -> Time {
        self.effects.now()
    }

    fn config(&self) -> &P::Config {
        self.config
    }

    fn members(&self) -> &[NodeSpec] {
        &self.effects.world.members
    }

    fn listed_members(&self) -> Option<u32> {
        self.effects.world.listed_members
    }

    fn list_members(&mut self, count: u32) {
        self.before_effect();
        self.effects.world.listed_members = Some(count);
    }

    fn send(&mut self, to: NodeId, message: P::Message) {
        self.before_effect();
        let kind = message.kind();
        if self.effects.sends_wait(to, kind) {
            self.payloads.defer_message(self.effects.me, message);
        } else {
            self.post(self.effects.cause, to, kind, message);
        }
    }

    fn set_timer(&mut self, timer: P::Timer, after: Span) {
        self.before_effect();
        self.effects.set_timer(timer.key(), after);
    }

    fn cancel_timer(&mut self, timer: P::Timer) {
        self.before_effect();
        self.effects.cancel_timer(timer.key());
    }

    fn save(&mut self, write: P::Write) {
        self.before_effect();
        if self.effects.write_waits() {
            self.payloads.defer_write(self.effects.me, write);
        } else {
            P::write(self.disk, write);
        }
    }

    fn answer(&mut self, to: RequestId, answer: P::Answer) {
        self.before_effect();
        if self.effects.answer_waits(to) {
            self.payloads.defer_answer(self.effects.me, answer);
        } else {
            self.reply(self.effects.cause, to, &answer);
        }
    }

    fn begin_operation(&mut self, operation: Operation) {
        self.before_effect();
        let call = ClientEvent::Call(operation);
        self.effects.recorder.record_member_event(self.effects.me, call);
    }

    fn end_operation(&mut self, outcome: Outcome) {
        self.before_effect();
        let response = ClientEvent::Response(outcome);
        self.effects.recorder.record_member_event(self.effects.me, response);
    }

    fn send_without_waiting(&mut self, to: NodeId, message: P::Message) {
        self.before_effect();
        self.post(self.effects.cause, to, message.kind(), message);
    }

    fn answer_without_waiting(&mut self, to: RequestId, answer: P::Answer) {
        self.before_effect();
        self.reply(self.effects.cause, to, &answer);
    }

    #[inline]
    fn note(&mut self, note: impl FnOnce() -> Note) {
        if cfg!(debug_assertions) && self.is_dry_run {
            return;
        }
        // Without a log a note is only counted, and its kind matters only if it may be late.
        if self.effects.recorder.log.is_none() && self.effects.world.first_late_note.is_none() {
            self.effects.world.events += 1;
            return;
        }
        let note = note();
        let importance = const { &P::INFO }.notes[usize::from(note.kind)].importance;
        self.effects.add_note(note, importance);
    }

    fn note_timeout(&mut self, mut note: Note) {
        if let Some(log) = &mut self.effects.recorder.log {
            note = log.measure(note, self.effects.cause);
        }
        self.note(|| note);
    }

    fn note_with(&mut self, note: Note, detail: Rc<dyn Detail>) {
        if cfg!(debug_assertions) && self.is_dry_run {
            return;
        }
        self.note(|| note);
        self.effects.recorder.attach(self.effects.world.events - 1, Some(detail));
    }

    fn halt(&mut self, note: Note, detail: Rc<dyn Detail>, write: P::Write) {
        self.before_effect();
        self.effects.world.is_halting = true;
        self.note_with(note, detail);
        P::write(self.disk, write);
    }

    fn choose(&mut self, n: u32) -> u32 {
        self.before_effect();
        let chosen = self.effects.rng(RngPurpose::Choose).below(u64::from(n));
        u32::try_from(chosen).expect("it is below a `u32`")
    }

    fn choose_partner(&mut self, count: u32) -> NodeId {
        let me = self.effects.me;
        self.given_partner(count).unwrap_or_else(|| me.other(self.choose(count - 1)))
    }

    fn given_partner(&mut self, count: u32) -> Option<NodeId> {
        let (me, given) = (self.effects.me, &mut self.effects.world.given);
        if given.partners.is_empty() { None } else { given.take_partner(me, count) }
    }

    fn given_ballots(&self) -> &[(NodeId, ShortText)] {
        &self.effects.world.given.ballots
    }

    fn span(&mut self, range: SpanRange) -> Span {
        self.before_effect();
        self.effects.rng(RngPurpose::Span).span(range)
    }
}
