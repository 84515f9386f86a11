//! Warnings about a view that does not exist or has no space, and about targets that find nothing.

use crate::out::{CliError, print_to_stderr};
use faultline_kernel::Time;
use faultline_lab::drawing::Still;
use faultline_picture::Point;
use faultline_scenario::Scenario;
use faultline_session::{Command, Session, describe};

/// How many events are played at a time.
const SLICE_EVENTS: u32 = 100_000;

/// Warns if the scenario asks for an unknown view.
pub(crate) fn of_view(scenario: &Scenario) -> Result<(), CliError> {
    if !scenario.is_swarm() && scenario.has_focus() {
        describe::view_warning(Session::open(scenario.clone())?.timeline())
            .inspect(|text| print_to_stderr(text));
    }
    Ok(())
}

/// Warns if only the nodes are drawn, and not the figure beside them.
pub(crate) fn of_figure(picture: &Still) {
    if picture.lacks_figure() {
        print_to_stderr("there is no space for the figure of this view; try a larger --size");
    }
}

/// Warns of the targets that find nothing on a stage of this size, at the wanted times.
pub(crate) fn of_targets(
    scenario: &Scenario,
    is_wanted: impl Fn(Time) -> bool,
    size: Point,
) -> Result<(), CliError> {
    let mut session = None;
    for (index, step) in scenario.steps.iter().enumerate() {
        if !is_wanted(step.at_us) || step.point.is_none() {
            continue;
        }
        let later = scenario.steps[index + 1..].iter().take_while(|it| it.at_us == step.at_us);
        let warnings = match later.count() {
            0 => {
                let session = match &mut session {
                    Some(session) => session,
                    None => session.insert(story_at(scenario, Time::ZERO)?),
                };
                go_to(session, step.at_us)?;
                describe::target_warnings(session, size)
            }
            // Of several steps at one time, a session shows the picture of the last.
            count => {
                let mut shorter = scenario.clone();
                shorter.remove_steps(index + 1..=index + count);
                describe::target_warnings(&story_at(&shorter, step.at_us)?, size)
            }
        };
        for warning in warnings {
            print_to_stderr(&format!("step {}: {warning}", index + 1));
        }
    }
    Ok(())
}

/// The story of a scenario at a moment.
pub(crate) fn story_at(scenario: &Scenario, at: Time) -> Result<Session, CliError> {
    let mut session = Session::open(scenario.clone())?;
    while session.work(SLICE_EVENTS) {}
    session.tell_story();
    go_to(&mut session, at)?;
    Ok(session)
}

fn go_to(session: &mut Session, at: Time) -> Result<(), CliError> {
    let is_played = at <= session.timeline().end().time;
    session.apply(if is_played { Command::SeekTime(at) } else { Command::RunTo(at) })?;
    while session.work(SLICE_EVENTS) {}
    Ok(())
}
