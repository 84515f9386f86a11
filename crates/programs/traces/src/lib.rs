//! Reads what other tools have written, and makes recordings of it: logs with times or vector
//! clocks, traces of etcd's Raft, histories of Jepsen and Maelstrom, and spans of OpenTelemetry,
//! Jaeger and Zipkin.
//!
//! It **never** knows the simulator or a file: a text is all it sees.

#![forbid(unsafe_code)]

pub mod history_file;
mod etcd;
mod histories;
mod plain_log;
mod recognition;
mod recording_file;
mod shiviz;
mod spans;
mod text;
mod times;
mod unsupported;

pub use faultline_foreign::ConsistencyModel;
pub use faultline_foreign::recording::BYTES_MAX;
use faultline_foreign::recording::{Class, NAME_BYTES_MAX, NODES_MAX, Node, Recording, shortened};
use recognition::{Format, format_of, head};
use std::collections::BTreeMap;
pub use unsupported::describe_binary;

/// How the error begins if a log has vector clocks in a form that is not known.
pub const NEEDS_EXPRESSION: &str = "this log needs its ShiViz expression";

/// What the user says about a trace.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Options {
    /// For a log: the regular expression with the groups `host` and `event`, and with `clock` or
    /// `time` if the log has vector clocks or times.
    pub expression: Option<String>,
    /// For a log: the regular expression of the lines between its runs.
    pub delimiter: Option<String>,
    /// Which run of a log, or which trace among spans, from 1. Without it, the first run or all
    /// traces.
    pub run: Option<usize>,
    /// For a history: the models that transactions must satisfy. Without any, Maelstrom's default.
    pub consistency_models: Vec<ConsistencyModel>,
}

/// A trace that was read.
#[derive(Clone, PartialEq, Debug)]
pub struct Imported {
    /// Its recording.
    pub recording: Recording,
    /// How many entries or spans it was made from.
    pub events: usize,
    /// How many runs or traces the text has.
    pub runs: usize,
}

/// The bytes of a file without the part of a letter of UTF-8 in which they may end. The file of a
/// running program can end anywhere.
#[must_use]
pub fn without_cut_letter(bytes: &[u8]) -> &[u8] {
    match str::from_utf8(bytes) {
        Err(error) if error.error_len().is_none() => &bytes[..error.valid_up_to()],
        _ => bytes,
    }
}

/// Whether a text seems to be a recording or a trace. A scenario with something like a vector clock
/// in its texts does too, so a caller that takes both has to rule that out.
#[must_use]
pub fn recognise(text: &str) -> bool {
    format_of(&text::cleaned(head(text)), text).is_some()
}

/// Names a trace or a recording in a few words, such as `a history`; `None` if the text is neither.
#[must_use]
pub fn describe(text: &str) -> Option<&'static str> {
    Some(match format_of(&text::cleaned(head(text)), text)? {
        Format::Recording => "a recording",
        Format::Spans => "a trace of spans",
        Format::History => "a history",
        Format::Log => "a log with vector clocks",
        Format::PlainLog => "a log",
        Format::Etcd => "a trace of etcd's Raft library",
    })
}

/// Whether a text seems to be a history of clients.
#[must_use]
pub fn is_history(text: &str) -> bool {
    format_of(&text::cleaned(head(text)), text) == Some(Format::History)
}

/// If a text is an output that nothing reads again, such as the results of a test, or a trace in
/// a well-known format that is not supported: a message that says so, and what to do in its place.
#[must_use]
pub fn describe_output(text: &str) -> Option<&'static str> {
    let head = text::cleaned(head(text));
    match format_of(&head, text) {
        Some(_) => None,
        None => recognition::describe(&head).or_else(|| unsupported::describe(&head)),
    }
}

/// Reads a trace in any of the formats, or the file of a recording.
///
/// # Errors
/// What is wrong, and where.
pub fn import(text: &str, title: &str, options: &Options) -> Result<Imported, String> {
    if text.len() > BYTES_MAX {
        return Err(format!("a trace has at most {BYTES_MAX} bytes"));
    }
    let text = &*text::cleaned(text);
    let format = options.expression.as_deref().map(Format::of_expression);
    let mut has_used_models = false;
    let mut imported = match format.or_else(|| format_of(head(text), text)) {
        Some(Format::Log) => shiviz::import(text, title, options)?,
        Some(Format::PlainLog) => plain_log::import(text, title, options)?,
        Some(Format::Etcd) => etcd::import(text, title)?,
        Some(Format::Spans) => spans::import(text, title, options.run)
            .map_err(|error| unsupported::describe(head(text)).map_or(error, str::to_owned))?,
        Some(Format::History) => {
            let imported;
            (imported, has_used_models) = histories::import(text, title, options)?;
            imported
        }
        Some(Format::Recording) => {
            let recording = recording_file::read(text)?;
            Imported { events: recording.events.len(), recording, runs: 1 }
        }
        None if text.trim().is_empty() => {
            let empty = "the file is empty. If it is the history of a test in which no client \
                         asked anything, open the recording.json of that test instead";
            return Err(empty.to_owned());
        }
        None => {
            let other = "this is not a trace in a known format: a log that names a node in \
                         each line or one with vector clocks (ShiViz, GoVector), a trace of etcd's \
                         Raft, a history of Jepsen or Maelstrom, or spans of OpenTelemetry, Jaeger \
                         or Zipkin. For any other log, put an expression such as \
                         (?<time>\\S+) (?<host>\\S+) (?<event>.*) on its first line";
            return Err(describe_output(text).unwrap_or(other).to_owned());
        }
    };
    chosen_run(options.run, imported.runs)?;
    let remarks = &mut imported.recording.remarks;
    let has_idle_models = !options.consistency_models.is_empty() && !has_used_models;
    if has_idle_models && remarks.len() < faultline_foreign::FINDINGS_MAX {
        let remark = "The consistency models have no effect: they apply only to a history of \
                      transactions.";
        remarks.push(remark.to_owned());
    }
    imported.recording.check().map_err(|what| format!("its recording is too large: {what}"))?;
    Ok(imported)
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
    /// The nodes with these names, ordered by the numbers in which they end.
    fn sorted<'a>(names: impl Iterator<Item = (&'a str, Class)>) -> Result<Self, String> {
        let (mut by_number, mut nodes) = (BTreeMap::new(), Self::default());
        for (name, class) in names {
            let stem = name.trim_end_matches(|it: char| it.is_ascii_digit());
            by_number.insert((stem, name.len(), name), class);
        }
        for ((.., name), class) in by_number {
            nodes.place(name, class)?;
        }
        Ok(nodes)
    }

    fn has(&self, name: &str) -> bool {
        self.places.contains_key(name)
    }

    /// The place of the node with this name, which is added if it is new.
    fn place(&mut self, name: &str, class: Class) -> Result<u32, String> {
        if let Some(place) = self.places.get(name) {
            return Ok(*place);
        }
        if self.list.len() == NODES_MAX {
            return Err(format!("there are more than {NODES_MAX} nodes, the limit of a recording"));
        }
        let place = self.list.len() as u32;
        self.places.insert(name.to_owned(), place);
        self.list.push(Node { name: shortened(name, NAME_BYTES_MAX), class });
        Ok(place)
    }
}
