//! The teacher's list of students, which says which ids belong to whom.

use super::id::canonical;
use super::name::Name;
use super::roster_table::{self, Column, Row};
use super::submitter::Submitter;
use crate::course::{Grade, NAME_CHARS_MAX};
use faultline_core::export_text::{plain_line, shortened};
use faultline_core::internal::quoted;
use faultline_core::{Error, decode_text};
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
    /// The id in the first column of ids, for each student.
    pub(super) first_ids: Vec<String>,
    by_id: BTreeMap<String, Students>,
    by_name: BTreeMap<String, Students>,
    by_platform_number: BTreeMap<String, Students>,
}

impl Roster {
    /// Reads a CSV file as a spreadsheet, Moodle or Canvas saves it, or a plain list of ids.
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
        let (columns, rows) = roster_table::read(&decode_text(bytes)?, ROSTER_ROWS_MAX + 1)?;
        if rows.len() > ROSTER_ROWS_MAX {
            return Err(Error::new(format!("a roster has at most {ROSTER_ROWS_MAX} rows")));
        }
        let mut roster = Self::default();
        rows.iter().try_for_each(|row| roster.add(&columns, row))?;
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

    fn add(&mut self, columns: &[Column], row: &Row) -> Result<(), Error> {
        let cells = |wanted: Column| {
            let cells = columns.iter().zip(&row.cells).filter(move |(it, _)| **it == wanted);
            cells.map(|(_, cell)| cell.as_str()).filter(|cell| !cell.is_empty())
        };
        let read = |column| -> Result<Vec<String>, Error> {
            cells(column).map(|cell| id_in(cell, row.number)).collect()
        };
        let (mut ids, numbers) = (read(Column::Id)?, read(Column::PlatformNumber)?);
        // A teacher may ask students for their number in Canvas.
        ids.extend(numbers.iter().cloned());
        // Canvas has rows such as “Points Possible” below the headings.
        let Some(first_id) = ids.first() else { return Ok(()) };
        let parts = [Column::FirstName, Column::LastName, Column::Name].map(|it| cells(it).next());
        let name = match parts {
            [Some(first), Some(last), _] => format!("{first} {last}"),
            [Some(first), None, Some(last)] if !last.contains(first) => format!("{first} {last}"),
            [first, last, whole] => whole.or(last).or(first).unwrap_or_default().to_owned(),
        };
        let (name, place) = (shortened(&plain_line(&name), NAME_CHARS_MAX), self.labels.len());
        let user_names = ids.iter().filter_map(|id| Some(id.split_once('@')?.0));
        let spellings = ids.iter().map(String::as_str).chain(cells(Column::Id)).chain(user_names);
        for id in spellings.filter_map(canonical) {
            self.by_id.entry(id).or_default().insert(place);
        }
        for spelling in Name::new(&name).spellings() {
            self.by_name.entry(spelling).or_default().insert(place);
        }
        for number in numbers {
            let digits = number.trim_start_matches(|it: char| !it.is_ascii_digit());
            self.by_platform_number.entry(digits.to_owned()).or_default().insert(place);
        }
        self.first_ids.push(plain_line(first_id));
        self.labels.push(if name.is_empty() { quoted(&plain_line(first_id)) } else { name });
        Ok(())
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
        [by_number, by_both, by_name, by_id]
            .into_iter()
            .find(|it| !it.is_empty())
            .unwrap_or_default()
    }

    /// The students after whom a file or its folder is named, as in `s123/receipt.txt`.
    pub(super) fn in_path(&self, path: &str) -> Students {
        let mut parts = path.rsplit(['/', '\\']);
        let stem = parts.next().map(|file| file.rsplit_once('.').map_or(file, |(stem, _)| stem));
        let named = |part: &str| {
            &self.with_id(&canonical(part).unwrap_or_default()) | &self.with_name(&Name::new(part))
        };
        parts.take(1).chain(stem).map(named).find(|it| !it.is_empty()).unwrap_or_default()
    }
}

/// The id in a cell, without what a spreadsheet adds to a number or to keep it a text.
fn id_in(cell: &str, line: u64) -> Result<String, Error> {
    let id = cell.trim_start_matches(['=', '\'']).trim_matches('"');
    let is_digits = |text: &str| !text.is_empty() && text.bytes().all(|it| it.is_ascii_digit());
    let refuse = |why: &str| Err(Error::new(format!("line {line}: the id “{}” {why}", quoted(id))));
    let is_rounded =
        |(number, power): (&str, &str)| number.split(['.', ',']).all(is_digits) && is_digits(power);
    if id.to_ascii_uppercase().split_once("E+").is_some_and(is_rounded) {
        return refuse(
            "was rounded by a spreadsheet; format its column as text and enter it again",
        );
    }
    if id.contains(['\n', '\r']) {
        return refuse("has a line break; check the quotation marks around it");
    }
    let whole = [".0", ".00", ",0", ",00"].iter().find_map(|zeros| id.strip_suffix(zeros));
    let groups: Vec<&str> = whole.unwrap_or(id).split([',', '.', '\'', '’']).collect();
    let is_number =
        groups.iter().all(|it| is_digits(it)) && groups[1..].iter().all(|it| it.len() == 3);
    Ok(if is_number { groups.concat() } else { id.to_owned() })
}
