//! Timelines: the restarts of all workers, and the lives of the last one.

use super::{FIRST_WORKER, Moment, STRATEGIES, address_at, edges};
use crate::shared::declare::lane_bars::latest;
use crate::shared::declare::service_lanes::{arrivals, bar, timeline};
use crate::shared::declare::state_bars::state_bars;
use crate::supervision::config::{SUPERVISOR, Strategy, TOP};
use crate::supervision::node_state::Node;
use crate::supervision::protocol_info::{INFO, note};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, LaneArrow, LaneEvent, Lanes, PastNote, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How much time the lanes of lives show at most. Their axis is linear, so that uptimes are true.
const WINDOW: Span = Span::seconds(1);
/// How much of the time before the first failure they show.
const LEAD: Span = Span::millis(70);

/// The lives of the workers. Unless all start together anyway, each says which addresses it has.
fn states(moment: &Moment<'_>, workers: &[NodeId], notes: &[PastNote]) -> Vec<Bar> {
    let (begins, mut changes) = (moment.past.notes(&[note::BEGINS]), Vec::new());
    let cell = |id, tint, filled| Some(Cell::new(Phrase::new(id), tint, filled));
    for &worker in workers {
        for (place, (time, _, told)) in notes.iter().filter(|it| it.1 == worker).enumerate() {
            let at = |worker| address_at(moment, &begins, worker, *time);
            let words = match moment.config.strategy {
                Strategy::OneForAll => Phrase::new(if place == 0 { "runs" } else { "runs-afresh" }),
                _ if worker == FIRST_WORKER => {
                    Phrase::new("runs-at").with_phrase("own", at(worker))
                }
                Strategy::OneForOne | Strategy::RestForOne => Phrase::new("runs-and-sends")
                    .with_phrase("own", at(worker))
                    .with_phrase("next", at(NodeId(worker.0 - 1))),
            };
            let state = match told.kind {
                note::FAILS => cell("has-failed", Tint::Warning, true),
                _ => Some(Cell::new(
                    words,
                    if place == 0 { Tint::Hue(1) } else { Tint::Good },
                    place > 0,
                )),
            };
            changes.push((*time, worker, state));
        }
        let stops = arrivals(moment.past, &INFO, worker, &["stop", "kill"]).into_iter();
        changes.extend(stops.map(|it| (it.time, worker, cell("is-stopped", Tint::Quiet, false))));
    }
    state_bars(changes, moment.past)
}

/// An order that was sent to an address which is gone ends in a warning.
fn add_lost_orders(moment: &Moment<'_>, lanes: &mut Lanes) {
    let begins = moment.past.notes(&[note::BEGINS]);
    for (time, worker, told) in latest(moment.past.notes(&[note::ADDRESS_IS_GONE])) {
        let Value::Node(sender) = told.args[0] else { continue };
        let Some((began, ..)) = begins.iter().rfind(|it| it.1 == sender && it.0 < time) else {
            continue;
        };
        let about = |id| {
            Some(Phrase::new(id).with_phrase("old", address_at(moment, &begins, worker, *began)))
        };
        lanes.arrows.push(LaneArrow::received(worker, time, about("order-for"), Tint::Warning));
        lanes.events.push(LaneEvent::new(worker, time, about("order-lost"), Tint::Warning));
    }
}

