//! Chooses the spans that a recording shows, and says which it leaves out.

use super::Span;
use crate::chosen_run;
use crate::text::counted;
use faultline_foreign::recording::TIME_US_MAX;
use std::collections::{BTreeMap, BTreeSet};

/// The ids of the traces, in the order in which they appear.
pub(super) fn traces(spans: &[Span]) -> Vec<String> {
    let mut seen = BTreeSet::new();
    spans.iter().map(|span| &span.id.trace).filter(|trace| seen.insert(*trace)).cloned().collect()
}

/// Older libraries pass on only the lower 64 bits of a 128-bit trace id. This restores the whole
/// id, unless several ids end in those bits.
pub(super) fn widen_trace_ids(spans: &mut [Span]) {
    const SHORT_DIGITS: usize = 16;
    let mut whole_ids = BTreeMap::<String, Vec<String>>::new();
    for id in traces(spans) {
        if (SHORT_DIGITS + 1..=2 * SHORT_DIGITS).contains(&id.len()) && id.is_ascii() {
            let short = id[id.len() - SHORT_DIGITS..].trim_start_matches('0');
            whole_ids.entry(short.to_owned()).or_default().push(id);
        }
    }
    for id in spans.iter_mut().flat_map(|span| span.links.iter_mut().chain([&mut span.id])) {
        if let Some([whole]) = whole_ids.get(&id.trace).map(Vec::as_slice) {
            id.trace.clone_from(whole);
        }
    }
}

/// Keeps one copy of a span that was exported twice, as happens when an exporter tries again.
pub(super) fn drop_copies(spans: &mut Vec<Span>) -> Option<String> {
    let mut seen = BTreeSet::new();
    let is_first: Vec<bool> =
        spans.iter().map(|span| span.id.span.is_empty() || seen.insert(span)).collect();
    let (before, mut is_first) = (spans.len(), is_first.into_iter());
    spans.retain(|_| is_first.next() == Some(true));
    let copies = before - spans.len();
    (copies > 0).then(|| format!("Spans that repeat an earlier one, and are left out: {copies}."))
}

/// Keeps the trace that the user has chosen.
pub(super) fn keep_trace(
    spans: &mut Vec<Span>,
    traces: &[String],
    number: usize,
) -> Result<String, String> {
    let trace = &traces[chosen_run(Some(number), traces.len())?];
    spans.retain(|span| span.id.trace == *trace);
    Ok(format!("This is trace {number} of {} in the file.", traces.len()))
}

/// A recording lasts a day at most. If the traces lie further apart, this keeps the day in which
/// most of them begin.
pub(super) fn keep_one_day(spans: &mut Vec<Span>) -> Option<String> {
    /// An hour is left for the last trace to end.
    const WINDOW_US: u64 = TIME_US_MAX / 24 * 23;
    let mut starts = BTreeMap::new();
    let (mut first_us, mut last_us) = (u64::MAX, 0);
    for (span, start_us) in spans.iter().filter_map(|span| Some((span, span.start_us?))) {
        let start = starts.entry(span.id.trace.clone()).or_insert(start_us);
        *start = start_us.min(*start);
        first_us = first_us.min(start_us);
        last_us = last_us.max(start_us.saturating_add(span.duration_us));
    }
    if last_us.saturating_sub(first_us) < TIME_US_MAX - 2 {
        return None;
    }
    let mut times: Vec<u64> = starts.values().copied().collect();
    times.sort_unstable();
    let day = |from_us: u64| from_us..=from_us.saturating_add(WINDOW_US);
    let count = |place: &usize| times.partition_point(|it| it <= day(times[*place]).end()) - place;
    let best = (0..times.len()).rev().max_by_key(count)?;
    let left_out = times.len() - count(&best);
    spans.retain(|it| starts.get(&it.id.trace).is_none_or(|at| day(times[best]).contains(at)));
    (left_out > 0).then(|| {
        format!(
            "The file covers more than a day, which is the limit of a recording. This is the day \
             with the most traces, without {} of other days; faultline import --run chooses one.",
            counted(left_out, "trace")
        )
    })
}
