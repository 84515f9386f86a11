//! The journal of a script has the events that its story turns on.

use super::holds;
use faultline_explain::playground::{self, Journal};
use faultline_session::HeadlessRun;

/// The journal of a script whose lines are separated by semicolons.
#[track_caller]
fn journal(lines: &str) -> String {
    let scenario = holds(&(lines.replace(';', "\n") + "\n> The end."));
    let mut run = HeadlessRun::begin(&scenario, true).expect(lines);
    run.play_until(scenario.steps[0].at_us);
    let journal = Journal::default().of_run(&run);
    let texts = journal.iter().map(|line| format!("{} {}", line.text, line.reason));
    texts.collect::<Vec<_>>().join("\n")
}

#[track_caller]
fn assert_tells(lines: &str, wanted: &[&str]) {
    let text = journal(lines);
    wanted.iter().for_each(|part| assert!(text.contains(part), "no {part} in\n{text}"));
}

#[test]
fn every_given_log_is_told() {
    assert_tells(
        "raft S1-S5;S1: 1 1 2;S2: 1;S3: 1;S4: 1;S5: 1 1 1 1 1 1 1 1 1 3;S1 times out",
        &[
            "S1 starts in term 3, with the log 1 1 2.",
            "with the log … 1 1 1 1 1 3.",
            "timeout has run",
        ],
    );
}

#[test]
fn a_message_that_a_script_has_only_put_in_order_is_not_late() {
    let told = journal("2pc 4;book at n1;  Vote is late;deliver");
    assert!(told.contains("commits") && !told.contains("delayed"), "{told}");
}

#[test]
fn a_lost_or_late_message_is_named_and_so_is_its_refusal() {
    assert_tells(
        "paxos proposers P Q, acceptors A B C;propose blue at P;  Accept to B is late;  \
         Accept to C is lost;propose green at Q;  Prepare to A is lost;deliver",
        &[
            "“Accept (2a)” from P to C is dropped",
            "A accepts green in place of blue.",
            "Only now does B receive Accept (2a) from P, which was delayed",
            "B refuses to accept blue",
        ],
    );
}

#[test]
fn a_second_vote_in_one_term_is_told() {
    assert_tells(
        "raft A B C;set forget_vote;A times out;  RequestVote to C is lost;  AppendEntries is lost;\
         crash B;restart B;C times out;expect a violation",
        &["B votes a second time in term 1, for C. It had already voted for A."],
    );
}

#[test]
fn a_leader_that_has_not_stepped_down_was_not_disrupted() {
    let scenario =
        holds("raft A B C\nA times out\ncut A from C\nC times out\nexpect 2 leaders\n> Two lead.");
    let mut run = HeadlessRun::begin(&scenario, true).expect("it is sound");
    run.play_until(scenario.steps[0].at_us);
    let text = playground::narration_at_end(&run).expect("it has a playground").text();
    assert!(text.contains("two leaders") && !text.contains("disrupted"), "{text}");
}

#[test]
fn a_server_that_only_asked_for_pre_votes_has_no_election_to_give_up() {
    let start = "raft P Q R;set pre_vote;P times out";
    for (lines, cause) in [
        ("crash P;Q times out;R times out", "It has learned from R that term 2 has begun."),
        ("Q times out;P sends heartbeats", "P has won term 1"),
    ] {
        let told = journal(&format!("{start};{lines}"));
        assert!(told.contains(&format!("Q stops trying to become leader. {cause}")), "{told}");
        assert!(
            !told.contains("Q starts an election") && !told.contains("its election."),
            "{told}"
        );
    }
}

#[test]
fn a_clock_that_is_off_is_named_with_its_offset() {
    assert_tells("raft A B C;B: clock 2s ahead;A times out", &["The clock of B is 2 s ahead"]);
    assert_tells(
        "leaderless A B C;C: clock 300ms behind;write x=1 at A",
        &["The clock of C is 300 ms behind, and now runs at 100 %"],
    );
}

#[test]
fn a_later_change_that_loses_has_the_clocks_as_its_reason() {
    let reason = "the clocks differ, so the earlier change at P outranks the later one at Q.";
    for (clock, changes) in [
        ("P: clock 1s ahead", "write a=old at P;write a=new at Q"),
        ("Q: clock 1s behind", "write a=old at P;delete a at Q"),
        ("P: clock 1s ahead", "delete a at P;write a=new at Q"),
    ] {
        assert_tells(&format!("antientropy P Q;{clock};{changes};P syncs with Q"), &[reason]);
        let told = journal(&format!("antientropy P Q;{changes};P syncs with Q"));
        assert!(told.contains("P takes") && !told.contains("clock"), "{told}");
    }
    let told = journal(
        "antientropy P Q;Q: clock 1s ahead;write a=old at P;write a=new at Q;P syncs with Q",
    );
    assert!(told.contains("P takes a = new") && !told.contains("clocks differ"), "{told}");
}

/// A vote and a retry reset a timer too, so its time is shorter than the silence.
#[test]
fn the_time_of_a_timer_is_not_told_as_the_length_of_a_silence() {
    let told = journal("raft A B C D E;crash D E;A times out;  Vote is lost;crash A;wait 400ms");
    assert!(told.contains("Its election timeout has run out after"), "{told}");
    assert!(!told.contains("heard from no leader"), "{told}");
    for lines in [
        "echo A B;crash B;send 7 at A;wait 1s",
        "pbft A B C D Ann Bo;crash A B C D;write x=1 at Ann;wait 2s",
    ] {
        assert_tells(lines, &["since its last attempt"]);
    }
}
