//! Raft's answers agree with published ones, and with the real handlers in both directions.

mod exhaustive;
mod moments;
mod published;
mod random_runs;

use faultline_ask::{Answer, Inquiry, Question, Situation, Verdict};
use faultline_kernel::NodeId;
use faultline_protocols::raft::{Disk, Raft};
use faultline_scenario::{Scenario, link};
use faultline_session::HeadlessRun;
use faultline_sim::World;
use serde_json::json;

/// What is known of a disk.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
struct Server {
    log: Vec<u32>,
    term: Option<u32>,
    vote: Option<NodeId>,
}

impl Server {
    fn of(disk: &Disk) -> Self {
        let log = disk.log.iter_from(1).map(|entry| entry.term).collect();
        Self { log, term: Some(disk.current_term), vote: disk.voted_for }
    }
}

fn servers_of(world: &World) -> Vec<Server> {
    let disk = |node| &world.storage::<Raft>(node).expect("it runs Raft").disk;
    world.members().iter().map(|member| Server::of(disk(member.id))).collect()
}

fn situation(servers: &[Server]) -> Situation {
    let mut scenario = Scenario::plain("raft", 1).expect("Raft is there");
    scenario.config.insert("servers".into(), servers.len() as u64);
    for (number, Server { log, term, vote }) in (1..).zip(servers) {
        let mut disk = json!({ "log": log, "current_term": term, "voted_for": vote });
        disk.as_object_mut().expect("it is a table").retain(|_, value| !value.is_null());
        scenario.disks.insert(format!("n{number}"), disk);
    }
    Situation::from_scenario(&scenario).expect("it is within the limits")
}

fn ask(servers: &[Server], question: Question) -> Answer {
    Inquiry::new(&situation(servers), question, None).expect("Raft has the question").finish()
}

/// Plays the run of an answer from its link. Returns the disks at its last step.
fn play(answer: &Answer) -> Vec<Server> {
    let link = link::encode(answer.run.as_ref().expect("a yes has a run"));
    assert!(link.len() <= link::LENGTH_MAX, "{} characters", link.len());
    let story = link::decode(&link).expect("the link can be read");
    let end = story.steps.last().expect("it is a story").at_us;
    let run = HeadlessRun::of(&story, end).expect("it can be played");
    let broken: Vec<_> = run.broken(0..run.log().len()).map(|it| it.property).collect();
    assert!(broken.is_empty(), "{broken:?} in {}", story.to_json());
    assert!(run.world().now() < end, "a step must come after the events that it tells");
    servers_of(run.world())
}

/// Asks whether the disks can occur, and checks the evidence.
fn possible(servers: &[Server]) -> Answer {
    let answer = ask(servers, Question::Possible);
    if answer.verdict == Verdict::Yes {
        for (reached, wanted) in play(&answer).into_iter().zip(servers) {
            let (term, vote) = (wanted.term.and(reached.term), wanted.vote.and(reached.vote));
            assert_eq!(Server { term, vote, ..reached }, *wanted, "{servers:?}");
        }
    } else {
        assert!(!answer.reasons[0].contains("did not confirm"), "{servers:?}");
    }
    answer
}

/// Whether an entry can still commit, and whether it can be lost.
fn fate(answer: &Answer, index: usize, term: u32) -> (bool, bool) {
    let entries = answer.facts["entries"].as_array().expect("it is a list");
    let entry = entries.iter().find(|it| it["index"] == index && it["term"] == term);
    let entry = entry.expect("every entry is listed");
    assert!(entry["can_commit"] != "undecided" && entry["can_be_lost"] != "undecided", "{entry}");
    (entry["can_commit"] == "yes", entry["can_be_lost"] == "yes")
}
