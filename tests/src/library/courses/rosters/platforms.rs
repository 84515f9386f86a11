//! The rosters and file names of each platform and language, and the scores that go back to them.

use super::{
    CANVAS, CANVAS_GRADEBOOK, EVE_IS_CAUGHT, MAILED, MOODLE, MOODLE_PARTICIPANTS, RENAMED_COPY,
    Receipts, SPREADSHEET, UNCHANGED_COPY, graded, homework, outcome, receipt, solved, with_roster,
};
use faultline_teaching::course::{Gradebook, is_submitted_file};

const HONEST: Receipts = [("Ann", "701"), ("Bob", "702"), ("Eve", "703")];
const BLACKBOARD: &str = "Week 5_LOGIN_attempt_2026-12-01-09-00-00_r.txt";

/// A pattern filled in for Ann, Bob and Eve.
fn for_each_student(pattern: &str) -> [String; 3] {
    [("Ann", "Østby", "1"), ("Bob", "Lee", "2"), ("Eve", "Müller", "3")].map(|(first, last, n)| {
        let named = pattern.replace("FIRST", first).replace("LAST", last);
        named.replace("LOGIN", &first.to_lowercase()).replace('%', n)
    })
}

fn roster(headings: &str, row: &str) -> String {
    format!("{headings}\r\n{}", for_each_student(row).join("\r\n"))
}

fn ids(book: &Gradebook) -> Vec<String> {
    book.grades().iter().map(|grade| grade.student_id().unwrap_or("none").to_owned()).collect()
}

#[test]
fn every_platform_and_language_gives_the_table_of_a_plain_roster() {
    let mut book = with_roster(graded(MOODLE, UNCHANGED_COPY), roster("name,id", "FIRST LAST,70%"));
    assert_eq!(outcome(&book, MOODLE), EVE_IS_CAUGHT);
    assert_eq!(ids(&book), ["701", "702", "703"]);
    let expected = book.to_csv();
    for (headings, row) in [
        ("Nombre,Apellido(s),Nombre de usuario,Dirección de correo", "FIRST,LAST,70%,LOGIN@x.org"),
        ("ID,Vollständiger Name,ID-Nummer,Bewertung", "Teilnehmer/in1%,FIRST LAST,70%,"),
        ("序号,姓名,学号", "%,FIRST LAST,70%"),
        ("Last Name\tFirst Name\tUsername\tStudent ID", "LAST\tFIRST\tLOGIN\t70%"),
        ("OrgDefinedId,Last Name,First Name,End-of-Line Indicator", "#70%,LAST,FIRST,#"),
        ("Week 5,Points\n\nDisplay ID,ID,Last Name,First Name,grade", "LOGIN,70%,LAST,FIRST,"),
        ("Name,Surname,Email,Campus card", "FIRST,LAST,LOGIN@x.org,70%.0"),
        ("Etunimi;Sukunimi;Tunnus;Tunnistenumero", "FIRST;LAST;LOGIN;70%"),
        ("name;id", "FIRST LAST;7,0%E+02"),
        ("", "70%,FIRST LAST,Student"),
    ] {
        book = with_roster(book, roster(headings, row));
        assert_eq!(book.to_csv(), expected, "{headings}");
    }
}

#[test]
fn the_code_page_of_a_short_roster_is_recognised() {
    for (bytes, name) in [
        (&b"\xd0\xd5\xc3\xfb,\xd1\xa7\xba\xc5\n\xd5\xc5\xc8\xfd,701"[..], "张三"),
        (&b"\xa9m\xa6W,\xbe\xc7\xb8\xb9\n\xb1i\xa4T,701"[..], "張三"),
        (&b"\x8e\x81\x96\xbc,id\n\x8eR\x93c,701"[..], "山田"),
        (&b"\xbc\xba\xb8\xed,\xc7\xd0\xb9\xf8\n\xb1\xe8\xb9\xce,701"[..], "김민"),
        (&b"\xd4\xc8\xce,id\n\xc0\xed\xed\xe0,701"[..], "Анна"),
        (&b"Jm\xe9no,P\xf8\xedjmen\xed,id\nJi\xf8\xed,\xc8apek,701"[..], "Jiří Čapek"),
        (&b"name,\xd6\xf0renci No\nAy\xfee,701"[..], "Ayşe"),
        (&b"name,id\n\xd8stby,701"[..], "Østby"),
        (&b"name,id\nH\xe9l\xe8ne,701"[..], "Hélène"),
    ] {
        assert_eq!(super::Roster::from_bytes(bytes).expect(name).students(), [name]);
    }
}

