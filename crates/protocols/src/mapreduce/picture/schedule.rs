//! Which worker had which task when, from the assignment until it had finished, and what the
//! coordinator made of it.

use crate::mapreduce::MapReduce;
use crate::mapreduce::config::COORDINATOR;
use crate::mapreduce::protocol_info::note;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, Illustrated, LaneEvent, LaneMessages, Lanes, Phrase, Tint,
};
use faultline_kernel::{NodeId, Time, Value};

pub(super) const MAP: Tint = Tint::Hue(1);
const REDUCE: Tint = Tint::Good;
/// A task that another worker has had before.
const REPEATED: Tint = Tint::Hue(2);

pub(super) fn lanes(moment: &Illustrated<'_, MapReduce>) -> Lanes {
    let mut lanes = Lanes::new(moment.members.iter().map(|it| it.id).collect());
    (lanes.title, lanes.messages) = (Some(Phrase::new("schedule")), LaneMessages::None);
    let of_tasks = [note::ASSIGNS, note::BACKS_UP, note::FINISHES];
    let of_job = [note::BEGINS, note::IS_DONE, note::TAKES_FOR_FAILED];
    let notes = moment.past.notes(&[of_tasks, of_job].concat());
    // The last two jobs.
    let mut begins = notes.iter().enumerate().filter(|(_, it)| it.2.kind == note::BEGINS);
    let first = begins.nth_back(1).map_or(0, |it| it.0);
    let mut given = Vec::new();
    for (time, by, note) in &notes[first..] {
        let [kind, number, third, fourth] = note.args;
        let (id, worker) = match (note.kind, third, fourth) {
            (note::ASSIGNS, Value::Node(worker), _) => ("task", worker),
            (note::BACKS_UP, _, Value::Node(worker)) => ("backup", worker),
            (note::BEGINS, ..) => {
                given.clear();
                end(&mut lanes, COORDINATOR, *time, false);
                let cell = Cell::new(Phrase::new("job"), Tint::Plain, false);
                lanes.bars.push(Bar::new(COORDINATOR, *time, cell));
                continue;
            }
            (note::TAKES_FOR_FAILED, ..) => {
                let words = Phrase::new("gives-up").with("worker", kind);
                lanes.events.push(LaneEvent::new(*by, *time, Some(words), Tint::Warning));
                continue;
            }
            _ => {
                end(&mut lanes, *by, *time, true);
                continue;
            }
        };
        end(&mut lanes, worker, *time, false);
        let (is_repeated, is_map) = (given.contains(&(kind, number)), is_map(kind));
        let (id, tint) = match is_repeated {
            true if is_map => (if id == "task" { "again" } else { id }, REPEATED),
            _ if moment.config.slow_worker == Some(worker) => (id, Tint::Warning),
            _ => (id, if is_map { MAP } else { REDUCE }),
        };
        given.push((kind, number));
        let words = Phrase::new(id).with("kind", kind).with("number", number);
        lanes.bars.push(Bar::new(worker, *time, Cell::new(words, tint, false)));
    }
    for (time, node) in moment.past.crashes() {
        // What a node has finished is in its memory alone.
        for bar in lanes.bars.iter_mut().filter(|bar| bar.node == node && bar.from <= time) {
            if bar.until.is_none_or(|it| it > time)
                || bar.cell.tint != REDUCE && node != COORDINATOR
            {
                bar.until = Some(bar.until.map_or(time, |it| it.min(time)));
                let words = Phrase::new("is-lost").with_phrase("task", bar.cell.text.clone());
                if bar.cell.text.id != words.id {
                    bar.cell = Cell::new(words, Tint::Warning, false);
                }
            }
        }
    }
    lanes
}

fn is_map(kind: Value) -> bool {
    crate::mapreduce::Task::Map(0).named()[0] == kind
}

/// The last task of a node ends. It is filled if the node has finished it.
fn end(lanes: &mut Lanes, node: NodeId, time: Time, is_finished: bool) {
    let last = lanes.bars.iter_mut().rev().find(|bar| bar.node == node);
    if let Some(bar) = last.filter(|bar| bar.until.is_none()) {
        (bar.until, bar.cell.filled) = (Some(time), is_finished);
    }
}
