//! What the teacher learns about a class after grading.

use super::homework::{homework, solved};
use super::{STORY, answered, read, solve, story_from};
use crate::library::receipts::{claim, claiming, course_of, forged, progress_of, receipt};
use crate::support::random_commands::{apply, open};
use faultline_kernel::NodeId;
use faultline_scenario::{Input, link};
use faultline_session::{Command, Session, describe, saved};
use faultline_sim::Condition;
use faultline_teaching::course::{ClassReport, Course, Gradebook, Progress, ReportRow, StudentId};
use faultline_teaching::problem::Answer;
use serde_json::json;

fn report(course: &Course, receipts: &[String]) -> ClassReport {
    let mut book = Gradebook::new(course.clone()).expect("all protocols are there");
    receipts.iter().for_each(|text| book.add("receipt.txt", text.as_bytes()));
    assert_eq!(book.refused(), []);
    book.report()
}

fn counts(row: &ReportRow) -> (&str, usize, usize, usize) {
    (row.kind, row.right, row.wrong, row.missing)
}

/// The first failing run of a row, as its link opens it.
fn opened(course: &Course, row: &ReportRow) -> Session {
    let work = row.mistakes[0].students[0].work(&course.items()[row.item - 1]);
    open(&link::decode(&link::encode(&work.expect("it has a run").run)).expect("it is sound"))
}

#[test]
fn the_hardest_part_and_the_most_common_mistake_come_first_and_a_refuted_run_opens() {
    let third =
        r#"{ text = "No" }, { text = "*Twice*", if = { at = "0s", role = "leader", nodes = 9 } }"#;
    let story = story_from(&STORY.replace(r#"{ text = "No" }"#, third));
    let (course, mut receipts) = (course_of(&story), Vec::new());
    for (name, answer) in [("Ann", 1), ("Bob", 2), ("Cy", 0), ("Di", 0), ("Ed", 1)] {
        let mut session = answered(&story, answer);
        if name == "Ann" {
            solve(&mut session);
        }
        receipts.push(receipt(&course, name, &progress_of(&session)));
    }
    let mut cheat = answered(&story, 1);
    apply(&mut cheat, Command::Intervene(Input::Crash { node: NodeId(0) }));
    receipts.push(forged(&course, &claiming(&course, &claim(&cheat))));

    let report = report(&course, &receipts);
    let [question, task] = &report.rows[..] else { panic!("{report:?}") };
    assert_eq!([counts(task), counts(question)], [("task", 1, 1, 4), ("question", 2, 3, 1)]);
    let mistakes = question.mistakes.iter();
    let mistakes: Vec<_> =
        mistakes.map(|it| (&*it.text, it.expected.as_deref(), it.students.len())).collect();
    assert_eq!(mistakes, [("Yes", Some("No"), 2), ("Twice", Some("No"), 1)]);
    assert!(!task.mistakes[0].text.is_empty());
    let run = opened(&course, task);
    assert_eq!(
        (run.timeline().moment(), describe::scene(run.timeline()).nodes[0].condition),
        (cheat.timeline().moment(), Condition::Down)
    );
}

#[test]
fn a_part_that_no_student_has_reached_comes_after_one_with_a_mistake() {
    let story = story_from(STORY);
    let course = course_of(&story);
    let hand_in = |(name, answer)| receipt(&course, name, &progress_of(&answered(&story, answer)));
    let rows = report(&course, &[("Ann", 1), ("Bob", 0)].map(hand_in)).rows;
    assert_eq!(Vec::from_iter(rows.iter().map(counts)), [("question", 1, 1, 0), ("task", 0, 0, 2)]);
}

#[test]
fn a_wrong_answer_opens_with_the_variant_of_its_student() {
    let (course, id) = (homework(), StudentId::new("702").expect("it is an id"));
    let (item, mut progress) = (&course.items()[1], Progress::default());
    let (variant, answer) = (item.variant(&id).expect("it is a problem"), Answer::stored("wrong"));
    progress.set_student(&course, id);
    progress.note_answer(item, &variant, &answer);
    let ann = receipt(&course, "Ann", &solved(&course, "701"));
    let rows = report(&course, &[ann, receipt(&course, "Bob", &progress)]).rows;
    assert_eq!((rows[0].item, counts(&rows[0])), (2, ("problem", 1, 1, 0)));
    assert_eq!(counts(&rows[1]), ("problem", 1, 0, 1));
    let work = rows[0].mistakes[0].students[0].work(item).expect("it opens");
    assert!(work.run == variant.solution && work.problem == Some((variant, answer)));
}

#[test]
fn a_missed_goal_opens_unless_its_run_cannot_exist() {
    let course = read("title = 'Play'\nitems = [{ goal = 'raft/two-leaders' }]").expect("sound");
    let row = |run| report(&course, &[forged(&course, &json!({ "goal": { "run": run } }))]).rows;
    assert_eq!(
        saved::scenario(opened(&course, &row(json!({ "seed": 77 }))[0]).timeline()).seed,
        77
    );
    for impossible in [json!({ "seed": "x" }), json!({ "protocol": "echo" })] {
        let row = &row(impossible)[0];
        assert_eq!(counts(row), ("goal", 0, 1, 0));
        assert!(row.mistakes[0].students[0].work(&course.items()[0]).is_err());
    }
}

#[test]
#[cfg(feature = "full")]
fn a_program_that_fails_an_exercise_opens_in_that_run() {
    use faultline_guests::code;
    faultline_code::set_host_of_thread(faultline_engine::host());
    let exercise = code::Exercise::all().next().expect("there is one");
    let file = format!("title = 'Code'\nitems = [{{ exercise = '{}' }}]", exercise.name());
    let (course, program) = (read(&file).expect("it is sound"), "throw new Error('not yet');");
    let rows = report(&course, &[forged(&course, &json!({ "program": { "text": program } }))]).rows;
    assert_eq!(counts(&rows[0]), ("exercise", 0, 1, 0));
    assert!(rows[0].mistakes[0].text.contains("not yet"), "{rows:?}");
    assert_eq!(saved::scenario(opened(&course, &rows[0]).timeline()).program, program);
}
