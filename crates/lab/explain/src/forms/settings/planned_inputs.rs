//! The interventions of a run, made by hand, as a scenario plans them: by their times alone. Under
//! other settings their places among the events mean nothing.

use faultline_kernel::Time;
use faultline_scenario::Input;
use faultline_session::run::scenario_run::ScenarioRun;
use faultline_sim::{EventKind, Log, MarkLevel, MessageId, ScheduledInput};

/// All interventions. One that was made after an event of the same time happens a microsecond
/// later, and so do those after it.
pub(in crate::forms) fn planned_inputs(
    play: &ScenarioRun,
) -> Vec<ScheduledInput<serde_json::Value>> {
    let log = play.run.log();
    // The moments in which this is so, and how many events were before.
    let mut split: Vec<(Time, u32)> = Vec::new();
    let mut inputs = play.inputs();
    for scheduled in &mut inputs {
        if let Some(message) = message_of(&mut scheduled.input)
            && let Some((_, before)) = split.iter().find(|(time, _)| *time == message.sent_us)
        {
            send_later(message, log, *before);
        }
        let Some(after) = scheduled.after.take() else { continue };
        let before = log.events_at(play.run.head().counting(), after).unwrap_or(after);
        if follows_event(log, scheduled.at, before) {
            if split.last().is_none_or(|(time, _)| *time != scheduled.at) {
                split.push((scheduled.at, before));
            }
            scheduled.at.0 += 1;
        }
    }
    inputs
}

/// Whether anything but interventions has happened at this time among so many events.
fn follows_event(log: &Log, time: Time, events: u32) -> bool {
    let mut event = time.0.checked_sub(1).map_or(0, |before| log.count_until(Time(before)));
    while event < events {
        if log.get(event).is_some_and(|it| it.mark() != Some(MarkLevel::Intervention)) {
            return true;
        }
        event = log.step_end(event);
    }
    false
}

fn message_of(input: &mut Input) -> Option<&mut MessageId> {
    match input {
        Input::Drop { message }
        | Input::Duplicate { message }
        | Input::Deliver { message }
        | Input::Delay { message, .. } => Some(message),
        _ => None,
    }
}

/// Renames a message that was sent after the first `before` events, and now is a microsecond later.
fn send_later(message: &mut MessageId, log: &Log, before: u32) {
    let (time, mut earlier) = (message.sent_us, 0);
    for event in (0..before).rev() {
        let Some(record) = log.get(event).filter(|record| record.time == time) else { break };
        let between = (record.node, record.other) == (message.from.0, message.to.0);
        earlier += u16::from(record.kind() == EventKind::Send && between);
    }
    if let Some(ordinal) = message.ordinal.checked_sub(earlier) {
        *message = MessageId { sent_us: Time(time.0 + 1), ordinal, ..*message };
    }
}
