//! The names of nodes in sentences, panels and exported tables.

use crate::export::log_export;
use faultline_kernel::{NodeId, Time};
use faultline_scenario::Scenario;
use faultline_session::{Command, HeadlessRun, Session, describe};
use serde_json::json;

#[test]
fn a_name_that_the_protocol_gives_to_another_node_gets_the_id() {
    let scenario = Scenario::from_value(&json!({
        "format": 1, "protocol": "paxos", "version": 1, "seed": 1,
        "names": { "n3": "Proposer A" },
    }));
    let session = scenario.and_then(Session::open).expect("it is sound");
    assert_eq!(
        describe::node_names(session.timeline())[..3],
        ["Proposer A", "Proposer B", "Proposer A (n3)"]
    );
}

#[test]
fn sentences_use_names_and_data_uses_ids() {
    let scenario = Scenario::from_value(&json!({
        "format": 1, "protocol": "paxos", "version": 1, "seed": 1,
        "names": { "n3": "Oslo" },
        "inputs": [
            { "at_us": 5, "do": "request", "node": "n1", "request": { "propose": "red" } },
            { "at_us": 90_000, "do": "cut", "groups": [["n3", "n4", "c1"]] },
            { "at_us": 95_000, "do": "crash", "node": "n3" },
        ],
    }));
    let scenario = scenario.expect("it is sound");
    let told = HeadlessRun::of(&scenario, Time(100_000)).expect("it runs").transcript();
    for sentence in ["c1 asks Proposer A to", "Oslo, Acceptor 2 and c1 on", "Oslo crashes"] {
        assert!(told.contains(sentence), "{sentence}: {told}");
    }
    assert!(!told.contains("n3") && !told.contains("Acceptor 1"), "{told}");
    let mut session = Session::open(scenario).expect("it is sound");
    session.apply(Command::RunTo(Time(100_000))).expect("it can be played");
    assert_eq!(
        describe::node_names(session.timeline())[1..4],
        ["Proposer B", "Oslo", "Acceptor 2"]
    );
    assert!(
        describe::node_panel(session.timeline(), NodeId(2))
            .expect("it is there")
            .title
            .starts_with("Oslo")
    );
    assert!(
        log_export::csv(&session).contains(",95000,n3,,\"Oslo crashes"),
        "{}",
        log_export::csv(&session)
    );
}
