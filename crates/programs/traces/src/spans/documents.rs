//! Finds the documents in a file of spans. A console has other lines between them, and the file of
//! a running collector ends in the middle of one.

use super::javascript;
use crate::text::{CUT_OFF, LeftOut, json_problem};
use serde_json::{Deserializer, Value};

/// What a file has beside its spans.
#[derive(Default)]
pub(super) struct Rest<'t> {
    /// The lines that belong to no document, each with its number.
    pub(super) loose_lines: Vec<(usize, &'t str)>,
    /// The lines of documents that have no span, such as logs and metrics.
    pub(super) other_lines: LeftOut,
    damaged_lines: LeftOut,
    /// The line in which the document begins that the file does not finish.
    unfinished: Option<usize>,
    /// What is wrong with the first document that could not be read, and where.
    pub(super) first_problem: Option<String>,
}

/// What a part of a file is.
enum Piece {
    Spans,
    OtherDocument,
    Damaged,
    /// A line outside all documents.
    Loose,
}

/// Why a document could not be read.
struct Damage {
    /// How many lines after its first the damage is; `None` if the file ends within it.
    lines_below: Option<usize>,
    what: String,
}

impl Rest<'_> {
    pub(super) fn remarks(&self) -> impl Iterator<Item = String> {
        let unfinished = self.unfinished.map(|line| {
            format!(
                "The file is cut off in the record that begins in line {line}, perhaps because it \
                 was still being written. That record is left out."
            )
        });
        let damaged = self.damaged_lines.remark("the record there is damaged");
        [unfinished, damaged, self.other_lines.remark("there is no span")].into_iter().flatten()
    }
}

/// Gives each document to `take`, which says whether it has found spans in it.
pub(super) fn read<'t>(text: &'t str, mut take: impl FnMut(&Value) -> bool) -> Rest<'t> {
    let (mut found, mut rest, mut line) = (Rest::default(), text.trim_end(), 1);
    // How far the last damaged document is indented, until another one begins.
    let mut damaged_indent = None;
    while !rest.is_empty() {
        let start = rest.trim_start_matches([' ', '\t', ',']);
        let indent = rest.len() - start.len();
        let is_inside_damage = damaged_indent.is_some_and(|damaged| indent > damaged);
        let (length, piece) = if begins_document(start) && !is_inside_damage {
            damaged_indent = None;
            match document(start) {
                Ok((value, length)) if take(&value) => (indent + length, Piece::Spans),
                Ok((_, length)) => (indent + length, Piece::OtherDocument),
                Err(Damage { lines_below, what }) => {
                    let last = || rest.trim_end().matches('\n').count();
                    let at = line + lines_below.unwrap_or_else(last);
                    found.first_problem.get_or_insert_with(|| format!("line {at}: {what}"));
                    let Some(below) = lines_below else {
                        found.unfinished = Some(line);
                        break;
                    };
                    // The line of the damage may begin the next document, after one that is cut.
                    damaged_indent = Some(indent);
                    let lines = rest.split_inclusive('\n').take(below.max(1));
                    (lines.map(str::len).sum(), Piece::Damaged)
                }
            }
        } else if is_inside_damage || (damaged_indent.is_some() && start.starts_with(['}', ']'])) {
            (line_length(rest), Piece::Damaged)
        } else {
            let length = line_length(rest);
            let has_spans = after_prefix(&rest[..length]).is_some_and(|it| take(&it));
            (length, if has_spans { Piece::Spans } else { Piece::Loose })
        };
        let (read, after) = rest.split_at(length);
        let lines = (line..).zip(read.lines());
        match piece {
            Piece::Spans => {}
            Piece::OtherDocument => lines.for_each(|(number, _)| found.other_lines.add(number)),
            Piece::Damaged => lines.for_each(|(number, _)| found.damaged_lines.add(number)),
            Piece::Loose => found.loose_lines.extend(lines),
        }
        (rest, line) = (after, line + read.matches('\n').count());
    }
    found
}

fn line_length(text: &str) -> usize {
    text.find('\n').map_or(text.len(), |end| end + 1)
}

/// Whether a text begins with an object, or with a list of objects or of such lists.
fn begins_document(text: &str) -> bool {
    let in_list = |text| str::strip_prefix(text, '[').map_or(text, str::trim_start);
    let inside = in_list(in_list(text)).strip_prefix('{').map(str::trim_start);
    // Ruby prints a map with an arrow after each key.
    let is_of_ruby = |it: &str| {
        let after_key = it.strip_prefix('"').and_then(|key| key.split_once('"'));
        after_key.is_some_and(|(_, rest)| rest.trim_start().starts_with("=>"))
    };
    inside.is_some_and(|it| it.is_empty() || (it.starts_with(['"', '\'', '“']) && !is_of_ruby(it)))
        || javascript::begins(text)
}

/// The document at the beginning of a text, and its length.
fn document(text: &str) -> Result<(Value, usize), Damage> {
    if javascript::begins(text) {
        return match javascript::read(text) {
            (Some(value), length) => Ok((value, length)),
            (None, length) if !text[length..].trim_end().contains('\n') => {
                let what = format!("an object stops before its end; {CUT_OFF}");
                Err(Damage { lines_below: None, what })
            }
            (None, length) => Err(Damage {
                lines_below: Some(text[..length].matches('\n').count()),
                what: "an object is damaged; check its commas, quotes and brackets".to_owned(),
            }),
        };
    }
    let mut values = Deserializer::from_str(text).into_iter::<Value>();
    match values.next().unwrap_or(Ok(Value::Null)) {
        Ok(value) => Ok((value, values.byte_offset())),
        Err(error) => {
            // The parser counts a line end within quotes to the next line.
            let below = error.line().saturating_sub(1 + usize::from(error.column() == 0));
            let mut after = text.lines().skip(below + 1);
            let is_cut_text = error.column() == 0 && after.all(|line| line.trim().is_empty());
            let lines_below = (!error.is_eof() && !is_cut_text).then_some(below);
            Err(Damage { lines_below, what: json_problem(text, &error) })
        }
    }
}

/// The object with which a line ends, after what a logger has put before it.
fn after_prefix(line: &str) -> Option<Value> {
    serde_json::from_str(&line[line.find("{\"")?..]).ok()
}
