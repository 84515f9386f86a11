//! Finds the table in a roster, and what its columns mean, however a spreadsheet has saved it.

use super::headings::{Column, columns_of};
use super::submitter::is_anonymous;
use csv_core::{ReadFieldResult, ReaderBuilder};
use encoding_rs::{WINDOWS_1250, WINDOWS_1252, WINDOWS_1254};
use faultline_scenario::{Error, decode_text, likely_encoding};
use std::collections::BTreeSet;

/// How many rows may come before the one that names the columns.
const TITLE_ROWS_MAX: usize = 20;
/// How many columns are read. In an exported gradebook the rest are marks.
const ROSTER_COLUMNS_MAX: usize = 40;
/// How many headings are searched for the column that takes the scores.
const ROSTER_HEADINGS_MAX: usize = 1_000;
/// In how many rows below the headings Canvas describes the assignments.
const DESCRIBING_ROWS_MAX: usize = 3;
/// A value with fewer digits is more likely a mark or the number of a row than an id.
const ID_DIGITS_MIN: usize = 3;
/// How the table that grading writes begins.
const GRADES_HEADINGS: [&str; 3] = ["student", "id", "flagged"];

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Table {
    /// Empty if the file has none.
    pub(super) headings: Vec<String>,
    pub(super) columns: Vec<Column>,
    pub(super) rows: Vec<Row>,
    /// The row in which Canvas has the maximum of each assignment, with all its columns.
    pub(super) points_possible: Option<Row>,
}

/// A row that is not empty.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Row {
    /// As a spreadsheet counts, from 1.
    pub(super) number: u64,
    cells: Vec<String>,
}

/// The row of a file in which the most headings are understood.
struct HeadingRow {
    /// Whether one of them names ids, and how many are understood.
    rank: (bool, usize),
    delimiter: u8,
    index: usize,
    row: Row,
}

impl Table {
    /// Reads at most `rows_max` rows below the headings.
    pub(super) fn read(bytes: &[u8], rows_max: usize) -> Result<Self, Error> {
        let text = decode(bytes)?;
        let mut table = match HeadingRow::find(&text) {
            Some(found) => Self::below(&found, &text, rows_max),
            None => Self::without_known_headings(&text, rows_max),
        };
        // Its ids are only what the receipts claim, so it would confirm every copy.
        if table.headings.iter().take(GRADES_HEADINGS.len()).eq(GRADES_HEADINGS) {
            return Err(Error::new("this is a table of grades; choose your list of students"));
        }
        table.recognise_values();
        if !table.columns.contains(&Column::Id) {
            return Err(Error::new(
                "no column of student ids was found; put the heading “id” above the ids, and \
                 “name” above the names",
            ));
        }
        Ok(table)
    }

    fn below(found: &HeadingRow, text: &str, rows_max: usize) -> Self {
        let (first, columns) = (found.index + 1, columns_of(&found.row.cells));
        let top = rows(text, found.delimiter, first + DESCRIBING_ROWS_MAX, ROSTER_HEADINGS_MAX);
        let mut top = top.into_iter();
        let headings = top.find(|it| it.cells.starts_with(&found.row.cells));
        let headings = headings.unwrap_or_else(|| found.row.clone()).cells;
        // Its name may be translated, but it is the only row with a name and nothing after it.
        let points_possible = top.find(|row| {
            !row.cell(0).is_empty() && row.cell(1).is_empty() && row.cell(2).is_empty()
        });
        let mut rows =
            rows(text, found.delimiter, first + rows_max, ROSTER_COLUMNS_MAX).split_off(first);
        // Two exports that were pasted together repeat the headings.
        rows.retain(|row| columns_of(&row.cells) != columns);
        Self { headings, columns, rows, points_possible }
    }

    fn without_known_headings(text: &str, rows_max: usize) -> Self {
        let cell_count = |delimiter: &u8| -> usize {
            top_rows(text, *delimiter).iter().map(|row| row.cells.len()).sum()
        };
        let delimiter = delimiters(text).max_by_key(cell_count).unwrap_or(b',');
        let mut rows = rows(text, delimiter, TITLE_ROWS_MAX + 1 + rows_max, ROSTER_COLUMNS_MAX);
        if rows.iter().all(|row| matches!(&row.cells[..], [id] if !id.contains(' '))) {
            return Self { columns: vec![Column::Id], rows, ..Self::default() };
        }
        let has_id = |row: &Row| row.cells.iter().any(|cell| looks_like_id(cell));
        let first = rows.iter().take(TITLE_ROWS_MAX + 2).position(has_id).unwrap_or(0);
        let headings = rows.drain(..first).next_back().map(|row| row.cells).unwrap_or_default();
        let width = rows.iter().map(|row| row.cells.len()).max().unwrap_or(0);
        Self { headings, columns: vec![Column::Other; width], rows, points_possible: None }
    }

    /// Recognises the columns whose values say more than their headings.
    fn recognise_values(&mut self) {
        if self.is_moodle_worksheet() {
            self.columns[0] = Column::PlatformNumber;
        }
        let has_ids = self.indices(Column::Id).any(|index| self.values(index).next().is_some());
        let is_id = |cell: &&str| looks_like_id(cell) && (!has_ids || cell.contains('@'));
        for index in self.indices(Column::Other).collect::<Vec<_>>() {
            let distinct: BTreeSet<&str> = self.values(index).filter(is_id).collect();
            if 2 * distinct.len() > self.rows.len() {
                self.columns[index] = Column::Id;
            }
        }
    }

