//! The inputs of a run, each with its exact place among the events.

use faultline_kernel::Time;
use faultline_scenario::catalogue::protocol_catalogue::protocol;
use faultline_scenario::{Error, Input, Scenario};
use faultline_sim::{EventKind, Progress, Run, ScheduledInput, World};
use serde_json::Value;

/// An input that has acted.
#[derive(Clone)]
pub(super) struct Act {
    pub(super) at: Time,
    /// How many steps of its instant came before it, if it has to wait for them.
    pub(super) step: Option<u32>,
    pub(super) input: Input,
    /// The number of its first event.
    pub(super) event: u32,
    pub(super) has_effect: bool,
    /// Whether the timers stay stopped, which they do not after a line with a time.
    pub(super) keeps_timers_stopped: bool,
    /// Whether it has to keep its exact time, on which the results of a story depend.
    pub(super) is_pinned: bool,
    /// Whether the first lines of the script bring it along, so that it needs no line.
    pub(super) is_given: bool,
}

impl Act {
    /// Whether it is this input of a plan in the [`usual_form`].
    pub(super) fn is(&self, planned: &ScheduledInput<Value>) -> bool {
        self.at == planned.at && self.input == planned.input
    }

    /// Looks at the world just before it.
    pub(super) fn look<R>(&self, run: &Run, look: impl FnOnce(&World) -> R) -> R {
        run.with_world_at(self.event, u32::MAX, look).expect("no run is longer than this budget")
    }
}

/// The run of a scenario, before anything has happened.
pub(super) fn start(scenario: &Scenario) -> Result<Run, Error> {
    Ok(protocol(&scenario.protocol)?.start(scenario, true)?.run)
}

/// The inputs that a scenario plans, without `yield`. A file may spell a request in other ways than
/// a run does, so only this form can be compared.
pub(super) fn usual_form(scenario: &Scenario) -> Result<Vec<ScheduledInput<Value>>, Error> {
    let entry = protocol(&scenario.protocol)?;
    let decoded = entry.decode_inputs(&scenario.inputs, entry.members(scenario)?)?.into_iter();
    let planned = decoded.filter(|it| it.after.is_none() && it.input.yielded_steps().is_none());
    Ok(planned
        .map(|it| ScheduledInput { at: it.at, after: None, input: entry.encode_input(&it.input) })
        .collect())
}

/// Plays a scenario whose inputs are all planned, and notes where each of them acts.
pub(super) fn replay(scenario: &Scenario, end: Time) -> Result<(Run, Vec<Act>), Error> {
    let (entry, mut run, mut acts) = (protocol(&scenario.protocol)?, start(scenario)?, Vec::new());
    loop {
        let (done, event) = (run.inputs_done(), run.log().len());
        if run.step(end) != Progress::More {
            return Ok((run, acts));
        }
        let [yields @ .., last] = &run.inputs()[done..run.inputs_done()] else { continue };
        if last.input.yielded_steps().is_none() {
            acts.push(Act {
                at: last.at,
                step: yields.last().map(|_| run.head().steps_at(last.at).saturating_sub(1)),
                input: entry.encode_input(&last.input),
                event,
                has_effect: run.log().get(event).is_some_and(|it| it.kind() != EventKind::NoEffect),
                keeps_timers_stopped: run.head().has_stopped_timers(),
                is_pinned: false,
                is_given: false,
            });
        }
    }
}

/// The inputs of a scenario that has these acts.
pub(super) fn plan<'a>(acts: impl Iterator<Item = &'a Act>) -> Vec<ScheduledInput<Value>> {
    let inputs = |act: &'a Act| {
        let wait = act.step.map(|steps| Input::Yield { steps });
        let inputs = wait.into_iter().chain([act.input.clone()]);
        inputs.map(|input| ScheduledInput { at: act.at, after: None, input })
    };
    acts.flat_map(inputs).collect()
}

/// Leaves out the acts that would be lines without an effect, which a script refuses.
pub(super) fn without_idle(acts: &[Act]) -> Vec<Act> {
    let mut kept = Vec::new();
    for instant in acts.chunk_by(|one, next| one.at == next.at) {
        let (mut left_out, mut step) = (0, None);
        for act in instant {
            step = act.step.map(|own| own.saturating_sub(left_out)).or(step);
            if act.has_effect || act.is_given {
                kept.push(Act { step: step.take(), ..act.clone() });
            } else {
                left_out += 1;
            }
        }
    }
    kept
}
