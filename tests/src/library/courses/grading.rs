//! Receipts as students hand them in, honest or not.

use super::super::receipts::{claim, claiming, course_of, forged, grade, progress_of, receipt};
use super::super::tasks::{apply, play};
use super::{STORY, answered, solve, story_from};
use faultline_kernel::Span;
use faultline_session::Command;
use faultline_teaching::course::{
    Course, FileKind, Grade, Gradebook, Progress, Receipt, ready_courses,
};
use serde_json::{Value, json};

/// The course of [`STORY`], and the progress of a student who waits so long before solving it.
fn solved(wait_us: u64) -> (Course, Progress) {
    let story = story_from(STORY);
    let mut session = answered(&story, 1);
    if wait_us > 0 {
        play(&mut session, Span(wait_us));
    }
    solve(&mut session);
    (course_of(&story), progress_of(&session))
}

fn graded(course: &Course, solution: &Value) -> Grade {
    grade(course, &forged(course, &claiming(course, solution)))
}

fn failure(course: &Course, solution: &Value) -> String {
    let graded = graded(course, solution);
    assert_eq!((graded.score, graded.done, graded.failed), (0, 0, 1), "{solution}");
    graded.notes.concat()
}

#[test]
fn a_solution_that_breaks_a_rule_of_its_task_fails() {
    let mut session = answered(&story_from(STORY), 1);
    apply(&mut session, Command::Intervene(faultline_scenario::Input::Hold { on: false }));
    solve(&mut session);
    let (record, with) =
        (claim(&session), |from, to| course_of(&story_from(&STORY.replacen(from, to, 1))));
    let course = with("max = 2", "max = 2");
    assert_eq!(graded(&course, &record).score, 1);
    for (from, to, expected) in [
        ("max = 2", "max = 1", "more interventions"),
        ("max = 2", "max = 2\nusing = ['cut']", "does not allow this"),
        ("all_up = true", "all_up = true, settle = '1s'", "before the run has settled"),
        ("at = \"900ms\"\ntext", "at = \"901ms\"\ntext", "outside the time that the task"),
        ("[[expect]]", "[[steps]]\nat = '900ms'\ntext = 'On.'\n[[expect]]", "outside the time"),
    ] {
        let reason = failure(&with(from, to), &record);
        assert!(reason.contains(expected), "{reason}");
    }
    let later = STORY.replace("\"900ms\"\ntext", "\"901ms\"\ntext");
    let may_go_back = course_of(&story_from(&later.replace("max = 2", "max = 2\nstart = '0.9s'")));
    assert_eq!(graded(&may_go_back, &record).score, 1);
}

#[test]
fn a_claim_without_a_run_that_shows_it_fails() {
    let (course, progress) = solved(0);
    let mut record = json!(progress)["results"][course.items()[0].key()].take();
    let honest = record["solutions"].as_object().and_then(|it| it.values().next()).cloned();
    let honest = honest.expect("the task is solved");
    let changed = |pointer: &str, value: Value| {
        let mut solution = honest.clone();
        *solution.pointer_mut(pointer).expect(pointer) = value;
        solution
    };
    for (record, expected) in [
        (changed("/inputs/0/groups", json!([["n1"]])), "fails"),
        (changed("/inputs/0/groups", json!([["n99"]])), "impossible"),
        (changed("/inputs/0/after_steps", json!(3)), "does not have"),
        (changed("/inputs/0/at_us", json!(u64::MAX)), "does not have"),
        (changed("/moment/steps", json!(0)), "does not have"),
        (changed("/moment/time_us", json!(1)), "does not have"),
    ] {
        let reason = failure(&course, &record);
        assert!(reason.contains(expected), "{record}: {reason}");
    }
    let empty = graded(&course, &json!({}));
    assert_eq!((empty.score, empty.unmatched), (0, 1));
    assert!(empty.notes[0].contains("no interventions"), "{empty:?}");
    record["solutions"] = json!({});
    for answer in record["answers"].as_object_mut().expect("it has one").values_mut() {
        let wrong = json!(1 - answer["chosen"].as_u64().expect("it is a number"));
        (answer["chosen"], answer["right"]) = (wrong.clone(), wrong);
    }
    assert_eq!(grade(&course, &forged(&course, &record)).score, 0, "it only claims to be right");
}

#[test]
fn a_solution_that_asks_for_a_day_of_events_is_given_up() {
    let course = course_of(&story_from(&STORY.replace("until = \"3s\"", "")));
    let late = json!({ "at_us": 86_000_000_000_u64, "after_steps": u32::MAX, "do": "heal" });
    let reason = failure(&course, &json!({ "inputs": [late] }));
    assert!(reason.contains("too long"), "{reason}");
}

