//! The replicas around their primary, and a table of the request that has each number at each one.

use super::{Moment, correct, replica, saying, shorten_cards, stories, story};
use crate::pbft::Config;
use crate::pbft::node_state::{Replica, Slot};
use crate::shared::kv::kv_picture;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Cell, Column, Figure, FigurePlace, Grid, Illustration, Phrase, Structure, Tint, Trace,
};

/// Two clients above four replicas, of which the first primary stands on top.
const PLACES: [[u8; 2]; 6] = [[2, 2], [0, 5], [2, 8], [4, 5], [0, 0], [4, 0]];
/// How many of the latest numbers the table has, and for how many it always has slots.
const NUMBERS_MAX: u64 = 6;
const SLOTS: usize = 3;

pub(super) fn show(moment: &Moment<'_>, picture: &mut Illustration) {
    let (config, count) = (moment.config, moment.members.len());
    shorten_cards(moment, picture);
    picture.structure = match config.f == 1 && count <= PLACES.len() {
        true => Structure::Places(PLACES[..count].into()),
        false => Structure::Ring,
    };
    picture.traces = Some([stories(moment), differences(moment), reports(moment)].concat());
    picture.figure = Some(Figure::Grid(table(moment)));
    picture.figure_place = FigurePlace::Right(42);
    picture.has_much_traffic = true;
    picture.stage_needed = Some([820, 460]);
}

/// A line between two backups next to each other, once one has heard that the other was told
/// something else.
fn differences(moment: &Moment<'_>) -> Vec<Trace> {
    let line = |pair: &[(NodeId, &Replica)]| {
        let &[(one, first), (other, second)] = pair else { return None };
        let (number, command) = story(moment, first)?;
        let has_heard = second.log.get(&number)?.prepares.get(&one) == Some(&command);
        let mut line = Trace::line(one, other).saying(Phrase::new("differ"));
        line.tint = Tint::Warning;
        (has_heard && story(moment, second)? != (number, command)).then_some(line)
    };
    correct(moment).windows(2).filter_map(line).collect()
}

/// The last request that each replica has reported as prepared to a new primary, until that one has
/// executed a request.
fn reports(moment: &Moment<'_>) -> Vec<Trace> {
    let mut traces = Vec::new();
    for (me, replica) in correct(moment) {
        if moment.config.primary(replica.view) == me && replica.changes > 0 {
            let proof = replica.new_view.iter().flat_map(|changes| changes.iter());
            let so_far = replica.view_changes.values().filter(|_| replica.changing);
            for change in proof.chain(so_far).filter(|it| it.view == replica.view) {
                let last = change.prepared.last().filter(|_| change.from != me);
                let ends = [change.from, me];
                traces.extend(last.map(|it| saying("reports", ends, it.number, it.command)));
            }
        }
    }
    traces
}

/// What a traitor believes says nothing about what it does, so it has no row.
fn table(moment: &Moment<'_>) -> Grid {
    let config = moment.config;
    let ids = moment.members.iter().map(|member| member.id);
    let ids: Vec<NodeId> =
        ids.filter(|id| config.is_replica(*id) && !config.is_traitor(*id)).collect();
    let last = |(_, replica): (NodeId, &Replica)| {
        let mut slots = replica.log.iter();
        slots.rfind(|(_, slot)| cell(config, replica, slot).is_some()).map(|(number, _)| *number)
    };
    let last = correct(moment).into_iter().filter_map(last).max().unwrap_or(1);
    let mut grid = Grid::new(Phrase::new("numbers"), &ids).with_key("is-executed", "not-executed");
    grid.slots = SLOTS;
    for number in last.saturating_sub(NUMBERS_MAX) + 1..=last {
        let cell = |id: &NodeId| {
            let replica = replica(moment, *id)?;
            cell(config, replica, replica.log.get(&number)?)
        };
        let heading = Phrase::new("number").with("number", number);
        grid.columns.push(Column::new(heading, ids.iter().map(cell).collect()));
    }
    grid
}

/// The request that has a number at a replica, and how far it has come.
fn cell(config: &Config, replica: &Replica, slot: &Slot) -> Option<Cell> {
    let prepared = slot.prepared.map(|prepared| prepared.command);
    let command = slot.executed.or(slot.proposal).or(prepared)?;
    let mut cell = kv_picture::command(command, slot.executed.is_some());
    cell.is_above_struck = slot.executed.is_some() && slot.committed.is_none();
    cell.above = Some(match slot.executed {
        Some(_) if cell.is_above_struck => Phrase::new("committed"),
        Some(_) => Phrase::new("is-executed"),
        None if prepared == Some(command) => Phrase::new("prepared"),
        None if replica.changing => Phrase::new("only-told"),
        None => {
            // The primary's pre-prepare counts as a prepare.
            let primary = config.primary(replica.view);
            let others = slot.prepares.iter().filter(|it| *it.1 == command && *it.0 != primary);
            let votes = Phrase::new("votes").with("count", others.count() as u64 + 1);
            votes.with("enough", config.quorum() as u64)
        }
    });
    Some(cell)
}
