//! The picture: each server with its ballot, votes and lease, and all logs aligned by slot. Where
//! servers may duel, lanes show whose ballot ends whose.

use super::log::{Log, Vote};
use super::node_state::{Node, Role};
use super::protocol_info::note;
use super::{Config, Disk, MultiPaxos, lease, show};
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_picture::ballot_phrase;
use crate::shared::declare::state_bars::state_bars;
use crate::shared::kv::kv_picture;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Column, Content, Figure, FigurePlace, Grid, Illustrated, Illustration, LaneEvent,
    Lanes, Phrase, Row, Sign, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How many of the last slots the grid has, and how many a card; no stage has space for more.
const SLOTS_MAX: u64 = 24;
const CARD_SLOTS_MAX: u64 = 6;

pub(super) fn illustrate(moment: &Illustrated<'_, MultiPaxos>) -> Illustration {
    let mut picture = Illustration::default();
    for ((_, node, disk), clock) in moment.nodes().zip(moment.clocks) {
        picture.cards.push(card(moment.config, node, disk, *clock));
    }
    picture.hue_field = Some("ballot");
    let nodes: Vec<NodeId> = moment.members.iter().map(|member| member.id).collect();
    if moment.config.insist {
        picture.figure = Some(Figure::Lanes(attempts(moment, nodes)));
        picture.figure_place = FigurePlace::Below(42);
    } else {
        picture.figure = Some(Figure::Grid(logs(moment, &nodes)));
    }
    picture
}

fn card(config: &Config, node: Option<&Node>, disk: &Disk, clock: Time) -> Card {
    let is_leader = node.is_some_and(|node| node.leading().is_some());
    let mut card = Card::new(if is_leader { Sign::CROWN } else { Sign::SERVER }, None);
    let promised = node.map_or(disk.promised, |node| node.promised);
    card.chip =
        (promised != Ballot::NONE).then(|| (ballot_phrase(promised), Tint::Hue(promised.0)));
    let (log, leader) = (log_of(node, disk), node.and_then(|node| node.leader));
    let votes = node.and_then(|node| show::vote_count(node, config)).map(Content::Votes);
    let first = match node.map(|node| &node.role) {
        Some(Role::Candidate(_)) => Row::memory("promises", votes.unwrap_or_default()),
        Some(Role::Leader(_)) => Row::memory("accepted", votes.unwrap_or_default()),
        _ => Row::memory("follows", leader.map(Phrase::of).map(Content::plain).unwrap_or_default()),
    };
    let second = match (config.lease, is_leader, log.chosen()) {
        _ if config.insist => {
            let hidden = log.last().saturating_sub(CARD_SLOTS_MAX).max(log.collected());
            let cells = (hidden + 1..=log.last()).filter_map(|slot| cell(node, log, slot));
            Row::disk("log", Content::Log(cells.collect(), hidden))
        }
        (Some(_), ..) => lease_row(config, node, clock),
        (None, false, _) => Row::memory("timeout", Content::Timer),
        (None, true, 0) => Row::disk("chosen", Content::Nothing),
        (None, true, slot) => {
            Row::disk("chosen", Content::plain(Phrase::new("slot").with("slot", slot)))
        }
    };
    card.rows = Vec::from([first, second]);
    card
}

/// How long the leader may still count on its lease, or another server is bound by the one that it
/// granted. Each goes by its own clock.
fn lease_row(config: &Config, node: Option<&Node>, clock: Time) -> Row {
    let (label, until) = match node {
        Some(node) if node.leading().is_some() => ("own-lease", lease::valid_until(node, config)),
        _ => ("granted", node.and_then(|node| node.granted_lease).map(|lease| lease.until)),
    };
    match until.map(|until| until.since(clock)) {
        None => Row::memory(label, Content::Nothing),
        Some(Span::ZERO) => {
            Row::memory(label, Content::Words(Phrase::new("expired"), Tint::Warning))
        }
        Some(left) => Row::memory(label, Content::Words(Phrase::of(left), Tint::Good)),
    }
}

fn log_of<'a>(node: Option<&'a Node>, disk: &'a Disk) -> &'a Log {
    node.map_or(&disk.log, |node| &node.log)
}

