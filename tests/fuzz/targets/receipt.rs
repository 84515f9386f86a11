//! A receipt as a file, or as the JSON in it: no mutation of the file gets past its checksum.

#![no_main]

use faultline_teaching::course::{CourseFile, Gradebook, Progress, Receipt};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let sealed = serde_json::from_slice::<Receipt>(bytes).map(|receipt| receipt.to_text());
    let bytes = sealed.as_ref().map_or(bytes, |text| text.as_bytes());
    let Ok(progress) = Progress::from_bytes(bytes) else { return };
    let file = CourseFile::from_bytes(include_bytes!("../../courses/course.toml"));
    let course = file.and_then(|file| file.course()).expect("it is sound");
    assert!(course.standing(&progress).score <= course.points());
    assert!(Progress::from_text(&course.compact_record(&progress)).is_ok());
    let mut book = Gradebook::new(course).expect("its protocols are there");
    book.add("receipt.txt", bytes);
    assert_eq!(book.to_csv().lines().count() + book.refused().len(), 2);
});
