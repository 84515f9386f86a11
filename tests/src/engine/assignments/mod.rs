//! A teacher's own assignments, in the real engine.

mod engine_failure;
mod files;
mod gradescope;
mod grading;

use faultline_guests::code;
use faultline_teaching::course::{
    Assignment, AssignmentCheck, Course, CourseFile, Gradebook, Progress, Receipt,
};

const EXAMPLE: &str = include_str!("../../../../examples/assignment.toml");

/// Also gives this thread the engine.
fn read(text: &str) -> Result<Course, String> {
    faultline_code::set_host_of_thread(faultline_engine::host());
    let file = CourseFile::from_bytes(text.as_bytes());
    file.and_then(|file| file.course()).map_err(|error| error.to_string())
}

fn example() -> Course {
    read(EXAMPLE).expect("it is sound")
}

/// The example with its first `old` replaced.
fn changed(old: &str, new: &str) -> Result<Course, String> {
    assert!(EXAMPLE.contains(old), "{old}");
    read(&EXAMPLE.replacen(old, new, 1))
}

fn assignment(course: &Course) -> &Assignment {
    course.items()[0].assignment().expect("it is one")
}

fn solution() -> String {
    assignment(&example()).spec().solution.clone()
}

/// It fails only the hidden run with a crash.
fn without_disk() -> String {
    solution().replace("node.disk.set", "void")
}

/// It sends each element once, and passes only the run without faults.
fn without_retries() -> String {
    code::starter(faultline_foreign::Workload::GSet).expect("it exists").program
}

fn check(course: &Course, program: &str) -> AssignmentCheck {
    AssignmentCheck::begin(assignment(course), program).expect("it begins").finished()
}

/// The progress of a student who has checked these programs in the example.
fn after_checking(programs: &[&str]) -> Progress {
    let (course, mut progress) = (example().for_students(), Progress::default());
    for program in programs {
        progress.note_checked(assignment(&course), &check(&course, program));
    }
    progress
}

fn graded(course: &Course, work: &[&Progress]) -> Gradebook {
    let mut book = Gradebook::new(course.clone()).expect("there is an engine");
    for (name, progress) in ["Ann", "Bob"].into_iter().zip(work) {
        let receipt = Receipt::new(&course.for_students(), name, progress).expect("it has a name");
        book.add(name, receipt.to_text().as_bytes());
    }
    book
}
