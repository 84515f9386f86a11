//! Requests: from the question of a client to the answer that it hears, or to its time-out.
//!
//! ```text
//! client                        node
//!   │──── request ───────────────►│   at once, unless a partition is between them
//!   │◄─── answer ─────────────────│   ends the request, or names another node to ask
//!   │  … time-out …               │   the client gives up and turns to another node
//! ```
//!
//! A request that was given up is not taken back: a node that was paused or cut off may still carry
//! it out. The client asks again only for what does no harm if it is done twice: a read, or an
//! operation whose name lets it take effect once.

mod load_changes;
mod timeouts;

use crate::client_history::ClientEvent;
use crate::client_state::{CLIENTS_MAX, ClientId};
use crate::dyn_protocol::ErasedValue;
use crate::erased_cx::{ErasedCx, Recorder};
use crate::log::{AnswerFate, EventKind, MarkLevel, NO_EVENT, Record, RequestFate};
use crate::node_hardware::Condition;
use crate::queue::{EntryKind, QueueEntry};
use crate::workload::Workload;
use crate::world::{Environment, World};
use faultline_kernel::{
    EXPONENTIAL_DRAWS, KeyedRng, NodeId, Note, Outcome, RequestId, RequestView, RngPurpose, Span,
    Time, Value, exponential,
};

/// How many requests a world remembers that are not over; the oldest is forgotten first. There are
/// as many clients, so that a request always finds one that waits for nothing.
const PENDING_MAX: usize = CLIENTS_MAX as usize;

/// How often a client asks another node, because it is sent there or hears nothing.
const REDIRECTS_MAX: u8 = 4;

/// How long it takes a client to turn to another node.
const REDIRECT_DELAY: Span = Span::millis(1);

/// How a queue entry for a request is to be taken, by its tiebreak.
pub(crate) const LOAD: u64 = 0;
const REDIRECTED: u64 = 1;
const FROM_BACKLOG: u64 = 2;

/// A request that is not over. The protocol keeps its content at the same place.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PendingRequest {
    id: RequestId,
    client: ClientId,
    /// The node that was asked last.
    node: NodeId,
    /// How often the client may still ask another node.
    tries: u8,
    /// The event that the next question follows from.
    cause: u32,
    /// How long the client waits after each question; for ever if there is none.
    timeout: Option<Span>,
    /// When it gives the request up.
    deadline: Option<Time>,
    /// Whether it has: then it hears no answer any more.
    given_up: bool,
}

/// Who makes a request, and how.
#[derive(Clone, Copy, Debug)]
struct RequestOptions {
    /// A client that waits for nothing if none is named.
    client: Option<ClientId>,
    /// Without one the client asks once and waits as long as it takes.
    timeout: Option<Span>,
    /// Whether a sample of the protocol has to read, or to write.
    reads: Option<bool>,
}

/// A request that is over with its answer.
pub(crate) enum AnsweredRequest {
    /// The request at this place is over, and its client has heard the answer.
    Heard(usize),
    /// The request at this place is over; its client had given it up.
    Late(usize),
}

impl World {
    /// A client makes a request by hand: this one, or the next sample of the protocol.
    pub(crate) fn request_by_hand(
        &mut self,
        node: NodeId,
        request: Option<&ErasedValue>,
        (client, timeout): (Option<ClientId>, Option<Span>),
        recorder: &mut Recorder<'_>,
    ) {
        let count = self.state.requests;
        let id = self.open_request(
            request,
            count,
            RequestOptions { client, timeout, reads: None },
            recorder,
        );
        self.deliver_request(id, node, Some(MarkLevel::Intervention), false, recorder);
    }

    /// The time of a request has come: of the next one of the load, or of one that was made before.
    pub(crate) fn dispatch_request(&mut self, entry: QueueEntry, recorder: &mut Recorder<'_>) {
        if entry.tiebreak() == LOAD {
            return self.make_load_request(recorder);
        }
        let from_backlog = entry.tiebreak() == FROM_BACKLOG;
        let id = RequestId(entry.about());
        self.deliver_request(id, entry.node(), None, from_backlog, recorder);
    }

