//! The digests under which work in a tour is stored. What goes into them must not change.
//!
//! They come from the text of each script, so a course shows how it stands without playing any.
//! Neither the name of a script's file nor its position makes a difference.

use super::tour_key;
use crate::course::identity::StoryIdentity;
use crate::course::outline::{Outline, of_all, of_text, of_words, short};
use crate::tour::Tour;
use faultline_script::{Substance, substance};
use serde_json::json;
use std::cell::RefCell;
use std::ops::Range;
use std::sync::Arc;

#[derive(PartialEq, Eq, Debug)]
pub(super) struct Chapter {
    pub(super) number: usize,
    pub(super) key: String,
    pub(super) title: String,
    pub(super) range: Range<usize>,
    pub(super) scripts: Vec<Script>,
}

#[derive(PartialEq, Eq, Debug)]
pub(super) struct Script {
    /// Its index in the tour.
    pub(super) index: usize,
    /// A digest of its run, by which a stored place finds it within its chapter.
    pub(super) id: String,
    pub(super) outline: Outline,
    /// The digests of the questions that are among the tour's `guesses`.
    pub(super) guesses: Vec<String>,
    /// See [`StoryIdentity::numbers`].
    numbers: Vec<Vec<usize>>,
}

thread_local! {
    /// The page makes the items of a ready course again for each link to it.
    static READ: RefCell<Vec<(Tour, Vec<Arc<Chapter>>)>> = const { RefCell::new(Vec::new()) };
}

pub(super) fn chapters_of(tour: Tour) -> Vec<Arc<Chapter>> {
    READ.with_borrow_mut(|read| {
        if let Some((_, chapters)) = read.iter().find(|(known, _)| *known == tour) {
            return chapters.clone();
        }
        let chapters =
            Vec::from_iter((1..).zip(tour.chapters()).map(|(number, (title, range))| {
                let (key, scripts) =
                    (format!("{}/{number}", tour_key(tour)), scripts(tour, &range));
                Arc::new(Chapter { number, key, title, range, scripts })
            }));
        read.push((tour, chapters.clone()));
        chapters
    })
}

fn scripts(tour: Tour, range: &Range<usize>) -> Vec<Script> {
    let mut all: Vec<Script> = Vec::new();
    for index in range.clone() {
        let mut script = Script::read(tour, index);
        // A chapter may tell the same run twice.
        while all.iter().any(|other| other.id == script.id) {
            script.id = short(&[of_text(&script.id)]);
        }
        all.push(script);
    }
    all
}

impl Script {
    fn read(tour: Tour, index: usize) -> Self {
        let Substance { run, questions, tasks } = substance(tour.scripts[index]);
        let run = Vec::from_iter(run.iter().map(|line| of_text(line)));
        let known = |words: &str| of_words(&json!({ "known_as": words }));
        let (mut outline, mut numbers, mut guesses) = (Outline::default(), Vec::new(), Vec::new());
        for question in questions {
            let answers = question.answers.iter();
            let answers = Vec::from_iter(answers.map(|it| of_all(&[known(&it.0), of_text(&it.1)])));
            let deciding = of_all(&run[..question.decided_after.unwrap_or(run.len())]);
            let in_any_order = answers.iter().copied().fold(0, u64::wrapping_add);
            let id = short(&[deciding, known(&question.words), in_any_order]);
            if tour.guesses.iter().any(|words| *words == question.words) {
                guesses.push(id.clone());
            }
            outline.questions.push(id);
            let rank = |own: &u64| answers.iter().filter(|other| *other < own).count();
            numbers.push(answers.iter().map(rank).collect());
        }
        for rules in tasks {
            let rules = rules.iter().map(|rule| of_text(rule)).fold(0, u64::wrapping_add);
            outline.tasks.push((short(&[of_all(&run), rules]), 0));
        }
        Self { index, id: short(&run), outline, guesses, numbers }
    }

    /// Gives these digests to the script once it is played; `None` if that is another story.
    pub(super) fn identify(&self, played: StoryIdentity) -> Option<StoryIdentity> {
        let fits = played.numbers.iter().map(Vec::len).eq(self.numbers.iter().map(Vec::len))
            && played.outline.tasks.len() == self.outline.tasks.len();
        let (outline, numbers) = (self.outline.clone(), self.numbers.clone());
        fits.then_some(StoryIdentity { outline, numbers, ..played })
    }
}
