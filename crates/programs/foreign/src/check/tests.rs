use super::*;
use crate::message::error_body;
use crate::verdict::Validity;
use serde_json::json;

/// Operations one after the other, a second apart: the node, the request and the reply. A reply of
/// `null` is none, and the last `finals` operations are final.
fn history(operations: &[(&str, Value, Value)], finals: usize) -> Vec<Operation> {
    let operation = |(place, (node, request, reply)): (usize, &(&str, Value, Value))| Operation {
        client: "c1".to_owned(),
        node: (*node).to_owned(),
        request: request.clone(),
        asked_us: place as u64 * 1_000_000,
        ended_us: Some(place as u64 * 1_000_000 + 1_000),
        reply: Some(reply.clone()).filter(|reply| !reply.is_null()),
        is_final: place + finals >= operations.len(),
    };
    operations.iter().enumerate().map(operation).collect()
}

fn checked(workload: Workload, operations: &[(&str, Value, Value)], finals: usize) -> Verdict {
    check_history(&Plan::of(workload), &history(operations, finals), &Demands::default(), 0)
}

fn culprit(verdict: &Verdict) -> (Fault, Option<usize>, Option<usize>) {
    assert_eq!(verdict.validity, Validity::Invalid, "{verdict:?}");
    let first = &verdict.findings[0];
    (first.fault, first.operation, first.contradicts)
}

fn echo(reply: Value) -> (&'static str, Value, Value) {
    ("n0", json!({ "type": "echo", "echo": "a" }), reply)
}

fn broadcast(node: &str, message: u64) -> (&str, Value, Value) {
    (node, json!({ "type": "broadcast", "message": message }), json!({ "type": "broadcast_ok" }))
}

fn read<'a>(node: &'a str, field: &str, value: Value) -> (&'a str, Value, Value) {
    (node, json!({ "type": "read", "key": 0 }), json!({ "type": "read_ok", field: value }))
}

fn unanswered((node, request, _): (&str, Value, Value)) -> (&str, Value, Value) {
    (node, request, Value::Null)
}

#[test]
fn an_echo_must_be_equal_and_well_formed() {
    let right = || echo(json!({ "type": "echo_ok", "echo": "a" }));
    assert_eq!(checked(Workload::Echo, &[right()], 0).validity, Validity::Valid);
    for (reply, fault) in [
        (json!({ "type": "echo_ok", "echo": "b" }), Fault::WrongEcho),
        (json!({ "type": "echo_ok" }), Fault::Malformed),
        (json!({ "type": "echo", "echo": "a" }), Fault::Malformed),
    ] {
        let verdict = checked(Workload::Echo, &[right(), echo(reply)], 0);
        assert_eq!(culprit(&verdict), (fault, Some(1), None));
    }
}

#[test]
fn a_node_that_answers_nothing_does_not_pass() {
    assert_eq!(checked(Workload::Echo, &[], 0).validity, Validity::Unknown);
    let silent = checked(Workload::Echo, &[echo(Value::Null)], 0);
    assert_eq!(silent.validity, Validity::Unknown);
    assert_eq!(silent.findings[0].text, "No echo has succeeded. c1 has had no reply from n0.");
}

#[test]
fn availability_and_messages_are_held_to_the_demands() {
    let operations = [echo(json!({ "type": "echo_ok", "echo": "a" })), echo(Value::Null)];
    let with = |availability_ppm, messages| {
        let messages_per_operation_max = Some(3);
        let demands =
            Demands { availability_ppm, messages_per_operation_max, ..Demands::default() };
        check_history(&Plan::of(Workload::Echo), &history(&operations, 0), &demands, messages)
    };
    assert_eq!(with(500_000, 6).validity, Validity::Valid);
    assert_eq!(with(500_000, 6).figures["availability"]["ok-fraction"], 0.5);
    assert_eq!(culprit(&with(500_001, 6)), (Fault::Unavailable, Some(1), None));
    assert_eq!(culprit(&with(0, 7)), (Fault::TooCostly, None, None));
}

