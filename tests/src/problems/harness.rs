//! What must hold for every kind of problem.
//!
//! `FAULTLINE_VARIANTS=50` checks fewer variants, for builds without optimisation.
//! `FAULTLINE_UPDATE=1` writes the golden of a version that has none. It never replaces one.

use crate::support::iterations::IS_FULL;
use faultline_kernel::Digest;
use faultline_picture::Point;
use faultline_scenario::Scenario;
use faultline_session::{Command, Session, describe};
use faultline_teaching::problem::{Answer, Given, Kind, Problem, graded_seed};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::{env, fs};

const VARIANTS: usize = 1_000;
/// A golden has one digest for each block of this many variants, so a short run can use it too.
const BLOCK: usize = 50;
/// Pictures are slow, so only one in this many variants is drawn.
const DRAWN_EVERY: usize = 20;
/// The largest instance of a kind has at most this many times the values of the smallest.
const SIZE_RATIO_MAX: usize = 2;

/// Checks a kind against a solver. The solver gets `Problem::instance`, asserts that it is well
/// posed, and returns the canonical answer: commas within a part, and semicolons between parts.
/// Plain `cargo test` checks a tenth of the variants.
pub(super) fn check_kind(id: &str, version: u32, solve: impl Fn(&Value) -> String) {
    let usual = if IS_FULL { VARIANTS } else { VARIANTS / 10 };
    let kind = Kind::find(id, Some(version)).unwrap();
    let count = env::var("FAULTLINE_VARIANTS").map_or(usual, |it| it.parse().unwrap());
    let count = count.next_multiple_of(BLOCK);
    let problems: Vec<Problem> = (0..count).map(|index| variant(kind, index)).collect();
    for (index, problem) in problems.iter().enumerate() {
        let context = format!("{id}, seed {}: {}", seed(index), problem.instance);
        assert_eq!(problem.right_answer().as_str(), solve(&problem.instance), "{context}");
        check_parts(problem, &context);
        check_texts(kind, problem, &context);
        if index.is_multiple_of(DRAWN_EVERY) {
            assert_eq!(*problem, variant(kind, index), "{context}");
            check_hints(kind, problem, &context);
            check_figures(problem, &context);
            check_solution(&problem.solution, &context);
        }
    }
    check_variety(id, &problems);
    check_golden(kind, &problems);
}

/// Numbers of practice variants and seeds of graded ones, in turn.
fn seed(index: usize) -> u64 {
    if index.is_multiple_of(2) { index as u64 / 2 + 1 } else { graded_seed(&[&index.to_string()]) }
}

fn variant(kind: &Kind, index: usize) -> Problem {
    let seed = seed(index);
    kind.problem(seed).unwrap_or_else(|error| panic!("{}, seed {seed}: {error}", kind.id))
}

/// The right answer can be typed, and so can every item.
fn check_parts(problem: &Problem, context: &str) {
    assert!(!problem.parts.is_empty(), "{context}");
    let typed: Vec<String> = problem.parts.iter().map(|it| it.shape.show(&it.right)).collect();
    assert_eq!(problem.read(&typed), Ok(problem.right_answer()), "{context}");
    for part in &problem.parts {
        assert!(problem.parts.len() == 1 || !part.label.is_empty(), "no label: {context}");
        let ids = part.shape.items().iter().map(|item| &item.id);
        assert!(ids.clone().all(|id| !id.is_empty() && !id.contains([',', ';'])), "{context}");
        for answer in ids.chain([&part.right]) {
            assert_eq!(part.shape.read(&part.shape.show(answer)).as_ref(), Ok(answer), "{context}");
        }
    }
}

/// A message that is missing shows as its id.
fn check_texts(kind: &Kind, problem: &Problem, context: &str) {
    let Problem { statement, question, explanation, solution, given, parts, .. } = problem;
    let rest = format!("{given:?} {parts:?} {:?} {:?}", solution.steps, solution.staging);
    for text in [&kind.title(), &kind.summary(), statement, question, explanation, &rest] {
        assert!(!text.is_empty() && !text.contains("problem-"), "{text:?} in {context}");
    }
    assert_eq!(solution.protocol, kind.protocol, "{context}");
    assert_eq!(solution.check(), Ok(()), "{context}");
    let points = (0..solution.steps.len()).any(|step| solution.pointer(step).is_some());
    assert!(points, "no step of the solution points at anything: {context}");
}

