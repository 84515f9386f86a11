//! Reads what other tools have written, and makes recordings of it: logs of ShiViz and GoVector,
//! histories of Jepsen, and spans of OpenTelemetry, Jaeger and Zipkin.
//!
//! It **never** knows the simulator or a file: a text is all it sees.

#![forbid(unsafe_code)]

pub mod history_file;
mod histories;
mod shiviz;
mod spans;

pub use faultline_foreign::recording::BYTES_MAX;
use faultline_foreign::recording::{Class, NAME_BYTES_MAX, NODES_MAX, Node, Recording, shortened};
use std::collections::BTreeMap;

/// How the error begins if a log has vector clocks in a form that is not known.
pub const NEEDS_EXPRESSION: &str = "this log needs its ShiViz expression";

/// How many bytes at the beginning of a text tell its format.
const HEAD_BYTES: usize = 256 << 10;

/// What the user says about a trace.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Options {
    /// For a log: the regular expression with the groups `host`, `clock` and `event`.
    pub expression: Option<String>,
    /// For a log: the regular expression of the lines between its runs.
    pub delimiter: Option<String>,
    /// Which run of a log, or which trace among spans, from 1. Without it, the first run or all
    /// traces.
    pub run: Option<usize>,
}

/// A trace that was read.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct Imported {
    /// Its recording.
    pub recording: Recording,
    /// How many entries or spans it was made from.
    pub events: usize,
    /// How many runs or traces the text has.
    pub runs: usize,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Format {
    Recording,
    Spans,
    History,
    Log,
}

/// Whether a text seems to be a recording or a trace. A scenario with something like a vector clock
/// in its texts does too, so a caller that takes both has to rule that out.
#[must_use]
pub fn recognise(text: &str) -> bool {
    format_of(text).is_some()
}

/// Reads a trace in any of the formats, or the file of a recording.
///
/// # Errors
/// What is wrong, and where.
pub fn import(text: &str, title: &str, options: &Options) -> Result<Imported, String> {
    if text.len() > BYTES_MAX {
        return Err(format!("a trace has at most {BYTES_MAX} bytes"));
    }
    let text = text.trim_start_matches('\u{feff}');
    let format = if options.expression.is_some() { Some(Format::Log) } else { format_of(text) };
    let imported = match format {
        Some(Format::Log) => shiviz::import(text, title, options)?,
        Some(Format::Spans) => spans::import(text, title, options.run)?,
        Some(Format::History) => histories::import(text, title)?,
        Some(Format::Recording) => {
            let recording = Recording::from_json(text)?;
            Imported { events: recording.events.len(), recording, runs: 1 }
        }
        None if text.trim().is_empty() => return Err("the file is empty".to_owned()),
        None => {
            return Err("this is no trace that can be read: a log with vector clocks (ShiViz, \
                        GoVector), a history of Jepsen, or spans of OpenTelemetry, Jaeger or \
                        Zipkin as JSON"
                .to_owned());
        }
    };
    chosen_run(options.run, imported.runs)?;
    imported.recording.check().map_err(|what| format!("its recording is too large: {what}"))?;
    Ok(imported)
}

fn format_of(text: &str) -> Option<Format> {
    let head = text[..text.floor_char_boundary(HEAD_BYTES)].trim_start_matches('\u{feff}');
    let start = head.trim_start();
    let first = start.strip_prefix('[').map_or(start, |rest| rest.trim_start_matches(is_opening));
    let is_json = first.strip_prefix('{').is_some_and(|rest| rest.trim_start().starts_with('"'));
    let has_key = |key: &str| {
        let quoted = format!("\"{key}\"");
        let is_key = |at: usize| head[at + quoted.len()..].trim_start().starts_with(':');
        head.match_indices(&quoted).any(|(at, _)| is_key(at))
    };
    let has_kinds = [":invoke", "\"invoke\""].iter().any(|kind| head.contains(kind));
    if is_json && has_key("protocol") && has_key("seed") && has_key("format") {
        None
    } else if is_json
        && (has_key("recording") || (has_key("at_us") && has_key("node")))
        && text.contains("\"recording\"")
    {
        Some(Format::Recording)
    } else if is_json && spans::KEYS.iter().any(|key| has_key(key)) {
        Some(Format::Spans)
    } else if has_kinds && (has_key("process") || !is_json) && history_file::is_history(head) {
        Some(Format::History)
    } else {
        (!is_json && shiviz::is_log(head)).then_some(Format::Log)
    }
}

fn is_opening(letter: char) -> bool {
    letter == '[' || letter.is_whitespace()
}

/// The place of the run that the user has chosen among so many.
fn chosen_run(run: Option<usize>, runs: usize) -> Result<usize, String> {
    match run.unwrap_or(1) {
        run if (1..=runs).contains(&run) => Ok(run - 1),
        run => Err(format!("there is no run {run}; the file has {runs}, and they count from 1")),
    }
}

/// The nodes of a recording, as their names appear.
#[derive(Default)]
struct Nodes {
    places: BTreeMap<String, u32>,
    list: Vec<Node>,
}

impl Nodes {
    /// The place of the node with this name, which is added if it is new.
    fn place(&mut self, name: &str, class: Class) -> Result<u32, String> {
        if let Some(place) = self.places.get(name) {
            return Ok(*place);
        }
        if self.list.len() == NODES_MAX {
            return Err(format!("there are more than {NODES_MAX} nodes"));
        }
        let place = self.list.len() as u32;
        self.places.insert(name.to_owned(), place);
        self.list.push(Node { name: shortened(name, NAME_BYTES_MAX), class });
        Ok(place)
    }
}
