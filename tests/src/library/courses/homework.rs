//! Graded mode, and problems of which each student gets a different variant.

use super::read;
use crate::library::receipts::{grade, receipt};
use faultline_teaching::course::{
    COMPACT_CHARS_MAX, Course, ITEMS_MAX, Item, Mode, Progress, StudentId,
};
use faultline_teaching::problem::{Answer, kinds};
use faultline_wasm::result_message::ResultMessage;
use serde_json::json;
use std::collections::BTreeSet;

const HOMEWORK: &str = "title = 'Week 5'\nmode = 'graded'\nid_hint = 'Your student number'\n\
    items = [{ problem = 'paxos-value' }, { problem = 'Paxos_Value' }]";

pub(super) fn homework() -> Course {
    read(HOMEWORK).expect("it is sound")
}

pub(super) fn id(text: &str) -> StudentId {
    StudentId::new(text).expect("it is an id")
}

/// The progress of a student who answers every problem correctly.
pub(super) fn solved(course: &Course, student: &str) -> Progress {
    let mut progress = Progress::default();
    progress.set_student(course, id(student));
    for item in course.items().iter().filter(|item| item.problem_kind().is_some()) {
        let variant = item.variant(&id(student)).expect("it is a problem");
        assert!(progress.note_answer(item, &variant, &variant.right_answer()));
    }
    progress
}

#[test]
fn problems_get_a_version_and_a_seed_that_every_form_of_the_course_keeps() {
    let course = homework();
    let keys: Vec<&str> = course.items().iter().map(Item::key).collect();
    assert_eq!(keys, ["problem/paxos-value/1/1", "problem/paxos-value/1/2"]);
    for written in [course.to_toml(), course.to_json(), course.link(None)] {
        assert_eq!(read(&written).as_ref(), Ok(&course));
    }
    assert_eq!(Item::from_link(&course.items()[1].link()).expect("it is sound").key(), keys[1]);
    let seeded = read(&HOMEWORK.replace("Value'", "Value', seed = '1'")).expect("it is sound");
    assert_eq!((seeded.id(), seeded.items()[0].key()), (course.id(), keys[1]));
}

#[test]
fn a_mistake_in_homework_is_named() {
    for (right, wrong, expected) in [
        ("'graded'", "'exam'", "write practice or graded"),
        ("Paxos_Value", "paxos-valeu", "paxos-value"),
        ("Value'", "Value', version = 99", "no version 99"),
        ("Value'", "Value', seed = -1", "whole number"),
        ("alue'", "alue', seed = 4", "the same kind and the same seed"),
        ("problem = 'Paxos_Value'", "concept = 'quorum', seed = 4", "only a problem"),
    ] {
        let error = read(&HOMEWORK.replace(right, wrong)).expect_err(wrong);
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn the_mode_changes_neither_the_digest_nor_the_grade_of_an_earlier_receipt() {
    let course = read(include_str!("../../../courses/course.toml")).expect("it is sound");
    let ann = include_str!("../../../courses/receipts/ann.txt");
    assert!(course.mode().is_practice() && !course.to_json().contains("\"mode\""));
    let before = grade(&course, ann);
    assert!(["id", "student", "flagged"].iter().all(|key| json!(before).get(key).is_none()));
    let graded = read(&course.clone().with_mode(Mode::Graded).link(None)).expect("it is sound");
    assert_eq!((graded.mode(), graded.id()), (Mode::Graded, course.id()));
    assert_eq!(grade(&graded, ann), before);
}

#[test]
fn a_variant_follows_the_course_the_item_and_the_id_however_that_is_typed() {
    let seed = |course: &Course, item: usize, student: &str| {
        course.items()[item].variant_seed(&id(student)).expect("it is a problem")
    };
    let (course, other) = (homework(), read(&HOMEWORK.replace("[{", "['quorum', {")));
    let own = seed(&course, 0, "s-123");
    let others = [seed(&course, 1, "s-123"), seed(&course, 0, "s-124")];
    let elsewhere = seed(&other.expect("it is sound"), 1, "s-123");
    assert_eq!(BTreeSet::from([own, others[0], others[1], elsewhere]).len(), 4);
    for spelling in [" S-123\n", "s – 123", "Ｓ－１２３", "s-123\u{200b}"] {
        assert_eq!(seed(&course, 0, spelling), own, "{spelling}");
    }
    assert_eq!(seed(&course, 0, "00123"), seed(&course, 0, "123"));
    assert_eq!(seed(&course.with_mode(Mode::Solutions), 0, "s-123"), own);
    assert_eq!(own, 13_039_780_973_859_310_165, "released homework must keep its variants");
}

#[test]
fn neither_another_id_nor_starting_again_gives_a_second_attempt() {
    let (course, mut progress) = (homework(), Progress::default());
    let item = &course.items()[0];
    let variant = item.variant(&id("s1")).expect("it is a problem");
    progress.set_student(&course, id("s1"));
    assert!(progress.note_answer(item, &variant, &Answer::stored("wrong")));
    progress.set_student(&course, id("s2"));
    assert_eq!(course.standing(&progress).done, 0);
    assert!(!grade(&course, &receipt(&course, "Ann", &progress)).is_flagged);
    progress.forget(&course, &[]);
    progress.set_student(&course, id("S1"));
    progress.forget(&course, &[]);
    progress.forget(&Course::new("Practice", "", vec![item.clone()]).expect("it is sound"), &[]);
    progress.merge(&solved(&course, "s1"));
    assert!(!progress.note_answer(item, &variant, &variant.right_answer()));
    let graded = grade(&course, &receipt(&course, "Ann", &progress));
    assert_eq!((graded.score, &graded.items[0].answers), (1, &vec![Some(false)]));
    progress.forget(&course.clone().with_mode(Mode::Practice), &[]);
    assert_eq!(course.standing(&progress).done, 2);
}

#[test]
fn a_receipt_restores_the_id_and_a_host_gets_no_score_before_the_solutions() {
    let course = homework();
    let restored = Progress::from_text(&receipt(&course, "Ann", &solved(&course, "s1")));
    let mut progress = restored.expect("a receipt is progress too");
    let told = |course: &Course, progress: &Progress| {
        let message = json!(ResultMessage::progress(course, progress, None));
        json!([message["done"], message["score"], message["graded"]])
    };
    assert_eq!(told(&course, &progress), json!([2, 0, true]));
    assert_eq!(told(&course.clone().with_mode(Mode::Solutions), &progress), json!([2, 2, true]));
    progress.set_platform_student(id("s2"));
    assert_eq!(told(&course, &progress), json!([0, 0, true]));
}

#[test]
fn the_answers_to_the_largest_homework_fit_into_the_record_of_a_platform() {
    let kinds: Vec<_> = kinds().collect();
    // The editor's seeds have six digits.
    let seeds = (1..).map(|number: u32| number.wrapping_mul(2_654_435_761) % 1_000_000);
    let items = kinds.iter().cycle().zip(seeds).map(|(kind, seed)| Item::problem(kind, seed));
    let course = Course::new("All", "", items.take(ITEMS_MAX).collect()).expect("it is sound");
    let record = course.compact_record(&solved(&course, "ann.smith@example.edu"));
    assert!(record.len() <= COMPACT_CHARS_MAX * 3 / 4, "{} characters", record.len());
    let resumed = Progress::from_text(&record).expect("it was just written");
    assert_eq!(course.standing(&resumed).score, ITEMS_MAX);
}
