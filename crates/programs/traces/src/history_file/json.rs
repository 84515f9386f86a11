//! Histories in JSON.

use super::written::{Details, Written, plain_name};
use super::{HistoryFile, LineCounter, error};
use crate::text::{CUT_OFF, is_comment, json_problem};
use faultline_check::HistoryError;
use serde::de::IgnoredAny;
use serde::{Deserialize, Deserializer as AnyDeserializer};
use serde_json::{Deserializer, Value};

/// The fields of an entry. They take any value, so that the messages about them are ours.
#[derive(Deserialize, Default)]
#[serde(default)]
struct Fields {
    process: Value,
    #[serde(rename = "type")]
    kind: Value,
    f: Value,
    key: Option<Value>,
    #[serde(deserialize_with = "present")]
    value: Option<Value>,
    error: Value,
    time: Value,
    time_us: Value,
    client: Value,
    node: Value,
    #[serde(rename = "final", alias = "final?")]
    is_final: Value,
    #[serde(rename = "seek-to-beginning?")]
    rewinds: Value,
}

/// Reads an object from each line.
pub(super) fn read_lines(text: &str, file: &mut HistoryFile) -> Result<(), HistoryError> {
    for (line, text) in (1..).zip(text.lines()) {
        // A comma remains if the lines were copied from a list.
        let text = text.trim_end().trim_end_matches(',');
        match text.is_empty() || is_comment(text) {
            true => file.count += 1,
            false => file.push([line; 2], entry(line, text)?)?,
        }
    }
    Ok(())
}

/// Reads objects wherever their lines end: those of one list, or one after the other.
pub(super) fn read_objects(text: &str, file: &mut HistoryFile) -> Result<(), HistoryError> {
    let mut lines = LineCounter::new(text);
    let Some(list) = text.trim_start().strip_prefix('[') else {
        let mut rest = text.trim_start();
        while !rest.is_empty() {
            rest = read_object(rest, &mut lines, file)?;
        }
        return Ok(());
    };
    let mut rest = list.trim_start();
    while !rest.starts_with(']') {
        if rest.is_empty() {
            return Err(error(lines.line_of(rest), format!("the list is not closed; {CUT_OFF}")));
        }
        rest = read_object(rest, &mut lines, file)?;
        match rest.strip_prefix(',') {
            Some(next) => rest = next.trim_start(),
            None if rest.is_empty() || rest.starts_with(']') => {}
            None => return Err(error(lines.line_of(rest), "a comma is missing between entries")),
        }
    }
    match rest[1..].trim_start() {
        "" => Ok(()),
        more => Err(error(lines.line_of(more), "something follows the list of the history")),
    }
}

/// Reads the object at the beginning of `rest`, and returns the text from the next one on.
fn read_object<'t>(
    rest: &'t str,
    lines: &mut LineCounter<'_>,
    file: &mut HistoryFile,
) -> Result<&'t str, HistoryError> {
    let first_line = lines.line_of(rest);
    let mut objects = Deserializer::from_str(rest).into_iter::<IgnoredAny>();
    let object = objects.next().ok_or_else(|| error(first_line, "an entry is missing"))?;
    object.map_err(|wrong| {
        let below = u32::try_from(wrong.line().saturating_sub(1)).unwrap_or(u32::MAX);
        let below = if wrong.is_eof() { 0 } else { below };
        error(first_line.saturating_add(below), json_problem(rest, &wrong))
    })?;
    let (object, rest) = rest.split_at(objects.byte_offset());
    let written = entry(first_line, object).map_err(|wrong| error(first_line, wrong.what))?;
    file.push([first_line, lines.line_of(rest)], written)?;
    Ok(rest.trim_start())
}

fn entry(line: u32, text: &str) -> Result<Written, HistoryError> {
    let wrong_at = |column, what: String| HistoryError { line, column: Some(column), what };
    let start = text.trim_start();
    if !start.starts_with('{') {
        let what = if start.starts_with('[') { "this is a list" } else { "this is not an entry" };
        let example = r#"{"process":0,"type":"invoke","f":"read"}"#;
        let column = text.len() - start.len() + 1;
        return Err(wrong_at(column, format!("{what}; an entry is an object such as {example}")));
    }
    let fields: Fields = serde_json::from_str(text).map_err(|wrong| match wrong.is_data() {
        true => wrong_at(wrong.column(), "the entry has one of its keys twice".to_owned()),
        false => wrong_at(wrong.column(), json_problem(text, &wrong)),
    })?;
    let whole = |time: &Value| time.as_u64().or_else(|| time.as_str()?.parse().ok());
    let own_time_ns = whole(&fields.time_us).and_then(|time| time.checked_mul(1_000));
    // `faultline test` gives the number of its client, as the process if it has no other.
    let client = match own_time_ns.and(fields.client.as_u64().or(fields.process.as_u64())) {
        Some(number) if fields.node.is_string() => Some(format!("c{number}")),
        _ => None,
    };
    let details = Details {
        function: as_text(fields.f).as_deref().map(plain_name).unwrap_or_default(),
        time_ns: own_time_ns.or(whole(&fields.time)),
        error: as_text(fields.error),
        client,
        node: fields.node.as_str().map(str::to_owned),
        is_final: fields.is_final == true,
        rewinds: fields.rewinds == true,
        ..Details::default()
    };
    let (process, kind) = (as_text(fields.process), as_text(fields.kind));
    Ok(Written { process, kind, key: fields.key, value: fields.value, details })
}

fn as_text(value: Value) -> Option<String> {
    match value {
        Value::Null => None,
        Value::String(text) => Some(text),
        other => Some(other.to_string()),
    }
}

/// Tells a `null` from a field that is missing.
fn present<'de, D: AnyDeserializer<'de>>(deserializer: D) -> Result<Option<Value>, D::Error> {
    Value::deserialize(deserializer).map(Some)
}
