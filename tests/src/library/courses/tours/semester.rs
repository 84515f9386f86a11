//! The real tours, from their first step through a learning platform to a grade.

use super::{finished, finished_in};
use crate::library::courses::read;
use crate::library::receipts::{grade, receipt};
use faultline_teaching::course::{COMPACT_CHARS_MAX, Course, Gradebook, Item, Mode, Progress};
use faultline_teaching::tour::Tour;
use std::cmp::Reverse;
use std::sync::LazyLock;

static ALL_DONE: LazyLock<Progress> = LazyLock::new(|| {
    let mut all = Progress::default();
    Tour::all().for_each(|tour| assert!(all.merge(&finished(tour))));
    all
});

fn semester() -> Course {
    read("#course=tours").unwrap()
}

fn resumed(course: &Course) -> Progress {
    let record = course.compact_record(&ALL_DONE);
    let tasks: usize = course.items().iter().map(Item::tasks).sum();
    println!("{} points with {tasks} tasks: {} characters", course.points(), record.len());
    assert!(record.len() <= COMPACT_CHARS_MAX);
    Progress::from_text(&record).unwrap()
}

#[test]
fn the_ready_course_has_every_tour() {
    let course = semester();
    for Tour { id, .. } in Tour::all() {
        let place = course.position(&format!("tour/{id}"));
        assert!(place.is_some(), "add {{ tour = \"{id}\" }} to examples/semester.toml");
    }
    assert_eq!(course.link(Some(1)), "course=tours&item=2");
}

#[test]
fn every_point_can_be_earned_and_the_usual_moves_do_not_look_copied() {
    let (course, mut book) = (semester(), Gradebook::new(semester()).unwrap());
    for name in ["Ann", "Bo"] {
        book.add(name, receipt(&course, name, &ALL_DONE).as_bytes());
    }
    let (graded, shown) = (book.grades().remove(0), course.standing(&ALL_DONE));
    assert_eq!(graded.notes, ["All solutions are the same as those of Bo."]);
    for item in &graded.items {
        assert_eq!(item.score, item.max, "{item:?}");
    }
    let full = (course.points(), course.items().len());
    assert_eq!([(graded.score, graded.done), (shown.score, shown.done)], [full; 2]);
}

#[test]
fn a_receipt_earns_every_point_of_the_five_largest_tours_after_scorm_has_kept_them() {
    let course_of = |items: &[Item]| Course::new("Tours", "", items.to_vec()).unwrap();
    let size = |item: &Item| course_of(std::slice::from_ref(item)).compact_record(&ALL_DONE).len();
    let mut items = semester().items().to_vec();
    items.sort_by_cached_key(|item| Reverse(size(item)));
    let five = course_of(&items[..5]);
    let graded = grade(&five, &receipt(&five, "Ann", &resumed(&five)));
    assert_eq!((graded.score, graded.done, graded.notes), (five.points(), 5, Vec::new()));
    let (homework, mut progress) = (five.clone().with_mode(Mode::Graded), ALL_DONE.clone());
    for item in homework.items() {
        assert!(progress.merge(&finished_in(item.tour_part().unwrap().tour, Some(item))));
    }
    let kept = Progress::from_text(&homework.compact_record(&progress)).unwrap();
    assert_eq!(grade(&homework, &receipt(&homework, "Ann", &kept)).score, five.points());
    assert!(!five.has_too_many_tours_for_scorm());
    for course in (5..=items.len()).map(|count| course_of(&items[..count])) {
        assert!(course.has_too_many_tours_for_scorm() || course.fits_compact_record(&ALL_DONE));
    }
}

#[test]
fn scorm_keeps_the_points_and_places_of_all_tours_and_says_which_solutions_it_lacks() {
    let course = semester();
    let mut kept = resumed(&course);
    let shown = course.standing(&kept);
    assert_eq!(shown.with_lost_solutions(), (course.items().len(), course.points()));
    assert_eq!(course.fits_compact_record(&ALL_DONE), shown.score == shown.max);
    for (item, shown) in course.items().iter().zip(&shown.items) {
        assert_eq!(kept.tour_place(item), ALL_DONE.tour_place(item));
        assert_eq!(kept.open_script(item).is_some(), shown.lost > 0);
    }
    let (mut restored, mut reset) = (kept.clone(), Progress::default());
    assert_eq!(restored.restore_lost(&ALL_DONE), shown.score < shown.max);
    assert_eq!(course.standing(&restored).score, course.points());
    assert!(!reset.restore_lost(&ALL_DONE) && reset.is_empty());
    kept.merge(&ALL_DONE);
    assert_eq!(course.standing(&kept).score, course.points(), "saved progress brings them back");
}
