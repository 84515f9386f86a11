//! Logs without vector clocks, such as the debug output of a Raft lab. Each entry has a node, a
//! text and usually a time. Nothing says when a message arrives, so no messages are drawn.

mod lines;
mod mentions;
mod node_names;
mod numbering;
mod runs;
mod usual_layouts;

use crate::shiviz::clocks::{has_clock, has_vector_clocks};
use crate::shiviz::expression::{compile, for_each_match};
use crate::shiviz::{self, Part};
use crate::text::LeftOut;
use crate::{Imported, Nodes, Options, chosen_run, times, unsupported};
use faultline_foreign::excerpt;
use faultline_foreign::recording::{
    Action, Class, EVENTS_MAX, Event, Recording, TEXT_BYTES_MAX, shortened,
};
use lines::Line;
use node_names::Naming;
use runs::{Run, is_from_go_test};

/// How many lines are compared with the number of entries.
const SAMPLE_LINES: usize = 500;
/// A text with more lines than this for each entry is not taken for a log.
const LINES_PER_ENTRY_MAX: usize = 10;
/// How many entries a text needs to be a log if it has neither times nor the lines of a test.
const UNTIMED_ENTRIES_MIN: usize = 4;
const RUN_NAME_BYTES_MAX: usize = 100;

struct Entry {
    line: usize,
    /// As it is written; empty if there is none.
    time: String,
    node: String,
    /// The number in the name of a server.
    number: Option<u64>,
    text: String,
}

/// Reads a line with its time, or without one.
type ReadLine = fn(&str) -> Option<Line>;

/// Whether the beginning of a text has lines that name nodes, and mostly no vector clocks.
pub(crate) fn is_log(head: &str) -> bool {
    line_reader(head).is_some()
}

pub(crate) fn import(text: &str, title: &str, options: &Options) -> Result<Imported, String> {
    let (own_expression, own_delimiter, log) = shiviz::split_header(text);
    let (mut skipped, mut remarks) = (LeftOut::default(), Vec::new());
    let entries = match options.expression.as_deref().or(own_expression) {
        Some(source) => matched_entries(log, source, &mut skipped)?,
        None => {
            let read = line_reader(crate::head(log.text)).unwrap_or(Line::with_time);
            usual_layouts::entries(log, read, &mut skipped, &mut remarks)?
        }
    };
    let delimiter = options.delimiter.as_deref().or(own_delimiter);
    let delimiter = delimiter.map(|source| compile(source, text.len())).transpose()?;
    let runs = runs::split(log, &entries, delimiter.as_ref());
    let chosen = chosen_run(options.run, runs.len())?;
    let mut recording = Recording::new(title, "log");
    if runs.len() > 1 {
        let name = shortened(runs[chosen].name, RUN_NAME_BYTES_MAX);
        let name = if name.is_empty() { name } else { format!(": {name}") };
        let (number, count) = (chosen + 1, runs.len());
        recording.remarks.push(format!("This is run {number} of {count} in the log{name}."));
    }
    let why = match has_clock(crate::head(log.text)) {
        true => {
            "No messages are drawn. If the log has vector clocks, put its ShiViz expression, with \
             the groups host, clock and event, on the first line of the file."
        }
        false => "The log has no vector clocks, so no messages are drawn.",
    };
    recording.remarks.push(why.to_owned());
    remarks.extend(skipped.remark("there is no node that is named as in the other lines"));
    let run = entries_of(&runs[chosen], &entries, &mut remarks);
    recording.remarks.append(&mut remarks);
    let mut nodes = Nodes::sorted(run.iter().map(|it| (&*it.node, node_names::class(&it.node))))?;
    let stamps: Vec<_> = run.iter().map(|entry| (&*entry.time, &*entry.node)).collect();
    for (index, at_us) in times::schedule(&stamps, &mut recording) {
        let node = nodes.place(&run[index].node, Class::Server)?;
        // A time that the axis does not show stays in its line.
        let time = if recording.is_timed { "" } else { &*run[index].time };
        let text = shortened([time, &run[index].text].join(" ").trim_start(), TEXT_BYTES_MAX);
        recording.events.push(Event { at_us, action: Action::Log { node, text } });
    }
    recording.nodes = nodes.list;
    Ok(Imported { recording, events: run.len(), runs: runs.len() })
}

