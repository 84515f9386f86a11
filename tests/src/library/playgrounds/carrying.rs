//! The run of any story or tour goes on in the playground from the very moment that was shown.

use crate::library::tours::{scripts, tours};
use crate::parallel::for_each_on_all_cores;
use crate::support::random_commands::settle;
use crate::support::reading::at_step;
use faultline_explain::playground::{self, ControlChange, began_in_playground, carried};
use faultline_kernel::{NodeId, Span};
use faultline_scenario::{Input, Scenario, library, library_scenario, link};
use faultline_session::{Command, Session, describe};

/// By day, one in so many runs is tried.
const STRIDE: usize = if cfg!(feature = "full") { 1 } else { 7 };

fn apply(session: &mut Session, command: Command) {
    session.apply(command).unwrap();
    settle(session);
}

/// Opens the run by its link, as the page does.
fn carry(origin: &Session) -> Session {
    let name = (origin.timeline().protocol(), origin.timeline().title());
    let scenario = link::decode(&link::encode(&carried(origin)));
    let mut run = Session::open(scenario.unwrap_or_else(|it| panic!("{name:?}: {it}"))).unwrap();
    run.tell_story();
    settle(&mut run);
    run.inherit_undo(origin);
    let past = |it: &Session| {
        Vec::from_iter(
            describe::events(it.timeline(), 0..it.timeline().moment().events)
                .into_iter()
                .map(|row| row.text),
        )
    };
    assert_eq!(
        (run.timeline().moment(), past(&run)),
        (origin.timeline().moment(), past(origin)),
        "{name:?}"
    );
    assert!(
        !run.story().is_told() && !began_in_playground(run.timeline().opened_scenario()),
        "{name:?}"
    );
    assert_eq!(run.timeline().notice(), None, "{name:?}");
    run
}

fn check(story: &Scenario) {
    let name = (&story.protocol, &story.title);
    let mut origin = at_step(story, story.steps.len() / 2);
    let mut run = carry(&origin);
    let later = run.timeline().moment().time + Span::millis(20);
    apply(&mut run, Command::RunTo(later));
    assert!(
        !run.story().run_has_ended() && !run.timeline().shown_world().has_stopped_timers(),
        "{name:?}"
    );
    for control in playground::controls_of(&run) {
        let value = if control.row.value < control.row.max {
            control.row.value + 1
        } else {
            control.row.min
        };
        // A control may also refuse, with a reason for the reader.
        if let Ok(ControlChange::Scenario(replay)) =
            playground::control_change(&run, &control, value)
            && !replay.is_swarm()
        {
            let mut replay = Session::open(*replay).unwrap();
            settle(&mut replay);
            apply(&mut replay, Command::RunTo(later));
            assert!(
                !replay.timeline().shown_world().has_stopped_timers(),
                "{name:?}: {}",
                control.id
            );
        }
    }
    for button in playground::narration_of(&run, None).unwrap().buttons {
        apply(&mut run, Command::Intervene(button.input));
    }
    if origin.story().task().is_none() {
        let before = origin.timeline().moment();
        apply(&mut origin, Command::Intervene(Input::Crash { node: NodeId(0) }));
        let mut run = carry(&origin);
        apply(&mut run, Command::Undo);
        assert_eq!(
            (run.timeline().moment(), run.timeline().can_undo()),
            (before, false),
            "{name:?}"
        );
    }
}

#[test]
fn a_carried_run_has_the_same_past_and_goes_on_as_a_playground() {
    let stories = library().into_iter().map(|row| library_scenario(row.protocol, row.id).unwrap());
    let all = stories.chain(tours().into_iter().flat_map(|tour| scripts(&tour)));
    let runs = all.filter(|run| !run.is_swarm() && !run.steps.is_empty()).step_by(STRIDE);
    for_each_on_all_cores(&Vec::from_iter(runs), check);
}
