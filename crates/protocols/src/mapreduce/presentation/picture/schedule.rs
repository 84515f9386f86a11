//! Which worker had which task when, what the coordinator made of it, and what time was lost.

use super::attempts::{self, Attempt};
use super::{Moment, about_task, coordinator};
use crate::mapreduce::config::COORDINATOR;
use crate::mapreduce::protocol_info::{INFO, note};
use crate::mapreduce::{Content, Task};
use crate::shared::presentation::lane_bars::latest;
use crate::shared::presentation::past_messages::arrived;
use crate::shared::presentation::service_lanes::{band, bar};
use faultline_kernel::Time;
use faultline_kernel::illustration::{
    Bar, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, Phrase, Tint,
};

pub(super) const MAP: Tint = Tint::Hue(1);
const REDUCE: Tint = Tint::Good;
const REPEATED: Tint = Tint::Hue(2);
/// How many arrivals at a node the past has at most.
const ARRIVALS_KNOWN: usize = 512;

pub(super) fn lanes(moment: &Moment<'_>) -> Lanes {
    let (mut lanes, attempts) = (Lanes::new(moment.node_ids()), attempts::all(moment));
    lanes.messages = LaneMessages::None;
    for attempt in &attempts {
        let wait = wait_for_counts(moment, attempt);
        let begin = wait.as_ref().map_or(Some(attempt.from), |wait| wait.until);
        lanes.bars.extend(wait);
        if let Some(begin) = begin.filter(|_| begin != attempt.until) {
            lanes.bars.push(bar(attempt.node, begin, attempt.until, cell(moment, attempt)));
        }
        lanes.bars.extend(aftermath(moment, attempt, &attempts));
        if let Some(time) = order_arrival(moment, attempt).filter(|_| attempt.is_repeated) {
            let order = LaneArrow::received(attempt.node, time, None, REPEATED);
            lanes.arrows.push(order.with_peer(COORDINATOR).stressed());
        }
    }
    for told in latest(moment.notes(&[note::TAKES_FOR_FAILED])) {
        let words = Phrase::new("gives-up").with("worker", told.value("worker"));
        let words = Some(words.with("waited", told.value("waited")));
        lanes.events.push(LaneEvent::new(COORDINATOR, told.time, words, Tint::Warning));
    }
    add_lost_reports(moment, &attempts, &mut lanes);
    mark_forgotten_job(&attempts, &mut lanes);
    lanes.bars.sort_by_key(|bar| bar.from);
    lanes.events.sort_by_key(|event| event.time);
    lanes
}

/// When a map task reached its worker.
fn order_arrival(moment: &Moment<'_>, attempt: &Attempt) -> Option<Time> {
    let orders = arrived(moment.past, &INFO, attempt.node, "map");
    orders.iter().map(|order| order.time).find(|time| attempt.is_map() && *time >= attempt.from)
}

/// The bar of an attempt is filled once it is finished. A slow worker says how far it has come.
fn cell(moment: &Moment<'_>, attempt: &Attempt) -> Cell {
    let Some(task) = attempt.task else {
        return match attempt.until.filter(|_| attempt.is_finished) {
            _ if attempt.is_lost => Cell::new(Phrase::new("job-lost"), Tint::Warning, false),
            Some(end) => {
                let words = Phrase::new("job-took").with("time", end.since(attempt.from));
                Cell::new(words, Tint::Plain, true)
            }
            None => Cell::new(Phrase::new("job"), Tint::Plain, false),
        };
    };
    let is_slow = moment.config.slow_worker == Some(attempt.node);
    if is_slow
        && attempt.until.is_none()
        && let Some(begin) = order_arrival(moment, attempt)
    {
        let percent = moment.now.since(begin).0 * 100 / moment.config.work_of(attempt.node).0;
        let words = about_task("map-progress", task).with("percent", percent.min(99));
        return Cell::new(words, Tint::Warning, false);
    }
    let (id, tint) = match task {
        _ if attempt.is_lost => ("task-lost", Tint::Warning),
        _ if attempt.is_backup => ("backup", REPEATED),
        _ if attempt.is_repeated => ("redo", REPEATED),
        _ if is_slow => ("task", Tint::Warning),
        Task::Map(_) => ("task", MAP),
        Task::Reduce(_) => ("task", REDUCE),
    };
    Cell::new(about_task(id, task), tint, attempt.is_finished && !attempt.is_lost)
}

