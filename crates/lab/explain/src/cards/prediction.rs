//! Plays a copy of the run until a message has been handled or lost.

use faultline_kernel::{NodeId, Time};
use faultline_scenario::Input;
use faultline_scenario::scenario::TIME_MAX;
use faultline_session::Session;
use faultline_session::run::scenario_run::ScenarioRun;
use faultline_sim::{Condition, EventKind, FlightStatus, FlightView, Log, Progress};
use std::ops::Range;

/// How many events a copy plays until a message arrives, and again until the receiver's disk is
/// done. The work of a user's program counts as events.
const PREDICTED_EVENTS_MAX: u32 = 8_000;

/// A copy of the run in which a message has been delivered or lost.
pub(super) struct Prediction {
    pub(super) play: ScenarioRun,
    /// The delivery or the loss.
    pub(super) ending: u32,
    pub(super) assumption: Option<Assumption>,
}

/// Why a copy was changed to find out what the receiver does.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Assumption {
    /// The message waits for the reader, and was delivered now.
    Held,
    /// Its arrival is beyond the bound, and it was delivered now.
    FarOff,
    /// Its receiver is paused, and was resumed now.
    Paused,
}

/// `None` if the message neither ends by itself within the bound, nor can be delivered now.
pub(super) fn predict(session: &Session, flight: &FlightView) -> Option<Prediction> {
    let (play, receiver) = (&session.timeline().branch_run().play, flight.name.to);
    let will_drop = matches!(flight.transit, FlightStatus::WillDrop(_));
    let is_held = play.network().holding() && !will_drop;
    let attempt = |assumption: Option<Assumption>, inputs: &[Input]| {
        let mut play = copy_with(session, inputs)?;
        // Unless an input is planned, a message that is overdue waits for good.
        let last_input = play.run.inputs().last().map_or(Time::ZERO, |input| input.at);
        let until = flight.arrives.max(last_input).max(session.timeline().moment().time);
        let ending =
            play_to_ending(&mut play, flight.sent_by, session.timeline().event_count(), until)?;
        finish_writes(&mut play, receiver, ending);
        Some(Prediction { play, ending, assumption })
    };
    if !is_held && let Some(prediction) = attempt(None, &[]) {
        return Some(prediction);
    }
    if will_drop || play.network().is_cut(flight.name.from, receiver) {
        return None;
    }
    let deliver = Input::Deliver { message: flight.name };
    let resume = Input::Resume { node: receiver };
    match (play.run.view().condition(receiver), is_held) {
        (Condition::Down, _) => None,
        (Condition::Paused, true) => attempt(Some(Assumption::Paused), &[resume, deliver]),
        (Condition::Paused, false) => attempt(Some(Assumption::Paused), &[resume]),
        (Condition::Up, true) => attempt(Some(Assumption::Held), &[deliver]),
        (Condition::Up, false) => attempt(Some(Assumption::FarOff), &[deliver]),
    }
}

/// The delivery or the loss, among these events, of the message that an event has sent.
pub(super) fn ending_among(log: &Log, sending: u32, events: Range<u32>) -> Option<u32> {
    let records = log.iter_from(events.start);
    let (ending, _) = events.zip(records).find(|(_, record)| {
        record.cause == sending && matches!(record.kind(), EventKind::Deliver | EventKind::Lost)
    })?;
    Some(ending)
}

/// A copy at the shown moment, with these inputs applied as the session would apply them.
fn copy_with(session: &Session, inputs: &[Input]) -> Option<ScenarioRun> {
    let timeline = session.timeline();
    let mut copy = timeline.branch_run().play.copy_at(timeline.event_count());
    if inputs.is_empty() {
        return Some(copy);
    }
    // Random choices depend on the time, so a move must take as long as the reader's would.
    let time = session.story().time_of_move(inputs);
    if let Some(time) = time {
        copy.run.advance(time, PREDICTED_EVENTS_MAX);
    }
    for input in inputs {
        copy.act(time.unwrap_or(timeline.moment().time), input).ok()?;
    }
    Some(copy)
}

fn play_to_ending(play: &mut ScenarioRun, sending: u32, mut read: u32, until: Time) -> Option<u32> {
    let start = play.run.head().spent();
    loop {
        let events = play.head_events();
        let ending = ending_among(play.run.log(), sending, read..events);
        if ending.is_some() || !step(play, start, until) {
            return ending;
        }
        read = events;
    }
}

/// Plays on until the messages and answers that wait for the receiver's disk have left.
fn finish_writes(play: &mut ScenarioRun, node: NodeId, ending: u32) {
    if play.run.log().get(ending).is_some_and(|record| record.kind() == EventKind::Deliver) {
        let start = play.run.head().spent();
        while play.run.head().writing(node) && step(play, start, TIME_MAX) {}
    }
}

/// Plays a step, unless the work since `start` has reached the bound. Returns whether it did.
fn step(play: &mut ScenarioRun, start: u32, until: Time) -> bool {
    play.run.head().spent().wrapping_sub(start) < PREDICTED_EVENTS_MAX
        && play.run.advance(until, 1) == Progress::More
}
