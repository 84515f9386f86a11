//! Logs without vector clocks, such as the debug output of a Raft lab. Each entry has a node, a
//! text and usually a time. Nothing says when a message arrives, so no messages are drawn.

mod lines;
mod node_names;

use crate::shiviz::expression::{compile, for_each_match};
use crate::shiviz::{self, Part};
use crate::text::LeftOut;
use crate::{Imported, Nodes, Options, chosen_run, times};
use faultline_foreign::excerpt;
use faultline_foreign::recording::{
    Action, Class, EVENTS_MAX, Event, Recording, TEXT_BYTES_MAX, shortened,
};
use lines::Line;
use node_names::Naming;
use regex_lite::Regex;

/// How many lines with a time decide whether a text is a log, and how it names its nodes.
const SAMPLE_LINES: usize = 500;
/// A text with more lines than this for each entry is not taken for a log.
const LINES_PER_ENTRY_MAX: usize = 10;

struct Entry {
    line: usize,
    /// As it is written; empty if there is none.
    time: String,
    node: String,
    text: String,
}

/// Whether the beginning of a text has lines with a time and a node, and mostly no vector clocks.
pub(crate) fn is_log(head: &str) -> bool {
    let sample = sample(head);
    let naming = Naming::of(&sample);
    let count = sample.iter().filter_map(|line| naming.node(line)).count();
    let lines = || head.lines().filter(|line| !line.trim().is_empty()).take(SAMPLE_LINES);
    let has_clock = |line: &&str| shiviz::has_clock(line) && !line.starts_with("{\"");
    let count_min = if lines().any(is_from_go_test) { 1 } else { 2 };
    count >= count_min
        && lines().count() <= count * LINES_PER_ENTRY_MAX
        && lines().filter(has_clock).count() * 2 <= count
}

pub(crate) fn import(text: &str, title: &str, options: &Options) -> Result<Imported, String> {
    let (own_expression, own_delimiter, log) = shiviz::split_header(text);
    let mut skipped = LeftOut::default();
    let entries = match options.expression.as_deref().or(own_expression) {
        Some(source) => matched_entries(log, source, &mut skipped)?,
        None => usual_entries(log, &mut skipped)?,
    };
    let delimiter = options.delimiter.as_deref().or(own_delimiter);
    let delimiter = delimiter.map(|source| compile(source, text.len())).transpose()?;
    let runs = runs(log, &entries, delimiter.as_ref());
    let chosen = chosen_run(options.run, runs.len())?;
    let (run, mut recording) = (runs[chosen], Recording::new(title, "log"));
    if runs.len() > 1 {
        recording.remarks.push(format!("This is run {} of {} in the log.", chosen + 1, runs.len()));
    }
    recording.remarks.push("The log has no vector clocks, so no messages are drawn.".to_owned());
    recording.remarks.extend(skipped.remark("there is no entry with a time and a node"));
    let mut nodes = Nodes::sorted(run.iter().map(|it| (&*it.node, node_names::class(&it.node))))?;
    let stamps: Vec<&str> = run.iter().map(|entry| &*entry.time).collect();
    for (index, at_us) in times::schedule(&stamps, &mut recording) {
        let node = nodes.place(&run[index].node, Class::Server)?;
        let text = shortened(&run[index].text, TEXT_BYTES_MAX);
        recording.events.push(Event { at_us, action: Action::Log { node, text } });
    }
    recording.nodes = nodes.list;
    Ok(Imported { recording, events: run.len(), runs: runs.len() })
}

fn sample(text: &str) -> Vec<Line> {
    crate::head(text).lines().filter_map(Line::read).take(SAMPLE_LINES).collect()
}

fn usual_entries(log: Part<'_>, skipped: &mut LeftOut) -> Result<Vec<Entry>, String> {
    let (naming, mut entries) = (Naming::of(&sample(log.text)), Vec::new());
    for (line, written) in (log.line..).zip(log.text.lines()) {
        match Line::read(written).and_then(|it| Some((naming.node(&it)?, it))) {
            Some((node, Line { time, text, .. })) => {
                push(&mut entries, Entry { line, time, node, text })?;
            }
            None if written.trim().is_empty() => {}
            None => skipped.add(line),
        }
    }
    Ok(entries)
}

fn matched_entries(
    log: Part<'_>,
    source: &str,
    skipped: &mut LeftOut,
) -> Result<Vec<Entry>, String> {
    let expression = compile(source, log.text.len())?;
    if !expression.capture_names().any(|name| matches!(name, Some("host" | "node"))) {
        return Err("the expression lacks the group (?<host>…)".to_owned());
    }
    let mut entries = Vec::new();
    for_each_match(log, &expression, skipped, |groups, line| {
        let group = |names: &[&str]| {
            names.iter().find_map(|name| groups.name(name)).map(|it| it.as_str().trim().to_owned())
        };
        let time = [group(&["date"]), group(&["time", "timestamp"])];
        let time = time.into_iter().flatten().collect::<Vec<_>>().join(" ");
        let node = group(&["host", "node"]).unwrap_or_default();
        let text = group(&["event"]).unwrap_or_else(|| groups[0].to_owned());
        push(&mut entries, Entry { line, time, node, text })
    })?;
    if entries.is_empty() {
        return Err(format!("the expression {} matches no entry", excerpt(source)));
    }
    Ok(entries)
}

fn push(entries: &mut Vec<Entry>, entry: Entry) -> Result<(), String> {
    if entries.len() == EVENTS_MAX {
        return Err(format!("line {}: a log has at most {EVENTS_MAX} entries", entry.line));
    }
    entries.push(entry);
    Ok(())
}

/// Without a delimiter, a run ends where the time starts again near a line of `go test`. Without
/// such a line the files of several nodes were joined, which belong to one run.
fn runs<'e>(log: Part<'_>, entries: &'e [Entry], delimiter: Option<&Regex>) -> Vec<&'e [Entry]> {
    let is_boundary = |line: &str| match delimiter {
        Some(delimiter) => delimiter.is_match(line),
        None => is_from_go_test(line),
    };
    let lines = (log.line..).zip(log.text.lines()).filter(|(_, line)| is_boundary(line));
    let boundaries: Vec<usize> = lines.map(|(number, _)| number).collect();
    let section = |entry: &Entry| boundaries.partition_point(|line| *line <= entry.line);
    let is_same_run = |one: &Entry, next: &Entry| {
        let times = one.time.parse::<f64>().ok().zip(next.time.parse::<f64>().ok());
        // Threads print slightly out of order, so a small step back is no new start.
        let starts_again = times.is_some_and(|(one, next)| next < one * 0.99 - 5.0);
        section(one) == section(next) || (delimiter.is_none() && !starts_again)
    };
    entries.chunk_by(is_same_run).collect()
}

fn is_from_go_test(line: &str) -> bool {
    ["Test", "=== ", "PASS", "FAIL"].iter().any(|start| line.starts_with(start))
}
