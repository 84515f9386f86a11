//! The status line of a story: the latest event that its picture shows.

use crate::base::panels_and_rows::EventRow;
use crate::picture;
use crate::run::scenario_run::mean_latency;
use crate::scenario::story::Question;
use crate::session::Session;
use crate::session::navigation::STEP_AFTER_EVENT_MAX;
use faultline_kernel::{NodeId, Time, Value};
use faultline_sim::{EventKind, Record};

/// How many events are candidates for the status line.
const SENTENCES_MAX: usize = 3;
/// How many of the latest events are searched for them.
const LOOKBACK: u32 = 2_000;
/// For how many latencies a sentence is about what the picture shows.
const RECENT_LATENCIES: u64 = 2;

impl Session {
    /// Whether the first step is so near that its text already describes the picture.
    pub(super) fn opens_with_first_step(&self) -> bool {
        let step = &self.story.steps[self.current_step()];
        self.cursor.time < step.at_us
            && step.question.is_none()
            && self.has_all_but_reached(step.at_us)
    }

    /// The sentence below the picture. In a story it is only ever about an event that is drawn.
    /// Otherwise, and for a reader who steps from event to event, it is [`Session::sentence`].
    #[must_use]
    pub fn status_line(&self) -> Option<EventRow> {
        let is_travelling = self.is_between_stops();
        if !self.is_within_story() || (is_travelling && !self.playing) {
            return self.sentence();
        }
        let now = self.cursor.time;
        let since = match is_travelling {
            true => self.events_until_step(now),
            false => self.moment_at(Time(now.0.saturating_sub(STEP_AFTER_EVENT_MAX.0))).events,
        };
        let is_shown = |(_, record): &(u32, Record)| {
            let play = &self.branch_run().play;
            is_travelling
                || picture::shows_at_step(play, &self.scene(), self.direction(), record.kind())
        };
        self.event_formatter().row(self.events_to_tell(since).into_iter().rfind(is_shown)?.0)
    }

    /// The earliest time whose messages may still be on their way at `time`.
    fn recent_from(&self, time: Time) -> Time {
        let latency = mean_latency(self.branch_run().play.network()).max(STEP_AFTER_EVENT_MAX);
        Time(time.0.saturating_sub(RECENT_LATENCIES * latency.0))
    }

    /// Whether nothing happens any more before this time, which is only a moment away.
    pub(super) fn has_all_but_reached(&self, time: Time) -> bool {
        time.since(self.cursor.time) <= STEP_AFTER_EVENT_MAX
            && self.next_event_at().is_none_or(|next| next > time)
    }

    fn is_within_story(&self) -> bool {
        let is_over = Some(self.cursor.time) > self.story.last_stop();
        self.follows_story() && (!is_over || self.plays_through())
    }

    /// Whether the story is neither at a step nor at an answer, and does not wait for a task.
    fn is_between_stops(&self) -> bool {
        if !self.is_within_story() || self.is_at_step() {
            return false;
        }
        let question = self.story.steps[self.current_step()].question.as_ref();
        question.map(Question::decided_at) != Some(self.cursor.time)
            && (self.playing || !self.sets_exercise())
    }

    /// How many events had happened at the last step before `now`, or when the story opened.
    fn events_until_step(&self, now: Time) -> u32 {
        let step = self.story.step_before(now).map(|step| self.story.steps[step].at_us);
        self.moment_at(step.or(self.scenario.open_us).unwrap_or_default()).events
    }

    /// The latest events from number `since` on that deserve a sentence, in their order. Deliveries
    /// are mentioned only if nothing else has happened lately.
    fn events_to_tell(&self, since: u32) -> Vec<(u32, Record)> {
        let (play, end) = (&self.branch_run().play, self.cursor.events);
        let log = play.run.log();
        let (mut told, mut delivery, mut in_view) = (Vec::<(u32, Record)>::new(), None, None);
        for event in (since.max(end.saturating_sub(LOOKBACK))..end).rev() {
            let Some(&record) = log.get(event).filter(|it| self.is_news(it)) else { continue };
            let (nodes, kinds) = in_view
                .get_or_insert_with(|| picture::in_view(play, &self.scene(), self.direction()));
            let is_message = matches!(record.kind(), EventKind::Deliver | EventKind::Lost);
            let kind = || self.protocol.about.messages[usize::from(record.subkind())].id;
            let has_arrow = || {
                nodes.contains(&NodeId(record.other))
                    && kinds.is_none_or(|ids| ids.contains(&kind()))
            };
            let is_drawn = record.node_id().is_none_or(|node| nodes.contains(&node))
                && (!is_message || has_arrow());
            // Of several messages that are lost in a row, the last one stands for all.
            let is_repeated = record.kind() == EventKind::Lost
                && told.last().is_some_and(|(_, later)| later.kind() == EventKind::Lost);
            if !is_drawn || is_repeated || self.only_confirms(event, &record) {
                continue;
            }
            if record.kind() == EventKind::Deliver {
                delivery.get_or_insert((event, record));
            } else {
                told.push((event, record));
            }
            if told.len() == SENTENCES_MAX {
                break;
            }
        }
        told.reverse();
        // The page rewrites the text only after an event, so the choice must not change in between.
        let is_latest = |(_, delivery): &(u32, Record)| {
            told.last().is_none_or(|(_, record)| record.time < self.recent_from(delivery.time))
        };
        let delivery = delivery.filter(is_latest);
        told.extend(delivery);
        told
    }

    /// Whether an event is an answer that adds nothing to what its node has just noted.
    fn only_confirms(&self, event: u32, record: &Record) -> bool {
        let log = self.branch_run().play.run.log();
        let is_note = |event| log.get(event).is_some_and(|it| it.kind() == EventKind::Note);
        record.kind() == EventKind::Answer
            && self.protocol.about.answers[usize::from(record.subkind())].done
            && log.returned(event) == Value::Nothing
            && record
                .caused_by()
                .is_some_and(|handler| (handler..log.step_end(handler)).any(is_note))
    }

    /// Whether an event is more than the routine of timers, disks and heartbeats.
    fn is_news(&self, record: &Record) -> bool {
        match record.kind() {
            EventKind::Note | EventKind::Request | EventKind::Answer | EventKind::ClientTimeout => {
                true
            }
            EventKind::Deliver | EventKind::Lost => {
                let kind = &self.protocol.about.messages[usize::from(record.subkind())];
                !kind.routine && record.node != record.other
            }
            _ => record.mark().is_some(),
        }
    }
}
