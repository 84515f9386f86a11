//! How time passes while a session plays: at a speed that depends on what happens, with stops at
//! the steps of its story.

use super::Session;
use crate::run::scenario_run::mean_latency;
use crate::run::timeouts::Timeout;
use crate::scenario::TIME_MAX;
use crate::session::command::Tempo;
use crate::session::playback_clock::{TempoContext, TrafficLevel};
use crate::session::story::captions::what_if_start;
use faultline_kernel::{ExchangeRole, Importance, Span, Time};
use faultline_sim::{EventKind, FlightStatus, FlightView};

/// A what-if of a script does not slow down for a message that still has longer to go.
const AWAITED_MAX: Span = Span::seconds(1);

/// Among so many nodes, messages are dots: none docks, and only requests are followed.
const SWARM: usize = 20;
/// A dot has nothing to read, so time passes that much faster.
const SWARM_SPEEDUP: f64 = 2.0;
/// Of more events in a frame than these, none can be seen.
const SEEN_EVENTS_MAX: u32 = 512;

impl Session {
    /// Lets `elapsed_ms` milliseconds pass, if time runs. Returns whether the moment has changed.
    pub fn tick(&mut self, elapsed_ms: f64) -> bool {
        if !self.playing || self.pending() {
            return false;
        }
        if self.is_reading(elapsed_ms) {
            return false;
        }
        let followed = self.followed_messages();
        let around = self.tempo_context(followed.as_deref());
        // An infinity or NaN would stay in `carry` for ever.
        let elapsed_ms = if elapsed_ms.is_finite() { elapsed_ms } else { 0.0 };
        let elapsed = (elapsed_ms / 1_000.0).clamp(0.0, 0.25);
        self.playback_clock.played_seconds += elapsed;
        // A reader who has left the story waits for no step, only for the verdict of a task.
        let hurries = self.follows_story() || self.sets_exercise();
        // A reader who has asked for a slower run is that much more patient.
        let share = if let Tempo::Scaled(factor) = self.tempo() { factor.min(1.0) } else { 1.0 };
        let hurry = if hurries { self.story.hurry(elapsed_ms * share) } else { 1.0 };
        let swarm = if self.nodes() >= SWARM && !matches!(self.tempo(), Tempo::Fixed(_)) {
            SWARM_SPEEDUP
        } else {
            1.0
        };
        self.carry += self.playback_clock.advance(elapsed * hurry * swarm, around) * 1e6;
        let whole = self.carry.floor();
        self.carry -= whole;
        #[expect(
            clippy::cast_possible_truncation,
            clippy::cast_sign_loss,
            reason = "it is clamped to what fits"
        )]
        let time = Time(self.cursor.time.0 + whole.clamp(0.0, 1e12) as u64);
        let stop = self.next_stop().unwrap_or(TIME_MAX);
        let before = self.cursor.events;
        self.advance_watching(time.min(self.time_limit()).min(stop));
        self.give_time_to_events(before, &followed.unwrap_or_default());
        self.follow_story(stop);
        true
    }

    /// Lets a playing run go one step on, for users who want no motion. `elapsed_ms` milliseconds
    /// have passed since the step before. It stops where [`Self::tick`] stops.
    pub fn tick_in_steps(&mut self, elapsed_ms: f64) {
        if !self.playing || self.pending() || self.is_reading(elapsed_ms) {
            return;
        }
        if elapsed_ms.is_finite() {
            self.playback_clock.played_seconds += elapsed_ms.max(0.0) / 1_000.0;
        }
        let stop = self.next_stop().unwrap_or(TIME_MAX);
        let (before, watched) = (self.cursor.time, self.next_check());
        let limit = self.time_limit().min(stop).min(watched.map_or(TIME_MAX, |(check, _)| check));
        match self.next_event_at() {
            Some(next) if next <= limit => {
                self.step_forward();
                self.playing = true;
            }
            _ if limit < TIME_MAX => self.advance_to(limit),
            _ => self.playing = false,
        }
        if let Some((_, deadline)) = watched {
            self.watch(before, deadline);
        }
        self.follow_story(stop);
    }

    /// Whether the run is passing quickly over a time in which nothing matters.
    #[must_use]
    pub fn is_skipping(&self) -> bool {
        self.playing && self.playback_clock.is_skipping()
    }

    /// Lets the clock wait for what has arrived since the event `first`, and rest at decisions.
    fn give_time_to_events(&mut self, first: u32, followed: &[FlightView]) {
        let count = self.cursor.events.saturating_sub(first);
        if count > SEEN_EVENTS_MAX {
            return;
        }
        let log = self.branch_run().play.run.log();
        let records = Vec::from_iter(log.iter_from(first).take(count as usize).copied());
        for record in records {
            let play = &self.branch_run().play;
            // A line of the journal that is only a detail of the protocol is worth no rest.
            let is_detail = record.kind() == EventKind::Note
                && play.protocol.about.notes[usize::from(record.subkind())].importance
                    == Importance::Detail;
            let is_marked = play.decision_notes.mark(&record).is_some() && !is_detail;
            match record.kind() {
                EventKind::Deliver | EventKind::Request if self.nodes() >= SWARM => {}
                EventKind::Deliver if followed.iter().all(|it| it.sent_by != record.cause) => {}
                EventKind::Deliver | EventKind::Request => self.playback_clock.wait_for_docking(),
                kind @ (EventKind::Note | EventKind::Broken) if is_marked => {
                    self.playback_clock.rest_at((kind, record.subkind()));
                }
                _ => {}
            }
        }
    }

    /// After time has passed: stops at a step of the story, and at the end.
    fn follow_story(&mut self, stop: Time) {
        if self.cursor.time >= stop {
            self.playback_clock.begin_anew();
            self.arrive_at_stop();
        }
        if self.playing && (self.waits_for_move() || (self.ended() && !self.story.holds_a_step())) {
            self.playing = false;
            self.revision += 1;
        }
    }

    /// The time of the event after this moment, if there is one.
    pub(super) fn next_event_at(&self) -> Option<Time> {
        let play = &self.branch_run().play;
        match play.run.log().get(self.cursor.events) {
            Some(record) => Some(record.time),
            None => play.run.next_due(),
        }
    }

    /// Sets how fast time runs, within bounds.
    pub(super) fn set_tempo(&mut self, tempo: Tempo) {
        self.playback_clock.tempo = clamp_tempo(tempo);
    }

    /// The messages in flight that the reader wants to follow; `None` if there are none at all.
    fn followed_messages(&self) -> Option<Vec<FlightView>> {
        let play = &self.branch_run().play;
        play.run.view().flights().next()?;
        // A script may hold a message back for ever, which must not slow a what-if down.
        let is_off_script = self.scenario.script().is_some() && what_if_start(self).is_some();
        let horizon = if is_off_script { self.cursor.time + AWAITED_MAX } else { Time(u64::MAX) };
        let mut messages = play.messages();
        messages.retain(|message| message.arrives <= horizon);
        if messages.is_empty() {
            return None;
        }
        let (direction, is_swarm) = (self.direction(), self.nodes() >= SWARM);
        let (hides, news) = (direction.hides_message(play, self.cursor.time), play.news());
        // What a script has shown on its way at a step is followed to its end, even if routine.
        let is_on_script = self.scenario.script().is_some() && !is_off_script;
        let last_step = is_on_script.then(|| direction.last_step_until(self.cursor.time));
        messages.retain(|message| {
            let was_seen = Some(message.name.sent_us) < last_step;
            let kind = &self.protocol.about.messages[usize::from(message.kind)];
            message.transit != FlightStatus::Held
                && (!kind.routine || was_seen || news.contains(&message.name))
                && !hides(message.name, kind)
                && (!is_swarm || kind.exchange_role == ExchangeRole::Request)
        });
        Some(messages)
    }

    /// The last stretch of the timer that runs out next, if the reader can see its ring.
    fn watched_timeout(&self) -> Option<Timeout> {
        let (play, direction) = (&self.branch_run().play, self.direction());
        if self.nodes() >= SWARM
            || !self.playback_clock.watches_timers()
            || direction.hidden().has("timers")
        {
            return None;
        }
        let planned = play.planned_timeout(direction.last_step_until(self.cursor.time));
        planned
            .or_else(|| play.next_timeout())
            .filter(|it| it.from < it.until && self.cursor.time < it.until)
    }

    fn tempo_context(&self, followed: Option<&[FlightView]>) -> TempoContext {
        let play = &self.branch_run().play;
        let seconds = |us: u64| {
            #[expect(
                clippy::cast_precision_loss,
                reason = "a speed on the screen needs no more digits"
            )]
            let seconds = us as f64 / 1e6;
            seconds
        };
        // On a slow link, a message spends most of its time being transmitted.
        let loads = play.run.view().link_loads(self.cursor.time);
        let transmission = loads.iter().map(|load| load.transmission).max().unwrap_or_default();
        // At the pace of a data centre's own network, a message to another would take minutes.
        let distances = if self.follows_story() { Vec::new() } else { play.distances().settings };
        let halves = distances.iter().map(|(_, latency)| faultline_kernel::Span(latency.min.0 / 2));
        let latency = halves.fold(mean_latency(play.network()), Ord::max);
        TempoContext {
            latency: seconds((latency + transmission).0.clamp(500, 10_000_000)),
            traffic: match followed {
                None => TrafficLevel::Idle,
                Some([]) => TrafficLevel::Routine,
                Some(_) => TrafficLevel::Busy,
            },
            timeout: self.watched_timeout().map(|Timeout { from, until, .. }| {
                [seconds(from.0) - seconds(self.cursor.time.0), seconds(until.since(from).0)]
            }),
            next: self.next_event_at().map(|next| seconds(next.since(self.cursor.time).0)),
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
