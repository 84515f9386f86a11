//! All logs, aligned by slot. A command has the colour of the value that it writes, so a slot in
//! which the servers differ stands out.

use super::super::log::{Log, Vote};
use super::super::node_state::Node;
use super::super::protocol_info::note;
use super::super::{Disk, show};
use super::{Moment, notes, servers, tint_of};
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_picture::ballot_phrase;
use crate::shared::kv::kv_picture;
use crate::shared::kv::kv_store::{CommandId, KvStore};
use alloc::vec::Vec;
use core::ops::RangeInclusive;
use faultline_kernel::illustration::{Cell, Column, Grid, Phrase, Tint};

/// How many of the last slots the grid has; no stage has space for more.
const SLOTS_MAX: u64 = 24;

pub(super) fn of<'a>(node: Option<&'a Node>, disk: &'a Disk) -> &'a Log {
    node.map_or(&disk.log, |node| &node.log)
}

/// With `by_request`, a cell names the request of its command. Otherwise it names its ballot, if
/// the logs have several.
pub(super) fn grid(moment: &Moment<'_>, by_request: bool) -> Grid {
    let logs = || moment.nodes().map(|(_, node, disk)| of(node, disk));
    let (slots, chosen) = (slots(moment), logs().map(Log::chosen).max().unwrap_or(0));
    let grid = Grid::new(Phrase::new("logs"), &servers(moment));
    let mut grid = grid.with_key("known-chosen", "not-chosen");
    grid.slots = if by_request || moment.config.collect_after > 0 { 4 } else { 3 };
    let votes = logs().flat_map(|log| slots.clone().filter_map(|slot| log.vote(slot)));
    let ballots: Vec<Ballot> = votes.map(|vote| vote.ballot).collect();
    let has_ballots = ballots.windows(2).any(|two| two[0] != two[1]);
    for slot in slots.clone() {
        let cells = moment.nodes().map(|(_, node, disk)| {
            let log = of(node, disk);
            let missing = || Cell::new(Phrase::new("missing"), Tint::Warning, false);
            // What it has heard that the leader knows.
            let is_missed = node.is_some_and(|node| slot <= node.leader_chosen);
            let mut cell = cell(node, disk, slot).or_else(|| is_missed.then(missing))?;
            match log.vote(slot) {
                Some(vote) if by_request => {
                    let is_same = |it| log.vote(it).is_some_and(|it| it.command == vote.command);
                    let id = if (*slots.start()..slot).any(is_same) { "retry" } else { "request" };
                    let name = |it: CommandId| {
                        Phrase::new(id).with("client", it.client).with("serial", it.serial)
                    };
                    cell.above = vote.command.command_id.map(name);
                    let is_skipped = !moment.config.sabotage.apply_twice && slot <= log.chosen();
                    cell.is_struck = id == "retry" && cell.above.is_some() && is_skipped;
                }
                Some(vote) if has_ballots && moment.focus != "phases" => {
                    cell.above = Some(ballot_phrase(vote.ballot))
                }
                Some(_) | None => {}
            }
            Some(cell)
        });
        let mut column = Column::new(Phrase::new("slot").with("slot", slot), cells.collect());
        column.quorum = quorum(moment, slot).filter(|_| slot > chosen);
        grid.columns.push(column);
    }
    grid
}

fn slots(moment: &Moment<'_>) -> RangeInclusive<u64> {
    let last = moment.nodes().map(|(_, node, disk)| of(node, disk).last()).max().unwrap_or(0);
    last.saturating_sub(SLOTS_MAX) + 1..=last
}

/// The logs above a row of what the latest leader has found in the promises.
pub(super) fn with_reports(moment: &Moment<'_>) -> Grid {
    let mut grid = grid(moment, false);
    grid.rows.push((Phrase::new("reported"), None));
    let known = moment.nodes().map(|(_, node, disk)| of(node, disk).chosen()).min().unwrap_or(0);
    let since = notes(moment, &[note::LEADS]).pop().map(|it| it.0);
    let found = notes(moment, &[note::ADOPTS, note::FILLS, note::IGNORES]);
    for (slot, column) in slots(moment).zip(&mut grid.columns) {
        let told = found.iter().rfind(|it| Some(it.0) >= since && it.2.args[0] == slot.into());
        // What it has proposed again keeps its frame until every server knows that it is chosen.
        if told.is_some() && slot > known {
            column.quorum = quorum(moment, slot);
        }
        column.cells.push(told.map(|(.., told)| match told.kind {
            note::FILLS => Cell::new(Phrase::new("nothing"), Tint::Plain, false),
            _ => Cell::new(Phrase::of(told.args[1]), tint_of(told.args[1]), false),
        }));
    }
    grid
}

/// The logs by request, above a row of the variables after each chosen slot.
pub(super) fn with_effects(moment: &Moment<'_>) -> Grid {
    let mut grid = grid(moment, true);
    grid.rows.push((Phrase::new("afterwards"), None));
    let disks = moment.nodes().map(|(.., disk)| disk);
    let longest = disks.max_by_key(|disk| disk.log.chosen());
    let longest = longest.filter(|disk| disk.log.collected() + 1 >= *slots(moment).start());
    let mut store = longest.map(|disk| KvStore::clone(&disk.store)).unwrap_or_default();
    let skips = !moment.config.sabotage.apply_twice;
    for (slot, column) in slots(moment).zip(&mut grid.columns) {
        let vote = longest.filter(|it| slot <= it.log.chosen()).and_then(|it| it.log.vote(slot));
        column.cells.push(vote.map(|Vote { command, .. }| {
            let is_repeat = store.is_duplicate(command);
            store.apply(command, skips);
            let tint = if is_repeat && !skips { Tint::Warning } else { Tint::Plain };
            let mut cell = Cell::new(Phrase::of(store.label()), tint, false);
            cell.above =
                is_repeat.then(|| Phrase::new(if skips { "skipped" } else { "applied-again" }));
            cell
        }));
    }
    grid
}

/// The servers whose disks have chosen the command of a slot, whether or not any of them knows it.
fn quorum(moment: &Moment<'_>, slot: u64) -> Option<(Vec<usize>, Phrase)> {
    let votes: Vec<Option<Vote>> = moment.nodes().map(|(.., disk)| disk.log.vote(slot)).collect();
    let rows_with = |vote| (0..votes.len()).filter(|row| votes[*row] == Some(vote)).collect();
    let enough = moment.config.phase2_quorum.enough as usize;
    let mut groups = votes.iter().flatten().copied().map(rows_with);
    let rows = groups.find(|rows: &Vec<usize>| rows.len() >= enough)?;
    Some((rows, Phrase::new("is-chosen")))
}

pub(super) fn cell(node: Option<&Node>, disk: &Disk, slot: u64) -> Option<Cell> {
    let log = of(node, disk);
    if slot == log.collected() && slot == disk.log.collected() {
        let mut cell = Cell::new(Phrase::of(disk.store.label()), Tint::Good, true);
        cell.above = Some(Phrase::new("in-snapshot").with("slot", slot));
        return Some(cell);
    } else if slot <= log.collected() {
        let mut cell = Cell::new(Phrase::default(), Tint::Good, true);
        cell.joins_next = slot < log.collected();
        return Some(cell);
    }
    let Some(vote) = log.vote(slot) else {
        return (slot < log.last()).then(|| Cell::new(Phrase::new("gap"), Tint::Warning, false));
    };
    let is_chosen = slot <= log.chosen() || show::leader_knows_chosen(node, slot);
    Some(kv_picture::command(vote.command, is_chosen))
}
