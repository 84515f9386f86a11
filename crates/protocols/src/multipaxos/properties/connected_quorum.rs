//! Progress in spite of constant faults: while a quorum of servers can all reach one another, one
//! of them has to lead it, whatever links are cut elsewhere.
//!
//! This is demanded only with leases. Without them a server that reaches just a part of the quorum
//! may preempt its leader again and again.

use super::liveness::election_deadline;
use super::property;
use crate::multipaxos::{Config, MultiPaxos, lease};
use crate::shared::consensus::quorum::Acceptors;
use crate::shared::declare::progress_deadlines::is_late;
use faultline_kernel::{ClusterState, NodeId, Time, Violations};

/// What the checker remembers.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct LastQuorumLeader {
    /// When there was last a leader that could exchange messages with a quorum.
    last_seen: Time,
}

impl LastQuorumLeader {
    /// Checks the cluster after a step of the server `changed`.
    pub(super) fn check(
        &mut self,
        leaders: Acceptors,
        changed: NodeId,
        cluster: &ClusterState<'_, MultiPaxos>,
        violations: &mut Violations,
    ) {
        let Some(stable_period) = cluster.faults.unchanged else { return };
        let Some(patience) = lease::patience(cluster.config) else { return };
        let leads_quorum = |leader: NodeId| {
            let followers =
                servers(cluster.config).filter(|other| cluster.connected(leader, *other));
            let group: Acceptors = followers.chain([leader]).collect();
            group.count() >= quorum(cluster.config)
        };
        if leaders.iter().any(leads_quorum) {
            self.last_seen = cluster.now;
            return;
        }
        let deadline = election_deadline(cluster.config, stable_period);
        if deadline.is_some_and(|deadline| {
            is_late(cluster.now, stable_period, self.last_seen, deadline + patience)
        }) && has_connected_quorum(cluster)
        {
            violations.report(property::LED_IN_TIME, 0, changed, None);
        }
    }
}

fn servers(config: &Config) -> impl Iterator<Item = NodeId> + use<> {
    (0..config.servers).map(NodeId)
}

/// How many servers are a quorum for both phases.
fn quorum(config: &Config) -> u32 {
    config.phase1_quorum.enough.max(config.phase2_quorum.enough)
}

/// Whether a quorum of servers can all reach one another. It is searched for from each server, by
/// adding every server that all found so far can reach; so in large clusters one may be missed.
fn has_connected_quorum(cluster: &ClusterState<'_, MultiPaxos>) -> bool {
    servers(cluster.config).any(|first| {
        let mut group = Acceptors::from_iter([first]);
        for other in servers(cluster.config).filter(|other| *other != first) {
            if group.iter().all(|member| cluster.connected(member, other)) {
                group.insert(other);
            }
        }
        group.count() >= quorum(cluster.config)
    })
}
