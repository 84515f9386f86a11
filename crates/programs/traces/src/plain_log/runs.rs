//! Splits a log into its runs. Each test of `go test` starts a cluster of its own, so it is a run.

use super::Entry;
use crate::shiviz::Part;
use regex_lite::Regex;
use std::collections::BTreeSet;
use std::ops::Range;

#[derive(Default)]
pub(super) struct Run<'t> {
    /// The name of its test; empty if there is none.
    pub(super) name: &'t str,
    /// The indices of its entries.
    pub(super) entries: Range<usize>,
    /// How many servers its test has reported.
    pub(super) servers: Option<u64>,
}

/// A line that `go test`, or the tester of MIT 6.5840, writes between the lines of the servers.
enum Marker<'t> {
    /// `=== RUN   TestInitialElection3A`
    Begins(&'t str),
    /// `Test (3A): initial election ...`, which follows the start of the servers.
    Heading(&'t str),
    /// `... Passed --   3.0  3   60   16450    0`, with the number of servers.
    Passed(Option<u64>),
    /// `--- FAIL: TestInitialElection3A` or `PASS`
    Ends,
}

#[derive(Default)]
struct Splitter<'t> {
    finished: Vec<Run<'t>>,
    run: Run<'t>,
    /// The nodes of this run.
    nodes: BTreeSet<&'t str>,
    /// How many entries there were when its test ended.
    ended_at: Option<usize>,
    /// Whether `go test -v` has begun a test that has not ended. It may have several headings.
    is_in_test: bool,
}

/// The runs that have entries.
pub(super) fn split<'t>(
    log: Part<'t>,
    entries: &'t [Entry],
    delimiter: Option<&Regex>,
) -> Vec<Run<'t>> {
    // Where headings end in dots, other lines that begin with “Test” are a student's own.
    let needs_dots = log.text.lines().any(|line| heading(line.trim(), true).is_some());
    let (mut splitter, mut next, mut last_time) = (Splitter::default(), 0, "");
    for (number, line) in (log.line..).zip(log.text.lines()) {
        match delimiter {
            Some(delimiter) if delimiter.is_match(line) => splitter.cut(next),
            Some(_) => {}
            None => marker(line, needs_dots).into_iter().for_each(|it| splitter.mark(it, next)),
        }
        while let Some(entry) = entries.get(next).filter(|entry| entry.line <= number) {
            // If the node is new, the files of several nodes were joined, which make one run.
            let is_known = !splitter.nodes.insert(&entry.node);
            if is_known && delimiter.is_none() && starts_again(last_time, &entry.time) {
                splitter.cut(next);
                splitter.nodes.insert(&entry.node);
            }
            if !entry.time.is_empty() {
                last_time = &entry.time;
            }
            next += 1;
        }
    }
    splitter.cut(entries.len());
    splitter.finished
}

pub(super) fn is_from_go_test(line: &str) -> bool {
    marker(line, false).is_some()
}

impl<'t> Splitter<'t> {
    /// Takes a marker that follows `count` entries.
    fn mark(&mut self, marker: Marker<'t>, count: usize) {
        match marker {
            Marker::Begins(name) => {
                self.cut(count);
                (self.run.name, self.is_in_test) = (name, true);
            }
            Marker::Heading(_) if self.is_in_test => {}
            Marker::Heading(name) => {
                if !self.run.name.is_empty() || self.ended_at.is_some() {
                    self.cut(self.ended_at.unwrap_or(count));
                }
                self.run.name = name;
            }
            Marker::Passed(servers) => {
                self.end(count);
                self.run.servers = self.run.servers.max(servers);
            }
            Marker::Ends => {
                self.end(count);
                self.is_in_test = false;
            }
        }
    }

    fn end(&mut self, count: usize) {
        // Without headings, only their ends separate the tests.
        if let Some(earlier) = self.ended_at.filter(|_| self.run.name.is_empty()) {
            self.cut(earlier);
        }
        self.ended_at = Some(count);
    }

    /// Begins a run with the entry at this index.
    fn cut(&mut self, index: usize) {
        let next = Run { entries: index..index, ..Run::default() };
        let mut run = std::mem::replace(&mut self.run, next);
        run.entries.end = index;
        self.finished.extend((!run.entries.is_empty()).then_some(run));
        self.nodes.clear();
        self.ended_at = None;
    }
}

fn marker(line: &str, needs_dots: bool) -> Option<Marker<'_>> {
    let line = line.trim();
    if let Some(name) = line.strip_prefix("=== RUN") {
        Some(Marker::Begins(name.trim()))
    } else if let Some(figures) = line.strip_prefix("... Passed") {
        let mut words = figures.split_whitespace();
        // Since 2025 the figures have names. Before, the servers came after the time.
        let servers = match figures.contains("#peers") {
            true => words.skip_while(|word| *word != "#peers").nth(1),
            false => words.nth(2),
        };
        Some(Marker::Passed(servers.and_then(|count| count.parse().ok()).filter(|it| *it > 0)))
    } else if ["PASS", "FAIL"].contains(&line)
        || ["--- PASS", "--- FAIL", "FAIL\t", "ok  "].iter().any(|start| line.starts_with(start))
    {
        Some(Marker::Ends)
    } else {
        heading(line, needs_dots).map(Marker::Heading)
    }
}

fn heading(line: &str, needs_dots: bool) -> Option<&str> {
    match line.strip_suffix("...").or(line.strip_suffix('…')) {
        Some(text) if text.starts_with("Test") && text.contains(':') => Some(text.trim_end()),
        // A logger has put its time before it.
        Some(text) => text.find(" Test (").map(|start| text[start..].trim()),
        None => {
            let is_heading = line.starts_with("Test:") || line.starts_with("Test (");
            (is_heading && !needs_dots).then_some(line)
        }
    }
}

/// Whether a clock that counts from the start of the program has started again. Threads print
/// slightly out of order, so a small step back is no new start.
fn starts_again(previous: &str, time: &str) -> bool {
    let times = previous.parse::<f64>().ok().zip(time.parse::<f64>().ok());
    times.is_some_and(|(previous, time)| time < previous / 2.0 - 5.0)
}
