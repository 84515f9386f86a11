//! A table of the timestamps that the servers have proposed for each message, or of the numbers
//! that the sequencer has given.

use super::super::protocol_info::note;
use super::super::{Disk, Multicast};
use super::deliveries::Drawing;
use crate::shared::causality::lamport_clock::Timestamp;
use crate::shared::declare::lane_bars::latest;
use alloc::vec::Vec;
use faultline_kernel::Value;
use faultline_kernel::illustration::{Cell, Column, Grid, Illustrated, Phrase, Sign, Tint, Trace};

/// How many places of a queue are shown.
const QUEUE_MAX: usize = 6;

/// A timestamp as a decimal: the clock, and the number of the server, which decides a tie.
fn stamp(id: &'static str, clock: Value, of: Value) -> Phrase {
    let server = if let Value::Node(node) = of { u64::from(node.0) + 1 } else { 0 };
    Phrase::new(id).with("clock", clock).with("server", server)
}

/// Once all have delivered every message, each column says its place in that order.
fn add_places(grid: &mut Grid, moment: &Illustrated<'_, Multicast>) {
    let (count, last) = (grid.columns.len(), moment.members.len());
    let is_done = |disk: &Disk| disk.deliveries as usize == count && disk.held_back.is_empty();
    let Some((.., disk)) = moment.nodes().next() else { return };
    if !moment.nodes().all(|it| is_done(it.2)) || moment.config.sabotage.ignore_proposals {
        return;
    }
    for (place, message) in (1_u64..).zip(disk.last_deliveries(count)) {
        let heading = Phrase::new("for").with("text", message.content.label());
        let mut open = grid.columns.iter_mut().filter(|it| it.quorum.is_none());
        if let Some(column) = open.find(|it| it.heading == heading) {
            column.quorum = Some(([last].into(), Phrase::new("goes").with("place", place)));
            column.quorum_tint = column.cells[last].as_ref().map_or(Tint::Good, |it| it.tint);
        }
    }
}

pub(super) fn grid(moment: &Illustrated<'_, Multicast>, drawing: &Drawing) -> Grid {
    let rows = moment.members.iter().map(|member| (Phrase::of(member.id), Some(member.id)));
    let rows = rows.chain([(Phrase::new("final"), None)]).collect();
    let (mut grid, last) = (Grid::with_rows(Phrase::new("proposals"), rows), moment.members.len());
    let kinds = [note::PROPOSES, note::AGREES, note::IGNORES_PROPOSALS, note::NUMBERS];
    for (_, node, told) in latest(moment.past.notes(&kinds)) {
        let [text, clock, third, _] = told.args;
        let (heading, tint) = (Phrase::new("for").with("text", text), drawing.tint(text));
        let (row, words) = match told.kind {
            note::PROPOSES => (node.index(), stamp("proposal", clock, node.into())),
            note::NUMBERS => (last, Phrase::new("number").with("number", third)),
            _ => (last, stamp("highest", clock, third)),
        };
        // Two messages may have the same text.
        let is_open = |it: &Column| it.heading == heading && it.cells[row].is_none();
        let place = grid.columns.iter().position(is_open).unwrap_or_else(|| {
            grid.columns.push(Column::new(heading, Vec::from_iter((0..=last).map(|_| None))));
            grid.columns.len() - 1
        });
        let cells = &mut grid.columns[place].cells;
        cells[row] = Some(Cell::new(words, tint, row == last));
        if let (note::AGREES, Value::Node(of)) = (told.kind, third)
            && let Some(Some(highest)) = cells.get_mut(of.index())
        {
            highest.filled = true;
        }
    }
    grid.slots = 2;
    add_places(&mut grid, moment);
    grid
}

/// For each server what it has delivered last, and then its hold-back queue, with the timestamps.
pub(super) fn queues(
    moment: &Illustrated<'_, Multicast>,
    drawing: &Drawing,
    disks: &[&Disk],
) -> Grid {
    let agreed = latest(moment.past.notes(&[note::AGREES]));
    let row = |disk: &&Disk| -> Vec<Cell> {
        let mut cells = Vec::new();
        for message in disk.last_deliveries(QUEUE_MAX / 2) {
            let text = message.content.label().into();
            let mut cell = drawing.cell(text, true);
            // Of several messages with one text, the timestamp could be that of any.
            let mut notes = agreed.iter().filter(|it| it.2.args[0] == text);
            let note = notes.next().filter(|_| notes.next().is_none());
            cell.above = note.map(|it| stamp("is-final", it.2.args[1], it.2.args[2]));
            cell.sign = Some(Sign::new("Check"));
            cells.push(cell);
        }
        let mut held: Vec<(Option<Timestamp>, Cell)> = Vec::new();
        for message in disk.held_back.iter().take(QUEUE_MAX).filter_map(|id| disk.messages.get(id))
        {
            let place = disk.places.get(&message.id);
            let mut cell =
                drawing.cell(message.content.label().into(), place.is_some_and(|it| it.is_final));
            let id = if cell.filled { "is-final" } else { "is-proposed" };
            let timestamp = place.map(|it| it.timestamp);
            cell.above = timestamp.map(|it| stamp(id, it.clock.into(), it.node.into()));
            held.insert(held.partition_point(|it| it.0 <= timestamp), (timestamp, cell));
        }
        cells.extend(held.into_iter().map(|it| it.1));
        cells
    };
    let (rows, nodes): (Vec<_>, Vec<_>) =
        (disks.iter().map(row).collect(), moment.members.iter().map(|it| it.id).collect());
    let mut grid = Grid::new(Phrase::new("queues"), &nodes);
    for place in 0..rows.iter().map(Vec::len).max().unwrap_or(0).min(QUEUE_MAX) {
        let heading = Phrase::new("goes").with("place", place as u64 + 1);
        grid.columns
            .push(Column::new(heading, rows.iter().map(|it| it.get(place).cloned()).collect()));
    }
    grid.slots = 2;
    grid
}

