//! The speed of playback. Time goes to causes: it is slow while a message that matters is in flight
//! or docks and while a timer runs out, it rests at a decision, and it skips all else.

use crate::session::command::Tempo;
use faultline_sim::EventKind;

/// How long a message of average latency takes from node to node on the screen, in seconds.
const CROSSING_SECONDS: f64 = 1.1;
/// How long a message takes to dock, in seconds, and the slowdown of the other messages meanwhile.
const DOCKING_SECONDS: f64 = 0.35;
const DOCKING_SLOWDOWN: f64 = 5.0;
/// How many seconds of docking there are at most without a quiet time. Under a steady load,
/// something is always docking.
const DOCKING_SECONDS_MAX: f64 = 4.0;
/// How long the clock rests at a decision, and how long a timer is seen to run out, in seconds.
const REST_SECONDS: f64 = 1.0;
const TIMEOUT_SECONDS: f64 = 1.0;
/// How many timers are seen to run out after an action. Later ones only repeat these.
const TIMEOUTS_MAX: u8 = 2;

/// The speedup while all messages in flight are routine, such as heartbeats.
const ROUTINE_SPEEDUP: f64 = 4.5;

/// The speedup while the reader waits for the nodes to notice a fault.
const WAITING_SPEEDUP: f64 = 2.5;

/// How long a time without messages takes at most, in seconds.
const QUIET_SECONDS_MAX: f64 = 0.45;
/// The same between an action and the next message, unless a timer is seen to run out before that.
const FIRST_QUIET_SECONDS: f64 = 0.03;

/// How fast the speed approaches a new value, per second.
const SPEED_SMOOTHING: f64 = 14.0;

/// The highest speed, in virtual seconds per second.
const SPEED_MAX: f64 = 2.0;

/// What the speed depends on at one moment.
#[derive(Clone, Copy, Debug)]
pub(in crate::session) struct TempoContext {
    /// The average latency of a message, in virtual seconds.
    pub(super) latency: f64,
    /// The messages in flight.
    pub(super) traffic: TrafficLevel,
    /// The virtual seconds until the next event; `None` if there is none.
    pub(super) next: Option<f64>,
    /// The virtual seconds until the last stretch of a timer begins, and the length of that.
    pub(super) timeout: Option<[f64; 2]>,
}

/// The messages in flight at one moment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum TrafficLevel {
    /// No message.
    Idle,
    /// Only messages that are repeated all the time, such as heartbeats.
    Routine,
    /// Messages that the user wants to follow.
    Busy,
}

/// Turns the time of the user into virtual time.
#[derive(Clone, Debug, Default)]
pub(super) struct PlaybackClock {
    pub(super) tempo: Tempo,
    /// The speed now, in virtual seconds per second.
    speed: f64,
    /// The speed for the current time without messages; 0 while there are some.
    quiet: f64,
    /// For how many seconds of the reader's time the run has played.
    pub(super) played_seconds: f64,
    /// For how many more seconds the reader waits for the result of a fault.
    pub(super) waiting: f64,
    /// For how many more seconds it rests, and something docks.
    rest: f64,
    docking: f64,
    is_skipping: bool,
    since_action: SinceAction,
}

/// What the reader has been given time for since the last action or step.
#[derive(Clone, Debug, Default)]
struct SinceAction {
    /// Whether no message has followed it yet.
    is_silent: bool,
    /// The kinds of the decisions.
    decisions: Vec<(EventKind, u8)>,
    timeouts: u8,
    docking_seconds: f64,
}

impl PlaybackClock {
    /// The speed now, in virtual seconds per second.
    pub(super) fn speed(&self) -> f64 {
        self.speed
    }

    /// Whether it is passing over a time in which nothing matters.
    pub(super) fn is_skipping(&self) -> bool {
        self.is_skipping
    }

    /// Starts afresh, after an action or at a step: every kind of decision is new again.
    pub(super) fn begin_anew(&mut self) {
        self.since_action = SinceAction { is_silent: true, ..SinceAction::default() };
        (self.rest, self.docking) = (0.0, 0.0);
    }

    /// Waits while a message or a request docks.
    pub(super) fn wait_for_docking(&mut self) {
        if self.since_action.docking_seconds < DOCKING_SECONDS_MAX {
            self.docking = DOCKING_SECONDS;
        }
    }

    /// Rests at a decision, unless there has been one of its kind.
    pub(super) fn rest_at(&mut self, kind: (EventKind, u8)) {
        if !self.since_action.decisions.contains(&kind) {
            self.since_action.decisions.push(kind);
            self.rest = REST_SECONDS;
        }
    }

    /// Starts afresh at an action that is played back, and rests for so many seconds at least.
    pub(super) fn rest_at_action(&mut self, seconds: f64) {
        self.begin_anew();
        self.rest = seconds;
    }

    /// Whether the next timer that runs out is given time.
    pub(super) fn watches_timers(&self) -> bool {
        self.since_action.timeouts < TIMEOUTS_MAX
    }

