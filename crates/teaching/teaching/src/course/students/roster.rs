//! The teacher's list of students, which says which ids belong to whom.

use super::headings::Column;
use super::id::{accepted_ids, canonical, is_number, unformatted};
use super::name::Name;
use super::roster_table::{Row, Table};
use super::submitter::Submitter;
use crate::course::{Grade, NAME_CHARS_MAX};
use faultline_scenario::export_text::{plain_line, shortened};
use faultline_scenario::{Error, quoted};
use std::collections::{BTreeMap, BTreeSet};

/// How many rows a roster may have below its headings.
const ROSTER_ROWS_MAX: usize = 10_000;
/// How many bytes its file may have.
const ROSTER_BYTES_MAX: usize = 1 << 20;

/// Some students of a roster, by their places in it.
pub(super) type Students = BTreeSet<usize>;

/// The students of a class. Each may have several ids, such as a number and an email address.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Roster {
    /// The name of each student, or else an id.
    labels: Vec<String>,
    /// It has a row for each student.
    pub(super) table: Table,
    /// The column of the ids that the table of grades shows.
    pub(super) id_column: usize,
    /// The spellings of the names in rows that have no id.
    names_without_id: BTreeSet<String>,
    by_id: BTreeMap<String, Students>,
    by_name: BTreeMap<String, Students>,
    by_platform_number: BTreeMap<String, Students>,
}

impl Roster {
    /// Reads a CSV file as a spreadsheet or a learning platform saves it, or a plain list of ids.
    ///
    /// # Errors
    /// If it has no ids, has one that a spreadsheet has rounded, or is beyond a limit.
    pub fn from_bytes(bytes: &[u8]) -> Result<Self, Error> {
        if bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"\xd0\xcf\x11\xe0") {
            return Err(Error::new("this is a workbook or an archive; save the roster as CSV"));
        }
        if bytes.len() > ROSTER_BYTES_MAX {
            return Err(Error::new("a roster has at most 1 MiB; keep only the names and ids"));
        }
        let mut table = Table::read(bytes, ROSTER_ROWS_MAX + 1)?;
        if table.rows.len() > ROSTER_ROWS_MAX {
            return Err(Error::new(format!("a roster has at most {ROSTER_ROWS_MAX} rows")));
        }
        let mut roster = Self::default();
        for row in std::mem::take(&mut table.rows) {
            // Canvas has rows such as “Points Possible” below the headings.
            if ids_in(&table, &row).next().is_none() {
                roster.names_without_id.extend(Name::new(&name_in(&table, &row)).spellings());
                continue;
            }
            ids_in(&table, &row).try_for_each(|cell| check_id(cell, row.number))?;
            table.rows.push(row);
        }
        let roster = roster.with_table(table);
        match roster.labels.is_empty() {
            true => Err(Error::new("the roster has no student with an id")),
            false => Ok(roster),
        }
    }

    /// The name of each student, or an id if the roster has no names.
    #[must_use]
    pub fn students(&self) -> &[String] {
        &self.labels
    }

    /// The students to whom none of these grades belongs.
    #[must_use]
    pub fn without_receipt(&self, grades: &[Grade]) -> Vec<&str> {
        let graded: Students = grades.iter().filter_map(|grade| grade.place_in_roster).collect();
        let missing = self.labels.iter().enumerate().filter(|(place, _)| !graded.contains(place));
        missing.map(|(_, label)| label.as_str()).collect()
    }

    /// The same students, with their ids and names taken from the columns of this table.
    pub(super) fn with_table(&self, table: Table) -> Self {
        let names_without_id = self.names_without_id.clone();
        let mut roster = Self { names_without_id, ..Self::default() };
        table.rows.iter().for_each(|row| roster.add(&table, row));
        Self { table, ..roster }
    }

    fn add(&mut self, table: &Table, row: &Row) {
        let (name, index) = (name_in(table, row), self.labels.len());
        for id in ids_in(table, row).flat_map(accepted_ids) {
            self.by_id.entry(id).or_default().insert(index);
        }
        for spelling in Name::new(&name).spellings() {
            self.by_name.entry(spelling).or_default().insert(index);
        }
        for number in table.cells(row, Column::PlatformNumber).map(unformatted) {
            if let Some(start) = number.find(|it: char| it.is_ascii_digit()) {
                let digits = number[start..].to_owned();
                self.by_platform_number.entry(digits).or_default().insert(index);
            }
        }
        let first_id = unformatted(ids_in(table, row).next().unwrap_or_default());
        self.labels.push(if name.is_empty() { quoted(&plain_line(&first_id)) } else { name });
    }

    /// A student's id of the kind that the class uses, unless that cell is empty.
    pub(super) fn id_of(&self, student: usize) -> Option<String> {
        let id = unformatted(self.table.rows[student].cell(self.id_column));
        (!id.is_empty()).then(|| plain_line(&id))
    }

    pub(super) fn lists_without_id(&self, name: &Name) -> bool {
        name.spellings().any(|spelling| self.names_without_id.contains(&spelling))
    }

    pub(super) fn has_names(&self) -> bool {
        !self.by_name.is_empty()
    }

    /// The students with this canonical id.
    pub(super) fn with_id(&self, id: &str) -> Students {
        self.by_id.get(id).cloned().unwrap_or_default()
    }

    pub(super) fn with_name(&self, name: &Name) -> Students {
        name.spellings().filter_map(|it| self.by_name.get(&it)).flatten().copied().collect()
    }

    /// The students who may own an account. There are several if they share a name.
    /// `claimed` is the canonical id in the receipt that it has handed in.
    pub(super) fn with_account(&self, account: &Submitter, claimed: &str) -> Students {
        let by_number = self.by_platform_number.get(&account.number).cloned().unwrap_or_default();
        let by_name = self.with_name(&Name::new(&account.name));
        let by_any_id: Students = account.ids.iter().flat_map(|id| self.with_id(id)).collect();
        let by_both = &by_name & &by_any_id;
        // The platform's own number may equal another student's id by chance.
        let unclaimed = canonical(&account.number).filter(|number| number != claimed);
        let ids = account.ids.iter().filter(|id| Some(*id) != unclaimed.as_ref());
        let by_id: Students = ids.flat_map(|id| self.with_id(id)).collect();
        // Of `lee` and `ann_lee`, the longer one is the user name.
        let mut by_login = account.logins.iter().map(|login| self.with_id(login));
        let by_login = by_login.rfind(|it| !it.is_empty()).unwrap_or_default();
        [by_number, by_login, by_both, by_name, by_id]
            .into_iter()
            .find(|it| !it.is_empty())
            .unwrap_or_default()
    }

    /// The students after whom a file or a folder is named, as in `s123/receipt.txt`.
    pub(super) fn in_path(&self, path: &str) -> Students {
        let mut folders = path.rsplit(['/', '\\']);
        let file = folders.next().unwrap_or_default();
        let stem = file.rsplit_once('.').map_or(file, |(stem, _)| stem);
        let by_id = |part: &str| self.with_id(&canonical(part).unwrap_or_default());
        let by_name = |part: &str| self.with_name(&Name::new(part));
        let by_either = |part: &str| &by_id(part) | &by_name(part);
        // ILIAS writes `Smith_Ann_asmith_4711`.
        let in_ilias = |folder: &str| match folder.rsplitn(3, '_').collect::<Vec<_>>()[..] {
            [number, login, name] if is_number(number) && name.contains('_') => {
                Some(by_id(login)).filter(|it| !it.is_empty()).unwrap_or_else(|| by_name(name))
            }
            _ => Students::new(),
        };
        // Elsewhere only names count, because a year or a week may equal an id.
        let parent = folders.clone().take(1).map(by_either);
        let in_folders = parent.chain(folders.flat_map(|it| [by_name(it), in_ilias(it)]));
        let in_file = stem.rsplit(" - ").chain(stem.split('_')).map(by_name);
        let mut found = in_folders.chain([by_either(stem)]).chain(in_file);
        found.find(|it| !it.is_empty()).unwrap_or_default()
    }
}

