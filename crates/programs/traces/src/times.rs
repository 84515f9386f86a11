//! Reads the timestamps of a log, and puts its entries on the time axis of a recording.

use crate::spans::values::{date_us, length_us};
use faultline_foreign::STEP_US;
use faultline_foreign::recording::{Recording, TIME_US_MAX};
use std::collections::BTreeMap;

const SECOND_US: u64 = 1_000_000;
const DAY_US: u64 = 86_400 * SECOND_US;
/// The least time between two entries. A message can arrive in between.
const GAP_US: u64 = 2;

/// The time of an entry as it is written, which may be empty, and its node.
pub(crate) type Stamp<'t> = (&'t str, &'t str);

/// The index and the time of each entry, in the order of time. What had to be assumed is noted in
/// the recording.
pub(crate) fn schedule(stamps: &[Stamp<'_>], recording: &mut Recording) -> Vec<(usize, u64)> {
    let written: Vec<&str> = stamps.iter().map(|it| it.0).filter(|it| !it.is_empty()).collect();
    let Some(mut known) = read_all(&written, &mut recording.remarks) else {
        let reason = match written.is_empty() {
            true => "The log has no times",
            false => "Not every entry has a time that can be read",
        };
        let remark = format!("{reason}, so the entries are drawn in the order of the file.");
        recording.remarks.push(remark);
        recording.is_timed = false;
        return evenly_spaced(0..stamps.len());
    };
    let times = with_missing_times(stamps, &known);
    if written.len() < stamps.len() {
        let count = stamps.len() - written.len();
        let remark =
            format!("Lines without a time, each drawn right after the one before: {count}.");
        recording.remarks.push(remark);
    }
    let mut order: Vec<usize> = (0..times.len()).collect();
    order.sort_by_key(|index| times[*index]);
    let (first_us, mut last_us) = (order.first().map_or(0, |index| times[*index]), 0);
    let with_time = |index: &usize| {
        last_us = ((times[*index] - first_us).min(TIME_US_MAX) + GAP_US).max(last_us + GAP_US);
        (*index, last_us)
    };
    let measured = order.iter().map(with_time).collect();
    known.sort_unstable();
    let has_ties = known.windows(2).any(|pair| pair[0] == pair[1]);
    let reason = if last_us >= TIME_US_MAX {
        "cover more than a day"
    } else if has_ties && times.iter().all(|time| time.is_multiple_of(SECOND_US)) {
        "are whole seconds"
    } else {
        return measured;
    };
    recording.remarks.push(format!("The times {reason}, so only their order is used."));
    recording.is_timed = false;
    evenly_spaced(order.into_iter())
}

/// An entry without a time follows the one before it in the file, but keeps its place among the
/// entries of its node. `known` has the times of the others, and is not empty.
fn with_missing_times(stamps: &[Stamp<'_>], known: &[u64]) -> Vec<u64> {
    let (mut times, mut unused) = (Vec::with_capacity(stamps.len()), known.iter().copied());
    let mut latest = BTreeMap::new();
    for (written, node) in stamps {
        let own = if written.is_empty() { None } else { unused.next() };
        let before = times.last().max(latest.get(node)).copied();
        let time = own.or(before).unwrap_or(known[0]);
        latest.insert(node, time);
        times.push(time);
    }
    // The files of several nodes may have been joined, so that the entry before is a later one.
    let mut next = BTreeMap::new();
    for ((written, node), time) in stamps.iter().zip(&mut times).rev() {
        if written.is_empty() {
            *time = next.get(node).map_or(*time, |next| (*time).min(*next));
        }
        next.insert(node, *time);
    }
    times
}

fn evenly_spaced(order: impl Iterator<Item = usize>) -> Vec<(usize, u64)> {
    order.zip((1..).map(|number| number * STEP_US)).collect()
}

fn read_all(stamps: &[&str], remarks: &mut Vec<String>) -> Option<Vec<u64>> {
    let numbers: Option<Vec<f64>> = stamps.iter().map(|stamp| stamp.parse().ok()).collect();
    if let Some(numbers) = numbers {
        let (unit_us, assumed_unit) = unit(stamps, *numbers.first()?);
        remarks.extend(
            assumed_unit.map(|unit| format!("The times have no unit, and are read as {unit}.")),
        );
        return Some(numbers.iter().map(|number| (number * unit_us).round() as u64).collect());
    }
    let read = |stamp: &&str| {
        let stamp = stamp.replace('/', "-").replace(',', ".");
        date_us(&stamp).or_else(|| length_us(stamp.trim_end_matches('Z')))
    };
    let mut times: Vec<u64> = stamps.iter().map(read).collect::<Option<_>>()?;
    // A time of day that is far before the first one is after midnight.
    let first_us = *times.first()?;
    for time in &mut times {
        if first_us < DAY_US && first_us.saturating_sub(*time) > DAY_US / 2 {
            *time += DAY_US;
        }
    }
    Some(times)
}

/// The unit of plain numbers in microseconds, and its name if it is a guess. The size of a Unix
/// time shows its unit.
fn unit(stamps: &[&str], first: f64) -> (f64, Option<&'static str>) {
    match first {
        1e18.. => (1e-3, None),
        1e15.. => (1.0, None),
        1e12.. => (1e3, None),
        1e9.. => (1e6, None),
        _ if stamps.iter().any(|stamp| stamp.contains('.')) => (1e6, Some("seconds")),
        _ if stamps[0].len() == 6 => (1e2, Some("tenths of a millisecond, as in MIT 6.5840")),
        _ => (1e3, Some("milliseconds")),
    }
}
