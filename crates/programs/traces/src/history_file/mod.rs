//! Reads a file with a history: JSON, EDN as Jepsen writes it, or a log of Jepsen.

mod doubts;
mod edn_forms;
mod edn_value;
mod jepsen;
mod json;
mod pairs;
mod written;

pub use doubts::Doubt;
pub(crate) use edn_value::plain;
pub(crate) use pairs::PairEvidence;

use crate::text::{CUT_OFF, LeftOut, cleaned, counted, mended_json};
use faultline_check::{History, HistoryError, HistoryLine, LineKind, Model, OpFunction};
use serde_json::Value;
use std::collections::BTreeMap;
use written::Details;

/// How a file is written.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum HistoryFormat {
    /// A JSON object in each line.
    JsonLines,
    /// JSON objects in one list, or each over several lines.
    Json,
    /// Maps of EDN, one after the other or in a list or a vector.
    Edn,
    /// Lines such as `3 :invoke :cas [1 2]`, among others.
    JepsenLog,
}

/// What a `cas` that failed without an error says.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FailedCas {
    /// It found another value than the expected one.
    Mismatch,
    /// Nothing but that it had no effect, as in Jepsen's checker Knossos.
    Nothing,
}

/// What a file leaves open about its meaning.
#[derive(Clone, PartialEq, Debug)]
pub struct Interpretation {
    /// What kind of data the clients share.
    pub model: Model,
    /// What a failed `cas` says.
    pub failed_cas: FailedCas,
    /// Whether each value is a pair `[key value]`.
    pub pairs_have_keys: bool,
    /// What each key holds at first, if not what the model says.
    pub initial: Option<Value>,
}

/// The entries of a file, before they are given a meaning.
#[derive(Clone, Debug)]
pub struct HistoryFile {
    format: HistoryFormat,
    /// Those of clients.
    entries: Vec<Entry>,
    /// How many entries there are, with those of the nemesis.
    count: u32,
    /// Whether other operations than those on registers are refused.
    is_for_registers: bool,
    /// Whether no entry names its process. All have the process 0 then.
    pub(crate) lacks_processes: bool,
    /// The numbers that processes with names are given, and the other way round.
    named_processes: BTreeMap<String, u64>,
    process_names: BTreeMap<u64, String>,
    rest: Rest,
}

/// What a file has beside the entries of its clients.
#[derive(Clone, Debug, Default)]
struct Rest {
    /// How many entries are the nemesis's.
    faults: usize,
    /// The time of the last of them, if that one ends a fault.
    healed_ns: Option<u64>,
    /// The lines of a log that are no entries.
    other_lines: LeftOut,
    /// The line in which the file is cut off.
    cut_line: Option<u32>,
}

/// A client invokes an operation, or learns how it ended.
#[derive(Clone, Debug)]
pub(crate) struct Entry {
    /// Its place among all entries, from 1. In JSON lines each line counts as one.
    pub(crate) number: u32,
    /// The line in which it ends.
    pub(crate) line: u32,
    pub(crate) content: HistoryLine,
    pub(crate) details: Details,
}

/// Whether a line has an entry of its own, and does not only continue one.
fn begins_entry(line: &str) -> bool {
    let has =
        |kind: &&str| line.contains(&format!(":{kind}")) || line.contains(&format!("\"{kind}\""));
    has(&"invoke")
        || line.trim_start().starts_with(['{', '#']) && ["ok", "fail", "info"].iter().any(has)
}

/// Whether a value is a list of steps such as `[:r :x 1]`.
pub(crate) fn is_transaction(value: &Value) -> bool {
    plain(&value[0][0]).is_string()
}

/// Whether a text begins as a history in one of the formats does.
pub(crate) fn is_history(text: &str) -> bool {
    HistoryFormat::of(text).is_some()
}

impl HistoryFormat {
    /// Whether Jepsen wrote it.
    #[must_use]
    pub fn is_from_jepsen(self) -> bool {
        matches!(self, Self::Edn | Self::JepsenLog)
    }

    fn of(text: &str) -> Option<Self> {
        let start = text.trim_start();
        let in_list = start.strip_prefix('[').map(str::trim_start);
        let first = in_list.unwrap_or(start);
        let in_braces = first.strip_prefix('{').map(str::trim_start);
        let is_tag =
            |rest: &str| rest.starts_with(|next: char| next.is_alphabetic() || next == '_');
        if first.starts_with([';', '('])
            || first.strip_prefix('#').is_some_and(is_tag)
            || in_braces.is_some_and(|fields| fields.starts_with([':', ';']))
        {
            Some(Self::Edn)
        } else if in_braces.is_some() || first.is_empty() || first.starts_with(']') {
            let is_indented = start.lines().next().is_some_and(|line| !line.contains('}'));
            Some(if in_list.is_some() || is_indented { Self::Json } else { Self::JsonLines })
        } else {
            jepsen::is_log(text).then_some(Self::JepsenLog)
        }
    }
}

