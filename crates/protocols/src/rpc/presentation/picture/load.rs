//! A server that has too much to do: the rate of calls, the unpaid orders, and their waits.

use super::graph::{caller, calls_row, queued_repeats};
use super::history::{Order, orders_of};
use super::{FIRST_ATTEMPT, Moment, callers, server_queue};
use crate::rpc::protocol_info::note;
use crate::shared::presentation::picture_parts::latest_bars;
use crate::shared::presentation::service_cards::{counted, millis, newest};
use crate::shared::presentation::service_graph::{set_rows, set_status};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, Chart, Content, Figure, Illustration, Noted, Phrase, Row, Series, Tint,
};
use faultline_kernel::{Span, Time};

/// A rate is the number of calls in the second before, in tenths, at so many moments.
const SECOND: Span = Span::seconds(1);
const TENTHS: u64 = 10;
const SAMPLE_EVERY: Span = Span::millis(100);
const SAMPLES: u64 = 32;
/// How many orders have a bar.
const ORDERS: usize = 11;
/// How many pauses a caller shows.
const PAUSES: usize = 2;

/// New orders and all calls in a second, against what the server can do.
pub(super) fn rates(moment: &Moment<'_>) -> Figure {
    let last = moment.now.0 / SAMPLE_EVERY.0;
    let curve = |id, tint, kinds: &[u8]| {
        let notes = moment.notes(kinds);
        let count_until = |time: Time| notes.partition_point(|note| note.time <= time) as u64;
        let times = (last.saturating_sub(SAMPLES)..=last).map(|it| Time(it * SAMPLE_EVERY.0));
        let point = |time| (time, (count_until(time) - count_until(time - SECOND)) * TENTHS);
        let mut series = Series::steps(Some(Phrase::new(id)), tint, times.map(point).collect());
        series.is_joined = true;
        series
    };
    let calls = curve("all-calls", Tint::Warning, &[note::CALLS, note::CALLS_AGAIN]);
    let orders = curve("new-orders", FIRST_ATTEMPT, &[note::CALLS]);
    let mut chart = chart(moment, "rates", vec![calls, orders]);
    let capacity = TENTHS * SECOND.0 / moment.config.work.0;
    let words = Phrase::new("capacity").with("count", capacity / TENTHS);
    chart.levels.push((capacity, words, Tint::Plain));
    chart.per_unit = TENTHS;
    Figure::Chart(chart)
}

/// How many orders the server has not dealt with yet.
pub(super) fn backlog(moment: &Moment<'_>) -> Figure {
    let (mut open, mut points) = (BTreeSet::new(), vec![(Time::ZERO, 0)]);
    for note in moment.notes(&[note::CALLS, note::PAYS, note::SKIPS, note::GIVES_UP]) {
        match note.kind {
            note::CALLS => open.insert(note.number("order")),
            _ => open.remove(&note.number("order")),
        };
        points.push((note.time, open.len() as u64));
    }
    let series = Series::steps(Some(Phrase::new("unpaid")), FIRST_ATTEMPT, points);
    Figure::Chart(chart(moment, "backlog", vec![series]))
}

/// A chart with marks at the last time in which the server was called in vain for two timeouts.
fn chart(moment: &Moment<'_>, title: &'static str, series: Vec<Series>) -> Chart {
    let mut chart = Chart::new(Phrase::new(title), series);
    chart.window = Some(Span(SAMPLES * SAMPLE_EVERY.0));
    let (done, retries) =
        (moment.notes(&[note::PAYS, note::SKIPS]), moment.notes(&[note::CALLS_AGAIN]));
    let times: Vec<Time> = done.iter().map(|note| note.time).chain([moment.now]).collect();
    let is_halt = |gap: &&[Time]| {
        gap[1].since(gap[0]).0 > 2 * moment.config.timeout.0
            && retries.iter().any(|retry| (gap[0]..gap[1]).contains(&retry.time))
    };
    if let Some(&[from, until]) = times.windows(2).rfind(is_halt) {
        chart.marks.push((from, Phrase::new("payments-stop"), Tint::Plain));
        let goes_on = (until, Phrase::new("payments-go-on"), Tint::Plain);
        chart.marks.extend((until < moment.now).then_some(goes_on));
    }
    chart
}

