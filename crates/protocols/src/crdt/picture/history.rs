//! What has changed: each state of each replica on its lane, and the last change as a sum.

use super::changes::{self, Cause, Change};
use super::{Moment, merges, parts, tint, visible};
use crate::crdt::Data;
use crate::crdt::protocol_info::{INFO, note};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, Column, Grid, LaneArrow, LaneEvent, Lanes, PastNote, Phrase, Tint,
};
use faultline_kernel::{NodeId, Value};

/// How many cells a state has on a lane, and how many of the latest early updates have a bar.
const CELLS_MAX: usize = 5;
const EARLY_MAX: usize = 16;

/// A state at every change (Shapiro and others 2011). In a run that cannot be retraced, the events
/// have only their words.
pub(super) fn lanes(moment: &Moment<'_>, nodes: Vec<NodeId>, changes: &[Change]) -> Lanes {
    let (mut lanes, notes) = (Lanes::new(nodes), moment.past.notes(&changes::NOTES));
    let event = |time, node, cause| {
        let (words, tint) = words(cause);
        LaneEvent::new(node, time, Some(words), tint)
    };
    if changes.is_empty() {
        lanes.events = notes.iter().map(|it| event(it.0, it.1, Cause::Note(it.2))).collect();
    }
    for (place, &Change { time, node, cause, ref received, ref after, .. }) in
        changes.iter().enumerate()
    {
        let mut event = event(time, node, cause);
        event.stamp = cells(&after.data);
        // Of several changes at one moment, the last one has the state.
        if changes.get(place + 1).is_none_or(|next| (next.time, next.node) != (time, node)) {
            lanes.events.push(event);
        }
        if matches!(cause, Cause::Request(_)) && !moment.config.by_operation {
            // The copies that arrive get their words below.
            lanes.arrows.push(LaneArrow::sent(node, time, None, tint(node)));
        }
        if let Some((from, copy)) = received {
            let words = Some(Phrase::new("carries").with_phrase("data", listed(&copy.data)));
            lanes.arrows.push(LaneArrow::received(node, time, words, tint(*from)).with_peer(*from));
        }
    }
    let early = moment.past.notes(&[note::COMES_EARLY]);
    let held = |(time, node, early): &PastNote| {
        let words = Phrase::new("held-back");
        let mut bar = Bar::new(*node, *time, Cell::new(words, Tint::Warning, true));
        let is_applied = |it: &&PastNote| it.0 >= *time && it.1 == *node && it.2.args == early.args;
        let crash = moment.past.crashes().into_iter().find(|it| it.0 >= *time && it.1 == *node);
        let ends = [notes.iter().find(is_applied).map(|it| it.0), crash.map(|it| it.0)];
        bar.until = ends.into_iter().flatten().min();
        bar
    };
    lanes.bars = early[early.len().saturating_sub(EARLY_MAX)..].iter().map(held).collect();
    lanes.filled_width = 70;
    lanes
}

fn cells(data: &Data) -> Vec<Cell> {
    let (_, mut cells, _) = visible(data);
    if cells.len() > CELLS_MAX {
        cells.truncate(CELLS_MAX - 1);
        cells.push(Cell::new(Phrase::new("more"), Tint::Plain, false));
    } else if cells.is_empty() {
        cells.push(Cell::new(Phrase::new("empty"), Tint::Plain, false));
    }
    cells
}

fn listed(data: &Data) -> Phrase {
    Phrase::list(cells(data).into_iter().map(|cell| cell.text))
}

fn words(cause: Cause) -> (Phrase, Tint) {
    match cause {
        Cause::Request(request) => {
            let kind = Value::Word(INFO.requests[usize::from(request.kind)].id);
            (Phrase::new("changes").with("kind", kind).with("what", request.args[0]), Tint::Plain)
        }
        Cause::Note(note) => {
            let (id, tint) = match note.kind {
                note::MERGES => ("merges", Tint::Good),
                note::APPLIES => ("applies", Tint::Good),
                note::FORGETS_REMOVAL => ("forgets-removal", Tint::Warning),
                note::REPLACES => ("replaces", Tint::Warning),
                note::KEEPS_OWN => ("keeps-own", Tint::Warning),
                note::APPLIES_AGAIN => ("applies-again", Tint::Warning),
                _ => ("applies-early", Tint::Warning),
            };
            (Phrase::new(id), tint)
        }
    }
}

/// Three rows, like a sum: what a replica had, what came to it, and what it has now.
pub(super) fn last_change(moment: &Moment<'_>, nodes: &[NodeId], change: Option<&Change>) -> Grid {
    let Some(Change { node, cause, before, received, after, .. }) = change else {
        let rows = ["before", "change", "after"].map(|id| (Phrase::new(id), None));
        return Grid::with_rows(Phrase::new("no-change"), rows.into());
    };
    let copy = received.as_ref().map_or(before, |(_, copy)| copy);
    let mut grid = parts::grid(moment.config, nodes, &[&before.data, &copy.data, &after.data]);
    let named = |id, node: &NodeId| Phrase::new(id).with("replica", *node);
    let middle = received.as_ref().map_or_else(|| words(*cause).0, |(from, _)| named("sent", from));
    grid.rows = [named("had", node), middle, named("has", node)].map(|name| (name, None)).into();
    let is_merge = received.is_some() && merges(moment.config);
    grid.title = match (is_merge, grid.results.is_some()) {
        (true, true) => named("last-merge-of-counts", node),
        (true, false) => named("last-merge", node),
        (false, _) => named("last-change", node),
    };
    if received.is_none() {
        // The middle row has what is new; of a count, that is what was added.
        let added = match cause {
            Cause::Request(request) if before.data.counter != after.data.counter => {
                Some(Phrase::new("added").with("what", request.args[0]))
            }
            Cause::Request(_) | Cause::Note(_) => None,
        };
        let has_counts = grid.results.is_some();
        for Column { cells, .. } in &mut grid.columns {
            cells[1] =
                cells[2].clone().filter(|_| cells[0] != cells[2]).and_then(
                    |new| match has_counts {
                        true => Some(Cell::new(added.clone()?, new.tint, false)),
                        false => Some(new),
                    },
                );
        }
        grid.results.iter_mut().for_each(|(_, sums)| sums[1].clear());
    }
    grid
}
