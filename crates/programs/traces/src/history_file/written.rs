//! An entry as a file has it, in JSON or in EDN, and what it means.

use super::{Entry, HistoryFile, error};
use faultline_check::{History, HistoryError, HistoryLine, LineKind};
use faultline_foreign::excerpt;
use serde::de::DeserializeOwned;
use serde_json::Value;

/// Processes that have names get numbers from here on.
const FIRST_NAMED_PROCESS: u64 = 1 << 60;
/// How the operations begin with which Jepsen's nemeses end a fault, such as `stop-partition`.
const HEALING: [&str; 3] = ["stop", "heal", "resume"];

/// The fields of an entry. Names may still have the colon of a keyword.
#[derive(Default)]
pub(super) struct Written {
    pub(super) process: Option<String>,
    pub(super) kind: Option<String>,
    pub(super) key: Option<Value>,
    pub(super) value: Option<Value>,
    pub(super) details: Details,
}

/// What an entry says beyond a [`HistoryLine`].
#[derive(Clone, Debug, Default)]
pub(crate) struct Details {
    /// Its `f`, also if that is no operation on a register; empty if it has none.
    pub(crate) function: String,
    pub(crate) time_ns: Option<u64>,
    /// Its error, as it is written.
    pub(crate) error: Option<String>,
    /// The client behind the process, and the node that it asks. `faultline test` writes them.
    pub(crate) client: Option<String>,
    pub(crate) node: Option<String>,
    /// Whether it is one of the reads at the end of a test.
    pub(crate) is_final: bool,
    /// Whether a failed `cas` is known to have found another value.
    pub(crate) is_mismatch: bool,
    /// For a log of Kafka: the offsets from which a poll reads.
    pub(crate) offsets: Option<Box<Value>>,
    /// For a log of Kafka: whether an assignment goes back to the beginning.
    pub(crate) rewinds: bool,
}

/// The name in a keyword or a text, in small letters.
pub(super) fn plain_name(written: &str) -> String {
    written.trim().trim_matches('"').trim_start_matches(':').to_ascii_lowercase()
}

fn named<T: DeserializeOwned>(name: &str) -> Option<T> {
    serde_json::from_value(name.into()).ok()
}

impl HistoryFile {
    /// Adds the entry that stands in these lines.
    pub(super) fn push(&mut self, lines: [u32; 2], written: Written) -> Result<(), HistoryError> {
        let [first_line, line] = lines;
        self.count += 1;
        let Details { function, time_ns, .. } = &written.details;
        let healed_ns = time_ns.filter(|_| HEALING.iter().any(|it| function.starts_with(it)));
        let entry = self.entry(line, written).map_err(|what| error(first_line, what))?;
        match entry {
            Some(_) if self.count > History::LINES_MAX => {
                return Err(error(
                    line,
                    format!("a history has at most {} lines", History::LINES_MAX),
                ));
            }
            Some(entry) => self.entries.push(entry),
            None => {
                self.rest.faults += 1;
                self.rest.healed_ns = healed_ns;
            }
        }
        Ok(())
    }

    /// `None` if it is the nemesis's, or a remark of another process that is no client.
    fn entry(&mut self, line: u32, written: Written) -> Result<Option<Entry>, String> {
        let Written { process, kind, key, value, details } = written;
        if process.as_deref().is_some_and(|name| plain_name(name) == "nemesis") {
            return Ok(None);
        }
        let kind = kind.ok_or("“type” is missing; write invoke, ok, fail or info")?;
        let kind = named(&plain_name(&kind)).ok_or_else(|| {
            format!("“{}” is none of the types invoke, ok, fail and info", excerpt(&kind))
        })?;
        if self.entries.is_empty() {
            self.lacks_processes = process.is_none() && !self.is_for_registers;
        }
        let process = match process {
            Some(name) if !self.lacks_processes => self.process_number(&name, kind)?,
            None if self.lacks_processes => Some(0),
            Some(_) => return Err("this entry has a “process”, but the first one has none".into()),
            None => return Err("“process” is missing; write the number of the client".into()),
        };
        let Some(process) = process else { return Ok(None) };
        let function = named(&details.function);
        if self.is_for_registers && function.is_none() && !details.function.is_empty() {
            return Err(format!(
                "“{}” is none of read, write, cas, get, put and append; faultline import checks \
                 the histories of other workloads",
                excerpt(&details.function)
            ));
        }
        // Only whether there is an error matters.
        let error = details.error.as_ref().map(|_| Value::Bool(true));
        let key = key.filter(|key| !key.is_null());
        let content = HistoryLine { process, kind, function, key, value, error };
        Ok(Some(Entry { number: self.count, line, content, details }))
    }

    /// `None` for a name that only makes remarks.
    fn process_number(&mut self, written: &str, kind: LineKind) -> Result<Option<u64>, String> {
        let name = written.trim().trim_matches('"').trim_start_matches(':');
        if let Ok(number) = name.strip_suffix(".0").unwrap_or(name).parse() {
            return Ok(Some(number));
        }
        if !name.starts_with(char::is_alphabetic) || name == "nil" {
            let name = excerpt(written);
            return Err(format!(
                "the process “{name}” is neither a whole number from 0 nor a name"
            ));
        }
        if kind == LineKind::Info && !self.named_processes.contains_key(name) {
            return Ok(None);
        }
        let next = FIRST_NAMED_PROCESS + self.named_processes.len() as u64;
        let number = *self.named_processes.entry(name.to_owned()).or_insert(next);
        self.process_names.entry(number).or_insert_with(|| excerpt(name));
        Ok(Some(number))
    }

    /// What the file calls a process.
    pub(crate) fn process_name(&self, process: u64) -> String {
        self.process_names.get(&process).cloned().unwrap_or_else(|| process.to_string())
    }
}
