//! What must hold, checked whenever a node has changed. Three of the four properties are those of
//! all replicated data: see `replica_checker.rs`, beside this folder.

use super::PrimaryBackup;
use super::node_state::{Node, Server};
use super::protocol_info::property;
use crate::shared::replication::replica_checker;
use faultline_kernel::{ClusterState, NodeId, PropertyChecker, Violations};

/// What the checker remembers.
pub use crate::shared::replication::replica_checker::CheckerState;

impl PropertyChecker<PrimaryBackup> for CheckerState {
    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, PrimaryBackup>,
        violations: &mut Violations,
    ) {
        replica_checker::check(self, changed, cluster, violations);
        let primary = |server: NodeId| {
            let server = cluster.node(server).and_then(Node::server);
            server.filter(|server| server.primary.is_some())
        };
        let Some(one) = primary(changed) else { return };
        for other_id in cluster.config.group.servers().filter(|other| *other != changed) {
            let Some(number) = primary(other_id).and_then(|other| contradiction(one, other)) else {
                continue;
            };
            violations.report(property::ONE_PRIMARY, number, changed, Some(other_id));
        }
    }
}

/// Two servers may both believe that they are the primary. But they must not both confirm updates
/// under the same number. If their logs differ somewhere, they differ from there on.
fn contradiction(one: &Server, other: &Server) -> Option<u64> {
    let number = one.replica.told.update.min(other.replica.told.update);
    let update = |server: &Server| server.replica.durable.log.get(number);
    (update(one) != update(other)).then_some(number)
}