impl HistoryFile {
    /// Reads the history of registers or of a key-value store, in any of the formats.
    ///
    /// # Errors
    /// What is wrong and in which line.
    pub fn read(text: &str) -> Result<Self, HistoryError> {
        let (file, outcome) = Self::read_until_error(&cleaned(text), true);
        outcome.map(|()| file)
    }

    /// Reads a cleaned text with any operations, and does without a last entry that is cut off.
    pub(crate) fn read_any(text: &str) -> Result<Self, HistoryError> {
        let (mut file, outcome) = Self::read_until_error(text, false);
        if let Err(error) = outcome {
            // A quote that is not closed seems to cut the file off too, but entries follow it.
            let mut later = text.lines().skip(error.line as usize);
            let is_last = !later.any(begins_entry);
            if !error.what.ends_with(CUT_OFF) || !is_last || file.entries.is_empty() {
                return Err(error);
            }
            file.rest.cut_line = Some(error.line);
        }
        Ok(file)
    }

    fn read_until_error(text: &str, is_for_registers: bool) -> (Self, Result<(), HistoryError>) {
        let known = HistoryFormat::of(text);
        let format = known.unwrap_or(HistoryFormat::JsonLines);
        let mut file = Self {
            format,
            entries: Vec::new(),
            count: 0,
            is_for_registers,
            lacks_processes: false,
            named_processes: BTreeMap::new(),
            process_names: BTreeMap::new(),
            rest: Rest::default(),
        };
        let mut outcome = match format {
            HistoryFormat::JsonLines => json::read_lines(&mended_json(text), &mut file),
            HistoryFormat::Json => json::read_objects(&mended_json(text), &mut file),
            HistoryFormat::Edn => jepsen::read_edn(text, &mut file),
            HistoryFormat::JepsenLog => jepsen::read_log(text, &mut file),
        };
        if let (Err(error), None) = (&mut outcome, known) {
            error.what.push_str("; a history is JSON, EDN or a log of Jepsen");
        }
        if format.is_from_jepsen() && !file.lacks_processes {
            jepsen::take_values_from_completions(&mut file.entries);
        }
        (file, outcome)
    }

    /// The entries of its clients, as they are written.
    pub(crate) fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// Whether its end is missing.
    pub(crate) fn is_cut_off(&self) -> bool {
        self.rest.cut_line.is_some()
    }

    /// A sentence about each part of the file that is not among its entries.
    pub(crate) fn remarks(&self) -> impl Iterator<Item = String> {
        let Rest { faults, other_lines, cut_line, .. } = self.rest;
        let cut = cut_line.map(|line| {
            format!(
                "The file is cut off in line {line}, perhaps because it was still being written. \
                 Only the whole entries before that are drawn and checked."
            )
        });
        let faults = (faults > 0).then(|| {
            let count = counted(faults, "line");
            format!(
                "What the nemesis does ({count}) is left out, because a history has no servers on \
                 which to draw its faults."
            )
        });
        [cut, faults, other_lines.remark("there is no operation")].into_iter().flatten()
    }

    /// From which time on there is no fault, if the file shows that the faults have ended.
    pub(crate) fn faultless_from_ns(&self) -> Option<u64> {
        if self.rest.faults == 0 { Some(0) } else { self.rest.healed_ns }
    }

    /// How the file is written.
    #[must_use]
    pub fn format(&self) -> HistoryFormat {
        self.format
    }

    /// Whether it has entries, and none of them is a client's.
    #[must_use]
    pub fn has_only_nemesis(&self) -> bool {
        self.entries.is_empty() && self.count > 0 && self.format != HistoryFormat::JsonLines
    }

    /// Whether a `cas` failed without an error, so that [`FailedCas`] matters.
    #[must_use]
    pub(crate) fn has_failed_cas(&self) -> bool {
        completions(&self.entries).into_iter().any(|(call, end)| {
            let is_mismatch = self.entries[end].details.is_mismatch;
            let (call, end) = (&self.entries[call].content, &self.entries[end].content);
            call.function == Some(OpFunction::Cas)
                && end.kind == LineKind::Fail
                && end.error.is_none()
                && !is_mismatch
        })
    }

