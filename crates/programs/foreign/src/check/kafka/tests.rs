use crate::evidence::Evidence;
use crate::message::error_body;
use crate::{Demands, Fault, Operation, Plan, Validity, Verdict, Workload, check_history};
use serde_json::{Value, json};

type Exchange = (Value, Value);

fn send(message: u64, offset: i64) -> Exchange {
    let reply = json!({ "type": "send_ok", "offset": offset });
    (json!({ "type": "send", "key": "k", "msg": message }), reply)
}

fn poll(from: i64, pairs: Value) -> Exchange {
    let reply = json!({ "type": "poll_ok", "msgs": { "k": pairs } });
    (json!({ "type": "poll", "offsets": { "k": from } }), reply)
}

/// One client makes the requests, a second apart. The last one is final.
fn checked(exchanges: &[Exchange]) -> Verdict {
    let operation = |(second, (request, reply)): (u64, &Exchange)| Operation {
        client: "c1".to_owned(),
        node: "n0".to_owned(),
        request: request.clone(),
        asked_us: second * 1_000_000,
        ended_us: Some(second * 1_000_000 + 1_000),
        reply: Some(reply.clone()).filter(|reply| !reply.is_null()),
        is_final: second as usize + 1 == exchanges.len(),
    };
    let history: Vec<Operation> = (0..).zip(exchanges).map(operation).collect();
    check_history(&Plan::of(Workload::Kafka), &history, &Demands::default(), 0)
}

fn error_types(exchanges: &[Exchange]) -> Value {
    let verdict = checked(exchanges);
    let types = verdict.figures["workload"]["error-types"].clone();
    assert_eq!(verdict.validity == Validity::Valid, types == json!([]), "{verdict:?}");
    for finding in &verdict.findings {
        let Some(Evidence::Log { entries, .. }) = verdict.evidence_of(finding) else {
            panic!("{finding:?} shows no log");
        };
        assert!(entries.iter().any(|entry| entry.problem.is_some()), "{entries:?}");
    }
    types
}

#[test]
fn a_sound_log_may_have_gaps_late_messages_and_sends_without_a_reply() {
    let unanswered = |message| (send(message, 0).0, Value::Null);
    let exchanges = [
        send(1, 10),
        poll(0, json!([])),
        poll(0, Value::Null),
        unanswered(2),
        unanswered(3),
        send(4, 40),
        poll(0, json!([[10, 1]])),
        poll(11, json!([[20, 2], [40, 4]])),
        poll(0, json!([[10, 1], [20, 2], [40, 4]])),
    ];
    assert_eq!(error_types(&exchanges), json!([]));
}

#[test]
fn each_error_is_found_under_its_name_in_jepsen() {
    let all = || poll(0, json!([[0, 1], [1, 2], [2, 3]]));
    let sent = |more: &[Exchange]| [&[send(1, 0), send(2, 1), send(3, 2)], more].concat();
    let refused = (send(4, 0).0, error_body(11, "unavailable"));
    for (name, exchanges) in [
        ("inconsistent-offsets", sent(&[send(4, 2), all()])),
        ("duplicate", sent(&[poll(0, json!([[0, 1], [1, 2], [2, 3], [3, 3]]))])),
        ("never-sent", sent(&[poll(3, json!([[3, 9]])), all()])),
        ("never-sent", sent(&[poll(3, json!([[3, 4]])), send(4, 3), all()])),
        ("G1a", sent(&[refused, poll(3, json!([[3, 4]])), all()])),
        ("lost-write", sent(&[poll(0, json!([[1, 2], [2, 3]]))])),
        ("unseen", sent(&[poll(0, json!([[0, 1], [1, 2]]))])),
        ("nonmonotonic-send", vec![send(2, 1), send(1, 0), send(3, 2), all()]),
        ("nonmonotonic-poll", sent(&[all(), poll(3, json!([[2, 3]])), all()])),
        ("int-nonmonotonic-poll", sent(&[poll(0, json!([[1, 2], [0, 1]])), all()])),
        ("poll-skip", sent(&[poll(0, json!([[0, 1]])), poll(1, json!([[2, 3]])), all()])),
        ("int-poll-skip", sent(&[poll(0, json!([[0, 1], [2, 3]])), all()])),
    ] {
        assert_eq!(error_types(&exchanges), json!([name]));
    }
}

