//! A server that has too much to do: the rate of calls, and how long the latest orders waited.

use super::Moment;
use crate::rpc::Node;
use crate::rpc::protocol_info::note;
use alloc::collections::BTreeSet;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Bars, Cell, Chart, Content, PastNote, Phrase, Series, Tint};
use faultline_kernel::{NodeId, Span, Time, Value};

/// A rate is the number of calls in the second before, in tenths, at so many moments.
const SECOND: Span = Span::seconds(1);
const TENTHS: u64 = 10;
const SAMPLE_EVERY: Span = Span::millis(100);
const SAMPLES: u64 = 32;
/// How many orders have a bar.
const ORDERS: usize = 11;
/// How many pauses a caller shows, and among how many of the latest calls they are looked for.
const PAUSES: usize = 2;
const CALLS_MAX: usize = 200;
const MICROS_PER_MILLI: u64 = 1_000;

/// New orders and all calls in a second, against what the server can do.
pub(super) fn rates(moment: &Moment<'_>) -> Chart {
    let last = moment.now.0 / SAMPLE_EVERY.0;
    let curve = |id, tint, kinds: &[u8]| {
        let notes = moment.past.notes(kinds);
        let until = |time: Time| notes.partition_point(|it| it.0 <= time) as u64;
        let point = |sample: u64| {
            let time = Time(sample * SAMPLE_EVERY.0);
            let earlier = time.0.checked_sub(SECOND.0).map_or(0, |begin| until(Time(begin)));
            (time, (until(time) - earlier) * TENTHS)
        };
        let points = (last.saturating_sub(SAMPLES)..=last).map(point).collect();
        let mut series = Series::steps(Some(Phrase::new(id)), tint, points);
        series.is_joined = true;
        series
    };
    let calls = curve("all-calls", Tint::Warning, &[note::CALLS, note::CALLS_AGAIN]);
    let orders = curve("new-orders", Tint::Hue(1), &[note::CALLS]);
    let mut chart = Chart::new(Phrase::new("rates"), vec![calls, orders]);
    let capacity = TENTHS * SECOND.0 / moment.config.work.0;
    chart.levels.push((
        capacity,
        Phrase::new("capacity").with("count", capacity / TENTHS),
        Tint::Plain,
    ));
    (chart.per_unit, chart.window) = (TENTHS, Some(Span(SAMPLES * SAMPLE_EVERY.0)));
    chart.marks = halts(moment);
    chart
}

/// How many orders the server has not dealt with yet.
pub(super) fn backlog(moment: &Moment<'_>) -> Chart {
    let (mut open, mut points) = (BTreeSet::new(), vec![(Time::ZERO, 0)]);
    for (time, _, told) in
        moment.past.notes(&[note::CALLS, note::PAYS, note::SKIPS, note::GIVES_UP])
    {
        let is_new = told.kind == note::CALLS;
        let Value::Number(order) = told.args[usize::from(is_new)] else { continue };
        if is_new {
            open.insert(order);
        } else {
            open.remove(&order);
        }
        points.push((time, open.len() as u64));
    }
    let series = Series::steps(Some(Phrase::new("unpaid")), Tint::Hue(1), points);
    let mut chart = Chart::new(Phrase::new("backlog"), vec![series]);
    (chart.window, chart.marks) = (Some(Span(SAMPLES * SAMPLE_EVERY.0)), halts(moment));
    chart
}

/// The last pauses of a caller between a timeout and its next call.
pub(super) fn pauses(moment: &Moment<'_>, caller: NodeId) -> Content {
    let calls = moment.past.notes(&[note::CALLS, note::CALLS_AGAIN]);
    let calls = &calls[calls.len().saturating_sub(CALLS_MAX)..];
    let order = |it: &PastNote| it.2.args[usize::from(it.2.kind == note::CALLS)];
    let pause = |(place, again): (usize, &PastNote)| {
        let before = calls[..place].iter().rfind(|it| order(it) == order(again))?;
        let pause = again.0.since(before.0 + moment.config.timeout).0 / MICROS_PER_MILLI;
        Some(Cell::new(Phrase::new("millis").with("count", pause), Tint::Hue(2), true))
    };
    let own = calls.iter().enumerate().rev().filter(|it| it.1.1 == caller);
    let mut cells: Vec<Cell> = own.filter_map(pause).take(PAUSES).collect();
    cells.reverse();
    Content::Log(cells, 0)
}

/// When the server last paid nothing for two timeouts although it was called, and when it went on.
fn halts(moment: &Moment<'_>) -> Vec<(Time, Phrase, Tint)> {
    let mut times: Vec<Time> =
        moment.past.notes(&[note::PAYS, note::SKIPS]).iter().map(|it| it.0).collect();
    times.push(moment.now);
    let repeats = moment.past.notes(&[note::CALLS_AGAIN]);
    let is_halt = |gap: &&[Time]| {
        gap[1].since(gap[0]).0 > 2 * moment.config.timeout.0
            && repeats.iter().any(|it| (gap[0]..gap[1]).contains(&it.0))
    };
    let Some(&[from, until]) = times.windows(2).rfind(is_halt) else { return Vec::new() };
    let mut marks = vec![(from, Phrase::new("stops"), Tint::Plain)];
    marks.extend((until < moment.now).then(|| (until, Phrase::new("goes-on"), Tint::Plain)));
    marks
}

/// For each of the latest orders, how long it was in the queue until its turn came.
pub(super) fn waits(moment: &Moment<'_>) -> Bars {
    let (past, work) = (moment.past, moment.config.work);
    let (calls, queued) = (past.notes(&[note::CALLS]), past.notes(&[note::QUEUES]));
    let ends = past.notes(&[note::PAYS, note::SKIPS]);
    let in_work = match &moment.storages[moment.config.server().index()].node {
        Some(Node::Server(server)) => server.queue.front().map(|call| call.key.order.into()),
        Some(Node::Caller(_)) | None => None,
    };
    let bar = |(asked, _, told): &PastNote| {
        let order = told.args[1];
        let first = |all: &[PastNote]| {
            let later = &all[all.partition_point(|it| it.0 < *asked)..];
            later.iter().find(|it| it.2.args[0] == order).copied()
        };
        let (turn, id, tint) = match first(&ends) {
            Some(end) if end.2.kind == note::PAYS => {
                (Time(end.0.0.saturating_sub(work.0)), "order-is-paid", Tint::Good)
            }
            Some(end) => (end.0, "order-is-skipped", Tint::Warning),
            None if in_work == Some(order) => {
                (ends.last().map_or(*asked, |it| it.0), "order-in-work", Tint::Hue(1))
            }
            None if first(&queued).is_none() => (moment.now, "order-is-sent", Tint::Quiet),
            None => (moment.now, "order-waits", Tint::Quiet),
        };
        let waited = first(&queued).map_or(0, |it| turn.0.saturating_sub(it.0.0));
        (Phrase::new(id).with("order", order), waited / MICROS_PER_MILLI, tint)
    };
    let mut all: Vec<_> = calls[calls.len().saturating_sub(ORDERS)..].iter().map(bar).collect();
    all.resize_with(ORDERS, Default::default);
    let mut bars = Bars::new(Phrase::new("order-waits-title"), all);
    bars.unit = Some("millis");
    if let Some(deadline) = moment.config.deadline {
        let last = Span(deadline.0.saturating_sub(work.0));
        bars.level = Some((last.0 / MICROS_PER_MILLI, Phrase::new("deadline").with("last", last)));
        bars.axis_min = deadline.0 / MICROS_PER_MILLI;
    }
    bars
}
