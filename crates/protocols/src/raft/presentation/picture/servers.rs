//! What the views ask about the servers at this moment.

use super::Moment;
use crate::raft::quorum::{ServerSet, majority};
use crate::raft::{Configuration, Log, Node, Role};
use faultline_kernel::NodeId;

/// A server that is up.
#[derive(Clone, Copy)]
pub(super) struct Server<'a> {
    pub(super) id: NodeId,
    pub(super) node: &'a Node,
}

impl Server<'_> {
    pub(super) fn leads(self) -> bool {
        self.node.leader_state().is_some()
    }

    /// Leaders rank highest, and then the servers whose logs are most up to date.
    pub(super) fn rank(self) -> (bool, u32, u64) {
        (self.leads(), self.node.log.last_term(), self.node.log.last_index())
    }

    pub(super) fn is_candidate(self) -> bool {
        matches!(self.node.role, Role::Candidate(_))
    }

    /// The servers whose disks have this server's entry at an index.
    pub(super) fn holders(self, moment: &Moment<'_>, index: u64) -> ServerSet {
        let term = self.node.log.term_at(index).unwrap_or(0);
        let all = moment.members.iter().map(|member| member.id);
        all.filter(|server| is_saved(moment, *server, index, term)).collect()
    }

    /// Those of them that it counts: a leader counts an entry of its own term as it is confirmed.
    pub(super) fn counted(self, moment: &Moment<'_>, index: u64) -> ServerSet {
        let leader = self.node.leader_state().filter(|_| self.is_of_own_term(index));
        let is_known = |server: &NodeId| {
            *server == self.id
                || leader.is_none_or(|leader| leader.peers[server.index()].match_index >= index)
        };
        self.holders(moment, index).iter().filter(is_known).collect()
    }

    pub(super) fn is_of_own_term(self, index: u64) -> bool {
        self.node.log.term_at(index) == Some(self.node.current_term)
    }
}

pub(super) fn running<'a>(moment: &Moment<'a>) -> impl Iterator<Item = Server<'a>> {
    moment.nodes().filter_map(|(member, node, _)| Some(Server { id: member.id, node: node? }))
}

/// The latest leader, or else the running server whose log is most up to date.
pub(super) fn foremost<'a>(moment: &Moment<'a>) -> Option<Server<'a>> {
    running(moment).max_by_key(|server| server.rank())
}

/// The latest leader.
pub(super) fn leader<'a>(moment: &Moment<'a>) -> Option<Server<'a>> {
    foremost(moment).filter(|server| server.leads())
}

/// The configuration of the foremost server.
pub(super) fn in_force(moment: &Moment<'_>) -> Configuration {
    let first = Configuration::of_first(moment.config.group);
    foremost(moment).map_or(first, |server| server.node.configuration())
}

/// The log of a server: in its memory, or on its disk while it is down.
pub(super) fn log_of<'a>(moment: &Moment<'a>, server: NodeId) -> &'a Log {
    let storage = &moment.storages[server.index()];
    storage.node.as_ref().map_or(&storage.disk.log, |node| &node.log)
}

pub(super) fn logs<'a>(moment: &Moment<'a>) -> impl Iterator<Item = &'a Log> {
    moment.members.iter().map(|member| log_of(moment, member.id))
}

/// The highest index that a running server knows to be committed.
pub(super) fn committed(moment: &Moment<'_>) -> u64 {
    running(moment).map(|server| server.node.commit_index).max().unwrap_or(0)
}

/// Whether a server's disk has the entry of this term at an index, or a snapshot in its place.
pub(super) fn is_saved(moment: &Moment<'_>, server: NodeId, index: u64, term: u32) -> bool {
    let log = &moment.storages[server.index()].disk.log;
    index <= log.before().index || log.term_at(index) == Some(term)
}

pub(super) fn is_majority(list: ServerSet, these: ServerSet) -> bool {
    list.intersection(these).count() >= majority(list.count())
}
