//! What `faultline course` and `faultline exercise` do with a teacher's own assignments.

use crate::course::{self, counted};
use crate::out::{CliError, Out, print_to_stderr};
use crate::progress::Progress;
use faultline_scenario::Scenario;
use faultline_scenario::export_text::plain_line;
use faultline_teaching::course::{Assignment, AssignmentCheck, Course, RunOutcome};

/// The assignment that is this item of a course, or the only one that the course has.
pub(crate) fn find(name: &str, item: Option<usize>) -> Result<Assignment, CliError> {
    let course = course::find(name)?;
    let mut found = numbered(&course).filter(|(number, _)| item.is_none_or(|it| it == *number));
    if let (Some((_, assignment)), None) = (found.next(), found.next()) {
        return Ok(assignment.clone());
    }
    let choices = numbered(&course).map(|(at, it)| format!("--item {at} ({})", it.spec().title));
    Err(CliError::bad_input(match choices.collect::<Vec<_>>().join(", ").as_str() {
        "" => "the course has no programming assignment".to_owned(),
        choices => format!("choose one of its assignments: {choices}"),
    }))
}

fn numbered(course: &Course) -> impl Iterator<Item = (usize, &Assignment)> {
    (1..).zip(course.items()).filter_map(|(number, item)| Some((number, item.assignment()?)))
}

/// Lists the runs with their points.
pub(crate) fn list_runs(
    assignment: &Assignment,
    indent: &str,
    out: &mut Out,
) -> Result<(), CliError> {
    for (place, run) in assignment.spec().runs.iter().enumerate() {
        out.line(format!("{indent}{}. {}", run_name(assignment, place), run.summary).trim_end())?;
    }
    match assignment.spec().withheld_points {
        0 => Ok(()),
        more => {
            out.line(&format!("{indent}Hidden runs are worth {}.", counted(more, "more point")))
        }
    }
}

/// Prints how a program does in every run, and returns the first run that fails.
pub(crate) fn check(
    assignment: &Assignment,
    program: &str,
    out: &mut Out,
) -> Result<Option<Scenario>, CliError> {
    let check = play(assignment, program)?;
    for (place, outcome) in check.outcomes().iter().enumerate() {
        out.line(&describe(assignment, place, outcome))?;
    }
    out.line(&format!("The program earns {}.", score(assignment, &check)))?;
    Ok(check.first_failed_run())
}

/// Plays each of the teacher's solutions in all its runs, and returns whether they all pass.
pub(crate) fn check_solutions(course: &Course) -> Result<bool, CliError> {
    let mut all_pass = true;
    for (number, assignment) in numbered(course).filter(|(_, it)| !it.spec().solution.is_empty()) {
        let check = play(assignment, &assignment.spec().solution)?;
        let start = play(assignment, &assignment.spec().code)?.score();
        let earned = score(assignment, &check);
        print_to_stderr(&format!(
            "item {number}: your solution earns {earned}, and the starting code earns {start}"
        ));
        let outcomes = check.outcomes().iter().enumerate();
        for (place, outcome) in outcomes.filter(|(_, it)| **it != RunOutcome::Passed) {
            print_to_stderr(&describe(assignment, place, outcome));
            all_pass = false;
        }
    }
    Ok(all_pass)
}

fn play(assignment: &Assignment, program: &str) -> Result<AssignmentCheck, CliError> {
    let mut check = AssignmentCheck::begin(assignment, program)?;
    let count = check.runs().len();
    let progress = Progress::new(move |played| format!("{played} of {count} runs"));
    while !check.step() {
        progress.set(check.outcomes().len() as u64);
    }
    if let Some(reason) = check.engine_failure() {
        return Err(CliError::bad_input(reason));
    }
    Ok(check)
}

fn score(assignment: &Assignment, check: &AssignmentCheck) -> String {
    format!("{} of {}", check.score(), counted(assignment.points(), "point"))
}

fn run_name(assignment: &Assignment, place: usize) -> String {
    let run = &assignment.spec().runs[place];
    let hidden = if run.is_hidden { "hidden, " } else { "" };
    format!("Run {} ({hidden}{})", place + 1, counted(run.points, "point"))
}

fn describe(assignment: &Assignment, place: usize, outcome: &RunOutcome) -> String {
    let (name, summary) = (run_name(assignment, place), &assignment.spec().runs[place].summary);
    match outcome {
        RunOutcome::Passed => format!("{name} passes. {summary}"),
        RunOutcome::Failed { finding, .. } => {
            format!("{name} fails. {summary}\n  {}", plain_line(finding))
        }
    }
}