/// When each worker ran, and who failed, was stopped and was started, in that order.
pub(super) fn restarts(moment: &Moment<'_>) -> Lanes {
    let past = moment.past;
    let workers: Vec<_> =
        (0..moment.config.workers).map(|it| NodeId(FIRST_WORKER.0 + it)).collect();
    let nodes = [&[SUPERVISOR], &workers[..]].concat();
    let mut lanes = timeline(nodes, &["exited", "stop", "kill", "start", "pass"]);
    let notes = latest(past.notes(&[note::BEGINS, note::FAILS]));
    lanes.bars = states(moment, &workers, &notes);
    let failures = notes.iter().filter(|it| it.2.kind == note::FAILS);
    if let Some((failure, ..)) = failures.clone().next() {
        // How the tree was started at first is not the subject: the first lives begin together.
        let firsts = lanes.bars.iter().map(|it| it.from).filter(|from| from < failure);
        let begin = firsts.max().unwrap_or(*failure);
        lanes.bars.iter_mut().for_each(|bar| bar.from = bar.from.max(begin));
        lanes.bars.retain(|bar| bar.until.is_none_or(|until| until >= bar.from));
        let starts = latest(past.notes(&[note::STARTS])).into_iter().filter(|it| it.0 < *failure);
        lanes
            .arrows
            .extend(starts.map(|it| LaneArrow::sent(it.1, it.0, None, Tint::Quiet).hidden()));
    }
    let report = Some(Phrase::new("reports"));
    lanes
        .arrows
        .extend(failures.map(|it| LaneArrow::sent(it.1, it.0, report.clone(), Tint::Warning)));
    for it in edges::decision(moment).iter().flat_map(|it| edges::commands(moment, it.0)) {
        let tint = if it.is_start { Tint::Good } else { Tint::Plain };
        lanes.arrows.push(LaneArrow::received(it.actor, it.time, Some(it.words), tint));
    }
    add_lost_orders(moment, &mut lanes);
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
    let mut lanes = timeline(vec![TOP, SUPERVISOR, worker], &["exited", "start"]);
    let mut own = latest(past.notes(&[note::BEGINS, note::FAILS]));
    own.retain(|it| it.1 == worker);
    let failures = own.iter().filter(|it| it.2.kind == note::FAILS);
    let first = failures.clone().next().map_or(Time::ZERO, |it| it.0);
    lanes.window = Some(Span((moment.now.since(first).0 + LEAD.0).min(WINDOW.0).min(moment.now.0)));
    for (time, ..) in failures {
        lanes.events.push(LaneEvent::new(worker, *time, Some(Phrase::new("fails")), Tint::Warning));
        lanes.arrows.push(LaneArrow::sent(worker, *time, None, Tint::Warning));
    }
    let starts = arrivals(past, &INFO, worker, &["start"]).into_iter();
    lanes.arrows.extend(starts.map(|it| LaneArrow::received(worker, it.time, None, Tint::Hue(1))));
    let runs = Cell::new(Phrase::new("runs"), Tint::Hue(1), false);
    let own =
        own.iter().map(|it| (it.0, worker, (it.2.kind == note::BEGINS).then(|| runs.clone())));
    let stops = arrivals(past, &INFO, worker, &["stop", "kill"]);
    lanes.bars = state_bars(own.chain(stops.iter().map(|it| (it.time, worker, None))), past);
    let decisions = latest(past.notes(&[&STRATEGIES[..], &[note::GIVES_UP]].concat()));
    for node in [TOP, SUPERVISOR] {
        let Some(Node::Supervisor(it)) = &moment.storages[node.index()].node else { continue };
        let own = decisions.iter().rev().filter(|it| it.1 == node);
        let limit = moment.config.restarts_max as usize;
        for (count, (time, _, told)) in (1..=it.restarts.len()).rev().zip(own) {
            let id = if told.kind == note::GIVES_UP { "gives-up" } else { "restarts" };
            let tint = if count > limit { Tint::Warning } else { Tint::Hue(1) };
            let words = Phrase::new(id).with("count", count as u64);
            lanes.events.push(LaneEvent::new(node, *time, Some(words), tint));
            if count == limit + 1 && told.kind != note::GIVES_UP && node == SUPERVISOR {
                let untold = Cell::new(Phrase::new("is-not-told"), Tint::Warning, false);
                lanes.bars.push(bar(TOP, *time, None, untold));
            }
        }
    }
    lanes.events.sort_by_key(|event| event.time);
    lanes
}
