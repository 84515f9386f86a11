//! Takes the run of a story, a tour or a script into the playground.

use faultline_kernel::{Span, Time};
use faultline_picture::sequence;
use faultline_scenario::catalogue::protocol_catalogue::PLAYGROUND;
use faultline_scenario::sources::library;
use faultline_scenario::{Input, Scenario};
use faultline_session::{Session, saved};
use faultline_sim::ScheduledInput;

/// The branch that is shown, up to its moment, as a run that belongs to the reader: it has no
/// story, no plan and no end, its picture hides nothing, and its timers run.
#[must_use]
pub fn carried(session: &Session) -> Scenario {
    without_story(session, saved::scenario_until_now(session.timeline()))
}

/// The same for any inputs in the place of that branch.
pub(super) fn without_story(session: &Session, mut run: Scenario) -> Scenario {
    let mut staging = run.staging.without_script();
    staging.subject = run.view_and_subject().1;
    let view = session.story().view_id();
    (if view == sequence::VIEW { "" } else { view }).clone_into(&mut staging.focus);
    (staging.hide, staging.known_as, staging.is_in_tour) = Default::default();
    run.staging = staging;
    (run.steps, run.expect, run.summary, run.library_id, run.view) = Default::default();
    (run.open_us, run.until_us, run.golden_us) = (None, None, None);
    // A reader's action starts the timers too, but not when it is replayed with other settings.
    let input = Input::Timers { on: true };
    let last_switch = run.inputs.iter().rfind(|scheduled| scheduled.input.switches_timers());
    if last_switch.is_some_and(|scheduled| scheduled.input != input) {
        let last = run.inputs.last().map_or(Time::ZERO, |scheduled| scheduled.at);
        let at = session.timeline().moment().time.max(last) + Span(1);
        run.inputs.push(ScheduledInput { at, after: None, input });
    }
    run
}

/// Whether a run began in its protocol's playground. Only then does a course count its goals.
#[must_use]
pub fn began_in_playground(run: &Scenario) -> bool {
    library::scenario(&run.protocol, PLAYGROUND).is_ok_and(|start| {
        [&run.title, &run.staging.known_as].contains(&&start.title)
            && run.rng == start.rng
            && run.steps.is_empty()
            && (run.disks == start.disks || run.disks.is_empty())
    })
}