fn logs(moment: &Illustrated<'_, MultiPaxos>, nodes: &[NodeId]) -> Grid {
    let logs = || moment.nodes().map(|(_, node, disk)| (node, log_of(node, disk)));
    let last = logs().map(|(_, log)| log.last()).max().unwrap_or(0);
    let chosen = logs().map(|(_, log)| log.chosen()).max().unwrap_or(0);
    let mut grid = Grid::new(Phrase::new("logs"), nodes).with_key("is-chosen", "not-chosen");
    grid.slots = 4;
    for slot in last.saturating_sub(SLOTS_MAX) + 1..=last {
        let cells = logs().map(|(node, log)| cell(node, log, slot)).collect();
        let mut column = Column::new(Phrase::of(slot), cells);
        column.line_after = (slot == chosen).then(|| Phrase::new("is-chosen"));
        column.quorum = quorum(moment, slot).filter(|_| slot > chosen);
        grid.columns.push(column);
    }
    let values = |(node, _): (Option<&Node>, _)| -> Vec<Phrase> {
        let variables = node.into_iter().flat_map(|node| kv_picture::variables(&node.store));
        variables.map(|cell| cell.text).collect()
    };
    let results: Vec<_> = logs().map(values).collect();
    if results.iter().any(|values| !values.is_empty()) {
        grid.results = Some((Phrase::new("values"), results));
    }
    grid
}

/// The servers whose disks have chosen the command of a slot, whether or not any of them knows it.
fn quorum(moment: &Illustrated<'_, MultiPaxos>, slot: u64) -> Option<(Vec<usize>, Phrase)> {
    let votes: Vec<Option<Vote>> = moment.nodes().map(|(.., disk)| disk.log.vote(slot)).collect();
    let rows_with = |vote| (0..votes.len()).filter(|row| votes[*row] == Some(vote)).collect();
    let enough = moment.config.phase2_quorum.enough as usize;
    let mut groups = votes.iter().flatten().copied().map(rows_with);
    let rows = groups.find(|rows: &Vec<usize>| rows.len() >= enough)?;
    Some((rows, Phrase::new("is-chosen")))
}

fn cell(node: Option<&Node>, log: &Log, slot: u64) -> Option<Cell> {
    if slot <= log.collected() {
        return Some(Cell::new(Phrase::new("in-snapshot"), Tint::Plain, true));
    }
    let Some(vote) = log.vote(slot) else {
        return (slot < log.last()).then(|| Cell::new(Phrase::new("gap"), Tint::Warning, false));
    };
    let is_chosen = slot <= log.chosen() || show::leader_knows_chosen(node, slot);
    let mut cell = kv_picture::command(vote.command, is_chosen);
    (cell.tint, cell.above) = (Tint::Hue(vote.ballot.0), Some(ballot_phrase(vote.ballot)));
    Some(cell)
}

/// A bar for each ballot: hollow while its server collects promises, and filled while it leads.
fn attempts(moment: &Illustrated<'_, MultiPaxos>, nodes: Vec<NodeId>) -> Lanes {
    let mut lanes = Lanes::new(nodes);
    let kinds = [note::PREPARES, note::LEADS, note::IS_PREEMPTED, note::LOSES_LEASE];
    let changes = moment.past.notes(&kinds).into_iter().map(|(time, node, told)| {
        let state = match (told.kind, told.args[0]) {
            (note::PREPARES, Value::Number(ballot)) => {
                Some(Cell::new(ballot_phrase(Ballot(ballot)), Tint::Hue(ballot), false))
            }
            (note::LEADS, Value::Number(ballot)) => {
                Some(Cell::new(Phrase::new("leads"), Tint::Hue(ballot), true))
            }
            _ => None,
        };
        (time, node, state)
    });
    lanes.bars = state_bars(changes, moment.past);
    for (time, node, told) in moment.past.notes(&[note::IS_CHOSEN]) {
        let words = Phrase::new("has-chosen").with("command", told.args[2]);
        lanes.events.push(LaneEvent::new(node, time, Some(words), Tint::Good));
    }
    lanes
}