    fn make_load_request(&mut self, recorder: &mut Recorder<'_>) {
        let Some(workload) = self.state.load() else { return };
        let count = self.state.clients.load_requests;
        self.state.clients.load_requests += 1;
        if self.state.clients.load_requests < workload.count {
            let next = self.state.now + self.gap_after(count, workload);
            self.state.queue.push(QueueEntry::new(EntryKind::Request, next, NodeId(0), 0, LOAD));
        }
        let turn = count % u32::from(workload.clients.max(1));
        let client = u16::try_from(turn).ok().and_then(ClientId::new).unwrap_or_default();
        let target = self.state.clients.target(client).or(workload.node);
        let target = target.unwrap_or_else(|| {
            let members = self.state.members.len() as u64;
            let circumstances = [u64::from(count)];
            let mut rng = KeyedRng::new(self.state.setup.seed, RngPurpose::Request, &circumstances);
            NodeId(u32::try_from(rng.below(members)).expect("a member"))
        });
        let reads = workload.reads_ppm.map(|ppm| {
            let circumstances = [u64::from(count), 2];
            let seed = self.state.setup.seed;
            KeyedRng::new(seed, RngPurpose::Request, &circumstances).chance(ppm)
        });
        let caller =
            RequestOptions { client: Some(client), timeout: Some(workload.timeout), reads };
        let id = self.open_request(None, count, caller, recorder);
        self.deliver_request(id, target, None, false, recorder);
    }

    /// The time between this request of the load and the next one.
    fn gap_after(&self, count: u32, workload: Workload) -> Span {
        if !workload.random {
            return Span(workload.every.0.max(1));
        }
        let circumstances = [u64::from(count), 1];
        let mut rng = KeyedRng::new(self.state.setup.seed, RngPurpose::Request, &circumstances);
        exponential(workload.every, rng.below_u32(EXPONENTIAL_DRAWS))
    }

    /// Remembers a new request: this one, or the `count`-th sample of the protocol.
    fn open_request(
        &mut self,
        request: Option<&ErasedValue>,
        count: u32,
        caller: RequestOptions,
        recorder: &mut Recorder<'_>,
    ) -> RequestId {
        self.forget_oldest_request();
        let client = caller.client.unwrap_or_else(|| self.state.idle_client());
        self.protocol.open_request(request, count, caller.reads);
        let pending = PendingRequest {
            id: RequestId(0),
            client,
            node: NodeId(0),
            tries: if caller.timeout.is_some() { REDIRECTS_MAX } else { 0 },
            cause: NO_EVENT,
            timeout: caller.timeout,
            deadline: None,
            given_up: false,
        };
        self.state.add_pending(pending, recorder)
    }

    /// Makes sure that one more request can be stored.
    fn forget_oldest_request(&mut self) {
        if self.state.pending.len() >= PENDING_MAX {
            self.close_request(0);
        }
    }

    fn close_request(&mut self, place: usize) {
        self.state.pending.remove(place);
        self.protocol.close_request(place);
    }

    /// A request is made to a node, or the node gets to it after a pause.
    fn deliver_request(
        &mut self,
        id: RequestId,
        node: NodeId,
        mark: Option<MarkLevel>,
        from_backlog: bool,
        recorder: &mut Recorder<'_>,
    ) {
        let Some(place) = self.state.pending_place(id) else { return };
        let now = self.state.now;
        let is_of_load = self.state.is_of_load(self.state.pending[place].client);
        let request = &mut self.state.pending[place];
        if !from_backlog {
            request.node = node;
            // After its last attempt a client of a hand-made request waits as long as it takes.
            let is_patient = request.tries == 0 && !is_of_load;
            let timeout = request.timeout.filter(|_| !is_patient);
            request.deadline = timeout.map(|timeout| now + timeout);
        }
        let request = *request;
        let condition = self.state.runtimes[node.index()].condition;
        let can_reach = self.state.clients.can_reach(request.client, node);
        let fate = match condition {
            _ if !can_reach && !from_backlog => RequestFate::Unreachable,
            Condition::Down if request.given_up => return self.close_request(place),
            Condition::Down => RequestFate::NodeDown,
            Condition::Up | Condition::Paused if request.given_up => RequestFate::Late,
            Condition::Up | Condition::Paused => RequestFate::Arrived,
        };
        let note = recorder.note(|| {
            let RequestView { kind, args: [first, second, third] } =
                self.protocol.request_view(place);
            Note { kind, args: [Value::Number(u64::from(id.0)), first, second, third] }
        });
        let record = Record::new(EventKind::Request, now, request.cause, node, note);
        let record = record.with_subkind(fate as u8).with_mark(mark).as_step_start();
        let event = recorder.record(&mut self.state, record);
        recorder.record_client_event(id, || self.protocol.operation(place).map(ClientEvent::Call));
        self.state.touched = Some(node);
        self.state.pending[place].cause = event;
        self.state.schedule_timeout(request.deadline);
        match (fate, condition) {
            (RequestFate::Unreachable, _) => {}
            (RequestFate::NodeDown, _) => self.refuse_request(place, can_reach, recorder),
            (_, Condition::Paused) => {
                let entry = QueueEntry::new(EntryKind::Request, now, node, id.0, FROM_BACKLOG);
                self.state.runtimes[node.index()].backlog.push(entry);
            }
            _ => self.handle(node, event, recorder, |protocol, effects| {
                protocol.deliver_request(place, id, effects)
            }),
        }
    }

