//! What the student has answered in practice. It lasts until the page is reloaded.

use super::Variant;
use crate::base::words;
use faultline_lab::problem::{Answer, Kind};
use std::cell::RefCell;

thread_local! {
    static ATTEMPTS: RefCell<Vec<Attempt>> = const { RefCell::new(Vec::new()) };
}

/// The student's work on one variant.
#[derive(Clone)]
pub(super) struct Attempt {
    kind: &'static Kind,
    number: u32,
    was_right_at_once: bool,
    pub(super) answer: Option<Answer>,
    /// Whether the student has found the answer, or has asked for it.
    pub(super) is_over: bool,
}

impl Attempt {
    fn is_at(&self, variant: &Variant) -> bool {
        (self.kind, self.number) == (variant.kind, variant.number)
    }
}

pub(super) fn of(variant: &Variant) -> Option<Attempt> {
    ATTEMPTS.with_borrow(|all| all.iter().find(|attempt| attempt.is_at(variant)).cloned())
}

/// Notes an answer, or with `None` that the student has asked for the right one.
pub(super) fn note(variant: &Variant, answer: Option<Answer>) {
    let is_right = answer.as_ref().is_some_and(|answer| variant.problem.is_right(answer));
    let is_over = is_right || answer.is_none();
    ATTEMPTS.with_borrow_mut(|all| match all.iter_mut().find(|attempt| attempt.is_at(variant)) {
        Some(attempt) => {
            attempt.answer = answer.or(attempt.answer.take());
            attempt.is_over = is_over;
        }
        None => {
            let Variant { kind, number, .. } = *variant;
            all.push(Attempt { kind, number, was_right_at_once: is_right, answer, is_over });
        }
    });
}

/// How the student has done at a kind, once there is something to say.
pub(super) fn tally(kind: &Kind) -> Option<String> {
    ATTEMPTS.with_borrow(|all| {
        let attempts = all.iter().filter(|attempt| attempt.kind == kind);
        let count = attempts.clone().count();
        let right = attempts.filter(|attempt| attempt.was_right_at_once).count();
        let counts = [("right", right.into()), ("count", count.into())];
        (count > 0).then(|| words::say("page-practice-tally", &counts))
    })
}
