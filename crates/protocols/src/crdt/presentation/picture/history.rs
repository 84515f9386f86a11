//! Each state of each replica on its lane (Shapiro and others 2011).

use super::changes::{self, Cause, Change};
use super::contents::{self, DataType, sum, tint, type_in_use};
use super::{Moment, kind_of, with_lanes};
use crate::crdt::protocol_info::note;
use crate::crdt::{Data, Replica};
use crate::shared::presentation::lane_bars::{end_at, latest, switch};
use crate::shared::presentation::picture_parts::labelled;
use crate::shared::presentation::service_cards::newest;
use crate::shared::presentation::service_lanes::bar;
use alloc::vec::Vec;
use faultline_kernel::Value;
use faultline_kernel::illustration::{Bar, Cell, LaneArrow, LaneEvent, Lanes, Noted, Phrase, Tint};

/// How many cells a state has on a lane, and how many of the latest early updates have a bar.
const CELLS_MAX: usize = 5;
const EARLY_MAX: usize = 16;
const COUNTER: Tint = Tint::Hue(1);

/// In a run that cannot be retraced, the events have only their words.
pub(super) fn lanes(moment: &Moment<'_>, replicas: &[&Replica]) -> Lanes {
    let mut lanes = Lanes::new(with_lanes(moment));
    lanes.has_wide_cards = true;
    let notes = latest(moment.notes(&changes::NOTES));
    lanes.bars = held_back(moment, &notes);
    let Some(changes) = changes::retrace(moment, replicas) else {
        lanes.events = notes.into_iter().map(|note| Cause::Note(note).event()).collect();
        return lanes;
    };
    let is_counter = type_in_use(replicas) == Some(DataType::Counter) && lanes.bars.is_empty();
    // Of several changes at one moment, the last one has the state.
    let handlers = changes.chunk_by(|one, next| one.time == next.time && one.node == next.node);
    for change in handlers.filter_map(<[Change]>::last) {
        let mut event = change.cause.event();
        let ends_wait = |bar: &Bar| bar.node == change.node && bar.until == Some(change.time);
        if change.cause.is(note::APPLIES) && !is_counter && !lanes.bars.iter().any(ends_wait) {
            // An update that is applied as it arrives needs no more than its arrow.
            event = LaneEvent::new(event.node, event.time, None, event.tint);
        } else if !is_counter {
            event.stamp = cells(&change.after.data);
        }
        lanes.events.push(event);
    }
    lanes.arrows = changes.iter().filter_map(|change| arrow(moment, change)).collect();
    if is_counter {
        add_counters(&mut lanes, &changes);
    }
    lanes
}

/// What a replica has sent after a request, or what it has received before another change.
fn arrow(moment: &Moment<'_>, change: &Change) -> Option<LaneArrow> {
    let Change { time, node, .. } = *change;
    match (change.cause, &change.received) {
        (Cause::Request(request), _) => {
            let words = match (kind_of(&request), request.args) {
                _ if !moment.config.by_operation => {
                    Some(copy(&change.after.data).unwrap_or(Phrase::new("whole-copy")))
                }
                ("increment", [amount, ..]) => Some(Phrase::new("added").with("amount", amount)),
                (_, [text @ Value::Label(_), ..]) => Some(Phrase::of(text)),
                _ => None,
            };
            Some(LaneArrow::sent(node, time, words, tint(node)).stressed())
        }
        (Cause::Note(note), _) if note.kind == note::APPLIES_AGAIN => {
            let words = Phrase::new("duplicate").with("change", note.value("change"));
            Some(LaneArrow::received(node, time, Some(words), Tint::Warning))
        }
        (Cause::Note(_), received) => {
            let (from, state) = received.as_ref()?;
            Some(LaneArrow::received(node, time, copy(&state.data), tint(*from)).with_peer(*from))
        }
    }
}

/// What a copy carries, if that is a single thing. A longer list would cover its arrow.
fn copy(data: &Data) -> Option<Phrase> {
    (cells(data).len() == 1).then(|| carrying(data))
}

pub(super) fn carrying(data: &Data) -> Phrase {
    let listed = Phrase::list(cells(data).into_iter().map(|cell| cell.text));
    Phrase::new("carries").with_phrase("data", listed)
}

/// A bar for each update that came early, until one of these notes applies it.
fn held_back(moment: &Moment<'_>, notes: &[Noted]) -> Vec<Bar> {
    let wait = |early: &Noted| {
        let is_same =
            |note: &&Noted| ["change", "by"].iter().all(|it| note.value(it) == early.value(it));
        let mut later = notes.iter().filter(|it| it.node == early.node && it.time >= early.time);
        let until = later.find(is_same).map(|note| note.time);
        bar(early.node, early.time, until, labelled("came-early", Tint::Warning, true))
    };
    let early = moment.notes(&[note::COMES_EARLY]);
    let mut bars = newest(&early, EARLY_MAX).iter().map(wait).collect();
    end_at(&mut bars, &moment.past.crashes());
    bars
}

/// The values of a counter are bars. One that has counted an update again is a warning.
fn add_counters(lanes: &mut Lanes, changes: &[Change]) {
    let Some(first) = changes.first() else { return };
    let value = |data: &Data, tint| {
        let words = Phrase::new("counter-value").with_phrase("sum", sum(data));
        Some(Cell::new(words, tint, tint == Tint::Warning))
    };
    for node in lanes.nodes.iter().filter(|node| **node != first.node) {
        switch(&mut lanes.bars, *node, first.time, value(&Data::default(), Tint::Plain));
    }
    for change in changes {
        let tint = if change.cause.is(note::APPLIES_AGAIN) { Tint::Warning } else { COUNTER };
        switch(&mut lanes.bars, change.node, change.time, value(&change.after.data, tint));
    }
}

fn cells(data: &Data) -> Vec<Cell> {
    let mut cells = contents::cells(data);
    if cells.len() > CELLS_MAX {
        cells.truncate(CELLS_MAX - 1);
        cells.push(labelled("more", Tint::Plain, false));
    } else if cells.is_empty() {
        cells.push(labelled("empty", Tint::Plain, false));
    }
    cells
}
