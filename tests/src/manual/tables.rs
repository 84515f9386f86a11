//! The tables of a page, and the names in them.

use super::pages::read;
use std::collections::BTreeSet;

/// The cells of a row.
pub(super) type Row = Vec<String>;

/// The tables between a heading and the next one, each without its head.
pub(super) fn tables_under(page: &str, heading: &str) -> Vec<Vec<Row>> {
    let text = read(page);
    let mut lines =
        text.lines().skip_while(|line| heading_of(line).is_none_or(|found| found != heading));
    assert!(lines.next().is_some(), "{page} has no heading “{heading}”");
    tables(lines.take_while(|line| heading_of(line).is_none()))
}

/// The rows of all tables between a heading and the next one.
pub(super) fn rows_under(page: &str, heading: &str) -> Vec<Row> {
    tables_under(page, heading).concat()
}

pub(super) fn tables<'a>(lines: impl Iterator<Item = &'a str>) -> Vec<Vec<Row>> {
    let lines: Vec<&str> = lines.collect();
    let tables = lines.split(|line| !line.starts_with('|')).filter(|lines| !lines.is_empty());
    tables.map(|lines| lines[2..].iter().map(|line| cells(line)).collect()).collect()
}

/// A single `#` may also begin a comment in a block of code.
fn heading_of(line: &str) -> Option<&str> {
    Some(line.strip_prefix("##")?.trim_start_matches('#').trim())
}

fn cells(line: &str) -> Row {
    // `\|` is a bar within a cell.
    let line = line.replace("\\|", "/");
    let inner = line.strip_prefix('|').and_then(|line| line.strip_suffix('|'));
    inner.expect("a row ends with a bar").split('|').map(|cell| cell.trim().to_owned()).collect()
}

/// What a text has between backticks.
pub(super) fn code_in(text: &str) -> impl Iterator<Item = &str> {
    text.split('`').skip(1).step_by(2)
}

/// The names that rows have in their first cells.
pub(super) fn names(rows: &[Row]) -> BTreeSet<String> {
    set(rows.iter().flat_map(|row| code_in(&row[0])))
}

pub(super) fn set<T: AsRef<str>>(names: impl IntoIterator<Item = T>) -> BTreeSet<String> {
    names.into_iter().map(|name| name.as_ref().to_owned()).collect()
}

/// The row that has this name in its first cell.
pub(super) fn row<'a>(rows: &'a [Row], name: &str) -> &'a Row {
    let found = rows.iter().find(|row| code_in(&row[0]).any(|found| found == name));
    found.unwrap_or_else(|| panic!("the manual has no row for {name}"))
}