    /// The virtual seconds that pass in `elapsed` seconds.
    pub(super) fn advance(&mut self, elapsed: f64, around: TempoContext) -> f64 {
        self.is_skipping = false;
        let factor = match self.tempo {
            Tempo::Fixed(speed) => {
                self.speed = speed;
                return elapsed * speed;
            }
            Tempo::Scaled(factor) => factor,
            Tempo::Adaptive => 1.0,
        };
        let (slow, seconds) = (around.latency / CROSSING_SECONDS, elapsed * factor);
        let (is_resting, is_docking) = (self.rest > 0.0, self.docking > 0.0);
        for left in [&mut self.rest, &mut self.docking] {
            *left -= seconds;
        }
        self.since_action.is_silent &= around.traffic == TrafficLevel::Idle;
        if is_resting {
            return 0.0;
        }
        if is_docking || around.traffic == TrafficLevel::Busy {
            self.since_action.docking_seconds += if is_docking { seconds } else { 0.0 };
            (self.speed, self.quiet) = (slow * factor, 0.0);
            return elapsed * self.speed / if is_docking { DOCKING_SLOWDOWN } else { 1.0 };
        }
        self.since_action.docking_seconds = (self.since_action.docking_seconds - seconds).max(0.0);
        match around.timeout {
            Some([wait, length]) if wait <= 0.0 => {
                self.speed = length / TIMEOUT_SECONDS * factor;
                let step = (elapsed * self.speed).min(around.next.unwrap_or(f64::MAX));
                self.since_action.timeouts += u8::from(step - wait >= length - 1e-9);
                step
            }
            timeout => self.skip(elapsed, factor, around).min(timeout.map_or(f64::MAX, |it| it[0])),
        }
    }

    /// The same while nothing matters.
    fn skip(&mut self, elapsed: f64, factor: f64, around: TempoContext) -> f64 {
        let slow = around.latency / CROSSING_SECONDS;
        self.is_skipping = true;
        self.waiting -= elapsed * factor;
        let factor = if self.waiting > 0.0 { factor * WAITING_SPEEDUP } else { factor };
        if around.traffic == TrafficLevel::Routine {
            (self.speed, self.quiet) = (slow * factor * ROUTINE_SPEEDUP, 0.0);
            return elapsed * self.speed;
        }
        // The speed follows from the whole length of the quiet time: with the time that is left it
        // would drop towards 0 at the end.
        let next = around.next.unwrap_or(slow);
        let is_first = self.since_action.is_silent && around.timeout.is_none_or(|it| next < it[0]);
        let seconds = if is_first { FIRST_QUIET_SECONDS } else { QUIET_SECONDS_MAX };
        self.quiet = self.quiet.max((next / seconds).min(SPEED_MAX).max(slow));
        let share = if is_first { 1.0 } else { (SPEED_SMOOTHING * elapsed).min(1.0) };
        self.speed += (self.quiet * factor - self.speed) * share;
        (elapsed * self.speed).min(around.next.unwrap_or(f64::MAX))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FRAME: f64 = 1.0 / 60.0;

    #[test]
    fn a_message_takes_about_a_second_on_the_screen() {
        let mut playback_clock = PlaybackClock::default();
        let around = TempoContext {
            latency: 0.0125,
            traffic: TrafficLevel::Busy,
            next: Some(0.001),
            timeout: None,
        };
        let passed: f64 = (0..60).map(|_| playback_clock.advance(FRAME, around)).sum();
        assert!((0.011..0.012).contains(&passed), "{passed}");
    }

    #[test]
    fn routine_messages_are_played_faster() {
        let mut playback_clock = PlaybackClock::default();
        let around = TempoContext {
            latency: 0.0125,
            traffic: TrafficLevel::Routine,
            next: Some(0.001),
            timeout: None,
        };
        let passed: f64 = (0..60).map(|_| playback_clock.advance(FRAME, around)).sum();
        assert!((0.05..0.06).contains(&passed), "{passed}");
    }

    #[test]
    fn a_time_without_messages_takes_less_than_a_second_and_is_not_overrun() {
        let mut playback_clock = PlaybackClock::default();
        let mut left = 0.2;
        let mut frames = 0;
        while left > 1e-9 && frames < 600 {
            left -= playback_clock.advance(
                FRAME,
                TempoContext {
                    latency: 0.0125,
                    traffic: TrafficLevel::Idle,
                    next: Some(left),
                    timeout: None,
                },
            );
            frames += 1;
        }
        assert!((0.0..1e-9).contains(&left.abs()) && frames < 60, "{left} after {frames}");
    }

    #[test]
    fn a_network_with_latencies_of_seconds_has_a_speed() {
        let around = TempoContext {
            latency: 10.0,
            traffic: TrafficLevel::Idle,
            next: Some(0.2),
            timeout: None,
        };
        let passed = PlaybackClock::default().advance(FRAME, around);
        assert!((0.0..=0.2).contains(&passed), "{passed}");
    }

    #[test]
    fn a_fixed_speed_stays_the_same() {
        let mut playback_clock =
            PlaybackClock { tempo: Tempo::Fixed(0.02), ..PlaybackClock::default() };
        let around = TempoContext {
            latency: 0.0125,
            traffic: TrafficLevel::Idle,
            next: None,
            timeout: None,
        };
        assert!((playback_clock.advance(0.5, around) - 0.01).abs() < 1e-12);
    }
}