    /// Whether the entry with this number says that a read returned `null`.
    #[must_use]
    pub(crate) fn reads_null_at(&self, number: u32, meaning: &Interpretation) -> bool {
        completions(&self.entries).into_iter().any(|(call, end)| {
            let (call, end) = (&self.entries[call].content, &self.entries[end]);
            let is_null = |value: &Value| match meaning.pairs_have_keys {
                true => value[1].is_null(),
                false => value.is_null(),
            };
            end.number == number
                && call.function == Some(OpFunction::Read)
                && end.content.value.as_ref().is_some_and(is_null)
        })
    }

    /// What speaks for values that are pairs `[key value]`.
    #[must_use]
    pub(crate) fn pair_evidence(&self) -> PairEvidence {
        pairs::evidence(&self.entries)
    }

    /// The meaning that the file has unless the user chooses another.
    #[must_use]
    pub fn interpretation(&self, model: Model) -> Interpretation {
        let failed_cas =
            if self.format.is_from_jepsen() { FailedCas::Nothing } else { FailedCas::Mismatch };
        let pairs_have_keys = match self.pair_evidence() {
            PairEvidence::None => false,
            // In this model every operation needs a key.
            PairEvidence::Weak | PairEvidence::Ambiguous => model == Model::KeyValue,
            PairEvidence::Strong => true,
        };
        Interpretation { model, failed_cas, pairs_have_keys, initial: None }
    }

    /// The history that the file has under an interpretation. Its lines are the file's entries.
    ///
    /// # Errors
    /// What is wrong and in which line of the file.
    pub fn history(&self, meaning: &Interpretation) -> Result<History, HistoryError> {
        let mut history = match &meaning.initial {
            Some(value) => History::with_initial(meaning.model, value.clone())?,
            None => History::new(meaning.model),
        };
        for Entry { number, line, content, .. } in self.lines(meaning)? {
            let process = content.process;
            history.skip_to(number - 1);
            history.push_from_line(line, content).map_err(|mut error| {
                if let Some(name) = self.process_names.get(&process) {
                    error.what = error.what.replace(&process.to_string(), name);
                }
                error
            })?;
        }
        history.skip_to(self.count);
        Ok(history)
    }

    /// The entries of its clients under an interpretation.
    pub(crate) fn lines(&self, meaning: &Interpretation) -> Result<Vec<Entry>, HistoryError> {
        let mut entries = self.entries.clone();
        if meaning.pairs_have_keys {
            pairs::split(&mut entries)?;
        }
        for Entry { content, details, .. } in &mut entries {
            let says_nothing = meaning.failed_cas == FailedCas::Nothing && !details.is_mismatch;
            if says_nothing && content.kind == LineKind::Fail {
                // A failure with an error says nothing about the value.
                content.error.get_or_insert(Value::Bool(true));
            }
        }
        Ok(entries)
    }

    /// How many lines the first so many entries take, and whether the next begins in the last.
    #[must_use]
    pub fn lines_of(&self, entries: u32) -> (u32, bool) {
        let next = self.entries.partition_point(|entry| entry.number <= entries);
        match self.entries[..next].last() {
            Some(last) if self.format != HistoryFormat::JsonLines => {
                (last.line, self.entries.get(next).is_some_and(|next| next.line == last.line))
            }
            _ => (entries, false),
        }
    }
}

/// The index of each call that has ended, and that of its end.
fn completions(entries: &[Entry]) -> Vec<(usize, usize)> {
    let mut open = BTreeMap::new();
    let mut found = Vec::new();
    for (index, Entry { content, .. }) in entries.iter().enumerate() {
        if content.kind == LineKind::Invoke {
            open.insert(content.process, index);
        } else if let Some(call) = open.remove(&content.process) {
            found.push((call, index));
        }
    }
    found
}

fn error(line: u32, what: impl Into<String>) -> HistoryError {
    HistoryError { line, column: None, what: what.into() }
}

/// Finds the lines of places in a text, which are asked for in ascending order.
struct LineCounter<'t> {
    text: &'t str,
    offset: usize,
    line: u32,
}

impl<'t> LineCounter<'t> {
    fn new(text: &'t str) -> Self {
        Self { text, offset: 0, line: 1 }
    }

    /// The line in which this rest of the text begins.
    fn line_of(&mut self, rest: &str) -> u32 {
        let offset = (self.text.len() - rest.len()).max(self.offset);
        let breaks = self.text[self.offset..offset].matches('\n').count();
        self.offset = offset;
        self.line = self.line.saturating_add(u32::try_from(breaks).unwrap_or(u32::MAX));
        self.line
    }
}
