//! The first line gives the nodes that its author meant, or says why it cannot.

use super::{holds, only_remark};
use faultline_script::RemarkKind::{Error, Warning};
use serde_json::Value;

#[track_caller]
pub(super) fn names(text: &str) -> String {
    let scenario: Value = serde_json::from_str(&holds(text).to_json()).expect("it is JSON");
    Vec::from_iter((1..).map_while(|it| scenario["names"][format!("n{it}")].as_str())).join(" ")
}

#[test]
fn a_range_can_be_written_in_all_usual_ways_in_any_line() {
    let crashes = holds("raft S1-S5\ncrash S1 S2 S3 S4").inputs;
    let ranges = "S1-S4|S1 – S4|S1 -S4|S1- S4|S1--S4|S1-4|S1 - 4|S1..4|S1...S4|S1…S4|S1～S4|\
                  S1, ..., S4|S1,…,S4|S1, S2, … and S4|S1 .. S4|S1-s4";
    for range in ranges.split('|') {
        assert_eq!(names(&format!("raft {range}")), "S1 S2 S3 S4", "{range}");
        assert_eq!(holds(&format!("raft S1-S5\ncrash {range}")).inputs, crashes, "{range}");
    }
}

#[test]
fn the_nodes_have_the_names_that_were_meant() {
    for (text, wanted) in [
        ("raft S01-S03\nS01 times out\ncrash S2", "S01 S02 S03"),
        ("raft S08-S10", "S08 S09 S10"),
        ("raft S9-S11", "S9 S10 S11"),
        ("raft A to C", "A B C"),
        ("raft A, ..., C", "A B C"),
        ("raft node-1-node-3", "node-1 node-2 node-3"),
        ("paxos proposers P1-2, acceptors A1 - A3", "P1 P2 A1 A2 A3"),
        ("raft A B C // cluster\n// An election\nA times out // and wins", "A B C"),
        ("raft A B C //cluster", "A B C"),
        ("raft {A, B, C}", "A B C"),
        ("gossip nodes: A, B, C", "A B C"),
    ] {
        assert_eq!(names(text), wanted, "{text}");
    }
}

#[test]
fn names_that_only_resemble_a_role_or_a_range_stay_names() {
    for (text, wanted) in [
        ("2pc Coordinator A B", "Coordinator A B"),
        ("2pc Coordinator, A, B", "Coordinator A B"),
        ("2pc Coordinator A, B\nbook at Coordinator", "Coordinator A B"),
        ("rpc client server", "client server"),
        ("rpc client, server", "client server"),
        ("chain Head Mid Tail, Master", "Head Mid Tail Master"),
        ("raft paris rome, athens oslo", "paris rome athens oslo"),
        ("raft A B, \"learners\" \"-\"", "A B learners -"),
        ("raft dc1-1 dc1-2 dc2-1\ncrash dc1-2", "dc1-1 dc1-2 dc2-1"),
        ("raft us-east eu-1 C#", "us-east eu-1 C#"),
        ("raft 🐶 🐱 🐭", "🐶 🐱 🐭"),
    ] {
        assert_eq!(names(text), wanted, "{text}");
    }
}

#[test]
fn roles_put_the_nodes_in_the_order_of_the_protocol() {
    for (text, wanted) in [
        ("2pc participants A, B and C, coordinator TC", "TC A B C"),
        ("2pc TC, participants P1-P2", "TC P1 P2"),
        ("paxos-commit leader L, cohorts A B, acceptors X Y Z", "L A B X Y Z"),
        ("chain master M, tail T, head H, middle X", "H X T M"),
        ("chain A B C D, view service V", "A B C D V"),
        ("rpc server: Bank, clients: A B", "A B Bank"),
        ("ntp client C, server S", "S C"),
        ("byzantine lieutenants A B C D, commander G", "G A B C D"),
    ] {
        assert_eq!(names(text), wanted, "{text}");
    }
    assert_eq!(holds("2pc 1 coordinator, 4 participants").config["participants"], 4);
    let said = only_remark("2pc coordinator T, participants A B\nset participants = 3", Error, 2);
    assert!(said.contains("the first line already decides"), "{said}");
}

