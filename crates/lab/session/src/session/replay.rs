//! Checks a solution by doing what it says, with the commands and the rules that a reader has.

use crate::Command;
use crate::session::story::results::Solution;
use crate::session::timeline::long_tasks::LongTask;
use crate::session::{Session, saved};
use faultline_kernel::Time;
use faultline_picture::Moment;
use faultline_scenario::scenario::TIME_MAX;
use faultline_scenario::{Error, Scenario};
use faultline_script::GESTURE;
use faultline_sim::Counting;

const DOES_NOT_FIT: &str = "It names a moment that this run does not have.";
const TOO_LONG: &str = "Its run is too long to be replayed.";

/// Replays a solution of the task of a step, and takes the events that it plays from
/// `events_left`. Returns whether an intervention was timed by hand: at a microsecond that
/// neither the story nor an event suggests.
///
/// # Errors
/// Why it is no solution, in a sentence.
pub fn replay_solution(
    solution: &Solution,
    story: &Scenario,
    step: usize,
    events_left: &mut u32,
) -> Result<bool, String> {
    if solution.interventions.is_empty() {
        return Err("The receipt has no interventions for it.".to_owned());
    }
    let mut session = Session::open(untouched(story)).map_err(|error| error.to_string())?;
    session.timeline.set_event_capacity(*events_left);
    let outcome = replay(&mut session, solution, step);
    *events_left = session.timeline.event_capacity_left();
    outcome.map_err(|reason| if session.timeline.is_full() { TOO_LONG.to_owned() } else { reason })
}

/// The run of a solution, up to the moment at which its replay ends or fails.
pub fn run_of_solution(
    solution: &Solution,
    story: &Scenario,
    step: usize,
    events_max: u32,
) -> Option<Scenario> {
    story.steps.get(step)?;
    let mut session = Session::open(untouched(story)).ok()?;
    session.timeline.set_event_capacity(events_max);
    // The caller already knows why it fails.
    let _ = replay(&mut session, solution, step);
    Some(saved::scenario_for_link(&session.timeline))
}

/// A story at its beginning, whose positions count steps.
pub(super) fn untouched(story: &Scenario) -> Scenario {
    let mut story = Scenario {
        counting: Counting::Steps,
        library_id: String::new(),
        branches: Vec::new(),
        branch: 0,
        open_us: None,
        end: None,
        moment: None,
        check: None,
        ..story.clone()
    };
    story.inputs.retain(|input| input.after.is_none());
    story
}

impl Session {
    /// Opens a scenario at its moment, and takes the events that it plays from `events_left`.
    /// `None` if they are not enough.
    pub fn replayed(scenario: Scenario, events_left: &mut u32) -> Result<Option<Self>, Error> {
        let mut session = Self::open(scenario)?;
        session.timeline.set_event_capacity(*events_left);
        session.catch_up();
        *events_left = session.timeline.event_capacity_left();
        Ok((!session.timeline.is_full()).then_some(session))
    }
}

fn replay(session: &mut Session, solution: &Solution, step: usize) -> Result<bool, String> {
    let is_timed_by_hand = replay_moves(session, solution, step)?;
    // The author may since have added a solution, with which a gesture takes some time.
    if let Some(time) = session.story().time_of_goal().filter(|time| *time > session.timeline.now())
    {
        replay_command(session, Command::RunTo(time))?;
    }
    session.story().check_task(step).map(|()| is_timed_by_hand)
}

/// Makes the interventions and goes to their moment. Returns whether one was timed by hand.
pub(super) fn replay_moves(
    session: &mut Session,
    solution: &Solution,
    step: usize,
) -> Result<bool, String> {
    session.catch_up();
    session.reader.begin_replay();
    // A task may start before its step, but only for a reader who has been there.
    let set_at = session.reader.progress().steps[step].at_us;
    replay_command(session, Command::RunTo(set_at))?;
    let start =
        session.timeline.opened_scenario().steps[step].task.as_ref().and_then(|task| task.start_us);
    let mut suggested = vec![Time::ZERO, set_at, start.unwrap_or(set_at)];
    let (mut is_timed_by_hand, mut earliest) = (false, Moment::default());
    for intervention in &solution.interventions {
        let events = intervention.after.ok_or(DOES_NOT_FIT)?;
        replay_to(session, Moment { events, time: intervention.at }, earliest)?;
        suggested.push(
            session.timeline.branch_run().moment_after(session.timeline.moment().events).time,
        );
        // The run stops by itself whole milliseconds after such a time.
        is_timed_by_hand |= suggested.iter().all(|it| it.0 % 1_000 != intervention.at.0 % 1_000);
        // In a script, time stands still between two moves, except for the gesture itself.
        suggested.push(intervention.at + GESTURE);
        replay_command(session, Command::InterveneAll(vec![intervention.input.clone()]))?;
        earliest =
            session.timeline.branch_run().play.stored(Counting::Steps, session.timeline.moment());
    }
    replay_to(session, solution.moment, earliest)?;
    Ok(is_timed_by_hand)
}

/// Plays on to exactly this stored moment.
fn replay_to(session: &mut Session, moment: Moment, earliest: Moment) -> Result<(), String> {
    if moment.events < earliest.events || !(earliest.time..=TIME_MAX).contains(&moment.time) {
        return Err(DOES_NOT_FIT.to_owned());
    }
    let branch = session.timeline.branch_run().id;
    if session.timeline.branch_run().play.run.head().position() <= moment.events {
        session.timeline.add_task(LongTask::Record(branch, moment));
    }
    session.timeline.add_task(LongTask::Show(branch, moment));
    session.catch_up();
    let reached =
        session.timeline.branch_run().play.stored(Counting::Steps, session.timeline.moment());
    let is_in_run =
        session.timeline.opened_scenario().until_us.is_none_or(|until| moment.time <= until);
    if reached == moment && is_in_run { Ok(()) } else { Err(DOES_NOT_FIT.to_owned()) }
}

pub(super) fn replay_command(session: &mut Session, command: Command) -> Result<(), String> {
    session.apply(command).map_err(|error| format!("An intervention is impossible: {error}."))?;
    session.catch_up();
    // A command that had to wait reports its failure like this.
    session.timeline.take_notice().map_or(Ok(()), Err)
}
