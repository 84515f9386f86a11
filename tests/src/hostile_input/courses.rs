//! Courses, receipts and saved progress.

use super::{PLAY_BYTES_MAX, check_mutations, mutate_texts};
use crate::support::damaged_input;
use crate::support::random_commands::{apply, open};
use faultline_kernel::{KeyedRng, NodeId, Time};
use faultline_scenario::Input;
use faultline_session::Command;
use faultline_session::results::story_result;
use faultline_teaching::course::{
    Course, CourseFile, FileKind, Gradebook, Progress, Receipt, Roster, StudentId,
};
use serde_json::{Value, json};

const COURSE: &str = include_str!("../../courses/course.toml");
const RECEIPT: &str = include_str!("../../courses/receipts/ann.txt");
const HOMEWORK: &str = "title = 'T'\nmode = 'graded'\nid_hint = 'x'\n\
    items = [{ problem = 'paxos-value', version = 1, seed = 2 }, { problem = 'paxos-value' }]";

fn read(text: &str) -> Option<Course> {
    CourseFile::from_bytes(text.as_bytes()).and_then(|file| file.course()).ok()
}

#[test]
fn a_damaged_course_is_read_or_refused() {
    let course = read(COURSE).expect("it is sound");
    let short =
        "title = 'T'\nitems = ['cap', { story = 'raft/split-vote', note = 'x' }, '#c=term']";
    let corpus = [
        COURSE.to_owned(),
        course.to_json(),
        course.link(Some(1)),
        short.to_owned(),
        HOMEWORK.to_owned(),
    ];
    check_mutations("courses", 31, PLAY_BYTES_MAX, mutate_texts(&corpus), |text| {
        let Some(course) = read(text) else { return false };
        assert_eq!(read(&course.to_json()).as_ref(), Some(&course), "what we write we read");
        true
    });
}

#[test]
fn a_damaged_assignment_is_read_or_refused() {
    // Its texts are short, so that most mutations hit a key or a number.
    let file = "title = 'T'\n[[items]]\n[items.assignment]\ntitle = 'A'\ntext = 'B'\n\
        workload = 'g-set'\ncode = 'c'\nsolution = 's'\nconfig = { nodes = 3 }\nruns = [\
        { points = 2 }, { hidden = true, inputs = [{ at = '1s', do = 'crash', node = 'n1' }] }]";
    let corpus = [file.to_owned(), read(file).expect("it is sound").to_json()];
    check_mutations("assignments", 71, PLAY_BYTES_MAX, mutate_texts(&corpus), |text| {
        let Some(course) = read(text) else { return false };
        assert_eq!(read(&course.to_json()), Some(course.for_students()));
        assert_eq!(read(&course.to_teachers_toml()), Some(course));
        true
    });
}

#[test]
fn a_damaged_receipt_is_refused_or_is_the_same() {
    let original = Receipt::from_bytes(RECEIPT.as_bytes()).expect("it is sound");
    let corpus = [RECEIPT.to_owned(), RECEIPT.replace('\n', "<br>=\n&nbsp;")];
    check_mutations("receipts", 32, PLAY_BYTES_MAX, mutate_texts(&corpus), |text| {
        let Ok(receipt) = Receipt::from_bytes(text.as_bytes()) else { return false };
        assert_eq!((&receipt, FileKind::of(text.as_bytes())), (&original, FileKind::Receipt));
        true
    });
}

#[test]
fn a_forged_receipt_is_graded_or_refused() {
    let story = "format = 1\nprotocol = 'echo'\nversion = 1\nseed = 1\nuntil = '2s'\n[[steps]]\n\
        at = '1ms'\ntext = 'Go.'\nexercise = { text = 'Wait.', goal = { waiting = '50ms' } }";
    let course = read(&json!({ "title": "T", "items": [{ "scenario": story }] }).to_string());
    let course = course.expect("it is sound");
    let mut session = open(&course.items()[0].scenario().expect("echo").expect("it has one"));
    session.tell_story();
    let inputs = vec![Input::cut(&[vec![NodeId(0)]]), Input::request(NodeId(0), None)];
    apply(&mut session, Command::RunTo(Time(1_000)));
    apply(&mut session, Command::InterveneAll(inputs));
    apply(&mut session, Command::RunTo(Time(60_000)));
    let mut progress = Progress::default();
    progress.note(&story_result::of_session(&session).expect("it has a story"));
    let honest = json!(Receipt::new(&course, "Ann", &progress).expect("it has a name"));
    let solves = |text: &str| {
        let Ok(receipt) = serde_json::from_str::<Receipt>(text) else { return false };
        let (text, mut book) = (receipt.to_text(), Gradebook::new(course.clone()).expect("echo"));
        book.add("receipt.txt", text.as_bytes());
        if let Ok(progress) = Progress::from_text(&text) {
            assert!(course.standing(&progress).score <= 1);
        }
        assert_eq!(book.to_csv().lines().count() + book.refused().len(), 2);
        for mistake in book.report().rows.iter().flat_map(|row| &row.mistakes) {
            // Opening replays the solution again, so only a sample is opened.
            if text.len() % 8 == 0
                && let Ok(work) = mistake.students[0].work(&course.items()[0])
            {
                assert_eq!(work.run.check(), Ok(()));
            }
        }
        book.grades().iter().any(|grade| grade.score == 1)
    };
    assert!(solves(&honest.to_string()));
    let forge = |rng: &mut KeyedRng| Value::to_string(&damaged_input::tree(&honest, &honest, rng));
    check_mutations("forged receipts", 33, PLAY_BYTES_MAX, forge, solves);
}

#[test]
fn a_damaged_roster_or_file_name_is_read_or_refused() {
    let (course, mut progress) = (read(HOMEWORK).expect("it is sound"), Progress::default());
    progress.set_student(&course, StudentId::new("701").expect("it is an id"));
    let receipt = Receipt::new(&course, "Ann", &progress).expect("it has a name").to_text();
    // The first line is also the name of the file.
    let corpus = [
        "ostbyann_LATE_11_9001_a.txt\nStudent,ID,SIS Login ID\n\"Østby, Ann\",11,ann@example.edu",
        "Ann Østby_11_assignsubmission_file/a.txt\r\nName;Vorname;Id\r\nØstby;Ann;=\"0701\"\r\n",
        "Week 5_ann_attempt_2026-12-01-09-00-00.txt\nEtunimi;Tunnus;Numero\nAnn;ann;701",
        "4711-98765 - Ann - Dec 1/a.txt\nOrgDefinedId,姓名,End-of-Line Indicator\n#701,Ann,#",
        "Lee, Ann(ann)/a.txt\nID,ID-Nummer,Bewertung\nTeilnehmer/in11,701,",
    ];
    let corpus = corpus.map(str::to_owned);
    check_mutations("rosters", 39, PLAY_BYTES_MAX, mutate_texts(&corpus), |text| {
        let mut book = Gradebook::new(course.clone()).expect("its protocol is there");
        book.set_roster(Roster::from_bytes(text.as_bytes()).ok());
        // Grading takes much longer than reading, so only a sample is graded.
        if text.len() % 8 == 0 {
            book.add(text.lines().next().unwrap_or(""), receipt.as_bytes());
            book.add("a_ann_attempt_2026-12-01-09-00-00.txt", text.as_bytes());
            assert!(book.to_import().map_or(0, |it| it.csv.lines().count()) <= 3);
            assert_eq!(book.to_csv().lines().count(), 2);
        }
        book.roster().is_some()
    });
}