#[test]
fn a_skip_is_shown_in_its_log_with_the_send_and_the_poll() {
    let all = poll(0, json!([[0, 1], [1, 2], [2, 3]]));
    let verdict =
        checked(&[send(1, 0), send(2, 1), send(3, 2), poll(0, json!([[0, 1], [2, 3]])), all]);
    let finding = &verdict.findings[0];
    assert_eq!((finding.operation, finding.contradicts), (Some(3), Some(1)));
    let shown = "\
The log of key k:
  offset 0: message 1
✗ offset 1: message 2 (skipped)
  offset 2: message 3
  c1 at n0, 1.000 s to 1.001 s: send message 2 → offset 1
✗ c1 at n0, 3.000 s to 3.001 s: poll from offset 0 → offsets 0, 2";
    assert_eq!(
        verdict.evidence_of(finding).expect("it has some").to_text(crate::TimeScale::Seconds),
        shown
    );
}

#[test]
fn without_the_offsets_of_polls_an_assignment_says_where_a_client_begins_anew() {
    let bare = |pairs: Value| (json!({ "type": "poll" }), poll(0, pairs).1);
    let assign = |keys: Value| {
        let reply = json!({ "type": "list_committed_offsets_ok", "offsets": {} });
        (json!({ "type": "list_committed_offsets", "keys": keys }), reply)
    };
    let polled_twice =
        |keys| [send(1, 0), bare(json!([[0, 1]])), assign(keys), bare(json!([[0, 1]]))];
    assert_eq!(error_types(&polled_twice(json!(["other"]))), json!([]));
    assert_eq!(error_types(&polled_twice(json!(["k"]))), json!(["nonmonotonic-poll"]));
}

#[test]
fn without_a_final_poll_a_missing_message_proves_nothing() {
    let verdict = checked(&[poll(0, json!([])), send(1, 0), (poll(0, json!([])).0, Value::Null)]);
    assert_eq!(verdict.validity, Validity::Unknown);
}

#[test]
fn a_reply_of_another_form_is_named() {
    let list = json!({ "type": "list_committed_offsets", "keys": ["k"] });
    for wrong in [
        (send(1, 0).0, json!({ "type": "send_ok", "offset": "0" })),
        poll(0, json!([1, 2])),
        poll(0, json!([[i64::MAX, 1], [u64::MAX, 2]])),
        (poll(0, json!([])).0, json!({ "type": "poll_ok", "msgs": [] })),
        (list, json!({ "type": "list_committed_offsets_ok", "offsets": { "k": "0" } })),
    ] {
        let verdict = checked(&[wrong, poll(0, json!([]))]);
        assert!(verdict.findings.iter().any(|it| it.fault == Fault::Malformed), "{verdict:?}");
    }
}

#[test]
fn a_rare_question_about_committed_offsets_that_fails_or_is_empty_only_gets_a_remark() {
    let list = json!({ "type": "list_committed_offsets", "keys": ["k"] });
    for reply in [error_body(11, "unavailable"), json!({ "type": "list_committed_offsets_ok" })] {
        let verdict = checked(&[send(1, 0), (list.clone(), reply), poll(0, json!([[0, 1]]))]);
        assert_eq!(verdict.validity, Validity::Valid, "{verdict:?}");
        let remarks = verdict.figures["workload"]["remarks"].to_string();
        assert!(remarks.contains("No list_committed_offsets has succeeded"), "{remarks}");
    }
}

#[test]
fn a_null_offset_or_an_empty_map_written_as_a_list_only_gets_a_remark() {
    let list = |offsets: Value| {
        let reply = json!({ "type": "list_committed_offsets_ok", "offsets": offsets });
        (json!({ "type": "list_committed_offsets", "keys": ["k"] }), reply)
    };
    let without_keys = json!({ "type": "poll", "offsets": {} });
    for (exchange, remark) in [
        (list(json!({ "k": null })), "an offset cannot be null"),
        (list(json!([])), "not as []"),
        ((without_keys, json!({ "type": "poll_ok", "msgs": [] })), "not as []"),
    ] {
        let verdict = checked(&[send(1, 0), exchange, poll(0, json!([[0, 1]]))]);
        assert_eq!(verdict.validity, Validity::Valid, "{verdict:?}");
        assert!(verdict.figures["workload"]["remarks"].to_string().contains(remark), "{verdict:?}");
    }
}
