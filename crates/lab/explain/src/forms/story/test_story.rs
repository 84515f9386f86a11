//! The story on which the tests write.

use faultline_scenario::Scenario;
use faultline_session::Session;

/// A story of Raft that stops, asks and sets a task.
pub(super) const STORY: &str =
    include_str!("../../../../session/src/session/story/test_story.json");

pub(super) fn open(json: &str) -> Session {
    let scenario = Scenario::from_json(json).expect("the story is valid");
    let mut session = Session::open(scenario).expect("it opens");
    session.tell_story();
    while session.work(10_000) {}
    session
}