#[test]
fn an_id_that_is_given_twice_names_both_operations() {
    let id = |node, id: Value| {
        (node, json!({ "type": "generate" }), json!({ "type": "generate_ok", "id": id }))
    };
    let ids = [id("n0", json!(1)), id("n1", json!("1")), id("n1", json!(1))];
    assert_eq!(checked(Workload::UniqueIds, &ids[..2], 0).validity, Validity::Valid);
    let verdict = checked(Workload::UniqueIds, &ids, 0);
    assert_eq!(culprit(&verdict), (Fault::DuplicateId, Some(2), Some(0)));
    assert_eq!(verdict.findings[0].text, "n1 gives the id 1, which n0 gave at 0.001 s.");
}

#[test]
fn a_known_message_must_be_in_every_final_read() {
    let ending = |last: Value| {
        let operations = [
            broadcast("n0", 7),
            unanswered(broadcast("n0", 8)),
            read("n1", "messages", json!([])),
            read("n1", "messages", last),
            read("n0", "messages", json!([7])),
        ];
        checked(Workload::Broadcast, &operations, 2)
    };
    let stale = ending(json!([7.0]));
    assert_eq!(stale.validity, Validity::Valid);
    let figures = &stale.figures["workload"];
    assert_eq!((&figures["stale-count"], &figures["never-read-count"]), (&json!(1), &json!(1)));
    assert_eq!(figures["stable-latencies"]["1"], 1_999);
    // The read of another node, which comes later and has it, does not hide the loss.
    let lost = ending(json!([]));
    assert_eq!(culprit(&lost), (Fault::Lost, Some(3), Some(0)));
    assert_eq!(lost.figures["workload"]["lost"], json!([7]));
    assert_eq!(culprit(&ending(json!([7, 8]))), (Fault::Lost, Some(4), Some(3)));
    assert_eq!(culprit(&ending(json!([7, 9]))), (Fault::Invented, Some(3), None));
    assert_eq!(culprit(&ending(json!({}))), (Fault::Malformed, Some(3), None));
}

#[test]
fn a_message_that_takes_too_long_is_named() {
    let reads = [json!([]), json!([7])].map(|messages| read("n1", "messages", messages));
    let operations = history(&[&[broadcast("n0", 7)], &reads[..]].concat(), 1);
    let within = |ms| {
        let demands = Demands { stable_latency_ms_max: Some(ms), ..Demands::default() };
        check_history(&Plan::of(Workload::Broadcast), &operations, &demands, 0)
    };
    assert_eq!(within(999).validity, Validity::Valid);
    assert_eq!(culprit(&within(998)), (Fault::TooCostly, Some(1), Some(0)));
}

#[test]
fn a_counter_ends_with_the_sure_additions_and_some_of_the_others() {
    let add = |delta: u64, reply| ("n0", json!({ "type": "add", "delta": delta }), reply);
    let is_valid = |value: i64| {
        let operations = [
            add(3, json!({ "type": "add_ok" })),
            add(1, error_body(11, "")),
            add(2, error_body(13, "")),
            add(4, Value::Null),
            read("n1", "value", json!(0)),
            read("n1", "value", json!(value)),
        ];
        checked(Workload::GCounter, &operations, 1).validity == Validity::Valid
    };
    assert_eq!((-1..12).filter(|value| is_valid(*value)).collect::<Vec<_>>(), [3, 5, 7, 9]);
}

fn checked_as(workload: Workload, operations: &[(&str, Value, Value)]) -> Verdict {
    check_history(&Plan::of(workload), &history(operations, 1), &Demands::default(), 0)
}

