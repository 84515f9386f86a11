//! Fits a roster to the receipts of a class. Whatever their headings say, the columns of ids and
//! names are those that agree with most receipts.

use super::headings::Column;
use super::id::accepted_ids;
use super::name::Name;
use super::roster::Roster;
use super::roster_table::{Row, Table};
use super::submitter::Submitter;
use crate::course::gradebook::first_few;
use crate::course::{Grade, StudentId};
use faultline_scenario::{Error, quoted};
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// How many receipts are compared with the columns that may hold names.
const NAME_SAMPLES: usize = 20;

impl Roster {
    /// The roster with the columns that these receipts use. Its students keep their indices.
    ///
    /// # Errors
    /// If most ids are in no column. Then the roster is wrong, and not the students.
    pub(in crate::course) fn fitted_to(&self, grades: &[Grade]) -> Result<Self, Error> {
        let typed = grades.iter().filter_map(|grade| grade.id.as_ref());
        let ids: BTreeSet<String> = typed.map(StudentId::canonical).collect();
        let accounts = grades.iter().filter_map(|grade| Submitter::of_file(&grade.file));
        let logins = accounts.filter_map(|account| account.logins.into_iter().next()).collect();
        let mut table = self.table.clone();
        for used in [&ids, &logins] {
            if 2 * self.unknown(used).len() >= used.len() && !used.is_empty() {
                table.find_ids(used);
            }
        }
        let mut roster = self.with_table(table);
        roster.check_ids(&ids)?;
        if let Some(table) = roster.find_names(grades) {
            roster = roster.with_table(table);
        }
        roster.id_column = roster.table.main_id_column(&ids);
        Ok(roster)
    }

    fn unknown<'a>(&self, ids: &'a BTreeSet<String>) -> Vec<&'a String> {
        ids.iter().filter(|id| self.with_id(id).is_empty()).collect()
    }

    fn check_ids(&self, ids: &BTreeSet<String>) -> Result<(), Error> {
        let unknown = self.unknown(ids);
        if 2 * unknown.len() <= ids.len() {
            return Ok(());
        }
        let heading = |index| format!("“{}”", quoted(&self.table.heading(index)));
        let headings: Vec<String> = self.table.indices(Column::Id).map(heading).collect();
        Err(Error::new(format!(
            "most ids in the receipts are not in the roster ({} of {}, such as “{}”). Its ids were \
             read from {}. Add a column with the ids that students entered, or grade without a \
             roster",
            unknown.len(),
            ids.len(),
            quoted(unknown[0]),
            first_few(headings.iter().map(String::as_str)).unwrap_or_default(),
        )))
    }

    /// The table with other columns of names, if those match most receipts and its own do not.
    fn find_names(&self, grades: &[Grade]) -> Option<Table> {
        let sample = |grade: &Grade| {
            let holder = *self.with_id(&grade.id.as_ref()?.canonical()).first()?;
            let account = Submitter::of_file(&grade.file).filter(|it| !it.name.is_empty());
            let name = account.as_ref().map_or(&grade.name, |account| &account.name);
            Some((&self.table.rows[holder], Name::new(name)))
        };
        let samples: Vec<_> = grades.iter().filter_map(sample).take(NAME_SAMPLES).collect();
        let mostly = |holds: &dyn Fn(&Row, &Name) -> bool| {
            2 * samples.iter().filter(|(row, name)| holds(row, name)).count() > samples.len()
        };
        if mostly(&|_, name| !self.with_name(name).is_empty()) {
            return None;
        }
        let names = [Column::Name, Column::FirstName, Column::LastName];
        let named = || names.into_iter().flat_map(|kind| self.table.indices(kind));
        let is_part =
            |index: &usize| mostly(&|row, name| !Name::new(row.cell(*index)).is_unrelated(name));
        let others = || self.table.indices(Column::Other);
        let parts: Vec<usize> = named().chain(others()).filter(is_part).collect();
        // A column that is paired with itself has the whole name.
        let is_name = |&(first, last): &(usize, usize)| {
            let is_new = others().any(|index| index == first || index == last);
            is_new
                && mostly(&|row, name| {
                    let rest = if first == last { "" } else { row.cell(last) };
                    Name::new(&format!("{} {rest}", row.cell(first))).is_same(name)
                })
        };
        let mut pairs = parts.iter().flat_map(|first| parts.iter().map(|last| (*first, *last)));
        let (first, last) = pairs.find(is_name)?;
        let mut table = self.table.clone();
        named().for_each(|index| table.columns[index] = Column::Other);
        (table.columns[first], table.columns[last]) = (Column::FirstName, Column::LastName);
        Some(table)
    }
}

impl Table {
    /// Marks each column that has at least half of these canonical ids as a column of ids.
    fn find_ids(&mut self, ids: &BTreeSet<String>) {
        for index in self.indices(Column::Other).collect::<Vec<_>>() {
            if 2 * self.matches(index, ids) >= ids.len() {
                self.columns[index] = Column::Id;
            }
        }
    }

    /// The column of numbers or user names that has most of these ids, or else the first with ids.
    fn main_id_column(&self, ids: &BTreeSet<String>) -> usize {
        let rank = |index: &usize| {
            let first = self.values(*index).next()?;
            Some(if first.contains('@') { 0 } else { self.matches(*index, ids) })
        };
        self.indices(Column::Id).min_by_key(|index| Reverse(rank(index))).unwrap_or(0)
    }

    fn matches(&self, index: usize, ids: &BTreeSet<String>) -> usize {
        let listed: BTreeSet<String> = self.values(index).flat_map(accepted_ids).collect();
        listed.intersection(ids).count()
    }
}
