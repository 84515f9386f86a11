//! Runs in which the main event is easily missed, or blamed on the wrong node.

use super::truth::Auditor;
use faultline_explain::playground::{self, Journal};
use faultline_kernel::illustration::{Argument, Arrival, Figure, Past, PastNote, PastRequest};
use faultline_kernel::playground::Sentence;
use faultline_kernel::{NodeId, Time, Value};
use faultline_scenario::{Scenario, ScenarioFile};
use faultline_session::HeadlessRun;
use faultline_sim::EventKind;
use serde_json::json;

const N2: NodeId = NodeId(1);
const N3: NodeId = NodeId(2);

/// A scenario of `tests/cases/`.
pub(super) fn case(name: &str) -> Scenario {
    let path = format!("{}/cases/{name}.toml", env!("CARGO_MANIFEST_DIR"));
    let keys: toml::Table =
        toml::from_str(&std::fs::read_to_string(path).expect(name)).expect(name);
    let file = ScenarioFile::from_bytes(&serde_json::to_vec(&keys).expect(name));
    file.and_then(|file| file.scenario()).expect(name)
}

fn argument(sentence: &Sentence, name: &str) -> Value {
    match sentence.phrase.args.iter().find(|(given, _)| *given == name) {
        Some((_, Argument::Value(value))) => *value,
        other => panic!("{name} is {other:?}"),
    }
}

fn at(scenario: &Scenario, time: Time) -> HeadlessRun {
    let mut auditor = Auditor::new(&scenario.protocol);
    auditor.check_run("the case", scenario, vec![time]);
    assert_eq!(auditor.problems(), [""; 0]);
    let mut run = HeadlessRun::begin(scenario, true).expect("the scenario is sound");
    run.play_until(time);
    run
}

fn first_sentence(run: &HeadlessRun) -> Sentence {
    playground::playground_at_end(run).expect("it has one").sentences.remove(0)
}

/// The lines of the journal of a whole case.
fn told(name: &str) -> Vec<String> {
    let scenario = case(name);
    let lines = Journal::default().of_run(&at(&scenario, scenario.default_end()));
    lines.iter().map(|line| line.text.clone()).collect()
}

#[test]
fn a_redirect_is_told_of_the_follower_and_the_write_of_the_leader() {
    let lines = told("raft/client-follows-a-redirect");
    let redirects = Vec::from_iter(lines.iter().filter(|line| line.contains("not the leader")));
    assert!(redirects.len() == 1 && redirects[0].contains("n2 is not"), "{lines:#?}");
    assert!(lines.iter().any(|line| line.starts_with("n1 commits the write")), "{lines:#?}");
}

#[test]
fn a_split_vote_is_told_by_its_refusals() {
    let lines = told("raft/two-candidates-split-the-vote");
    for (voter, candidate) in [(N2, N3), (N3, N2)] {
        let refusal = format!("{voter} refuses {candidate}, because it has already voted.");
        assert!(lines.contains(&refusal), "{lines:#?}");
    }
}

#[test]
fn a_snapshot_that_never_ends_matters_more_than_the_writes_that_succeed() {
    let scenario = case("raft/snapshot-never-ends");
    let mut run = HeadlessRun::begin(&scenario, true).expect("the scenario is sound");
    run.play_until(scenario.default_end());
    let first = first_sentence(&run);
    assert_eq!((first.phrase.id, &first.points_at[..]), (Some("snapshot-starts-over"), &[N3][..]));
    assert_eq!(argument(&first, "count"), 28_u32.into());
}

#[test]
fn a_rejoin_is_announced_once() {
    let scenario = case("swim/member-on-a-lossy-link");
    let lines = Journal::default().of_run(&at(&scenario, scenario.default_end()));
    let sentences = lines.iter().flat_map(|line| &line.sentence);
    let rejoins = sentences.filter(|it| it.id == "learns-own-death" && it.nodes == [NodeId(6)]);
    assert_eq!(rejoins.count(), 1, "{lines:#?}");
}

