//! What both time models share: which nodes are up, their disks, the network, the inputs, the
//! counts.

use super::counts::SwarmCounts;
use super::node_bits::{BitSet, PackedInts, bits_needed};
use super::{InputHandler, MemoryUse};
use crate::dyn_protocol::ErasedValue;
use crate::input::{Input, ScheduledInput, is_in_crash_share};
use crate::network::{FateKeys, Network, NetworkConfig};
use crate::recipe::{Recipe, SimConfig};
use faultline_kernel::{
    NodeId, NodeSpec, Probability, Protocol, ProtocolConfig, ProtocolRequest, RequestId,
    RngKeyPrefix, RngPurpose, RngVersion, Span, Time,
};
use std::collections::BTreeSet;
use std::ops::Range;
use std::rc::Rc;

/// Everything but the nodes themselves: a handler changes its node while its context changes this.
pub(super) struct SwarmEnvironment<P: Protocol> {
    pub(super) seed: u64,
    /// How random values are drawn in event-driven time. Cycles have a way of their own.
    pub(super) rng_version: RngVersion,
    pub(super) count: u32,
    /// The class of every member, if `members` is empty.
    class: &'static str,
    /// Empty if all members are alike (see [`ProtocolConfig::population`]).
    pub(super) members: Vec<NodeSpec>,
    pub(super) disks: Vec<P::Disk>,
    pub(super) up: BitSet,
    paused: BitSet,
    /// The present role of each node, or its last one if it is down. Whether a node ignores a
    /// message depends on its role alone, and these few bits are in the processor's cache when the
    /// node is not.
    roles: PackedInts,
    /// How many nodes are down or paused. Mostly that is 0, and no message needs to look at its
    /// receiver.
    not_running: u32,
    pub(super) network: Network,
    /// The chance that a message is lost. This and the next two are derived from `network` whenever
    /// it changes, because every message needs them.
    pub(super) loss: Option<Probability>,
    /// Whether every message arrives, and once.
    pub(super) perfect: bool,
    /// Whether no link is cut.
    pub(super) fully_connected: bool,
    /// The part of the random keys that is the same for all nodes: for the fates of messages in the
    /// first [`RngVersion`] and in the second, for choices and for spans.
    pub(super) fate_keys: FateKeys,
    pub(super) fate_key: RngKeyPrefix,
    pub(super) choices: RngKeyPrefix,
    pub(super) spans: RngKeyPrefix,
    pub(super) now: Time,
    /// Whether every node has started.
    pub(super) booted: bool,
    pub(super) counts: SwarmCounts,
    /// In order of time.
    inputs: Rc<[ScheduledInput<ErasedValue>]>,
    inputs_done: usize,
    /// The next input, if it is one for all nodes, has been applied to those before this one.
    next_input_from: u32,
    request_count: u32,
}

/// How many nodes are handled before the budget is checked.
pub(super) const NODES_PER_STEP: u32 = 4_096;

/// An input that acts now.
pub(super) struct DueInput {
    input: Input<ErasedValue>,
    /// The nodes it is applied to, if it is one for all nodes.
    nodes: Range<u32>,
}

impl DueInput {
    /// How many messages could be handled in the same time.
    pub(super) fn cost(&self) -> u64 {
        u64::from(self.nodes.end - self.nodes.start).max(1)
    }
}

/// Whether a node can run a handler.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Condition {
    Up,
    Paused,
    Down,
}

impl<P: Protocol> SwarmEnvironment<P> {
    const ROLE_BITS: u32 = bits_needed(P::INFO.roles.len());

