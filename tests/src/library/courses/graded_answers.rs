//! A graded answer belongs to its course and its student, and practice is shared.

use super::homework::{homework, id, solved};
use super::{STORY, answered, read, solve, story_from};
use crate::library::receipts::{course_of, grade, read_to_the_end, receipt};
use faultline_session::results::story_result;
use faultline_teaching::course::{Course, Mode, Progress, StoryResult};
use faultline_teaching::problem::Answer;
use serde_json::json;

const BALANCER: &str = "balancer/one-slow";
const RAFT: &str = "raft/first-leader";

/// Graded homework that begins with a story of the library. `others` are its further items.
fn graded(story: &str, others: &str) -> Course {
    read(&format!("title = 'Week 5'\nmode = 'graded'\nitems = ['{story}', {others}]")).unwrap()
}

fn with_ids(story: &str) -> Course {
    graded(story, "{ problem = 'paxos-value' }")
}

/// The results of a reader who gets all of the first item wrong, and of one who gets it right.
fn wrong_and_right(course: &Course) -> [StoryResult; 2] {
    let story = course.items()[0].scenario().unwrap().unwrap();
    let mut right = story_result::of_session(&read_to_the_end(&story, 0)).unwrap();
    assert!(!right.questions.is_empty());
    right.questions.iter_mut().for_each(|question| question.chosen = question.right);
    let mut wrong = right.clone();
    for question in &mut wrong.questions {
        question.chosen = Some(usize::from(question.right == Some(0)));
    }
    [wrong, right]
}

/// Whether the answers to the first item are right; `None` if it has none. The page, the receipt
/// and the record of a platform must agree.
fn verdict(course: &Course, progress: &Progress) -> Option<bool> {
    let marks = |progress: &Progress| {
        grade(course, &receipt(course, "Ann", progress)).items.remove(0).answers
    };
    let (shown, all) = (course.standing(progress).items[0], marks(progress));
    assert_eq!(shown.answered, all.iter().flatten().count());
    assert_eq!(shown.right, all.iter().flatten().filter(|mark| **mark).count());
    let receipt = receipt(course, "Ann", progress);
    for text in [progress.to_text(), course.compact_record(progress), receipt] {
        assert_eq!(marks(&Progress::from_text(&text).unwrap()), all);
    }
    assert!(all.iter().all(|mark| *mark == all[0]));
    all[0]
}

/// What releases up to 0.8 have stored for answers in graded homework.
fn stored_by_earlier_release(course: &Course, student: &str, result: &StoryResult) -> Progress {
    let mut progress = Progress::default();
    progress.note(result);
    progress.set_student(course, id(student));
    let mut written = json!(progress);
    written["results"][&result.key]["graded"] = json!(true);
    Progress::from_text(&serde_json::from_value::<Progress>(written).unwrap().to_text()).unwrap()
}

#[test]
fn a_guess_from_practice_does_not_count_in_graded_homework() {
    for story in [BALANCER, RAFT] {
        let (course, mut progress) = (graded(story, ""), Progress::default());
        let practice = graded(story, "'quorum'").with_mode(Mode::Practice);
        let ([wrong, right], item) = (wrong_and_right(&course), &course.items()[0]);
        progress.note(&wrong);
        assert_eq!(verdict(&course, &progress), None);
        assert!(progress.note_in_item(item, &right));
        assert!(!progress.note_in_item(item, &wrong));
        assert_eq!(verdict(&course, &progress), Some(true));
        assert_eq!(verdict(&course.clone().with_mode(Mode::Solutions), &progress), Some(true));
        assert_eq!(verdict(&practice, &progress), Some(false));
        let chosen = right.questions.iter().map(|question| question.chosen).collect();
        assert_eq!(progress.first_answers(item, None, &wrong), Some(chosen));
    }
}

#[test]
fn an_answer_in_one_graded_course_does_not_count_in_another() {
    let (first, second) = (graded(RAFT, ""), graded(RAFT, "'quorum'"));
    let ([wrong, right], mut progress) = (wrong_and_right(&first), Progress::default());
    progress.note_in_item(&first.items()[0], &wrong);
    assert_eq!(verdict(&second, &progress), None);
    progress.note_in_item(&second.items()[0], &right);
    assert_eq!([&first, &second].map(|it| verdict(it, &progress)), [Some(false), Some(true)]);
}

