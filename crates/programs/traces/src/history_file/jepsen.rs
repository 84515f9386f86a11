//! Histories as Jepsen writes them: `history.edn`, `history.txt` and the lines of its log.

use super::edn_forms::Forms;
use super::written::{Details, Written, plain_name};
use super::{Entry, HistoryFile, LineCounter, completions, edn_value, error, is_transaction};
use faultline_check::{HistoryError, OpFunction};
use faultline_foreign::excerpt;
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
    node: Option<&'t str>,
    reply: Option<&'t str>,
    offsets: Option<&'t str>,
    is_final: Option<&'t str>,
    rewinds: Option<&'t str>,
}

/// Reads maps or records: one after the other, or in one list or vector.
pub(super) fn read_edn(text: &str, file: &mut HistoryFile) -> Result<(), HistoryError> {
    let (mut forms, mut lines) = (Forms { rest: text }, LineCounter::new(text));
    let list = forms.has_form().and_then(|_| forms.enter(&["[", "("]));
    let list = list.map_err(|what| error(lines.line_of(forms.rest), what))?;
    while forms.has_form().map_err(|what| error(lines.line_of(forms.rest), what))? {
        let first_line = lines.line_of(forms.rest);
        let fields = read_map(&mut forms).map_err(|what| error(first_line, what))?;
        let written = fields.written().map_err(|what| error(first_line, what))?;
        file.push([first_line, lines.line_of(forms.rest)], written)?;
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
            return Err(format!("“{}” has no value", excerpt(name)));
        };
        let field = match name {
            ":process" => &mut fields.process,
            ":type" => &mut fields.kind,
            ":f" => &mut fields.function,
            ":key" => &mut fields.key,
            ":value" => &mut fields.value,
            ":error" => &mut fields.error,
            ":time" => &mut fields.time,
            ":node" => &mut fields.node,
            ":reply" => &mut fields.reply,
            ":offsets" => &mut fields.offsets,
            ":final?" => &mut fields.is_final,
            ":seek-to-beginning?" => &mut fields.rewinds,
            _ => continue,
        };
        let decides = matches!(name, ":process" | ":type" | ":f" | ":key" | ":value" | ":error");
        if field.replace(value).is_some() && decides {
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
            if !text.trim().is_empty() {
                file.rest.other_lines.add(line as usize);
            }
            continue;
        };
        if let Some(line) = second_test {
            return Err(error(line, "a second test begins here; check each test's log alone"));
        }
        let written = fields.add_logged_value(rest).and_then(|()| fields.written());
        file.push([line; 2], written.map_err(|what| error(line, what))?)?;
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
        if self.process == Some(":nemesis") {
            return Ok(());
        }
        if self.kind == Some(":info") {
            self.value = forms.form().ok().flatten();
            return Ok(());
        }
        if self.kind == Some(":fail") {
            // Early versions of Jepsen log the error in the place of the value.
            if rest.trim_start().starts_with(['[', '(']) {
                self.value = forms.form().ok().flatten();
            }
            let error = if self.value.is_some() { forms.rest } else { rest };
            self.error = Some(error.trim()).filter(|error| !error.is_empty());
            return Ok(());
        }
        self.value = forms.form()?;
        Ok(())
    }

    /// The value of an operation that has not succeeded. If its invocation is missing, nothing else
    /// says what it tried to do. Tests of registers put errors here, so their values are ignored.
    fn attempted_value(&self, function: &str) -> Option<Value> {
        let value = || edn_value::read(self.value?).ok();
        match function {
            "txn" | "add" | "broadcast" | "send" | "poll" => value(),
            "" => value().filter(is_transaction),
            _ => None,
        }
    }

    fn written(&self) -> Result<Written, String> {
        let given = |form: Option<&'t str>| form.filter(|form| *form != "nil");
        let read = |name: &str, form: Option<&str>| {
            let value = form.map(edn_value::read).transpose();
            value.map_err(|what| format!("the {name} cannot be read: {what}"))
        };
        let function = given(self.function).map(plain_name).unwrap_or_default();
        let kind = self.kind.map(plain_name).unwrap_or_default();
        let is_of_client = self.process.is_none_or(|name| plain_name(name) != "nemesis");
        let value = self.value.filter(|_| is_of_client && matches!(&*kind, "invoke" | "ok"));
        let value = match (read("value", value), value) {
            // An id may be a number of any size, and is only compared.
            (Err(_), Some(id)) if function == "generate" => Some(id.into()),
            (_, None) if is_of_client => self.attempted_value(&function),
            (value, _) => value?,
        };
        let says = |name: &str| self.reply.is_some_and(|reply| reply.starts_with(name));
        let details = Details {
            function,
            time_ns: self.time.and_then(|time| time.parse().ok()),
            error: given(self.error).map(excerpt),
            client: None,
            node: given(self.node).map(|name| excerpt(name.trim_matches(['"', ':']))),
            is_final: self.is_final == Some("true"),
            is_mismatch: says("[:precondition-failed") || says("[:key-does-not-exist"),
            offsets: read("offsets", self.offsets).ok().flatten().map(Box::new),
            rewinds: self.rewinds == Some("true"),
        };
        let key = read("key", self.key.filter(|_| is_of_client))?;
        let [process, kind] = [self.process, self.kind].map(|form| form.map(str::to_owned));
        Ok(Written { process, kind, key, value, details })
    }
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
