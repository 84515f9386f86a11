//! Which of a student's programs is handed in, and the others that stay available.
//!
//! Visible runs cannot tell two programs apart that differ only in the hidden ones. So the newer
//! one counts, and a merge sets the other aside instead of discarding it.

use super::record::{Record, StoredProgram};
use super::{Course, Item, Progress};
use std::cmp::{Ordering, Reverse};

/// How many programs are kept for an item besides the one that is handed in.
const OTHER_PROGRAMS_MAX: usize = 3;

/// A program that a student has checked.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CheckedProgram<'a> {
    /// Its text.
    pub text: &'a str,
    /// When it was checked or chosen, in milliseconds since 1970, if that is known.
    pub time_ms: Option<u64>,
    /// Whether it did as well in its check as the one that is handed in.
    pub can_be_chosen: bool,
}

impl StoredProgram {
    fn merit(&self) -> (bool, u32, usize) {
        (!self.text.is_empty(), self.version, self.points)
    }

    fn rank(&self) -> ((bool, u32, usize), u64) {
        (self.merit(), self.time_ms)
    }
}

impl Record {
    pub(super) fn set_program(&mut self, program: StoredProgram) {
        self.other_programs.retain(|other| other.text != program.text);
        self.program = Some(program);
    }

    pub(super) fn merge_programs(&mut self, other: &Self) {
        let Some(added) = &other.program else { return };
        let own = self.program.take().unwrap_or_else(|| added.clone());
        let is_preferred = match added.rank().cmp(&own.rank()) {
            // Earlier releases stored no time. A student opens a file to continue with it, unless
            // its program has already been replaced here.
            Ordering::Equal => self.other_programs.iter().all(|known| known.text != added.text),
            order => order.is_gt(),
        };
        let (best, second) = if is_preferred { (added, &own) } else { (&own, added) };
        let earlier = std::mem::take(&mut self.other_programs);
        let mut rest: Vec<&StoredProgram> = earlier.iter().chain(&other.other_programs).collect();
        rest.insert(if is_preferred { 0 } else { earlier.len() }, second);
        rest.sort_by_key(|program| Reverse(program.rank()));
        for program in rest {
            let is_new = self.other_programs.iter().chain([best]).all(|it| it.text != program.text);
            if is_new && !program.text.is_empty() && self.other_programs.len() < OTHER_PROGRAMS_MAX
            {
                self.other_programs.push(program.clone());
            }
        }
        self.program = Some(best.clone());
    }
}

impl Progress {
    /// The programs of the exercise or assignment with this [key](Item::key). The first one is
    /// handed in, and [`Self::merge`] has set the others aside.
    #[must_use]
    pub fn programs(&self, key: &str) -> Vec<CheckedProgram<'_>> {
        let Some(record) = self.results.get(key) else { return Vec::new() };
        let Some(first) = record.program.as_ref().filter(|it| !it.text.is_empty()) else {
            return Vec::new();
        };
        let all = [first].into_iter().chain(record.other_programs.iter().take(OTHER_PROGRAMS_MAX));
        all.map(|program| CheckedProgram {
            text: &program.text,
            time_ms: (program.time_ms > 0).then_some(program.time_ms),
            can_be_chosen: program.merit() >= first.merit(),
        })
        .collect()
    }

    /// Notes when the program that is handed in was checked or chosen, so that a merge can tell
    /// which of two is newer.
    pub fn date_program(&mut self, key: &str, now_ms: u64) {
        if let Some(Record { program: Some(program), other_programs, .. }) =
            self.results.get_mut(key)
        {
            // The clock of the computer that another one came from may be ahead.
            let after_others = other_programs.iter().map(|other| other.time_ms.saturating_add(1));
            program.time_ms = after_others.fold(now_ms, u64::max);
        }
    }

    /// Hands in a program that was set aside, and returns whether it could be chosen.
    pub fn choose_program(&mut self, key: &str, text: &str) -> bool {
        let Some(Record { program: Some(own), other_programs, .. }) = self.results.get_mut(key)
        else {
            return false;
        };
        let found =
            other_programs.iter_mut().find(|it| it.text == text && it.merit() >= own.merit());
        let Some(chosen) = found else { return false };
        std::mem::swap(own, chosen);
        true
    }

    /// Where a merge has put an assignment's starting code before an equally good program of the
    /// student, hands in the student's.
    pub fn prefer_own_programs(&mut self, course: &Course) {
        for assignment in course.items().iter().filter_map(Item::assignment) {
            let key = assignment.key();
            if let [first, second, ..] = self.programs(&key)[..]
                && assignment.is_starting_code(first.text)
            {
                let own = second.text.to_owned();
                self.choose_program(&key, &own);
            }
        }
    }

    pub(super) fn drop_other_programs(&mut self) {
        self.results.values_mut().for_each(|record| record.other_programs.clear());
    }
}
