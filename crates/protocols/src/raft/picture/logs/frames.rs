//! Frames around the copies that each leader counts: of the last entry that it has committed, and
//! of the one that it commits next.

use super::super::super::ReadMode;
use super::super::servers::{Server, is_majority, running};
use super::super::{Moment, log_grid, past, share};
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Column, Grid, Tint};

/// With `is_brief` there are areas that count too, so a frame needs little more than its number.
pub(super) fn add(moment: &Moment<'_>, grid: &mut Grid, committed: u64, is_brief: bool) {
    let leaders = || running(moment).filter(|server| server.leads());
    // The commit line stays only while no leader knows where it is.
    let is_known = leaders().any(|leader| leader.node.commit_index >= committed);
    let are_open_counted = !is_brief || super::joins_slowly(moment.config);
    for (index, column) in log_grid::indexes(moment).zip(&mut grid.columns) {
        column.line_after.take_if(|_| is_known);
        for leader in leaders().filter(|_| is_known || index > committed) {
            let list = leader.node.configuration();
            let is_last_commit = index == committed
                && index == leader.node.commit_index
                && (is_brief || is_of_interest(moment, leader, index))
                && list == leader.node.configuration_at(index);
            let is_next = are_open_counted && next_to_commit(moment, leader) == Some(index);
            // Of two leaders' entries at one index, a write matters more.
            let is_free = column.quorum.is_none() || is_write(leader, index);
            if (is_last_commit || is_next) && is_free && !list.is_joint() {
                frame(moment, column, leader, index, is_brief);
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

/// A committed entry that is no write gives way to the entries that follow it.
fn is_of_interest(moment: &Moment<'_>, leader: Server<'_>, index: u64) -> bool {
    is_write(leader, index)
        || index == leader.node.log.last_index()
        || has_just_committed(moment, leader)
}

fn has_just_committed(moment: &Moment<'_>, leader: Server<'_>) -> bool {
    let commit = past::last_note(moment, leader.id, &past::COMMITS);
    commit.is_some_and(|commit| moment.now.since(commit.time).0 < moment.config.heartbeat.0 / 2)
}

fn frame(moment: &Moment<'_>, column: &mut Column, leader: Server<'_>, index: u64, is_brief: bool) {
    let voters = leader.node.configuration().voters;
    let counted = leader.counted(moment, index).intersection(voters);
    let has_unconfirmed = counted != leader.holders(moment, index).intersection(voters);
    let is_enough = is_majority(voters, counted);
    let is_committed = index <= leader.node.commit_index;
    let has_rival = running(moment).any(|other| other.leads() && other.id != leader.id);
    let id = match (is_committed, is_enough) {
        (true, _) if !is_brief && has_just_committed(moment, leader) => "share-committed",
        _ if has_unconfirmed => "share-confirmed",
        (false, true) if !leader.is_of_own_term(index) => "share-of-old-term",
        (false, false) if has_rival => "share-too-few",
        _ => "share",
    };
    let rows = counted.iter().map(NodeId::index).collect();
    column.quorum = Some((rows, share(id, counted.count(), voters.count())));
    column.is_quorum_open = !is_committed;
    let is_safe = is_committed && is_enough && leader.is_of_own_term(index);
    column.quorum_tint = if is_safe { Tint::Good } else { Tint::Warning };
}
