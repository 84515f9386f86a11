//! A student's id and answers to problems: how they are kept, and how they are graded.
//!
//! An answer is kept under the course and the id for which it was given. A student who corrects a
//! mistyped id therefore gets new problems, and one who changes it back gets no second attempt.

use super::graded_answers::split_graded_key;
use super::outline::{of_text, short};
use super::record::{Origin, Record};
use super::{Course, Grade, Item, ItemGrade, ItemStanding, Progress, StudentId};
use crate::problem::{ANSWER_CHARS_MAX, Answer, Problem};
use faultline_scenario::export_text::{plain_line, shortened};
use faultline_scenario::quoted;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The first answer to one variant.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(super) struct ProblemAnswer {
    answer: Answer,
    /// What the student's page found. It earns no point in grading.
    #[serde(default)]
    right: bool,
    /// Whether it was given in practice, so that it does not count if the course becomes graded.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) practice: bool,
}

/// A student's answer to a problem beside the right one, both as people write them.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct ProblemGrade {
    /// The student's answer.
    pub given: String,
    /// The right answer to the student's variant.
    pub right: String,
    #[serde(skip)]
    pub(super) answer: Answer,
}

/// This is the same for all items of a course, so it takes little space once it is compressed.
pub(super) fn variant_key(course: &str, student: &StudentId) -> String {
    short(&[of_text(course), of_text(&student.canonical())])
}

impl Progress {
    /// The id from which the student's problems in a course are drawn, once there is one.
    #[must_use]
    pub fn student(&self, course: &Course) -> Option<&StudentId> {
        self.student_in(course.id())
    }

    /// Sets the id that the student has entered for a course, and returns whether it has changed.
    pub fn set_student(&mut self, course: &Course, id: StudentId) -> bool {
        let claim_answers = |progress: &mut Self| {
            for key in course.record_keys().filter(|_| !course.mode().is_practice()) {
                progress.claim_answers(course.id(), key);
            }
        };
        claim_answers(self);
        let before = self.students.insert(course.id().to_owned(), id.clone());
        claim_answers(self);
        before != Some(id)
    }

    /// An id for which `other` has answers, although the student has a different id in that course.
    /// After a merge those answers are kept, but do not count.
    #[must_use]
    pub fn other_student<'a>(&self, other: &'a Self) -> Option<&'a StudentId> {
        let graded = other.results.keys().filter_map(|key| split_graded_key(key));
        let variants = other.results.values().flat_map(|record| record.variants.keys());
        let answered: BTreeSet<&str> =
            graded.map(|(_, _, student)| student).chain(variants.map(String::as_str)).collect();
        other.students.iter().find_map(|(course, id)| {
            let key = variant_key(course, id);
            (self.variant_key(course)? != key && answered.contains(&*key)).then_some(id)
        })
    }

    /// Sets the id that a learning platform gives the student. It overrides any that was entered.
    pub fn set_platform_student(&mut self, id: StudentId) {
        self.platform_student = Some(id);
    }

    /// The id that comes from a learning platform, which the student cannot change.
    #[must_use]
    pub fn platform_student(&self) -> Option<&StudentId> {
        self.platform_student.as_ref()
    }

    /// Notes an answer to the student's [variant](Item::variant) of an item, and returns whether it
    /// was the first. Nothing is noted as long as the student has no id.
    pub fn note_answer(&mut self, item: &Item, variant: &Problem, answer: &Answer) -> bool {
        let key = item.problem.as_ref().and_then(|problem| self.variant_key(&problem.course));
        let Some(key) = key else { return false };
        let mut record = Record::default();
        let (right, practice) = (variant.is_right(answer), item.homework.is_none());
        record.variants.insert(key, ProblemAnswer { answer: answer.clone(), right, practice });
        self.stored_answer(item).is_none()
            && self.add_answers(Some(item), item.key(), &record, Origin::Reader)
    }

    /// The first answer to the student's variant of an item.
    #[must_use]
    pub fn answer(&self, item: &Item) -> Option<Answer> {
        Some(self.stored_answer(item)?.answer)
    }

    fn student_in(&self, course: &str) -> Option<&StudentId> {
        self.platform_student.as_ref().or_else(|| self.students.get(course))
    }

    pub(super) fn variant_key(&self, course: &str) -> Option<String> {
        Some(variant_key(course, self.student_in(course)?))
    }

    fn stored_answer(&self, item: &Item) -> Option<ProblemAnswer> {
        let key = self.variant_key(&item.problem.as_ref()?.course)?;
        self.record_under(item, item.key())?.variants.get(&key).cloned()
    }

    pub(super) fn problem_standing(&self, item: &Item) -> ItemStanding {
        let stored = self.stored_answer(item);
        let is_answered = stored.is_some();
        ItemStanding {
            is_begun: is_answered,
            has_ended: is_answered,
            is_done: is_answered,
            questions: 1,
            answered: usize::from(is_answered),
            right: usize::from(stored.is_some_and(|stored| stored.right)),
            ..ItemStanding::default()
        }
    }

    /// The progress without answers that were given in another course or for another id.
    pub(super) fn without_other_variants(mut self, course: &Course) -> Self {
        let own = self.variant_key(course.id());
        for record in self.results.values_mut() {
            record.variants.retain(|key, _| Some(key) == own.as_ref());
        }
        self.results.retain(|_, record| *record != Record::default());
        self
    }
}

