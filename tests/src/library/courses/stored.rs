//! What release 0.2 wrote still opens. The files of `tests/courses/` are never rewritten, and
//! nothing here depends on what the stories of the library say.

use super::super::receipts::{grade, receipt};
use super::read;
use faultline_teaching::course::{Item, Progress};

macro_rules! stored {
    ($name:literal) => {
        include_str!(concat!("../../../courses/", $name))
    };
}

#[test]
fn a_stored_course_keeps_its_id_and_its_receipts_their_grades() {
    let course = read(stored!("course.toml")).expect("it opens");
    assert_eq!(
        (read(stored!("link.txt")).as_ref(), course.id()),
        (Ok(&course), "2479c9adccb118e6")
    );
    let honest = grade(&course, stored!("receipts/ann.txt"));
    assert_eq!((honest.name.as_str(), honest.score, honest.done), ("Ann Østby", 2, 2));
    assert_eq!((honest.failed, honest.unmatched), (0, 0));
    let forged = grade(&course, stored!("receipts/forged.txt"));
    assert_eq!((forged.score, forged.failed, forged.unmatched), (0, 1, 0));
}

#[test]
fn stored_progress_and_the_record_of_a_platform_go_on_where_they_were() {
    let course = read(stored!("course.toml")).expect("it opens");
    for text in [stored!("progress.txt"), stored!("scorm-record.txt")] {
        let progress = Progress::from_text(text).expect("it opens");
        let standing = course.standing(&progress);
        assert_eq!((standing.score, standing.done, standing.next), (2, 2, Some(2)));
        assert_eq!(grade(&course, &receipt(&course, "Ann", &progress)).score, 2);
    }
    let cut = Progress::from_text(stored!("scorm-record-cut.txt")).expect("it opens");
    let standing = course.standing(&cut);
    assert_eq!((standing.score, standing.done, standing.with_lost_solutions()), (1, 1, (2, 2)));
}

/// It has a copy of a story of the library, short links, and all keys that go into a digest.
#[test]
fn every_kind_of_item_keeps_its_key_and_its_work() {
    let course = read(stored!("kinds.json")).expect("it opens");
    let keys: Vec<&str> = course.items().iter().map(Item::key).collect();
    assert_eq!(
        keys,
        [
            "own/0ffabbea2ab6",
            "own/ddccd6d3aaac",
            "own/4f698376474c",
            "own/7e38ad25dd66",
            "own/5222e5ef4524",
            "own/295d2162c583"
        ]
    );
    let graded = grade(&course, stored!("kinds-receipt.txt"));
    assert_eq!(
        (course.id(), graded.score, graded.failed, graded.unmatched),
        ("f16d6a5c61f7355b", 4, 0, 0)
    );
    let progress = Progress::from_text(stored!("kinds-receipt.txt")).expect("it opens");
    assert_eq!(course.standing(&progress).score, 4);
}

#[test]
fn all_work_in_a_stored_receipt_of_the_ready_course_counts_or_is_named_as_unmatched() {
    let course = read("#course=introduction").expect("it is there");
    let graded = grade(&course, stored!("introduction-receipt.txt"));
    assert_eq!((graded.score + graded.unmatched, graded.failed), (16, 0), "{graded:?}");
}
