//! Clients whose time is up: they give a request up, and may ask another node.

use super::PendingRequest;
use crate::client_history::ClientEvent;
use crate::erased_cx::Recorder;
use crate::log::{EventKind, Record, detail_note};
use crate::queue::{EntryKind, QueueEntry};
use crate::world::{Environment, World};
use faultline_kernel::{KeyedRng, NodeId, OpKind, Operation, Outcome, RngPurpose, Span, Time};

impl World {
    /// The first client whose time is up gives its request up.
    pub(crate) fn time_out_request(&mut self, recorder: &mut Recorder<'_>) {
        self.state.clients.next_timeout = None;
        // Space for the same request to another node.
        self.forget_oldest_request();
        if let Some(place) = self.state.timed_out_place(self.state.now) {
            self.give_up_request(place, recorder);
        }
        self.state.schedule_timeout(self.state.next_deadline());
    }

    fn give_up_request(&mut self, place: usize, recorder: &mut Recorder<'_>) {
        let request = self.state.pending[place];
        self.state.pending[place].deadline = None;
        self.state.pending[place].given_up = true;
        let repeats =
            request.tries > 0 && self.protocol.operation(place).is_some_and(can_be_repeated);
        let is_of_load = self.state.is_of_load(request.client);
        let next = (repeats || is_of_load).then(|| self.state.turn_away(&request));
        let note = recorder
            .note(|| detail_note(&[request.id.0.into(), next.into(), request.timeout.into()]));
        let now = self.state.now;
        let record = Record::new(EventKind::ClientTimeout, now, request.cause, request.node, note);
        let record = record.with_subkind(repeats.into()).as_step_start();
        let event = recorder.record(&mut self.state, record);
        recorder.record_client_event(request.id, || Some(ClientEvent::Response(Outcome::Unknown)));
        self.state.touched = None;
        if let Some(next) = next.filter(|_| repeats) {
            self.protocol.repeat_request(place);
            let tries = request.tries - 1;
            let repeated = PendingRequest { tries, cause: event, deadline: None, ..request };
            let id = self.state.add_pending(repeated, recorder);
            self.state.redirect(id, next);
        }
    }
}

/// Whether an operation may be asked for again without being done twice.
fn can_be_repeated(operation: Operation) -> bool {
    operation.kind == OpKind::Read || operation.name.is_some()
}

impl Environment {
    /// The node that a client asks next, now that one is silent: the one that it has turned to
    /// since, or another that is drawn.
    fn turn_away(&mut self, request: &PendingRequest) -> NodeId {
        let PendingRequest { client, node: silent, .. } = *request;
        if let Some(target) = self.clients.target(client).filter(|target| *target != silent) {
            return target;
        }
        let circumstances = [client.index() as u64, self.now.0, u64::from(silent.0)];
        let mut rng = KeyedRng::new(self.setup.seed, RngPurpose::Request, &circumstances);
        let members = self.members.len() as u64;
        let further = 1 + rng.below(members.saturating_sub(1));
        let next = (u64::from(silent.0) + further) % members;
        let next = NodeId(u32::try_from(next).expect("a member"));
        self.clients.set_target(client, Some(next));
        next
    }

    /// The first request that was given until `now` and is not answered.
    fn timed_out_place(&self, now: Time) -> Option<usize> {
        let is_over = |pending: &PendingRequest| pending.deadline.is_some_and(|end| end <= now);
        self.pending.iter().position(is_over)
    }

    pub(crate) fn postpone_client_timeouts(&mut self, by: Span) {
        for pending in &mut self.pending {
            pending.deadline = pending.deadline.map(|deadline| deadline + by);
        }
    }

    pub(crate) fn next_deadline(&self) -> Option<Time> {
        self.pending.iter().filter_map(|pending| pending.deadline).min()
    }

    /// Sees to it that the queue has an entry no later than this. There is one for all requests:
    /// most are answered in time, and need none.
    pub(crate) fn schedule_timeout(&mut self, deadline: Option<Time>) {
        let Some(deadline) = deadline else { return };
        if self.clients.next_timeout.is_none_or(|next| next > deadline) {
            self.clients.next_timeout = Some(deadline);
            let entry = QueueEntry::new(EntryKind::ClientTimeout, deadline, NodeId(0), 0, 0);
            self.queue.push(entry);
        }
    }

    /// Whether this entry for a time-out stands for no request: it was answered.
    pub(crate) fn is_timeout_stale(&self, entry: QueueEntry) -> bool {
        self.clients.next_timeout != Some(entry.time) || self.timed_out_place(entry.time).is_none()
    }

    /// A stale entry for a time-out is out of the queue: the next one takes its place.
    pub(crate) fn requeue_timeout(&mut self, entry: QueueEntry) {
        if self.clients.next_timeout == Some(entry.time) {
            self.clients.next_timeout = None;
            self.schedule_timeout(self.next_deadline());
        }
    }
}
