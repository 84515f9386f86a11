//! How many payments wait in the queue, and how many have come and gone.

use super::timeline::REMOVALS;
use super::{Moment, WAITING, record, recorded};
use crate::queue::protocol_info::note;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Chart, Phrase, Series, Tint};

pub(super) fn chart(moment: &Moment<'_>) -> Chart {
    let waiting = lengths(moment);
    let begin = waiting.points.first().map_or(moment.now, |(time, _)| *time);
    // The first notes may be gone, so a curve is counted back from the total if that is known.
    let total = |name, tint, kinds: &[u8], total: u64| {
        let notes = moment.notes(kinds);
        let earlier = total.saturating_sub(notes.len() as u64);
        let first = notes.first().map_or(begin, |note| note.time.min(begin));
        let counts = notes.iter().map(|note| note.time).zip(earlier + 1..);
        let points = (earlier == 0).then_some((first, 0)).into_iter().chain(counts);
        Series::steps(Some(Phrase::new(name)), tint, points.collect())
    };
    let stored = record(moment).stored.into();
    let mut accepted = total("accepted", Tint::Plain, &[note::STORES], stored);
    accepted.is_comparison = true;
    let records = [note::RECORDS, note::RECORDS_AGAIN];
    let done = total("done", Tint::Good, &records, recorded(moment).len() as u64);
    let mut chart = Chart::new(Phrase::new("payments"), Vec::from([waiting, accepted, done]));
    if let Some(capacity) = moment.config.capacity {
        chart.threshold = Some((capacity.into(), Phrase::new("capacity")));
        chart.series.push(total("refused", Tint::Warning, &[note::REFUSES], 0));
    }
    chart
}

/// The length of the queue, counted back from now.
fn lengths(moment: &Moment<'_>) -> Series {
    let (mut points, mut length) = (Vec::new(), record(moment).queue.len() as u64);
    for note in moment.notes(&[&[note::STORES], &REMOVALS[..]].concat()).iter().rev() {
        points.push((note.time, length));
        length = note.number("ahead").unwrap_or(length + 1);
    }
    points.reverse();
    Series::steps(Some(Phrase::new("waiting")), WAITING, points)
}