#[test]
fn a_receipt_survives_mail_forms_and_word_processors() {
    let (course, progress) = solved(0);
    let original = Receipt::new(&course, " Zoë\u{200b} <b FAULTLINE RECEIPT 1 BEGIN\n", &progress);
    let original = original.expect("it has a name");
    assert_eq!(original.name(), "Zoë <b FAULTLINE RECEIPT 1 BEGIN");
    let text = original.to_text();
    let soft_breaks: Vec<String> =
        text.chars().collect::<Vec<_>>().chunks(41).map(String::from_iter).collect();
    let html = text.replace('\n', "</span></p><p dir=\"ltr\"><span>").replace(' ', "&nbsp;");
    let mut files: Vec<Vec<u8>> = [
        format!("Ann <ann@example.org> wrote:\n> {}", text.replace('\n', "\r\n> ")),
        format!("Once more:\n{text}\n> {}", text.replace('\n', "\n> ")),
        text.replace('\n', " "),
        soft_breaks.join("=\r\n").replace("BEGIN\n", "BEGIN=20\n"),
        format!(
            "<!DOCTYPE html><p><span>{}",
            html.replace('+', "&#43;").replace("N&nbsp;", "N<br>")
        ),
        text.replace('+', "%2B").replace('/', "%2F").replace('\n', "%0D%0A"),
        format!("{{\\rtf1\\ansi {}}}", text.replace('\n', "\\par\n")),
        json!({ "body": text }).to_string().replace('/', "\\/"),
    ]
    .map(String::into_bytes)
    .into();
    files.push(
        "\u{feff}".encode_utf16().chain(text.encode_utf16()).flat_map(u16::to_le_bytes).collect(),
    );
    for file in files {
        let shown = String::from_utf8_lossy(&file);
        assert_eq!(Receipt::from_bytes(&file).as_ref(), Ok(&original), "{shown}");
        assert_eq!(FileKind::of(&file), FileKind::Receipt);
    }
}

#[test]
fn a_file_that_cannot_be_graded_is_named_and_the_others_are_graded() {
    let (course, progress) = solved(0);
    let (text, other) = (receipt(&course, "Ann", &progress), receipt(&course, "Bob", &progress));
    let line = text.lines().nth(5).expect("it has several lines");
    let mut book = Gradebook::new(course).expect("Raft is there");
    let files = [
        (text.replace(line, ""), "it is damaged"),
        (text.replace(line, &line.to_lowercase()), "it is damaged"),
        (text.replace("FAULTLINE END", ""), "it is incomplete"),
        (text.replace(" 1 BEGIN", " 2 BEGIN"), "it has format 2"),
        (text.clone() + &other, "several receipts"),
        (progress.to_text(), "saved progress"),
        (receipt(&ready_courses()[0], "Cy", &progress), "of Cy for another course, “A first"),
        (String::new(), "it has no line"),
        ("%PDF-1.7".to_owned(), "a PDF file"),
        ("<".repeat(Receipt::BYTES_MAX), "it has no line"),
        ("<a".repeat(Receipt::BYTES_MAX), "more than"),
    ];
    for (number, (file, _)) in files.iter().enumerate() {
        book.add(&format!("{number}.txt"), file.as_bytes());
    }
    book.add("ann.txt", text.as_bytes());
    assert_eq!(book.refused().len(), files.len());
    for (refused, (_, expected)) in book.refused().iter().zip(&files) {
        assert!(refused.reason.contains(expected), "{refused:?}");
    }
    assert_eq!(book.grades().iter().map(|it| it.score).collect::<Vec<_>>(), [2]);
}

#[test]
fn the_table_points_out_copies_and_keeps_a_formula_as_text() {
    let ((course, at_once), (_, timed)) = (solved(0), solved(12_345));
    let mut book = Gradebook::new(course.clone()).expect("Raft is there");
    let students = [
        ("Bob", &timed),
        ("Cy", &timed),
        ("Di", &at_once),
        ("Ed", &at_once),
        ("=1+1", &Progress::default()),
        ("ed", &Progress::default()),
    ];
    for (place, (name, progress)) in students.into_iter().enumerate() {
        book.add(&format!("{place}.txt"), receipt(&course, name, progress).as_bytes());
    }
    let (all, timing) = (
        "All solutions are the same as those of",
        "Item 1 is solved at the same microsecond as by",
    );
    let rows = [
        "name,score,max,done,items,failed,unmatched,\"1 A write behind a partition\",file,notes"
            .to_owned(),
        r#""'=1+1",0,2,0,1,0,0,0,"4.txt","""#.to_owned(),
        format!(r#""Bob",2,2,1,1,0,0,2,"0.txt","{all} Cy. {timing} Cy.""#),
        format!(r#""Cy",2,2,1,1,0,0,2,"1.txt","{all} Bob. {timing} Bob.""#),
        format!(r#""Di",2,2,1,1,0,0,2,"2.txt","{all} Ed.""#),
        format!(r#""Ed",2,2,1,1,0,0,2,"3.txt","The same name is in 5.txt. {all} Di.""#),
        r#""ed",0,2,0,1,0,0,0,"5.txt","The same name is in 3.txt.""#.to_owned(),
    ];
    assert_eq!(book.to_csv(), rows.join("\r\n") + "\r\n");
}
