//! Histories: what clients invoked and what they were told, sorted by keys.

use crate::history_line::{
    HistoryError, HistoryLine, LineKind, OpFunction, normalize_numbers, parse_line,
};
use crate::operation::{Completion, Invocation, Operation};
use crate::value_interner::{ValueId, ValueInterner};
use serde_json::Value;
use std::collections::BTreeMap;

/// How many lines a history may have.
pub(crate) const LINES_MAX: u32 = 1_000_000;

/// What kind of data the clients share. Each key has a value of its own.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Model {
    /// A register with `read`, `write` and `cas`; at first it holds `null`.
    Register,
    /// A text with `get`, `put`, `append` and `cas`; at first it is empty. `null` stands for the
    /// empty text too, because many stores answer so for a key that was never written.
    KeyValue,
}

/// A history that can be checked.
#[derive(Clone, Debug)]
pub struct History {
    model: Model,
    /// What each key holds at first, if not what the model says.
    initial: Option<Value>,
    lines: u32,
    /// By the keys as they are written in JSON.
    pub(crate) by_key: BTreeMap<String, KeyHistory>,
    /// By processes.
    open: BTreeMap<u64, OpenCall>,
}

/// The history of one key.
#[derive(Clone, Debug)]
pub(crate) struct KeyHistory {
    /// In the order of their calls.
    pub(crate) operations: Vec<Operation>,
    pub(crate) values: ValueInterner,
    pub(crate) initial: ValueId,
    pub(crate) has_appends: bool,
    /// Whether something is put that is not a text.
    has_non_text: bool,
}

/// The operation that a process has open.
#[derive(Clone, Debug)]
struct OpenCall {
    key: String,
    function: OpFunction,
    line: u32,
    /// Its index in [`KeyHistory::operations`].
    index: usize,
}

impl History {
    /// How many lines a history may have.
    pub const LINES_MAX: u32 = LINES_MAX;

    /// A history without a line.
    #[must_use]
    pub fn new(model: Model) -> Self {
        Self { model, initial: None, lines: 0, by_key: BTreeMap::new(), open: BTreeMap::new() }
    }

    /// A history without a line, in which each key holds this value at first.
    ///
    /// # Errors
    /// What is wrong with the value, as an error in line 0.
    pub fn with_initial(model: Model, mut initial: Value) -> Result<Self, HistoryError> {
        let error = |what: String| HistoryError { line: 0, column: None, what };
        normalize_numbers(&mut initial).map_err(error)?;
        Ok(Self { initial: Some(initial), ..Self::new(model) })
    }

    /// Reads a history with a JSON object in each line. Empty lines are skipped, and so are those
    /// in which Jepsen's nemesis notes the faults that it causes.
    ///
    /// # Errors
    /// What is wrong and in which line.
    pub fn read(model: Model, text: &str) -> Result<Self, HistoryError> {
        let mut history = Self::new(model);
        for (number, text) in (1..).zip(text.lines()) {
            match parse_line(number, text)? {
                Some(line) => history.push(line)?,
                None => history.lines = number,
            }
        }
        Ok(history)
    }

    /// Adds a line.
    ///
    /// # Errors
    /// What is wrong with the line. The history is unchanged then.
    pub fn push(&mut self, line: HistoryLine) -> Result<(), HistoryError> {
        self.push_from_line(self.lines.saturating_add(1), line)
    }

    /// Adds empty lines until it has so many.
    pub fn skip_to(&mut self, lines: u32) {
        self.lines = self.lines.max(lines);
    }

    /// Adds a line from a file in which entries share lines or take several. Errors name the line
    /// of the file; a verdict counts the lines of the history.
    ///
    /// # Errors
    /// What is wrong with the line. The history is unchanged then.
    pub fn push_from_line(
        &mut self,
        file_line: u32,
        mut line: HistoryLine,
    ) -> Result<(), HistoryError> {
        let number = self.lines.saturating_add(1);
        let error = |what: String| HistoryError { line: file_line, column: None, what };
        for value in [&mut line.key, &mut line.value].into_iter().flatten() {
            normalize_numbers(value).map_err(error)?;
        }
        if number > LINES_MAX {
            return Err(error(format!("a history has at most {LINES_MAX} lines")));
        }
        match line.kind {
            LineKind::Invoke => self.begin(number, file_line, line).map_err(error)?,
            LineKind::Ok | LineKind::Fail | LineKind::Info => {
                self.end(number, &line).map_err(error)?;
            }
        }
        self.lines = number;
        Ok(())
    }

    /// How many lines it has.
    #[must_use]
    pub fn lines(&self) -> u32 {
        self.lines
    }

    /// How many operations it has.
    #[must_use]
    pub fn operations(&self) -> usize {
        self.by_key.values().map(|part| part.operations.len()).sum()
    }

