//! What a student has done stays, merges, and is told to a host.

use super::super::receipts::{course_of, grade, progress_of, read_on, receipt};
use super::super::tasks::apply;
use super::{STORY, answered, solve, story_from};
use crate::support::library_scenarios::scenarios;
use crate::support::random_commands::open;
use faultline_analysis::swarm::SwarmSession;
use faultline_kernel::Time;
use faultline_scenario::Scenario;
use faultline_session::results::achievements::Achievements;
use faultline_session::results::story_result;
use faultline_session::{Command, StoryPhase, saved};
use faultline_teaching::course::{
    COMPACT_CHARS_MAX, Course, ITEMS_MAX, Item, POINTS_MAX, Progress, Solution,
};
use faultline_wasm::host_message::HostFieldValue;
use faultline_wasm::result_message::{self, ResultMessage, ResultRequest};
use serde_json::{Value, json};
use std::cmp::Reverse;

#[test]
fn the_first_answer_stays_when_the_story_is_read_again_or_opened_again() {
    let story = story_from(STORY);
    let mut session = answered(&story, 0);
    let (mut progress, revision) = (progress_of(&session), session.story().results_revision());
    apply(&mut session, Command::ReadAgain);
    read_on(&mut session, 1);
    assert_eq!((session.story().results_revision(), &progress_of(&session)), (revision, &progress));
    assert!(
        !progress.note(&story_result::of_session(&answered(&story, 1)).expect("it has a story"))
    );
    let item = course_of(&story).standing(&progress).items[0];
    assert_eq!((item.answered, item.right, item.has_ended, item.is_done), (1, 0, true, false));
}

#[test]
fn an_answer_counts_at_once_and_is_not_given_away_before_the_run_decides() {
    let mut session = open(&story_from(STORY));
    session.tell_story();
    apply(&mut session, Command::RunTo(Time(225_000)));
    assert_eq!(session.story().results_revision(), 0);
    apply(&mut session, Command::Answer(1));
    let (result, revision) =
        (story_result::of_session(&session).expect("a story"), session.story().results_revision());
    assert_eq!((result.questions[0].chosen, result.questions[0].right), (Some(1), None));
    assert_eq!(result_message::changes(None, &result), []);
    apply(&mut session, Command::RunTo(Time(700_000)));
    assert!(0 < revision && revision < session.story().results_revision());
    assert_eq!(
        story_result::of_session(&session).map(|it| (it.score(), it.ended)),
        Some((1, false))
    );
}

#[test]
fn achievements_that_have_waited_as_text_give_the_same_result_but_only_in_their_edition() {
    let story = story_from(STORY);
    let mut undecided = open(&story);
    undecided.tell_story();
    apply(&mut undecided, Command::RunTo(Time(225_000)));
    apply(&mut undecided, Command::Answer(0));
    let mut solver = answered(&story, 1);
    solve(&mut solver);
    assert!(Achievements::of(&solver).has_solutions());
    for session in [&undecided, &answered(&story, 0), &solver] {
        let done = Achievements::of(session);
        let (answers, solutions) = (done.write_answers(&story), done.write_solutions());
        let read = Achievements::read(&story, &answers, &solutions).expect("we wrote it");
        assert_eq!(read.result(&story), story_result::of_session(session));
        let reworded = story_from(&STORY.replace("Will n1 commit", "Will n2 commit"));
        for other in [reworded, Scenario { seed: 9, ..story.clone() }] {
            assert_eq!(Achievements::read(&other, &answers, &solutions), None);
        }
    }
    let answers = Achievements::of(&solver).write_answers(&story);
    assert!(Achievements::read(&story, &answers, "").is_some_and(|it| !it.has_solutions()));
    let beyond = Achievements::of(&solver).write_solutions().replacen("[[", "[[9", 1);
    for (answers, solutions) in [
        ("", ""),
        (&answers[..answers.len() - 2], ""),
        (&answers.replace(" 2 2", " 7 2"), ""),
        (&answers, "["),
        (&answers, &beyond),
    ] {
        assert_eq!(Achievements::read(&story, answers, solutions), None, "{answers} {solutions}");
    }
}

