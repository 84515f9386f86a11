//! Numbers the values of one protocol and calls its handlers. Keep this small: it is compiled once
//! for each protocol that has questions.

use crate::handlers::{Call, Effect, Handlers, Trigger};
use crate::index::{Index, Mixer};
use crate::{Limit, Setup};
use alloc::boxed::Box;
use alloc::rc::Rc;
use alloc::vec::Vec;
use core::any::Any;
use core::hash::{Hash, Hasher};
use faultline_kernel::{
    ClusterState, Connectivity, Cx, Detail, NodeId, NodeSpec, NodeStorage, Note, PropertyChecker,
    Protocol, ProtocolConfig, RequestId, Span, SpanRange, Time, TimerName, Violations,
    content_bytes,
};

/// Padding and half-empty collections make a value about so many times as large as its contents.
const OVERHEAD: usize = 2;

struct Adapter<P: Protocol> {
    config: P::Config,
    members: Vec<NodeSpec>,
    requests: Vec<Rc<dyn Any>>,
    current: NodeStorage<P>,
    writes: Vec<P::Write>,
    messages: Messages<P>,
    storages: Numbered<(NodeId, NodeStorage<P>)>,
    checkers: Numbered<P::CheckerState>,
    /// Placeholders, for which the storages of a cluster are swapped in while it is checked.
    cluster: Vec<NodeStorage<P>>,
}

/// Different values in the order of their numbers. Boxes keep the list small when it doubles.
struct Numbered<T> {
    values: Vec<Box<T>>,
    index: Index,
    bytes: usize,
}

/// Messages have no hash, so their numbers are kept sorted.
struct Messages<P: Protocol> {
    /// The sender, the receiver and the contents.
    values: Vec<(NodeId, NodeId, P::Message)>,
    sorted: Vec<u16>,
}

struct SearchCx<'a, P: Protocol> {
    config: &'a P::Config,
    members: &'a [NodeSpec],
    writes: &'a mut Vec<P::Write>,
    messages: &'a mut Messages<P>,
    call: &'a mut Call,
}

pub(crate) fn handlers<P: Protocol>(setup: &Setup) -> Result<Box<dyn Handlers>, &'static str> {
    let config = P::Config::from_values(&setup.knobs)?;
    let mut adapter = Adapter::<P> {
        members: config.members(),
        config,
        requests: setup.requests.clone(),
        current: NodeStorage { node: None, disk: P::Disk::default() },
        writes: Vec::new(),
        messages: Messages { values: Vec::new(), sorted: Vec::new() },
        storages: Numbered::new(),
        checkers: Numbered::new(),
        cluster: Vec::new(),
    };
    for node in 0..adapter.members.len() {
        adapter.store(NodeId(node as u32));
        adapter.cluster.push(adapter.current.clone());
    }
    adapter.store_checker(P::CheckerState::default());
    Ok(Box::new(adapter))
}

impl<T> Numbered<T> {
    fn new() -> Self {
        Self { values: Vec::new(), index: Index::new(), bytes: 0 }
    }

    /// The number of a value. If it has none yet, the caller must [`Self::push`] it.
    fn find(&mut self, hashed: &impl Hash, equals: impl Fn(&T) -> bool) -> Option<u32> {
        let mut mixer = Mixer::default();
        hashed.hash(&mut mixer);
        let equals: &dyn Fn(usize) -> bool = &|number| equals(&self.values[number]);
        self.index.find_or_insert(mixer.finish(), self.values.len(), equals)
    }

    fn push(&mut self, content_bytes: usize, value: T) -> u32 {
        self.bytes += size_of::<T>() + OVERHEAD * (content_bytes + size_of::<Box<T>>());
        self.values.push(Box::new(value));
        self.values.len() as u32 - 1
    }
}

impl<P: Protocol> Adapter<P> {
    fn store_checker(&mut self, checker: P::CheckerState) -> u32 {
        let equals = P::CheckerState::EQUALS.expect("`Explorer::of` has checked it");
        let known = self.checkers.find(&checker, |other| equals(&checker, other));
        known.unwrap_or_else(|| self.checkers.push(content_bytes(&checker), checker))
    }

    fn swap_cluster(&mut self, storages: &[u32]) {
        for (place, storage) in self.cluster.iter_mut().zip(storages) {
            core::mem::swap(place, &mut self.storages.values[*storage as usize].1);
        }
    }
}

impl<P: Protocol> Handlers for Adapter<P> {
    fn members(&self) -> &[NodeSpec] {
        &self.members
    }

    fn load(&mut self, storage: u32) {
        self.current = self.storages.values[storage as usize].1.clone();
        self.writes.clear();
    }

    fn handle(&mut self, trigger: Trigger, call: &mut Call) {
        let Self { config, members, writes, messages, current, requests, .. } = self;
        let member = &members[call.node.index()];
        let cx = &mut SearchCx::<P> { config, members, writes, messages, call };
        match (trigger, &mut current.node) {
            (Trigger::Boot, node) => *node = Some(P::boot(&current.disk, member, cx)),
            (_, None) => unreachable!("a node restarts in the step in which it crashes"),
            (Trigger::Message(message), Some(node)) => {
                let (from, _, message) = cx.messages.values[usize::from(message)].clone();
                P::on_message(node, from, message, cx);
            }
            (Trigger::Timer(key), Some(node)) => P::on_timer(node, P::Timer::from_key(key), cx),
            (Trigger::Request(index), Some(node)) => {
                let request = requests[index].downcast_ref::<P::Request>();
                let request = request.expect("the setup has requests of this protocol");
                P::on_request(node, RequestId(index as u32), request.clone(), cx);
            }
        }
    }

