//! Timelines: the orders that the first worker takes one by one, the restarts of all workers, and
//! the lives of the last one.

use super::{Moment, STRATEGIES};
use crate::shared::declare::lane_bars::latest;
use crate::shared::declare::service_lanes::{arrivals, band, bar, timeline};
use crate::shared::declare::state_bars::state_bars;
use crate::supervision::config::{SUPERVISOR, TOP};
use crate::supervision::node_state::Node;
use crate::supervision::protocol_info::{INFO, note};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, LaneArrow, LaneEvent, Lanes, PastNote, Phrase, Tint};
use faultline_kernel::{NodeId, Span, Time};

const FIRST_WORKER: NodeId = NodeId(SUPERVISOR.0 + 1);
/// How many clients have a lane.
const CLIENTS: u8 = 5;
/// How much time the lanes of lives show at most. Their axis is linear, so that uptimes are true.
const WINDOW: Span = Span::seconds(1);

/// The waits of the clients, and a bar for each order that the first worker has counted.
pub(super) fn mailbox(moment: &Moment<'_>) -> Lanes {
    let mut lanes = timeline(vec![FIRST_WORKER], &[]);
    lanes.clients_above = CLIENTS;
    lanes.title = Some(Phrase::new("counter").with("worker", FIRST_WORKER));
    let Some(Node::Worker(worker)) = &moment.storages[FIRST_WORKER.index()].node else {
        return lanes;
    };
    // The counter began with the worker's present life.
    let completions = latest(moment.past.notes(&[note::COMPLETES]));
    for (count, (until, ..)) in (1..=worker.done).rev().zip(completions.iter().rev()) {
        let from = Time(until.0.saturating_sub(moment.config.work.0));
        let words = Phrase::new("counts").with("before", count - 1).with("after", count);
        let cell = Cell::new(words, Tint::Hue(u64::from(2 - count % 2)), true);
        lanes.bars.insert(0, bar(FIRST_WORKER, from, Some(*until), cell));
    }
    if let Some(order) = worker.mailbox.front() {
        let done = completions.last().map_or(Time::ZERO, |it| it.0);
        let earliest = Time(moment.now.0.saturating_sub(moment.config.work.0)).max(done);
        let requests =
            latest(moment.past.requests()).into_iter().filter(|it| it.node == FIRST_WORKER);
        let passed =
            arrivals(moment.past, &INFO, FIRST_WORKER, &["pass"]).into_iter().map(|it| it.time);
        let came = requests.map(|it| it.asked).chain(passed).filter(|time| *time >= earliest).min();
        let from = if done == earliest { done } else { came.unwrap_or(earliest) };
        let cell =
            Cell::new(Phrase::new("works").with("order", order.number()), Tint::Hue(1), false);
        lanes.bars.push(bar(FIRST_WORKER, from, None, cell));
    }
    lanes
}

/// When each worker ran, and who failed, was stopped and was started, in that order.
pub(super) fn restarts(moment: &Moment<'_>) -> Lanes {
    let past = moment.past;
    let workers = || (0..moment.config.workers).map(|rank| NodeId(FIRST_WORKER.0 + rank));
    let nodes = [SUPERVISOR].into_iter().chain(workers().rev()).collect();
    let mut lanes = timeline(nodes, &["exited", "stop", "kill", "start"]);
    let cell = |id, tint, filled| Some(Cell::new(Phrase::new(id), tint, filled));
    let (notes, mut changes) = (latest(past.notes(&[note::BEGINS, note::FAILS])), Vec::new());
    for worker in workers() {
        for (place, (time, _, told)) in notes.iter().filter(|it| it.1 == worker).enumerate() {
            let state = match told.kind {
                note::FAILS => cell("has-failed", Tint::Warning, true),
                _ if place == 0 => cell("runs", Tint::Hue(1), true),
                _ => cell("runs-afresh", Tint::Good, true),
            };
            changes.push((*time, worker, state));
        }
        let stops = arrivals(past, &INFO, worker, &["stop", "kill"]).into_iter();
        changes.extend(stops.map(|it| (it.time, worker, cell("is-stopped", Tint::Quiet, false))));
    }
    lanes.bars = state_bars(changes, past);
    // How the tree was started at first is not the subject.
    let first_failure = notes.iter().find(|it| it.2.kind == note::FAILS).map(|it| it.0);
    let starts = latest(past.notes(&[note::STARTS])).into_iter();
    let first = starts.filter(|it| first_failure.is_some_and(|failure| it.0 < failure));
    lanes.arrows =
        first.map(|it| LaneArrow::sent(it.1, it.0, None, Tint::Quiet).hidden()).collect();
    // A worker repeats its signal until it is started.
    let signals = arrivals(past, &INFO, SUPERVISOR, &["exited"]);
    for pair in signals.windows(2).filter(|it| it[0].from == it[1].from) {
        let (worker, between) = (pair[1].from, pair[0].time..pair[1].time);
        let is_news = |it: &PastNote| it.1 == worker && it.2.kind == note::FAILS;
        if !notes.iter().any(|it| is_news(it) && between.contains(&it.0)) {
            let repeat = LaneArrow::received(SUPERVISOR, between.end, None, Tint::Quiet);
            lanes.arrows.push(repeat.with_peer(worker).hidden());
        }
    }
    lanes
}

/// When the last worker ran, and the failures that the supervisors hold against their limit.
pub(super) fn lives(moment: &Moment<'_>) -> Lanes {
    let (past, worker) = (moment.past, NodeId(SUPERVISOR.0 + moment.config.workers));
    let mut lanes = timeline(vec![TOP, SUPERVISOR, worker], &["exited"]);
    lanes.window = Some(Span(moment.now.0.min(WINDOW.0)));
    let own = latest(past.notes(&[note::BEGINS, note::FAILS])).into_iter();
    let own = own.filter(|it| it.1 == worker).map(|(time, _, told)| {
        let runs = Cell::new(Phrase::new("runs"), Tint::Good, true);
        (time, worker, (told.kind == note::BEGINS).then_some(runs))
    });
    let stops = arrivals(past, &INFO, worker, &["stop", "kill"]);
    lanes.bars = state_bars(own.chain(stops.iter().map(|it| (it.time, worker, None))), past);
    let failures = latest(past.notes(&[&STRATEGIES[..], &[note::GIVES_UP]].concat()));
    for node in [TOP, SUPERVISOR] {
        let Some(Node::Supervisor(it)) = &moment.storages[node.index()].node else { continue };
        let own = failures.iter().rev().filter(|it| it.1 == node);
        let limit = moment.config.restarts_max as usize;
        for (count, (time, _, told)) in (1..=it.restarts.len()).rev().zip(own) {
            let id = if told.kind == note::GIVES_UP { "gives-up" } else { "restarts" };
            let tint = if count > limit { Tint::Warning } else { Tint::Hue(1) };
            let words = Phrase::new(id).with("count", count as u64);
            lanes.events.push(LaneEvent::new(node, *time, Some(words), tint));
            if count == limit + 1 && told.kind != note::GIVES_UP {
                let words = Phrase::new("over-limit").with("limit", limit as u64);
                lanes.bands.push(band(*time, None, words));
            }
        }
    }
    lanes.events.sort_by_key(|event| event.time);
    lanes
}
