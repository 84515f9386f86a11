//! Which worker had which task when: from the assignment until it had finished.

use crate::mapreduce::MapReduce;
use crate::mapreduce::protocol_info::note;
use faultline_kernel::illustration::{Bar, Cell, Illustrated, LaneMessages, Lanes, Phrase, Tint};
use faultline_kernel::{NodeId, Time, Value};

pub(super) fn lanes(moment: &Illustrated<'_, MapReduce>) -> Lanes {
    let mut lanes = Lanes::new(moment.config.workers().collect());
    (lanes.title, lanes.messages) = (Some(Phrase::new("schedule")), LaneMessages::None);
    let kinds = [note::BEGINS, note::ASSIGNS, note::BACKS_UP, note::FINISHES];
    let notes = moment.past.notes(&kinds);
    let first = notes.iter().rposition(|(.., note)| note.kind == note::BEGINS).unwrap_or(0);
    for (time, by, note) in &notes[first..] {
        let [kind, number, third, fourth] = note.args;
        let (id, worker) = match (note.kind, third, fourth) {
            (note::ASSIGNS, Value::Node(worker), _) => ("task", worker),
            (note::BACKS_UP, _, Value::Node(worker)) => ("backup", worker),
            _ => {
                end(&mut lanes, *by, *time, true);
                continue;
            }
        };
        end(&mut lanes, worker, *time, false);
        let is_slow = moment.config.slow_worker == Some(worker);
        let tint = if is_slow { Tint::Warning } else { Tint::node(worker) };
        let words = Phrase::new(id).with("kind", kind).with("number", number);
        lanes.bars.push(Bar::new(worker, *time, Cell::new(words, tint, false)));
    }
    for (time, node) in moment.past.crashes() {
        let is_cut_short = |bar: &&mut Bar| {
            bar.node == node && bar.from <= time && bar.until.is_none_or(|it| it > time)
        };
        if let Some(bar) = lanes.bars.iter_mut().find(is_cut_short) {
            bar.until = Some(time);
        }
    }
    lanes
}

/// The last task of a worker ends. It is filled if the worker has finished it.
fn end(lanes: &mut Lanes, worker: NodeId, time: Time, is_finished: bool) {
    let last = lanes.bars.iter_mut().rev().find(|bar| bar.node == worker);
    if let Some(bar) = last.filter(|bar| bar.until.is_none()) {
        (bar.until, bar.cell.filled) = (Some(time), is_finished);
    }
}
