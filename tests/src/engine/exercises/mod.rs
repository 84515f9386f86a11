//! The exercises, in the real engine: a solution of each passes, and typical mistakes are caught.
//! The programs are in `tests/exercises/`.

mod in_courses;

use faultline_foreign::Fault;
use faultline_guests::code::{self, CheckResult, Checker, Exercise, ExerciseCheck, FailedRun};
use faultline_kernel::Digest;
use faultline_scenario::guests::code::findings::Finding;
use faultline_scenario::{Scenario, link};
use faultline_session::Session;
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Programs {
    solution: String,
    /// Of the code to begin with.
    start: Caught,
    mistakes: Vec<Mistake>,
}

/// A program of its own, or the solution with some texts replaced.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Mistake {
    what: String,
    program: Option<String>,
    #[serde(default)]
    changes: Vec<[String; 2]>,
    caught: Caught,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Caught {
    run: usize,
    fault: Fault,
    #[serde(default)]
    says: String,
}

/// Also gives this thread the engine.
fn exercise(name: &str) -> Exercise {
    faultline_code::set_host_of_thread(faultline_engine::host());
    Exercise::named(name).expect("it exists")
}

fn programs(exercise: Exercise) -> Programs {
    let path = format!("{}/exercises/{}.toml", env!("CARGO_MANIFEST_DIR"), exercise.name());
    toml::from_str(&std::fs::read_to_string(path).expect("it has a file")).expect("it is sound")
}

fn failed_run(exercise: Exercise, program: &str) -> Option<FailedRun> {
    match ExerciseCheck::begin(exercise, program).and_then(|mut it| it.finish()).expect("it ends") {
        CheckResult::Passed => None,
        CheckResult::Failed(run) => Some(*run),
    }
}

/// The first finding in one run of a check. To play the runs before it would take twice as long.
fn finding_in(run: &Scenario) -> Option<Finding> {
    let mut checker = Checker::of(run).expect("it opens");
    loop {
        let has_ended = checker.step().expect("it ends").is_some();
        let found = checker.report().expect("it has a program").findings.into_iter().next();
        if has_ended || found.is_some() {
            return found;
        }
    }
}

fn tells_right_from_wrong(name: &str) {
    let exercise = exercise(name);
    let Programs { solution, start, mistakes } = programs(exercise);
    let run = |program: &str, number: usize| {
        exercise.runs(program).expect("they are sound").remove(number - 1)
    };
    assert_eq!(failed_run(exercise, &solution).map(|it| (it.number, it.finding)), None);
    assert!(solution.lines().count() <= 50, "a student is to write it");

    let opened = exercise.scenario().expect("it is sound");
    let failed = failed_run(exercise, &opened.program).expect("there is something to do");
    assert_eq!((failed.number, failed.finding.fault), (start.run, start.fault));
    let Scenario { seed, inputs, config, .. } = failed.scenario;
    assert_eq!((seed, inputs, config), (opened.seed, opened.inputs, opened.config));

    for Mistake { what, program, changes, caught } in mistakes {
        let mut program = program.unwrap_or_else(|| solution.clone());
        for [old, new] in changes {
            assert!(program.contains(&old), "{what} {old}");
            program = program.replace(&old, &new);
        }
        let found = finding_in(&run(&program, caught.run)).map(|it| (it.fault, it.text));
        let is_it = |it: &(Fault, String)| it.0 == caught.fault && it.1.contains(&caught.says);
        assert!(found.as_ref().is_some_and(is_it), "{what} {found:?}");
    }
}

#[test]
fn echo() {
    tells_right_from_wrong("echo");
}

#[test]
fn unique_ids() {
    tells_right_from_wrong("unique-ids");
}

#[test]
fn broadcast() {
    tells_right_from_wrong("broadcast");
}

#[test]
fn partitions() {
    tells_right_from_wrong("partitions");
}

#[test]
fn counter() {
    tells_right_from_wrong("counter");
}

#[test]
fn register() {
    tells_right_from_wrong("register");
}

#[test]
fn the_link_of_a_failed_run_has_its_finding_and_stays_in_the_exercise() {
    let exercise = exercise("unique-ids");
    let start = exercise.scenario().expect("it is sound").program;
    let FailedRun { scenario, finding, .. } = failed_run(exercise, &start).expect("it fails");
    let sent = link::decode(&link::encode(&scenario)).expect("it is sound");
    assert_eq!(sent.open_us, Some(finding.moment.time));
    assert_eq!(finding_in(&sent), Some(finding));
    let session = Session::open(sent).expect("it opens");
    let exercise_of = |it: Result<Scenario, _>| Exercise::of(&it.and_then(Session::open).ok()?);
    assert_eq!(exercise_of(code::with_program(&session, "")), Some(exercise));
    assert_eq!(exercise_of(code::with_knob(&session, "nodes", 1)), Some(exercise));
    assert_eq!(exercise_of(code::with_workload(&session, faultline_foreign::Workload::Echo)), None);
}

#[test]
fn each_is_called_the_same_everywhere_and_its_text_has_every_request() {
    let manual = include_str!("../../../../docs/exercises.md");
    for it in Exercise::all() {
        let (scenario, text) = (it.scenario().expect("it is sound"), it.text());
        assert_eq!((exercise(&it.key()), scenario.title.as_str()), (it, it.title()));
        assert_eq!(Exercise::of(&Session::open(scenario).expect("it opens")), Some(it));
        for kind in it.workload().request_kinds() {
            let is_it = |[request, reply]: &[String; 2]| {
                request.contains(&format!("'{kind}'")) && reply.contains(&format!("'{kind}_ok'"))
            };
            assert!(text.messages.iter().any(is_it), "{kind}");
        }
        let row = manual.lines().find(|line| line.starts_with(&format!("| `{}` |", it.name())));
        let runs = format!("| {} |", it.runs("").expect("they are sound").len());
        assert!(row.is_some_and(|row| row.ends_with(&runs)), "{}", it.name());
    }
}

/// Receipts name the version that a program has passed. If this fails, it takes a new one.
#[test]
fn the_runs_of_a_version_stay_as_they_are() {
    let line = |exercise: Exercise| {
        let mut digest = Digest::default();
        for Scenario { seed, config, inputs, .. } in exercise.runs("").expect("they are sound") {
            digest.bytes(serde_json::json!([seed, config, inputs]).to_string().as_bytes());
        }
        format!("{} {} {:016x}\n", exercise.name(), exercise.version(), digest.value())
    };
    let found: String = Exercise::all().map(line).collect();
    assert_eq!(found, include_str!("../../../exercises/versions.txt"), "\n{found}");
}
