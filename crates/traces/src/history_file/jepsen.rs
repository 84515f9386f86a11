//! Histories as Jepsen writes them: `history.edn`, `history.txt` and the lines of its log.

use super::edn_forms::Forms;
use super::{Entry, HistoryFile, LineCounter, completions, edn_value, error};
use faultline_check::{HistoryError, HistoryLine, LineKind, OpFunction};
use serde::de::DeserializeOwned;
use serde_json::Value;

/// What Jepsen logs when the clients of a test begin.
const TEST_BEGINS: &str = "Relative time begins now";

/// The fields of an entry that a verdict needs, as they are written.
#[derive(Default)]
struct Fields<'t> {
    process: Option<&'t str>,
    kind: Option<&'t str>,
    function: Option<&'t str>,
    key: Option<&'t str>,
    value: Option<&'t str>,
    error: Option<&'t str>,
    time: Option<&'t str>,
}

/// Reads maps or records: one after the other, or in one list or vector.
pub(super) fn read_edn(text: &str, file: &mut HistoryFile) -> Result<(), HistoryError> {
    let (mut forms, mut lines) = (Forms { rest: text }, LineCounter::new(text));
    let list = forms.has_form().and_then(|_| forms.enter(&["[", "("]));
    let list = list.map_err(|what| error(lines.line_of(forms.rest), what))?;
    while forms.has_form().map_err(|what| error(lines.line_of(forms.rest), what))? {
        let first_line = lines.line_of(forms.rest);
        let fields = read_map(&mut forms).map_err(|what| error(first_line, what))?;
        let content = fields.content().map_err(|what| error(first_line, what))?;
        file.push(lines.line_of(forms.rest), content)?;
        if let Some(entry) = file.entries.last_mut().filter(|entry| entry.number == file.count) {
            entry.time_ns = fields.time.and_then(|time| time.parse().ok());
        }
    }
    let closed = list.map_or(Ok(()), |closing| forms.leave(closing));
    closed
        .and_then(|()| forms.has_form())
        .map_err(|what| error(lines.line_of(forms.rest), what))?;
    match forms.rest.is_empty() {
        true => Ok(()),
        false => Err(error(lines.line_of(forms.rest), "something follows the end of the history")),
    }
}

fn read_map<'t>(forms: &mut Forms<'t>) -> Result<Fields<'t>, String> {
    let closing = forms.enter(&["{"])?;
    let closing =
        closing.ok_or("an entry is a map such as {:process 0, :type :invoke, :f :read}")?;
    let mut fields = Fields::default();
    while let Some(name) = forms.form()? {
        let Some(value) = forms.form()? else {
            forms.leave(closing)?;
            return Err(format!("“{name}” has no value"));
        };
        let field = match name {
            ":process" => &mut fields.process,
            ":type" => &mut fields.kind,
            ":f" => &mut fields.function,
            ":key" => &mut fields.key,
            ":value" => &mut fields.value,
            ":error" => &mut fields.error,
            ":time" => {
                fields.time = Some(value);
                continue;
            }
            _ => continue,
        };
        if field.replace(value).is_some() {
            return Err(format!("the entry has “{name}” twice"));
        }
    }
    forms.leave(closing)?;
    Ok(fields)
}

/// Whether a text has an entry as Jepsen logs it.
pub(super) fn is_log(text: &str) -> bool {
    text.lines().any(|line| logged_fields(line).is_some())
}

/// Reads the entries of a log, and skips its other lines.
pub(super) fn read_log(text: &str, file: &mut HistoryFile) -> Result<(), HistoryError> {
    let mut second_test = None;
    for (line, text) in (1..).zip(text.lines()) {
        let Some((mut fields, rest)) = logged_fields(text) else {
            if text.contains(TEST_BEGINS) && !file.entries.is_empty() {
                second_test.get_or_insert(line);
            }
            continue;
        };
        if let Some(line) = second_test {
            return Err(error(line, "a second test begins here; check each test's log alone"));
        }
        let content = fields.add_logged_value(rest).and_then(|()| fields.content());
        file.push(line, content.map_err(|what| error(line, what))?)?;
    }
    Ok(())
}

