//! Plays the beginning of a script with other lines, to see whether advice would help.

use crate::base::lab::Lab;
use crate::base::report::RemarkKind;
use crate::playing::{self, Outcome};
use crate::reading::{self, lines};
use faultline_sim::Run;

/// Each try plays the script again, so it may last only this long, divided by the number of nodes.
pub(crate) const NODE_MICROSECONDS_MAX: u64 = 30_000_000;

/// The lines that say something, up to the one with this number.
pub(crate) fn lines_up_to(text: &str, number: usize) -> Vec<String> {
    let lines = lines::all(text).take_while(|line| line.number <= number);
    lines.map(|line| " ".repeat(line.indent) + &line.text).collect()
}

/// Whether the expectation in a line holds after one of these actions, which follow each other.
pub(crate) fn holds_after_any(
    lab: &dyn Lab,
    text: &str,
    number: usize,
    actions: impl IntoIterator<Item = String>,
) -> bool {
    let mut tried = lines_up_to(text, number);
    let Some(expectation) = tried.pop() else { return false };
    let unchanged = tried.len();
    tried.extend(actions.into_iter().flat_map(|action| [action, expectation.trim().to_owned()]));
    reading::read(lab, &tried.join("\n")).is_ok_and(|script| {
        let remarks = playing::play(&script).remarks;
        remarks.iter().any(|remark| remark.line > unchanged && remark.kind == RemarkKind::Holds)
    })
}

/// Plays a script up to a line, with these actions before it. Returns the outcome, and whether the
/// line then works; `None` if one of the actions cannot happen.
pub(crate) fn with_actions_before(
    lab: &dyn Lab,
    text: &str,
    number: usize,
    actions: &[String],
) -> Option<(Outcome, bool)> {
    let mut tried = lines_up_to(text, number);
    let last = tried.pop()?;
    let unchanged = tried.len();
    tried.extend(actions.iter().cloned().chain([last]));
    let outcome = playing::play(&reading::read(lab, &tried.join("\n")).ok()?);
    let remarks = &outcome.remarks;
    let has_error = remarks.iter().any(|it| it.kind == RemarkKind::Error && it.line < tried.len());
    let works = remarks.iter().all(|it| it.line <= unchanged || it.kind == RemarkKind::Holds);
    (!has_error).then_some((outcome, works))
}

/// The run of an outcome, as the lines up to the one with this number leave it.
pub(crate) fn run_up_to(lab: &dyn Lab, outcome: &Outcome, number: usize) -> Option<Run> {
    let mut run = lab.start(outcome.scenario.as_ref()?).ok()?;
    let before = outcome.lines.iter().take_while(|line| line.number <= number);
    run.advance(before.map(|line| line.at).max().unwrap_or_default(), u32::MAX);
    Some(run)
}
