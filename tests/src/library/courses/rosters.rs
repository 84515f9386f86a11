//! Grading finds out whose id a receipt was made for, from a roster or from the names of files.

mod copies;
mod maximum;
mod platforms;

use super::homework::{homework, solved};
use crate::library::receipts::{grade, receipt};
use faultline_teaching::course::{Gradebook, Receipt, Roster, is_submitted_file};
use serde_json::json;

const SPREADSHEET: &str = "name,id\nAnn Østby,0701\nBob Lee,0702\nEve Müller,0703\n";
const MOODLE_PARTICIPANTS: &str = "\u{feff}\"First name\",\"Last name\",\"ID number\",\
    \"Email address\",Groups\nAnn,Østby,701,ann@example.edu,A\nBob,Lee,702,bob@example.edu,A\n\
    Eve,Müller,703,eve@example.edu,B";
const MOODLE_WORKSHEET: &str = "Identifier,\"Full name\",\"ID number\",Status\n\
    \"Participant 11\",\"Ann Østby\",701,Submitted\n\"Participant 12\",\"Bob Lee\",702,\n\
    \"Participant 13\",\"Eve Müller\",703,\n";
const CANVAS_GRADEBOOK: &str = "Student,ID,SIS User ID,SIS Login ID,Section,Week 5 (701)\n\
    ,,,,,Manual Posting\n    Points Possible,,,,,2.00\n\"Østby, Ann\",11,701,ann,A,\n\
    \"Lee, Bob\",12,702,bob,A,\n\"Müller, Eve\",13,703,eve,A,701\n";
const GERMAN_EXCEL: &[u8] = b"sep=;\r\nVerteilte Systeme;;\r\n;;\r\nName;Vorname;Matrikel-Nr.\r\n\
    \xd8stby;Ann;=\"0701\"\r\nLee;Bob;702,00\r\nM\xfcller;Eve; 703\r\n;;\r\n";

/// What the files of Ann, Bob and Eve are called. Eve tries to pass hers off as Ann's.
const MOODLE: [&str; 3] = [
    "Ann Østby_11_assignsubmission_file/receipt.txt",
    "week 5/Bob Lee_12_assignsubmission_onlinetext_/onlinetext.html",
    "Eve Mu\u{308}ller_13_assignsubmission_file_Ann Østby_11_assignsubmission_file_701.txt",
];
const CANVAS: [&str; 3] = [
    "ostbyann_11_90001_receipt.txt",
    "leebob_12_text.html",
    "müllereve_LATE_13_90003_Ann Østby_11_assignsubmission_file_701.txt",
];
const MAILED: [&str; 3] = ["a.txt", "b.txt", "c.txt"];

/// The name and the id in each receipt.
type Receipts<'a> = [(&'a str, &'a str); 3];
const UNCHANGED_COPY: Receipts = [("Ann Østby", "701"), ("Bobby Lee", "702"), ("Ann Østby", "701")];
const RENAMED_COPY: Receipts = [("Ann Østby", "701"), ("Bobby Lee", "702"), ("Eve Müller", "701")];
const RESPELLED_COPY: Receipts = [("Ann Østby", "701"), ("Bobby Lee", "702"), ("Ann Ostby", "701")];
const EVE_IS_CAUGHT: [(usize, bool); 3] = [(2, false), (2, false), (0, true)];

fn graded(files: [&str; 3], receipts: Receipts) -> Gradebook {
    let course = homework();
    let mut book = Gradebook::new(course.clone()).expect("all protocols are there");
    for (file, (name, id)) in files.into_iter().zip(receipts) {
        book.add(file, receipt(&course, name, &solved(&course, id)).as_bytes());
    }
    book
}

fn with_roster(mut book: Gradebook, roster: impl AsRef<[u8]>) -> Gradebook {
    book.set_roster(Some(Roster::from_bytes(roster.as_ref()).expect("it is a roster")));
    book
}

/// The score of each file, and whether it is flagged.
fn outcome(book: &Gradebook, files: [&str; 3]) -> [(usize, bool); 3] {
    let grades = book.grades();
    let of_file = |file| grades.iter().find(|grade| grade.file == file).expect("it was graded");
    files.map(of_file).map(|grade| (grade.score, grade.is_flagged))
}

#[test]
fn every_kind_of_roster_catches_a_copy_in_every_kind_of_export() {
    let tabs = format!("\u{feff}{}", SPREADSHEET.replace(',', "\t"));
    let utf_16: Vec<u8> = tabs.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let texts = [SPREADSHEET, MOODLE_PARTICIPANTS, MOODLE_WORKSHEET, CANVAS_GRADEBOOK];
    for files in [MOODLE, CANVAS, ["701.txt", "Lee, Bob/receipt.txt", "703/701.txt"]] {
        for receipts in [UNCHANGED_COPY, RENAMED_COPY] {
            let mut book = graded(files, receipts);
            for roster in texts.map(str::as_bytes).into_iter().chain([GERMAN_EXCEL, &utf_16]) {
                book = with_roster(book, roster);
                assert_eq!(outcome(&book, files), EVE_IS_CAUGHT, "{}", book.to_csv());
                assert_eq!(book.roster().map(|roster| roster.students().len()), Some(3));
            }
            let csv = book.to_csv();
            let row = csv.lines().find(|row| row.starts_with("\"Eve Müller\","));
            assert!(row.is_some_and(|row| row.contains("703\",1,")), "not her own id: {csv}");
        }
    }
}

