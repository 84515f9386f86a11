//! The time that a copy has left, as a curve: a sawtooth if every hit renews it.

use crate::cache::Caching;
use crate::cache::protocol_info::note;
use alloc::collections::BTreeMap;
use alloc::vec;
use faultline_kernel::illustration::{Chart, Illustrated, Phrase, Series, Tint};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How many times to live the chart shows.
const WINDOW_LIFETIMES: u64 = 6;
/// How many hits are marked: the latest.
const HITS_MAX: usize = 12;
const MICROS_PER_MILLI: u64 = 1_000;

/// The curves of the copy that was asked for last: as it is, and as the rule would have it.
pub(super) fn chart(moment: &Illustrated<'_, Caching>) -> Chart {
    let asked = moment.past.notes(&[note::MISSES, note::RENEWS]);
    let (edge, page) = asked.last().map_or((NodeId(1), 1_u32.into()), |it| (it.1, it.2.args[0]));
    let curve = |id, tint, counts_hits: bool| {
        let mut series = Series::steps(Some(Phrase::new(id)), tint, vec![(Time::ZERO, 0)]);
        (series.is_joined, series.is_comparison) = (true, !counts_hits);
        add_points(&mut series, &expiries(moment, (edge, page), counts_hits), moment.now);
        series
    };
    let series = vec![curve("renewed", Tint::Warning, true), curve("by-rule", Tint::Good, false)];
    let mut chart =
        Chart::new(Phrase::new("lifetime").with("page", page).with("edge", edge), series);
    let ttl = moment.config.ttl.0;
    // The name of the mark stands above the curve.
    chart.whole = Some((ttl + ttl / 5) / MICROS_PER_MILLI);
    chart.window = Some(Span(moment.now.0.clamp(2 * ttl, WINDOW_LIFETIMES * ttl)));
    let expiry = expiries(moment, (edge, page), false).into_values().next_back();
    let expiry = expiry.filter(|it| *it <= moment.now);
    let hits =
        asked.iter().filter(|it| (it.1, it.2.kind, it.2.args[0]) == (edge, note::RENEWS, page));
    chart
        .marks
        .extend(hits.rev().take(HITS_MAX).map(|it| (it.0, Phrase::new("hit"), Tint::Hue(1))));
    chart.marks.reverse();
    if let Some(time) = expiry {
        let place = chart.marks.partition_point(|it| it.0 <= time);
        chart.marks.insert(place, (time, Phrase::new("should-expire"), Tint::Good));
    }
    chart
}

/// Each time at which the expiry of a copy changed, with the new expiry.
fn expiries(
    moment: &Illustrated<'_, Caching>,
    (edge, page): (NodeId, Value),
    counts_hits: bool,
) -> BTreeMap<Time, Time> {
    let (past, ttl) = (moment.past, moment.config.ttl);
    let times = |kinds: &[u8]| {
        let notes = past.notes(kinds).into_iter();
        notes.filter(move |it| (it.1, it.2.args[0]) == (edge, page)).map(|it| it.0)
    };
    // A copy is stored when the answer comes, and its time counts from the question.
    let requests = past.requests().into_iter().filter(|it| (it.node, it.args[0]) == (edge, page));
    let answers = requests.filter_map(|it| Some((it.asked, it.answer?.0)));
    let answers: BTreeMap<Time, Time> = answers.collect();
    let fetches = times(&[note::MISSES, note::WRITES_THROUGH]);
    let mut all: BTreeMap<Time, Time> =
        fetches.filter_map(|asked| Some((*answers.get(&asked)?, asked + ttl))).collect();
    all.extend(times(&[note::RENEWS]).filter(|_| counts_hits).map(|hit| (hit, hit + ttl)));
    let crashes = past.crashes().into_iter().filter(|it| it.1 == edge).map(|it| it.0);
    let removals = times(&[note::PURGES, note::REMOVES_OLDEST, note::REMOVES_UNUSED]);
    all.extend(removals.chain(crashes).map(|time| (time, time)));
    all
}

fn add_points(series: &mut Series, expiries: &BTreeMap<Time, Time>, now: Time) {
    let ends = expiries.keys().skip(1).copied().chain([now]);
    series.points.push((expiries.keys().next().copied().unwrap_or(now), 0));
    for ((&from, &expires), until) in expiries.iter().zip(ends) {
        let point = |time| (time, expires.since(time).0 / MICROS_PER_MILLI);
        series.points.extend([from, expires.max(from).min(until), until].map(point));
    }
}
