//! The properties of consensus find a violation also after lost disks, snapshots and earlier
//! violations, and blame no other property for it.

use faultline_kernel::Time;
use faultline_scenario::script;
use faultline_script::RemarkKind;
use faultline_session::HeadlessRun;
use faultline_sim::EventKind;

/// Plays a script whose expectations hold, and checks which properties it violates.
#[track_caller]
fn check(text: &str, violated: &[&str], kept: &[&str]) {
    let lines = text.lines().map(str::trim).chain(["expect a violation"]);
    let mut played = script::play(&Vec::from_iter(lines).join("\n"));
    played.remarks.retain(|remark| remark.kind != RemarkKind::Holds);
    assert_eq!(played.remarks, []);
    let scenario = played.into_scenario().expect("it has no error");
    let run = HeadlessRun::of(&scenario, Time::ZERO).expect("it was accepted");
    let broken = run.log().iter_from(0).filter(|record| record.kind() == EventKind::Broken);
    let found =
        Vec::from_iter(broken.map(|it| run.about().properties[usize::from(it.subkind())].id));
    assert!(violated.iter().all(|property| found.contains(property)), "{found:?}");
    assert!(!kept.iter().any(|property| found.contains(property)), "{found:?}");
}

#[test]
fn two_commands_in_a_slot_that_all_servers_had_learned_are_found() {
    check(
        "multipaxos A B C
         A becomes leader
         write x=1 at A
         crash A B C
         B loses its disk
         C loses its disk
         restart B C
         C becomes leader
         write x=2 at C
         expect x=1 is chosen in slot 1
         expect x=2 is chosen in slot 1",
        &["one-value-chosen", "prefixes-agree"],
        &["applied-once"],
    );
}

#[test]
fn two_commands_in_a_slot_that_a_snapshot_has_replaced_are_found() {
    check(
        "multipaxos A B C
         set collect_after 1
         A becomes leader
         write x=1 at A
         write y=1 at A
         crash A B C
         A loses its disk
         B loses its disk
         restart A B
         B becomes leader
         write x=2 at B",
        &["one-value-chosen", "prefixes-agree"],
        &["applied-once"],
    );
}

#[test]
fn a_ballot_that_is_used_again_in_a_learned_slot_is_found() {
    check(
        "multipaxos A B C
         A becomes leader
         write x=1 at A
         crash A B C
         A loses its disk
         B loses its disk
         restart A B
         A becomes leader
         write x=2 at A",
        &["one-value-per-ballot"],
        &["applied-once"],
    );
}

#[test]
fn a_second_vote_after_a_lost_disk_is_found() {
    check(
        "raft A B C
         cut off C
         A times out
         crash A B
         B loses its disk
         restart B
         heal
         C times out",
        &["vote-once"],
        &[],
    );
}

#[test]
fn a_term_that_a_restart_takes_back_is_found() {
    check(
        "raft A B C
         set term_from_log
         cut off A
         A times out
         crash A
         restart A",
        &["term-monotone"],
        &[],
    );
}

#[test]
fn a_stale_read_through_the_log_of_an_outdated_leader_is_found() {
    check(
        "raft A B C
         set skip_up_to_date
         A times out
         write x=1 at A
         cut off C
         write x=2 at A
         expect the answer is done
         crash A
         heal
         C times out
         read x at C
         expect the answer is 1",
        &["reads-fresh"],
        &["applied-once"],
    );
}

#[test]
fn a_stale_read_after_a_lost_disk_is_found() {
    check(
        "raft A B C
         A times out
         write x=1 at A
         cut off C
         write x=2 at A
         crash A B
         B loses its disk
         restart B
         heal
         C times out
         read x at C
         expect the answer is 1",
        &["reads-fresh"],
        &["applied-once"],
    );
}

#[test]
fn a_stale_read_by_read_index_is_found_although_the_logs_have_diverged() {
    check(
        "raft A B C
         set commit_alone
         set read_mode read-index
         A times out
         write x=1 at A
         cut off A
         write x=2 at A
         expect the answer is done
         B times out
         write y=3 at B
         read x at B
         expect the answer is 1",
        &["reads-fresh"],
        &["applied-once"],
    );
}

#[test]
fn a_stale_read_that_takes_a_slot_is_found() {
    check(
        "multipaxos A B C
         A becomes leader
         write x=1 at A
         cut off C
         write x=2 at A
         expect the answer is done
         crash A B
         B loses its disk
         restart B
         heal
         C becomes leader
         read x at C
         expect the answer is 1",
        &["reads-are-fresh"],
        &["applied-once"],
    );
}

#[test]
fn a_value_that_is_written_again_after_lost_disks_is_fresh() {
    check(
        "multipaxos A B C
         A becomes leader
         write x=1 at A
         write x=2 at A
         crash A B C
         A loses its disk
         B loses its disk
         restart A B
         A becomes leader
         write x=1 at A
         read x at A
         expect the answer is 1",
        &["promise-only-rises"],
        &["reads-are-fresh"],
    );
}
