//! Latency, loss and duplication of parts of the network, single disks, and messages of a node to
//! itself.

use faultline_kernel::{NodeId, Time};
use faultline_scenario::{Error, Scenario};
use faultline_session::HeadlessRun;
use faultline_sim::{EventKind, Record};
use serde_json::{Value, json};

fn read(protocol: &str, parts: &Value) -> Result<Scenario, Error> {
    let mut whole = json!({ "format": 1, "protocol": protocol, "version": 1, "seed": 7 });
    let fields = parts.as_object().expect("parts are an object").clone();
    whole.as_object_mut().expect("so is the whole").extend(fields);
    Scenario::from_json(&whole.to_string())
}

fn record(protocol: &str, parts: &Value, until: u64) -> HeadlessRun {
    let scenario = read(protocol, parts).expect("a sound scenario");
    let mut recording = HeadlessRun::begin(&scenario, true).expect("a sound scenario");
    recording.play_until(Time(until));
    recording
}

/// A message: who sent it to whom and when, and when it arrived.
type Delivery = (u32, u32, u64, u64);

fn deliveries(recording: &HeadlessRun) -> Vec<Delivery> {
    let log = recording.log();
    let delivery = |record: &Record| {
        let sent = log.get(record.caused_by()?)?;
        Some((record.other, record.node, sent.time.0, record.time.0))
    };
    let arrived = log.iter_from(0).filter(|record| record.kind() == EventKind::Deliver);
    arrived.filter_map(delivery).collect()
}

fn count(recording: &HeadlessRun, kind: EventKind) -> usize {
    recording.log().iter_from(0).filter(|record| record.kind() == kind).count()
}

/// The longest that a message took from one node to another, in milliseconds.
fn slowest_ms(deliveries: &[Delivery], from: u32, to: u32) -> u64 {
    let of_link =
        deliveries.iter().filter(|delivery| (delivery.0, delivery.1) == (from - 1, to - 1));
    of_link.map(|(_, _, sent, arrived)| (arrived - sent) / 1_000).max().expect("there are some")
}

const LATENCY: [u64; 2] = [80_000, 90_000];

#[test]
fn a_link_a_node_and_data_centres_have_latencies_of_their_own() {
    let slow = |part: Value| {
        let mut part = part;
        part["latency_us"] = json!(LATENCY);
        let parts = json!({ "network": { "overrides": [part] } });
        // Every node sends heartbeats to every other.
        deliveries(&record("detector", &parts, 3_000_000))
    };
    let link = slow(json!({ "from": "n1", "to": "n3" }));
    assert!(slowest_ms(&link, 1, 3) >= 80);
    assert!(slowest_ms(&link, 3, 1) <= 15 && slowest_ms(&link, 1, 2) <= 15);
    let node = slow(json!({ "node": "n3" }));
    assert!(slowest_ms(&node, 1, 3) >= 80 && slowest_ms(&node, 3, 1) >= 80);
    assert!(slowest_ms(&node, 1, 2) <= 15);
    let groups = slow(json!({ "groups": [["n1", "n2"], ["n3"]] }));
    assert!(slowest_ms(&groups, 2, 3) >= 80 && slowest_ms(&groups, 3, 2) >= 80);
    assert!(slowest_ms(&groups, 1, 2) <= 15 && slowest_ms(&groups, 3, 4) <= 15);
}

#[test]
fn an_intervention_does_to_a_part_of_the_network_what_the_scenario_can_say_of_it() {
    for (part, act) in [
        (
            json!({ "from": "n4", "to": "n3", "both": true, "latency_us": [7_000, 9_000] }),
            json!({ "do": "latency", "from": "n4", "to": "n3", "both": true,
                "min_us": 7_000, "max_us": 9_000 }),
        ),
        (
            json!({ "node": "n2", "loss_ppm": 300_000 }),
            json!({ "do": "loss", "node": "n2", "ppm": 300_000 }),
        ),
        (
            json!({ "groups": [["n4"], ["n2", "n3"]], "duplicate_ppm": 300_000 }),
            json!({ "do": "duplication", "groups": [["n4"], ["n2", "n3"]], "ppm": 300_000 }),
        ),
        (
            json!({ "node": "n1", "disk_us": [1_000, 3_000] }),
            json!({ "do": "disk", "node": "n1", "min_us": 1_000, "max_us": 3_000 }),
        ),
        (
            json!({ "node": "n4", "rate_ppm": 500_000 }),
            json!({ "do": "clock", "node": "n4", "rate_ppm": 500_000 }),
        ),
    ] {
        let mut act = act;
        act["at_us"] = json!(0);
        let plain = deliveries(&record("raft", &json!({}), 2_000_000));
        let initial = json!({ "network": { "overrides": [part] } });
        let initial = deliveries(&record("raft", &initial, 2_000_000));
        let intervened = deliveries(&record("raft", &json!({ "inputs": [act] }), 2_000_000));
        assert!(initial == intervened, "{part}");
        assert!(initial != plain, "{part}");
        let json = read("raft", &json!({ "inputs": [act] })).expect("it is sound").to_json();
        assert!(Scenario::from_json(&json).is_ok_and(|again| again.to_json() == json), "{json}");
    }
}