    /// Whether every row begins like `Participant 11`. In German that column is called `ID`.
    pub(super) fn is_moodle_worksheet(&self) -> bool {
        let is_participant =
            |row: &Row| is_anonymous(row.cell(0).trim_end_matches(|it: char| it.is_ascii_digit()));
        self.columns.len() > 2 && !self.rows.is_empty() && self.rows.iter().all(is_participant)
    }

    /// The indices of the columns of one kind.
    pub(super) fn indices(&self, kind: Column) -> impl Iterator<Item = usize> {
        (0..self.columns.len()).filter(move |index| self.columns[*index] == kind)
    }

    /// The cells of a column that are not empty.
    pub(super) fn values(&self, index: usize) -> impl Iterator<Item = &str> {
        self.rows.iter().map(move |row| row.cell(index)).filter(|cell| !cell.is_empty())
    }

    /// The cells of one kind in a row that are not empty.
    pub(super) fn cells<'a>(&self, row: &'a Row, kind: Column) -> impl Iterator<Item = &'a str> {
        self.indices(kind).map(|index| row.cell(index)).filter(|cell| !cell.is_empty())
    }

    pub(super) fn heading(&self, index: usize) -> String {
        self.headings.get(index).cloned().unwrap_or_else(|| format!("column {}", index + 1))
    }
}

impl Row {
    pub(super) fn cell(&self, index: usize) -> &str {
        self.cells.get(index).map_or("", String::as_str)
    }
}

impl HeadingRow {
    fn find(text: &str) -> Option<Self> {
        let mut best: Option<Self> = None;
        for delimiter in delimiters(text) {
            for (index, row) in top_rows(text, delimiter).into_iter().enumerate() {
                let columns = columns_of(&row.cells);
                let known = columns.iter().filter(|column| **column != Column::Other).count();
                let names_ids = columns.contains(&Column::Id);
                // A student's row may contain a word such as “Student”.
                let may_be_data = columns.len() < 2 || row.cells.iter().any(|it| looks_like_id(it));
                let rank = (names_ids, known);
                let best_rank = best.as_ref().map(|found| found.rank).unwrap_or_default();
                if (names_ids || !may_be_data) && rank > best_rank {
                    best = Some(Self { rank, delimiter, index, row });
                }
            }
        }
        best
    }
}

/// The text of a roster. The detector cannot tell the code pages of Latin alphabets apart by a few
/// names, but a Czech or Turkish heading is understood only in its own.
fn decode(bytes: &[u8]) -> Result<String, Error> {
    let text = decode_text(bytes)?;
    if likely_encoding(bytes) != WINDOWS_1252 {
        return Ok(text);
    }
    let [turkish, central] = [WINDOWS_1254, WINDOWS_1250].map(|it| it.decode(bytes).0.into_owned());
    let rank = |text: &String| HeadingRow::find(text).map(|found| found.rank);
    // Of equally good readings, the last one is taken.
    Ok([turkish, central, text].into_iter().max_by_key(rank).unwrap_or_default())
}

fn looks_like_id(cell: &str) -> bool {
    let digits = cell.bytes().filter(u8::is_ascii_digit).count();
    !cell.contains([' ', '/', ':']) && (cell.contains('@') || digits >= ID_DIGITS_MIN)
}

fn delimiters(text: &str) -> impl Iterator<Item = u8> {
    b",;\t|".iter().copied().filter(|it| *it == b',' || text.as_bytes().contains(it))
}

fn top_rows(text: &str, delimiter: u8) -> Vec<Row> {
    rows(text, delimiter, TITLE_ROWS_MAX + 1, ROSTER_COLUMNS_MAX)
}

fn rows(text: &str, delimiter: u8, rows_max: usize, columns_max: usize) -> Vec<Row> {
    let mut reader = ReaderBuilder::new().delimiter(delimiter).build();
    let (mut input, mut field, mut filled) = (text.as_bytes(), vec![0; text.len() + 1], 0);
    let (mut rows, mut cells) = (Vec::new(), Vec::<String>::new());
    while rows.len() < rows_max {
        let (result, read, written) = reader.read_field(input, &mut field[filled..]);
        let has_ended_line = input[..read].ends_with(b"\n");
        (input, filled) = (&input[read..], filled + written);
        let is_last = match result {
            ReadFieldResult::Field { record_end } => record_end,
            ReadFieldResult::InputEmpty => continue,
            ReadFieldResult::OutputFull | ReadFieldResult::End => break,
        };
        if cells.len() < columns_max {
            cells.push(String::from_utf8_lossy(&field[..filled]).trim().to_owned());
        }
        filled = 0;
        if is_last {
            let (number, cells) =
                (reader.line() - u64::from(has_ended_line), std::mem::take(&mut cells));
            rows.extend(cells.iter().any(|it| !it.is_empty()).then_some(Row { number, cells }));
        }
    }
    rows
}
