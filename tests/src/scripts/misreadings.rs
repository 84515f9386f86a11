//! Lines that are easy to misread do what their author meant, or say what would.

use super::{holds, only_remark};
use faultline_kernel::{NodeId, Time};
use faultline_scenario::{Scenario, link, script};
use faultline_script::RemarkKind::{Error, Fails, Warning};
use faultline_session::{Command, Session, describe, saved};

const FAILOVER: &str = "A times out\ncrash A\nB times out\nC times out\n";

fn apply(session: &mut Session, command: Command) {
    session.apply(command).expect("it is possible");
    while session.work(100_000) {}
}

fn session_at(scenario: Scenario, time: Time) -> Session {
    let mut session = Session::open(scenario).expect("it was accepted");
    apply(&mut session, Command::RunTo(time));
    session
}

fn leads(session: &Session, node: u32) -> bool {
    describe::node_panel(session.timeline(), NodeId(node))
        .expect("it exists")
        .title
        .contains("leader")
}

#[test]
fn a_server_that_has_timed_out_no_longer_trusts_its_leader() {
    holds(&format!("raft A B C\nset pre_vote\n{FAILOVER}B times out\nexpect C is leader"));
    holds(&format!("raft A B C\nset pre_vote\nset check_quorum\n{FAILOVER}expect C is leader"));
    holds(&format!("raft A B C\nset check_quorum\n{FAILOVER}B times out\nexpect B is leader"));
    holds("raft A B C\nset pre_vote\nA times out\ncrash A\nB times out\nexpect no leader");
}

#[test]
fn a_timeout_does_not_end_a_lease_and_says_that_it_did_nothing() {
    let text = "raft A B C\nset pre_vote\nset read_mode = 2\nA times out\nB times out";
    assert!(only_remark(text, Warning, 5).contains("no visible effect at B"));
}

#[test]
fn a_stored_fire_keeps_its_run() {
    let scenario = holds(&format!("raft A B C\nset pre_vote\n{FAILOVER}"));
    let (end, json) = (scenario.default_end(), scenario.to_json());
    for (kind, has_leader) in [("\"time-out\"", true), ("\"fire\"", false)] {
        let stored = Scenario::from_json(&json.replace("\"time-out\"", kind)).expect(kind);
        assert_eq!(leads(&session_at(stored, end), 2), has_leader, "{kind}");
    }
    assert!(!holds(&format!("raft A B C\n{FAILOVER}")).to_json().contains("time-out"));
}

#[test]
fn a_timeout_by_hand_ends_the_trust_too_and_can_be_shared() {
    let scenario = holds("raft A B C\nset pre_vote\nA times out\ncrash A");
    let mut session = session_at(scenario.clone(), scenario.default_end());
    for node in [1, 2] {
        let actions =
            describe::node_panel(session.timeline(), NodeId(node)).expect("it exists").actions;
        let timeout = actions.into_iter().find(|it| it.input.fired_timer() == Some("election"));
        apply(&mut session, Command::Intervene(timeout.expect("it is offered").input));
        let later = Time(session.timeline().moment().time.0 + 45_000);
        apply(&mut session, Command::RunTo(later));
    }
    assert!(leads(&session, 2));
    let shared = link::decode(&saved::fragment(session.timeline())).and_then(Session::open);
    let mut shared = shared.expect("it is sound");
    while shared.work(100_000) {}
    assert!(leads(&shared, 2));
}

#[test]
fn a_ballot_is_used_again_only_where_the_protocol_would_do_that() {
    let text = |setting: &str, fault: &str, second: &str| {
        format!(
            "paxos proposers P Q, acceptors A B C\n{setting}\npropose v1 at P in ballot 1\n\
             Accept only to A\ncrash P\n{fault}\nrestart P\npropose v2 at {second} in ballot 1\n\
             Prepare only to B C\nexpect a violation"
        )
    };
    holds(&text("set restart_ballots", "", "P"));
    holds(&text("", "P loses its disk", "P"));
    holds(&text("set share_ballots", "", "Q"));
    for refused in [text("", "", "P"), text("set restart_ballots", "", "Q")] {
        assert_eq!(only_remark(&refused, Error, 8), "P has already used ballot 1");
    }
    let start = "paxos A B C\nset restart_ballots\npropose x at A in ballot 5\nPromise is lost\n";
    for line in ["A times out in ballot 5", "A times out in ballot 2", "propose y at A in ballot 5"]
    {
        assert!(only_remark(&[start, line].concat(), Error, 5).contains("already used"), "{line}");
    }
}

#[track_caller]
fn assert_same_run_with_warning(text: &str, line: usize, clear: &str) {
    only_remark(text, Warning, line);
    assert_eq!(script::play(text).into_scenario().expect(text).inputs, holds(clear).inputs);
}

#[test]
fn a_round_without_indented_lines_is_a_round_of_its_own_with_a_warning() {
    let text = "gossip A B C D E\nspread a rumour at A\nround\nA tells B";
    assert_same_run_with_warning(text, 3, &text.replace("round", "1 round"));
}

#[test]
fn groups_without_a_bar_are_one_side_with_a_warning() {
    let text = |sides: &str| format!("raft A-E\npartition {sides}");
    for sides in ["(A B) (C D)", "[A, B], [C, D]", "A B, C D", "A-B; C-D", "A B and C D"] {
        assert_same_run_with_warning(&text(sides), 2, &text("A B C D"));
    }
    for sides in ["A, B, C and D", "A B and C", "(A B) | (C D)", "(A, B)", "A - C | D"] {
        holds(&text(sides));
    }
    assert!(only_remark(&text("A B - D E"), Error, 2).contains("separate the sides with |"));
}

#[test]
fn heartbeats_are_suggested_exactly_where_they_help() {
    let behind = "raft A B C\nA times out\ncrash C\nwrite x=1\nrestart C\n";
    let said = |rest: &str, line| only_remark(&[behind, rest].concat(), Fails, line);
    let once = "; add “A sends heartbeats” before this line";
    assert!(said("A sends heartbeats\nexpect C has log 1 1", 7).ends_with(once));
    assert!(said("expect C has log 1 1", 6).contains("“A sends heartbeats” twice"));
    assert!(!said("expect C is leader", 6).contains("heartbeats"));
    holds(&[behind, "A sends heartbeats\nA sends heartbeats\nexpect C has log 1 1"].concat());

    let added = "raft A B C, spares D\nA times out\nadd D\n  AppendEntries only to D";
    let said = only_remark(added, Error, 4);
    assert!(said.contains("only from A to B and C") && said.ends_with(once), "{said}");
    holds(&added.replace("add D", "add D\nA sends heartbeats"));
}

#[test]
fn show_everything_also_shows_messages_and_fields() {
    let text = "raft A B C\nhide RequestVote, voted-for, timers\n> One.\nshow everything\n> Two.";
    let json: serde_json::Value = serde_json::from_str(&holds(text).to_json()).expect("it is JSON");
    assert_eq!(json["steps"][0]["hide"].as_array().map(Vec::len), Some(3));
    assert!(json["steps"][1]["hide"].is_null(), "{json}");
}

#[test]
fn a_node_is_cut_off_with_the_words_of_its_menu() {
    let inputs = |line| holds(&format!("raft A B C\nA times out\n{line}")).inputs;
    for line in ["cut off C", "cut C off"] {
        assert_eq!(inputs(line), inputs("isolate C"), "{line}");
    }
}
