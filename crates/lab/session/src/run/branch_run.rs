//! A branch of a session: its run, the moment at which it leaves its parent, and its marks.

use crate::run::scenario_run::ScenarioRun;
use faultline_kernel::Time;
use faultline_picture::Moment;
use faultline_scenario::TimelineMark;
use faultline_sim::{MarkLevel, Progress};

pub struct BranchRun {
    pub id: u32,
    /// The id of its parent; for the trunk its own.
    pub parent: u32,
    /// The moment at which it leaves its parent; for the trunk the beginning.
    pub forked_at: Moment,
    /// How many of its inputs are those of its parent.
    pub inherited_inputs: usize,
    pub play: ScenarioRun,
    /// The time up to which it was played. It may be later than the last event.
    pub(crate) end: Time,
    marks: Vec<(u32, TimelineMark)>,
    /// The marks of properties that broke; each property breaks once.
    broken: Vec<(u32, TimelineMark)>,
    /// How many events were searched for marks.
    scanned_events: u32,
}

impl BranchRun {
    pub(crate) fn new(
        id: u32,
        parent: u32,
        forked_at: Moment,
        inherited_inputs: usize,
        play: ScenarioRun,
    ) -> Self {
        let mut branch_run = Self {
            id,
            parent,
            forked_at,
            inherited_inputs,
            play,
            end: forked_at.time,
            marks: Vec::new(),
            broken: Vec::new(),
            scanned_events: 0,
        };
        branch_run.scan_marks();
        branch_run
    }

    /// A new branch that leaves this one, with the marks up to there.
    pub(crate) fn fork(
        &self,
        id: u32,
        forked_at: Moment,
        inherited_inputs: usize,
        play: ScenarioRun,
    ) -> Self {
        let shared = |marks: &[(u32, TimelineMark)]| {
            let count = marks.partition_point(|(event, _)| *event < forked_at.events);
            marks[..count].to_vec()
        };
        let mut branch_run = Self {
            id,
            parent: self.id,
            forked_at,
            inherited_inputs,
            play,
            end: forked_at.time,
            marks: shared(&self.marks),
            broken: shared(&self.broken),
            scanned_events: forked_at.events.min(self.scanned_events),
        };
        branch_run.scan_marks();
        branch_run
    }

    /// Plays on, and updates the marks and the end.
    pub(crate) fn advance(&mut self, until: Time, steps: u32) -> Progress {
        let progress = self.play.run.advance(until, steps);
        self.end = match progress {
            Progress::Done => self.end.max(until),
            Progress::More | Progress::Full => self.end.max(self.play.head_time()),
        };
        self.scan_marks();
        progress
    }

    /// Plays one step if there is one up to `until`. Without a step no time passes.
    pub(crate) fn step(&mut self, until: Time) {
        self.play.run.step(until);
        self.end = self.end.max(self.play.head_time());
        self.scan_marks();
    }

    /// The newest moment that was played.
    pub fn end(&self) -> Moment {
        Moment { events: self.play.head_events(), time: self.end.max(self.play.head_time()) }
    }

    /// The moment after so many events, at the time of the last of them.
    pub fn moment_after(&self, events: u32) -> Moment {
        let last = events.checked_sub(1).and_then(|last| self.play.run.log().get(last));
        Moment { events, time: last.map_or(Time::ZERO, |record| record.time) }
    }

    /// The nearest valid moment: between two steps, with a time between their events.
    pub fn nearest_moment(&self, moment: Moment) -> Moment {
        let log = self.play.run.log();
        let events = match moment.events.min(log.len()) {
            0 => 0,
            events => log.step_end(events - 1),
        };
        let earliest = self.moment_after(events).time;
        let latest = log.get(events).map_or(self.end().time, |next| next.time);
        Moment { events, time: moment.time.clamp(earliest, latest.max(earliest)) }
    }

    /// Removes the marks after `moment`, to which the run was rewound.
    pub(crate) fn forget_marks_after(&mut self, moment: Moment) {
        self.end = moment.time;
        self.scanned_events = self.scanned_events.min(moment.events);
        self.marks.retain(|(event, _)| *event < moment.events);
        self.broken.retain(|(event, _)| *event < moment.events);
    }

    /// The marks, each with its event.
    pub fn marks(&self) -> &[(u32, TimelineMark)] {
        &self.marks
    }

    /// The marks of properties that broke.
    pub(crate) fn broken(&self) -> &[(u32, TimelineMark)] {
        &self.broken
    }

    /// Searches new events for marks.
    pub(crate) fn scan_marks(&mut self) {
        let log = self.play.run.log();
        let fresh = (self.scanned_events..).zip(log.iter_from(self.scanned_events));
        let marks = fresh.filter_map(|(event, record)| {
            let kind = self.play.decision_notes.mark(record)?;
            let moment = Moment { events: log.step_end(event), time: record.time };
            Some((event, TimelineMark { kind, moment }))
        });
        let before = self.marks.len();
        self.marks.extend(marks);
        let is_broken = |(_, mark): &&(u32, TimelineMark)| mark.kind == MarkLevel::Broken;
        self.broken.extend(self.marks[before..].iter().filter(is_broken));
        self.scanned_events = log.len();
    }
}