/// Each box has only its calls as dots, and the server counts the repeats among them.
pub(super) fn add_queues(picture: &mut Illustration, moment: &Moment<'_>) {
    for node in callers(moment) {
        let open = caller(moment, node).into_iter().flat_map(|caller| caller.open.values());
        let repeats: Vec<bool> = open.map(|call| call.attempts > 1).collect();
        set_rows(picture, node, vec![calls_row("open-orders", &repeats)]);
    }
    let (server, repeats) = (moment.config.server(), queued_repeats(moment));
    set_rows(picture, server, vec![calls_row("queue", &repeats)]);
    let repeated = repeats.iter().filter(|is_repeat| **is_repeat).count() as u64;
    let status = counted("queued", repeats.len()).with("repeats", repeated);
    set_status(&mut picture.cards[server.index()], status, Tint::Plain);
}

/// A caller that backs off shows its last pauses, and how often a reply came during one.
pub(super) fn add_pauses(picture: &mut Illustration, moment: &Moment<'_>) {
    for caller in callers(moment) {
        let (orders, mut pauses) = (orders_of(moment, caller), BTreeMap::new());
        for pair in orders.iter().flat_map(|order| order.calls.windows(2)) {
            let pause = pair[0].pause.map_or(0, |from| millis(pair[1].sent.since(from)));
            let words = Phrase::new("millis").with("count", pause);
            pauses.insert(pair[1].sent, Cell::new(words, Tint::Hue(2), true));
        }
        let pauses: Vec<Cell> = pauses.into_values().collect();
        let is_paid_in_pause = |order: &&Order| {
            order.is_paid && order.calls.last().is_some_and(|call| call.pause < order.end)
        };
        let saved = counted("saved-retries", orders.iter().filter(is_paid_in_pause).count());
        let rows = vec![
            Row::memory("pauses", Content::Log(newest(&pauses, PAUSES).to_vec(), 0)),
            Row::memory("pauses-saved", Content::Words(saved, Tint::Good)),
        ];
        set_rows(picture, caller, rows);
    }
}

/// For each of the latest orders, how long it was in the queue until its turn came.
pub(super) fn waits(moment: &Moment<'_>) -> Figure {
    let (work, now) = (moment.config.work, moment.now);
    let (queued, ends) = (moment.notes(&[note::QUEUES]), moment.notes(&[note::PAYS, note::SKIPS]));
    let in_work = server_queue(moment).and_then(|queue| Some(queue.front()?.key.order.into()));
    let bar = |call: &Noted| {
        let order = call.value("order");
        let first = |notes: &[Noted]| notes.iter().find(|it| it.value("order") == order).copied();
        let (turn, id, tint) = match first(&ends) {
            Some(end) if end.kind == note::PAYS => {
                let worked = moment.past.waited(end.node, &["work"], end.time).unwrap_or(work);
                (end.time - worked, "order-is-paid", Tint::Good)
            }
            Some(end) => (end.time, "order-is-skipped", Tint::Warning),
            None if in_work == Some(order) => {
                (ends.last().map_or(call.time, |end| end.time), "order-in-work", FIRST_ATTEMPT)
            }
            None if first(&queued).is_none() => (now, "order-is-sent", Tint::Quiet),
            None => (now, "order-waits", Tint::Quiet),
        };
        let waited = first(&queued).map_or(0, |note| millis(turn.since(note.time)));
        (Phrase::new(id).with("order", order), waited, tint)
    };
    let calls = moment.notes(&[note::CALLS]);
    let mut bars = latest_bars("time-in-queue", "millis", &calls, ORDERS, bar);
    if let Some(deadline) = moment.config.deadline {
        let last = Span(deadline.0.saturating_sub(work.0));
        bars.level = Some((millis(last), Phrase::new("too-late").with("waited", last)));
        bars.axis_min = millis(deadline);
    }
    Figure::Bars(bars)
}
