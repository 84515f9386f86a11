//! A state, and the steps that can follow it.
//!
//! Both models of the network are one mechanism. A message is either in the *queue*, which keeps
//! the order of sending, or *free* to arrive at any time or never. In any order every message is
//! free from the start. In order, a message becomes free when it is overtaken, which costs a delay.

use crate::clusters::Clusters;
use crate::handlers::Trigger;
use crate::transitions::Transitions;
use crate::{Explorer, Limit, Setup};
use alloc::vec::Vec;
use core::ops::Range;
use faultline_kernel::questions::{Budgets, Network, Recipient};
use faultline_kernel::{NodeId, NodeSpec};

/// The number of free messages has 12 bits in a packed state.
const IN_FLIGHT_MAX: usize = 4_000;

/// A state, as a view of its packed words.
#[derive(Clone, Copy)]
pub(crate) struct State<'a> {
    pub(crate) cluster: u32,
    /// What is left of each [`Budget`], in four bits each.
    budgets: u16,
    requests_made: u16,
    /// Sorted, so that equal sets are equal lists.
    free: &'a [u16],
    queue: &'a [u16],
}

/// A budget, by the position of its bits.
#[derive(Clone, Copy)]
enum Budget {
    Timeouts = 0,
    Crashes = 4,
    Duplicates = 8,
    Delays = 12,
}

/// What a step does to the free messages, apart from sending.
#[derive(Clone, Copy, Default)]
struct Delivery<'a> {
    /// The position of the free message that is consumed.
    consumed: Option<usize>,
    /// The messages that leave the queue and become free.
    freed: &'a [u16],
    is_duplicate: bool,
}

/// One step from the state that was expanded last.
#[derive(Clone)]
pub(crate) struct Successor {
    pub(crate) transition: u32,
    /// Whether a copy of the delivered message stays in flight.
    pub(crate) is_duplicate: bool,
    /// Where the next state is in [`Model::words`], or the property that the step violates.
    pub(crate) result: Result<Range<usize>, u8>,
}

/// The state space of a question.
pub(crate) struct Model {
    pub(crate) transitions: Transitions,
    pub(crate) clusters: Clusters,
    pub(crate) successors: Vec<Successor>,
    pub(crate) words: Vec<u16>,
    /// For each request that is made, its index in the question and the nodes it may go to.
    pub(crate) requests: Vec<(usize, Vec<NodeId>)>,
    network: Network,
    /// With unlimited duplicates no message is ever consumed, and the free ones are a set.
    keeps_messages: bool,
}

impl<'a> State<'a> {
    pub(crate) fn unpack(words: &'a [u16]) -> Self {
        let (free, queue) = words[4..].split_at(usize::from(words[3] >> 4));
        let cluster = u32::from(words[0]) | (u32::from(words[1]) << 16);
        Self { cluster, budgets: words[2], requests_made: words[3] & 15, free, queue }
    }

    /// The packed state in which no node has started.
    pub(crate) fn before_start(budgets: Budgets) -> [u16; 4] {
        let bits = |left: u8, it: Budget| u16::from(left.min(Budgets::UNLIMITED)) << it as u16;
        let left = bits(budgets.timeouts, Budget::Timeouts)
            | bits(budgets.crashes, Budget::Crashes)
            | bits(budgets.duplicates, Budget::Duplicates)
            | bits(budgets.delays, Budget::Delays);
        [0, 0, left, 0]
    }

    fn spend(self, budget: Budget) -> Option<Self> {
        match ((self.budgets >> budget as u16) & 15) as u8 {
            0 => None,
            Budgets::UNLIMITED => Some(self),
            _ => Some(Self { budgets: self.budgets - (1 << budget as u16), ..self }),
        }
    }
}

