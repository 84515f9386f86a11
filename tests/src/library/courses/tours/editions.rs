//! What becomes of a student's work when a later release changes the tour.

use super::{CHOICE, RECAP, SLIDER, WRITES, course_of, edition, finished, sample};
use crate::library::receipts::{grade, receipt};
use faultline_teaching::course::Progress;
use faultline_teaching::tour::Tour;
use std::sync::LazyLock;

static DONE: LazyLock<Progress> = LazyLock::new(|| {
    let mut progress = finished(sample());
    progress.note_tour_place(sample(), 2, 1);
    progress
});

fn changed(from: &str, to: &str) -> Tour {
    let scripts = sample().scripts.iter().map(|text| &*text.replace(from, to).leak());
    let tour = edition(&Vec::from_iter(scripts));
    assert!(tour != sample(), "no script has {from}");
    tour
}

/// The score in the page, the score in grading, what is unmatched, and where the student resumes.
fn outcome(tour: Tour) -> (usize, usize, usize, (usize, usize)) {
    let course = course_of(tour, None);
    let graded = grade(&course, &receipt(&course_of(sample(), None), "Ann", &DONE));
    assert_eq!(graded.failed, 0, "{:?}", graded.notes);
    let place = DONE.tour_place(&course.items()[0]).unwrap();
    (course.standing(&DONE).score, graded.score, graded.unmatched, place)
}

#[test]
fn telling_it_otherwise_loses_nothing() {
    let answers = "- Choose foo if foo is chosen\n  - Only wait";
    for (from, to) in [
        ("title Other protocols", "title Beyond Raft"),
        ("ask What can P do alone?", "ask And now?\n  known_as What can P do alone?"),
        (answers, "- Nothing\n known_as Only wait\n- Choose foo if foo is chosen\n mistake No."),
        ("> P waits.", "hide timers\n> P has to wait.\npoint at P\nexpect foo is not chosen"),
        ("title Writes", "title Writes\npremise latency"),
        ("\ntask ", "\n> One more caption.\ntask "),
        ("task Keep foo from being chosen.", "task Stop P.\n  hint Crash two."),
        ("crash Q R", "crash R Q\n  mistake One is not enough.\n    after crash Q"),
        ("propose foo at P", "your move Click P.\npropose foo at P # the first ballot"),
    ] {
        assert_eq!(outcome(changed(from, to)), (4, 4, 0, (2, 1)), "{to}");
    }
}

#[test]
fn inserting_or_moving_a_script_loses_nothing() {
    let inserted = "raft A B\ntitle Writes\n> Two servers.";
    assert_eq!(outcome(edition(&[inserted, WRITES, SLIDER, CHOICE, RECAP])), (4, 4, 0, (3, 1)));
    assert_eq!(outcome(edition(&[WRITES, CHOICE, SLIDER, RECAP])), (4, 4, 0, (1, 1)));
}

#[test]
fn after_a_changed_goal_or_run_work_is_unmatched_and_not_called_forged() {
    for (from, to, expected) in [
        (
            "goal A is down\n  using crashes\n  solution crash A",
            "goal B is down\nsolution crash B",
            (3, 3, 1, (2, 1)),
        ),
        ("solution crash Q R", "within 1 move", (3, 3, 1, (2, 1))),
        ("paxos P Q R", "paxos P Q R S T", (2, 2, 2, (1, 0))),
        ("What can P do alone?", "And now?", (3, 3, 1, (2, 1))),
        // The task is open again, but the old solution still solves it.
        ("for 100ms", "for 90ms", (3, 4, 0, (2, 1))),
    ] {
        assert_eq!(outcome(changed(from, to)), expected, "{to}");
    }
}

#[test]
fn an_added_chapter_counts_only_as_an_item_of_its_own() {
    let earlier = edition(&[WRITES, RECAP]);
    let later = Tour { graded_chapters: Some(1), ..sample() };
    let [whole, added] = [None, Some(2)].map(|chapter| course_of(later, chapter));
    for (tour, points_of_added) in [(earlier, 0), (later, 2)] {
        let progress = finished(tour);
        let shown = whole.standing(&progress);
        let graded = grade(&whole, &receipt(&course_of(tour, None), "Ann", &progress));
        assert_eq!((shown.score, shown.max, shown.done), (2, 2, 1));
        assert_eq!((graded.score, graded.max, graded.done, graded.unmatched), (2, 2, 1, 0));
        assert_eq!(progress.open_script(&whole.items()[0]), None);
        assert_eq!(added.standing(&progress).score, points_of_added);
    }
}