/// Where senders decide alone, their messages and events say the whole timestamp.
pub(super) fn add_own(drawing: &mut Drawing, moment: &Illustrated<'_, Multicast>) {
    for (time, node, told) in latest(moment.past.notes(&[note::IGNORES_PROPOSALS])) {
        let [text, clock, ..] = told.args;
        let lanes = &mut drawing.lanes;
        let arrows = lanes.arrows.iter_mut().filter(|it| (it.node, it.time) == (node, time));
        for words in arrows.filter_map(|it| it.words.as_mut()) {
            *words = stamp("stamped", clock, node.into()).with("text", text);
        }
        for event in lanes.events.iter_mut().filter(|it| (it.node, it.time) == (node, time)) {
            event.words = Some(stamp("decides", clock, node.into()));
        }
    }
}

/// The proposals for the last message that has a final timestamp, and the highest of them.
pub(super) fn choice(moment: &Illustrated<'_, Multicast>, drawing: &Drawing) -> (Phrase, Tint) {
    let notes = latest(moment.past.notes(&[note::PROPOSES, note::AGREES]));
    let Some(&(time, node, told)) = notes.iter().rfind(|it| it.2.kind == note::AGREES) else {
        return (Phrase::new("none-final"), Tint::Plain);
    };
    let [text, clock, of, _] = told.args;
    let proposals = moment.members.iter().filter_map(|member| {
        let mut own = notes.iter().filter(|it| it.1 == member.id && it.0 <= time);
        let proposal = own.rfind(|it| it.2.kind == note::PROPOSES && it.2.args[0] == text)?;
        Some(stamp("stamp", proposal.2.args[1], member.id.into()))
    });
    let words = stamp("choice", clock, of).with("node", node).with("text", text);
    (words.with_phrase("all", Phrase::list(proposals)), drawing.tint(text))
}

/// One round at a time: the proposals for the last message with a final timestamp, or else for the
/// first one, and then that timestamp to each server that has it.
pub(super) fn traces(moment: &Illustrated<'_, Multicast>, drawing: &Drawing) -> Vec<Trace> {
    let notes = latest(moment.past.notes(&[note::PROPOSES, note::AGREES]));
    let agreed = notes.iter().rfind(|it| it.2.kind == note::AGREES);
    let mut traces: Vec<Trace> = Vec::new();
    if let Some(&(_, node, told)) = agreed {
        let [text, clock, of, _] = told.args;
        for (member, _, disk) in moment.nodes().filter(|it| it.0.id != node) {
            let mut known =
                disk.messages.values().filter(|it| Value::from(it.content.label()) == text);
            let is_open = |id| {
                disk.held_back.contains(id) && disk.places.get(id).is_none_or(|it| !it.is_final)
            };
            if known.next_back().is_some_and(|it| !is_open(&it.id)) {
                let words = stamp("final-for", clock, of).with("text", text);
                traces.push(Trace::arrow(node, member.id, drawing.tint(text)).saying(words));
            }
        }
    }
    if !traces.is_empty() {
        return traces;
    }
    let round = agreed.or(notes.first());
    for &(_, node, told) in notes.iter().rev().filter(|it| it.2.kind == note::PROPOSES) {
        let [text, clock, ..] = told.args;
        let sent = drawing.lanes.arrows.iter().rfind(|it| it.words == Some(Phrase::of(text)));
        if let Some(sent) = sent.filter(|_| round.is_some_and(|it| it.2.args[0] == text))
            && sent.node != node
            && traces.iter().all(|it| (it.from, it.to) != (node, sent.node))
        {
            let words = stamp("proposal-for", clock, node.into()).with("text", text);
            traces.push(Trace::arrow(node, sent.node, sent.tint).saying(words));
        }
    }
    traces
}