    /// The node is down: its client is told at once, if it can be, and asks another one next time.
    fn refuse_request(&mut self, place: usize, can_reach: bool, recorder: &mut Recorder<'_>) {
        if !can_reach {
            return;
        }
        let PendingRequest { id, client, tries, .. } = self.state.pending[place];
        recorder.record_client_event(id, || Some(ClientEvent::Response(Outcome::Refused)));
        self.close_request(place);
        if tries > 0 {
            self.state.clients.set_target(client, None);
        }
    }
}

impl Environment {
    /// Remembers a request under the next number.
    fn add_pending(&mut self, request: PendingRequest, recorder: &mut Recorder<'_>) -> RequestId {
        let id = RequestId(self.requests);
        self.requests += 1;
        recorder.record_caller(id, request.client);
        self.pending.push_back(PendingRequest { id, ..request });
        id
    }

    fn pending_place(&self, id: RequestId) -> Option<usize> {
        self.pending.binary_search_by_key(&id, |pending| pending.id).ok()
    }

    /// The first client that waits for nothing.
    fn idle_client(&self) -> ClientId {
        let mut waits = [false; PENDING_MAX];
        for pending in self.pending.iter().filter(|pending| !pending.given_up) {
            waits[pending.client.index()] = true;
        }
        let idle = waits.iter().position(|waits| !waits).and_then(|place| place.try_into().ok());
        idle.and_then(ClientId::new).expect("fewer requests are open than there are clients")
    }

    fn is_of_load(&self, client: ClientId) -> bool {
        let clients = self.load().map_or(0, |workload| workload.clients);
        client.index() < usize::from(clients)
    }

    /// A client asks another node.
    fn redirect(&mut self, id: RequestId, node: NodeId) {
        let at = self.now + REDIRECT_DELAY;
        self.queue.push(QueueEntry::new(EntryKind::Request, at, node, id.0, REDIRECTED));
    }
}

impl ErasedCx<'_, '_> {
    /// Answers a client. `done` says that it is served, `redirect` where it shall ask instead.
    /// Nothing is returned if the request is open still, or was over already.
    pub(crate) fn reply(
        &mut self,
        cause: u32,
        to: RequestId,
        kind: u8,
        done: bool,
        redirect: Option<NodeId>,
    ) -> Option<AnsweredRequest> {
        let place = self.world.pending_place(to);
        let fate = match place.map(|place| self.world.pending[place]) {
            Some(request) if request.given_up => AnswerFate::Late,
            Some(request) if !self.world.clients.can_reach(request.client, self.me) => {
                AnswerFate::Unreachable
            }
            _ => AnswerFate::Heard,
        };
        let record = Record::new(EventKind::Answer, self.world.now, cause, self.me, to.0);
        let record = record.with_subkind(kind).with_answer_fate(fate);
        let event = self.recorder.record(self.world, record);
        let place = place?;
        let request = &mut self.world.pending[place];
        match (fate, redirect.filter(|node| *node != self.me)) {
            (AnswerFate::Unreachable, _) => None,
            (AnswerFate::Late, _) => {
                self.world.pending.remove(place);
                Some(AnsweredRequest::Late(place))
            }
            (AnswerFate::Heard, Some(node)) if request.tries > 0 => {
                request.tries -= 1;
                request.cause = event;
                request.deadline = None;
                let client = request.client;
                self.world.clients.set_target(client, Some(node));
                self.world.redirect(to, node);
                None
            }
            (AnswerFate::Heard, _) => {
                // A client that is refused for good asks a random node next time.
                if request.tries > 0 && !done {
                    let client = request.client;
                    self.world.clients.set_target(client, None);
                }
                self.world.pending.remove(place);
                Some(AnsweredRequest::Heard(place))
            }
        }
    }
}
