//! What must hold, checked whenever a node has changed. Three of the four properties are those of
//! all replicated data: see `replica_checker.rs`, beside this folder.

use super::Chain;
use super::node_state::{Node, Server};
use super::protocol_info::property;
use crate::shared::kv::kv_store::Command;
use crate::shared::replication::replica_checker;
use crate::shared::replication::replica_group::ClientAnswer;
use faultline_kernel::{ClusterState, NodeId, PropertyChecker, RequestId, Violations};

/// What the checker remembers.
pub use crate::shared::replication::replica_checker::CheckerState;

impl PropertyChecker<Chain> for CheckerState {
    const WATCHES_CLIENTS: bool = true;

    fn on_request(&mut self, id: RequestId, request: &Command) {
        self.begin_request(id, *request);
    }

    fn on_answer(
        &mut self,
        server: NodeId,
        answer: (RequestId, &ClientAnswer),
        cluster: &ClusterState<'_, Chain>,
        violations: &mut Violations,
    ) {
        self.check_answer(server, answer, cluster, violations);
    }

    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, Chain>,
        violations: &mut Violations,
    ) {
        replica_checker::check(self, changed, cluster, violations);
        let server = |id: NodeId| {
            let server = cluster.node(id).and_then(Node::server);
            server.filter(|server| server.is_ready())
        };
        let Some(one) = server(changed) else { return };
        let [before, after] = one.neighbours().map(|neighbour| neighbour.and_then(server));
        let pairs = [(before, Some(one)), (Some(one), after)];
        for (front, back) in pairs.into_iter().filter_map(|(front, back)| front.zip(back)) {
            let view = |server: &Server| server.replica.durable.view.number;
            if view(front) == view(back) && !is_prefix(back, front) {
                let number = back.replica.durable.log.len();
                violations.report(property::PREFIX, number, front.id, Some(back.id));
            }
        }
    }
}

/// Whether the first server has no updates but the first ones of the other. If their last common
/// update is the same, those before it are, too.
fn is_prefix(short: &Server, long: &Server) -> bool {
    let (short, long) = (&short.replica.durable.log, &long.replica.durable.log);
    short.len() <= long.len() && short.get(short.len()) == long.get(short.len())
}
