use super::*;
use crate::message::kind_of;
use crate::operation::Operation;
use std::collections::BTreeMap;

fn ended(request: Value, reply: Value, at_us: u64, is_final: bool) -> Operation {
    let (client, node, reply) = ("c1".to_owned(), "n0".to_owned(), Some(reply));
    Operation { client, node, request, asked_us: at_us, ended_us: Some(at_us), reply, is_final }
}

fn poll_ok(logs: Value) -> Value {
    json!({ "type": "poll_ok", "msgs": logs })
}

#[test]
fn keys_are_given_up_in_turn() {
    let plan = Plan { key_count: 2, ..Plan::of(Workload::LinKv) };
    let key = |request: Value| request["key"].as_u64().expect("a key");
    let keys: Vec<u64> = plan.requests(1).take(240).map(key).collect();
    assert!(keys[..120].iter().all(|key| *key < 2));
    assert!(keys[120..].iter().all(|key| (2..4).contains(key)));
}

#[test]
fn each_workload_asks_for_its_kinds_and_no_others() {
    for workload in Workload::ALL {
        let plan = Plan::of(*workload);
        let requests = plan.requests(1).take(500).chain(plan.setup(&["n0".to_owned()]));
        let kinds: BTreeSet<String> = requests.map(|body| kind_of(&body).to_owned()).collect();
        // A commit follows a poll, and is not planned.
        let wanted = workload.request_kinds().iter().filter(|kind| **kind != "commit_offsets");
        assert_eq!(kinds, wanted.map(|kind| (*kind).to_owned()).collect());
    }
}

#[test]
fn transactions_keep_to_their_limits_and_never_write_a_value_twice() {
    let mut plan = Plan::of(Workload::TxnListAppend);
    (plan.key_count, plan.max_txn_length, plan.max_writes_per_key) = (3, 6, 5);
    let mut written: BTreeMap<u64, Vec<u64>> = BTreeMap::new();
    let mut lengths = BTreeSet::new();
    for request in plan.requests(3).take(300) {
        let steps = request["txn"].as_array().expect("a list");
        lengths.insert(steps.len());
        for step in steps.iter().filter(|step| step[0] == "append") {
            written.entry(step[1].as_u64().unwrap()).or_default().push(step[2].as_u64().unwrap());
        }
    }
    assert_eq!(lengths, (1..=6).collect());
    assert!(written.values().all(|values| [1, 2, 3, 4, 5].starts_with(values)), "{written:?}");
    assert!(written.values().filter(|values| values.len() < 5).count() <= 3);
}

#[test]
fn a_client_commits_what_it_has_polled_and_goes_on_from_there() {
    let (plan, mut client) = (Plan::of(Workload::Kafka), ClientState::default());
    let suggested = |key: &str| json!({ "type": "poll", "offsets": { key: 0 } });
    let first = client.prepare(suggested("a"));
    let commit =
        client.after(&plan, &ended(first, poll_ok(json!({ "a": [[3, 1], [7, 2]] })), 0, false));
    let commit = commit.expect("it has processed two messages").request;
    assert_eq!(commit, json!({ "type": "commit_offsets", "offsets": { "a": 7 } }));
    let second = client.prepare(suggested("b"));
    assert_eq!(second["offsets"], json!({ "a": 8 }));
    assert_eq!(client.after(&plan, &ended(second, poll_ok(json!({})), 1, false)), None);

    let list = json!({ "type": "list_committed_offsets", "keys": ["a", "c"] });
    let reply = json!({ "type": "list_committed_offsets_ok", "offsets": { "c": 4 } });
    assert_eq!(client.after(&plan, &ended(list, reply, 2, false)), None);
    assert_eq!(client.prepare(suggested("b"))["offsets"], json!({ "a": 8, "c": 0 }));
}

#[test]
fn the_final_polls_go_on_until_every_message_is_seen_or_the_time_is_over() {
    let (plan, mut client) = (Plan::of(Workload::Kafka), ClientState::default());
    let send = |key: &str, message: u64| json!({ "type": "send", "key": key, "msg": message });
    let sends = [send("a", 1), send("b", 1), send("b", 2)];
    let first = client.final_request(&plan, &sends).expect("kafka has final polls");
    assert_eq!(first["offsets"], json!({ "a": 0, "b": 0 }));
    let reply = poll_ok(json!({ "a": [[0, 1]], "b": [[0, 1]] }));
    let next = client.after(&plan, &ended(first, reply, 0, true)).expect("one is missing");
    assert_eq!((next.delay_us, &next.request["offsets"]), (0, &json!({ "b": 1 })));

    let empty = |at_us| ended(next.request.clone(), poll_ok(json!({})), at_us, true);
    assert!(client.after(&plan, &empty(1)).is_some_and(|again| again.delay_us > 0));
    assert_eq!(client.clone().after(&plan, &empty(plan.final_polls_us)), None);
    let last = ended(next.request.clone(), poll_ok(json!({ "b": [[1, 2]] })), 2, true);
    assert_eq!(client.after(&plan, &last), None);
}