#[test]
fn a_role_or_a_mark_does_not_silently_become_a_node() {
    for (text, kind, words) in [
        ("raft A B C, learners D", Error, "no “learners” in the first line; it has servers and"),
        ("raft A B C, and Witness D", Error, "“Witness”"),
        ("paxos proposers P, acceptors A B C; client X", Error, "“client”"),
        ("2pc coordinator TC, witnesses A B", Error, "“2pc coordinator Coordinator, participants"),
        ("2pc coordinators S T, participants A B", Error, "one coordinator, not 2"),
        ("2pc coordinator T, participant A", Error, "participants in commit cannot be 1"),
        ("rpc client A, server A", Error, "two nodes are called “A”"),
        ("rpc client A, server lost", Error, "it is a keyword"),
        ("chain A -> B", Error, "“->” is no name"),
        ("raft A B C -- cluster", Error, "“--” is no name"),
        ("raft S1 ... Sn", Error, "“...” is no name"),
        ("raft A B C learners D", Warning, "“learners” is the name of a node"),
        ("raft S5-S1", Warning, "the name of one node"),
        ("2pc 3 participants", Warning, "participants is 2, not 3"),
    ] {
        let said = only_remark(text, kind, 1);
        assert!(said.contains(words), "{text}: {said}");
    }
}

#[test]
fn small_words_join_and_introduce_nodes_as_in_english() {
    for (written, meant) in [
        ("paxos proposers P Q with acceptors A B C", "paxos proposers P Q, acceptors A B C"),
        ("paxos proposers p q with acceptors a b c", "paxos proposers p q, acceptors a b c"),
        (
            "paxos with the proposers P Q and the acceptors A-C",
            "paxos proposers P Q, acceptors A-C",
        ),
        ("paxos 2 proposers with 3 acceptors", "paxos 2 proposers, 3 acceptors"),
        ("raft A B C plus spares D E", "raft A B C, spares D E"),
        ("raft A B C, as well as a spare called D", "raft A B C, spares D"),
        ("raft on nodes A B C", "raft A B C"),
        ("raft cluster of 5 servers", "raft 5"),
        ("gossip among ann bo cy", "gossip ann bo cy"),
        ("2pc with a coordinator T and participants A B", "2pc coordinator T, participants A B"),
        ("2pc coordinator is T, participants are A B", "2pc coordinator T, participants A B"),
        ("chain servers A B C together with master M", "chain servers A B C, master M"),
        ("ntp client C With server S", "ntp server S, client C"),
    ] {
        let [written, meant] = [written, meant].map(|it| [it, "\nexpect no violation"].concat());
        assert_eq!(
            (names(&written), holds(&written).config),
            (names(&meant), holds(&meant).config)
        );
    }
}

#[test]
fn a_small_word_is_a_name_only_where_the_script_says_so() {
    for (text, wanted) in [
        ("raft A \"with\" C", "A with C"),
        ("raft A with C\ncrash with", "A with C"),
        ("raft us eu as", "us eu as"),
        ("raft on bc qc", "on bc qc"),
        ("raft a b c", "a b c"),
        ("2pc coordinator a, participants b c", "a b c"),
    ] {
        assert_eq!(names(text), wanted, "{text}");
    }
    for (text, kind, words) in [
        ("raft A B C with pre_vote", Error, "“with pre_vote” is not understood"),
        ("gossip A B C with random partners", Error, "“with random partners” is not"),
        ("raft A B C with learners D", Error, "no “learners”"),
        ("2pc T as coordinator, A B", Error, "write the role “coordinator” before its nodes"),
        ("raft A B or C", Warning, "“or” is the name of a node"),
        ("raft A B C without D", Warning, "“without” is the name of a node"),
        ("gossip 1,000", Warning, "a list of names here, not 1000"),
    ] {
        let said = only_remark(text, kind, 1);
        assert!(said.contains(words), "{text}: {said}");
    }
}

#[test]
fn naming_the_nodes_leaves_the_other_settings_to_the_author() {
    holds("generals A B\nattack at A\n  confirmation only to A");
    assert_eq!(holds("generals A B\nset first_wants = 3").config["first_wants"], 3);
    assert_eq!(holds("pubsub 4\nset subscribers = 2").config, holds("pubsub 4").config);
}
