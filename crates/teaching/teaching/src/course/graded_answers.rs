//! Answers in graded homework, which belong to their course and their student.
//!
//! They are kept apart from practice, in records under keys such as
//! `graded/COURSE/tour/raft/2@STUDENT`. These are ordinary records, so an earlier release that
//! shares the browser's storage leaves them as they are. A receipt has them under the item's key.
//!
//! Two kinds of answers name no student, and count for the first one: those that were given before
//! the id was entered, and those that releases up to 0.8 have stored, which name no course either.

use super::problem_answers::variant_key;
use super::record::{Origin, Record};
use super::tours::in_chapter;
use super::{Course, Item, Progress, StoryResult, StudentId};
use crate::tour::Tour;
use std::borrow::Cow;
use std::collections::BTreeMap;

const PREFIX: &str = "graded/";
/// Takes the place of the course in the keys of answers that name none.
const ANY_COURSE: &str = "any";
/// Takes the place of the student in the keys of answers that name none.
const NO_STUDENT: &str = "";

/// What an item knows of its course, if that is graded homework or its solutions.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Homework {
    course: String,
    /// Without problems a course asks for no id, so its answers name no student.
    has_ids: bool,
}

impl Homework {
    pub(super) fn of(course: &Course) -> Option<Self> {
        (!course.mode().is_practice())
            .then(|| Self { course: course.id().to_owned(), has_ids: course.has_problems() })
    }
}

fn graded_key(course: &str, key: &str, student: &str) -> String {
    [PREFIX, course, "/", key, "@", student].concat()
}

/// The course, the item's key and the student in the key of graded answers.
pub(super) fn split_graded_key(key: &str) -> Option<(&str, &str, &str)> {
    let (course, rest) = key.strip_prefix(PREFIX)?.split_once('/')?;
    let (key, student) = rest.rsplit_once('@')?;
    Some((course, key, student))
}

impl Progress {
    /// Adds what was done in a story while an item was open, and returns whether that was new.
    /// Answers to the item's own questions are graded if its course is.
    pub fn note_in_item(&mut self, item: &Item, result: &StoryResult) -> bool {
        let mut record = Record::of(result);
        let answers = Record { answers: std::mem::take(&mut record.answers), ..Record::default() };
        self.add_answers(Some(item), &result.key, &answers, Origin::Reader)
            | (record != Record::default() && self.add(&result.key, &record, Origin::Reader))
    }

    /// For each question of a story, the index of the answer that counts for an item, if there is
    /// one yet. `script` says which script of a tour the story is. `None` if the story is not part
    /// of the item.
    #[must_use]
    pub fn first_answers(
        &self,
        item: &Item,
        script: Option<(Tour, usize)>,
        result: &StoryResult,
    ) -> Option<Vec<Option<usize>>> {
        let result = match script {
            Some((tour, script)) => Cow::Owned(in_chapter(tour, script, result)?),
            None => Cow::Borrowed(result),
        };
        let key = item.record_keys().find(|key| *key == result.key)?;
        Some(self.record_under(item, key).unwrap_or_default().answers_to(&result))
    }

    /// Adds answers to the record with this key, or to the graded ones if they count for `item`.
    pub(super) fn add_answers(
        &mut self,
        item: Option<&Item>,
        key: &str,
        answers: &Record,
        origin: Origin,
    ) -> bool {
        if *answers == Record::default() {
            return false;
        }
        let own_item = item.filter(|item| item.record_keys().any(|own| own == key));
        let Some((course, student)) = own_item.and_then(|item| self.owner(item)) else {
            return self.add(key, answers, origin);
        };
        let mut graded = self.graded_record(course, key, &student);
        let before = graded.clone();
        graded.add(answers, origin);
        let is_new = graded != before;
        if is_new {
            self.results.insert(graded_key(course, key, &student), graded);
        }
        is_new
    }

