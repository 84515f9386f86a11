//! What a story says between two steps: the decisions that its picture shows, as they are made.

use crate::base::panels_and_rows::EventRow;
use crate::catalogue::words;
use crate::picture;
use crate::run::scenario_run::mean_latency;
use crate::scenario::story::Question;
use crate::session::Session;
use crate::session::navigation::STEP_AFTER_EVENT_MAX;
use faultline_kernel::{NodeId, Time, Value};
use faultline_sim::{EventKind, Record};

/// How many events are told at once.
const SENTENCES_MAX: usize = 3;
/// How many of the latest events are searched for them.
const LOOKBACK: u32 = 2_000;
/// For how many latencies a sentence is about what the picture shows.
const RECENT_LATENCIES: u64 = 2;

/// The text that takes the place of a step while the run is on its way to the next one.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Commentary {
    /// What has been decided since the last step, the latest last. There is at least one sentence.
    pub sentences: Vec<String>,
    /// Whether the run has yet to reach the first step, whose text must not be shown until then.
    pub is_before_first_step: bool,
}

impl Session {
    /// What to show in place of the current step. It is `None` until something has been decided
    /// since that step, and when the run does not follow a story.
    #[must_use]
    pub fn commentary(&self) -> Option<Commentary> {
        if !self.is_commented() {
            return None;
        }
        let step = &self.story.steps[self.current_step()];
        let is_before_first_step = self.cursor.time < step.at_us;
        let since = self.events_until_step(self.cursor.time);
        let decisions = self.latest_drawn(since, &|record| self.is_decision(record));
        let rows = decisions.iter().filter_map(|(event, _)| self.event_formatter().row(*event));
        let mut sentences: Vec<String> = rows.map(|row| row.text).collect();
        let latest = self.events_to_tell(since).pop().map_or(step.at_us, |it| it.1.time);
        if latest < self.recent_from(self.cursor.time) {
            sentences.push(words::plain(self.quiet_time_id(latest)));
        } else if sentences.is_empty() && is_before_first_step {
            sentences.push(self.opening_sentence());
        }
        (!sentences.is_empty()).then_some(Commentary { sentences, is_before_first_step })
    }

    fn is_commented(&self) -> bool {
        !self.story.has_only_captions && self.is_between_stops() && !self.opens_with_first_step()
    }

    /// Whether the first step is so near that its text already describes the picture.
    pub(super) fn opens_with_first_step(&self) -> bool {
        let step = &self.story.steps[self.current_step()];
        self.cursor.time < step.at_us
            && step.question.is_none()
            && self.has_all_but_reached(step.at_us)
    }

    /// A story that opens in the middle of its run begins with what has led to its picture: the
    /// last milestone or fault, or else the last event.
    fn opening_sentence(&self) -> String {
        let is_milestone = |it: &Record| it.mark().is_some() && it.kind() != EventKind::Request;
        let milestone = self.latest_drawn(0, &is_milestone).pop();
        let is_after_start = |(_, record): &(u32, Record)| record.time > Time::ZERO;
        let latest = milestone.filter(is_after_start).or_else(|| self.events_to_tell(0).pop());
        let latest = latest.filter(is_after_start);
        let row = latest.and_then(|(event, _)| self.event_formatter().row(event));
        row.map_or_else(|| words::plain("story-begins"), |row| row.text)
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

    /// The id of the sentence for a stretch in which there has been nothing to tell since `time`.
    fn quiet_time_id(&self, time: Time) -> &'static str {
        let (log, end) = (self.branch_run().play.run.log(), self.cursor.events);
        let first = self.moment_at(time).events.max(end.saturating_sub(LOOKBACK));
        let is_routine = |record: &Record| {
            record.kind() == EventKind::Send
                && self.protocol.about.messages[usize::from(record.subkind())].routine
        };
        let has_routine = (first..end).filter_map(|event| log.get(event)).any(is_routine);
        if has_routine { "story-routine" } else { "story-time-passes" }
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
        self.latest_drawn(since, &|record| self.is_news(record))
    }

    fn latest_drawn(&self, since: u32, is_wanted: &dyn Fn(&Record) -> bool) -> Vec<(u32, Record)> {
        let (play, end) = (&self.branch_run().play, self.cursor.events);
        let log = play.run.log();
        let (mut told, mut delivery, mut in_view) = (Vec::<(u32, Record)>::new(), None, None);
        for event in (since.max(end.saturating_sub(LOOKBACK))..end).rev() {
            let Some(&record) = log.get(event).filter(|it| is_wanted(it)) else { continue };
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

    fn is_decision(&self, record: &Record) -> bool {
        matches!(record.kind(), EventKind::Request | EventKind::Answer | EventKind::ClientTimeout)
            || self.branch_run().play.decision_notes.mark(record).is_some()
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
