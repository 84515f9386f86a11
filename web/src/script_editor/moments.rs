//! Which moment of the run belongs to which line of a script.

use crate::base::lab::Time;
use faultline_lab::script::{LineKind, OutlineLine, Played};

/// The lines that were played.
#[derive(Default)]
pub(super) struct Moments {
    lines: Vec<PlayedLine>,
    /// The first and the last moment of the story, or without one those of the lines.
    pub(super) span: Option<(Time, Time)>,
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
        let steps = played.scenario.as_ref().map_or(&[][..], |scenario| &scenario.steps);
        let of_story = steps.first().zip(steps.last()).map(|(first, last)| {
            (first.at_us, last.question.as_ref().map_or(last.at_us, |it| it.decided_at()))
        });
        let of_lines = lines.first().zip(lines.last()).map(|(first, last)| (first.at, last.at));
        Self { lines, span: of_story.or(of_lines) }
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

    fn index_of(&self, line: usize) -> usize {
        self.lines.partition_point(|it| it.number <= line).saturating_sub(1)
    }
}
