//! The nodes of one protocol: the code that is compiled once for each protocol.

#[cfg(debug_assertions)]
use crate::assert_ignores;
use crate::disk_queue::DiskQueueItem;
use crate::dyn_protocol::{DynProtocol, ErasedValue};
use crate::erased_cx::{ErasedCx, Recorder};
use crate::messages_in_flight::FlightView;
use crate::node_cx::NodeCx;
use crate::ordered_channels::EarlyMessage;
use crate::world::Environment;
use faultline_kernel::illustration::{Illustrated, Illustration, Surroundings};
use faultline_kernel::inspection::{LogEntry, WholeValue};
use faultline_kernel::{
    ClusterState, Connectivity, Damage, DamageRefusal, Detail, MessageView, NodeId, NodeSpec,
    NodeStorage, NodeView, OpKind, Operation, PropertyChecker, Protocol, ProtocolInfo,
    ProtocolMessage, ProtocolRequest, RequestId, RequestView, ShortText, StoredIn, StripCell,
    TimerName, Value, Violations, content_bytes,
};
use std::any::Any;
use std::collections::VecDeque;
use std::ops::Range;
use std::rc::Rc;

/// The nodes of a protocol, the contents of everything under way, and the state of its checker.
pub(crate) struct ProtocolInstance<P: Protocol> {
    pub(crate) config: Rc<P::Config>,
    pub(crate) storages: Vec<NodeStorage<P>>,
    pub(crate) payloads: Payloads<P>,
    pub(crate) checker: P::CheckerState,
    pub(crate) early: Vec<EarlyMessage<P::Message>>,
}

/// The contents of messages, writes, answers and requests that are under way. The simulator refers
/// to them by slot or index.
pub(crate) struct Payloads<P: Protocol> {
    /// Messages, by the slots of their flights.
    messages: Vec<Option<P::Message>>,
    /// What waits for the disk of each node, in the order of its outbox.
    waiting: Vec<VecDeque<DiskQueuePayload<P>>>,
    /// Requests, in the order of the open requests of the world.
    requests: VecDeque<P::Request>,
    /// The answers of the present handler, for a checker that watches clients.
    pub(crate) answers: Vec<(RequestId, P::Answer)>,
}

enum DiskQueuePayload<P: Protocol> {
    Write(P::Write),
    Message(P::Message),
    Answer(P::Answer),
}

impl<P: Protocol> Clone for DiskQueuePayload<P> {
    fn clone(&self) -> Self {
        match self {
            Self::Write(write) => Self::Write(write.clone()),
            Self::Message(message) => Self::Message(message.clone()),
            Self::Answer(answer) => Self::Answer(answer.clone()),
        }
    }
}

impl<P: Protocol> ProtocolInstance<P> {
    pub(crate) fn new(config: P::Config, disks: Vec<P::Disk>, members: usize) -> Self {
        let mut disks = disks.into_iter();
        let storages = (0..members)
            .map(|_| NodeStorage { node: None, disk: disks.next().unwrap_or_default() });
        Self {
            config: Rc::new(config),
            storages: storages.collect(),
            payloads: Payloads {
                messages: Vec::new(),
                waiting: (0..members).map(|_| VecDeque::new()).collect(),
                requests: VecDeque::new(),
                answers: Vec::new(),
            },
            checker: P::CheckerState::default(),
            early: Vec::new(),
        }
    }

    /// This moment as the protocol sees it for its picture.
    pub(crate) fn illustrated<'a>(
        &'a self,
        around: Surroundings<'a>,
        flights: &[FlightView],
    ) -> Illustrated<'a, P> {
        let with_contents = |flight: &FlightView| {
            Some((flight.name.from, flight.name.to, self.payloads.get(flight.slot)?))
        };
        let in_flight = flights.iter().filter_map(with_contents).collect();
        Illustrated::new(&*self.config, &self.storages, in_flight, around)
    }

    /// Runs a handler of the node of `effects`, if it is up.
    fn handle<'w, 'l>(
        &mut self,
        effects: &mut ErasedCx<'w, 'l>,
        handler: impl FnOnce(&mut P::Node, &mut NodeCx<'_, '_, 'w, 'l, P>),
    ) {
        let NodeStorage { node, disk } = &mut self.storages[effects.me.index()];
        let Some(node) = node else { return };
        #[cfg(debug_assertions)]
        let before = P::role(node);
        handler(
            node,
            &mut NodeCx {
                config: &*self.config,
                disk,
                payloads: &mut self.payloads,
                effects,
                is_dry_run: false,
            },
        );
        #[cfg(debug_assertions)]
        assert_ignores::assert_still_ignored::<P>(
            &self.config,
            before,
            P::role(node),
            self.payloads.messages.iter().flatten(),
        );
        self.end_waits(effects.me, effects.cause, effects.recorder);
    }
}

