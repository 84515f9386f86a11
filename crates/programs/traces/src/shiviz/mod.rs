//! Logs with vector clocks, as ShiViz reads and GoVector writes them.

pub(crate) mod clocks;
mod entries;
pub(crate) mod expression;
mod messages;
mod omissions;
mod runs;

use crate::{Imported, NEEDS_EXPRESSION, Options, chosen_run};
use entries::Entries;
use faultline_foreign::excerpt;
use faultline_foreign::recording::Recording;

/// The expressions of GoVector and of ShiViz. Their logs are read line by line, which is quicker.
const USUAL: [&str; 3] = [
    r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)",
    r"(?<timestamp>\d+) (?<host>\S*) (?<clock>{.*})\n(?<event>.*)",
    r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})",
];

/// A part of a log.
#[derive(Clone, Copy)]
pub(crate) struct Part<'t> {
    pub(crate) text: &'t str,
    /// The number of its first line in the file.
    pub(crate) line: usize,
    /// The line before it, which names it.
    heading: &'t str,
}

/// Whether the beginning of a text has an expression, or a line with a host and its clock.
pub(crate) fn is_log(head: &str) -> bool {
    head.contains("(?<clock>") || head.lines().any(|line| entries::clock_line(line).is_some())
}

pub(crate) fn import(text: &str, title: &str, options: &Options) -> Result<Imported, String> {
    let (own_expression, own_delimiter, log) = split_header(text);
    let source = options.expression.as_deref().or(own_expression);
    let expression = source.filter(|it| !USUAL.contains(it));
    let expression = expression.map(|it| expression::for_entries(it, text.len())).transpose()?;
    let delimiter = options.delimiter.as_deref().or(own_delimiter);
    let delimiter = delimiter.map(|it| expression::compile(it, text.len()));
    let runs = runs::split(log, delimiter.transpose()?.as_ref());
    let run = &runs[chosen_run(options.run, runs.len())?];
    let mut entries = Entries::default();
    for part in run {
        match &expression {
            Some(expression) => entries.add_matched(*part, expression)?,
            None => entries.add_lines(*part, source.map(|source| source == USUAL[2]))?,
        }
    }
    if entries.list.is_empty() {
        return Err(match (source, entries.first_without_own_count) {
            (_, Some((line, host))) => format!("line {line}: {}", entries::no_own_count(host)),
            (Some(source), None) => format!("the expression {} matches no entry", excerpt(source)),
            (None, None) => format!(
                "{NEEDS_EXPRESSION}, with the groups host, clock and event; put it on the first \
                 line of the file"
            ),
        });
    }
    let mut recording = Recording::new(title, "shiviz");
    recording.is_timed = false;
    if runs.len() > 1 {
        let (number, count) = (options.run.unwrap_or(1), runs.len());
        let heading = excerpt(run[0].heading.trim_matches(['=', ' ']));
        let heading = if heading.is_empty() { heading } else { format!(": {heading}") };
        recording.remarks.push(format!("This is run {number} of {count} in the log{heading}."));
    }
    if run.len() > 1 {
        let count = run.len();
        recording.remarks.push(format!(
            "{count} sections of the log are joined into one run, because each is the log of \
             another host."
        ));
    }
    let events = entries.list.len();
    messages::record(entries, &mut recording)?;
    Ok(Imported { recording, events, runs: runs.len() })
}

/// The expression in the first line, the delimiter in the second, and the log after them.
pub(crate) fn split_header(text: &str) -> (Option<&str>, Option<&str>, Part<'_>) {
    let start = text.trim_start();
    let (first, rest) = start.split_once('\n').unwrap_or((start, ""));
    let from = |at: usize| Part {
        text: &text[at..],
        line: text[..at].matches('\n').count() + 1,
        heading: "",
    };
    let has_group = |name| ["?", "?P"].iter().any(|it| first.contains(&format!("({it}<{name}>")));
    if !["clock", "host", "node"].into_iter().any(has_group) {
        return (None, None, from(0));
    }
    let (second, after) = rest.split_once('\n').unwrap_or((rest, ""));
    let is_delimiter = second.contains("(?<trace>") || second.starts_with('^');
    let log = if is_delimiter { after } else { rest };
    (Some(first.trim()), is_delimiter.then(|| second.trim()), from(text.len() - log.len()))
}
