//! Each state of each replica on its lane.

use super::changes::{self, Cause, Change};
use super::{Moment, sum, tint, visible};
use crate::crdt::Data;
use crate::crdt::protocol_info::{INFO, note};
use crate::shared::declare::lane_bars::switch;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, PastNote, Phrase, Tint,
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
    // Lists cover the arrows, and are needed there only to see how a removal is lost.
    let is_lossy = notes.iter().any(|it| it.2.kind == note::FORGETS_REMOVAL);
    let is_listed = |data: &Data| is_lossy || cells(data).len() < 2;
    if changes.is_empty() {
        lanes.events = notes.iter().map(|it| event(it.0, it.1, Cause::Note(it.2))).collect();
    }
    for (place, &Change { time, node, cause, ref received, ref after, .. }) in
        changes.iter().enumerate()
    {
        let mut event = event(time, node, cause);
        event.stamp = cells(&after.data);
        if matches!(cause, Cause::Note(told) if told.kind == note::KEEPS_OWN) {
            let sender = received.as_ref().map(|it| it.0).filter(|_| node == NodeId(0));
            event.words = sender.map(|it| Phrase::new("drops-copy").with("replica", it));
        }
        let is_routine = matches!(cause, Cause::Note(told) if told.kind == note::APPLIES)
            && moment.focus == "trio"
            && node != NodeId(2);
        if is_routine {
            (event.words, event.stamp) = (None, Vec::new());
        }
        // Of several changes at one moment, the last one has the state.
        if changes.get(place + 1).is_none_or(|next| (next.time, next.node) != (time, node)) {
            lanes.events.push(event);
        }
        match cause {
            Cause::Request(request) => {
                let words = match moment.config.by_operation {
                    true if after.data.counter.up.is_empty() => Phrase::of(request.args[0]),
                    true => continue,
                    false if !is_listed(&after.data) => Phrase::new("whole-copy"),
                    false => Phrase::new("carries").with_phrase("data", listed(&after.data)),
                };
                lanes.arrows.push(LaneArrow::sent(node, time, Some(words), tint(node)).stressed());
            }
            Cause::Note(told) if told.kind == note::APPLIES_AGAIN => {
                let words = Phrase::new("duplicate").with("what", told.args[0]);
                lanes.arrows.push(LaneArrow::received(node, time, Some(words), Tint::Warning));
            }
            Cause::Note(_) => {}
        }
        if let Some((from, copy)) = received {
            let words = Phrase::new("carries").with_phrase("data", listed(&copy.data));
            let words = is_listed(&copy.data).then_some(words);
            lanes.arrows.push(LaneArrow::received(node, time, words, tint(*from)).with_peer(*from));
        }
    }
    lanes.bars = held_back(moment, &notes);
    lanes.filled_width = 70;
    if moment.config.overwrite {
        // Each replica fares as the first one does.
        lanes.messages = LaneMessages::To(NodeId(0));
    }
    add_counters(&mut lanes, changes);
    let nodes = lanes.nodes.clone();
    lanes.events.retain(|event| nodes.contains(&event.node));
    lanes.bars.retain(|bar| nodes.contains(&bar.node));
    lanes.sets_others_aside = true;
    lanes
}

/// A bar for each update that came early, until one of these notes applies it.
fn held_back(moment: &Moment<'_>, notes: &[PastNote]) -> Vec<Bar> {
    let early = moment.past.notes(&[note::COMES_EARLY]);
    let held = |(time, node, early): &PastNote| {
        let words = Phrase::new("is-held");
        let mut bar = Bar::new(*node, *time, Cell::new(words, Tint::Warning, true));
        let is_applied = |it: &&PastNote| it.0 >= *time && it.1 == *node && it.2.args == early.args;
        let crash = moment.past.crashes().into_iter().find(|it| it.0 >= *time && it.1 == *node);
        let ends = [notes.iter().find(is_applied).map(|it| it.0), crash.map(|it| it.0)];
        bar.until = ends.into_iter().flatten().min();
        bar
    };
    early[early.len().saturating_sub(EARLY_MAX)..].iter().map(held).collect()
}

/// If there is nothing but a counter, its values are bars. One that is too high is a warning.
fn add_counters(lanes: &mut Lanes, changes: &[Change]) {
    let is_counter = |it: &Change| visible(&it.after.data).0 == "counter";
    let Some(first) =
        changes.first().filter(|_| changes.iter().all(is_counter) && lanes.bars.is_empty())
    else {
        return;
    };
    let value = |data: &Data, tint, filled| {
        Some(Cell::new(Phrase::new("value").with_phrase("sum", sum(data)), tint, filled))
    };
    for node in lanes.nodes.iter().filter(|node| **node != first.node) {
        switch(&mut lanes.bars, *node, first.time, value(&Data::default(), Tint::Plain, false));
    }
    for change in changes {
        let is_again =
            matches!(change.cause, Cause::Note(told) if told.kind == note::APPLIES_AGAIN);
        let tint = if is_again { Tint::Warning } else { Tint::Hue(1) };
        let cell =
            lost_counts(change, changes).or_else(|| value(&change.after.data, tint, is_again));
        switch(&mut lanes.bars, change.node, change.time, cell);
    }
    lanes.events.iter_mut().for_each(|event| event.stamp.clear());
}

/// The value of a counter that lacks counts of which its replica has heard.
fn lost_counts(change: &Change, changes: &[Change]) -> Option<Cell> {
    let amount = |it: &Change| it.after.data.counter.value() - it.before.data.counter.value();
    let is_heard = |it: &&Change| {
        matches!(it.cause, Cause::Request(_))
            && change.after.seen.of(it.node) >= it.after.seen.of(it.node)
    };
    let heard: i128 = changes.iter().filter(is_heard).map(amount).sum();
    let right = u64::try_from(heard).ok().filter(|_| heard > change.after.data.counter.value())?;
    let words = Phrase::new("too-low").with_phrase("sum", sum(&change.after.data));
    Some(Cell::new(words.with("right", right), Tint::Warning, true))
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

pub(super) fn listed(data: &Data) -> Phrase {
    Phrase::list(cells(data).into_iter().map(|cell| cell.text))
}

pub(super) fn words(cause: Cause) -> (Phrase, Tint) {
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
