//! What must hold, checked whenever a node has changed. Three of the four properties are those of
//! all replicated data: see `replica_checker.rs`, beside this folder.

use super::PrimaryBackup;
use super::protocol_info::property;
use crate::shared::kv::kv_store::Command;
use crate::shared::replication::replica_checker;
use crate::shared::replication::replica_group::ClientAnswer;
use faultline_kernel::{ClusterState, NodeId, PropertyChecker, RequestId, Violations};

/// What the checker remembers.
pub use crate::shared::replication::replica_checker::CheckerState;

impl PropertyChecker<PrimaryBackup> for CheckerState {
    const WATCHES_CLIENTS: bool = true;

    fn on_request(&mut self, id: RequestId, request: &Command) {
        self.begin_request(id, *request);
    }

    fn on_answer(
        &mut self,
        server: NodeId,
        answer: (RequestId, &ClientAnswer),
        cluster: &ClusterState<'_, PrimaryBackup>,
        violations: &mut Violations,
    ) {
        if let Some(found) = self.check_answer(server, answer, cluster, violations) {
            violations.report(property::ONE_PRIMARY, found.number, server, Some(found.other));
        }
    }

    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, PrimaryBackup>,
        violations: &mut Violations,
    ) {
        replica_checker::check(self, changed, cluster, violations);
    }
}