    pub(super) fn new(
        recipe: Recipe<P>,
        inputs: Vec<ScheduledInput<ErasedValue>>,
        slice: Span,
    ) -> Result<Self, &'static str> {
        let Recipe { setup, config, mut disks } = recipe;
        let SimConfig { seed, rng_version, network, overrides, .. } = setup;
        if setup.workload.is_some() {
            return Err("a swarm has no workload: requests are inputs");
        }
        if setup.check_properties {
            return Err("a swarm checks no properties");
        }
        super::check_inputs(&inputs)?;
        let (members, count, class) = match config.population() {
            Some((count, class)) => (Vec::new(), count, class),
            None => {
                let members = config.members();
                let count =
                    u32::try_from(members.len()).expect("a protocol has at most a million members");
                (members, count, "")
            }
        };
        disks.resize_with(count as usize, P::Disk::default);
        disks.shrink_to_fit();
        let network = Network::new(network, &overrides);
        Ok(Self {
            seed,
            rng_version,
            count,
            class,
            members,
            disks,
            up: BitSet::new(count),
            paused: BitSet::new(count),
            roles: PackedInts::new(count, Self::ROLE_BITS),
            not_running: count,
            loss: network.config.loss(),
            perfect: network.is_perfect(),
            fully_connected: network.is_connected(),
            network,
            fate_keys: FateKeys::new(seed),
            fate_key: RngKeyPrefix::new(seed, RngPurpose::Fate),
            choices: RngKeyPrefix::new(seed, RngPurpose::Choose),
            spans: RngKeyPrefix::new(seed, RngPurpose::Span),
            now: Time::ZERO,
            booted: false,
            counts: SwarmCounts::new(slice),
            inputs: inputs.into(),
            inputs_done: 0,
            next_input_from: 0,
            request_count: 0,
        })
    }

    pub(super) fn member(&self, node: NodeId) -> NodeSpec {
        let member = self.members.get(node.index()).cloned();
        member.unwrap_or_else(|| NodeSpec::peer(node.0, self.class))
    }

    /// All members, for protocols that ask for them.
    pub(super) fn member_list(&self) -> &[NodeSpec] {
        let listed = self.members.len() == self.count as usize;
        assert!(listed, "a protocol with a population does not ask for its members");
        &self.members
    }

    #[inline]
    pub(super) fn condition(&self, node: NodeId) -> Condition {
        match self.not_running {
            0 => Condition::Up,
            _ if !self.up.has(node) => Condition::Down,
            _ if self.paused.has(node) => Condition::Paused,
            _ => Condition::Up,
        }
    }

    /// Whether no node is down or paused.
    #[inline]
    pub(super) fn all_running(&self) -> bool {
        self.not_running == 0
    }

    /// What holds for messages from `from` to `to`, with the chance that one is lost.
    pub(super) fn config_for(
        &self,
        from: NodeId,
        to: NodeId,
    ) -> (NetworkConfig, Option<Probability>) {
        if !self.network.has_overrides() {
            return (self.network.config, self.loss);
        }
        let config = self.network.config_for(from, to);
        (config, config.loss())
    }

    /// Whether no node is down or paused, and every message arrives, and once.
    pub(super) fn is_fault_free(&self) -> bool {
        self.all_running() && self.perfect
    }

    pub(super) fn mark_up(&mut self, node: NodeId, role: u8) {
        self.not_running -= 1;
        self.up.insert(node);
        self.roles.set(node, Self::ROLE_BITS, role);
        self.counts.current.roles[usize::from(role)] += 1;
    }

    pub(super) fn mark_down(&mut self, node: NodeId) {
        self.not_running += u32::from(!self.paused.has(node));
        self.up.remove(node);
        self.paused.remove(node);
        self.counts.current.roles[usize::from(self.role(node))] -= 1;
    }

    /// The role of a node that is up.
    #[inline(always)]
    pub(super) fn role(&self, node: NodeId) -> u8 {
        self.roles.get(node, Self::ROLE_BITS)
    }

    pub(super) fn mark_paused(&mut self, node: NodeId) {
        self.not_running += 1;
        self.paused.insert(node);
    }

    pub(super) fn mark_resumed(&mut self, node: NodeId) {
        self.not_running -= 1;
        self.paused.remove(node);
    }

    #[inline(always)]
    pub(super) fn record_role_change(&mut self, node: NodeId, before: u8, after: u8) {
        if before != after {
            self.roles.set(node, Self::ROLE_BITS, after);
            let roles = &mut self.counts.current.roles;
            roles[usize::from(before)] -= 1;
            roles[usize::from(after)] += 1;
            self.counts.current.roles_entered[usize::from(after)] += 1;
        }
    }

    #[inline]
    pub(super) fn count_send(&mut self, kind: u8) {
        self.counts.sends_by_kind[usize::from(kind)] += 1;
    }

    /// The next input that acts at `until` or before. One for all nodes comes in parts of
    /// [`NODES_PER_STEP`] nodes.
    pub(super) fn next_due_input(&mut self, until: Time) -> Option<DueInput> {
        let input = self.inputs.get(self.inputs_done).filter(|input| input.at <= until)?;
        if !self.booted && input.waits_for_boot() {
            return None;
        }
        let input = input.input.clone();
        let first = self.next_input_from;
        let nodes = match input {
            Input::CrashSome { .. } => first..first.saturating_add(NODES_PER_STEP).min(self.count),
            _ => 0..0,
        };
        if nodes.is_empty() || nodes.end == self.count {
            self.inputs_done += 1;
            self.next_input_from = 0;
        } else {
            self.next_input_from = nodes.end;
        }
        Some(DueInput { input, nodes })
    }

    /// Adds an input, after those that act at the same time.
    pub(super) fn add_input(&mut self, input: ScheduledInput<ErasedValue>) {
        let mut inputs = self.inputs.to_vec();
        let index = inputs.partition_point(|known| known.at <= input.at).max(self.inputs_done);
        inputs.insert(index, input);
        self.inputs = inputs.into();
    }

    /// The nodes on which an input acts as soon as they have started.
    pub(super) fn nodes_with_input_at_boot(&self) -> BTreeSet<NodeId> {
        let inputs = self.inputs[self.inputs_done..].iter();
        let at_boot = inputs.take_while(|input| input.at == Time::ZERO);
        at_boot.filter_map(|input| input.input.node()).collect()
    }

    pub(super) fn next_input_time(&self) -> Option<Time> {
        self.inputs.get(self.inputs_done).map(|input| input.at)
    }

    /// The next request: this one, or one that the protocol makes up.
    pub(super) fn next_request(
        &mut self,
        request: Option<&ErasedValue>,
    ) -> (RequestId, P::Request) {
        let id = RequestId(self.request_count);
        self.request_count += 1;
        let request = request.and_then(|request| request.downcast_ref::<P::Request>()).cloned();
        (id, request.unwrap_or_else(|| P::Request::sample(id.0)))
    }

    pub(super) fn heap_bytes(&self) -> MemoryUse {
        MemoryUse {
            disks: self.disks.capacity() * size_of::<P::Disk>(),
            flags: self.up.heap_bytes() + self.paused.heap_bytes() + self.roles.heap_bytes(),
            counts: self.counts.heap_bytes(),
            ..MemoryUse::default()
        }
    }
}