    /// The record under one of an item's keys, with the answers that count for that item.
    pub(super) fn record_under(&self, item: &Item, key: &str) -> Option<Cow<'_, Record>> {
        let shared = self.results.get(key);
        let Some((course, student)) = self.owner(item) else { return shared.map(Cow::Borrowed) };
        let graded = self.graded_record(course, key, &student);
        let mut record = shared.cloned().unwrap_or_default();
        record.variants.retain(|_, answer| !answer.practice);
        record.variants.extend(graded.variants);
        (record.graded, record.answers) = (!graded.answers.is_empty(), graded.answers);
        (record != Record::default()).then_some(Cow::Owned(record))
    }

    /// The same under all keys of an item.
    pub(super) fn records_of(&self, item: &Item) -> BTreeMap<String, Record> {
        let entry = |key: &str| Some((key.to_owned(), self.record_under(item, key)?.into_owned()));
        item.record_keys().filter_map(entry).collect()
    }

    /// Whether another course has graded answers for the record with this key.
    pub(super) fn is_in_other_homework(&self, course: &Course, key: &str) -> bool {
        let mut graded = self.keys_from(PREFIX).filter_map(|key| split_graded_key(key));
        graded.any(|(other, known, _)| known == key && ![course.id(), ANY_COURSE].contains(&other))
    }

    /// Gives the student of a course the answers that name no student, before another id can.
    pub(super) fn claim_answers(&mut self, course: &str, key: &str) {
        let Some(student) = self.variant_key(course) else { return };
        let graded = self.graded_record(course, key, &student);
        if graded != Record::default() {
            self.results.insert(graded_key(course, key, &student), graded);
        }
    }

    /// Does that before the answers of another student are merged in.
    pub(super) fn claim_answers_before(&mut self, other: &Self) {
        for (course, key, student) in other.results.keys().filter_map(|it| split_graded_key(it)) {
            if student != NO_STUDENT && self.variant_key(course).is_some_and(|own| own != student) {
                self.claim_answers(course, key);
            }
        }
    }

    /// Files the answers that a text has marked as graded under the course and the student that it
    /// names. A receipt names them, and the saved progress of releases up to 0.8 does not.
    pub(super) fn file_marked_answers(&mut self, course: Option<&str>, id: Option<&StudentId>) {
        // A receipt of those releases also has answers from practice, and they have counted.
        let is_of_homework = course.is_some() && self.results.values().any(|record| record.graded);
        let student = course.zip(id).map(|(course, id)| variant_key(course, id));
        let (course, student) = (course.unwrap_or(ANY_COURSE), student.unwrap_or_default());
        let mut graded = Vec::new();
        for (key, record) in &mut self.results {
            let is_marked = std::mem::take(&mut record.graded);
            if (is_marked || is_of_homework) && !record.answers.is_empty() {
                let answers = Record { answers: record.answers.clone(), ..Record::default() };
                graded.push((graded_key(course, key, &student), answers));
            }
        }
        for (key, answers) in graded {
            self.add(&key, &answers, Origin::Elsewhere);
        }
    }

    /// The course and the student to whom answers to an item belong; `None` in practice.
    fn owner<'a>(&self, item: &'a Item) -> Option<(&'a str, String)> {
        let Homework { course, has_ids } = item.homework.as_ref()?;
        let student = if *has_ids { self.variant_key(course) } else { None };
        Some((course, student.unwrap_or_default()))
    }

    /// A student's graded answers, with those that name no student unless another one has them.
    fn graded_record(&self, course: &str, key: &str, student: &str) -> Record {
        let (own, unnamed) =
            (graded_key(course, key, student), graded_key(course, key, NO_STUDENT));
        let mut record = self.results.get(&own).cloned().unwrap_or_default();
        if self.keys_from(&unnamed).all(|known| *known == own || *known == unnamed) {
            let inherited = [&unnamed, &graded_key(ANY_COURSE, key, NO_STUDENT)];
            for answers in inherited.into_iter().filter_map(|key| self.results.get(key)) {
                record.add(answers, Origin::Elsewhere);
            }
        }
        record
    }

    fn keys_from<'a>(&'a self, prefix: &'a str) -> impl Iterator<Item = &'a String> {
        let keys = self.results.range(prefix.to_owned()..).map(|(key, _)| key);
        keys.take_while(move |key| key.starts_with(prefix))
    }
}

impl Course {
    /// Whether the record under a key can count for this course, in any mode and for any student.
    pub(super) fn has_record(&self, key: &str) -> bool {
        let key = match split_graded_key(key) {
            Some((course, key, _)) if [self.id(), ANY_COURSE].contains(&course) => key,
            _ => key,
        };
        self.record_keys().any(|own| own == key)
    }
}
