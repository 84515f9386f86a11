//! The sentence that says what has just happened.

use super::clients::refusal_or;
use super::pictures::{direction, scene};
use crate::picture;
use crate::run::scenario_run::mean_latency;
use crate::session::Session;
use crate::session::display_state::DisplayState;
use crate::session::story::STEP_AFTER_EVENT_MAX;
use crate::session::timeline::Timeline;
use faultline_kernel::{NodeId, Span, Time, Value};
use faultline_scenario::EventRow;
use faultline_sim::{EventKind, Record};

/// How long before a step of a story the event can be of which it speaks.
const STORY_LOOKBACK: Span = Span(8_000);

/// How many events are searched for the sentence that is shown while time runs.
const SENTENCE_LOOKBACK: u32 = 400;

/// How many events are candidates for the status line.
const SENTENCES_MAX: usize = 3;

/// How many of the latest events are searched for them.
const LOOKBACK: u32 = 2_000;

/// For how many latencies a sentence is about what the picture shows.
const RECENT_LATENCIES: u64 = 2;

/// What just happened: while time runs the last marked event, else the last step. Where a story
/// waits, it is the most important event of which its text can speak.
#[must_use]
pub fn sentence(session: &Session) -> Option<EventRow> {
    let timeline = session.timeline();
    let log = timeline.branch_run().play.run.log();
    let last = timeline.moment().events.checked_sub(1)?;
    let event_formatter = timeline.event_formatter();
    let step = log.step_begin(last);
    let note = (step..=last).filter(|event| {
        log.get(*event).is_some_and(|record| {
            matches!(record.kind(), EventKind::Note | EventKind::Broken | EventKind::Lost)
        })
    });
    let mark = |event: &u32| log.get(*event).map(faultline_sim::Record::mark);
    let of_step = note.max_by_key(mark).unwrap_or(step);
    let first = last.saturating_sub(SENTENCE_LOOKBACK);
    let is_marked = |event: &u32| log.get(*event).is_some_and(|record| record.mark().is_some());
    if !session.playback().playing() {
        let is_recent = |event: &u32| {
            let time = log.get(*event).map_or(Time::ZERO, |record| record.time);
            timeline.now().since(time) <= STORY_LOOKBACK
        };
        let told = (first..=last).filter(|event| session.story().is_at_step() && is_recent(event));
        let told = told.filter(is_marked).max_by_key(mark);
        return event_formatter.row(told.unwrap_or(refusal_or(timeline, of_step)));
    }
    let marked = (first..=last).rev().find(is_marked);
    event_formatter.row(refusal_or(timeline, marked.unwrap_or(of_step)))
}

/// The sentence below the picture. In a story it is only ever about an event that is drawn.
/// Otherwise, and for a reader who steps from event to event, it is [`sentence`].
#[must_use]
pub fn status_line(session: &Session, display: &DisplayState) -> Option<EventRow> {
    let timeline = session.timeline();
    let is_travelling = session.story().is_between_stops();
    if !session.story().is_within_story() || (is_travelling && !session.playback().playing()) {
        return sentence(session);
    }
    let now = timeline.now();
    let since = match is_travelling {
        true => session.story().events_until_step(now),
        false => timeline.moment_at(Time(now.0.saturating_sub(STEP_AFTER_EVENT_MAX.0))).events,
    };
    let is_shown = |(_, record): &(u32, Record)| {
        let play = &timeline.branch_run().play;
        is_travelling
            || picture::shows_at_step(
                play,
                &scene(timeline),
                direction(session, display),
                record.kind(),
            )
    };
    timeline
        .event_formatter()
        .row(events_to_tell(session, display, since).into_iter().rfind(is_shown)?.0)
}

/// The latest events from number `since` on that deserve a sentence, in their order. Deliveries
/// are mentioned only if nothing else has happened lately.
fn events_to_tell(session: &Session, display: &DisplayState, since: u32) -> Vec<(u32, Record)> {
    let timeline = session.timeline();
    let (play, end) = (&timeline.branch_run().play, timeline.moment().events);
    let log = play.run.log();
    let (mut told, mut delivery, mut in_view) = (Vec::<(u32, Record)>::new(), None, None);
    for event in (since.max(end.saturating_sub(LOOKBACK))..end).rev() {
        let Some(&record) = log.get(event).filter(|it| is_news(timeline, it)) else { continue };
        let (nodes, kinds) = in_view.get_or_insert_with(|| {
            picture::in_view(play, &scene(timeline), direction(session, display))
        });
        let is_message = matches!(record.kind(), EventKind::Deliver | EventKind::Lost);
        let kind = || timeline.about().messages[usize::from(record.subkind())].id;
        let has_arrow = || {
            nodes.contains(&NodeId(record.other)) && kinds.is_none_or(|ids| ids.contains(&kind()))
        };
        let is_drawn = record.node_id().is_none_or(|node| nodes.contains(&node))
            && (!is_message || has_arrow());
        // Of several messages that are lost in a row, the last one stands for all.
        let is_repeated = record.kind() == EventKind::Lost
            && told.last().is_some_and(|(_, later)| later.kind() == EventKind::Lost);
        if !is_drawn || is_repeated || only_confirms(timeline, event, &record) {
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
        told.last().is_none_or(|(_, record)| record.time < recent_from(timeline, delivery.time))
    };
    let delivery = delivery.filter(is_latest);
    told.extend(delivery);
    told
}

/// The earliest time whose messages may still be on their way at `time`.
fn recent_from(timeline: &Timeline, time: Time) -> Time {
    let latency = mean_latency(timeline.branch_run().play.network()).max(STEP_AFTER_EVENT_MAX);
    Time(time.0.saturating_sub(RECENT_LATENCIES * latency.0))
}

/// Whether an event is an answer that adds nothing to what its node has just noted.
fn only_confirms(timeline: &Timeline, event: u32, record: &Record) -> bool {
    let log = timeline.branch_run().play.run.log();
    let is_note = |event| log.get(event).is_some_and(|it| it.kind() == EventKind::Note);
    record.kind() == EventKind::Answer
        && timeline.about().answers[usize::from(record.subkind())].done
        && log.returned(event) == Value::Nothing
        && record.caused_by().is_some_and(|handler| (handler..log.step_end(handler)).any(is_note))
}

/// Whether an event is more than the routine of timers, disks and heartbeats.
fn is_news(timeline: &Timeline, record: &Record) -> bool {
    match record.kind() {
        EventKind::Note | EventKind::Request | EventKind::Answer | EventKind::ClientTimeout => true,
        EventKind::Deliver | EventKind::Lost => {
            let kind = &timeline.about().messages[usize::from(record.subkind())];
            !kind.routine && record.node != record.other
        }
        _ => record.mark().is_some(),
    }
}
