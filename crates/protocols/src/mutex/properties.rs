//! What must hold at every moment, checked whenever a node has changed.
//!
//! The algorithms were written for networks that lose nothing and nodes that never fail. Here they
//! also have to withstand lost messages and crashes: at no time may that let two nodes in, and soon
//! after the last fault all that wait must get in.
//!
//! The disks with which a run begins are taken to be right.

use super::config::{Algorithm, Config};
use super::protocol_info::property;
use super::{Mutex, Timestamp};
use crate::shared::declare::progress_deadlines::{is_late, stable_period};
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::{
    ClusterState, NodeId, PropertyChecker, Span, StablePeriod, Time, Violations,
};

/// What the checker remembers: each node as it was when it was last checked.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct CheckerState {
    observed: Vec<ObservedNode>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
struct ObservedNode {
    inside: bool,
    /// The request with which it waits, and since when.
    waits: Option<(Timestamp, Time)>,
}

impl PropertyChecker<Mutex> for CheckerState {
    const EQUALS: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, Mutex>,
        violations: &mut Violations,
    ) {
        self.observed.resize(cluster.storages.len(), ObservedNode::default());
        let observed = &mut self.observed[changed.index()];
        let own = cluster.node(changed).and_then(|node| node.own.as_ref());
        let was_inside =
            core::mem::replace(&mut observed.inside, own.is_some_and(|own| own.inside));
        let known = observed.waits;
        observed.waits = own.filter(|own| !own.inside).map(|own| {
            let since = known.filter(|(request, _)| *request == own.at).map(|(_, since)| since);
            (own.at, since.unwrap_or(cluster.now))
        });
        if let Some((request, since)) = observed.waits {
            check_deadline(request, since, cluster, violations);
        }
        if let Some(own) = own.filter(|own| own.inside && !was_inside) {
            check_entry(own.at, cluster, violations);
        }
    }
}

/// A node has entered: no other is inside, and if the order is promised, none has an earlier
/// request.
fn check_entry(request: Timestamp, cluster: &ClusterState<'_, Mutex>, violations: &mut Violations) {
    let Config { algorithm, nodes: count, .. } = *cluster.config;
    let ordered = matches!(algorithm, Algorithm::Lamport | Algorithm::RicartAgrawala);
    for other in nodes(0..count).filter(|other| *other != request.node) {
        let Some(own) = cluster.node(other).and_then(|node| node.own.as_ref()) else { continue };
        if own.inside {
            violations.report(property::ONE_AT_A_TIME, request.clock, request.node, Some(other));
        }
        if ordered && own.at < request {
            violations.report(property::IN_ORDER, request.clock, request.node, Some(other));
        }
    }
}

fn check_deadline(
    request: Timestamp,
    since: Time,
    cluster: &ClusterState<'_, Mutex>,
    violations: &mut Violations,
) {
    let Some(stable_period) = stable_period(cluster) else { return };
    if is_late(cluster.now, stable_period, since, deadline(cluster.config, stable_period)) {
        violations.report(property::ENTERS_IN_TIME, request.clock, request.node, None);
    }
}

/// Each of the other nodes may go first, once. What a fault has destroyed is repaired after a few
/// retries: of the request, then of the grant that it waits for.
fn deadline(config: &Config, stable_period: StablePeriod) -> Span {
    const RETRIES: u64 = 3;
    const MESSAGES_PER_ENTRY: u64 = 5;
    let entry = config.stay.0 + MESSAGES_PER_ENTRY * stable_period.max_delay.0;
    Span(RETRIES * config.retry.0 + u64::from(config.nodes) * entry)
}

#[cfg(test)]
mod tests {
    use super::super::test_helpers::{COORDINATOR, LAMPORT, TestNode};
    use super::*;
    use faultline_kernel::{Connectivity, NodeStorage, ProtocolConfig};

    /// Two nodes with requests of these clocks, of which the second one enters. Returns what
    /// breaks.
    fn violated(algorithm: u64, clocks: [u64; 2], first_inside: bool) -> Vec<u8> {
        let mut pair = [0, 1].map(|me| TestNode::new(me, algorithm));
        for (one, clock) in pair.iter_mut().zip(clocks) {
            one.node.durable.clock = clock - 1;
            one.ask();
        }
        let config = pair[0].cx.config.clone();
        let members = config.members();
        let [first, second] = pair.map(|one| one.node);
        let storage =
            |node| NodeStorage::<Mutex> { node: Some(node), disk: super::super::Disk::default() };
        let mut storages = [first, second, super::super::Node::default()].map(storage);
        let mut state = CheckerState::default();
        let mut violations = Violations::default();
        for (node, inside) in [(NodeId(0), first_inside), (NodeId(1), true)] {
            let own = storages[node.index()].node.as_mut().and_then(|node| node.own.as_mut());
            own.expect("it has a request").inside = inside;
            let cluster = ClusterState {
                config: &config,
                members: &members,
                storages: &storages,
                now: Time::ZERO,
                stable_period: None,
                faults: Connectivity::NONE,
            };
            state.check(node, &cluster, &mut violations);
        }
        violations.take().iter().map(|violation| violation.property).collect()
    }

    #[test]
    fn two_nodes_inside_at_once_are_a_violation_and_so_is_a_request_that_was_passed_over() {
        let both = [property::ONE_AT_A_TIME, property::IN_ORDER];
        assert_eq!(violated(COORDINATOR, [1, 2], true), [property::ONE_AT_A_TIME]);
        assert_eq!(violated(LAMPORT, [1, 2], true), both);
        assert_eq!(violated(LAMPORT, [1, 2], false), [property::IN_ORDER]);
        assert_eq!(violated(LAMPORT, [2, 2], false), [property::IN_ORDER], "the node decides");
        assert_eq!(violated(LAMPORT, [3, 2], false), []);
        assert_eq!(violated(COORDINATOR, [1, 2], false), [], "it does not promise the order");
    }
}