impl Grade {
    /// Draws the variant for the receipt's id again, and marks the answer to it.
    pub(super) fn add_problem(&mut self, item: &Item, record: &Record) {
        let (mark, problem) = self.mark_problem(item, record).unzip();
        let (score, is_done) = (usize::from(mark == Some(true)), mark.is_some());
        self.score += score;
        self.done += usize::from(is_done);
        let (key, max, answers, tasks) = (item.key().to_owned(), item.points(), vec![mark], vec![]);
        self.items.push(ItemGrade {
            key,
            score,
            max,
            is_done,
            answers,
            tasks,
            problem,
            program: None,
        });
    }

    fn mark_problem(&mut self, item: &Item, record: &Record) -> Option<(bool, ProblemGrade)> {
        let (course, number) = (&item.problem.as_ref()?.course, self.items.len() + 1);
        let stored = self.id.as_ref().and_then(|id| record.variants.get(&variant_key(course, id)));
        if stored.is_none() && !record.variants.is_empty() {
            // The page never writes such a receipt.
            self.flag(&format!(
                "Item {number} was answered for a different id from the one in the receipt."
            ));
        }
        let answer = &stored?.answer;
        match item.variant(self.id.as_ref()?) {
            Ok(variant) => {
                let given = shortened(&plain_line(&variant.show(answer)), ANSWER_CHARS_MAX);
                let right = variant.show(&variant.right_answer());
                let kept = Answer::stored(shortened(answer.as_str(), ANSWER_CHARS_MAX));
                Some((variant.is_right(answer), ProblemGrade { given, right, answer: kept }))
            }
            Err(error) => {
                self.unmatched += 1;
                self.notes.push(format!("Item {number} cannot be checked: {error}."));
                None
            }
        }
    }

    /// Takes away the points for problems, because the receipt was made for another id.
    pub(super) fn void_problems(&mut self, reason: &str) {
        let (mut answered, mut right) = (0, 0);
        for item in self.items.iter_mut().filter(|item| item.problem.is_some()) {
            (answered, right) = (answered + 1, right + item.score);
            (item.score, item.is_done, item.answers, item.problem) = (0, false, vec![None], None);
        }
        self.score -= right;
        self.done -= answered;
        let id = quoted(self.id.as_ref().map_or("", StudentId::as_str));
        self.flag(&format!(
            "The receipt was made for the id “{id}”, {reason}. Its problems earn no points; for \
             that id they would earn {right}."
        ));
    }
}
