//! Scripts say how long writes to disk take.

use super::conditions::{check, complaint, holds};
use faultline_kernel::NodeId;
use faultline_scenario::{Input, script};
use faultline_script::RemarkKind;
use faultline_sim::Override;

#[test]
fn a_crash_loses_what_was_answered_before_it_was_saved() {
    for disks in [
        "set disk = 50ms",
        "set disks to 40ms to 60ms",
        "disks take 50ms",
        "the disks of B C take 50ms",
        "B’s disk takes 50ms; C: disk 50ms",
    ] {
        let run = format!("{disks}; A times out; write x=1 at A; crash B C; restart B C");
        let broken = "expect B does not have x=1; expect committed-durable is violated";
        holds(&format!("raft A B C; set answer_before_saving; {run}; {broken}"));
        check(&format!("raft A B C; {run}"), &["B has x=1", "x=1 is committed"], &[]);
    }
}

#[test]
fn other_protocols_lose_their_unsaved_writes_too() {
    let mail = "set disk = 100ms; send hello to B at A; crash B; restart B";
    holds(&format!(
        "mail A B; set accept_early; {mail}; expect B has mailbox 0; expect A has queued 0"
    ));
    holds(&format!("mail A B; {mail}; expect B has mailbox 1"));
    let vote = "the disk of A takes 100ms; book at T; commit to A is lost; crash A; restart A";
    holds(&format!("2pc T A B; set vote_unsaved; {vote}; expect a violation"));
    let calls = "set disk = 100ms; Shop calls Bank; crash Bank; restart Bank";
    holds(&format!("rpc Shop Bank; set reply_early; {calls}; expect a violation"));
    holds(&format!("rpc Shop Bank; {calls}; expect Bank has payments 1"));
}

#[test]
fn a_line_waits_for_the_messages_behind_the_slowest_disk() {
    holds("raft A B C; set disk = 20s; A times out; write x=1; expect x=1 is committed");
}

#[test]
fn a_disk_can_become_slow_and_usual_again_at_a_time() {
    let start = "from raft/sandbox; set disk = 1ms; at 100ms the disk of n2 takes 30ms";
    let scenario = holds(&format!("{start}; at 200ms the disk of n2 is as usual"));
    assert_eq!(scenario.network.disk_us, [1_000, 1_000]);
    let last = scenario.inputs.last().expect("it has inputs");
    assert_eq!(last.input, Input::Override(Override::Disk(NodeId(1), None)));
}

#[test]
fn a_wrong_speed_is_refused_at_its_line_with_the_right_form() {
    for (line, advice) in [
        ("set disk", "disks take 50ms"),
        ("set slow disk", "disks take 50ms"),
        ("B has a slow disk", "the disk of A takes 50ms"),
        ("the disk of B is slow", "the disk of A takes 50ms"),
        ("set disk = 21s", "at most 20 s"),
        ("disks take 20ms to 10ms", "the shorter time comes first"),
        ("the disk of Z takes 5ms", "there is no node “Z”"),
    ] {
        let remark = complaint(&format!("raft A B C; {line}"));
        assert_eq!((remark.line, remark.kind), (2, RemarkKind::Error), "{line}");
        assert!(remark.text.contains(advice), "{line}: {remark}");
    }
}

#[test]
fn the_editor_knows_the_words() {
    assert!(script::suggestions("raft A B C", "dis").contains(&"disks take 50ms".to_owned()));
    assert!(script::suggestions("raft A B C", "set ").contains(&"disk = 50ms".to_owned()));
    assert!(script::is_script(&format!("raft a b c{}", "\ndisks take 5ms".repeat(4))));
    let line = script::line_for("raft A B C", &Input::Disk { min_us: 1_000, max_us: 2_000 });
    assert_eq!(line.as_deref(), Some("disks take 1ms to 2ms"));
}