impl Model {
    pub(crate) fn new(explorer: &Explorer, setup: &Setup) -> Result<Self, &'static str> {
        let (handlers, question) = ((explorer.handlers)(setup)?, &setup.question);
        let mut properties = 0;
        for id in question.properties {
            let place = explorer.about.properties.iter().position(|kind| kind.id == *id);
            properties |= 1 << place.ok_or("the question names an unknown property")?.min(63);
        }
        if !question.timers.iter().all(|id| explorer.about.timers.iter().any(|it| it.id == *id)) {
            return Err("the question names an unknown timer");
        }
        if question.requests.len() > Budgets::UNLIMITED.into() {
            return Err("the question has too many requests");
        }
        let members = handlers.members();
        let requests = question.requests.iter().map(|(to, _)| recipients(*to, members));
        let requests = requests.enumerate().filter(|(_, nodes)| !nodes.is_empty());
        Ok(Self {
            requests: requests.take(question.budgets.requests.into()).collect(),
            clusters: Clusters::new(members.len(), properties),
            transitions: Transitions::new(handlers, explorer.about, setup),
            successors: Vec::new(),
            words: Vec::new(),
            network: question.network,
            keeps_messages: question.budgets.duplicates >= Budgets::UNLIMITED,
        })
    }

    /// Makes the first start of a node the successors.
    pub(crate) fn boot(&mut self, state: &[u16], node: NodeId) -> Result<(), Limit> {
        self.successors.clear();
        self.words.clear();
        self.add(State::unpack(state), node, Trigger::Boot, Delivery::default())
    }

    /// Makes every step that can follow a state the successors.
    pub(crate) fn expand(&mut self, state: &[u16]) -> Result<(), Limit> {
        self.successors.clear();
        self.words.clear();
        let (state, nothing) = (State::unpack(state), Delivery::default());
        self.add_deliveries(state)?;
        if let Some((index, nodes)) = self.requests.get(usize::from(state.requests_made)).cloned() {
            let state = State { requests_made: state.requests_made + 1, ..state };
            for node in nodes {
                self.add(state, node, Trigger::Request(index), nothing)?;
            }
        }
        for node in (0..self.clusters.locals(state.cluster).len() as u32).map(NodeId) {
            if let Some(state) = state.spend(Budget::Timeouts) {
                let local = self.clusters.locals(state.cluster)[node.index()] as usize;
                for timer in 0..self.transitions.locals[local].timers.len() {
                    let key = self.transitions.locals[local].timers[timer];
                    self.add(state, node, Trigger::Timer(key), nothing)?;
                }
            }
            if let Some(state) = state.spend(Budget::Crashes) {
                self.add(state, node, Trigger::Boot, nothing)?;
            }
        }
        Ok(())
    }

    fn add_deliveries(&mut self, state: State<'_>) -> Result<(), Limit> {
        let mut within_budget = Some(state);
        for (place, message) in state.queue.iter().enumerate() {
            let Some(next) = within_budget else { break };
            let next = State { queue: &state.queue[place + 1..], ..next };
            let once = Delivery { freed: &state.queue[..place], ..Delivery::default() };
            self.add_delivery(next, *message, once, &state.queue[..=place])?;
            within_budget = next.spend(Budget::Delays);
        }
        for (place, message) in state.free.iter().enumerate() {
            if state.free[..place].last() != Some(message) {
                let once = Delivery { consumed: Some(place), ..Delivery::default() };
                self.add_delivery(state, *message, once, &[])?;
            }
        }
        Ok(())
    }

    /// Delivers a message, and if the budget allows also a copy of it, which frees `freed`.
    fn add_delivery(
        &mut self,
        state: State<'_>,
        message: u16,
        once: Delivery<'_>,
        freed: &[u16],
    ) -> Result<(), Limit> {
        let node = self.transitions.handlers.receiver(message);
        if !self.keeps_messages {
            self.add(state, node, Trigger::Message(message), once)?;
        }
        let Some(state) = state.spend(Budget::Duplicates) else { return Ok(()) };
        let copy = Delivery { consumed: None, freed, is_duplicate: true };
        self.add(state, node, Trigger::Message(message), copy)
    }

    fn add(
        &mut self,
        state: State<'_>,
        node: NodeId,
        trigger: Trigger,
        delivery: Delivery<'_>,
    ) -> Result<(), Limit> {
        let local = self.clusters.locals(state.cluster)[node.index()];
        let Delivery { consumed, freed, is_duplicate } = delivery;
        let was_free = consumed.is_some() || (is_duplicate && freed.is_empty());
        for transition in self.transitions.of(local, trigger)? {
            let step = &self.transitions.all[transition as usize];
            let next = step.crash_after.map_or(Some(state), |_| state.spend(Budget::Crashes));
            let (Some(next), is_silent) = (next, step.sent.is_empty()) else { continue };
            let result = match self.clusters.after(next.cluster, transition, &mut self.transitions)
            {
                // A free message that changes nothing might as well stay in flight.
                Ok(cluster) if cluster == state.cluster && is_silent && was_free => continue,
                Ok(cluster) => Ok(self.pack(State { cluster, ..next }, delivery, transition)?),
                Err(property) => Err(property),
            };
            self.successors.push(Successor { transition, is_duplicate, result });
        }
        Ok(())
    }

    fn pack(
        &mut self,
        state: State<'_>,
        delivery: Delivery<'_>,
        transition: u32,
    ) -> Result<Range<usize>, Limit> {
        let sent = &self.transitions.all[transition as usize].sent[..];
        let (sent_free, sent_queued) = match self.network {
            Network::AnyOrder => (sent, &[][..]),
            Network::InOrder => (&[][..], sent),
        };
        let words = &mut self.words;
        let start = words.len();
        words.extend([state.cluster as u16, (state.cluster >> 16) as u16, state.budgets, 0]);
        let free = words.len();
        words.extend_from_slice(state.free);
        if let Some(place) = delivery.consumed {
            words.remove(free + place);
        }
        for message in delivery.freed.iter().chain(sent_free) {
            match words[free..].binary_search(message) {
                Ok(_) if self.keeps_messages => {}
                Ok(place) | Err(place) => words.insert(free + place, *message),
            }
        }
        words[free - 1] = (((words.len() - free) as u16) << 4) | state.requests_made;
        words.extend_from_slice(state.queue);
        words.extend_from_slice(sent_queued);
        if words.len() - free > IN_FLIGHT_MAX {
            return Err(Limit::Messages);
        }
        Ok(start..words.len())
    }
}

fn recipients(recipient: Recipient, members: &[NodeSpec]) -> Vec<NodeId> {
    let is_meant = |member: &&NodeSpec| {
        [Recipient::AnyNode, Recipient::Member(member.class, member.rank)].contains(&recipient)
    };
    members.iter().filter(is_meant).map(|member| member.id).collect()
}
