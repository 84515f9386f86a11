//! Sentences are also true in scripts, which stop timers, fire them early and give starting states.

use super::truth::Auditor;
use crate::library::tours;
use crate::parallel::for_each_on_all_cores;
use crate::support::iterations::iterations;
use crate::support::random_script::random_script;
use faultline_kernel::{Time, Value};
use faultline_scenario::{Input, Scenario, script};
use faultline_session::HeadlessRun;
use faultline_sim::EventKind;
use std::collections::BTreeSet;

/// The arguments of notes that tell how much time has passed.
const ELAPSED: [&str; 3] = ["waited", "took", "longest"];

/// What is false when a line acts, just before that, and at each caption.
fn problems_of(name: &str, scenario: &Scenario) -> String {
    let lines = scenario.inputs.iter().flat_map(|it| [Time(it.at.0.saturating_sub(1)), it.at]);
    let times: BTreeSet<Time> = lines.chain(scenario.steps.iter().map(|it| it.at_us)).collect();
    let mut auditor = Auditor::new(&scenario.protocol);
    auditor.check_run(name, scenario, times.into_iter().collect());
    let problems = auditor.problems().into_iter().chain(impossible_wait(name, scenario));
    problems.map(|problem| format!("{}: {problem}\n", scenario.protocol)).collect()
}

/// A note which says that more time has passed than the run has lasted.
fn impossible_wait(name: &str, scenario: &Scenario) -> Option<String> {
    // A node may measure by a clock that is fast.
    if scenario.inputs.iter().any(|it| matches!(it.input, Input::Clock { .. })) {
        return None;
    }
    let run = HeadlessRun::of(scenario, Time::ZERO).expect("it was accepted");
    let mut notes = run.log().iter_from(0).filter(|record| record.kind() == EventKind::Note);
    notes.find_map(|record| {
        let kind = &run.about().notes[usize::from(record.subkind())];
        let is_impossible =
            kind.args.iter().zip(run.log().note(record)?.args).any(|(id, value)| {
                ELAPSED.contains(id) && matches!(value, Value::Span(span) if span.0 > record.time.0)
            });
        is_impossible.then(|| format!("{} overstates a wait in {name}", kind.id))
    })
}

fn problems_of_text(text: &str) -> String {
    let scenario = script::play(text).into_scenario().expect(text);
    problems_of(&text.replace('\n', ";"), &scenario)
}

#[test]
fn every_sentence_is_true_in_random_scripts() {
    let count = iterations("FAULTLINE_PLAYGROUND_SEEDS", 2) * script::examples().len() as u64;
    let problems = for_each_on_all_cores(&Vec::from_iter(0..count), |number| {
        problems_of_text(&(random_script(*number) + "> The end."))
    });
    assert!(problems.concat().is_empty(), "\n{}", problems.concat());
}

#[test]
fn every_sentence_is_true_in_the_examples_and_the_tours() {
    let mut problems = for_each_on_all_cores(script::examples(), |it| problems_of_text(it.1));
    problems.extend(for_each_on_all_cores(&tours::tours(), |tour| {
        let scripts = (1..).zip(tours::scripts(tour));
        scripts
            .map(|(number, it)| problems_of(&format!("{tour}/{number}"), &it))
            .collect::<String>()
    }));
    assert!(problems.concat().is_empty(), "\n{}", problems.concat());
}
