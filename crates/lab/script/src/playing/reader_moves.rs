//! Finds the gestures with which a reader performs an action, or loses its message.

use super::stage::Stage;
use crate::base::limits::GESTURES_MAX;
use crate::reading::statement::Action;
use faultline_kernel::{Span, Time};
use faultline_sim::{Input, MessageId};
use serde_json::Value;

type Gestures = Vec<Input<Value>>;

/// The stage before an action.
pub(super) struct Before {
    inputs: usize,
    late: Vec<MessageId>,
}

impl Before {
    pub(super) fn of(stage: &Stage<'_>) -> Self {
        let late = stage.late.iter().map(|late| late.flight.name).collect();
        Self { inputs: stage.inputs.len(), late }
    }

    /// The gestures for the action, once it has been played.
    pub(super) fn gestures(&self, stage: &Stage<'_>, action: &Action) -> Result<Gestures, String> {
        bounded(match action {
            Action::Wait(_) | Action::WaitUntil(_) | Action::Rounds(_) | Action::At(..) => {
                return Err("no gesture lets time pass; use “button”, or put this line directly \
                            above a line that loses a message"
                    .to_owned());
            }
            Action::Deliver(_) => self.on_late_messages(stage),
            _ => {
                let own = stage.inputs[self.inputs..].iter().filter(|it| is_gesture(&it.input));
                // Later inputs follow by themselves, as the end of a node's work does.
                let first = own.clone().map(|scheduled| scheduled.at).next();
                own.filter(|it| Some(it.at) == first).map(|it| it.input.clone()).collect()
            }
        })
    }

    /// The reader drops the late messages that get lost, or else delivers those that arrive.
    fn on_late_messages(&self, stage: &Stage<'_>) -> Gestures {
        let is_released = |id: &MessageId| stage.late.iter().all(|late| late.flight.name != *id);
        let released = self.late.iter().copied().filter(is_released);
        let is_lost = |id: &MessageId| stage.losses.iter().any(|loss| loss.message == *id);
        if released.clone().any(|id| is_lost(&id)) {
            return released.filter(is_lost).map(|message| Input::Drop { message }).collect();
        }
        released.map(|message| Input::Deliver { message }).collect()
    }
}

/// The last moment before a line loses its first messages, and the gestures that drop these.
pub(super) fn losses(stage: &Stage<'_>, line: usize) -> Result<(Time, Gestures), String> {
    let own = stage.losses.iter().filter(|loss| loss.line == line);
    let first = own.clone().map(|loss| loss.at).min();
    let first = first.ok_or("the next line loses no message that the reader could drop")?;
    let drops = own.filter(|it| it.at == first).map(|it| Input::Drop { message: it.message });
    Ok((first - Span(1), bounded(drops.collect())?))
}

/// Whether a reader can give this input. Only a script chooses partners and ballots.
pub(super) fn is_gesture(input: &Input<Value>) -> bool {
    !matches!(
        input,
        Input::Partner { .. } | Input::Ballot { .. } | Input::Timers { .. } | Input::Yield { .. }
    )
}

pub(super) fn bounded(gestures: Gestures) -> Result<Gestures, String> {
    match gestures.len() {
        1..=GESTURES_MAX => Ok(gestures),
        count => Err(format!("a move has 1 to {GESTURES_MAX} gestures, and this needs {count}")),
    }
}
