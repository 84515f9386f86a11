//! The receipts and links in `tests/courses/library/`, which commit 4c887e09 has written.

use super::released_digests::{facts, record};
use super::{RETOLD_STORIES, STORIES, Story, read_file, story};
use crate::course::recognition::{is_same_story, original};
use crate::course::{Course, CourseFile, Gradebook, Item, ItemKind, Progress};
use faultline_scenario::{Scenario, link};

/// The courses that have all stories with a question or a task, each with its points.
const COURSES: [(&str, usize); 4] =
    [("stories-1", 118), ("stories-2", 120), ("stories-3", 111), ("stories-4", 30)];

fn stored(name: &str) -> String {
    read_file(&format!("tests/courses/library/{name}"))
}

/// Grades the receipts in the courses that `change` makes of the stored ones.
fn assert_full_marks(change: impl Fn(Course) -> Course) {
    let record = record();
    for (name, points) in COURSES {
        let file = CourseFile::from_bytes(stored(&format!("{name}.toml")).as_bytes());
        let course = change(file.and_then(|file| file.course()).expect("it opens"));
        let receipt = stored(&format!("{name}-receipt.txt"));
        let progress = Progress::from_text(&receipt).expect("it opens");
        let withdrawn = facts(&record).filter(|fact| fact.kind == "withdrawn").filter(|fact| {
            progress.results.get(fact.story).is_some_and(|done| {
                done.answers.contains_key(fact.digest) || done.solutions.contains_key(fact.digest)
            })
        });
        let points = points - withdrawn.count();
        assert_eq!(course.standing(&progress).score, points, "{name}, as the page shows it");
        let mut book = Gradebook::new(course).expect("all protocols are there");
        book.add(name, receipt.as_bytes());
        let grade = book.grades().pop().unwrap_or_else(|| panic!("{:?}", book.refused()));
        // A solution of a task that was withdrawn may solve the new one.
        assert!(grade.score >= points && grade.failed == 0, "{name}: {:?}", grade.notes);
    }
}

#[test]
fn receipts_for_the_whole_library_get_full_marks() {
    assert_full_marks(|course| course);
}

#[test]
fn they_get_full_marks_when_every_text_and_all_pointing_has_changed() {
    let retold = |item: &Item| {
        let Story { name, file, scenario } = story(&RETOLD_STORIES, item.key());
        assert_ne!(scenario.title, item.title());
        Item::of_library_file(name, file, scenario.clone())
    };
    assert_full_marks(|course| {
        let items = course.items().iter().map(retold).collect();
        Course::of_any_length("Retold", "", items).expect("it is sound")
    });
}

fn whole_links() -> Vec<(String, String)> {
    let parts = |line: &str| line.split_once(' ').map(|(name, link)| (name.into(), link.into()));
    stored("whole-links.txt").lines().filter_map(parts).collect()
}

fn name_in_library(scenario: &Scenario) -> Option<String> {
    original(scenario).map(|(name, _)| name)
}

#[test]
fn a_whole_link_of_a_release_is_recognised_as_its_story() {
    for (name, link) in whole_links() {
        let linked = link::decode(&link).expect("it opens");
        assert_eq!(name_in_library(&linked).as_ref(), Some(&name));
        assert!(is_same_story(&linked, &story(&RETOLD_STORIES, &name).scenario), "{name}");
        assert_eq!(Item::story_or_own(linked), Item::story(&name));
    }
}

#[test]
fn a_course_that_carries_such_a_link_keeps_its_key_and_its_digests() {
    let found = whole_links().into_iter().find(|(name, _)| name == "raft/leader-cut-off");
    let (name, link) = found.expect("it is stored");
    let carried = Item::from_link(&link).expect("it opens");
    assert_eq!((carried.kind(), carried.key()), (ItemKind::Own, "own/5a8f346683b4"));
    let of_today = Item::own(story(&RETOLD_STORIES, &name).scenario.clone()).expect("it is sound");
    assert_eq!(carried.outline(), of_today.outline());
    assert_eq!(carried.own_scenario().and_then(name_in_library), Some(name));
}

#[test]
fn every_story_is_recognised_under_its_released_titles_in_any_words() {
    let record = record();
    for fact in facts(&record).filter(|fact| fact.kind == "edition") {
        let retold = story(&RETOLD_STORIES, fact.story).scenario.clone();
        let linked = Scenario { title: fact.details.to_owned(), ..retold };
        assert_eq!(name_in_library(&linked).as_deref(), Some(fact.story));
    }
}

#[test]
fn a_teachers_copy_keeps_its_words_and_another_question_makes_another_story() {
    let copy = || story(&STORIES, "raft/first-leader").scenario.clone();
    let mut reworded = copy();
    reworded.steps[0].text = "My own words.".to_owned();
    assert_eq!(Item::story_or_own(reworded).map(|item| item.kind()), Ok(ItemKind::Own));

    let mut asks_otherwise = copy();
    for question in asks_otherwise.steps.iter_mut().filter_map(|step| step.question.as_mut()) {
        question.answers.iter_mut().flat_map(|it| &mut it.condition).for_each(|it| it.at_us.0 += 1);
    }
    let retitled = Scenario { title: "Mine".to_owned(), ..copy() };
    let without_steps = Scenario { steps: Vec::new(), ..copy() };
    for other in [asks_otherwise, retitled, without_steps, Scenario { seed: 99, ..copy() }] {
        assert_eq!(name_in_library(&other), None);
    }
}
