//! A condition holds only if it is true, and one that cannot be checked fails either way.

use super::run;
use faultline_scenario::Scenario;
use faultline_scenario::script::{self, Played};
use faultline_script::{Remark, RemarkKind};

const RAFT: &str = "raft A B C; A times out";
const PAXOS: &str = "paxos proposers P Q, acceptors A B C";

/// Here a semicolon ends a line.
fn play(text: &str) -> Played {
    script::play(&text.replace("; ", "\n"))
}

#[track_caller]
pub(super) fn holds(text: &str) -> Scenario {
    super::holds(&text.replace("; ", "\n"))
}

/// The only remark of a script that is not a success.
#[track_caller]
pub(super) fn complaint(text: &str) -> Remark {
    let mut remarks = play(text).remarks;
    remarks.retain(|remark| remark.kind != RemarkKind::Holds);
    assert_eq!(remarks.len(), 1, "{text}: {remarks:?}");
    remarks.remove(0)
}

/// Checks conditions that are true after a script, and some that are false.
#[track_caller]
pub(super) fn check(start: &str, true_ones: &[&str], false_ones: &[&str]) {
    for condition in true_ones {
        holds(&format!("{start}; expect {condition}"));
    }
    for condition in false_ones {
        let remark = complaint(&format!("{start}; expect {condition}"));
        assert_eq!(remark.kind, RemarkKind::Fails, "{condition}: {remark}");
        assert!(remark.text.starts_with("in fact"), "{condition}: {remark}");
    }
}

#[test]
fn a_crash_does_not_undo_a_commit() {
    let start = format!("{RAFT}; write x=1; > Done.; ask Still?; - Yes if x=1 is committed; - No");
    let scenario = holds(&format!("{start}; crash A; > Down."));
    let question = scenario.steps[0].question.as_ref().expect("it is asked");
    assert_eq!(run(&scenario).right_answer(question), 0);
    for start in [RAFT, "multipaxos A B C; A times out", "pbft R1-R4 A B"] {
        let start = format!("{start}; write x=1 at A; crash all");
        check(&start, &["x=1 is committed"], &["x=1 is not committed", "nothing is committed"]);
    }
}

#[test]
fn a_snapshot_does_not_hide_what_is_committed() {
    let writes: String = (1..=12).map(|value| format!("; write x={value} at A")).collect();
    for start in [
        "raft A B C; set snapshot_every = 2; A times out",
        "multipaxos A B C; set collect_after = 1; A times out",
        "pbft B C R3 R4 A Bo",
    ] {
        check(
            &format!("{start}{writes}; crash B C; write x=13 at A"),
            &["x=1 is committed", "x=12 is committed", "x=13 is not committed"],
            &["x=1 is not committed", "x=13 is committed"],
        );
    }
}

#[test]
fn a_wait_goes_on_until_a_running_server_knows_of_the_commit() {
    holds(&format!("{RAFT}; write x=1; crash A; wait until x=1 is committed; expect a leader"));
}

#[test]
fn a_slot_is_chosen_before_any_server_knows() {
    let start = "multipaxos A B C; A times out; write x=1";
    check(start, &["x=1 is chosen", "x=1 is committed"], &["nothing is chosen"]);
    check(&format!("{start}; Accepted is lost"), &["x=1 is chosen"], &["x=1 is committed"]);
    check(&format!("{start}; Accept is lost"), &["x=1 is not chosen"], &["x=1 is chosen"]);
}

#[test]
fn an_entry_is_looked_for_in_the_log() {
    check(&format!("{RAFT}; write x=1"), &["A has entry x=1"], &["A does not have entry x=1"]);
}

