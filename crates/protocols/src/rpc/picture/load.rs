//! A server that has too much to do: the rate of calls, and how long the latest orders waited.

use super::Moment;
use crate::rpc::protocol_info::note;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Bars, Chart, PastNote, Phrase, Series, Tint};
use faultline_kernel::{Span, Time};

/// A rate is the number of calls in the second before, in tenths, at so many moments.
const SECOND: Span = Span::seconds(1);
const TENTHS: u64 = 10;
const SAMPLE_EVERY: Span = Span::millis(100);
const SAMPLES: u64 = 32;
/// How many orders have a bar.
const ORDERS: usize = 10;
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
    let calls = curve("all-calls", Tint::Hue(2), &[note::CALLS, note::CALLS_AGAIN]);
    let orders = curve("new-orders", Tint::Hue(1), &[note::CALLS]);
    let mut chart = Chart::new(Phrase::new("rates"), vec![calls, orders]);
    chart.threshold = Some((TENTHS * SECOND.0 / moment.config.work.0, Phrase::new("capacity")));
    (chart.per_unit, chart.window) = (TENTHS, Some(Span(SAMPLES * SAMPLE_EVERY.0)));
    chart.marks = halts(moment);
    chart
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

/// For each of the latest orders, the time from its call to what the server did with it.
pub(super) fn waits(moment: &Moment<'_>) -> Bars {
    let (calls, ends) =
        (moment.past.notes(&[note::CALLS]), moment.past.notes(&[note::PAYS, note::SKIPS]));
    let bar = |(asked, _, told): &PastNote| {
        let order = told.args[1];
        let later = &ends[ends.partition_point(|it| it.0 < *asked)..];
        let (until, id, tint) = match later.iter().find(|it| it.2.args[0] == order) {
            Some(end) if end.2.kind == note::PAYS => (end.0, "order-is-paid", Tint::Good),
            Some(end) => (end.0, "order-is-skipped", Tint::Warning),
            None => (moment.now, "order-waits", Tint::Quiet),
        };
        (Phrase::new(id).with("order", order), until.since(*asked).0 / MICROS_PER_MILLI, tint)
    };
    let mut all: Vec<_> = calls[calls.len().saturating_sub(ORDERS)..].iter().map(bar).collect();
    all.resize_with(ORDERS, Default::default);
    let mut bars = Bars::new(Phrase::new("order-waits-title"), all);
    bars.unit = Some("millis");
    bars.level =
        moment.config.deadline.map(|it| (it.0 / MICROS_PER_MILLI, Phrase::new("deadline")));
    bars
}
