//! Histories in JSON.

use super::{HistoryFile, LineCounter, error};
use faultline_check::{HistoryError, HistoryLine};
use serde::de::IgnoredAny;
use serde_json::Deserializer;

/// Reads an object from each line.
pub(super) fn read_lines(text: &str, file: &mut HistoryFile) -> Result<(), HistoryError> {
    (1..)
        .zip(text.lines())
        .try_for_each(|(line, text)| file.push(line, HistoryLine::parse(line, text)?))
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
            return Err(error(lines.line_of(rest), "the list is not closed; is the file cut off?"));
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
    // Not `RawValue`: its feature would put the printing of floats into the page's first load.
    let mut objects = Deserializer::from_str(rest).into_iter::<IgnoredAny>();
    let object = objects.next().ok_or_else(|| error(first_line, "an entry is missing"))?;
    object.map_err(|wrong| {
        let below = u32::try_from(wrong.line().saturating_sub(1)).unwrap_or(u32::MAX);
        let message = wrong.to_string();
        let what = message.rsplit_once(" at line ").map_or(&*message, |(what, _)| what);
        error(first_line.saturating_add(below), what)
    })?;
    let (object, rest) = rest.split_at(objects.byte_offset());
    let content = HistoryLine::parse(first_line, object);
    let content = content.map_err(|wrong| error(first_line, wrong.what))?;
    file.push(lines.line_of(rest), content)?;
    Ok(rest.trim_start())
}
