//! Servers that are not shown: spares that have yet to join, and servers that were removed.

use crate::raft::quorum::ServerSet;
use crate::raft::{Configuration, Raft};
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::Illustrated;

/// Whether a server is outside the cluster. A removed server that still runs can disturb the
/// others, so it stays in sight. A scenario without spares shows all its servers.
pub(crate) fn is_absent(moment: &Illustrated<'_, Raft>, node: NodeId) -> bool {
    let has_place = |it: Configuration| it.voters.union(it.learners).contains(node);
    let servers = moment.nodes().filter_map(|(_, server, _)| server);
    let mut leaders = servers.filter(|server| server.leader_state().is_some());
    moment.config.spares > 0
        && moment.memory(node).is_none_or(|server| server.current_term == 0)
        && !has_place(newest_configuration(moment))
        && !leaders.any(|leader| has_place(leader.configuration()))
}

pub(crate) fn absent_nodes(moment: &Illustrated<'_, Raft>) -> Vec<NodeId> {
    let servers = ServerSet::first(moment.config.servers).iter();
    servers.filter(|server| is_absent(moment, *server)).collect()
}

/// The configuration of the server whose log is most up to date (§5.4.1).
pub(super) fn newest_configuration(moment: &Illustrated<'_, Raft>) -> Configuration {
    let newest = moment.nodes().max_by_key(|(_, server, disk)| {
        let log = server.map_or(&disk.log, |server| &server.log);
        (log.last_term(), log.last_index(), server.is_some())
    });
    match newest.expect("there is at least one server") {
        (_, Some(server), _) => server.configuration(),
        (_, None, disk) => disk.configurations(moment.config).pop().unwrap_or_default().1,
    }
}
