//! Which worker had which task when, from the assignment until it had finished, and what the
//! coordinator made of it.

use super::coordinator;
use crate::mapreduce::config::COORDINATOR;
use crate::mapreduce::protocol_info::{INFO, note};
use crate::mapreduce::{Content, MapReduce, Task};
use crate::shared::declare::lane_bars::latest;
use crate::shared::declare::past_messages::arrived;
use crate::shared::declare::service_lanes;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Arrival, Bar, Cell, Illustrated, LaneArrow, LaneEvent, LaneMessages, Lanes, Phrase, Tint,
};
use faultline_kernel::{NodeId, Time, Value};

pub(super) const MAP: Tint = Tint::Hue(1);
pub(super) const REDUCE: Tint = Tint::Good;
/// A task that another worker has had before.
const REPEATED: Tint = Tint::Hue(2);
/// How many arrivals at a node the past has at most.
const ARRIVALS_KNOWN: usize = 512;

pub(super) fn lanes(moment: &Illustrated<'_, MapReduce>) -> Lanes {
    let mut lanes = Lanes::new(moment.members.iter().map(|it| it.id).collect());
    lanes.messages = LaneMessages::None;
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
                let words = Phrase::new("gives-up").with("worker", kind).with("waited", number);
                lanes.events.push(LaneEvent::new(COORDINATOR, *time, Some(words), Tint::Warning));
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
        if tint == REPEATED {
            lanes.arrows.extend(order(moment, worker, *time));
        }
        let mut words = Phrase::new(id).with("kind", kind).with("number", number);
        if let (("pieces", "task", true), Value::Number(number)) =
            ((moment.focus, id, is_map), number)
        {
            let piece = u32::try_from(number.saturating_sub(1)).unwrap_or(0);
            words = Phrase::new("piece").with_phrase("text", super::flow::piece_text(piece));
        }
        lanes.bars.push(Bar::new(worker, *time, Cell::new(words, tint, false)));
    }
    if moment.focus == "pieces" {
        lanes.title = Some(Phrase::new("pieces"));
        lanes.arrows = shuffle(moment);
    }
    mark_reports(moment, &mut lanes);
    mark_crashes(moment, &mut lanes);
    super::waits::mark(moment, &mut lanes);
    lanes
}

/// The message that has brought a worker a task which another has had before.
fn order(moment: &Illustrated<'_, MapReduce>, worker: NodeId, sent: Time) -> Option<LaneArrow> {
    let came = arrived(moment.past, &INFO, worker, "map").into_iter().find(|it| it.time >= sent)?;
    Some(LaneArrow::received(worker, came.time, None, REPEATED).with_peer(COORDINATOR).stressed())
}

/// The counts that have reached the first worker from the others.
fn shuffle(moment: &Illustrated<'_, MapReduce>) -> Vec<LaneArrow> {
    let first = NodeId(COORDINATOR.0 + 1);
    let counts = latest(arrived(moment.past, &INFO, first, "output")).into_iter();
    let arrow = |it: Arrival| LaneArrow::received(first, it.time, None, REDUCE).with_peer(it.from);
    counts.map(|it| arrow(it).stressed()).collect()
}

/// A finished job says how long it took. Of the last job: a report that did not arrive is an arrow,
/// and in the end the counts that were taken from another worker are grey.
fn mark_reports(moment: &Illustrated<'_, MapReduce>, lanes: &mut Lanes) {
    let mut begin = Time::ZERO;
    for bar in lanes.bars.iter_mut().filter(|bar| bar.node == COORDINATOR) {
        begin = bar.from;
        if let Some(until) = bar.until.filter(|_| bar.cell.filled) {
            bar.cell.text = Phrase::new("job-took").with("time", until.since(bar.from));
        }
    }
    // Of a long run only the latest arrivals are known.
    let known = moment.past.arrivals(COORDINATOR);
    let known = known.first().filter(|_| known.len() >= ARRIVALS_KNOWN).map_or(begin, |it| it.time);
    let reports = arrived(moment.past, &INFO, COORDINATOR, "map-done");
    let holders = coordinator(moment).map_or(&[][..], |it| &it.job.map_output);
    let is_over = coordinator(moment).is_some_and(|it| it.job.client.is_none());
    let mut unused = Vec::new();
    for (time, worker, said) in moment.past.notes(&[note::FINISHES]) {
        let [kind, Value::Number(number @ 1..), ..] = said.args else { continue };
        let Ok(piece) = u32::try_from(number - 1) else { continue };
        if !is_map(kind) || time < begin.max(known) {
            continue;
        }
        let is_under_way = moment.in_flight.iter().any(|(from, _, message)| {
            *from == worker && matches!(message.content, Content::Done { .. })
        });
        if !is_under_way && !reports.iter().any(|it| it.from == worker && it.time >= time) {
            let is_first = lanes.arrows.iter().all(|it| it.tint != Tint::Warning);
            let words = (is_first && moment.now.since(time) <= moment.config.work)
                .then(|| Phrase::new("report"));
            let arrow = LaneArrow::sent(worker, time, words, Tint::Warning);
            lanes.arrows.push(arrow.with_peer(COORDINATOR).stressed());
        }
        let holder = holders.get(piece as usize).copied().flatten();
        let has_it = moment.storages[worker.index()].node.is_some();
        let bar = lanes.bars.iter_mut().find(|it| (it.node, it.until) == (worker, Some(time)));
        if let Some(bar) =
            bar.filter(|_| is_over && has_it && holder.is_some_and(|it| it != worker))
        {
            bar.cell = Cell::new(bar.cell.text.clone(), Tint::Quiet, false);
            let cell = Cell::new(Phrase::new("is-unused"), Tint::Quiet, false);
            let next = lanes.bars.iter().find(|it| it.node == worker && it.from >= time);
            unused.push(service_lanes::bar(worker, time, next.map(|it| it.from), cell));
        }
    }
    lanes.bars.extend(unused);
}

fn mark_crashes(moment: &Illustrated<'_, MapReduce>, lanes: &mut Lanes) {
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
}

fn is_map(kind: Value) -> bool {
    Task::Map(0).named()[0] == kind
}

/// The last task of a node ends. It is filled if the node has finished it.
fn end(lanes: &mut Lanes, node: NodeId, time: Time, is_finished: bool) {
    let last = lanes.bars.iter_mut().rev().find(|bar| bar.node == node);
    if let Some(bar) = last.filter(|bar| bar.until.is_none()) {
        (bar.until, bar.cell.filled) = (Some(time), is_finished);
    }
}