#[test]
fn a_setting_for_one_link_changes_no_draw_elsewhere() {
    for rng in [1, 2] {
        let link = json!({ "from": "n1", "to": "n3", "latency_us": LATENCY, "loss_ppm": 500_000 });
        let changed = json!({ "rng": rng, "network": { "overrides": [link] } });
        let [plain, changed] = [json!({ "rng": rng }), changed].map(|parts| {
            let mut all = deliveries(&record("detector", &parts, 3_000_000));
            all.retain(|(from, to, ..)| (*from, *to) != (0, 2));
            all
        });
        assert!(plain.len() > 100);
        assert!(plain == changed, "rng {rng}");
    }
}

#[test]
fn a_removed_setting_leaves_what_holds_for_the_whole_network() {
    let part = json!({ "at_us": 0, "do": "loss", "node": "n1", "ppm": 1_000_000 });
    let removed = json!({ "at_us": 0, "do": "loss", "node": "n1", "on": false });
    let losses = |inputs: Value| {
        let recording = record("raft", &json!({ "inputs": inputs }), 1_000_000);
        (count(&recording, EventKind::Lost), count(&recording, EventKind::NoEffect))
    };
    assert!(losses(json!([part])).0 > 0);
    assert_eq!(losses(json!([part, removed])), (0, 0));
    assert_eq!(losses(json!([removed])), (0, 1), "there was nothing to remove");
}

#[test]
fn the_disk_of_one_node_can_hang_alone() {
    let hang = json!({ "at_us": 1_000_000, "do": "disk", "node": "n1",
        "min_us": 5_000_000, "max_us": 5_000_000 });
    let load = json!({ "every_us": 50_000, "from_us": 1_000_000 });
    let recording = record("raft", &json!({ "inputs": [hang], "load": load }), 3_000_000);
    let log = recording.log();
    assert!(log.iter_from(0).all(|record| record.kind() != EventKind::Saved));
    let late = recording.log().iter_from(0).filter(|record| record.time > Time(1_500_000));
    let answers = late.filter(|record| record.kind() == EventKind::Answer).count();
    assert!(answers > 10, "the others serve: {answers}");
}

#[test]
fn what_a_node_sends_to_itself_does_not_travel() {
    for protocol in ["raft", "multipaxos"] {
        for network in [
            json!({ "network": { "loss_ppm": 1_000_000 } }),
            json!({ "network": { "duplicate_ppm": 1_000_000 } }),
            json!({ "network": { "latency_us": [9_000_000, 9_000_000] } }),
            json!({ "inputs": [{ "at_us": 0, "do": "hold", "on": true }] }),
            json!({ "inputs": [{ "at_us": 0, "do": "cut-link", "from": "n1", "to": "n1" }] }),
        ] {
            let mut parts = network;
            parts["config"] = json!({ "servers": 1 });
            parts["load"] = json!({ "every_us": 100_000, "from_us": 1_000_000 });
            let recording = record(protocol, &parts, 2_000_000);
            let all = deliveries(&recording);
            assert!(all.len() > 9, "{protocol}: {parts}");
            assert!(all.iter().all(|(_, _, sent, arrived)| sent == arrived), "{protocol}: {parts}");
            assert_eq!(count(&recording, EventKind::Duplicate), 0);
            assert!(count(&recording, EventKind::Answer) > 8, "{protocol}: {parts}");
        }
    }
}

#[test]
fn what_is_done_to_a_node_at_time_0_comes_after_its_start() {
    for act in ["crash", "pause", "request"] {
        let input = json!({ "at_us": 0, "do": act, "node": "n2" });
        let recording = record("echo", &json!({ "inputs": [input] }), 1_000_000);
        assert_eq!(count(&recording, EventKind::NoEffect), 0, "{act}");
        assert_eq!(count(&recording, EventKind::Boot), 3, "{act}");
        let log = recording.log();
        let of_input =
            |record: &&Record| matches!(record.kind(), EventKind::Input | EventKind::Request);
        let record = log.iter_from(0).find(of_input).expect("it acted");
        assert_eq!((record.time, record.node_id()), (Time::ZERO, Some(NodeId(1))));
        assert_eq!(record.subkind(), 0, "{act}: the node is up");
    }
}