#[test]
fn what_cannot_be_checked_fails_with_or_without_not_and_the_run_goes_on() {
    let (raft, paxos) = (format!("{RAFT}; write x=1"), format!("{PAXOS}; propose x at P"));
    for (start, condition, words) in [
        (&raft[..], "A does not have prev log term 1", "only messages have"),
        (&raft, "A has last log index 2", "log-length"),
        (&raft, "no node has term banana", "is a number"),
        (&raft, "A does not have term one", "is a number"),
        (&raft, "A does not have term 1 for B", "leave out “for”"),
        (&raft, "A does not have next index 3 for A", "only for other nodes"),
        (&raft, "B has not voted for D", "is a node"),
        (&raft, "A has log", "list the entries"),
        (&raft, "no node has log x=2", "no line requests “x=2”"),
        (&raft, "x=2 is not committed", "no line requests “x=2”"),
        (&raft, "x is not committed", "a whole write"),
        (&raft, "the answer is not dnoe", "write done"),
        (&paxos, "A has not accepted y", "no line requests “y”"),
        (&paxos, "P has not learned y", "no line requests “y”"),
        (&paxos, "y is not chosen", "no line requests “y”"),
        ("multicast A B; post Cute! at A", "B has delivered Cute!", "write \"Cute!\" in quot"),
        ("swim A B C", "A does not have opinion ill for B", "“alive” or “suspect”"),
        ("echo A B C; send 7 at A", "the answer is not 7", "echoed"),
    ] {
        for not in ["", "not "] {
            let text = format!("{start}; expect {not}{condition}; crash A; expect A is down");
            let remark = complaint(&text);
            assert_eq!(remark.kind, RemarkKind::Fails, "{text}: {remark}");
            assert!(remark.text.contains(words), "{text}: {remark}");
            assert_eq!(play(&text).remarks.last().map(|it| it.kind), Some(RemarkKind::Holds));
        }
    }
}

#[test]
fn a_question_or_a_wait_that_cannot_be_checked_fails_and_keeps_the_run() {
    let plain = holds(&format!("{RAFT}; crash B; > Down."));
    for lines in ["ask Well?; - Yes if A has term x; - No", "wait until A does not have term x"] {
        let text = format!("{RAFT}; {lines}; crash B; > Down.");
        assert_eq!(complaint(&text).kind, RemarkKind::Fails);
        let scenario = play(&text).into_scenario().expect("it plays");
        assert_eq!(scenario.inputs, plain.inputs);
        assert!(scenario.steps.iter().all(|step| step.question.is_none()));
    }
}

#[test]
fn a_value_can_be_written_as_it_is_shown() {
    let start = "swim A B C; crash B; wait until A is suspicious";
    let denials =
        ["for B", "for B C", ""].map(|of| format!("A does not have opinion suspected {of}"));
    check(start, &["A has opinion suspected for B"], &denials.each_ref().map(String::as_str));
    check(&format!("{start}; wait 5s"), &[], &["A does not have opinion faulty for B"]);
    let asks = "raft A B C; set pre_vote; A times out; PreVote is lost";
    check(asks, &["A is a pre-candidate", "1 pre-candidate"], &["no pre-candidates"]);
    let write = "leaderless A B C; write x=1 at A; Write to C is lost";
    check(write, &["B has copy x=1"], &["C has copy x=1"]);
}

#[test]
fn words_that_named_two_kinds_of_message_still_do_with_a_warning() {
    let start = "leaderless A B C; write x=1 at A; Write to B is lost; read x at A";
    let remark = complaint(&format!("{start}; read repair to C is lost"));
    assert!(remark.kind == RemarkKind::Warning && remark.text.contains("quotation marks"));
}

#[test]
fn a_node_has_every_role_that_is_true_of_it() {
    let booked = "2pc T A B; book at T; crash A";
    let denials = ["T is not committed", "A is not committed", "B is not a participant"];
    check(booked, &["all are committed", "no node is aborted"], &denials);
    let start = format!("{PAXOS}; propose x at P; Prepare is lost; crash A");
    check(&start, &["2 proposers", "P is preparing"], &["A is not an acceptor"]);
    check("paxos A B C; propose x at A; Promise is lost", &["all are acceptors"], &[]);
    check(&format!("{RAFT}; crash A"), &["A is not leader", "2 followers"], &["a leader"]);
}

#[test]
fn nothing_and_none_mean_that_there_is_no_value_at_all() {
    check(RAFT, &["no-op is committed"], &["nothing is committed"]);
    let start = "paxos A B C; propose none at A; Accept is lost";
    check(start, &["A has accepted \"none\""], &["B has accepted \"none\""]);
}

#[test]
fn not_all_needs_only_one_exception() {
    let start = "gossip A B C; spread a rumour at A";
    check(start, &["not all know", "not all do not know"], &["all do not know", "all know"]);
    check(&format!("{start}; A tells B; A tells C"), &["all know"], &["not all know"]);
}

