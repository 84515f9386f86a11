//! Exercises as items of a course: in its file, in progress, and in grading.

use super::{exercise, programs};
use faultline_kernel::{KeyedRng, RngPurpose};
use faultline_teaching::course::{
    COMPACT_CHARS_MAX, Course, CourseFile, Grade, Gradebook, Item, ItemKind, Progress, Receipt,
};
use serde_json::json;

const COURSE: &str = r#"
title = "Week 1"
items = [{ exercise = "echo", note = "First." }, "code/exercise-unique-ids"]"#;

fn read(text: &str) -> Result<Course, String> {
    let file = CourseFile::from_bytes(text.as_bytes());
    file.and_then(|file| file.course()).map_err(|error| error.to_string())
}

fn course() -> Course {
    read(COURSE).expect("it is sound")
}

/// Progress that claims that these programs pass the two exercises.
fn claiming(claimed: [&str; 2]) -> Progress {
    let mut progress = Progress::default();
    for (name, program) in ["echo", "unique-ids"].into_iter().zip(claimed) {
        assert!(progress.note_passed(exercise(name), program));
    }
    progress
}

fn solution(name: &str) -> String {
    programs(exercise(name)).solution
}

fn grade(progress: &Progress) -> Grade {
    let receipt = Receipt::new(&course(), "Ann", progress).expect("it has a name");
    let mut book = Gradebook::new(course()).expect("there is an engine");
    book.add("ann.txt", receipt.to_text().as_bytes());
    book.grades().remove(0)
}

#[test]
fn an_exercise_is_an_item_in_files_and_links() {
    let course = course();
    assert!(course.items().iter().all(|it| it.kind() == ItemKind::Exercise));
    assert_eq!((course.points(), course.protocols()), (2, vec!["code"]));
    for written in [course.to_toml(), course.to_json(), format!("#{}", course.link(None))] {
        assert_eq!(read(&written).as_ref(), Ok(&course), "{written}");
    }
    let item = &course.items()[1];
    assert_eq!(item.link(), "p=code&scene=exercise-unique-ids");
    assert_eq!(Item::from_link(&item.link()).as_ref(), Ok(item));
    let error = read(&COURSE.replace("\"echo", "\"ping")).expect_err("there is none");
    assert!(error.contains("there is no exercise “ping”; there are echo, "), "{error}");
}

#[test]
fn grading_checks_the_program_and_believes_no_claim() {
    let right = claiming([&solution("echo"), &solution("unique-ids")]);
    let Grade { score, done, failed, notes, .. } = grade(&right);
    assert_eq!((score, done, failed, notes), (2, 2, 0, Vec::new()));
    let start = exercise("unique-ids").scenario().expect("it is sound").program;
    let forged = claiming(["for (;;);", &start]);
    assert_eq!(course().standing(&forged).score, 2);
    let Grade { score, done, failed, notes, .. } = grade(&forged);
    assert_eq!((score, done, failed), (0, 0, 2));
    assert!(notes[1].starts_with("The program of item 2 fails. Run 2: n1 gives"), "{notes:?}");
}

#[test]
fn a_receipt_of_commit_4c887e09_for_all_exercises_gets_full_marks() {
    let course = read(include_str!("../../../courses/library/exercises.toml")).expect("it opens");
    faultline_code::set_host_of_thread(faultline_engine::host());
    let mut book = Gradebook::new(course).expect("there is an engine");
    book.add("receipt.txt", include_bytes!("../../../courses/library/exercises-receipt.txt"));
    let Grade { score, max, notes, .. } = book.grades().remove(0);
    assert_eq!((score, max, notes), (6, 6, Vec::new()));
}

#[test]
fn a_program_of_another_version_counts_if_it_passes_and_is_not_called_forged() {
    let stored = |text: &str| json!({ "ended": true, "program": { "version": 9, "text": text } });
    let results = json!({ "results": {
        "code/exercise-echo": stored(&solution("echo")),
        "code/exercise-unique-ids": stored("for (;;);"),
    }});
    let Grade { score, failed, unmatched, .. } =
        grade(&serde_json::from_value(results).expect("it is progress"));
    assert_eq!((score, failed, unmatched), (1, 0, 1));
}

#[test]
fn starting_again_keeps_the_programs_that_another_course_needs() {
    let (course, mut progress) = (read(COURSE).unwrap(), claiming(["first", "ids"]));
    progress.forget(&course, &[&course.items()[0]]);
    let kept = ["echo", "unique-ids"].map(|name| progress.program(exercise(name)));
    assert_eq!(kept, [Some("first"), None]);
}

#[test]
fn the_program_that_passed_last_is_kept_and_an_older_file_does_not_replace_it() {
    let (echo, mut progress) = (exercise("echo"), claiming(["first", "ids"]));
    assert!(progress.note_passed(echo, "second") && !progress.note_passed(echo, "second"));
    progress.date_program(&echo.key(), 1);
    assert!(progress.merge(&claiming(["other", "other"])));
    let read = Progress::from_text(&progress.to_text()).expect("it was just written");
    assert_eq!(read.program(echo), Some("second"));
}

#[test]
fn a_program_that_a_platform_cannot_hold_is_lost_but_keeps_its_point() {
    let mut rng = KeyedRng::new(1, RngPurpose::Chaos, &[]);
    let noise: Vec<String> = (0..2_000).map(|_| rng.below(1 << 30).to_string()).collect();
    let long = format!("// {}\n{}", noise.join(" "), solution("unique-ids"));
    let whole = claiming([&solution("echo"), &long]);
    assert!(!course().fits_compact_record(&whole));
    assert!(course().fits_compact_record(&claiming(["short", "short"])));
    let record = course().compact_record(&whole);
    assert!(record.len() <= COMPACT_CHARS_MAX);
    let mut kept = Progress::from_text(&record).expect("it was just written");
    let standing = course().standing(&kept);
    assert_eq!((standing.score, standing.items[1].lost), (1, 1));
    assert_eq!(standing.with_lost_solutions(), (2, 2));
    let Grade { score, failed, unmatched, .. } = grade(&kept);
    assert_eq!((score, failed, unmatched), (1, 0, 1));
    let mut restored = kept.clone();
    assert!(restored.restore_lost(&whole) && restored == whole);
    assert!(kept.merge(&whole) && kept == whole);
}

#[test]
fn a_platform_holds_the_solutions_of_all_exercises() {
    let all = || faultline_guests::code::Exercise::all();
    let course = Course::new("All", "", all().map(Item::from).collect()).expect("it is sound");
    let mut progress = Progress::default();
    assert!(all().all(|it| progress.note_passed(it, &programs(it).solution)));
    assert_eq!(Progress::from_text(&course.compact_record(&progress)), Ok(progress));
}
