//! A run that is too long for a diagram loses the middle of its longest stretches between two
//! steps, so that every step is still drawn with what leads to it and what follows.

use super::Reading;
use super::texts::say;
use faultline_kernel::Time;
use faultline_picture::sequence::{EventKind, Sequence};
use faultline_sim::Log;
use std::ops::Range;

/// What stands for a gap among the letters of the steps.
const SIGN: &str = "(…)";

/// The gaps that leave about `count` of the `drawn` events. `steps` has the number of events at
/// each step.
pub(super) fn choose(
    log: &Log,
    mut drawn: &[u32],
    steps: impl Iterator<Item = u32>,
    count: usize,
) -> Vec<Range<u32>> {
    let mut stretches = Vec::new();
    for end in steps.chain([u32::MAX]) {
        let (stretch, later) = drawn.split_at(drawn.partition_point(|event| *event < end));
        stretches.push(stretch);
        drawn = later;
    }
    let total = |half: usize| stretches.iter().map(|it| it.len().min(2 * half)).sum::<usize>();
    let half = (1..=count).rev().find(|half| total(*half) <= count).unwrap_or(1);
    let long = stretches.iter().filter(|stretch| stretch.len() > 2 * half);
    let gaps = long.map(|it| log.step_end(it[half - 1])..log.step_begin(it[it.len() - half]));
    gaps.filter(|gap| !gap.is_empty()).collect()
}

pub(super) fn cover(gaps: &[Range<u32>], event: u32) -> bool {
    gaps.iter().any(|gap| gap.contains(&event))
}

impl Reading<'_> {
    /// Whether something begins and ends within one gap. Without an end it lasts.
    pub(super) fn is_in_gap(&self, begin: Time, end: Option<Time>) -> bool {
        self.traffic.gaps.iter().any(|gap| {
            let times = self.past.record(gap.start).time..self.past.record(gap.end).time;
            times.contains(&begin) && end.is_some_and(|end| times.contains(&end))
        })
    }

    /// The same for its first and its last event.
    pub(super) fn skips(&self, first: u32, last: Option<u32>) -> bool {
        let covers = |gap: &Range<u32>| last.is_some_and(|it| gap.start <= first && it < gap.end);
        self.traffic.gaps.iter().any(covers)
    }

    /// For each gap the last handler with a note at each node, whose state outlasts the gap.
    pub(super) fn last_changes_in_gaps(&self) -> Vec<u32> {
        let (past, mut handlers) = (&self.past, Vec::new());
        for gap in self.traffic.gaps.iter().filter(|gap| gap.end <= past.end) {
            let mut last = vec![None; past.play.members()];
            for note in gap.clone().filter(|event| past.note_kind(*event).is_some()) {
                last[past.record(note).node as usize] = Some(past.handler(note));
            }
            handlers.extend(last.into_iter().flatten());
        }
        handlers
    }

    /// Marks each gap, and says what the marks mean.
    pub(super) fn add_gaps(&self, sequence: &mut Sequence) {
        let gaps = self.traffic.gaps.iter().filter(|gap| gap.end <= self.past.end);
        for gap in gaps.clone() {
            let (time, _) = self.past.at(gap.start.midpoint(gap.end));
            sequence.event((time, u32::MAX), None, EventKind::Step(SIGN.to_owned()));
        }
        let id = if self.traffic.folded > 0 { "why-repeats" } else { "why-gaps" };
        let note = |_| say(id, &[("sign", SIGN.into()), ("count", self.traffic.folded.into())]);
        sequence.footnotes.extend(gaps.take(1).map(note));
    }
}