#[test]
fn a_counter_may_go_below_zero() {
    let add = |delta: i64, reply| ("n0", json!({ "type": "add", "delta": delta }), reply);
    let is_valid = |value: i64| {
        let sure = add(-3, json!({ "type": "add_ok" }));
        let operations =
            [sure, add(-4, Value::Null), add(1, Value::Null), read("n1", "value", json!(value))];
        checked_as(Workload::PnCounter, &operations).validity == Validity::Valid
    };
    assert_eq!((-9..5).filter(|value| is_valid(*value)).collect::<Vec<_>>(), [-7, -6, -3, -2]);
}

#[test]
fn a_counter_with_too_many_possible_sums_is_only_held_to_their_bounds() {
    let add = |delta: i64, reply| ("n0", json!({ "type": "add", "delta": delta }), reply);
    let validity = |value: i64| {
        let mut operations: Vec<_> = (0..35).map(|it| add(3_i64.pow(it), Value::Null)).collect();
        operations.push(add(0, json!({ "type": "add_ok" })));
        operations.push(read("n1", "value", json!(value)));
        checked_as(Workload::PnCounter, &operations).validity
    };
    assert_eq!((validity(2), validity(-1)), (Validity::Unknown, Validity::Invalid));
}

#[test]
fn a_set_ends_with_every_element_that_was_acknowledged() {
    let add = |element: u64| {
        ("n0", json!({ "type": "add", "element": element }), json!({ "type": "add_ok" }))
    };
    let ending = |last| {
        let empty = read("n1", "value", Value::Null);
        checked_as(Workload::GSet, &[empty, add(1), add(2), read("n1", "value", last)])
    };
    assert_eq!(ending(json!([2, 1])).validity, Validity::Valid);
    let text = "At the end n1 lacks the element 2, which n0 acknowledged at 2.001 s.";
    assert_eq!(ending(json!([1])).findings[0].text, text);
    assert_eq!(culprit(&ending(json!([1, 2, 3]))).0, Fault::Invented);
    assert_eq!(culprit(&ending(json!(3))).0, Fault::Malformed);
}

#[test]
fn without_a_final_read_nothing_can_be_said() {
    let operations = [broadcast("n0", 7), read("n0", "messages", json!([7]))];
    assert_eq!(checked(Workload::Broadcast, &operations, 0).validity, Validity::Unknown);
}

#[test]
fn a_stale_read_of_a_register_is_blamed_beside_the_write_that_it_misses() {
    let write = |value: u64| {
        ("n0", json!({ "type": "write", "key": 0, "value": value }), json!({ "type": "write_ok" }))
    };
    let after = |second, last| checked(Workload::LinKv, &[write(1), second, last], 0);
    let stale = after(write(2), read("n1", "value", json!(1)));
    assert_eq!(culprit(&stale), (Fault::NotLinearizable, Some(2), Some(1)));
    let sentence = "For key 0, n1 reads 1. At 1.001 s, n0 acknowledges the write of 2.";
    assert!(stale.findings[0].text.starts_with(sentence), "{stale:?}");
    let shown = "\
The operations on key 0:
  c1 at n0, 1.000 s to 1.001 s: write 2
✗ c1 at n1, 2.000 s to 2.001 s: read → 1";
    assert_eq!(
        stale
            .evidence_of(&stale.findings[0])
            .expect("it has some")
            .to_text(crate::TimeScale::Seconds),
        shown
    );
    for value in [1, 2] {
        let verdict = after(unanswered(write(2)), read("n1", "value", json!(value)));
        assert_eq!(verdict.validity, Validity::Valid);
    }
    let missing = ("n1", json!({ "type": "read", "key": 0 }), error_body(20, ""));
    assert_eq!(culprit(&after(write(2), missing)).0, Fault::NotLinearizable);
    let cas = |from: u64| {
        ("n1", json!({ "type": "cas", "key": 0, "from": from, "to": 3 }), error_body(22, ""))
    };
    assert_eq!(after(write(2), cas(1)).validity, Validity::Valid);
    assert_eq!(culprit(&after(write(2), cas(2))).0, Fault::NotLinearizable);
}