/// How the lines of a log with this beginning are read, or `None` if it is no log.
fn line_reader(head: &str) -> Option<ReadLine> {
    let lines = || head.lines().filter(|line| !line.trim().is_empty());
    let is_clocked = |line: &&str| has_clock(line) && !line.starts_with("{\"");
    let clocks = lines().take(SAMPLE_LINES).filter(is_clocked).count();
    if clocks > 0 && has_vector_clocks(head) {
        return None;
    }
    let (line_count, is_test) = (lines().count(), lines().any(is_from_go_test));
    let is_enough = |count: usize| {
        count >= if is_test { 1 } else { 2 }
            && line_count.min(SAMPLE_LINES) <= count * LINES_PER_ENTRY_MAX
            && clocks * 2 <= count.min(SAMPLE_LINES)
    };
    let timed = if has_servers_for_times(head) { 0 } else { nodes_in(head, Line::with_time).len() };
    // A container that panics prints its stack trace without times, but with its prefix.
    let prefixed = lines().filter_map(lines::container).count();
    if timed > 1 && clocks == 0 && 2 * prefixed > line_count {
        return Some(Line::with_time);
    }
    if 2 * timed < line_count && !is_other_text(head) {
        let nodes = nodes_in(head, untimed_line);
        // A table of servers lists each of them once, whereas in a log they take turns.
        let returns = |index: usize| {
            nodes[index] != nodes[index - 1] && nodes[..index].contains(&nodes[index])
        };
        let is_log = nodes.len() >= UNTIMED_ENTRIES_MIN
            && 2 * nodes.len() >= line_count
            && (1..nodes.len().min(SAMPLE_LINES)).any(returns);
        if (is_log || is_test && nodes.len() > 1) && nodes.len() > 2 * timed {
            return is_enough(nodes.len()).then_some(untimed_line);
        }
    }
    // A test that panics prints far more lines of stack traces than it has logged.
    (is_enough(timed) || is_test && timed > 1 && clocks == 0).then_some(Line::with_time)
}

fn untimed_line(line: &str) -> Option<Line> {
    if is_from_go_test(line) { None } else { Line::without_time(line) }
}

/// The node of each entry.
fn nodes_in(head: &str, read: ReadLine) -> Vec<String> {
    let naming = Naming::of(head.lines().filter_map(read));
    head.lines().filter_map(|line| Some(naming.node(&read(line)?)?.0)).collect()
}

/// Whether the numbers that begin the lines are single digits that go up and down.
fn has_servers_for_times(head: &str) -> bool {
    let lines = head.lines().filter_map(Line::with_time).take(SAMPLE_LINES);
    let times: Vec<String> = lines.map(|line| line.time).collect();
    2 * times.iter().filter(|time| time.len() == 1).count() > times.len()
        && !times.iter().filter(|time| time.len() == 1).is_sorted()
}

/// Whether a text is known to be something else in which servers take turns.
fn is_other_text(head: &str) -> bool {
    let is_header = |line: &str| line.starts_with("sequenceDiagram") || line.starts_with("@start");
    head.lines().any(|line| is_header(line.trim())) || unsupported::describe(head).is_some()
}

/// The entries of a run, without those of servers that its test does not have. Those were started
/// by an earlier test, and have not stopped yet.
fn entries_of<'e>(run: &Run<'_>, all: &'e [Entry], remarks: &mut Vec<String>) -> Vec<&'e Entry> {
    let entries = all[run.entries.clone()].iter();
    let first = all.iter().filter_map(|entry| entry.number).min().filter(|first| *first <= 1);
    let Some((first, servers)) = first.zip(run.servers) else { return entries.collect() };
    let (own, foreign): (Vec<&Entry>, Vec<&Entry>) =
        entries.partition(|entry| entry.number.is_none_or(|number| number - first < servers));
    if own.is_empty() {
        return foreign;
    }
    let mut left_out = LeftOut::default();
    foreign.iter().for_each(|entry| left_out.add(entry.line));
    remarks.extend(left_out.remark(&format!("the server is not among the {servers} of this test")));
    own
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
        push(&mut entries, Entry { line, time, node, number: None, text })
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
