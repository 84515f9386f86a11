//! What must hold, checked whenever a server has sent or delivered a message.
//!
//! The checker does not look at the vectors, numbers and timestamps by which the servers decide. It
//! reads their histories: what each has sent and delivered, in this order. From them it knows what
//! the sender of a message had delivered before, and in which order the others deliver.

use super::Multicast;
use super::config::{Config, Order};
use super::message::MessageId;
use super::node_state::{HistoryEvent, Node};
use super::protocol_info::property;
use crate::shared::causality::incarnation::node_of;
use crate::shared::causality::version_vector::VersionVector;
use crate::shared::collections::shared_map::SharedMap;
use crate::shared::declare::progress_deadlines::{is_late, stable_period};
use alloc::vec::Vec;
use faultline_kernel::{
    ClusterState, NodeId, PropertyChecker, Span, StablePeriod, Time, Violations,
};

/// What the checker remembers.
#[derive(Clone, Hash, Debug, Default)]
pub struct CheckerState {
    servers: Vec<ObservedServer>,
    /// How many messages of each server the sender of a message had delivered before it.
    causes: SharedMap<MessageId, VersionVector>,
    /// The order in which messages were delivered, by the servers that were first.
    order: SharedMap<usize, MessageId>,
    /// When a server was last started.
    last_start: Time,
}

/// What the checker remembers of a server.
#[derive(Clone, Hash, Debug, Default)]
struct ObservedServer {
    /// How much of its history was checked.
    events: usize,
    /// The messages that it has delivered, and how many of each sender.
    delivered: SharedMap<MessageId, ()>,
    counts: VersionVector,
    /// When it was started, by its own clock.
    started_at: Option<Time>,
    /// Messages that others had at this time. It has to deliver them.
    awaited: Option<(VersionVector, Time)>,
}

impl PropertyChecker<Multicast> for CheckerState {
    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, Multicast>,
        violations: &mut Violations,
    ) {
        self.servers.resize(cluster.storages.len(), ObservedServer::default());
        let history = &cluster.disk(changed).history;
        if cluster.node(changed).is_none() && cluster.disk(changed).messages.is_empty() {
            // It may have lost its disk, and with it the messages that no other server has.
            self.servers.iter_mut().for_each(|server| server.awaited = None);
            self.servers[changed.index()] = ObservedServer::default();
        }
        let server = &mut self.servers[changed.index()];
        let started_at = cluster.node(changed).map(|node: &Node| node.started_at);
        if core::mem::replace(&mut server.started_at, started_at) != started_at {
            self.last_start = cluster.now;
        }
        let checked = core::mem::replace(&mut server.events, history.len());
        for event in &history[checked..] {
            match *event {
                HistoryEvent::Sent(id) => {
                    let causes = self.servers[changed.index()].counts.clone();
                    self.causes.insert(id, causes);
                }
                HistoryEvent::Delivered(id) => {
                    self.check_delivery(changed, id, cluster.config, violations);
                }
            }
        }
        check_progress(
            &mut self.servers[changed.index()],
            self.last_start,
            changed,
            cluster,
            violations,
        );
    }
}

impl CheckerState {
    /// A server has delivered a message: once, and in the order that is promised.
    fn check_delivery(
        &mut self,
        server: NodeId,
        id: MessageId,
        config: &Config,
        violations: &mut Violations,
    ) {
        let observed = &mut self.servers[server.index()];
        let place = observed.delivered.len();
        let before = observed.counts.of(id.sender);
        let mut report = |property, other| {
            violations.report(property, place as u64 + 1, server, Some(node_of(other)));
        };
        let causes = self.causes.get(id);
        if causes.is_none() || observed.delivered.insert(id, ()).is_some() {
            report(property::ONCE, id.sender);
            return;
        }
        if config.order >= Order::Fifo && id.number != before + 1 {
            report(property::FIFO_ORDER, id.sender);
        }
        let missing = causes.into_iter().flat_map(VersionVector::iter);
        let mut missing = missing.filter(|(of, count)| observed.counts.of(*of) < *count);
        if let Some((of, _)) = missing.next().filter(|_| config.order >= Order::Causal) {
            report(property::CAUSAL_ORDER, of);
        }
        observed.counts.add(id.sender, before + 1);
        if !config.is_total() {
            return;
        }
        match self.order.get(place) {
            None => {
                self.order.insert(self.order.len(), id);
            }
            Some(first) if *first != id => report(property::TOTAL_ORDER, first.sender),
            Some(_) => {}
        }
    }
}

/// After the last fault, a server delivers in time what the others have.
fn check_progress(
    server: &mut ObservedServer,
    last_start: Time,
    changed: NodeId,
    cluster: &ClusterState<'_, Multicast>,
    violations: &mut Violations,
) {
    let Some(period) = stable_period(cluster) else {
        server.awaited = None;
        return;
    };
    match &server.awaited {
        Some((awaited, since)) if !server.counts.covers(awaited) => {
            let since = last_start.max(*since);
            if is_late(cluster.now, period, since, deadline(cluster.config, period)) {
                let place = awaited.total().into();
                violations.report(property::ALL_DELIVER, place, changed, None);
            }
        }
        _ => {
            let mut all = VersionVector::default();
            cluster.storages.iter().for_each(|storage| all.merge(&storage.disk.received));
            server.awaited = Some((all, cluster.now));
        }
    }
}

/// A server asks each of the others in turn. First the message may be missing, then a proposal, and
/// then its place.
fn deadline(config: &Config, period: StablePeriod) -> Span {
    const STEPS: u64 = 3;
    let turns = u64::from(config.servers) + 1;
    Span(STEPS * (turns * config.compare.0 + 4 * period.max_delay.0))
}
