//! The scores for a platform are scaled to the maximum that its roster states.

use super::{homework, receipt, with_roster};
use faultline_scenario::Error;
use faultline_teaching::course::{Gradebook, Progress, StudentId};

const WORKSHEET: &str = "Identifier,Full name,ID number,Grade,Maximum Grade";
const CANVAS: &str = "Student,ID,SIS User ID,SIS Login ID,Section";
const BLACKBOARD: &str = "Last Name,Username,Student ID,Last Access";

/// The table for a class in which Ann has 1 of 2 points.
fn import(roster: &str) -> Result<String, Error> {
    let (course, mut progress) = (homework(), Progress::default());
    let (id, item) = (StudentId::new("701")?, &course.items()[0]);
    let variant = item.variant(&id)?;
    progress.set_student(&course, id);
    progress.note_answer(item, &variant, &variant.right_answer());
    let mut book = Gradebook::new(course.clone())?;
    book.add("receipt.txt", receipt(&course, "Ann", &progress).as_bytes());
    Ok(with_roster(book, roster).to_import()?.csv)
}

#[test]
fn scores_are_scaled_to_the_maximum_of_every_kind_of_roster() {
    let others: String = (1..=50).map(|number| format!(",Quiz ({number})")).collect();
    let fives = ",5.00".repeat(50);
    let german = "ID,Vollständiger Name,ID-Nummer,Bewertung,Bestwertung";
    for (roster, end) in [
        (
            format!("{WORKSHEET}\nParticipant 1,Ann,701,,100.00\nParticipant 2,Bob,702,,100.00"),
            ",50",
        ),
        (format!("{german}\nTeilnehmer/in1,Ann,701,,\"25,00\""), ",\"12,5\""),
        (format!("{CANVAS},Week 5 (77)\nPoints Possible,,,,,100.00\nAnn,11,701,ann,A,"), ",50"),
        (format!("{CANVAS},Week 5 (77)\nPoints Possible,,,,,0.00\nAnn,11,701,ann,A,"), ",1"),
        (
            format!(
                "{CANVAS}{others},Week 5 (77)\n,,,,,Manual Posting\n\
                 \x20   Points Possible,,,,{fives},\"1,000.00\"\nAnn,11,701,ann,A"
            ),
            ",500",
        ),
        (format!("{BLACKBOARD},Week 5 [Total Pts: 100 Score] |47\nAnn,ann,701,,"), ",\"50\""),
        (format!("{BLACKBOARD},Week 5 [Total Pts: 100 Percentage] |47\nAnn,ann,701,,"), ",\"50\""),
        (format!("{BLACKBOARD},\"Week 5 [Total Pts: 1,000 Score]\"\nAnn,ann,701,,"), ",\"500\""),
        (
            "OrgDefinedId,Week 5 Points Grade <Numeric MaxPoints:7.5 Weight:9>\n#701,".into(),
            ",3.75,#",
        ),
        ("Student ID,Name,Quiz [10],Week 5 [0.25]\n701,Ann,9,".into(), ",0.13"),
        ("name,id,Maximum grade\nAnn,701,20".into(), ",10"),
        ("Student ID,Name,Quiz [10]\n701,Ann,9".into(), ",1"),
        ("name,id\nAnn,701".into(), ",1"),
    ] {
        let table = import(&roster).expect(&roster);
        assert!(table.trim_end().ends_with(end), "{roster}\n\n{table}");
    }
}

#[test]
fn moodles_gradebook_states_no_maximum_and_gets_a_column_for_its_default() {
    for (headings, rest) in [
        ("ID number,Assignment: Week 5 (Real)", ""),
        ("ID number,Aufgabe: Week 5 (Punkte),Zuletzt aus diesem Kurs geladen", ",1799400000"),
    ] {
        assert_eq!(
            import(&format!("{headings}\n701,-{rest}\n702,-{rest}")).expect(headings),
            "ID number,Week 5 (out of 2),Week 5 (out of 100)\r\n701,1,50\r\n"
        );
    }
}

#[test]
fn a_column_that_takes_no_points_is_refused() {
    for roster in [
        "Identifier,Full name,ID number,Grade,Scale\nParticipant 1,Ann,701,,Fail".to_owned(),
        "ID,Name,ID-Nummer,Bewertung,Skala\nTeilnehmer/in1,Ann,701,,\"Nein\nJa\"".to_owned(),
        format!("{BLACKBOARD},Week 5 [Total Pts: 20 Percentage] |47\nAnn,ann,701,,"),
    ] {
        let error = import(&roster).expect_err(&roster).to_string();
        assert!(error.contains("set it to points"), "{error}");
    }
}
