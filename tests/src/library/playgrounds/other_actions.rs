//! Taking an action out of a run gives the run that never had it.

use super::check_each;
use super::retelling::wait;
use crate::library::pictures::go_to;
use crate::support::random_commands::{apply, open, random_input};
use faultline_explain::playground::other_actions::without_action;
use faultline_explain::{playground, settings};
use faultline_kernel::{KeyedRng, RngPurpose, Time};
use faultline_scenario::{Input, Scenario};
use faultline_session::{Command, DisplayState, HeadlessRun, Session, saved};
use faultline_sim::EventKind;

/// By day there are fewer runs of each protocol.
const RUNS: u64 = if cfg!(feature = "full") { 3 } else { 1 };
const ACTIONS: u64 = 6;

/// A run with random actions, and for each of them its time, its first event and its input.
fn random_run(start: &Scenario, number: u64) -> (Session, Vec<(Time, u32, Input)>) {
    let (mut session, mut actions) = (open(start), Vec::new());
    for step in 0..ACTIONS {
        let mut rng = KeyedRng::new(start.seed, RngPurpose::Chaos, &[number, step]);
        // An odd number of microseconds is never the time of a timer.
        go_to(&mut session, Time(1 + step * 60_014 + 2 * rng.below(25_000) + 9_000));
        let button =
            playground::narration_of(&session, None).and_then(|it| it.buttons.into_iter().next());
        let button = button.filter(|it| !it.starts_afresh && rng.chance(300_000));
        let input = button.map_or_else(|| random_input(&session, &mut rng), |it| it.input);
        let (moment, count) = (session.timeline().moment(), settings::intervention_count(&session));
        apply(&mut session, Command::Intervene(input.clone()));
        if settings::intervention_count(&session) > count {
            actions.push((moment.time, moment.events, input));
        }
    }
    wait(&mut session, 60);
    (session, actions)
}

/// What the nodes and the network have done until a time.
fn events(scenario: &Scenario, end: Time) -> Vec<(Time, EventKind, u8, u32)> {
    let mut run = HeadlessRun::begin(scenario, true).expect("it plays");
    run.play_until(end);
    let records = run.log().iter_from(0);
    let records = records.filter(|it| !matches!(it.kind(), EventKind::Input | EventKind::NoEffect));
    records.map(|it| (it.time, it.kind(), it.subkind(), it.node)).collect()
}

fn problems(start: &Scenario, number: u64) -> Vec<String> {
    let (session, actions) = random_run(start, number);
    let (end, journal) =
        (session.timeline().end().time, playground::journal_of(&session, &DisplayState::default()));
    let mut problems = Vec::new();
    let mut since = 0;
    for line in journal.iter().filter(|line| line.is_action()) {
        let earlier = std::mem::replace(&mut since, line.event + 1);
        let Some(index) = actions.iter().position(|action| action.1 == line.event) else {
            continue;
        };
        // One line tells several deliveries, losses or rates in a row, and takes them all out.
        let is_told = |other: &&(Time, u32, Input)| {
            other.1 >= earlier
                && std::mem::discriminant(&other.2) == std::mem::discriminant(&actions[index].2)
                && matches!(
                    other.2,
                    Input::Deliver { .. } | Input::Drop { .. } | Input::Loss { .. }
                )
        };
        let first = index - actions[..index].iter().rev().take_while(is_told).count();
        let mut never = open(start);
        for (time, _, input) in actions[..first].iter().chain(&actions[index + 1..]) {
            go_to(&mut never, *time);
            apply(&mut never, Command::Intervene(input.clone()));
        }
        let without = without_action(&session, line.event).expect("it is an action");
        let never = saved::scenario(never.timeline()).current_branch().expect("it is no swarm");
        let [found, wanted] = [without, never].map(|run| events(&run, end));
        if found != wanted {
            let first = found.iter().zip(&wanted).find(|(one, other)| one != other);
            problems.push(format!("without “{}”: {first:?} after {actions:?}", line.text));
        }
    }
    problems
}

#[test]
fn a_run_without_an_action_has_the_events_of_one_that_never_had_it() {
    check_each(|start| (0..RUNS).flat_map(|number| problems(start, number)).collect());
}
