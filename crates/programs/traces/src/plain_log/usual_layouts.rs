//! Finds the entries of a log for which the user has given no expression.

use super::lines::Line;
use super::node_names::Naming;
use super::runs::is_from_go_test;
use super::{Entry, ReadLine, push};
use crate::shiviz::Part;
use crate::text::LeftOut;
use std::collections::BTreeSet;

/// The lane for the last words of a program in which all nodes run.
const NO_NODE: &str = "(program)";
/// How the runtimes of Go, Java, Python and Rust begin to report a crash.
const CRASH_REPORTS: [&str; 5] =
    ["panic: ", "fatal error: ", "Exception in thread ", "Traceback (most recent", "thread '"];

/// Most lines have the form that `read` takes, and these say which nodes there are. Any other line
/// of such a node is an entry too: a panic, for one, has no time.
pub(super) fn entries(
    log: Part<'_>,
    read: ReadLine,
    skipped: &mut LeftOut,
    remarks: &mut Vec<String>,
) -> Result<Vec<Entry>, String> {
    let naming = Naming::of(log.text.lines().filter_map(read));
    let (mut entries, mut others) = (Vec::new(), Vec::new());
    for (line, written) in (log.line..).zip(log.text.lines()) {
        match read(written).and_then(|it| Some((naming.node(&it)?, it))) {
            Some(((node, number), Line { time, text, .. })) => {
                push(&mut entries, Entry { line, time, node, number, text })?;
            }
            None if written.trim().is_empty() => {}
            None => others.push((line, written)),
        }
    }
    let first = entries.first().ok_or(
        "this log names its nodes in no consistent way; put an expression such as \
         (?<time>\\S+) (?<host>\\S+) (?<event>.*) on its first line",
    )?;
    remarks.extend(naming.remark(&first.node));
    let has_times = !first.time.is_empty();
    let nodes: BTreeSet<String> = entries.iter().map(|entry| entry.node.clone()).collect();
    for (line, written) in others {
        let other = Line::of_any(written);
        match owner(&other, &naming, &nodes).filter(|_| !is_from_go_test(written)) {
            Some(_) if other.text.is_empty() => {}
            Some((node, number)) => {
                let time = if has_times { other.time } else { String::new() };
                push(&mut entries, Entry { line, time, node, number, text: other.text })?;
            }
            None => skipped.add(line),
        }
    }
    entries.sort_by_key(|entry| entry.line);
    Ok(entries)
}

/// The node of a line that differs from the usual ones. Only a field can name a new node there,
/// because `panic:` looks like any other label.
fn owner(line: &Line, naming: &Naming, nodes: &BTreeSet<String>) -> Option<(String, Option<u64>)> {
    let is_field = matches!(naming, Naming::Field(_));
    let named = naming.node(line).filter(|(node, _)| is_field || nodes.contains(node));
    // As in `db2 exited with code 2`.
    let first_word = line.text.split(' ').next().filter(|word| is_field && nodes.contains(*word));
    let is_crash = CRASH_REPORTS.iter().any(|start| line.text.starts_with(start));
    named.or_else(|| Some((first_word.or(is_crash.then_some(NO_NODE))?.to_owned(), None)))
}