impl<P: Protocol> Payloads<P> {
    #[inline]
    pub(crate) fn put(&mut self, slot: u32, message: P::Message) {
        match self.messages.get_mut(slot as usize) {
            Some(place) => *place = Some(message),
            // A new slot is always the next one.
            None => self.messages.push(Some(message)),
        }
    }

    pub(crate) fn get(&self, slot: u32) -> Option<&P::Message> {
        self.messages.get(slot as usize)?.as_ref()
    }

    #[inline]
    fn take(&mut self, slot: u32) -> P::Message {
        self.messages[slot as usize].take().expect("every message in flight has contents")
    }

    pub(crate) fn defer_write(&mut self, node: NodeId, write: P::Write) {
        self.waiting[node.index()].push_back(DiskQueuePayload::Write(write));
    }

    pub(crate) fn defer_message(&mut self, node: NodeId, message: P::Message) {
        self.waiting[node.index()].push_back(DiskQueuePayload::Message(message));
    }

    pub(crate) fn defer_answer(&mut self, node: NodeId, answer: P::Answer) {
        self.waiting[node.index()].push_back(DiskQueuePayload::Answer(answer));
    }

    pub(crate) fn close(&mut self, place: usize) {
        self.requests.remove(place);
    }
}

impl<P: Protocol> DynProtocol for ProtocolInstance<P> {
    fn any(&self) -> &dyn Any {
        self
    }

    fn copy(&self) -> Box<dyn DynProtocol> {
        Box::new(Self {
            config: Rc::clone(&self.config),
            storages: self.storages.clone(),
            payloads: Payloads {
                messages: self.payloads.messages.clone(),
                waiting: self.payloads.waiting.clone(),
                requests: self.payloads.requests.clone(),
                answers: Vec::new(),
            },
            checker: self.checker.clone(),
            early: self.early.clone(),
        })
    }