#[test]
fn interventions_act_in_the_order_of_their_times_wherever_they_stand() {
    let heal = json!({ "at_us": 50_000, "do": "heal" });
    let crash = json!({ "at_us": 10_000, "do": "crash", "node": "n3" });
    let mut recorded = heal.clone();
    recorded["after"] = json!(9);
    for heal in [&heal, &recorded] {
        let recording = record("raft", &json!({ "inputs": [heal, crash] }), 40_000);
        let inputs = recording.log().iter_from(0).filter(|it| it.kind() == EventKind::Input);
        let crashes: Vec<_> = inputs.map(|record| (record.time, record.node_id())).collect();
        assert_eq!(crashes, [(Time(10_000), Some(NodeId(2)))]);
    }
    let branch = json!({ "id": 1, "at": { "events": 3, "time_us": 0 }, "inputs": [heal, crash] });
    let parts = json!({ "end": { "events": 3, "time_us": 0 }, "branches": [branch] });
    let scenario = read("raft", &parts).expect("a sound scenario");
    assert!(scenario.branches[0].inputs.is_sorted_by_key(|input| input.at));
    let wrong = json!({ "at_us": 20_000, "do": "crash", "node": "n9" });
    let error =
        read("raft", &json!({ "inputs": [heal, wrong, crash] })).expect_err("there is no n9");
    assert!(error.to_string().contains("number 2"), "as it stands in the file: {error}");
}

#[test]
fn a_part_of_the_network_that_makes_no_sense_is_refused_with_its_place() {
    let many_groups: Vec<Value> = (0..101).map(|_| json!({ "groups": [["n1"], ["n2"]] })).collect();
    for (part, said) in [
        (json!({ "latency_us": [1, 2] }), "it needs one of"),
        (json!({ "node": "n1" }), "it has no setting"),
        (json!({ "node": "n9", "loss_ppm": 1 }), "there is no n9"),
        (json!({ "node": "n9", "rate_ppm": 2_000_000 }), "there is no n9"),
        (json!({ "from": "n1", "loss_ppm": 1 }), "from and to"),
        (json!({ "from": "n1", "to": "n1", "loss_ppm": 1 }), "messages of n1 to itself"),
        (json!({ "from": "n1", "to": "n2", "node": "n1", "loss_ppm": 1 }), "more than one"),
        (json!({ "groups": [["n1"], ["n2", "n1"]], "loss_ppm": 1 }), "n1 is there twice"),
        (json!({ "groups": [["n1"]], "loss_ppm": 1 }), "2 to 63"),
        (json!({ "node": "n1", "loss_ppm": 1_000_001 }), "from 0% to 100%"),
        (json!({ "node": "n1", "latency_us": [0, 5] }), "the minimum is 1us"),
        (json!({ "node": "n1", "latency_us": [9, 5] }), "9us down to 5us"),
        (json!({ "node": "n1", "disk_us": [9, 5] }), "9us down to 5us"),
        (json!({ "from": "n1", "to": "n2", "disk_us": [1, 5] }), "disk_us needs node"),
        (json!({ "groups": [["n1"], ["n2"]], "rate_ppm": 1_000_000 }), "rate_ppm needs node"),
        (json!({ "node": "n1", "rate_ppm": 1 }), "rate_ppm: 0.0001% is out of range"),
        (json!({ "node": "n1", "lag_us": 1 }), "lag_us: there is no such key"),
    ] {
        let good = json!({ "node": "n2", "loss_ppm": 5 });
        let parts = json!({ "network": { "overrides": [good, part] } });
        let error = read("raft", &parts).expect_err("it is wrong").to_string();
        assert!(error.contains(said), "{part}: {error}");
        assert!(error.contains("number 2") || error.contains("line"), "{part}: {error}");
    }
    let many: Vec<Value> = many_groups
        .into_iter()
        .map(|mut part| {
            part["loss_ppm"] = json!(1);
            part
        })
        .collect();
    let error = read("raft", &json!({ "network": { "overrides": many } })).expect_err("too many");
    assert!(error.to_string().contains("at most 1000"), "{error}");
}
