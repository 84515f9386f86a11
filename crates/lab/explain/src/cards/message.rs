//! The card of a message that is in flight, or was.

use super::prediction::{Assumption, Prediction, ending_among, predict};
use super::texts::say;
use super::wording::paragraph;
use super::{Card, Field, Foresight, Verdict, fields, verdict};
use crate::why::reasons;
use faultline_kernel::NodeId;
use faultline_scenario::words::{self, word};
use faultline_session::picture::sequence::past::Past;
use faultline_session::{Session, StoryPhase, describe};
use faultline_sim::{Condition, EventKind, FlightStatus, FlightView, Log, MessageId, World};

/// A longer message or log entry of a program loses its middle. *More* has all of it.
pub(super) const BODY_CHARS_MAX: usize = 400;

/// The card of a message that has been sent; `None` if the run has no such message.
#[must_use]
pub fn of_message(session: &Session, name: &MessageId, foresight: Foresight) -> Option<Card> {
    let sending = describe::sending_of(session.timeline(), name)
        .or_else(|| describe::past_sending(session.timeline(), name))?;
    of_sending(session, sending, foresight)
}

/// The card of the message that an event sends, duplicates, delivers or loses.
#[must_use]
pub fn of_sending(session: &Session, event: u32, foresight: Foresight) -> Option<Card> {
    let play = &session.timeline().branch_run().play;
    let (past, names) = (Past::of(play, session.timeline().event_count()), play.names());
    let record = past.log.get(event)?;
    let sending = match record.kind() {
        EventKind::Send | EventKind::Duplicate => event,
        EventKind::Deliver | EventKind::Lost => record.cause,
        _ => return None,
    };
    let record = past.log.get(sending)?;
    let [from, to] = [record.node, record.other].map(|node| names.node(NodeId(node)));
    let kind = || word(&[past.about.id, "message", past.message_kind(sending).id]);
    let message = play.brief(sending).unwrap_or_else(kind).into();
    let title = words::say("panel-message", &[("message", message), ("from", from), ("to", to)]);
    let fields = contents(session, sending);
    let verdict = match ending_among(past.log, sending, sending..past.end) {
        Some(ending) => Some(verdict::of_ending(session, &past, ending)),
        None if foresight == Foresight::Allowed && may_predict(session) => {
            flight_of(play.run.view(), sending).map(|flight| forecast(session, &flight))
        }
        None => None,
    };
    Some(Card { title, fields, verdict })
}

fn flight_of(world: &World, sending: u32) -> Option<FlightView> {
    world.flights().find(|flight| flight.sent_by == sending)
}

/// The log does not keep the fields of a message, so those of an earlier one take a replay.
fn contents(session: &Session, sending: u32) -> Vec<Field> {
    let play = &session.timeline().branch_run().play;
    let log = play.run.log();
    let read = |world: &World| -> Option<Vec<Field>> {
        let flight = flight_of(world, sending)?;
        let plain = || fields::labelled(play, &world.message(&flight));
        Some(fields::message_rows(&reasons::rows(session, world, &flight).unwrap_or_else(plain)))
    };
    let replayed = || play.run.with_world_at(log.step_end(sending), u32::MAX, read)?;
    let mut rows = read(play.run.view()).or_else(replayed).unwrap_or_default();
    rows.extend(log.detail(sending).map(|detail| Field {
        label: word(&[play.protocol.about.id, "field", "body"]),
        value: words::truncate_middle(detail.full(), BODY_CHARS_MAX),
    }));
    rows
}

/// Whether the future may be told: not in a recording, a task or a question, which lasts until the
/// run has shown its answer.
#[must_use]
pub fn may_predict(session: &Session) -> bool {
    let is_asking = session.story().view().is_some_and(|story| {
        let question = story.steps.last().and_then(|step| step.question.as_ref());
        let is_undecided = question.is_some_and(|it| it.chosen.is_some() && it.outcome.is_none());
        story.state == StoryPhase::Asks || (story.state == StoryPhase::Continues && is_undecided)
    });
    !(is_asking || session.story().sets_task() || session.timeline().is_prerecorded())
}

fn forecast(session: &Session, flight: &FlightView) -> Verdict {
    let timeline = session.timeline();
    let Some(Prediction { play, ending, assumption }) = predict(session, flight) else {
        return obstacle(session, flight);
    };
    let mut verdict = verdict::of_ending(session, &Past::of(&play, u32::MAX), ending);
    let (receiver, now) = (flight.name.to, timeline.moment().time);
    let is_late = play.run.log().get(ending).is_some_and(|record| {
        record.kind() == EventKind::Deliver && record.time > flight.arrives.max(now)
    });
    let id = match assumption {
        Some(Assumption::Held) => "card-if-delivered",
        Some(Assumption::FarOff) => "card-if-arrived",
        Some(Assumption::Paused) => "card-if-resumed",
        None if is_late && timeline.simulated_condition(receiver) == Condition::Paused => {
            "card-once-resumed"
        }
        None if is_overtaken(play.run.log(), timeline.event_count(), ending) => "card-after-others",
        None => return verdict,
    };
    let condition = say(id, &[("node", play.names().node(receiver))]);
    verdict.reason = paragraph(&[verdict.reason, condition]);
    verdict.is_conditional = assumption.is_some();
    verdict
}

/// Whether the receiver handles something else between the event `now` and this delivery. The
/// reason may then name values that the picture does not show yet.
fn is_overtaken(log: &Log, now: u32, ending: u32) -> bool {
    use faultline_sim::EventKind::{Boot, Deliver, Request, Timer};
    let Some(delivery) = log.get(ending).filter(|it| it.kind() == Deliver) else { return false };
    (now..ending).zip(log.iter_from(now)).any(|(_, record)| {
        record.node == delivery.node && matches!(record.kind(), Boot | Deliver | Request | Timer)
    })
}

/// Why there is no prediction.
fn obstacle(session: &Session, flight: &FlightView) -> Verdict {
    let timeline = session.timeline();
    let MessageId { from, to, .. } = flight.name;
    let nodes = [("from", timeline.names().node(from)), ("node", timeline.names().node(to))];
    let [headline, reason] = match timeline.simulated_condition(to) {
        _ if matches!(flight.transit, FlightStatus::WillDrop(_)) => {
            ["card-lost", "card-lost-later"]
        }
        _ if timeline.simulated_network().is_cut(from, to) => ["card-blocked", "card-link-is-cut"],
        Condition::Down => ["card-blocked", "card-receiver-is-down"],
        Condition::Paused => ["card-blocked", "card-once-resumed"],
        Condition::Up => ["card-unknown", "card-run-is-full"],
    };
    Verdict::new(say(headline, &nodes), &[say(reason, &nodes)])
}
