//! Finds the stretches of a run in which decisions only repeat, so that a file can fold them.

use super::past::Past;
use faultline_sim::{EventKind, Record};
use std::ops::Range;

/// How many decisions of one kind are drawn between two steps or faults before they are folded.
const DRAWN_MAX: usize = 3;
/// Fewer repetitions are not worth a gap.
const FOLDED_MIN: usize = 6;

/// The gaps among some events, and how many decisions they have in all. The last repetition of
/// each stretch stays, because it leads to what follows. `steps` has the number of events at each.
pub(super) fn find(past: &Past<'_>, events: Range<u32>, steps: &[u32]) -> (Vec<Range<u32>>, usize) {
    let (mut gaps, mut total) = (Vec::new(), 0);
    let (mut counts, mut repeats) = ([0; 256], Vec::<u32>::new());
    let mut fold = |repeats: &mut Vec<u32>| {
        if let [first, .., last] = repeats[..]
            && repeats.len() > FOLDED_MIN
        {
            let gap = past.log.step_begin(first)..past.log.step_begin(last);
            total += repeats.iter().filter(|event| gap.contains(event)).count();
            gaps.extend((!gap.is_empty()).then_some(gap));
        }
        repeats.clear();
    };
    let is_action = |record: &Record| match record.kind() {
        EventKind::Request => record.mark().is_some(),
        kind => kind == EventKind::Broken,
    };
    for (event, record) in events.clone().zip(past.log.iter_from(events.start)) {
        let is_fault = record.kind() == EventKind::Input && super::faults::is_change(past, event);
        if is_fault || is_action(record) || steps.binary_search(&event).is_ok() {
            fold(&mut repeats);
            counts = [0; 256];
        }
        if record.kind() == EventKind::Note && past.play.decision_notes.mark(record).is_some() {
            let count = &mut counts[usize::from(record.subkind())];
            *count += 1;
            if *count > DRAWN_MAX { repeats.push(event) } else { fold(&mut repeats) }
        }
    }
    fold(&mut repeats);
    (gaps, total)
}
