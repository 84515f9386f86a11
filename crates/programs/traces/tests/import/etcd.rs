//! Traces of etcd's Raft library.

use super::{assert_remark, entries, messages, names, read};

pub(super) const ELECTION: &str = include_str!("samples/etcd-trace.ndjson");

#[test]
fn a_trace_has_messages_roles_and_terms_in_any_order_of_its_lines() {
    let recording = read(ELECTION).recording;
    assert_eq!(names(&recording), ["1", "2"]);
    assert_eq!(messages(&recording), ["1>2 MsgVote 2..10001", "2>1 MsgVoteResp 20002..30001"]);
    let wanted = [
        "2 1: candidate, term 1, log 0, commit 0: SendRequestVoteRequest",
        "10002 2: follower, term 1, log 0, commit 0: ReceiveRequestVoteRequest",
    ];
    assert_eq!(entries(&recording), wanted);
    assert_eq!(
        read(&ELECTION.split_inclusive('\n').rev().collect::<String>()).recording,
        recording
    );
}

#[test]
fn of_two_equal_messages_with_one_arrival_the_earlier_is_lost() {
    let (first, rest) = ELECTION.split_once('\n').unwrap();
    let recording = read(&format!("{}\n{ELECTION}", first.replace("100.0", "99.0"))).recording;
    assert_eq!(messages(&recording)[0], "1>2 MsgVote 1000002..1010001");
    assert_remark(&recording, "does not show them arrive: 1");
    assert_remark(&read(rest).recording, "does not show them being sent: 1");
}
