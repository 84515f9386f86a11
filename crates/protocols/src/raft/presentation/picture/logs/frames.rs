//! Frames around the copies that each leader counts: of the last entry that it has committed, and
//! of the one that it commits next.

use super::Topic;
use crate::raft::ReadMode;
use crate::raft::presentation::picture::servers::{Server, is_majority, running};
use crate::raft::presentation::picture::{Moment, log_grid, past, share};
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Column, Grid, Phrase, Tint};

pub(super) fn add(moment: &Moment<'_>, grid: &mut Grid, committed: u64, topic: Topic) {
    let leaders = || running(moment).filter(|server| server.leads());
    // Where terms or voters take up space, the commit line stays only while no leader knows of it.
    let is_known = leaders().any(|leader| leader.node.commit_index >= committed);
    let has_line = !is_known || topic == Topic::Values;
    grid.columns.iter_mut().filter(|_| !has_line).for_each(|column| column.line_after = None);
    for leader in leaders() {
        let list = leader.node.configuration();
        let copies = |index| leader.holders(moment, index).count();
        let is_news = has_just_committed(moment, leader);
        // The areas of the voters count what is open, and a new commit goes before a single copy.
        let next = next_to_commit(moment, leader).filter(|index| {
            topic != Topic::Voters
                && (is_known || *index > committed)
                && (copies(*index) > 1 || !is_news)
        });
        // Beside an open write, a committed one shows that a majority is enough.
        let is_contrast = topic == Topic::Values && copies(committed) < list.voters.count();
        let is_own = leader.node.commit_index == committed
            && list == leader.node.configuration_at(committed);
        let last = (is_own && (next.is_none() || is_contrast || is_news)).then_some(committed);
        // A verdict needs the space of two counts, and beside areas it would only repeat theirs.
        let has_space = is_news || last.is_none() || (!is_contrast && grid.columns.len() <= 3);
        let has_verdict = topic == Topic::Terms || (topic == Topic::Values && has_space);
        for (index, column) in log_grid::indexes(moment).zip(&mut grid.columns) {
            // Of two leaders' entries at one index, a write matters more.
            let is_free = column.quorum.is_none() || is_write(leader, index);
            if [last, next].contains(&Some(index)) && is_free && !list.is_joint() {
                frame(moment, column, leader, index, has_verdict);
            }
        }
    }
}

/// The entry that a leader waits for: its first one while that holds up reads or is being copied,
/// or else its next write, or else its last entry.
pub(super) fn next_to_commit(moment: &Moment<'_>, server: Server<'_>) -> Option<u64> {
    let open = server.node.commit_index + 1..=server.node.log.last_index();
    let start = server.node.leader_state()?.term_start_index;
    let holds_up = moment.config.read_mode == ReadMode::Index;
    if open.contains(&start) && (holds_up || server.holders(moment, start).count() > 1) {
        return Some(start);
    }
    let mut nearest = open.clone().take(log_grid::INDEXES_MAX as usize);
    nearest.find(|index| is_write(server, *index)).or(open.max())
}

fn is_write(server: Server<'_>, index: u64) -> bool {
    server.node.log.entry(index).is_some_and(|entry| entry.command.written_key().is_some())
}

fn has_just_committed(moment: &Moment<'_>, leader: Server<'_>) -> bool {
    let commit = past::last_note(moment, leader.id, &past::COMMITS);
    commit.is_some_and(|commit| moment.now.since(commit.time).0 < moment.config.heartbeat.0 / 2)
}

fn frame(
    moment: &Moment<'_>,
    column: &mut Column,
    leader: Server<'_>,
    index: u64,
    has_verdict: bool,
) {
    let voters = leader.node.configuration().voters;
    let counted = leader.counted(moment, index).intersection(voters);
    let has_unconfirmed = counted != leader.holders(moment, index).intersection(voters);
    let is_enough = is_majority(voters, counted);
    let is_committed = index <= leader.node.commit_index;
    let id = match (is_committed, is_enough) {
        (true, _) if has_verdict => "share-committed",
        _ if has_unconfirmed => "share-confirmed",
        (false, true) if !leader.is_of_own_term(index) => "share-of-old-term",
        (false, false) if has_verdict => "share-too-few",
        _ => "share",
    };
    let rows = counted.iter().map(NodeId::index).collect();
    column.quorum = Some((rows, share(id, counted.count(), voters.count())));
    // The count displaces the words of the commit line, which stays only before an open entry.
    let has_line = column.line_after.is_some() && index < leader.node.log.last_index();
    column.line_after = has_line.then(Phrase::default);
    column.is_quorum_open = !is_committed;
    let is_safe = is_committed && is_enough && leader.is_of_own_term(index);
    column.quorum_tint = if is_safe { Tint::Good } else { Tint::Warning };
}
