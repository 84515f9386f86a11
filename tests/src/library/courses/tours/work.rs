//! Progress, places and grades in one edition of a tour.

use super::{CHOICE, RECAP, WRITES, course_of, edition, finished, perfect_result, sample};
use crate::library::receipts::{grade, receipt};
use faultline_teaching::course::{Gradebook, Item, Mode, Progress};
use faultline_teaching::tour::Tour;

#[test]
fn a_tour_and_its_chapters_share_their_work() {
    let (tour, mut progress) = (sample(), finished(sample()));
    let [whole, first, second] = [None, Some(1), Some(2)].map(|it| course_of(tour, it));
    assert_eq!(whole.protocols(), ["raft", "rumour", "paxos"]);
    for (course, points) in [(&whole, 4), (&first, 2), (&second, 2)] {
        let (shown, graded) =
            (course.standing(&progress), grade(course, &receipt(course, "Ann", &progress)));
        assert_eq!((shown.score, shown.max, shown.done), (points, points, 1));
        assert_eq!((graded.score, graded.done, graded.notes), (points, 1, Vec::new()));
    }
    let half = Progress::from_text(&first.compact_record(&progress)).unwrap();
    let shown = whole.standing(&half).items[0];
    assert_eq!((shown.score(), shown.has_ended), (2, false));
    assert_eq!([&half, &progress].map(|it| it.open_script(&whole.items()[0])), [Some(2), None]);
    progress.forget(&whole, &[]);
    assert_eq!(progress.script_work(&whole.items()[0], 2), (vec![false], vec![false]));
}

#[test]
fn a_graded_tour_has_answers_of_its_own_and_no_course_forgets_them() {
    let (tour, practice) = (sample(), course_of(sample(), None));
    let homework = practice.clone().with_mode(Mode::Graded);
    let (item, mut progress) = (&homework.items()[0], finished(tour));
    assert_eq!(progress.chapters_done(&practice.items()[0]), [true, true]);
    assert_eq!(progress.chapters_done(item), [false, false]);
    assert_eq!(progress.open_script(item), Some(0));
    let mut result = perfect_result(tour, 2);
    assert_eq!(progress.first_answers(item, Some((tour, 2)), &result), Some(vec![None]));
    result.questions[0].chosen = Some(0);
    assert!(progress.note_in_tour(tour, 2, &result, Some(item)));
    assert_eq!(progress.chapters_done(item), [false, true]);
    let graded = grade(&homework, &receipt(&homework, "Ann", &progress));
    assert_eq!(graded.items[0].answers, [None, Some(false)]);
    assert_eq!(practice.standing(&progress).score, 4);
    progress.forget(&practice, &[]);
    progress.forget(&homework, &[]);
    assert_eq!(progress.script_work(item, 2), (vec![true], vec![false]));
    assert_eq!(progress.first_answers(item, Some((tour, 2)), &result), Some(vec![Some(0)]));
    let chapter = course_of(tour, Some(1)).with_mode(Mode::Graded);
    assert_eq!(progress.first_answers(&chapter.items()[0], Some((tour, 2)), &result), None);
}

#[test]
fn a_student_resumes_at_the_step_in_the_tour_and_in_each_chapter() {
    let (tour, mut progress) = (sample(), Progress::default());
    let places = |progress: &Progress| {
        [None, Some(1), Some(2)].map(|chapter| {
            let course = course_of(tour, chapter);
            let resumed = Progress::from_text(&course.compact_record(progress)).unwrap();
            resumed.tour_place(&course.items()[0])
        })
    };
    assert_eq!(places(&progress), [None; 3]);
    assert!(progress.note_tour_place(tour, 0, 1) && progress.note_tour_place(tour, 2, 1));
    assert!(!progress.note_tour_place(tour, 2, 1));
    assert_eq!(places(&progress), [Some((2, 1)), Some((0, 1)), Some((2, 1))]);
    progress.note_chapter_read(tour, 2);
    progress.note_tour_place(tour, 3, 0);
    assert_eq!(places(&progress), [Some((3, 0)), Some((0, 1)), None]);
}

#[test]
fn forged_work_earns_nothing_and_the_report_opens_its_run() {
    let (tour, mut progress) = (sample(), Progress::default());
    let easier =
        CHOICE.replace("foo is not chosen for", "Q is down for").replace("crash Q R", "crash Q");
    let mut result = perfect_result(edition(&[easier.leak()]), 0);
    (result.questions[0].chosen, result.questions[0].right) = (Some(0), None);
    progress.note_in_tour(tour, 2, &result, None);
    let course = course_of(tour, None);
    let mut book = Gradebook::new(course.clone()).unwrap();
    book.add("mallory.txt", receipt(&course, "Mallory", &progress).as_bytes());
    book.add("ann.txt", receipt(&course, "Ann", &finished(tour)).as_bytes());
    let csv = book.to_csv().replace('"', "");
    assert!(csv.contains("Ann,4,4,1,1,0,0,4,") && csv.contains("Mallory,0,4,0,1,1,0,0,"), "{csv}");
    let rows = book.report().rows;
    let counts = Vec::from_iter(rows.iter().map(|row| (row.kind, row.number, row.wrong)));
    assert_eq!(counts, [("question", 2, 1), ("task", 2, 1), ("question", 1, 0), ("task", 1, 0)]);
    let wrong = &rows[0].mistakes[0];
    assert_eq!((&*wrong.text, wrong.expected.as_deref()), ("Choose foo", Some("Only wait")));
    let work = rows[1].mistakes[0].students[0].work(&course.items()[0]).unwrap();
    assert_eq!(work.run.protocol, "paxos");
}

#[test]
fn only_the_first_answer_counts_and_only_in_its_own_script() {
    let (tour, mut progress) = (sample(), Progress::default());
    let mut result = perfect_result(tour, 0);
    assert!([1, 3, 99].iter().all(|other| !progress.note_in_tour(tour, *other, &result, None)));
    for (chosen, right) in [(1, 0), (0, 0), (1, 1)] {
        (result.questions[0].chosen, result.questions[0].right) = (Some(chosen), Some(right));
        progress.note_in_tour(tour, 0, &result, None);
        let shown = course_of(tour, None).standing(&progress).items[0];
        assert_eq!((shown.answered, shown.right), (1, 0));
    }
}

#[test]
fn points_are_counted_without_playing() {
    let with_messages = "A times out\n  Ask is late\n  Task to B is lost";
    let unplayable = edition(&[WRITES.replace("A times out", with_messages).leak(), RECAP]);
    let item = Item::of_tour(unplayable, None).unwrap();
    assert_eq!((item.questions(), item.tasks()), (1, 1));
    assert!(item.scenarios().is_err());
}

#[test]
fn any_stored_answer_earns_the_point_of_a_guess() {
    let (earlier, mut progress) = (sample(), Progress::default());
    let later = Tour { guesses: &["Is a write committed?"], ..earlier };
    assert_eq!(course_of(later, None).standing(&progress).score, 0);
    for script in [0, 2] {
        let mut result = perfect_result(earlier, script);
        result.questions[0].chosen = result.questions[0].right.map(|right| 1 - right);
        progress.note_in_tour(earlier, script, &result, None);
    }
    let handed_in = receipt(&course_of(earlier, None), "Ann", &progress);
    // The two tasks are solved, and both answers are wrong.
    for (tour, points) in [(earlier, 2), (later, 3)] {
        let course = course_of(tour, None);
        let graded = grade(&course, &handed_in);
        assert_eq!((course.standing(&progress).score, graded.score), (points, points));
        assert_eq!(graded.items[0].answers, [Some(false); 2]);
    }
}