    fn begin(&mut self, number: u32, file_line: u32, line: HistoryLine) -> Result<(), String> {
        let process = line.process;
        if let Some(OpenCall { function, line, .. }) = self.open.get(&process) {
            let name = function.name();
            return Err(format!(
                "process {process} calls while its {name} of line {line} is still open"
            ));
        }
        let function = line.function.ok_or("“f” is missing: which operation is it?")?;
        self.check_model(function)?;
        let key = match line.key {
            Some(key) => key.to_string(),
            None if self.model == Model::Register => String::new(),
            None => return Err(format!("“key” is missing: what to {}?", function.name())),
        };
        let model = self.model;
        let is_new = !self.by_key.contains_key(&key);
        let new_key = || KeyHistory::new(model, self.initial.as_ref());
        let part = self.by_key.entry(key.clone()).or_insert_with(new_key);
        let call = match part.read_call(function, line.value.as_ref(), model) {
            Ok(call) => call,
            Err(what) => {
                if is_new {
                    self.by_key.remove(&key);
                }
                return Err(what);
            }
        };
        part.operations.push(Operation { call, called: number, completion: None });
        let index = part.operations.len() - 1;
        self.open.insert(process, OpenCall { key, function, line: file_line, index });
        Ok(())
    }

    fn check_model(&self, function: OpFunction) -> Result<(), String> {
        let known: &[OpFunction] = match self.model {
            Model::Register => &[OpFunction::Read, OpFunction::Write, OpFunction::Cas],
            Model::KeyValue => {
                &[OpFunction::Get, OpFunction::Put, OpFunction::Append, OpFunction::Cas]
            }
        };
        if known.contains(&function) {
            return Ok(());
        }
        let names: Vec<&str> = known.iter().map(|function| function.name()).collect();
        let (model, names) = (self.model.name(), names.join(", "));
        Err(format!("“{}” is no operation of the model {model}: {names}", function.name()))
    }

    fn end(&mut self, number: u32, line: &HistoryLine) -> Result<(), String> {
        let process = line.process;
        let Some(open) = self.open.get(&process) else {
            return Err(format!("process {process} is answered but has no operation open"));
        };
        let (name, called) = (open.function.name(), open.line);
        if line.function.is_some_and(|function| function != open.function) {
            return Err(format!("process {process} has a {name} open, called in line {called}"));
        }
        if let Some(key) = line.key.as_ref().map(Value::to_string)
            && key != open.key
        {
            return Err(format!(
                "process {process} is answered for the key {key}, but its {name} of line {called} \
                 has {}",
                if open.key.is_empty() { "no key" } else { &open.key }
            ));
        }
        let part = self.by_key.get_mut(&open.key).expect("the call of the operation made it");
        let completion = match (line.kind, open.function) {
            (LineKind::Ok, OpFunction::Read | OpFunction::Get) => {
                let read = "“value” is missing: what was read? (null is a value too)";
                let value = line.value.as_ref().ok_or(read)?;
                Some(Completion::Found(part.value(value, self.model)))
            }
            (LineKind::Ok, _) => Some(Completion::Done),
            (LineKind::Fail, OpFunction::Cas) if line.error.is_none() => Some(Completion::Mismatch),
            (LineKind::Fail, _) => Some(Completion::NoEffect),
            (LineKind::Invoke | LineKind::Info, _) => None,
        };
        part.operations[open.index].completion = completion.map(|completion| (number, completion));
        self.open.remove(&process);
        Ok(())
    }
}

impl KeyHistory {
    fn new(model: Model, first: Option<&Value>) -> Self {
        let mut values = ValueInterner::default();
        let initial = match model {
            Model::Register => values.opaque("null"),
            Model::KeyValue => values.text(""),
        };
        let operations = Vec::new();
        let mut part =
            Self { operations, values, initial, has_appends: false, has_non_text: false };
        if let Some(first) = first {
            part.initial = part.written_value(first, model).expect("nothing is appended yet");
        }
        part
    }

    fn value(&mut self, value: &Value, model: Model) -> ValueId {
        match (model, value) {
            (Model::KeyValue, Value::String(text)) => self.values.text(text),
            (Model::KeyValue, Value::Null) => self.values.text(""),
            _ => self.values.opaque(&value.to_string()),
        }
    }

    /// A value that is written. It must be a text if something is appended to the key.
    fn written_value(&mut self, value: &Value, model: Model) -> Result<ValueId, String> {
        let is_text = matches!(value, Value::String(_) | Value::Null);
        let is_other = model == Model::KeyValue && !is_text;
        if is_other && self.has_appends {
            return Err(format!("a key that is appended to holds text, and {value} is none"));
        }
        self.has_non_text |= is_other;
        Ok(self.value(value, model))
    }

    fn read_call(
        &mut self,
        function: OpFunction,
        value: Option<&Value>,
        model: Model,
    ) -> Result<Invocation, String> {
        let missing = || format!("“value” is missing: what to {}?", function.name());
        match function {
            OpFunction::Read | OpFunction::Get => Ok(Invocation::Read),
            OpFunction::Write | OpFunction::Put => {
                Ok(Invocation::Write(self.written_value(value.ok_or_else(missing)?, model)?))
            }
            OpFunction::Cas => match value.ok_or_else(missing)?.as_array().map(Vec::as_slice) {
                Some([expected, new]) => Ok(Invocation::CompareAndSet(
                    self.value(expected, model),
                    self.written_value(new, model)?,
                )),
                _ => Err("the value of a cas is [expected, new]".into()),
            },
            OpFunction::Append => {
                let piece = value.ok_or_else(missing)?.as_str();
                let piece = piece.ok_or("the value of an append is a text")?;
                if self.has_non_text {
                    return Err("this key holds something else than text".into());
                }
                self.has_appends = true;
                Ok(Invocation::Append(self.values.piece(piece)))
            }
        }
    }
}

impl Model {
    /// Its name in the command line.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Register => "register",
            Self::KeyValue => "kv",
        }
    }
}
