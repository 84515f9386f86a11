//! The picture: the data on its way through the phases, or the schedule.

mod flow;
mod schedule;
mod waits;

use super::config::COORDINATOR;
use super::node_state::Node;
use super::{Coordinator, MapReduce, Task, TaskPhase, Worker};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Figure, FigurePlace, Illustrated, Illustration, Phrase, Sign, Structure, Tint, Trace,
};
use faultline_kernel::{NodeId, ShortText};

pub(super) fn illustrate(moment: &Illustrated<'_, MapReduce>) -> Illustration {
    let (mut picture, mut places) = (Illustration::default(), Vec::new());
    let is_schedule = matches!(moment.focus, "schedule" | "pieces");
    let lanes = is_schedule.then(|| schedule::lanes(moment));
    // The workers stand in one row, below the coordinator.
    let workers = u8::try_from(moment.config.workers).unwrap_or(1);
    for (member, node, _) in moment.nodes() {
        let (coordinator, worker) = match node {
            Some(Node::Coordinator(coordinator)) => (Some(coordinator), None),
            Some(Node::Worker(worker)) => (None, Some(worker)),
            None => (None, None),
        };
        if member.id == COORDINATOR {
            picture.cards.push(coordinator_card(coordinator));
            places.push([workers - 1, 0]);
        } else {
            let is_slow = moment.config.slow_worker == Some(member.id);
            let mut card = worker_card(member.id, worker, is_slow);
            // A task is a worker's from its assignment on, as its bar says.
            let bars = lanes.iter().flat_map(|it| &it.bars).filter(|it| it.node == member.id);
            if bars
                .filter(|it| it.until.is_none())
                .any(|it| !matches!(it.cell.text.id, Some("idles" | "is-unused")))
            {
                card.status = Some(Phrase::new("is-busy"));
            }
            picture.cards.push(card);
            places.push([2 * u8::try_from(member.rank).unwrap_or(0), 1]);
        }
    }
    if workers == 4 {
        // A phone has no space for four cards in a row, so two stand on each side.
        places = Vec::from([[1, 1], [0, 0], [2, 0], [2, 2], [0, 2]]);
    }
    picture.structure = Structure::Places(places);
    picture.traces = Some(links(moment));
    (picture.has_much_traffic, picture.has_quiet_clients) = (true, true);
    picture.figure = Some(lanes.map_or_else(|| Figure::Tree(flow::tree(moment)), Figure::Lanes));
    picture.figure_place = FigurePlace::Alone;
    let is_sparse = moment.focus == "word" || moment.config.map_tasks <= flow::FEW_PIECES;
    picture.stage_needed = match is_schedule {
        true => (workers <= 4).then_some([800, 460]),
        false => Some(if is_sparse { [680, 390] } else { [800, 470] }),
    };
    picture
}

fn coordinator<'a>(moment: &Illustrated<'a, MapReduce>) -> Option<&'a Coordinator> {
    match &moment.storages[COORDINATOR.index()].node {
        Some(Node::Coordinator(coordinator)) => Some(coordinator),
        Some(Node::Worker(_)) | None => None,
    }
}

/// A line to each worker. It warns if the coordinator takes the worker to have failed.
fn links(moment: &Illustrated<'_, MapReduce>) -> Vec<Trace> {
    let link = |id: NodeId| {
        let mut records = coordinator(moment).into_iter().flat_map(|it| &it.workers);
        match records.any(|(worker, record)| *worker == id && record.failed) {
            true => Trace::arrow(COORDINATOR, id, Tint::Warning)
                .weak()
                .saying(Phrase::new("taken-for-failed")),
            false => Trace::line(COORDINATOR, id),
        }
    };
    moment.members.iter().map(|it| it.id).filter(|id| *id != COORDINATOR).map(link).collect()
}

fn task_name(task: Task) -> Phrase {
    let [kind, number] = task.named();
    Phrase::new("task").with("kind", kind).with("number", number)
}

fn coordinator_card(coordinator: Option<&Coordinator>) -> Card {
    let mut card = Card::new(Sign::new("ClipboardList"), Some(Phrase::new("coordinator")));
    card.tint = Some(Tint::Plain);
    let job = coordinator.map(|it| &it.job).filter(|job| !job.map_output.is_empty());
    card.status = Some(job.map_or(Phrase::new("has-no-job"), |job| {
        let progress = |id, done: usize, all: usize| {
            Phrase::new(id).with("done", done as u64).with("all", all as u64)
        };
        match job.map_output.iter().flatten().count() {
            _ if job.client.is_none() => Phrase::new("job-is-done"),
            maps if maps < job.map_output.len() => {
                progress("maps-done", maps, job.map_output.len())
            }
            _ => progress("reduces-done", job.results.iter().flatten().count(), job.results.len()),
        }
    }));
    card
}

fn worker_card(id: NodeId, worker: Option<&Worker>, is_slow: bool) -> Card {
    let letter = char::from_u32(u32::from('A') + id.0 - 1).unwrap_or('?');
    let name = Phrase::new("worker").with("letter", ShortText::format(format_args!("{letter}")));
    let mut card = Card::new(if is_slow { Sign::new("Snail") } else { Sign::SERVER }, Some(name));
    card.tint = Some(if is_slow { Tint::Warning } else { schedule::MAP });
    let task = worker.and_then(|it| it.task.as_ref()).filter(|it| it.phase != TaskPhase::Finished);
    card.status = Some(task.map_or(Phrase::new("is-idle"), |task| task_name(task.task)));
    card
}
