//! Work that was done in one edition of a story, and is shown or graded in another.

use super::super::receipts::{course_of, forged, grade, progress_of, receipt};
use super::super::tasks::{apply, play};
use super::{STORY, answered, read, solve, story_from};
use crate::support::random_commands::open;
use faultline_kernel::Span;
use faultline_session::Command;
use faultline_session::results::story_result;
use faultline_teaching::course::{Course, Grade, Item, Progress};
use serde_json::{Value, json};

const NO: &str = r#"{ text = "No" },"#;
const TASK_STEP: &str = "[[steps]]\nat = \"900ms\"";
const AFTER_THE_STEPS: &str = "[[expect]]";

/// The right answer to [`STORY`], and a solution that begins at 910 ms.
fn work() -> Progress {
    let mut session = answered(&story_from(STORY), 1);
    play(&mut session, Span::millis(10));
    solve(&mut session);
    progress_of(&session)
}

fn record(progress: &Progress) -> Value {
    json!(progress)["results"].as_object().and_then(|it| it.values().next()).cloned().expect("one")
}

fn edition(changes: &[(&str, &str)]) -> Course {
    let change = |text: String, (from, to): &(&str, &str)| {
        assert!(text.contains(from), "{from}");
        text.replacen(from, to, 1)
    };
    course_of(&story_from(&changes.iter().fold(STORY.to_owned(), change)))
}

/// The score that the page shows in this edition, and the grade of a receipt of the first one.
fn outcome(progress: &Progress, changes: &[(&str, &str)]) -> (usize, Grade) {
    let course = edition(changes);
    (course.standing(progress).score, grade(&course, &receipt(&edition(&[]), "Ann", progress)))
}

#[test]
fn work_stays_when_steps_are_reworded_moved_added_or_removed() {
    let earlier_question = "[[steps]]\nat = '150ms'\ntext = 'Now.'\n[steps.question]\n\
        text = 'Will n2 lead?'\nbecause = 'n1 does.'\nanswers = [{ text = 'No' }, { text = 'Yes', \
        if = { at = '190ms', node = 'n2', field = 'role', value = 'leader' } }]\n\
        [steps.exercise]\ntext = 'Wait.'\ngoal = { waiting = '1s' }\n[[steps]]\nat = \"225ms\"";
    let first_step = &STORY[STORY.find("[[steps]]").expect("it has steps")..];
    let first_step = first_step.split_inclusive("\n\n").next().expect("it ends");
    let yes = STORY.lines().find(|line| line.contains("\"Yes\"")).expect("it is an answer");
    let (answers, swapped) = (format!("{yes}\n  {NO}"), format!("{NO}\n{yes}"));
    let progress = work();
    for change in [
        ("n1 is the leader of three", "Three follow n1,"),
        ("A majority of three is two", "Two make a majority"),
        ("Partition the network so", "Split it so"),
        ("at = \"225ms\"", "at = \"300ms\""),
        (TASK_STEP, "[[steps]]\nat = \"800ms\""),
        (TASK_STEP, "[[steps]]\nat = \"905ms\""),
        ("[[steps]]\nat = \"225ms\"", earlier_question),
        (first_step, ""),
        (&answers, &swapped),
        ("until = \"3s\"", "until = \"4s\""),
    ] {
        let (shown, graded) = outcome(&progress, &[change]);
        assert_eq!((shown, graded.score, &graded.notes), (2, 2, &Vec::new()), "{change:?}");
    }
}

#[test]
fn work_stays_when_a_reworded_question_answer_or_title_is_known_by_its_earlier_words() {
    let progress = work();
    let known_as = |key: &str, new: &str, old: &str, separator: &str| {
        (format!("{key} = \"{old}\""), format!("{key} = '{new}'{separator}known_as = '{old}'"))
    };
    let changes = [
        known_as("text", "Gilt es?", "Will n1 commit the write while it is cut off?", "\n"),
        known_as("text", "Ja", "Yes", ", "),
        known_as("text", "Nein", "No", ", "),
        known_as("title", "Hinter der Partition", "A write behind a partition", "\n"),
    ];
    let changes = changes.each_ref().map(|(from, to)| (from.as_str(), to.as_str()));
    let (shown, graded) = outcome(&progress, &changes);
    assert_eq!((shown, graded.score, &graded.notes), (2, 2, &Vec::new()));
    // The words do not hide another condition.
    let other = [&changes[..], &[("value = \"2\"", "value = \"1\"")]].concat();
    assert_eq!(outcome(&progress, &other).1.items[0].answers, [None]);

    let translated = edition(&changes);
    let linked = read(&translated.link(None)).expect("it was just written");
    let story = linked.items()[0].scenario().expect("it opens").expect("it is a story");
    assert_eq!(edition(&[]).standing(&progress_of(&answered(&story, 1))).score, 1);
}

#[test]
fn an_answer_is_never_scored_against_another_question() {
    let progress = work();
    for changes in [
        &[("Will n1 commit", "Will n1 lose")][..],
        &[("\"No\"", "\"Yes\""), ("\"Yes\", if", "\"No\", if")],
        &[("value = \"2\"", "value = \"1\"")],
    ] {
        let (shown, graded) = outcome(&progress, changes);
        assert_eq!((shown, graded.score, graded.unmatched), (1, 1, 1), "{changes:?}");
        assert_eq!((&graded.items[0].answers[..], graded.failed), (&[None][..], 0));
        assert!(graded.notes[0].starts_with("Item 1: 1 answer is not counted: the story has"));
    }
}

