//! Chooses the moments of a run that get a step.

use crate::playground::JournalIcon;
use faultline_kernel::Time;
use std::cmp::Reverse;

/// What the choice knows of a line of the journal.
#[derive(Clone, Copy)]
pub(super) struct Candidate {
    /// When the picture shows it.
    pub(super) time: Time,
    pub(super) icon: JournalIcon,
    /// Lines with the same icon and topic say much the same.
    pub(super) topic: &'static str,
    /// How many actions it tells of; 0 for an outcome.
    pub(super) actions: u32,
    /// Whether it only delivers messages, as the network would have done.
    pub(super) is_delivery: bool,
}

impl Candidate {
    pub(super) fn is_intervention(&self) -> bool {
        self.actions > 0 && !self.is_delivery
    }

    fn is_like(&self, other: &Self) -> bool {
        (self.icon, self.topic) == (other.icon, other.topic)
    }

    fn weight(&self) -> usize {
        match self.icon {
            _ if self.is_delivery => 200,
            JournalIcon::Violation => 2_000,
            JournalIcon::Cut | JournalIcon::Crash | JournalIcon::Repair => 1_000,
            JournalIcon::Request => 900,
            JournalIcon::Setback | JournalIcon::Leader => 700,
            JournalIcon::Hand => 600,
            JournalIcon::Success => 500,
            JournalIcon::Step => 400,
        }
    }
}

/// How many outcomes of one kind are told after one action.
const SIMILAR_MAX: usize = 2;

/// The times of up to `count` of these lines, which are in order. Violations, the first and the
/// last action and the last line are always among them, and so are all actions if they leave a
/// quarter of the steps to their outcomes.
pub(super) fn times(lines: &[Candidate], count: usize) -> Vec<Time> {
    let mut interventions: Vec<usize> =
        (0..lines.len()).filter(|index| lines[*index].is_intervention()).collect();
    interventions.dedup_by_key(|index| lines[*index].time);
    let mut choice = Choice { lines, interventions: &interventions, chosen: Vec::new() };
    let is_violation = |index: &usize| lines[*index].icon == JournalIcon::Violation;
    let mut needed: Vec<usize> = (0..lines.len()).filter(is_violation).collect();
    needed.extend(interventions.first().into_iter().chain(interventions.last()));
    needed.extend(lines.iter().rposition(|line| line.actions > 0));
    needed.extend(lines.len().checked_sub(1));
    if interventions.len() * 4 <= count * 3 {
        needed.extend(&interventions);
    }
    for index in needed {
        if !choice.has(index) {
            choice.chosen.push(index);
        }
    }
    while choice.chosen.len() < count
        && let Some(best) = choice.best()
    {
        choice.chosen.push(best);
    }
    choice.chosen.sort_unstable();
    choice.chosen.iter().map(|index| lines[*index].time).collect()
}

/// All its numbers are indices of lines.
struct Choice<'a> {
    lines: &'a [Candidate],
    interventions: &'a [usize],
    chosen: Vec<usize>,
}

impl Choice<'_> {
    /// Lines of the same time share a step.
    fn has(&self, index: usize) -> bool {
        self.chosen.iter().any(|chosen| self.lines[*chosen].time == self.lines[index].time)
    }

    /// The intervention that a line is, or follows.
    fn cause(&self, index: usize) -> Option<usize> {
        self.interventions[..self.interventions.partition_point(|it| *it <= index)].last().copied()
    }

    /// Of equally good lines, the one in the longest untold stretch is the best.
    fn best(&self) -> Option<usize> {
        let causes: Vec<_> = self.chosen.iter().map(|index| self.cause(*index)).collect();
        let rank = |index: usize| {
            let distance = self.chosen.iter().map(|chosen| chosen.abs_diff(index)).min();
            Some((self.worth(index, &causes)?, distance, Reverse(index)))
        };
        let open = (0..self.lines.len()).filter(|index| !self.has(*index));
        open.filter_map(rank).max().map(|(.., Reverse(index))| index)
    }

    /// A line is worth less the more often its kind was told, and more if it completes a pair of an
    /// action and its outcome. `causes` are those of the chosen lines.
    fn worth(&self, index: usize, causes: &[Option<usize>]) -> Option<usize> {
        let (line, cause) = (&self.lines[index], self.cause(index));
        let chosen = self.chosen.iter().map(|chosen| &self.lines[*chosen]);
        let worth = line.weight() / (1 + chosen.clone().filter(|it| it.is_like(line)).count());
        let outcomes = chosen.zip(causes).filter(|(it, own)| **own == cause && it.actions == 0);
        let has_outcome = outcomes.clone().next().is_some();
        let similar = outcomes.filter(|(it, _)| it.is_like(line)).count();
        Some(match cause {
            _ if similar >= SIMILAR_MAX => return None,
            _ if line.is_intervention() && has_outcome => 2 * line.weight(),
            _ if line.actions > 0 => worth,
            Some(cause) if self.has(cause) && !has_outcome => worth + line.weight() / 2,
            Some(cause) if !self.has(cause) => worth * 2 / 3,
            _ => worth,
        })
    }
}