#[test]
fn a_roster_without_the_ids_of_the_class_is_an_error_and_costs_no_points() {
    let addresses = roster("First name,Last name,Email address", "FIRST,LAST,LOGIN@x.org");
    let book = with_roster(graded(MOODLE, HONEST), addresses);
    let error = book.check_roster().expect_err("it has no numbers").to_string();
    assert!(error.contains("3 of 3") && error.contains("“Email address”"), "{error}");
    assert_eq!(outcome(&book, MOODLE), [(2, false); 3]);
    assert!(book.to_import().is_err());
}

#[test]
fn a_gap_in_the_roster_costs_no_points_and_mixes_no_addresses_into_the_ids() {
    for (row, is_flagged) in
        [(",702@example.edu", false), (",bob@example.edu", true), (",", true), ("#N/A,", true)]
    {
        let roster = MOODLE_PARTICIPANTS.replace("702,bob@example.edu", row);
        let book = with_roster(graded(MOODLE, HONEST), roster);
        assert_eq!(outcome(&book, MOODLE), [(2, false), (2, is_flagged), (2, false)], "{row}");
        assert_eq!(ids(&book), ["701", "702", "703"]);
    }
}

#[test]
fn the_file_names_of_every_platform_reveal_a_copy() {
    for pattern in [
        BLACKBOARD,
        "HW_1_2026_LOGIN_poging_2026-12-01-09-00-00_Ann Østby_11_assignsubmission_file_r.txt",
        "FIRST LAST_1%_assignsubmission_file_x_ann_attempt_2026-12-01-09-00-00_r.txt",
        "471%-98765 - FIRST LAST - Dec 1, 2026 900 AM/r.txt",
        "471%-98765 - FIRST LAST - 1 dec 2026 900 - r.txt",
        "Week 5/LAST, FIRST(LOGIN)/Submission attachment(s)/r.txt",
        "Abgaben/LAST_FIRST_LOGIN_471%/701.txt",
        "Submitted files/FIRST LAST/Week 5/Version 1/701.txt",
        "Week 5/receipt - FIRST LAST.txt",
    ] {
        let files = for_each_student(pattern);
        let files = files.each_ref().map(String::as_str);
        let book = with_roster(graded(files, UNCHANGED_COPY), MOODLE_PARTICIPANTS);
        assert_eq!(outcome(&book, files), EVE_IS_CAUGHT, "{pattern}");
        assert_eq!(ids(&book), ["701", "702", "703"]);
        assert!(files.into_iter().all(is_submitted_file));
    }
}

#[test]
fn blackboards_companion_files_give_names_and_are_graded_only_if_they_have_a_receipt() {
    let files = for_each_student(BLACKBOARD);
    let files = files.each_ref().map(String::as_str);
    assert_eq!(outcome(&with_roster(graded(files, HONEST), SPREADSHEET), files), [(2, false); 3]);
    let mut book = graded(files, UNCHANGED_COPY);
    for (file, text) in files.into_iter().zip(for_each_student("Name: FIRST LAST (LOGIN)\r\n")) {
        book.add(&file.replace("_r.", "."), text.as_bytes());
    }
    assert_eq!((outcome(&book, files), book.refused()), (EVE_IS_CAUGHT, &[][..]));
    let pasted = receipt(&homework(), "Zoe", &solved(&homework(), "704"));
    book.add("Week 5_zoe_attempt_2026-12-01-09-00-00.txt", pasted.as_bytes());
    assert_eq!(ids(&book), ["701", "702", "none", "704"]);
}

