//! The graph: each server with its role and its election timer, in the colour of its ballot. All
//! views start from it.

use super::super::show;
use super::{Moment, cards, logs, traffic};
use crate::multipaxos::Disk;
use crate::multipaxos::node_state::{Node, Role};
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_picture::{ballot_phrase, side_count};
use crate::shared::presentation::picture_parts::labelled;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Cell, Column, Content, Figure, FigurePlace, Graph, Grid, Illustration, Participation,
    Phrase, Row, Sign, Tint, Trail,
};

/// How many of the last slots a strip or the table has.
const SLOTS_MAX: u64 = 8;
/// More servers have no space beside a table, so it is not built.
const TABLE_SERVERS_MAX: usize = 12;
/// The table's share of the stage, in percent.
const TABLE_SHARE: u8 = 34;

/// The servers with their logs: as strips, and as a table where the stage has space for it.
pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let mut picture = of_servers(moment, 1);
    for (member, card) in moment.members.iter().zip(&mut picture.cards) {
        card.rows.insert(0, strip(moment, member.id));
    }
    let config = moment.config;
    let (promises, votes) = (config.phase1_quorum.enough, config.phase2_quorum.enough);
    if promises != votes {
        let sizes = Phrase::new("quorum-sizes").with("promises", promises).with("votes", votes);
        picture.tally = Some((sizes.with("acceptors", config.servers), Tint::Plain));
    }
    let has_table = moment.members.len() <= TABLE_SERVERS_MAX;
    if has_table {
        picture.figure = Some(Figure::Grid(table(moment)));
        picture.figure_place = FigurePlace::Right(TABLE_SHARE);
    }
    if let Some(graph) = &mut picture.graph {
        graph.key = logs::key(moment, "is-chosen");
        (graph.figure_has_logs, graph.has_indexed_logs) = (has_table, true);
    }
    traffic::add_counts(moment, &mut picture);
    picture
}

/// The servers, with lines for so many rows below their roles.
pub(super) fn of_servers(moment: &Moment<'_>, rows: u8) -> Illustration {
    let mut picture = Illustration {
        cards: moment.nodes().map(|(it, node, disk)| card(moment, it.id, node, disk)).collect(),
        ..Illustration::default()
    };
    let to_leader =
        moment.nodes().filter_map(|(member, node, _)| Some(Trail::line(node?.leader?, member.id)));
    picture.trails = Some(to_leader.filter(|line| line.from != line.to).collect());
    picture.hue_field = Some("ballot");

    let quorums = [moment.config.phase1_quorum, moment.config.phase2_quorum];
    let leaders = moment.nodes().filter_map(|(member, node, _)| node?.leading().map(|_| member.id));
    let mut graph = Graph::of_discs(1 + rows);
    graph.count = side_count(&moment.node_ids(), quorums, leaders);
    graph.ring = Some(Phrase::new("election-timer"));
    graph.routine = Some(Phrase::new("heartbeat"));
    picture.graph = Some(graph);
    traffic::add(moment, &mut picture);
    picture
}

fn card(moment: &Moment<'_>, me: NodeId, node: Option<&Node>, disk: &Disk) -> Card {
    let is_leader = node.and_then(Node::leading).is_some();
    let mut card = Card::new(if is_leader { Sign::CROWN } else { Sign::SERVER }, None);
    card.is_filled = is_leader;
    if node.is_some_and(|node| matches!(node.role, Role::Candidate(_))) {
        card.participation = Participation::Candidate;
    }
    let promised = node.map_or(disk.promised, |node| node.promised);
    if promised != Ballot::NONE {
        card.tint = Some(Tint::Hue(promised.0));
        card.chip = Some((ballot_phrase(promised), Tint::Plain));
    }
    card.rows = node.map(|node| rows(moment, me, node)).unwrap_or_default();
    card
}

fn rows(moment: &Moment<'_>, me: NodeId, node: &Node) -> Vec<Row> {
    let mut rows = Vec::new();
    let votes = show::vote_count(node, moment.config).map(Content::Votes).unwrap_or_default();
    let lease = moment.config.lease.map(|_| cards::lease(moment, me));
    if node.leading().is_some() {
        rows.push(Row::memory("accepted", votes));
        rows.extend(lease);
    } else {
        rows.extend([
            Row::memory("promises", votes),
            Row::memory("election-timer", Content::Timer),
        ]);
        rows.extend(lease.map(Row::detail));
    }
    rows
}

/// The last slots. One cell stands for all that are in the snapshot.
fn strip(moment: &Moment<'_>, me: NodeId) -> Row {
    let (node, disk) = (moment.memory(me), &moment.storages[me.index()].disk);
    let log = logs::of(node, disk);
    let hidden = log.last().saturating_sub(SLOTS_MAX).max(log.collected().saturating_sub(1));
    let cells = (hidden + 1..=log.last()).filter_map(|slot| cell(node, disk, slot)).collect();
    Row::disk("log", Content::Log(cells, hidden)).showing(&["chosen-slots"])
}

fn table(moment: &Moment<'_>) -> Grid {
    let mut grid = Grid::new(Phrase::new("logs"), &moment.node_ids());
    grid.key = logs::key(moment, "is-chosen");
    grid.slots = logs::EMPTY_SLOTS;
    let last = logs::last_slot(moment);
    for slot in last.saturating_sub(SLOTS_MAX) + 1..=last {
        let cells = moment.nodes().map(|(_, node, disk)| cell(node, disk, slot));
        grid.columns.push(Column::new(Phrase::of(slot), cells.collect()));
    }
    grid
}

/// A command in the colour of its ballot, or a part of the snapshot.
fn cell(node: Option<&Node>, disk: &Disk, slot: u64) -> Option<Cell> {
    let log = logs::of(node, disk);
    if slot == log.collected() {
        return Some(labelled("snapshot", Tint::Plain, true));
    }
    let mut cell = logs::cell(node, disk, slot)?;
    if slot < log.collected() {
        cell.tint = Tint::Plain;
    } else if let Some(vote) = log.vote(slot) {
        cell.tint = Tint::Hue(vote.ballot.0);
        cell.is_requested = !cell.is_narrow && node.and_then(Node::leading).is_some();
    }
    Some(cell)
}