#[test]
fn a_changed_question_is_asked_anew_and_the_old_answer_stays_for_the_old_edition() {
    let changed = STORY.replace("Will n1 commit", "Does n1 commit");
    let mut progress = progress_of(&answered(&story_from(STORY), 0));
    assert!(
        progress
            .note(&story_result::of_session(&answered(&story_from(&changed), 1)).expect("a story"))
    );
    let stands = |text: &str| course_of(&story_from(text)).standing(&progress).items[0];
    assert_eq!([STORY, &changed].map(stands).map(|it| (it.answered, it.right)), [(1, 0), (1, 1)]);
}

/// As a release may change a story of the library, whose key stays.
#[test]
fn work_outlives_a_change_to_the_run_that_comes_after_it() {
    let (record, heal) = (record(&work()), "[[inputs]]\nat = '2900ms'\ndo = 'heal'\n[[steps]]");
    let later = edition(&[("[[steps]]", heal)]);
    let graded = grade(&later, &forged(&later, &record));
    assert_eq!((graded.score, graded.unmatched), (2, 0), "{graded:?}");
    let other = edition(&[("seed = 1", "seed = 2")]);
    let graded = grade(&other, &forged(&other, &record));
    assert_eq!((graded.score, graded.failed, graded.unmatched), (0, 0, 2), "{graded:?}");
}

#[test]
fn a_step_that_is_added_after_a_task_refutes_no_solution() {
    let progress = work();
    for time in ["900ms", "905ms"] {
        let remark = format!("[[steps]]\nat = '{time}'\ntext = 'A remark.'\n{AFTER_THE_STEPS}");
        let (shown, graded) = outcome(&progress, &[(AFTER_THE_STEPS, &remark)]);
        assert_eq!((shown, graded.score, graded.failed), (2, 2, 0), "{graded:?}");
        assert!(graded.notes[0].contains("the story has changed"), "{graded:?}");
    }
}

#[test]
fn a_solution_that_a_changed_task_does_not_allow_is_not_called_forged() {
    let progress = work();
    for change in [(TASK_STEP, "[[steps]]\nat = \"950ms\""), ("nodes = 2", "nodes = 3")] {
        let (shown, graded) = outcome(&progress, &[change]);
        assert_eq!((shown, graded.score, graded.failed, graded.unmatched), (1, 1, 0, 1));
        assert!(graded.notes[0].contains("1 solution is not counted: the story has changed"));
    }
}

#[test]
fn grading_says_when_the_protocol_had_another_version() {
    let (course, record) = (edition(&[]), record(&work()).to_string());
    let version = story_from(STORY).runs_by().unwrap_or(3);
    let older = record.replace(&format!("\"version\":{version}"), "\"version\":2");
    let graded = |text: &str| {
        grade(&course, &forged(&course, &serde_json::from_str(text).expect("it is JSON")))
    };
    let note = "Item 1: it was done with version 2 of raft, and is graded with version";
    let note = format!("{note} {version}.");
    assert_eq!((graded(&older).score, graded(&older).notes), (2, vec![note.clone()]));
    // As if the older rules had given another run.
    let mut other: Value = serde_json::from_str(&older).expect("it is JSON");
    for answer in other["answers"].as_object_mut().expect("it has one").values_mut() {
        answer["right"] = json!(1 - answer["right"].as_u64().expect("it was decided"));
    }
    let other = graded(&other.to_string().replace("\"after_steps\":", "\"after_steps\":1"));
    assert_eq!((other.score, other.failed, other.unmatched, &other.notes[0]), (0, 0, 2, &note));
}

#[test]
fn work_on_an_earlier_edition_of_a_library_story_is_kept_beside_the_new() {
    let story = faultline_scenario::find_scenario("raft/first-leader").expect("it exists");
    let old = json!({ "answers": { "00000000": { "chosen": 1, "right": 1 } } });
    let mut progress: Progress =
        serde_json::from_value(json!({ "results": { "raft/first-leader": old } })).expect("sound");
    assert_eq!(progress.library_standing("raft", "first-leader").answered, 0);
    let result = story_result::of_session(&answered(&story, 0)).expect("it has a story");
    assert!(progress.note(&result));
    let item = Item::story("raft/first-leader").expect("it exists");
    assert_eq!(progress.standing(&item).answered, item.questions());
    let course = course_of(&story);
    let graded = grade(&course, &receipt(&course, "Ann", &progress));
    assert_eq!((graded.score, graded.unmatched), (result.score(), 1));
}

#[test]
fn a_question_that_a_day_of_events_decides_is_given_up_and_the_rest_is_graded() {
    let far = STORY.replace("until = \"3s\"", "").replace("\"690ms\", node", "\"86000s\", node");
    let far = far.split(TASK_STEP).next().expect("it has a beginning");
    let story = story_from(far);
    let mut session = open(&story);
    session.tell_story();
    for command in [Command::RunTo(story.steps[1].at_us), Command::Answer(1)] {
        apply(&mut session, command);
    }
    let far = Item::own(story).expect("it is sound");
    let near = story_from(&STORY.replace("A write behind", "One more write behind"));
    let mut progress = progress_of(&session);
    progress.merge(&progress_of(&answered(&near, 1)));
    let course = Course::new("T", "", vec![far, Item::own(near).expect("sound")]).expect("sound");
    let graded = grade(&course, &receipt(&course, "Ann", &progress));
    assert_eq!((graded.score, graded.unmatched), (1, 1), "{graded:?}");
    assert!(graded.notes[0].contains("the run is too long"), "{graded:?}");
}
