//! One line of a history as JSON, in the words of Jepsen.

use serde::{Deserialize, Deserializer, Serialize};
use serde_json::Value;

/// One line of a history: a client invokes an operation, or learns how it ended.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct HistoryLine {
    /// The client. It has one operation open at a time.
    pub process: u64,
    /// Whether it invokes an operation or learns how it ended.
    #[serde(rename = "type")]
    pub kind: LineKind,
    /// The operation; the line that ends it need not repeat it.
    #[serde(default, rename = "f", skip_serializing_if = "Option::is_none")]
    pub function: Option<OpFunction>,
    /// The key it works on. A register needs none, and the line that ends an operation need not
    /// repeat it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key: Option<Value>,
    /// What is written, or was read; `[expected, new]` for `cas`.
    #[serde(default, deserialize_with = "present", skip_serializing_if = "Option::is_none")]
    pub value: Option<Value>,
    /// Why the operation failed. It matters for a `cas` alone: see [`LineKind::Fail`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub error: Option<Value>,
}

impl HistoryLine {
    /// Reads the JSON of the line with this number; `None` if it is empty or the nemesis's.
    ///
    /// # Errors
    /// What is wrong and in which column.
    pub fn parse(number: u32, text: &str) -> Result<Option<Self>, HistoryError> {
        parse_line(number, text)
    }
}

/// Whether a client invokes an operation or learns how it ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum LineKind {
    /// The client invokes an operation.
    Invoke,
    /// The operation took effect; a read returned a value.
    Ok,
    /// The operation did not take effect and never will.
    ///
    /// A `cas` can fail for two reasons, which Jepsen's clients tell apart by the error that they
    /// attach. Without an error it compared, and found another value than the expected one. With
    /// an error it was refused before that (by a server that is not the leader, say), and its
    /// failure says nothing about the value.
    Fail,
    /// The client does not know. The operation may take effect at any time after its call, or
    /// never.
    Info,
}

/// An operation on the value of one key.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum OpFunction {
    /// Reads a register.
    Read,
    /// Writes a register.
    Write,
    /// Sets a new value if the present one is the expected one.
    Cas,
    /// Reads a key.
    Get,
    /// Sets a key.
    Put,
    /// Appends to a key.
    Append,
}

impl OpFunction {
    /// Its name in a history.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Read => "read",
            Self::Write => "write",
            Self::Cas => "cas",
            Self::Get => "get",
            Self::Put => "put",
            Self::Append => "append",
        }
    }
}

/// What is wrong with a history, and where.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct HistoryError {
    /// The line, from 1.
    pub line: u32,
    /// The column, from 1, if the line is not the JSON of a [`HistoryLine`].
    pub column: Option<usize>,
    /// What is wrong.
    pub what: String,
}

impl std::fmt::Display for HistoryError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "line {}", self.line)?;
        if let Some(column) = self.column {
            write!(f, ", column {column}")?;
        }
        write!(f, ": {}", self.what)
    }
}

impl std::error::Error for HistoryError {}

/// Reads the line with this number; `None` if it holds no operation of a client: an empty line, or
/// one in which Jepsen's nemesis notes the faults that it causes.
pub(crate) fn parse_line(number: u32, text: &str) -> Result<Option<HistoryLine>, HistoryError> {
    let error = |column, what| HistoryError { line: number, column: Some(column), what };
    let start = text.trim_start();
    if start.is_empty() {
        return Ok(None);
    }
    if start.starts_with('[') {
        // serde would take the elements of a list for the fields.
        let column = text.len() - start.len() + 1;
        return Err(error(column, "this is a list; a line is an object".to_owned()));
    }
    match serde_json::from_str(text) {
        Ok(line) => Ok(Some(line)),
        Err(wrong) => match serde_json::from_str::<Value>(text) {
            Ok(line) if matches!(line["process"].as_str(), Some("nemesis" | ":nemesis")) => {
                Ok(None)
            }
            Ok(line) => Err(error(wrong.column(), what_is_wrong(&line).to_owned())),
            Err(wrong) if wrong.is_eof() => {
                Err(error(wrong.column(), "the JSON stops before its end".to_owned()))
            }
            Err(wrong) => {
                let what = "this is not JSON; check the commas, quotes and brackets there";
                Err(error(wrong.column(), what.to_owned()))
            }
        },
    }
}

/// Why some JSON is no line of a history.
fn what_is_wrong(line: &Value) -> &'static str {
    if !line["process"].is_u64() {
        "“process” must be a whole number from 0"
    } else if LineKind::deserialize(&line["type"]).is_err() {
        "“type” must be invoke, ok, fail or info"
    } else if Option::<OpFunction>::deserialize(&line["f"]).is_err() {
        "“f” must be read, write, cas, get, put or append"
    } else {
        "the line has one of its keys twice"
    }
}

/// From this number on, not every whole number is a 64-bit float.
const EXACT_FLOAT_MAX: f64 = 9_007_199_254_740_992.0;

/// Writes equal numbers alike (1.0 as 1), and refuses those that only look equal once they are
/// rounded to a float.
pub(crate) fn normalize_numbers(value: &mut Value) -> Result<(), String> {
    match value {
        Value::Number(number) if number.is_f64() => {
            let float = number.as_f64().expect("the number was just found to be a float");
            if float.abs() >= EXACT_FLOAT_MAX {
                return Err(format!(
                    "numbers as large as {number} are not told apart; write it as a text"
                ));
            }
            if float.fract() == 0.0 {
                *value = Value::from(whole(float));
            }
            Ok(())
        }
        Value::Array(values) => values.iter_mut().try_for_each(normalize_numbers),
        Value::Object(fields) => fields.values_mut().try_for_each(normalize_numbers),
        Value::Number(_) | Value::Null | Value::Bool(_) | Value::String(_) => Ok(()),
    }
}

#[expect(clippy::cast_possible_truncation, reason = "it is whole and below 2⁵³")]
fn whole(float: f64) -> i64 {
    float as i64
}

/// Tells a `null` from a field that is missing.
fn present<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Value>, D::Error> {
    Value::deserialize(deserializer).map(Some)
}
