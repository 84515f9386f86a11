//! Plays the beginning of a script with other lines, to see whether advice would help.

use crate::base::lab::Lab;
use crate::base::report::RemarkKind;
use crate::playing;
use crate::reading::{self, lines};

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
