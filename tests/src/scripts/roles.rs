//! A node has a role even while its picture shows another.

use super::conditions::{check, holds};
use super::run;

const LYING_PRIMARY: &str = "pbft replicas A B C D, clients K; set traitor = 1";

#[test]
fn a_replica_that_lies_is_still_the_primary_or_a_backup() {
    let right = ["A is primary", "A is a traitor", "a primary", "the primary has view 0"];
    check(LYING_PRIMARY, &right, &["A is not primary", "no primary", "A is a backup"]);
    check(&format!("{LYING_PRIMARY}; crash A"), &["no primary", "A is a traitor"], &[]);
    let lying_backup = "pbft replicas A B C D, clients K; set traitor = 3";
    check(lying_backup, &["C is a backup", "3 backups"], &["C is primary", "C is not a backup"]);
}

#[test]
fn a_wait_and_a_timed_answer_know_that_a_traitor_is_the_primary() {
    holds(&format!("{LYING_PRIMARY}; wait until a primary; expect A is primary"));
    for condition in ["A is leader", "at least 1 nodes are leader"] {
        let question =
            format!("ask Does A lead?; - Yes if {condition} at 1ms; - No if true at 1ms");
        let scenario = holds(&format!("{LYING_PRIMARY}; > Look.; {question}; wait 10ms; > So."));
        let question = scenario.steps[0].question.as_ref().expect("it is asked");
        assert_eq!(run(&scenario).right_answer(question), 0, "{condition}");
    }
}

#[test]
fn a_backup_that_wants_another_view_is_still_a_backup() {
    let start = "pbft replicas A B C D, clients K; crash A B; write x=1 at K; \
                 wait until C is changing";
    check(start, &["C is changing", "C is a backup"], &["C is not a backup"]);
}

#[test]
fn a_paused_leader_is_the_leader_unless_another_is_running() {
    let start = "raft A B C; A times out; pause A";
    check(start, &["the leader is paused", "B has leader the leader"], &["the leader is running"]);
    holds(&format!("{start}; write x=1; resume the leader; expect x=1 is committed"));
    check(&format!("{start}; B times out"), &["the leader has term 2"], &["the leader is paused"]);
    holds(&format!("{start}; wait until the leader is leader; expect the leader has term 2"));
    holds("2pc coordinator T, participants A B; pause T; book; resume T; expect A is committed");
}

#[test]
fn a_node_that_waits_keeps_its_role() {
    let start = "leaderless A B C; write x=1 at A; everything is late";
    check(start, &["A is waiting", "A is a replica", "3 replicas"], &["A is not a replica"]);
    let start = "primarybackup A B C Views; wait 500ms; crash C; wait 1s; restart C; copy is late";
    check(start, &["C is a backup"], &["C is not a backup"]);
    let start = "chain A B C Views; wait 500ms; crash C; wait 1s; restart C; copy is late";
    check(start, &["C is the tail", "B is middle"], &["C is not the tail", "C is the head"]);
}

#[test]
fn what_a_node_is_doing_hides_nothing_else_that_it_is() {
    let start = "supervision Top S W1 W2; crash S";
    check(start, &["S is a supervisor"], &["W1 is a supervisor"]);
    let start = "locks lock-service L, store S, workers A B; add at A";
    check(start, &["A is the holder", "A is working"], &["B is working"]);
    let start = "telephone East West Ann Bo; call at Ann; move at Ann; assign is late";
    check(start, &["Ann is moving", "Ann is talking"], &["Ann is not talking"]);
    let start = "antientropy A B; write a=red at A; write b=blue at A; delete b at A";
    check(start, &["A has a value"], &["B has a value"]);
    let start = "raft A B C; A times out; remove A; AppendEntries is late";
    check(start, &["A is leader", "A is not a member"], &["B is not a member"]);
    let start = "balancer LB S1 S2 DB; set database_ms = 50; work at LB; wait until DB is busy";
    check(start, &["DB is the database"], &["DB is idle"]);
}