#[test]
fn a_story_that_is_not_the_open_item_is_practice() {
    let (course, other) = (graded(RAFT, ""), graded(BALANCER, ""));
    let ([wrong, _], mut progress) = (wrong_and_right(&other), Progress::default());
    progress.note_in_item(&course.items()[0], &wrong);
    assert_eq!(progress.first_answers(&course.items()[0], None, &wrong), None);
    assert_eq!(verdict(&other, &progress), None);
    assert_eq!(verdict(&other.with_mode(Mode::Practice), &progress), Some(false));
}

#[test]
fn a_second_id_inherits_no_answer_and_the_first_keeps_its_own() {
    let course = with_ids(BALANCER);
    let ([wrong, right], item) = (wrong_and_right(&course), &course.items()[0]);
    let mut after_id = Progress::default();
    after_id.set_student(&course, id("s1"));
    after_id.note_in_item(item, &wrong);
    let mut before_id = Progress::default();
    before_id.note_in_item(item, &wrong);
    before_id.set_student(&course, id("s1"));
    for mut progress in [after_id, before_id, stored_by_earlier_release(&course, "s1", &wrong)] {
        assert_eq!(verdict(&course, &progress), Some(false));
        let mut other_browser = Progress::default();
        other_browser.set_student(&course, id("s2"));
        other_browser.note_in_item(item, &right);
        let mut merged = progress.clone();
        merged.merge(&other_browser);
        assert_eq!(verdict(&course, &merged), Some(false));
        assert_eq!(merged.other_student(&other_browser), Some(&id("s2")));

        progress.set_student(&course, id("s2"));
        assert_eq!(verdict(&course, &progress), None);
        progress.note_in_item(item, &right);
        assert_eq!(verdict(&course, &progress), Some(true));
        progress.set_student(&course, id("S1"));
        assert!(!progress.note_in_item(item, &right));
        assert_eq!(verdict(&course, &progress), Some(false));
    }
}

#[test]
fn graded_answers_of_earlier_releases_count_and_stay_first() {
    let course = graded(RAFT, "");
    let ([wrong, right], practice) =
        (wrong_and_right(&course), course.clone().with_mode(Mode::Practice));
    let mut progress = stored_by_earlier_release(&with_ids(RAFT), "s1", &right);
    assert_eq!(verdict(&practice, &progress), Some(true));
    progress.forget(&practice, &[]);
    progress.note(&wrong);
    progress.note_in_item(&course.items()[0], &wrong);
    assert_eq!(verdict(&course, &progress), Some(true));
}

#[test]
fn a_problem_that_was_practised_is_open_once_its_course_is_graded() {
    let (course, practice) = (homework(), homework().with_mode(Mode::Practice));
    let (mut progress, item) = (solved(&practice, "s1"), &course.items()[0]);
    assert_eq!(course.standing(&progress).done, 0);
    let variant = item.variant(&id("s1")).unwrap();
    assert!(progress.note_answer(item, &variant, &Answer::stored("wrong")));
    assert_eq!(verdict(&course, &progress), Some(false));
    assert_eq!(verdict(&practice, &progress), Some(true));
}

#[test]
fn no_course_forgets_the_graded_answers_of_a_story() {
    let story = story_from(STORY);
    let (practice, mut session) = (course_of(&story), answered(&story, 0));
    let homework = practice.clone().with_mode(Mode::Graded);
    solve(&mut session);
    for course in [&homework, &practice] {
        let (item, mut progress) = (&homework.items()[0], Progress::default());
        progress.note_in_item(item, &story_result::of_session(&session).unwrap());
        progress.forget(course, &[]);
        progress.note_in_item(item, &story_result::of_session(&answered(&story, 1)).unwrap());
        let standing = progress.standing(item);
        assert_eq!((standing.answered, standing.right, standing.solved), (1, 0, 0));
    }
}

#[test]
fn starting_another_course_again_leaves_a_story_of_graded_homework_done() {
    let (course, mut progress) = (graded(RAFT, ""), Progress::default());
    let [_, right] = wrong_and_right(&course);
    progress.note_in_item(&course.items()[0], &right);
    let before = course.standing(&progress);
    progress.forget(&graded(RAFT, "'quorum'").with_mode(Mode::Practice), &[]);
    assert!(before.items[0].has_ended && course.standing(&progress) == before);
}
