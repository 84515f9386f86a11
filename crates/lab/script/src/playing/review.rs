//! Goes through a reader's failed attempt at an open task, to find out why it has failed.

use super::attempt::{Attempt, Watch};
use super::stage::Stage;
use crate::base::fact::Fact;
use crate::base::lab::Lab;
use crate::reading;
use faultline_kernel::{NodeId, Time};
use faultline_sim::{EventKind, Input, Run, ScheduledInput};
use serde_json::Value;

/// What there is to say about a failed attempt.
#[derive(Default)]
pub struct Review {
    /// The index of the first of the task's mistakes that applies.
    pub mistake: Option<usize>,
    /// For each move that is about a message, its index among the inputs and the event that sent
    /// the message.
    pub messages: Vec<(usize, u32)>,
    /// Why moves had less effect than the reader may have expected.
    pub causes: Vec<Fact>,
    /// What is true instead of the goal.
    pub shortfall: Vec<Fact>,
}

/// Reviews a run from the time of the last task to a deadline. The run has these inputs, and has
/// not been played yet. It `is_untouched` if the reader has left a slider where it was.
pub fn review(
    lab: &dyn Lab,
    text: &str,
    (run, inputs): (Run, &[ScheduledInput<Value>]),
    [set_at, deadline]: [Time; 2],
    is_untouched: bool,
) -> Option<Review> {
    let script = reading::read(lab, text).ok()?;
    let watch = Watch { later_tasks: 0, set_at, from: set_at };
    let mut attempt = Attempt::unplayed(&script, run, watch).ok()?;
    let Attempt { stage, matcher, .. } = &mut attempt;
    let (mut review, mut crashes) = (Review::default(), Vec::new());
    matcher.is_untouched = is_untouched;
    for (index, ScheduledInput { at, after, input }) in inputs.iter().enumerate() {
        let Some(after) = *after else { continue };
        while (stage.run.inputs_done() < index || stage.world().position() < after)
            && stage.step(*at).ok()?
        {}
        matcher.note(stage, input);
        match *input {
            Input::Crash { node } => crashes.push((node, stage.run.log().len())),
            Input::Drop { message }
            | Input::Duplicate { message }
            | Input::Deliver { message }
            | Input::Delay { message, .. } => {
                let flight = stage.world().flights().find(|flight| flight.name == message);
                review.messages.extend(flight.map(|flight| (index, flight.sent_by)));
            }
            _ => {}
        }
    }
    stage.play_until(deadline).ok()?;
    for (node, _) in crashes.into_iter().filter(|it| is_heard_after(stage, it.0, it.1)) {
        Fact { nodes: vec![node], ..Fact::new("feedback-in-flight") }.add_to(&mut review.causes);
    }
    review.mistake = matcher.first(stage);
    review.shortfall = attempt.shortfall().ok()?;
    Some(review)
}

/// Whether a message that a node has sent before an event has arrived after it.
fn is_heard_after(stage: &Stage<'_>, node: NodeId, event: u32) -> bool {
    stage.run.log().iter_from(event).any(|record| {
        record.kind() == EventKind::Deliver
            && record.other == node.0
            && record.cause < event
            && !stage.cast.about().messages[usize::from(record.subkind())].routine
    })
}
