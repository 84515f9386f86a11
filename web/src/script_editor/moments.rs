//! Which moment of the run belongs to which line of a script.

use crate::base::lab::Time;
use faultline_lab::script::{LineKind, OutlineLine, Played};

/// The lines that were played.
#[derive(Default)]
pub(super) struct Moments {
    lines: Vec<PlayedLine>,
    /// Where *Back* and *Next* stop: at the steps of the story, or without one after each action.
    pub(super) stops: Vec<Time>,
}

struct PlayedLine {
    number: usize,
    at: Time,
    /// Whether it is a caption, a question or a task.
    is_told: bool,
}

impl Moments {
    pub(super) fn new(outline: &[OutlineLine], played: &Played) -> Self {
        let lines = played.lines.iter().map(|line| {
            let is_told =
                outline.iter().any(|it| it.number == line.number && it.kind == LineKind::Step);
            PlayedLine { number: line.number, at: line.at, is_told }
        });
        let lines: Vec<PlayedLine> = lines.collect();
        let steps = played.scenario.iter().flat_map(|scenario| &scenario.steps);
        let mut stops: Vec<Time> = steps.map(|step| step.at_us).collect();
        if stops.is_empty() {
            stops.extend(lines.iter().map(|line| line.at));
            stops.dedup();
        }
        Self { lines, stops }
    }

    /// The moment of a line, or of the last one before it that was played.
    pub(super) fn time_of(&self, line: usize) -> Option<Time> {
        Some(self.lines.get(self.index_of(line))?.at)
    }

    /// The line of a moment, or the one that is being played then.
    pub(super) fn line_at(&self, time: Time) -> Option<usize> {
        let told = self.lines.iter().find(|line| line.at == time && line.is_told);
        let next = || self.lines.iter().find(|line| line.at >= time);
        Some(told.or_else(next).or(self.lines.last())?.number)
    }

    /// The last line before the next action: the fates of messages, the captions and the
    /// expectations all belong to the action above them.
    pub(super) fn end_of_action(&self, line: usize) -> usize {
        let rest = &self.lines[self.index_of(line)..];
        let belongs = |pair: &&[PlayedLine]| pair[1].is_told || pair[1].at == pair[0].at;
        rest.get(rest.windows(2).take_while(belongs).count()).map_or(line, |last| last.number)
    }

    /// How many stops the run has reached at this time.
    pub(super) fn reached(&self, time: Time) -> usize {
        self.stops.partition_point(|stop| *stop <= time)
    }

    /// The next stop after a time, or else the last one before it.
    pub(super) fn stop_from(&self, time: Time, forward: bool) -> Option<Time> {
        let mut stops = self.stops.iter().copied();
        if forward { stops.find(|stop| *stop > time) } else { stops.rfind(|stop| *stop < time) }
    }

    fn index_of(&self, line: usize) -> usize {
        self.lines.partition_point(|it| it.number <= line).saturating_sub(1)
    }
}
