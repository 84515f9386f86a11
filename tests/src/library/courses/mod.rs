//! Courses with stories of Raft: their files and links, a student's progress, and grading.

mod corrected_goals;
mod editions;
mod files;
mod graded_answers;
mod grading;
mod homework;
mod mail;
mod merging;
mod progress;
mod report;
mod rosters;
mod stored;
mod tours;

use super::receipts::read_to_the_end;
use super::tasks::attempt;
use faultline_scenario::{Scenario, ScenarioFile};
use faultline_session::{Command, Session, Tempo};
use faultline_teaching::course::{Course, CourseFile};
use serde_json::json;

/// It has a question whose second answer is right, and then a task.
const STORY: &str = include_str!("../../../../examples/story.toml");

fn story_from(text: &str) -> Scenario {
    let file = ScenarioFile::from_bytes(text.as_bytes());
    file.and_then(|file| file.scenario()).expect("it is sound")
}

fn read(text: &str) -> Result<Course, String> {
    let file = CourseFile::from_bytes(text.as_bytes());
    file.and_then(|file| file.course()).map_err(|error| error.to_string())
}

/// A story like [`STORY`], read to its end with this answer, and at the speed of the tests' tasks.
fn answered(story: &Scenario, answer: usize) -> Session {
    let mut session = read_to_the_end(story, answer);
    session.apply(Command::Tempo(Tempo::Fixed(1.0))).expect("it is a tempo");
    session
}

/// Cuts off the leader of a story like [`STORY`].
fn solve(session: &mut Session) {
    let state = faultline_wasm::host_message_handler::state(session);
    let leader = state.nodes.iter().find(|node| node.role.eq_ignore_ascii_case("leader"));
    attempt(session, &[json!({ "do": "cut", "groups": [[leader.expect("one leads").name]] })]);
}
