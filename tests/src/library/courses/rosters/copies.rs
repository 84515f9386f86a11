//! Identical receipts count once, unless different students have handed them in.

use super::{CANVAS, MAILED, MOODLE, SPREADSHEET, homework, receipt, solved, with_roster};
use crate::library::courses::{STORY, answered, story_from};
use crate::library::receipts::{course_of, progress_of};
use faultline_teaching::course::Gradebook;

/// Ann's receipt in each of these files.
fn with_copies(files: &[&str]) -> Gradebook {
    let mut book = Gradebook::new(homework()).expect("all protocols are there");
    let text = receipt(&homework(), "Ann Østby", &solved(&homework(), "701"));
    files.iter().for_each(|file| book.add(file, text.as_bytes()));
    book
}

/// The file, the score and the flag of each row.
fn assert_rows(book: &Gradebook, expected: &[(&str, usize, bool)]) {
    let grades = book.grades();
    let rows: Vec<_> = grades.iter().map(|it| (&*it.file, it.score, it.is_flagged)).collect();
    assert_eq!(rows, expected);
}

#[test]
fn a_receipt_and_its_identical_copy_are_one_student() {
    for [copy, original] in [
        ["receipt (1).txt", "receipt.txt"],
        ["ostbyann_11_90002_receipt-1.txt", CANVAS[0]],
        ["Pasted text 1", MOODLE[0]],
        ["Ann Østby/Version 2/r.txt", "Ann Østby/r.txt"],
    ] {
        let book = with_copies(&[copy, original]);
        assert_rows(&book, &[(original, 2, false)]);
        assert_eq!(book.grades()[0].notes, [format!("The same receipt is in {copy}.")]);
        let book = with_roster(book, SPREADSHEET);
        assert_rows(&book, &[(original, 2, false)]);
        assert_eq!(book.report().receipts, 1);
    }
}

#[test]
fn a_folder_that_is_added_again_changes_nothing() {
    let (mut book, mut tables) = (with_copies(&[]), Vec::new());
    for _ in 0..2 {
        // Files that are chosen one by one may all have the same name.
        for (name, id) in [("Ann", "701"), ("Bob", "702")] {
            book.add("r.txt", receipt(&homework(), name, &solved(&homework(), id)).as_bytes());
        }
        book.add("essay.txt", b"An essay");
        tables.push((book.to_csv(), book.refused().len()));
    }
    assert_rows(&book, &[("r.txt", 2, false); 2]);
    assert_eq!(tables[0], tables[1]);
    book.remove(book.grades()[0].sources());
    assert!(book.grades().iter().map(|grade| &grade.name).eq(["Bob"]));
}

#[test]
fn another_students_copy_does_not_absorb_the_original_and_its_row_can_be_removed() {
    let mut book = with_roster(with_copies(&[MOODLE[2], MAILED[0], MAILED[1]]), SPREADSHEET);
    assert_rows(&book, &[(MAILED[0], 2, false), (MOODLE[2], 0, true)]);
    book.remove(book.grades()[0].sources());
    assert_rows(&book, &[(MOODLE[2], 0, true)]);
}

#[test]
fn a_copy_in_a_course_without_problems_is_flagged_and_keeps_its_points() {
    let story = story_from(STORY);
    let course = course_of(&story);
    let text = receipt(&course, "Ann Østby", &progress_of(&answered(&story, 1)));
    let mut book = Gradebook::new(course).expect("Raft is there");
    let namesake = "Ann Østby_14_assignsubmission_file/receipt.txt";
    for file in [MOODLE[0], namesake, MOODLE[2]] {
        book.add(file, text.as_bytes());
    }
    let score = book.grades()[0].score;
    let expected = [(MOODLE[0], score, false), (namesake, score, false), (MOODLE[2], score, true)];
    assert_eq!(score, 1);
    assert_rows(&book, &expected);
    assert_rows(&with_roster(book, SPREADSHEET), &expected);
}