/// The platform's number is among them, because a teacher may ask students for it.
fn ids_in<'a>(table: &Table, row: &'a Row) -> impl Iterator<Item = &'a str> {
    table.cells(row, Column::Id).chain(table.cells(row, Column::PlatformNumber))
}

fn name_in(table: &Table, row: &Row) -> String {
    let kinds = [Column::FirstName, Column::LastName, Column::Name];
    let name = match kinds.map(|kind| table.cells(row, kind).next()) {
        [Some(first), Some(last), _] => format!("{first} {last}"),
        [Some(first), None, Some(last)] if !last.contains(first) => format!("{first} {last}"),
        [None, Some(last), Some(first)] if !first.contains(last) => format!("{first} {last}"),
        [first, last, whole] => whole.or(last).or(first).unwrap_or_default().to_owned(),
    };
    shortened(&plain_line(&name), NAME_CHARS_MAX)
}

/// Refuses an id that was damaged beyond repair.
fn check_id(cell: &str, line: u64) -> Result<(), Error> {
    let id = unformatted(cell);
    let is_rounded =
        |(number, power): (&str, &str)| number.split(['.', ',']).all(is_number) && is_number(power);
    let why = if id.to_ascii_uppercase().split_once("E+").is_some_and(is_rounded) {
        "was rounded by a spreadsheet; format its column as text and enter it again"
    } else if id.contains(['\n', '\r']) {
        "has a line break; check the quotation marks around it"
    } else {
        return Ok(());
    };
    Err(Error::new(format!("line {line}: the id “{}” {why}", quoted(&id))))
}