#[test]
fn two_browsers_merge_and_say_where_to_go_on() {
    let story = story_from(STORY);
    let concept = Item::concept("quorum").expect("it is an id");
    let items = vec![Item::own(story.clone()).expect("it is sound"), concept.clone()];
    let course = Course::new("Week 1", "", items).expect("it is sound");
    let mut home = progress_of(&answered(&story, 1));
    assert_eq!(course.standing(&home).next, Some(1), "an open task holds no student up");
    assert!(home.note_opened(&concept) && !home.note_opened(&course.items()[0]));
    assert_eq!(course.standing(&home).next, Some(0));
    let mut session = answered(&story, 0);
    solve(&mut session);
    let campus = Progress::from_text(&progress_of(&session).to_text()).expect("we wrote it");
    assert_eq!(campus, progress_of(&session));
    assert!(home.merge(&campus) && !home.merge(&campus));
    let standing = course.standing(&home);
    assert_eq!((standing.done, standing.score, standing.max, standing.next), (2, 2, 2, None));
    let text = receipt(&course, "Ann", &home);
    assert_eq!((grade(&course, &text).score, Progress::from_text(&text).as_ref()), (2, Ok(&home)));
    home.forget(&course, &[]);
    assert!(home.is_empty());
}

#[test]
fn the_answer_in_a_swarm_is_kept_and_graded() {
    let story = faultline_scenario::find_scenario("rumour/ten-thousand").expect("it exists");
    let course = course_of(&story);
    let scores = [0, 1].map(|answer| {
        let mut swarm = SwarmSession::open(story.clone()).expect("it is a swarm");
        swarm.tell_story();
        while swarm.work(u64::MAX) || swarm.playing() || !has_ended(&mut swarm, answer) {
            swarm.tick(250.0);
        }
        let (result, mut progress) = (swarm.story_result().expect("a story"), Progress::default());
        assert!(progress.note(&result) && swarm.results_revision() > 0);
        let graded = grade(&course, &receipt(&course, "Ann", &progress));
        assert_eq!((graded.score, graded.done), (result.score(), 1));
        result.questions[0].right
    });
    assert!(scores[0].is_some() && scores[0] == scores[1]);
}

fn has_ended(swarm: &mut SwarmSession, answer: usize) -> bool {
    let command = match swarm.story().expect("it is told").state {
        StoryPhase::Asks => Command::Answer(answer),
        StoryPhase::Continues => Command::Continue,
        StoryPhase::Ended | StoryPhase::Left(_) => return true,
    };
    swarm.apply(command).is_err()
}

/// A record of these items that is hard to compress: any answers, and long solutions.
fn hardest_record(items: &[Item]) -> Progress {
    let mut state = 1_u64;
    let mut draw = |below: u64| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (state >> 33) % below
    };
    let mut progress = Progress::default();
    for item in items {
        let story = item.scenario().expect("it opens").expect("it is a story");
        let mut result = story_result::of_session(&open(&story)).expect("it has steps");
        result.ended = true;
        result.questions.iter_mut().for_each(|question| question.chosen = Some(0));
        result.tasks.iter_mut().for_each(|task| task.solution = Some(Solution::default()));
        progress.note(&result);
    }
    let mut written = json!(progress);
    let values = |map: &mut Value, change: &mut dyn FnMut(&mut Value)| {
        map.as_object_mut().into_iter().flat_map(|it| it.values_mut()).for_each(change);
    };
    values(&mut written["results"], &mut |record| {
        for (kind, entries) in record.as_object_mut().expect("it is a record") {
            values(entries, &mut |entry| {
                let heal =
                    |_| json!({ "at_us": 1 << 30 | draw(1 << 30), "after_steps": 1, "do": "heal" });
                *entry = match kind.as_str() {
                    "solutions" => json!({ "inputs": Vec::from_iter((0..5).map(heal)) }),
                    _ => json!({ "version": 1 + draw(3), "chosen": draw(6), "right": draw(6) }),
                };
            });
        }
    });
    serde_json::from_value(written).expect("it has the form")
}