/// A mistake in any part gets a hint, and the right answer gets none.
fn check_hints(kind: &Kind, problem: &Problem, context: &str) {
    assert_eq!(kind.hint(problem, &problem.right_answer()), None, "{context}");
    for wrong in 0..problem.parts.len() {
        let mut parts: Vec<&str> = problem.parts.iter().map(|part| part.right.as_str()).collect();
        parts[wrong] = "-1";
        let hint = kind.hint(problem, &Answer::stored(parts.join(";"))).unwrap();
        assert!(hint.len() > 50 && !hint.contains("problem-"), "{hint:?} in {context}");
    }
}

fn check_figures(problem: &Problem, context: &str) {
    for given in &problem.given {
        match given {
            Given::Table(table) => {
                assert!(table.rows.iter().all(|row| row.len() <= table.columns.len()), "{context}");
            }
            Given::Figure(figure) => {
                assert!(!figure.description.is_empty(), "{context}");
                for width in [320.0, 680.0] {
                    let picture = figure.lay_out(width).unwrap().picture;
                    assert!(!picture.marks.is_empty(), "{context}");
                    let missing = picture.left_out;
                    assert!(missing.is_empty(), "{missing:?} left out at {width} px: {context}");
                }
            }
        }
    }
}

/// The solution opens from a file, and each step finds what it points at.
fn check_solution(solution: &Scenario, context: &str) {
    let mut session = Session::open(Scenario::from_json(&solution.to_json()).unwrap()).unwrap();
    while session.work(100_000) {}
    assert_eq!(describe::view_warning(session.timeline()), None, "{context}");
    session.tell_story();
    for step in &solution.steps {
        let at = step.at_us;
        let is_played = at <= session.timeline().end().time;
        session.apply(if is_played { Command::SeekTime(at) } else { Command::RunTo(at) }).unwrap();
        while session.work(100_000) {}
        let warnings = describe::target_warnings(&session, Point::new(1000.0, 600.0));
        assert!(warnings.is_empty(), "at {at} s: {warnings:?} in {context}");
    }
}

fn check_variety(id: &str, problems: &[Problem]) {
    let count = problems.len();
    let mut answers = BTreeMap::new();
    for problem in problems {
        *answers.entry(problem.right_answer()).or_insert(0) += 1;
    }
    let (answer, times) = answers.into_iter().max_by_key(|(_, times)| *times).unwrap();
    // A short run is too small a sample for the real limit.
    let percent_max = if count < VARIANTS { 75 } else { 60 };
    assert!(
        times * 100 <= count * percent_max,
        "{id}: {answer:?} is right {times} of {count} times"
    );
    let different: BTreeSet<String> = problems.iter().map(|it| it.instance.to_string()).collect();
    assert!(different.len() * 5 >= count, "{id}: only {} different instances", different.len());
    let sizes = problems.iter().map(|problem| size(&problem.instance));
    let (min, max) = (sizes.clone().min().unwrap(), sizes.max().unwrap());
    assert!(max <= min * SIZE_RATIO_MAX, "{id}: instances have from {min} to {max} values");
}

fn size(value: &Value) -> usize {
    match value {
        Value::Array(items) => items.iter().map(size).sum(),
        Value::Object(fields) => fields.values().map(size).sum(),
        _ => 1,
    }
}

pub(super) fn golden_file(kind: &Kind) -> PathBuf {
    let name = format!("src/problems/goldens/{}-{}.txt", kind.id, kind.version);
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join(name)
}

fn check_golden(kind: &Kind, problems: &[Problem]) {
    let file = golden_file(kind);
    if !file.exists() && env::var_os("FAULTLINE_UPDATE").is_some() {
        let all: Vec<Problem> = (0..VARIANTS).map(|index| variant(kind, index)).collect();
        let lines: String = all.chunks(BLOCK).map(|block| digest(block) + "\n").collect();
        fs::write(&file, lines).unwrap();
    }
    let golden = fs::read_to_string(&file).expect("FAULTLINE_UPDATE=1 writes a missing golden");
    assert_eq!(golden.lines().count(), VARIANTS / BLOCK, "{file:?}");
    for (block, pinned) in problems.chunks(BLOCK).zip(golden.lines()) {
        let advice = "add a new version, or delete the golden if this one was never released";
        assert_eq!(digest(block), pinned, "the variants of {} have changed: {advice}", kind.id);
    }
}

/// Covers the instances, what can be answered and what is right, but no wording.
fn digest(problems: &[Problem]) -> String {
    let mut digest = Digest::default();
    for problem in problems {
        let mut instance = problem.instance.clone();
        instance.sort_all_objects();
        digest.bytes(instance.to_string().as_bytes());
        for part in &problem.parts {
            digest.bytes(part.shape.id().as_bytes());
            part.shape.items().iter().for_each(|item| digest.bytes(item.id.as_bytes()));
            digest.bytes(part.right.as_bytes());
        }
    }
    format!("{:016x}", digest.value())
}