/// Finds `3 :invoke :cas` in a line, after the logger's prefix, and the rest of the line.
fn logged_fields(line: &str) -> Option<(Fields<'_>, &str)> {
    let (mut process, mut rest) = first_word(line);
    while !rest.is_empty() {
        let (kind, after_kind) = first_word(rest);
        let (function, after_function) = first_word(after_kind);
        if matches!(kind, ":invoke" | ":ok" | ":fail" | ":info")
            && (process == ":nemesis" || process.parse::<u64>().is_ok())
            && (function.is_empty() || function.starts_with(':'))
        {
            let [process, kind, function] = [process, kind, function].map(Some);
            return Some((Fields { process, kind, function, ..Fields::default() }, after_function));
        }
        (process, rest) = (kind, after_kind);
    }
    None
}

fn first_word(text: &str) -> (&str, &str) {
    let text = text.trim_start();
    text.split_once(char::is_whitespace).unwrap_or((text, ""))
}

impl<'t> Fields<'t> {
    /// Takes the value and the error from the rest of a line of a log.
    fn add_logged_value(&mut self, rest: &'t str) -> Result<(), String> {
        let mut forms = Forms { rest };
        if self.process == Some(":nemesis") || self.kind == Some(":info") {
            return Ok(());
        }
        if self.kind == Some(":fail") {
            // Early versions of Jepsen log the error in the place of the value.
            let has_value = rest.trim_start().starts_with(['[', '(']) && forms.form().is_ok();
            let error = if has_value { forms.rest } else { rest };
            self.error = Some(error.trim()).filter(|error| !error.is_empty());
            return Ok(());
        }
        self.value = forms.form()?;
        Ok(())
    }

    /// The entry; `None` if it is the nemesis's, or a remark of another process that is no client.
    fn content(&self) -> Result<Option<HistoryLine>, String> {
        let process = self.process.ok_or("“:process” is missing")?;
        if matches!(process, ":nemesis" | "\"nemesis\"") {
            return Ok(None);
        }
        let kind = self.kind.ok_or("“:type” is missing")?;
        let kind = named(kind).ok_or_else(|| {
            format!("“{kind}” is none of the types :invoke, :ok, :fail and :info")
        })?;
        if kind == LineKind::Info && process.starts_with(':') {
            return Ok(None);
        }
        let process = process
            .parse()
            .map_err(|_| format!("the process “{process}” is neither a number nor :nemesis"))?;
        let function = self.function.filter(|name| *name != "nil").map(|name| {
            named(name).ok_or_else(|| {
                format!("“{name}” is none of :read, :write, :cas, :get, :put and :append")
            })
        });
        let function = function.transpose()?;
        let read = |name: &str, form: Option<&str>| {
            let value = form.map(edn_value::read).transpose();
            value.map_err(|what| format!("the {name} cannot be read: {what}"))
        };
        let has_value = matches!(kind, LineKind::Invoke | LineKind::Ok);
        Ok(Some(HistoryLine {
            process,
            kind,
            function,
            key: read("key", self.key)?.filter(|key| !key.is_null()),
            value: read("value", self.value.filter(|_| has_value))?,
            // Only whether there is one matters.
            error: self.error.filter(|error| *error != "nil").map(|_| Value::Bool(true)),
        }))
    }
}

/// A type or an operation, from a keyword or a text.
fn named<T: DeserializeOwned>(form: &str) -> Option<T> {
    let name = form.strip_prefix(':').unwrap_or_else(|| form.trim_matches('"'));
    serde_json::from_value(name.into()).ok()
}

/// In Jepsen the `ok` of a write or a `cas` says what was written, and its call may leave that open
/// (`knossos.history/complete`).
pub(super) fn take_values_from_completions(entries: &mut [Entry]) {
    for (call, end) in completions(entries) {
        let written = entries[end].content.value.clone().filter(|value| !value.is_null());
        let call = &mut entries[call].content;
        if written.is_some() && matches!(call.function, Some(OpFunction::Write | OpFunction::Cas)) {
            call.value = written;
        }
    }
}
