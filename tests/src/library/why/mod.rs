//! *Why?* draws what led to an event, and names the line of pseudocode that it applied.

mod diagrams;
mod in_sequence;
mod pseudocode;
mod reasons;
mod subjects;

use faultline_analysis::chaos::random_scenario;
use faultline_explain::why;
use faultline_kernel::Time;
use faultline_picture::Explanation;
use faultline_scenario::catalogue::protocol_catalogue::PLAYGROUND as SCENE;
use faultline_scenario::{Scenario, library_scenario, protocols};
use faultline_session::{Command, HeadlessRun, Session};
use faultline_sim::EventKind;

const END: Time = Time(2_000_000);

/// A run that has been played, both as a session and with its log.
struct Played {
    session: Session,
    run: HeadlessRun,
}

impl Played {
    fn until(scenario: Scenario, end: Time) -> Self {
        let mut run = HeadlessRun::begin(&scenario, true).expect("the scenario is valid");
        run.play_until(end);
        let mut session = Session::open(scenario).expect("the scenario is valid");
        while session.work(100_000) {}
        session.apply(Command::RunTo(end)).expect("it can be played");
        while session.work(100_000) {}
        Self { session, run }
    }

    fn story(protocol: &str, id: &str) -> Self {
        Self::until(library_scenario(protocol, id).expect("it is in the library"), END)
    }

    /// A run with random settings, faults and requests.
    fn random(protocol: &str, seed: u64) -> Self {
        let scenario = random_scenario(&start(protocol), seed, END);
        Self::until(scenario.expect("every protocol has random runs"), END)
    }

    /// The id of the note that an event is.
    fn note(&self, event: u32) -> Option<&'static str> {
        let record = self.run.log().get(event).filter(|it| it.kind() == EventKind::Note)?;
        Some(self.run.about().notes[usize::from(record.subkind())].id)
    }

    fn notes(&self, id: &str) -> Vec<u32> {
        (0..self.session.timeline().event_count())
            .filter(|event| self.note(*event) == Some(id))
            .collect()
    }

    /// The last event of each kind, such as each kind of note.
    fn sample(&self) -> Vec<u32> {
        let kind = |event: &u32| self.run.log().get(*event).map(|it| (it.kind(), it.subkind()));
        let mut events: Vec<u32> = (0..self.session.timeline().event_count()).collect();
        events.sort_by_key(kind);
        let groups = events.chunk_by(|one, other| kind(one) == kind(other));
        groups.filter_map(|events| events.last().copied()).collect()
    }
}

fn start(protocol: &str) -> Scenario {
    library_scenario(protocol, SCENE).expect("every protocol has a playground")
}

fn about(event: u32) -> Explanation {
    Explanation::new(Vec::new(), vec![event])
}

fn with_pseudocode() -> Vec<&'static str> {
    let has_any = |id: &&str| why::has_algorithm(&Session::open(start(id)).expect("it opens"));
    let ids: Vec<_> = protocols().map(|(about, _)| about.id).filter(has_any).collect();
    assert!(["raft", "paxos", "rumour"].iter().all(|id| ids.contains(id)), "{ids:?}");
    ids
}
