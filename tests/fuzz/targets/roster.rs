//! The bytes of a roster, whose first line also serves as the name of a submitted file.

#![no_main]

use faultline_teaching::course::{Course, Gradebook, Item, Progress, Receipt, Roster, StudentId};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let items = faultline_teaching::problem::kinds().take(1).map(|kind| Item::problem(kind, 1));
    let course = Course::new("Homework", "", items.collect()).expect("it is sound");
    let mut progress = Progress::default();
    progress.set_student(&course, StudentId::new("701").expect("it is an id"));
    let receipt = Receipt::new(&course, "Ann", &progress).expect("it has a name").to_text();
    let mut book = Gradebook::new(course).expect("its protocols are there");
    book.set_roster(Roster::from_bytes(bytes).ok());
    book.add(String::from_utf8_lossy(bytes).lines().next().unwrap_or(""), receipt.as_bytes());
    assert_eq!(book.to_csv().lines().count(), 2);
    assert!(book.to_import().map_or(0, |it| it.csv.lines().count()) <= 3);
    book.add("a_ann_attempt_2026-12-01-09-00-00.txt", bytes);
});
