//! What a schedule loses: the progress of a slow worker, the time in which others wait for it or
//! for counts, and the work of a job that its coordinator has forgotten.

use super::schedule::REDUCE;
use crate::mapreduce::MapReduce;
use crate::mapreduce::config::COORDINATOR;
use crate::mapreduce::protocol_info::{INFO, note};
use crate::shared::declare::service_lanes::{arrivals, band, bar};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Bar, Cell, Illustrated, LaneEvent, Lanes, Phrase, Tint};
use faultline_kernel::{Span, Time};

type Moment<'a> = Illustrated<'a, MapReduce>;

pub(super) fn mark(moment: &Moment<'_>, lanes: &mut Lanes) {
    mark_reading(moment, lanes);
    mark_straggler(moment, lanes);
    mark_forgotten_job(lanes);
    lanes.bars.sort_by_key(|it| it.from);
    lanes.events.sort_by_key(|it| it.time);
}

/// A reduce task that has read for longer than two tasks take is shown to wait.
fn mark_reading(moment: &Moment<'_>, lanes: &mut Lanes) {
    let (ready, mut work) = (moment.past.notes(&[note::HAS_ALL_PARTS]), Vec::new());
    for task in lanes.bars.iter_mut().filter(|it| it.cell.tint == REDUCE) {
        let end = task.until.unwrap_or(moment.now);
        let read = ready.iter().find(|it| it.1 == task.node && (task.from..=end).contains(&it.0));
        let read = read.map(|it| it.0);
        if read.unwrap_or(end).since(task.from).0 > moment.config.work.0 * 3 / 2 {
            work.extend(read.map(|read| bar(task.node, read, task.until, task.cell.clone())));
            let words = Phrase::new("waits").with_phrase("task", task.cell.text.clone());
            (task.cell, task.until) = (Cell::new(words, Tint::Quiet, false), read.or(task.until));
        }
    }
    lanes.bars.extend(work);
}

/// The slow worker says how far it has come, and the others how long they have had nothing to do.
fn mark_straggler(moment: &Moment<'_>, lanes: &mut Lanes) {
    let Some(slow) = moment.config.slow_worker else { return };
    let assigned = arrivals(moment.past, &INFO, slow, &["map"]);
    for task in lanes.bars.iter_mut().filter(|it| it.node == slow && it.until.is_none()) {
        let Some(begin) = assigned.iter().find(|it| it.time >= task.from) else { continue };
        let percent = moment.now.since(begin.time).0 * 100 / moment.config.work_of(slow).0.max(1);
        let words = Phrase::new("progress").with_phrase("task", task.cell.text.clone());
        task.cell.text = words.with("percent", percent.min(99));
    }
    let job = lanes.bars.iter().rfind(|it| it.node == COORDINATOR).map(|it| (it.from, it.until));
    let Some((begin, end)) = job else { return };
    let mut idle = Vec::new();
    for worker in moment.config.workers().filter(|it| moment.storages[it.index()].node.is_some()) {
        let own: Vec<&Bar> = lanes.bars.iter().filter(|it| it.node == worker).collect();
        for (place, task) in own.iter().enumerate().filter(|it| it.1.from >= begin) {
            let Some(from) = task.until else { continue };
            // Once the reduce tasks have begun, nobody waits for a map task any more.
            let reduces = lanes.bars.iter().filter(|it| it.cell.tint == REDUCE && it.from >= begin);
            let next = own.get(place + 1).map(|it| it.from);
            let until = reduces.map(|it| it.from).chain(next).chain(end).min();
            let time = Span(until.unwrap_or(moment.now).0.saturating_sub(from.0));
            if time > moment.config.work {
                let cell = Cell::new(Phrase::new("idles").with("time", time), Tint::Quiet, false);
                idle.push(bar(worker, from, until, cell));
            }
        }
    }
    lanes.bars.extend(idle);
}

/// Once a job that was lost is asked for again, all that was done for it is wasted.
fn mark_forgotten_job(lanes: &mut Lanes) {
    let jobs: Vec<&Bar> = lanes.bars.iter().filter(|it| it.node == COORDINATOR).collect();
    let [lost, again] = jobs[..] else { return };
    if lost.cell.tint != Tint::Warning {
        return;
    }
    let (first, second) = (lost.from, again.from);
    let mut last: Time = first;
    for task in lanes.bars.iter_mut().filter(|it| it.node != COORDINATOR && it.from < second) {
        (task.cell.tint, task.cell.filled) = (Tint::Quiet, false);
        last = last.max(task.until.unwrap_or(second));
    }
    lanes.bands.push(band(first, Some(last), Phrase::new("wasted")));
    let words = Some(Phrase::new("asks-again"));
    lanes.events.push(LaneEvent::new(COORDINATOR, second, words, Tint::Plain));
}
