//! The bytes of a course: TOML, JSON or a link, in any encoding.

#![no_main]

use faultline_teaching::course::{CourseFile, FileKind};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let read = |bytes: &[u8]| CourseFile::from_bytes(bytes).and_then(|file| file.course());
    let _ = FileKind::of(bytes);
    match read(bytes) {
        Ok(course) => assert_eq!(read(course.to_json().as_bytes()), Ok(course.for_students())),
        Err(error) => assert!(error.to_string().len() < 20_000, "an error is a sentence"),
    }
});