#[test]
fn the_answer_is_that_of_the_latest_request_even_if_an_earlier_one_is_answered_later() {
    let craq = "craq servers A B C, master M; write y=4; Ack is lost; read y at A; crash C";
    check(&format!("{craq}; M removes C"), &["the answer is 4"], &["the answer is done"]);
    let quorums = "leaderless A B C; write x=1 at A; write y=2 at A; store is late; read x at B";
    let (right, wrong) = (["the answer is 1", "the answer is from B"], ["the answer is stored"]);
    check(&format!("{quorums}; deliver"), &right, &wrong);
    let raft = format!("{RAFT}; write x=1; AppendEntries is late; read x at B");
    let raft = format!("{raft}; expect the answer is not-leader; deliver");
    check(&raft, &["the answer is not-leader", "an answer is done"], &["the answer is done"]);
}

#[test]
fn there_is_no_answer_while_the_latest_request_waits() {
    let start = format!("{RAFT}; write x=1; crash B C; write x=2 at A");
    let remark = complaint(&format!("{start}; expect the answer is done"));
    assert!(remark.text.starts_with("in fact, the latest request has no answer"), "{remark}");
    holds(&format!("{start}; restart B; wait until the answer is done; expect no client waits"));
}

#[test]
fn steady_clients_do_not_take_the_answer_from_a_line() {
    let start = format!("{RAFT}; write q=77; at 200ms load every 10ms at A; wait 50ms");
    holds(&format!("{start}; read q at A; wait 200ms; expect the answer is 77"));
    let only_load = format!("{RAFT}; at 200ms load every 10ms at A; wait 50ms");
    holds(&format!("{only_load}; expect the answer is from A"));
}

#[test]
fn the_answer_follows_a_client_that_asks_again() {
    let start = format!("{RAFT}; write x=7; pause B; at 200ms read x at B with timeout 20ms");
    holds(&format!("{start}; wait 300ms; expect the answer is 7"));
}

#[test]
fn an_answer_is_checked_by_its_kind_and_its_own_value() {
    let wrong = ["the answer is none", "the answer is not leader"];
    check(&format!("{RAFT}; write x=1"), &["the answer is done"], &wrong);
    check(&format!("{RAFT}; read x"), &["the answer is none"], &["the answer is 0"]);
    check(&format!("{RAFT}; write x=1 at B"), &["the answer is not leader"], &[]);
    let paused = format!("{RAFT}; pause A; write x=1 at A; resume A");
    check(&paused, &["no client waits"], &["a client waits"]);
}

#[test]
fn lists_of_nodes_have_the_names_of_the_author() {
    let start = "raft Oslo Rome Lima; Oslo times out; remove Rome";
    let right = ["Oslo has group Oslo Lima", "Oslo has group Lima, Oslo", "Oslo has group 1,3"];
    check(start, &right, &["Oslo does not have group Oslo Lima", "Oslo has group Oslo Oslo"]);
    assert!(complaint(&format!("{start}; expect Oslo has group Rome")).text.contains("Oslo Lima"));
    let chain = "chain A B C D E M; wait 2s; crash M";
    check(chain, &["M has servers A B C D E"], &["M has servers E D C B A", "M has servers A E"]);
}

#[test]
fn a_value_counts_whole_where_a_panel_abbreviates_it() {
    let writes = "multipaxos A B C; A times out; write x=1000; write y=2000; write z=3000";
    check(writes, &["A has variables x=1000 y=2000 z=3000"], &["A does not have variables z=3000"]);
    let typed = "crdt A B; type abcdefghij after 0 at A; type klmnopqrst after 10 at A";
    check(typed, &["A has text abcdefghijklmnopqrst"], &["A has text abcdefghijklmno"]);
    check("swim 60", &["n1 has opinion alive for n60"], &["n1 has opinion none for n60"]);
}

#[test]
fn a_command_behind_a_gap_is_chosen_but_not_applied() {
    let gap = "multipaxos A B C; A times out; write x=1 at A; Accept is lost; write x=2 at A";
    assert!(play(&format!("{gap}; expect A has learned x=2")).is_met());
    assert!(!play(&format!("{gap}; expect A has applied x=2")).is_met());
    let filled = "A sends heartbeats; A sends heartbeats; expect A has applied x=2";
    assert!(play(&format!("{gap}; {filled}")).is_met());
}