    fn complete_write(&mut self) {
        P::write(&mut self.current.disk, self.writes.remove(0));
    }

    fn crash(&mut self) {
        self.current.node = None;
        self.writes.clear();
    }

    fn store(&mut self, id: NodeId) -> u32 {
        let NodeStorage { node, disk } = &self.current;
        let known = self.storages.find(&(id, node, disk), |(owner, other)| {
            *owner == id && other.node == *node && other.disk == *disk
        });
        known.unwrap_or_else(|| {
            let bytes = content_bytes(node) + content_bytes(disk);
            self.storages.push(bytes, (id, self.current.clone()))
        })
    }

    fn check(&mut self, checker: u32, storages: &[u32], changed: NodeId) -> (u32, u64) {
        let mut checker = P::CheckerState::clone(&self.checkers.values[checker as usize]);
        let mut violations = Violations::default();
        self.swap_cluster(storages);
        // As in a simulator that holds all messages, no deadline applies.
        let cluster = ClusterState {
            config: &self.config,
            members: &self.members,
            storages: &self.cluster,
            now: Time::ZERO,
            stable_period: None,
            faults: Connectivity { unchanged: None, reaches: &|_, _| false },
        };
        checker.check(changed, &cluster, &mut violations);
        self.swap_cluster(storages);
        (self.store_checker(checker), property_bits(violations))
    }

    fn receiver(&self, message: u16) -> NodeId {
        self.messages.values[usize::from(message)].1
    }

    fn timer(&self, key: u32) -> (u8, Option<NodeId>) {
        let timer = P::Timer::from_key(key);
        (timer.kind(), timer.about())
    }

    fn storage(&self, storage: u32) -> &dyn Any {
        &self.storages.values[storage as usize].1
    }

    fn checker(&self, checker: u32) -> &dyn Any {
        &*self.checkers.values[checker as usize]
    }

    fn bytes(&self) -> usize {
        let Self { storages, checkers, messages, .. } = self;
        let messages = OVERHEAD * size_of_val(&messages.values[..]);
        storages.bytes + storages.index.bytes() + checkers.bytes + checkers.index.bytes() + messages
    }
}

fn property_bits(mut violations: Violations) -> u64 {
    violations.take().iter().fold(0, |bits, violation| bits | (1 << violation.property.min(63)))
}

impl<P: Protocol> SearchCx<'_, P> {
    fn post(&mut self, to: NodeId, message: P::Message, effect: fn(u16) -> Effect) {
        let Messages { values, sorted } = &mut *self.messages;
        let message = (self.call.node, to, message);
        let place = sorted.binary_search_by(|known| values[usize::from(*known)].cmp(&message));
        match (place, u16::try_from(values.len())) {
            (Ok(place), _) => self.call.effects.push(effect(sorted[place])),
            (Err(place), Ok(number)) => {
                values.push(message);
                sorted.insert(place, number);
                self.call.effects.push(effect(number));
            }
            (Err(_), Err(_)) => self.call.limit = Some(Limit::Messages),
        }
    }
}

impl<P: Protocol> Cx<P> for SearchCx<'_, P> {
    fn me(&self) -> NodeId {
        self.call.node
    }

    fn now(&self) -> Time {
        self.call.now
    }

    fn config(&self) -> &P::Config {
        self.config
    }

    fn members(&self) -> &[NodeSpec] {
        self.members
    }

    fn send(&mut self, to: NodeId, message: P::Message) {
        self.post(to, message, Effect::Send);
    }

    fn send_without_waiting(&mut self, to: NodeId, message: P::Message) {
        self.post(to, message, Effect::SendWithoutWaiting);
    }

    fn set_timer(&mut self, timer: P::Timer, _after: Span) {
        self.call.effects.push(Effect::SetTimer(timer.key()));
    }

    fn cancel_timer(&mut self, timer: P::Timer) {
        self.call.effects.push(Effect::CancelTimer(timer.key()));
    }

    fn save(&mut self, write: P::Write) {
        self.writes.push(write);
        self.call.effects.push(Effect::Write);
    }

    fn answer(&mut self, _to: RequestId, _answer: P::Answer) {
        self.call.effects.push(Effect::Answer);
    }

    fn answer_without_waiting(&mut self, _to: RequestId, _answer: P::Answer) {}

    fn note(&mut self, _note: impl FnOnce() -> Note) {}

    fn halt(&mut self, _note: Note, _detail: Rc<dyn Detail>, _write: P::Write) {
        self.call.limit = Some(Limit::Handler);
    }

    fn choose(&mut self, n: u32) -> u32 {
        self.call.draws.choose(n)
    }

    /// A timer may run out at any moment, so one duration stands for all.
    fn span(&mut self, range: SpanRange) -> Span {
        range.max
    }
}