/// A reduce task that has read for much longer than a task takes is shown to wait, and its own bar
/// begins after that.
fn wait_for_counts(moment: &Moment<'_>, attempt: &Attempt) -> Option<Bar> {
    let task = attempt.task.filter(|_| attempt.is_reduce() && !attempt.is_lost)?;
    let end = attempt.until.unwrap_or(moment.now);
    let mut ready = moment.notes(&[note::HAS_ALL_PARTS]).into_iter();
    let ready = ready.find(|it| it.node == attempt.node && (attempt.from..=end).contains(&it.time));
    let until = ready.map(|ready| ready.time).or(attempt.until);
    let is_long = until.unwrap_or(end).since(attempt.from).0 > moment.config.work.0 * 3 / 2;
    let cell = Cell::new(about_task("reduce-waits", task), Tint::Quiet, false);
    is_long.then(|| bar(attempt.node, attempt.from, until, cell))
}

/// What follows a finished map task: that its counts were not used, or a long wait for a straggler.
fn aftermath(moment: &Moment<'_>, attempt: &Attempt, all: &[Attempt]) -> Option<Bar> {
    let (Some(Task::Map(piece)), Some(from)) = (attempt.task, attempt.until) else { return None };
    let job = &coordinator(moment)?.job;
    if !attempt.is_finished || attempt.is_lost || all.last()?.job != attempt.job {
        return None;
    }
    let mut later = all.iter().filter(|other| other.from >= from);
    let holder = job.map_output.get(piece as usize)?;
    let (until, words) = if job.client.is_none() && *holder != Some(attempt.node) {
        let next = later.find(|next| next.node == attempt.node);
        (next.map(|next| next.from), Phrase::new("is-unused"))
    } else {
        // Once the reduce tasks have begun, nobody waits for a map task any more.
        let next = later.find(|next| next.node == attempt.node || next.is_reduce());
        let until = next.map(|next| next.from);
        let time = until.unwrap_or(moment.now).since(from);
        let is_held_up =
            moment.config.slow_worker.is_some() && (until.is_some() || job.client.is_some());
        (is_held_up && time > moment.config.work).then_some(())?;
        (until, Phrase::new("idles").with("time", time))
    };
    Some(bar(attempt.node, from, until, Cell::new(words, Tint::Quiet, false)))
}

/// An arrow for each report of the last job that has not arrived. A recent one has words.
fn add_lost_reports(moment: &Moment<'_>, attempts: &[Attempt], lanes: &mut Lanes) {
    let Some(job) = attempts.last().map(|last| last.job) else { return };
    // Of a long run only the latest arrivals are known.
    let known = moment.past.arrivals(COORDINATOR);
    let known = known.first().filter(|_| known.len() >= ARRIVALS_KNOWN).map_or(job, |it| it.time);
    let reports = arrived(moment.past, &INFO, COORDINATOR, "map-done");
    let mut words = Some(Phrase::new("report"));
    for attempt in attempts.iter().filter(|it| it.is_map() && it.is_finished) {
        let Some(sent) = attempt.until.filter(|sent| *sent >= job.max(known)) else { continue };
        let is_under_way = moment.in_flight.iter().any(|(from, _, message)| {
            *from == attempt.node && matches!(message.content, Content::Done { .. })
        });
        if !is_under_way && !reports.iter().any(|it| it.from == attempt.node && it.time >= sent) {
            let words = words.take().filter(|_| moment.now.since(sent) <= moment.config.work);
            let arrow = LaneArrow::sent(attempt.node, sent, words, Tint::Warning);
            lanes.arrows.push(arrow.with_peer(COORDINATOR).stressed());
        }
    }
}

/// Once a job that was lost is asked for again, all that was done for it is wasted.
fn mark_forgotten_job(attempts: &[Attempt], lanes: &mut Lanes) {
    let mut jobs = attempts.iter().filter(|attempt| attempt.task.is_none());
    let Some((lost, again)) = jobs.next().filter(|job| job.is_lost).zip(jobs.next()) else {
        return;
    };
    let mut end = lost.from;
    for task in lanes.bars.iter_mut().filter(|it| it.node != COORDINATOR && it.from < again.from) {
        task.cell = Cell::new(task.cell.text.clone(), Tint::Quiet, false);
        end = end.max(task.until.unwrap_or(again.from));
    }
    lanes.bands.push(band(lost.from, Some(end), Phrase::new("wasted")));
    let words = Some(Phrase::new("asks-again"));
    lanes.events.push(LaneEvent::new(COORDINATOR, again.from, words, Tint::Plain));
}
