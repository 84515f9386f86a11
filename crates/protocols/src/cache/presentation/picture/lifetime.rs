//! The time that a copy has left, as a curve: a sawtooth if every hit renews it.

use super::copies::REMOVING;
use super::requests::{FETCHING, visits};
use super::{EDGE_TINT, Moment};
use crate::cache::protocol_info::note;
use alloc::collections::BTreeMap;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Chart, Phrase, Series, Tint};
use faultline_kernel::{Span, Time, Value};

/// How many times to live the chart shows.
const WINDOW_LIFETIMES: u64 = 6;
/// How many of the latest hits are marked.
const HITS_MAX: usize = 12;
const MICROS_PER_MILLI: u64 = 1_000;

/// Each time at which the expiry of a copy changed, with the new expiry.
type Expiries = BTreeMap<Time, Time>;

/// The curves of the copy that was asked for last: as it is, and as the rule would have it.
pub(super) fn chart(moment: &Moment<'_>) -> Chart {
    let (ttl, last) = (moment.config.ttl, moment.notes(&[note::MISSES, note::RENEWS]).pop());
    let edge = last.map(|last| last.node).or(moment.config.edge_nodes().next());
    let page = last.map_or(Value::Number(1), |last| last.value("page"));
    let times = |kinds: &[u8]| -> Vec<Time> {
        let own = moment.notes(kinds).into_iter().filter(|it| Some(it.node) == edge);
        own.filter(|it| it.value("page") == page).map(|it| it.time).collect()
    };
    // A copy is stored when the answer comes, and its time counts from the question.
    let mut fetches = visits(moment, FETCHING);
    fetches.retain(|fetch| Some(fetch.edge) == edge && fetch.page == page);
    let mut by_rule: Expiries =
        fetches.iter().filter_map(|it| Some((it.answered?, it.asked + ttl))).collect();
    let should_expire = by_rule.values().next_back().copied().filter(|it| *it <= moment.now);
    let crashes = moment.past.crashes().into_iter().filter(|(_, node)| Some(*node) == edge);
    by_rule.extend(crashes.map(|(time, _)| time).chain(times(REMOVING)).map(|end| (end, end)));
    let (hits, mut renewed) = (times(&[note::RENEWS]), by_rule.clone());
    renewed.extend(hits.iter().map(|&hit| (hit, hit + ttl)));

    let mut comparison = curve("by-rule", Tint::Good, &by_rule, moment.now);
    comparison.is_comparison = true;
    let series = vec![curve("renewed", Tint::Warning, &renewed, moment.now), comparison];
    let mut chart =
        Chart::new(Phrase::new("lifetime").with("page", page).with("edge", edge), series);
    // The name of the mark stands above the curve.
    chart.whole = Some((ttl.0 + ttl.0 / 5) / MICROS_PER_MILLI);
    chart.window = Some(Span(moment.now.0.clamp(2 * ttl.0, WINDOW_LIFETIMES * ttl.0)));
    chart
        .marks
        .extend(hits.iter().rev().take(HITS_MAX).map(|it| (*it, Phrase::new("hit"), EDGE_TINT)));
    chart.marks.extend(should_expire.map(|time| (time, Phrase::new("should-expire"), Tint::Good)));
    chart.marks.sort_by_key(|(time, ..)| *time);
    chart
}

fn curve(name: &'static str, tint: Tint, expiries: &Expiries, now: Time) -> Series {
    let mut points = vec![(Time::ZERO, 0), (expiries.keys().next().copied().unwrap_or(now), 0)];
    let ends = expiries.keys().skip(1).copied().chain([now]);
    for ((&from, &expires), until) in expiries.iter().zip(ends) {
        let point = |time| (time, expires.since(time).0 / MICROS_PER_MILLI);
        points.extend([from, expires.max(from).min(until), until].map(point));
    }
    let mut series = Series::steps(Some(Phrase::new(name)), tint, points);
    series.is_joined = true;
    series
}
