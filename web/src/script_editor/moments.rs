//! Which moment of the run belongs to which line of a script.

use faultline_kernel::Time;
use faultline_scenario::script::Played;
use faultline_script::{LineKind, OutlineLine};

/// The author of a timed script can go beyond its end by a quarter of it, and by at least this.
const BEYOND_US_MIN: u64 = 500_000;

/// The lines that were played.
#[derive(Default)]
pub(super) struct Moments {
    lines: Vec<PlayedLine>,
    /// The first and the last moment of the story, or without one those of the lines.
    pub(super) span: Option<(Time, Time)>,
    /// The time from which the script goes by the clock.
    timed_from: Option<Time>,
    /// How far the picture of an earlier text goes, while this one has no run.
    kept_until: Time,
}

struct PlayedLine {
    number: usize,
    at: Time,
    /// Whether it is a caption, a question or a task.
    is_told: bool,
}

impl Moments {
    pub(super) fn new(outline: &[OutlineLine], played: &Played, timed_from: Option<Time>) -> Self {
        let lines = played.lines.iter().map(|line| {
            let index = outline.binary_search_by_key(&line.number, |it| it.number);
            let is_told = index.is_ok_and(|index| outline[index].kind == LineKind::Step);
            PlayedLine { number: line.number, at: line.at, is_told }
        });
        let lines: Vec<PlayedLine> = lines.collect();
        let steps = played.scenario.as_ref().map_or(&[][..], |scenario| &scenario.steps);
        let of_story = steps.first().zip(steps.last()).map(|(first, last)| {
            (first.at_us, last.question.as_ref().map_or(last.at_us, |it| it.decided_at()))
        });
        let of_lines = lines.first().zip(lines.last()).map(|(first, last)| (first.at, last.at));
        Self { lines, span: of_story.or(of_lines), timed_from, kept_until: Time::ZERO }
    }

    /// For a text without a run: the picture that is `shown` stays, and so does its timeline.
    pub(super) fn forget_lines(&mut self, shown: Time) {
        *self = Self { kept_until: self.reach().max(shown), ..Self::default() };
    }

    /// Whether a new action at this moment names its time.
    pub(super) fn is_timed(&self, time: Time) -> bool {
        self.timed_from.is_some_and(|from| from <= time)
    }

    /// The latest moment that the author can go to.
    pub(super) fn reach(&self) -> Time {
        let last_line = self.lines.last().map(|line| line.at);
        let end = self.span.map(|(_, end)| end).max(last_line).unwrap_or(self.kept_until);
        if self.timed_from.is_some() { Time(end.0 + BEYOND_US_MIN.max(end.0 / 4)) } else { end }
    }

    /// The moment of a line, or of the last one before it that was played.
    pub(super) fn time_of(&self, line: usize) -> Option<Time> {
        Some(self.lines.get(self.index_of(line))?.at)
    }

    /// The line of a moment, or the one that is being played then.
    pub(super) fn line_at(&self, time: Time) -> Option<usize> {
        let told = self.lines.iter().find(|line| line.at == time && line.is_told);
        let next = || self.lines.iter().find(|line| line.at >= time);
        // A line with a time does nothing before that.
        let last = || self.lines.iter().rfind(|line| line.at <= time && self.is_timed(time));
        Some(told.or_else(last).or_else(next).or(self.lines.last())?.number)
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