    fn about(&self) -> &'static ProtocolInfo {
        const { &P::INFO }
    }

    fn boot(&mut self, effects: &mut ErasedCx<'_, '_>) {
        let storage = &mut self.storages[effects.me.index()];
        // `P::boot` reads the disk and may write to it, so it reads a copy.
        let before = storage.disk.clone();
        let member = effects.member();
        let (config, disk, payloads) = (&*self.config, &mut storage.disk, &mut self.payloads);
        let node = P::boot(
            &before,
            &member,
            &mut NodeCx { config, disk, payloads, effects, is_dry_run: false },
        );
        storage.node = Some(node);
        self.end_waits(effects.me, effects.cause, effects.recorder);
    }

    fn deliver(&mut self, slot: u32, from: NodeId, effects: &mut ErasedCx<'_, '_>) {
        let is_watched = effects.world.watched == Some(effects.cause);
        if is_watched {
            effects.keep_sighting(self, slot);
        }
        let message = self.payloads.take(slot);
        let copy = P::HAS_ORDERED_CHANNELS.then(|| message.clone());
        self.handle(effects, |node, cx| {
            #[cfg(debug_assertions)]
            if P::ignores(cx.config, P::role(node), &message) {
                assert_ignores::assert_ignored::<P>(node, from, &message, cx);
            }
            P::on_message(node, from, message, cx);
        });
        if is_watched {
            effects.keep_sighting(self, slot);
        }
        if let Some(content) = copy {
            let (delivery, way) = (effects.cause, [from, effects.me]);
            self.begin_wait(EarlyMessage { delivery, way, content }, effects.recorder);
        }
    }

    fn change_members(&mut self, count: u32, effects: &mut ErasedCx<'_, '_>) {
        self.handle(effects, |_, cx| P::on_members(count, cx));
    }

    fn fire_timer(&mut self, key: u32, effects: &mut ErasedCx<'_, '_>) {
        self.handle(effects, |node, cx| P::on_timer(node, P::Timer::from_key(key), cx));
    }

    fn deliver_request(&mut self, place: usize, id: RequestId, effects: &mut ErasedCx<'_, '_>) {
        let request = self.payloads.requests[place].clone();
        if P::CheckerState::WATCHES_CLIENTS && effects.world.setup.check_properties {
            self.checker.on_request(id, &request);
        }
        self.handle(effects, |node, cx| P::on_request(node, id, request, cx));
    }

    fn complete_writes(&mut self, writes: usize, effects: &mut ErasedCx<'_, '_>) {
        let storage = &mut self.storages[effects.me.index()];
        for payload in self.payloads.waiting[effects.me.index()].drain(..writes) {
            if let DiskQueuePayload::Write(write) = payload {
                P::write(&mut storage.disk, write);
            }
        }
        let (config, disk, payloads) = (&*self.config, &mut storage.disk, &mut self.payloads);
        let mut cx = NodeCx { config, disk, payloads, effects, is_dry_run: false };
        while let Some((cause, waiting)) = cx.effects.next_released() {
            let payload = cx.payloads.waiting[cx.effects.me.index()].pop_front();
            match (waiting, payload) {
                (DiskQueueItem::Send(to, kind), Some(DiskQueuePayload::Message(message))) => {
                    cx.post(cause, to, kind, message);
                }
                (DiskQueueItem::Answer(to), Some(DiskQueuePayload::Answer(answer))) => {
                    cx.reply(cause, to, &answer);
                }
                _ => unreachable!("the outbox and the contents are in the same order"),
            }
        }
    }

    fn crash(&mut self, node: NodeId, event: u32, recorder: &mut Recorder<'_>) {
        self.storages[node.index()].node = None;
        self.payloads.waiting[node.index()].clear();
        self.end_waits(node, event, recorder);
    }

    fn depends_on_wait(&self, key: u32) -> bool {
        P::skipped_wait(&self.config, P::Timer::from_key(key)).is_some()
    }

    fn skip_wait(&mut self, node: NodeId, key: u32) {
        if let Some(change) = P::skipped_wait(&self.config, P::Timer::from_key(key))
            && let Some(memory) = &mut self.storages[node.index()].node
        {
            change(memory);
        }
    }

    fn lose_disk(&mut self, node: NodeId) {
        self.storages[node.index()].disk = P::Disk::default();
    }

    fn damage(&mut self, node: NodeId, damage: &Damage) -> Result<StoredIn, DamageRefusal> {
        let kind = P::DAMAGES.iter().find(|kind| kind.field == damage.field);
        let stored_in = kind.ok_or(DamageRefusal::NoSuchField)?.stored_in;
        P::damage(&self.config, &mut self.storages, node, damage).map(|()| stored_in)
    }

    fn on_damaged(&mut self, effects: &mut ErasedCx<'_, '_>) {
        self.handle(effects, |node, cx| P::on_damaged(node, cx));
    }

    fn check_properties(
        &mut self,
        changed: NodeId,
        state: &Environment,
        violations: &mut Violations,
    ) {
        let cluster = ClusterState {
            config: &*self.config,
            members: &state.members,
            storages: &self.storages,
            now: state.now,
            stable_period: state.stable_periods.without_faults,
            faults: Connectivity {
                unchanged: state.stable_periods.with_same_faults,
                reaches: &|from, to| state.reaches(from, to),
            },
        };
        if P::CheckerState::WATCHES_CLIENTS {
            for (id, answer) in self.payloads.answers.drain(..) {
                self.checker.on_answer(changed, (id, &answer), &cluster, violations);
            }
        }
        self.checker.check(changed, &cluster, violations);
    }

    fn explain(&self, property: u8) -> Option<Rc<dyn Detail>> {
        self.checker.explain(property)
    }

    fn forget_message(&mut self, slot: u32) {
        self.payloads.messages[slot as usize] = None;
    }

    fn copy_message(&mut self, slot: u32, copy: u32) {
        if let Some(message) = self.payloads.messages[slot as usize].clone() {
            self.payloads.put(copy, message);
        }
    }

    fn open_request(&mut self, request: Option<&ErasedValue>, count: u32, reads: Option<bool>) {
        let request = request.and_then(|request| request.downcast_ref::<P::Request>()).cloned();
        let request = request.unwrap_or_else(|| {
            let wanted =
                reads.and_then(|reads| P::Request::for_operation(&operation(count, reads)));
            wanted.unwrap_or_else(|| P::Request::sample(count))
        });
        self.payloads.requests.push_back(request);
    }

    fn repeat_request(&mut self, place: usize) {
        self.payloads.requests.push_back(self.payloads.requests[place].clone());
    }

    fn close_request(&mut self, place: usize) {
        self.payloads.close(place);
    }

    fn request_view(&self, place: usize) -> RequestView {
        self.payloads.requests[place].view()
    }

    fn operation(&self, place: usize) -> Option<Operation> {
        self.payloads.requests[place].operation()
    }

    fn node_view(&self, member: &NodeSpec) -> NodeView {
        let NodeStorage { node, disk } = &self.storages[member.id.index()];
        P::node_view(&*self.config, node.as_ref(), disk, member)
    }

    fn illustrate(&self, around: Surroundings<'_>, flights: &[FlightView]) -> Illustration {
        P::illustrate(&self.illustrated(around, flights))
    }

    fn absent_nodes(&self, around: Surroundings<'_>) -> Vec<NodeId> {
        P::absent_nodes(&self.illustrated(around, &[]))
    }

    fn is_quorum(&self, leader: NodeId, reaches: &dyn Fn(NodeId) -> bool) -> bool {
        let memory = self.storages[leader.index()].node.as_ref();
        memory.is_some_and(|leader| P::is_quorum(&*self.config, leader, reaches))
    }

    fn lacks_news(&self, node: NodeId) -> bool {
        let memory = self.storages[node.index()].node.as_ref();
        memory.is_some_and(|node| P::lacks_news(&*self.config, node, &self.storages))
    }

    fn whole_field(&self, member: &NodeSpec, id: &str) -> Option<Vec<WholeValue>> {
        P::whole_field(&*self.config, &self.storages[member.id.index()], member, id)
    }

    fn hidden_roles(&self, member: &NodeSpec) -> Vec<u8> {
        P::hidden_roles(&*self.config, &self.storages[member.id.index()], member)
    }

    fn log_indexes(&self, node: NodeId) -> Range<u64> {
        P::log_indexes(&self.storages[node.index()])
    }

    fn log_entry(&self, node: NodeId, index: u64) -> Option<LogEntry> {
        P::log_entry(&self.storages[node.index()], index)
    }

    fn full_strip(&self, node: NodeId) -> Vec<StripCell> {
        let NodeStorage { node, disk } = &self.storages[node.index()];
        P::full_strip(node.as_ref(), disk)
    }

    fn message(&self, slot: u32) -> MessageView {
        self.payloads.get(slot).map(ProtocolMessage::view).unwrap_or_default()
    }

    fn timer(&self, key: u32) -> (u8, Option<NodeId>) {
        let name = P::Timer::from_key(key);
        (name.kind(), name.about())
    }

    fn heap_bytes(&self) -> usize {
        let of_storage = |NodeStorage { node, disk }: &NodeStorage<P>| {
            size_of::<NodeStorage<P>>() + content_bytes(node) + content_bytes(disk)
        };
        let storages: usize = self.storages.iter().map(of_storage).sum();
        let waiting: usize = self.payloads.waiting.iter().map(VecDeque::len).sum();
        let payloads = self.payloads.messages.capacity() * size_of::<Option<P::Message>>()
            + waiting * size_of::<DiskQueuePayload<P>>()
            + self.payloads.requests.len() * size_of::<P::Request>();
        storages + payloads + content_bytes(&self.checker)
    }
}

/// What the client of this number does, in every protocol: it reads one of three variables, or
/// writes it.
fn operation(count: u32, reads: bool) -> Operation {
    let key = ShortText::new(["x", "y", "z"][count as usize % 3]).into();
    let written = Value::Number(u64::from(count) + 1);
    let kind = if reads { OpKind::Read } else { OpKind::Write(written) };
    Operation { key, kind, name: None }
}
