//! The playback: whether time runs, and how much virtual time passes in a frame. It reads the
//! timeline and the story, and changes neither.

mod clock;
mod opening;
pub(super) mod traffic;

use crate::session::command::{Command, Tempo};
use crate::session::playback::clock::{PlaybackClock, TempoContext};
use crate::session::playback::opening::Opening;
use crate::session::playback::traffic::SWARM;
use crate::session::timeline::Timeline;
use faultline_kernel::{Importance, Time};
use faultline_scenario::Input;
use faultline_sim::{EventKind, FlightView};

/// A dot has nothing to read, so among many nodes time passes that much faster.
const SWARM_SPEEDUP: f64 = 2.0;
/// Of more events in a frame than these, none can be seen.
const SEEN_EVENTS_MAX: u32 = 512;

/// Whether a session plays, and how fast.
#[derive(Debug, Default)]
pub struct Playback {
    playing: bool,
    clock: PlaybackClock,
    opening: Opening,
    /// The fraction of a virtual microsecond that has passed but does not count yet.
    carry: f64,
}

impl Playback {
    /// Whether time runs.
    #[must_use]
    pub fn playing(&self) -> bool {
        self.playing
    }

    /// The tempo that was set.
    #[must_use]
    pub fn tempo(&self) -> Tempo {
        self.clock.tempo
    }

    /// The speed now, in virtual seconds per second.
    #[must_use]
    pub fn virtual_speed(&self) -> f64 {
        self.clock.speed()
    }

    /// Whether the run is passing quickly over a time in which nothing matters.
    #[must_use]
    pub fn is_skipping(&self) -> bool {
        self.playing && self.clock.is_skipping()
    }

    /// For how many seconds of the reader's time it has played.
    pub fn played_seconds(&self) -> f64 {
        self.clock.played_seconds
    }

    /// Speeds the run up for so many milliseconds of the reader's time.
    pub fn shorten_wait(&mut self, milliseconds: f64) {
        self.clock.waiting = milliseconds / 1_000.0;
    }

    /// Rests for a moment, unless there has been a decision of this kind since the last action.
    pub fn rest_at(&mut self, kind: (EventKind, u8)) {
        self.clock.rest_at(kind);
    }

    /// Rests for so many seconds at an action that the reader has not just made.
    pub fn rest_at_action(&mut self, seconds: f64) {
        self.clock.rest_at_action(seconds);
    }

    pub(super) fn set_playing(&mut self, playing: bool) {
        self.playing = playing;
    }

    pub(super) fn pause(&mut self) {
        self.playing = false;
    }

    /// Sets how fast time runs, within bounds.
    pub(super) fn set_tempo(&mut self, tempo: Tempo) {
        self.clock.tempo = clamp_tempo(tempo);
    }

    /// Goes on with the tempo and the clock of another run.
    pub(super) fn take_clock_of(&mut self, other: &Self) {
        self.clock = other.clock.clone();
    }

    /// Gives the reader time for what follows from a command.
    pub(super) fn begin_command(&mut self, command: &Command, timeline: &Timeline) {
        self.opening.begin_command(command, timeline);
        if !matches!(command, Command::Play | Command::Pause | Command::Tempo(_)) {
            self.clock.begin_anew();
        }
        if matches!(command, Command::Intervene(Input::Request { .. })) {
            self.clock.wait_for_docking();
        }
    }

    /// Gives the reader time for what follows a step of the story.
    pub(super) fn begin_step(&mut self) {
        self.clock.begin_anew();
    }

    /// How long a wait feels. A reader who has asked for a slower run is that much more patient.
    pub(super) fn felt_wait_ms(&self, elapsed_ms: f64) -> f64 {
        let share = if let Tempo::Scaled(factor) = self.tempo() { factor.min(1.0) } else { 1.0 };
        elapsed_ms * share
    }

    /// How much faster than usual a run without a story plays, while a request waits for the
    /// messages with which it has opened.
    pub(super) fn hurry_opening(&mut self, timeline: &Timeline, followed: &[FlightView]) -> f64 {
        let speedup = self.opening.speedup(timeline, followed);
        if matches!(self.tempo(), Tempo::Fixed(_)) { 1.0 } else { speedup }
    }

    /// Counts time in which the run has played in steps.
    pub(super) fn count_played(&mut self, elapsed_ms: f64) {
        if elapsed_ms.is_finite() {
            self.clock.played_seconds += elapsed_ms.max(0.0) / 1_000.0;
        }
    }

    /// Lets a frame pass, `hurry` times as fast as usual. Returns the time that the run is due at.
    pub(super) fn advance(
        &mut self,
        timeline: &Timeline,
        elapsed_ms: f64,
        hurry: f64,
        around: TempoContext,
    ) -> Time {
        let elapsed = (elapsed_ms / 1_000.0).clamp(0.0, 0.25);
        self.clock.played_seconds += elapsed;
        let is_faster = timeline.nodes() >= SWARM && !matches!(self.tempo(), Tempo::Fixed(_));
        let swarm = if is_faster { SWARM_SPEEDUP } else { 1.0 };
        self.carry += self.clock.advance(elapsed * hurry * swarm, around) * 1e6;
        let whole = self.carry.floor();
        self.carry -= whole;
        #[expect(
            clippy::cast_possible_truncation,
            clippy::cast_sign_loss,
            reason = "it is clamped to what fits"
        )]
        let passed = whole.clamp(0.0, 1e12) as u64;
        Time(timeline.now().0 + passed)
    }

    /// Lets the clock wait for what has arrived since the event `first`, and rest at decisions.
    pub(super) fn give_time_to_events(
        &mut self,
        timeline: &Timeline,
        first: u32,
        followed: &[FlightView],
    ) {
        let count = timeline.moment().events.saturating_sub(first);
        if count > SEEN_EVENTS_MAX {
            return;
        }
        let log = timeline.branch_run().play.run.log();
        let records = Vec::from_iter(log.iter_from(first).take(count as usize).copied());
        for record in records {
            let play = &timeline.branch_run().play;
            // A line of the journal that is only a detail of the protocol is worth no rest.
            let is_detail = record.kind() == EventKind::Note
                && play.protocol.about.notes[usize::from(record.subkind())].importance
                    == Importance::Detail;
            let is_marked = play.decision_notes.mark(&record).is_some() && !is_detail;
            match record.kind() {
                EventKind::Deliver | EventKind::Request if timeline.nodes() >= SWARM => {}
                EventKind::Deliver if followed.iter().all(|it| it.sent_by != record.cause) => {}
                EventKind::Deliver | EventKind::Request => self.clock.wait_for_docking(),
                kind @ (EventKind::Note | EventKind::Broken) if is_marked => {
                    self.clock.rest_at((kind, record.subkind()));
                }
                _ => {}
            }
        }
    }
}

fn clamp_tempo(tempo: Tempo) -> Tempo {
    let bound = |speed: f64| {
        if speed.is_finite() { speed.clamp(1e-6, 1e3) } else { 1.0 }
    };
    match tempo {
        Tempo::Adaptive => Tempo::Adaptive,
        Tempo::Scaled(factor) => Tempo::Scaled(bound(factor)),
        Tempo::Fixed(speed) => Tempo::Fixed(bound(speed)),
    }
}