/// Applies an input. The engine does what depends on the time model.
pub(super) fn apply_input<P: Protocol>(engine: &mut impl InputHandler<P>, due_input: &DueInput) {
    let condition = |engine: &mut _, node| InputHandler::<P>::state(engine).condition(node);
    match due_input.input {
        Input::Crash { node } if condition(engine, node) != Condition::Down => engine.crash(node),
        Input::CrashSome { ppm } => {
            let (seed, now) = (engine.state().seed, engine.state().now);
            for node in due_input.nodes.clone().map(NodeId) {
                if condition(engine, node) != Condition::Down
                    && is_in_crash_share(seed, now, node, ppm)
                {
                    engine.crash(node);
                }
            }
        }
        Input::Restart { node } if condition(engine, node) == Condition::Down => {
            engine.restart(node)
        }
        Input::LoseDisk { node } if condition(engine, node) == Condition::Down => {
            engine.state().disks[node.index()] = P::Disk::default();
        }
        Input::Pause { node } if condition(engine, node) == Condition::Up => {
            engine.state().mark_paused(node)
        }
        Input::Resume { node } if condition(engine, node) == Condition::Paused => {
            engine.state().mark_resumed(node);
            engine.resume(node);
        }
        Input::Clock { node, rate_ppm } => engine.set_rate(node, rate_ppm),
        Input::Request { node, ref request, .. } => {
            let (id, request) = engine.state().next_request(request.as_ref());
            engine.handle_request(node, id, request);
        }
        // The others change the network, or do nothing in this state.
        ref other => {
            let state = engine.state();
            state.network.apply_input(other, state.count as usize);
            state.loss = state.network.config.loss();
            state.perfect = state.network.is_perfect();
            state.fully_connected = state.network.is_connected();
        }
    }
}