#[test]
fn the_names_of_files_catch_a_copy_without_a_roster() {
    let by_number = |copied| [("Ann Østby", "11"), ("Bob Lee", "12"), ("Eve Müller", copied)];
    for files in [MOODLE, CANVAS] {
        for receipts in [UNCHANGED_COPY, by_number("11"), by_number("99")] {
            assert_eq!(outcome(&graded(files, receipts), files), EVE_IS_CAUGHT, "{receipts:?}");
        }
        let of_stranger = graded(files, [("Ann", "701"), ("Bob", "702"), ("Zoe Park", "799")]);
        assert_eq!(outcome(&of_stranger, files), [(2, false), (2, false), (2, true)]);
    }
}

#[test]
fn equal_ids_are_flagged_and_keep_their_points_if_nothing_says_whose_they_are() {
    for (files, book) in [
        (MAILED, graded(MAILED, RENAMED_COPY)),
        (MAILED, with_roster(graded(MAILED, RESPELLED_COPY), SPREADSHEET)),
        (MAILED, with_roster(graded(MAILED, RENAMED_COPY), "701\n702\n703")),
        (MOODLE, graded(MOODLE, RENAMED_COPY)),
    ] {
        assert_eq!(outcome(&book, files), [(2, true), (2, false), (2, true)], "{}", book.to_csv());
    }
    let by_typed_name = with_roster(graded(MAILED, RENAMED_COPY), SPREADSHEET);
    assert_eq!(outcome(&by_typed_name, MAILED), EVE_IS_CAUGHT);
}

#[test]
fn any_id_in_a_students_row_counts_so_the_teacher_can_accept_a_mistyped_one() {
    let book = graded(MOODLE, [("Ann", "Ann@Example.edu"), ("Bob", "bob"), ("Eve", "730")]);
    let book = with_roster(book, MOODLE_PARTICIPANTS);
    assert_eq!(outcome(&book, MOODLE), EVE_IS_CAUGHT);
    assert!(book.to_csv().contains("for that id they would earn 2."));
    let amended = MOODLE_PARTICIPANTS.replace("Groups", "Groups,other id") + ",730\nZoe,Park,704";
    let book = with_roster(book, amended);
    assert_eq!(outcome(&book, MOODLE), [(2, false); 3]);
    assert_eq!(book.roster().expect("it was set").without_receipt(&book.grades()), ["Zoe Park"]);
}

#[test]
fn a_receipt_whose_id_was_replaced_earns_nothing() {
    let course = homework();
    let mut copy = json!(Receipt::new(&course, "Eve", &solved(&course, "701")).expect("a name"));
    for id in [json!("703"), json!(null)] {
        copy["student"] = id;
        let forged: Receipt = serde_json::from_value(copy.clone()).expect("it has the form");
        let grade = grade(&course, &forged.to_text());
        assert_eq!((grade.score, grade.is_flagged), (0, true));
    }
}

#[test]
fn a_roster_that_cannot_be_used_says_why() {
    for (roster, expected) in [
        ("", "no student"),
        ("Ann Østby,A\nBob Lee,B", "put the heading “id”"),
        ("name;id\r\nAnn;701\r\nBob;2,02611E+11\r\n", "line 3: the id “2,02611E+11” was rounded"),
        ("name,id\nAnn,\"701\nBob,702\n", "quotation marks"),
        ("PK\u{3}\u{4}", "save the roster as CSV"),
        (&"7\n".repeat(10_001), "at most 10000 rows"),
    ] {
        let error = Roster::from_bytes(roster.as_bytes()).expect_err(expected).to_string();
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn a_file_from_a_platform_is_never_taken_for_the_teachers() {
    assert!(MOODLE.into_iter().chain(CANVAS).all(is_submitted_file));
    let own = ["courseid_812_participants.csv", "2026-09-30T1137_Grades-CS425.csv", "week_5.toml"];
    assert!(!own.into_iter().any(is_submitted_file));
}

#[test]
fn a_copy_is_listed_under_its_sender_if_the_roster_has_only_ids() {
    let grades = with_roster(graded(CANVAS, UNCHANGED_COPY), "701\n702\n703").grades();
    let copy = grades.iter().find(|grade| grade.is_flagged).expect("the copy is flagged");
    assert_eq!((copy.student.as_deref(), copy.score), (Some("müllereve"), 0));
}

#[test]
fn a_copy_earns_nothing_even_if_the_roster_spells_its_sender_differently() {
    let roster = SPREADSHEET.replace("Eve Müller", "Eve Marie Mueller");
    let copy = with_roster(graded(MOODLE, RENAMED_COPY), &roster);
    assert_eq!(outcome(&copy, MOODLE), EVE_IS_CAUGHT);
    let own = graded(MOODLE, [("Ann", "701"), ("Bob", "702"), ("Eve", "703")]);
    assert_eq!(outcome(&with_roster(own, roster), MOODLE), [(2, false), (2, false), (2, true)]);
}

#[test]
fn a_platforms_number_that_equals_another_students_id_costs_no_points() {
    let roster = "11\n12\n13\n14";
    let honest = graded(MOODLE, [("Ann", "12"), ("Bob", "13"), ("Eve", "14")]);
    assert_eq!(outcome(&with_roster(honest, roster), MOODLE), [(2, false); 3]);
    let by_number = graded(CANVAS, [("Ann", "11"), ("Bob", "12"), ("Eve", "14")]);
    assert_eq!(outcome(&with_roster(by_number, roster), CANVAS), EVE_IS_CAUGHT);
}

#[test]
fn the_table_of_grades_is_not_taken_for_a_roster() {
    let table = graded(MOODLE, UNCHANGED_COPY).to_csv_file();
    let error = Roster::from_bytes(table.as_bytes()).expect_err("it gives Ann's id to Eve");
    assert!(error.to_string().contains("table of grades"), "{error}");
}