/// The notes of a run without crashes, which is all that the charts of gossip read.
struct Notes<'a>(&'a HeadlessRun);

impl Past for Notes<'_> {
    fn notes(&self, kinds: &[u8]) -> Vec<PastNote> {
        let log = self.0.log();
        let notes = log.iter_from(0).filter(|it| it.kind() == EventKind::Note);
        let notes = notes.filter(|it| kinds.contains(&it.subkind()));
        notes.filter_map(|it| Some((it.time, it.node_id()?, *log.note(it)?))).collect()
    }

    fn notes_made_known(&self, kinds: &[u8]) -> Vec<PastNote> {
        self.notes(kinds)
    }

    fn crashes(&self) -> Vec<(Time, NodeId)> {
        Vec::new()
    }

    fn requests(&self) -> Vec<PastRequest> {
        Vec::new()
    }

    fn arrivals(&self, _: NodeId) -> Vec<Arrival> {
        Vec::new()
    }
}

#[test]
fn the_charts_of_gossip_end_at_the_count_of_the_sentence() {
    let scenario = case("rumour/site-knows-from-its-disk");
    let mut counts = Vec::new();
    for time in (0..10).map(|tenth| Time(5_000 + tenth * 100_000)) {
        let run = at(&scenario, time);
        let sentences = playground::playground_at_end(&run).expect("it has one").sentences;
        let has_count = |it: &&Sentence| it.phrase.args.iter().any(|(name, _)| *name == "knowing");
        let said = argument(sentences.iter().find(has_count).expect("it counts"), "knowing");
        let picture = |focus| run.run().head().illustrate(time, &Notes(&run), focus);
        let columns = picture("graph").graph.and_then(|graph| graph.columns).expect("it has them");
        let Some(Figure::Chart(chart)) = picture("spread").figure else { panic!("no chart") };
        let ends =
            [columns.bars.last().map(|it| it.1), chart.series[0].points.last().map(|it| it.1)];
        assert_eq!(ends.map(Value::from), [said; 2], "at {time}");
        counts.push(said);
    }
    assert_eq!([counts[0], counts[9]], [1_u32.into(), 5_u32.into()]);
}

/// The ids and texts of the sentences at the end of a run with these knobs and inputs.
fn sentences_at_end(
    protocol: &str,
    config: &serde_json::Value,
    inputs: &serde_json::Value,
) -> Vec<(&'static str, String)> {
    let mut scenario =
        serde_json::to_value(Scenario::plain(protocol, 1).expect("it exists")).expect("JSON");
    (scenario["config"], scenario["inputs"]) = (config.clone(), inputs.clone());
    let scenario = Scenario::from_value(&scenario).expect("it is sound");
    let run = at(&scenario, scenario.inputs.last().expect("it has inputs").at);
    playground::narration_at_end(&run)
        .expect("it has one")
        .sentences
        .into_iter()
        .map(|it| (it.id, it.text))
        .collect()
}

#[test]
fn replicas_that_overwrite_are_not_said_to_exchange_what_they_missed() {
    let crash = json!([{ "at_us": 1_000, "do": "crash", "node": "n2" }]);
    for (overwrite, part) in [(0, "updates are exchanged"), (1, "can lose a change")] {
        let (id, text) =
            sentences_at_end("crdt", &json!({ "overwrite": overwrite }), &crash).remove(0);
        assert!(id == "away" && text.contains(part), "{text}");
    }
}

#[test]
fn a_member_of_a_quorum_is_not_called_the_coordinator() {
    let inputs = json!([
        { "at_us": 1_000, "do": "request", "node": "n2" },
        { "at_us": 25_000, "do": "crash", "node": "n2" },
    ]);
    for (algorithm, id) in [(0, "holder-away"), (4, "grant-holder-away")] {
        assert_eq!(sentences_at_end("mutex", &json!({ "algorithm": algorithm }), &inputs)[0].0, id);
    }
}