#[test]
fn the_record_of_the_largest_course_fits_into_scorm_and_says_which_solutions_it_lacks() {
    let own = |seed| Item::own(Scenario { seed, ..story_from(STORY) }).expect("it is sound");
    let own: Vec<Item> = (0..ITEMS_MAX as u64).map(own).collect();
    assert_eq!(own.iter().map(Item::points).sum::<usize>(), POINTS_MAX);
    let runs = scenarios().into_iter().filter(|(_, it)| !it.is_swarm() && !it.steps.is_empty());
    let mut listed: Vec<Item> = runs.filter_map(|(id, _)| Item::story(&id).ok()).collect();
    listed.sort_by_key(|item| Reverse((item.points(), item.key().len())));
    listed.truncate(ITEMS_MAX);
    for items in [own, listed] {
        let progress = hardest_record(&items);
        let course = Course::new("All", "", items).expect("it is within the limits");
        let (compact, whole) = (course.compact_record(&progress), course.standing(&progress));
        assert!(progress.to_text().len() > COMPACT_CHARS_MAX && compact.len() <= COMPACT_CHARS_MAX);
        assert!(compact.bytes().all(|byte| (b' '..=b'~').contains(&byte)));
        let mut resumed = Progress::from_text(&compact).expect("we wrote it");
        let shown = course.standing(&resumed);
        let lost: usize = shown.items.iter().map(|item| item.lost).sum();
        assert!(lost > 0 && shown.items.iter().all(|item| item.is_done == (item.lost == 0)));
        assert_eq!(shown.score + lost, whole.score);
        let told = json!(ResultMessage::progress(&course, &resumed, None));
        assert_eq!(json!([told["done"], told["score"]]), json!([ITEMS_MAX, whole.score]));
        assert!(resumed.merge(&progress) && resumed == progress, "the solutions come back");
    }
}

#[test]
fn a_host_is_told_of_each_result_once_and_can_give_the_record_back() {
    let story = story_from(STORY);
    let mut session = answered(&story, 1);
    let before = story_result::of_session(&session).expect("it has a story");
    let told = json!(result_message::changes(None, &before));
    let text = "Will n1 commit the write while it is cut off?";
    let answer = json!({ "type": "answer", "story": before.key, "step": 2, "text": text,
        "chosen": 2, "right": 2, "correct": true });
    assert_eq!(told, json!([answer, { "type": "end", "story": before.key, "score": 1, "max": 2 }]));
    solve(&mut session);
    let now = story_result::of_session(&session).expect("it has a story");
    let told = json!(result_message::changes(Some(&before), &now));
    assert_eq!((&told[0]["type"], &told[0]["interventions"]), (&json!("task"), &json!(1)));
    assert!(told[1].is_null() && result_message::changes(Some(&now), &now).is_empty());
    let progress = progress_of(&session);
    let report = json!(ResultMessage::progress(&course_of(&story), &progress, Some(0)));
    assert_eq!(json!([report["done"], report["score"], report["item"]]), json!([1, 2, 1]));
    let resume = |record: &Value| {
        let sent = json!({ "app": "faultline", "v": 1, "type": "resume", "record": record });
        result_message::read_fields(&|name| HostFieldValue::of_json(&sent, name)).expect("ours")
    };
    let resumed = |record| Ok((None, ResultRequest::Resume { record, name: None }));
    assert_eq!(resume(&report["record"]), resumed(Some(progress)));
    assert_eq!(resume(&json!("")), resumed(None));
    assert!(resume(&json!("FAULTLINE PROGRESS 1 BEGIN x")).is_err() && resume(&json!(7)).is_err());
}

#[test]
fn a_program_that_tells_no_story_learns_of_the_solution_in_a_link() {
    let mut solver = answered(&story_from(STORY), 1);
    solve(&mut solver);
    let mut session = open(&saved::scenario_for_link(solver.timeline()));
    session.check_untold_task();
    assert_eq!(
        story_result::of_session(&session).map(|it| it.tasks),
        story_result::of_session(&solver).map(|it| it.tasks)
    );
    assert!(!session.story().is_told());
}
