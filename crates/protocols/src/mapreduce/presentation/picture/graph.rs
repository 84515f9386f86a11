//! The graph: how far the job is, what each worker does, and which map output it holds.

use super::schedule::MAP;
use super::{Moment, about_task, coordinator, worker};
use crate::mapreduce::TaskPhase;
use crate::mapreduce::config::COORDINATOR;
use crate::shared::presentation::picture_parts::named;
use crate::shared::presentation::service_cards::{cells, counted, lettered, millis};
use crate::shared::presentation::service_graph::{linked, needing_each, set_status};
use alloc::vec;
use alloc::vec::Vec;
use core::cmp::Reverse;
use faultline_kernel::illustration::{
    Card, Cell, Content, Illustration, Phrase, Row, Sign, Structure, Tint, Trail,
};
use faultline_kernel::{NodeId, ShortText};

/// How many words of the result are named.
const WORDS_SHOWN: usize = 3;

pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let workers: Vec<NodeId> = moment.config.workers().collect();
    let mut cards = vec![coordinator_card(moment)];
    cards.extend(workers.iter().map(|id| worker_card(moment, *id)));
    let links = workers.iter().map(|id| link(moment, *id)).collect();
    let tiers = vec![vec![COORDINATOR], workers];
    let mut graph = needing_each(3, &tiers);
    graph.routine = Some(Phrase::new("pings"));
    let mut picture = linked(cards, links, Structure::Tiers(tiers), graph);
    picture.tally = result(moment).map(|counts| (counts, Tint::Good));
    picture
}

fn coordinator_card(moment: &Moment<'_>) -> Card {
    let mut card = Card::new(Sign::new("ClipboardList"), Some(Phrase::new("coordinator")));
    let Some(job) = coordinator(moment).map(|coordinator| &coordinator.job) else { return card };
    let maps = job.map_output.iter().flatten().count();
    let (status, tint) = match job.client {
        _ if job.map_output.is_empty() => ("has-no-job", Tint::Plain),
        None => ("job-is-done", Tint::Good),
        Some(_) if maps < job.map_output.len() => ("is-mapping", Tint::Plain),
        Some(_) => ("is-reducing", Tint::Plain),
    };
    set_status(&mut card, Phrase::new(status), tint);
    let progress = |label, done: usize, all: u32| {
        let share = Content::plain(counted("done-of", done).with("all", all));
        Row::memory(label, share).with_bar(done as u64, all.into())
    };
    card.rows = vec![
        progress("maps", maps, moment.config.map_tasks).showing(&["maps-done"]),
        progress("reduces", job.results.iter().flatten().count(), moment.config.reduce_tasks),
    ];
    card
}

fn worker_card(moment: &Moment<'_>, id: NodeId) -> Card {
    let is_slow = moment.config.slow_worker == Some(id);
    let busy = if is_slow { Tint::Warning } else { MAP };
    let (status, tint) = match worker(moment, id).and_then(|worker| worker.task.as_ref()) {
        Some(own) if own.phase == TaskPhase::Reading => {
            let status = Phrase::new("has-fetched").with("count", own.pieces_read());
            (status.with("all", moment.config.map_tasks), busy)
        }
        Some(own) if own.phase == TaskPhase::Working => (about_task("runs", own.task), busy),
        Some(own) => (about_task("finished", own.task), Tint::Plain),
        None => (Phrase::new("is-idle"), Tint::Quiet),
    };
    let sign = if is_slow { Sign::new("Snail") } else { Sign::SERVER };
    let mut card =
        named(sign, lettered("worker", id.0 - 1, moment.config.workers), status, Some(tint));
    card.rows.push(Row::memory("has-maps", output(moment, id)));
    card.box_lines = Some(2);
    card
}

/// The map tasks whose output a worker has.
fn output(moment: &Moment<'_>, id: NodeId) -> Content {
    let Some(worker) = worker(moment, id) else { return Content::Nothing };
    let pieces = worker.map_output.keys().map(|piece| Cell::new(Phrase::of(piece + 1), MAP, true));
    cells(pieces, worker.map_output.len())
}

/// The task that a worker was given, or for how long it has not answered the coordinator's pings.
fn link(moment: &Moment<'_>, id: NodeId) -> Trail {
    let (line, arrow) = (Trail::line(COORDINATOR, id), |tint| Trail::arrow(COORDINATOR, id, tint));
    let Some(coordinator) = coordinator(moment) else { return line };
    let Some(record) = coordinator.workers.get(&id) else { return line };
    let silence = moment.clocks[COORDINATOR.index()].since(record.heard_at);
    let is_pinged = coordinator.job.client.is_some() && !record.failed;
    if is_pinged && silence.0 > moment.config.silence_max().0 / 2 {
        arrow(Tint::Warning).saying(Phrase::new("silent-for").with("millis", millis(silence)))
    } else if let Some(given) = record.assignment {
        arrow(MAP).saying(about_task("task", given.task))
    } else if record.failed {
        arrow(Tint::Warning).weak().saying(Phrase::new("declared-failed"))
    } else {
        line
    }
}

/// The most frequent words, once the job is done.
fn result(moment: &Moment<'_>) -> Option<Phrase> {
    let job = &coordinator(moment)?.job;
    let mut counts: Vec<_> = job.results.iter().flatten().flatten().collect();
    counts.sort_by_key(|(_, count)| Reverse(**count));
    let named = counts.iter().take(WORDS_SHOWN).map(|(word, count)| {
        Phrase::new("times").with("word", ShortText::new(word)).with("count", **count)
    });
    let is_done = job.client.is_none() && !counts.is_empty();
    is_done.then(|| Phrase::new("counted-words").with_phrase("words", Phrase::list(named)))
}
