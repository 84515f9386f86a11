//! Work from two browsers is merged without losing any of it.

use super::homework::{homework, solved};
use crate::library::receipts::receipt;
use faultline_teaching::course::{Course, Item, Progress, StudentId};
use serde_json::json;

const KEY: &str = "code/exercise-echo";

/// Saved progress with one program. Earlier releases wrote no time, which is read as 0.
fn file(text: &str, points: usize, time_ms: u64) -> Progress {
    let program = json!({ "version": 1, "text": text, "points": points, "time_ms": time_ms });
    serde_json::from_value(json!({ "results": { KEY: { "program": program } } })).unwrap()
}

fn after_opening(files: &[&Progress]) -> Progress {
    let mut progress = Progress::default();
    for file in files {
        assert!(progress.merge(file) && !progress.merge(file));
    }
    Progress::from_text(&progress.to_text()).unwrap()
}

fn texts(progress: &Progress) -> Vec<&str> {
    progress.programs(KEY).iter().map(|program| program.text).collect()
}

#[test]
fn the_newer_program_counts_in_either_order() {
    for older in [file("old", 2, 0), file("old", 2, 1_800_000_000_000)] {
        let newer = file("new", 2, 1_800_000_000_001);
        assert_eq!(texts(&after_opening(&[&older, &newer])), ["new", "old"]);
        assert_eq!(texts(&after_opening(&[&newer, &older])), ["new", "old"]);
    }
}

#[test]
fn without_times_a_file_counts_unless_its_program_was_replaced() {
    let mut progress = after_opening(&[&file("old", 2, 0), &file("new", 2, 0)]);
    assert!(!progress.merge(&file("old", 2, 0)));
    assert_eq!(texts(&progress), ["new", "old"]);
}

#[test]
fn a_newer_program_with_fewer_points_is_kept_but_cannot_be_chosen() {
    let mut progress = after_opening(&[&file("good", 5, 1), &file("broken", 2, 2)]);
    assert!(!progress.choose_program(KEY, "broken"));
    assert_eq!(texts(&progress), ["good", "broken"]);
}

#[test]
fn a_chosen_program_stays_even_if_the_other_clock_was_ahead() {
    let mut progress = after_opening(&[&file("mine", 2, 1), &file("ahead", 2, 900)]);
    assert!(progress.choose_program(KEY, "mine"));
    progress.date_program(KEY, 5);
    assert!(!progress.merge(&file("ahead", 2, 900)));
    assert_eq!(texts(&progress), ["mine", "ahead"]);
}

#[test]
fn three_other_programs_are_kept_and_none_of_them_is_handed_in() {
    let files = [1, 2, 3, 4, 5].map(|time| file(&format!("p{time}"), 0, time));
    let progress = after_opening(&files.each_ref());
    assert_eq!(texts(&progress), ["p5", "p4", "p3", "p2"]);
    let items = faultline_guests::code::Exercise::all().map(Item::from).collect();
    let course = Course::new("All", "", items).unwrap();
    for text in [receipt(&course, "Ann", &progress), course.compact_record(&progress)] {
        assert_eq!(texts(&Progress::from_text(&text).unwrap()), ["p5"]);
    }
}

#[test]
fn answers_for_another_id_are_pointed_out() {
    let (course, mut progress) = (homework(), Progress::default());
    let saved = solved(&course, "s12");
    for (typed, other, done) in [("s21", Some("s12"), 0), ("S12", None, 2)] {
        progress.set_student(&course, StudentId::new(typed).unwrap());
        progress.merge(&saved);
        assert_eq!(progress.other_student(&saved).map(StudentId::as_str), other);
        assert_eq!(course.standing(&progress).done, done);
    }
}