#[test]
fn decomposed_names_are_found_in_any_script() {
    let files = ["Nguye\u{302}\u{303}n", "\u{1100}\u{1175}\u{11b7}", "Андреи\u{306}"]
        .map(|name| format!("{name}_1_assignsubmission_file/r.txt"));
    let files = files.each_ref().map(String::as_str);
    let book = with_roster(graded(files, HONEST), "name,id\nNguyễn,701\n김,702\nАндрей,703");
    assert_eq!(outcome(&book, files), [(2, false); 3]);
}

#[test]
fn the_import_has_the_columns_that_each_platform_demands() {
    let canvas = "Student,ID,SIS User ID,SIS Login ID,Section,Week 5";
    let worksheet = "Identifier,ID number,Grade,Last modified (grade),Feedback comments";
    let mut book = graded(CANVAS, UNCHANGED_COPY);
    for (exported, headings, eve) in [
        (
            CANVAS_GRADEBOOK.to_owned(),
            &*format!("{canvas} (701)"),
            "\"Müller, Eve\",13,703,eve,A,0",
        ),
        (
            CANVAS_GRADEBOOK.replace("Week 5", "Week 5 (resit)"),
            &*format!("{canvas}\r\nPoints Possible,,,,,2"),
            "\"Müller, Eve\",13,703,eve,A,0",
        ),
        (
            roster(worksheet, "Participant 1%,70%,,-,Good"),
            "Identifier,ID number,Last modified (grade),Grade",
            "Participant 13,703,-,0",
        ),
    ] {
        book = with_roster(book, exported);
        let csv = book.to_import().expect("the roster fits").csv;
        let rows = csv.strip_prefix(&format!("{headings}\r\n")).expect(&csv);
        assert_eq!(rows.lines().skip(2).collect::<Vec<_>>(), [eve]);
    }
}

#[test]
fn the_import_has_no_column_that_its_platform_refuses_or_takes_for_an_assignment() {
    let mut book = graded(MAILED, UNCHANGED_COPY);
    for (headings, row, wanted) in [
        (
            "OrgDefinedId,Username,Last Name,First Name,Email,End-of-Line Indicator",
            "#70%,#LOGIN,LAST,FIRST,LOGIN@example.org,#",
            "OrgDefinedId,Username,Week 5 Points Grade,End-of-Line Indicator\r\n#701,#ann,2,#",
        ),
        (
            "OrgDefinedId,Name,Week 5 Points Grade <Numeric MaxPoints:2>",
            "#70%,FIRST LAST,",
            "OrgDefinedId,Week 5 Points Grade <Numeric MaxPoints:2>,End-of-Line Indicator\r\n\
             #701,2,#",
        ),
        (
            "Student,ID,Section,Email",
            "FIRST LAST,70%,A,LOGIN@example.org",
            "Student,ID,Section,Week 5\r\nPoints Possible,,,2\r\nAnn Østby,701,A,2",
        ),
        (
            "Student ID,Name,Email,Quiz [10]",
            "70%,FIRST LAST,LOGIN@example.org,9",
            "Student ID,Name,Week 5 [2]\r\n701,Ann Østby,2",
        ),
        (
            "Last Name,Username,Student ID,Last Access,Email",
            "LAST,LOGIN,70%,,LOGIN@example.org",
            "\"Last Name\",\"Username\",\"Student ID\",\"Week 5\"\r\n\
             \"Østby\",\"ann\",\"701\",\"2\"",
        ),
    ] {
        book = with_roster(book, roster(headings, row));
        let csv = book.to_import().expect("the roster fits").csv;
        assert!(csv.starts_with(&format!("{wanted}\r\n")), "{csv}");
    }
}

#[test]
fn the_import_leaves_out_strangers_and_students_with_different_scores() {
    let mut book = with_roster(graded(MAILED, RENAMED_COPY), SPREADSHEET);
    for (file, name, id) in [("d.txt", "Eve Müller", "703"), ("e.txt", "Zoe", "799")] {
        book.add(file, receipt(&homework(), name, &solved(&homework(), id)).as_bytes());
    }
    let import = book.to_import().expect("the roster fits");
    assert_eq!(import.csv, "name,id,Week 5\r\nAnn Østby,0701,2\r\nBob Lee,0702,2\r\n");
    assert!(import.left_out.iter().map(|it| &it.file).eq(["e.txt", "c.txt", "d.txt"]));
}
