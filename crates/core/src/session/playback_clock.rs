//! The speed of playback: slow while messages are in flight, fast while nothing happens.

use crate::session::command::Tempo;

/// How long a message of average latency takes from node to node on the screen, in seconds.
const CROSSING_SECONDS: f64 = 0.9;

/// The speedup while all messages in flight are routine, such as heartbeats.
const ROUTINE_SPEEDUP: f64 = 4.0;

/// The slowdown while a new sentence is read. Most sentences hold for at least one latency.
const READING_SLOWDOWN: f64 = 3.0;

/// The speedup while the reader waits for the nodes to notice a fault.
const WAITING_SPEEDUP: f64 = 2.5;

/// How long a time without messages takes at most, in seconds.
const QUIET_SECONDS_MAX: f64 = 0.45;

/// How fast the speed approaches a new value, per second.
const SPEED_SMOOTHING: f64 = 14.0;

/// The highest speed, in virtual seconds per second.
const SPEED_MAX: f64 = 2.0;

/// What the speed depends on at one moment.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TempoContext {
    /// The average latency of a message, in virtual seconds.
    pub(crate) latency: f64,
    /// The messages in flight.
    pub(crate) traffic: TrafficLevel,
    /// The virtual seconds until the next event; `None` if there is none.
    pub(crate) next: Option<f64>,
}

/// The messages in flight at one moment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum TrafficLevel {
    /// No message.
    Idle,
    /// Only messages that are repeated all the time, such as heartbeats.
    Routine,
    /// Messages that the user wants to follow.
    Busy,
}

/// Turns the time of the user into virtual time.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct PlaybackClock {
    pub(crate) tempo: Tempo,
    /// The speed now, in virtual seconds per second.
    speed: f64,
    /// The speed for the current time without messages; 0 while there are some.
    quiet: f64,
    /// For how many more seconds a new sentence is being read.
    reading: f64,
    /// For how many more seconds after the reading the reader waits for the result of a fault.
    pub(super) waiting: f64,
}

impl PlaybackClock {
    /// The speed now, in virtual seconds per second.
    pub(crate) fn speed(&self) -> f64 {
        self.speed
    }

    /// Lets time pass slowly for at least so many seconds, unless the speed is fixed.
    pub(crate) fn linger(&mut self, seconds: f64) {
        self.reading = self.reading.max(seconds);
    }

    /// The virtual seconds that pass in `elapsed` seconds.
    pub(crate) fn advance(&mut self, elapsed: f64, around: TempoContext) -> f64 {
        let factor = match self.tempo {
            Tempo::Fixed(speed) => {
                self.speed = speed;
                return elapsed * speed;
            }
            Tempo::Scaled(factor) => factor,
            Tempo::Adaptive => 1.0,
        };
        let slow = around.latency / CROSSING_SECONDS;
        if self.reading > 0.0 {
            self.reading -= elapsed * factor;
            self.speed = slow * factor / READING_SLOWDOWN;
            return elapsed * self.speed;
        }
        self.waiting -= elapsed * factor;
        let factor = if self.waiting > 0.0 { factor * WAITING_SPEEDUP } else { factor };
        if around.traffic != TrafficLevel::Idle {
            self.quiet = 0.0;
            let hurry = if around.traffic == TrafficLevel::Routine { ROUTINE_SPEEDUP } else { 1.0 };
            // It slows down at once, so that the beginning of the flight is seen.
            self.speed = slow * factor * hurry;
            return elapsed * self.speed;
        }
        // The speed follows from the whole length of the quiet time: with the time that is left it
        // would drop towards 0 at the end.
        let next = around.next.unwrap_or(slow);
        self.quiet = self.quiet.max((next / QUIET_SECONDS_MAX).min(SPEED_MAX).max(slow));
        let wanted = self.quiet * factor;
        self.speed += (wanted - self.speed) * (SPEED_SMOOTHING * elapsed).min(1.0);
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
        let around =
            TempoContext { latency: 0.0125, traffic: TrafficLevel::Busy, next: Some(0.001) };
        let passed: f64 = (0..60).map(|_| playback_clock.advance(FRAME, around)).sum();
        assert!((0.012..0.015).contains(&passed), "{passed}");
    }

    #[test]
    fn routine_messages_are_played_faster() {
        let mut playback_clock = PlaybackClock::default();
        let around =
            TempoContext { latency: 0.0125, traffic: TrafficLevel::Routine, next: Some(0.001) };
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
                TempoContext { latency: 0.0125, traffic: TrafficLevel::Idle, next: Some(left) },
            );
            frames += 1;
        }
        assert!((0.0..1e-9).contains(&left.abs()) && frames < 60, "{left} after {frames}");
    }

    #[test]
    fn a_network_with_latencies_of_seconds_has_a_speed() {
        let around = TempoContext { latency: 10.0, traffic: TrafficLevel::Idle, next: Some(0.2) };
        let passed = PlaybackClock::default().advance(FRAME, around);
        assert!((0.0..=0.2).contains(&passed), "{passed}");
    }

    #[test]
    fn a_fixed_speed_stays_the_same() {
        let mut playback_clock =
            PlaybackClock { tempo: Tempo::Fixed(0.02), ..PlaybackClock::default() };
        let around = TempoContext { latency: 0.0125, traffic: TrafficLevel::Idle, next: None };
        assert!((playback_clock.advance(0.5, around) - 0.01).abs() < 1e-12);
    }
}
