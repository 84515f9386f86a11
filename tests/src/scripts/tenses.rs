//! A condition is about now, about any time so far, or about the latest request, as its English is.

use super::conditions::{check, complaint, holds};
use faultline_script::RemarkKind;

const RAFT: &str = "raft A B C; A times out";
const PAXOS: &str = "paxos proposers P Q, acceptors A B C";
const CHAIN: &str = "chain servers A B C, master M";
const BOOKED: &str = "2pc coordinator T, participants A B; book at T";
const CALLED: &str = "rpc client Shop, server Bank; Shop calls Bank";

/// After a script, a node has done something, although the second condition is no longer true.
#[track_caller]
fn stays_true(start: &str, past: &str, present: &str) {
    check(start, &[past], &[&past.replacen(" has ", " has not ", 1), present]);
}

#[test]
fn what_a_node_has_done_stays_true() {
    let held =
        "causal broadcast A B C; A broadcasts one; one to C is late; B broadcasts two; deliver";
    stays_true(held, "C has held back two", "C holds back two");
    stays_true(held, "C has buffered two", "C buffers two");
    check(held, &[], &["C has held back one", "C has delivered only one"]);
    stays_true(BOOKED, "A has prepared", "A is prepared");
    stays_true("3pc T A B; book at T", "A has precommitted", "A is precommitted");
    let refuted = "swim A B C; cut off B; wait until A suspects B; wait until A considers B dead";
    stays_true(refuted, "A has suspected B", "A suspects B");
    check(refuted, &[], &["A has suspected B C", "A has not suspected B C"]);
    let won = "bully A B C; set order = rising; C starts an election; crash A C";
    stays_true(won, "C has won", "C leads");
    stays_true(won, "A has elected C", "A follows C");
    let written = "antientropy A B; write a=red at A; delete a at A; write a=blue at A";
    stays_true(written, "A has deleted a", "A has a tombstone for a");
    let read = "quorum A B C; all: x=1; read x at A; write x=2 at A; read x at A";
    stays_true(read, "A has read x=1", "A has last read x=1");
    stays_true(
        "generals A B; attack at A; A B decide; crash B",
        "B has attacked",
        "B knows the plan",
    );
    let forgot = "gossip A B C; spread a rumour at A; crash A; A loses its disk";
    stays_true(forgot, "A has heard", "A knows");
    check(forgot, &["2 nodes have not heard"], &[]);
}

#[test]
fn a_later_vote_does_not_undo_an_earlier_one() {
    stays_true(&format!("{RAFT}; B times out"), "C has voted for A", "C has now voted for A");
    let outbid = format!(
        "{PAXOS}; propose x at P in ballot 1; Accept only to A; \
         propose y at Q in ballot 2; Prepare only to B C; crash Q"
    );
    stays_true(&outbid, "A has accepted x", "A has accepted-value x");
    stays_true(&outbid, "B has promised ballot 1", "B has promised 1");
    check(&outbid, &["Q has learned y"], &["B has accepted x", "A has accepted nothing"]);
    stays_true(&format!("{RAFT}; write x=1; crash A"), "A has applied x=1", "A has last applied 2");
    let replaced = format!("{RAFT}; write x=1; AppendEntries is lost; B times out");
    stays_true(&replaced, "A has appended x=1", "A has x=1 in its log");
    check(&replaced, &[], &["A has applied x=1", "B has appended x=1"]);
}

#[test]
fn an_earlier_request_does_not_count_for_the_latest() {
    let twice = format!("{CALLED}; Shop calls Bank");
    check(&twice, &["Bank has paid it once", "Bank has paid twice"], &["Bank has paid it twice"]);
    let retried = format!("{twice}; reply is lost; Shop retries");
    check(&retried, &["Bank has paid it twice", "Shop has its reply"], &[]);
    for lost in [format!("{twice}; call is lost"), format!("{CALLED}; cut off Bank; pay at Shop")] {
        check(&lost, &["Shop has a reply"], &["Shop has its reply", "Bank has paid it once"]);
    }
    for second in ["book at T; Prepare to B is lost", "cut off B; book at T", "crash B; book at T"]
    {
        let wrong = ["B has voted", "B has committed", "A has committed", "B knows the outcome"];
        check(&format!("{BOOKED}; {second}"), &["A has voted yes", "A has prepared"], &wrong);
    }
    let snapshots = "globalsnapshot A B; snapshot at A; snapshot at A; marker is late";
    check(snapshots, &["A has recorded 100"], &["B has recorded 100", "B has finished"]);
    let overlapping = "globalsnapshot A B; snapshot at A; marker is late; snapshot at B; deliver";
    check(overlapping, &["all have recorded 100", "all have finished"], &[]);
    let plans = "generals A B; attack at A; wait 1s; attack at A; plan is lost";
    check(plans, &["A knows the plan", "B has attacked"], &["B knows the plan", "B attacks"]);
}

#[test]
fn the_master_says_who_is_in_the_chain() {
    check(&format!("{CHAIN}; cut off C; M removes C"), &["C is tail"], &["C is in the chain"]);
    check(&format!("{CHAIN}; crash C"), &["A B C are in the chain"], &["M is in the chain"]);
    holds(&format!(
        "{CHAIN}; crash B; M removes B; restart B; wait until B is in the chain; expect B is tail"
    ));
}

#[test]
fn a_crashed_server_has_the_data_on_its_disk() {
    for start in [
        "raft A B C; set snapshot_every = 2; A times out",
        "multipaxos A B C; set collect_after = 1; A times out",
        "primarybackup primary A, backup B, master M",
        CHAIN,
    ] {
        let writes = "write x=1; write y=2; write w=9; write z=3; swap z from 3 to 4; crash A";
        check(&format!("{start}; {writes}"), &["A has x=1 z=4"], &["A has no x", "A has z=3"]);
    }
}

#[test]
fn a_wait_is_never_refused_for_what_an_expectation_accepts() {
    let alone = "chain servers A B, master M; write x=1; crash B";
    for (start, condition) in [
        (&format!("{alone}; M removes B")[..], "A is tail"),
        (BOOKED, "A has prepared"),
        ("paxos A B C", "A is acceptor"),
        (&format!("{RAFT}; write x=1; crash all"), "x=1 is committed"),
    ] {
        assert_eq!(holds(&format!("{start}; wait until {condition}")).inputs, holds(start).inputs);
    }
    holds(&format!("{alone}; wait until A is tail; expect M has the chain A"));
    let early = complaint(&format!("{alone}; M removes B; wait until A is not tail"));
    assert!(early.kind == RemarkKind::Warning && early.text.ends_with("A is tail"));
}

#[test]
fn a_message_can_be_named_by_its_value() {
    for start in [RAFT, "multipaxos A B C; A times out", "quorum A B C"] {
        check(
            &format!("{start}; write y=3 at A; write y=4 at A; y=4 to C is lost"),
            &["B has received y=4", "A has sent y=4 to B C", "C has received y=3 from A"],
            &["C has received y=4", "B has not received y=4", "B has received y=4 from C"],
        );
    }
    let late = format!("{PAXOS}; propose foo at P; Accept is late; deliver Accept to A");
    check(
        &late,
        &["A has received Accept with foo"],
        &["B has received foo", "A has received Prepare with foo"],
    );
    for start in [RAFT, "antientropy A B; write a=1 at A; A picks B"] {
        let remark = complaint(&format!("{start}; expect B has not received a=1"));
        assert!(remark.text.contains("cannot be checked"), "{remark}");
    }
}
