//! Duplicated, slow and reordered messages, and clocks that are off.

use super::{holds, only_remark, run};
use faultline_kernel::NodeId;
use faultline_scenario::{Input, Scenario};
use faultline_script::RemarkKind;
use faultline_sim::EventKind;

const RAFT: &str = "raft A B C\nA times out\n";

/// How long each message that has arrived at a node was under way, in milliseconds.
fn travel_times(scenario: &Scenario, receiver: u32) -> Vec<u64> {
    let run = run(scenario);
    assert_eq!(run.inputs_without_effect(), []);
    let arrivals = run.log().iter_from(0).filter(|it| it.kind() == EventKind::Deliver);
    let sent = |cause| run.log().get(cause).expect("it was sent").time;
    let own = arrivals.filter(|record| record.node == receiver);
    own.map(|record| record.time.since(sent(record.cause)).0 / 1_000).collect()
}

#[test]
fn a_duplicated_vote_arrives_twice_and_counts_once() {
    let start = "raft A B C D E\nA times out\n  RequestVote only to B\n";
    let scenario = holds(&[start, "  RequestVote reply is duplicated\nexpect no leader"].concat());
    assert_eq!(travel_times(&scenario, 0).len(), 2);
    assert_eq!(travel_times(&holds(start), 0).len(), 1);
}

#[test]
fn a_duplicate_can_be_late_and_a_late_message_can_be_duplicated() {
    let start = "raft A B C\nA times out\n  RequestVote to B is duplicated\n";
    let late = [start, "  the duplicate is late\nexpect A is leader\n"].concat();
    let arrivals = |text: &str| travel_times(&holds(text), 1).len();
    assert_eq!(arrivals(&late), arrivals(start) - 1);
    assert_eq!(arrivals(&[&late, "deliver the duplicate"].concat()), arrivals(start));
    assert_eq!(arrivals(&[&late, "deliver\n  RequestVote is lost"].concat()), arrivals(&late));
    let held = "raft A B C\nA times out\n  RequestVote to B is late\ndeliver\n";
    assert_eq!(arrivals(&[held, "  RequestVote is duplicated"].concat()), arrivals(held) + 1);
}

#[test]
fn a_message_takes_the_time_that_a_line_gives_it() {
    for (written, ms) in [("4ms", 4), ("10ms", 10), ("30 ms", 30), ("3s", 3_000)] {
        let scenario = holds(&format!("{RAFT}  RequestVote to B takes {written}"));
        assert!(travel_times(&scenario, 1).contains(&ms), "{written}");
        assert!(travel_times(&scenario, 2).iter().all(|time| *time == 10), "{written}");
    }
    holds("raft A B C\nA B time out\n  RequestVote from A takes 30ms\nexpect C voted for B");
    holds("raft A B C\nA B time out\n  RequestVote from B takes 30ms\nexpect C voted for A");
}

#[test]
fn the_first_or_the_last_of_the_late_messages_is_delivered() {
    let late = "write x=1\n  AppendEntries is late\nwrite x=2\n  AppendEntries is late\n";
    for (which, logs) in [
        ("the first AppendEntries to B C", "expect B C have log no-op x=1"),
        ("the first AppendEntries", "expect B has log no-op x=1\nexpect C has log no-op"),
        ("the last AppendEntries to B", "expect B has log no-op"),
    ] {
        holds(&format!("{RAFT}{late}deliver {which}\n  AppendEntries reply is lost\n{logs}"));
    }
    let text = format!("{RAFT}{late}deliver the third AppendEntries to B");
    assert!(only_remark(&text, RemarkKind::Error, 7).starts_with("no third AppendEntries to B"));
}

#[test]
fn a_fate_can_be_that_of_the_first_message_only() {
    let scenario = holds(&[RAFT, "wait 200ms\n  the first AppendEntries to B is lost"].concat());
    let drops = scenario.inputs.iter().filter(|it| matches!(it.input, Input::Drop { .. }));
    assert_eq!(drops.count(), 1);
}

#[test]
fn a_clock_is_off_by_exactly_what_its_line_says_and_the_story_begins_after_that() {
    let scenario = holds(
        "raft A B C\nB: clock 100ms behind\nC: clock 7ms ahead\nA times out\n\
         expect A has the right time\nexpect B has clock 100ms behind\n\
         expect C has clock 7ms ahead",
    );
    let begin = scenario.story_begin().expect("time has passed unseen");
    assert_eq!(scenario.open_us, Some(begin));
    let run = run(&scenario);
    let timers = run.log().iter_from(0).filter(|record| record.kind() == EventKind::Timer);
    assert!(
        timers.map(|record| (record.time > begin, record.node_id())).eq([(true, Some(NodeId(0)))])
    );
}

#[test]
fn what_the_network_or_a_clock_cannot_do_is_an_error() {
    for (lines, words) in [
        ("write x=1\n  RequestVote is duplicated", "no RequestVote is sent here"),
        ("write x=1\n  AppendEntries takes 0ms", "from 1 ms to 20 s"),
        ("write x=1\n  AppendEntries takes 21s", "from 1 ms to 20 s"),
        ("write x=1\n  the last AppendEntries is lost", "only “deliver”"),
        ("write x=1\n  the duplicate is late", "no duplicate message"),
        ("write x=1\n  the duplicate is duplicated", "again"),
        ("write x=1\n  AppendEntries takes 30ms\n  AppendEntries is late", "line 4 decides"),
        ("partition C\nwrite x=1\n  AppendEntries to C is duplicated", "its link is cut"),
        ("B: clock 1ms behind", "before the first action"),
        ("B: clock 61s ahead", "at most 60 s"),
    ] {
        let text = [RAFT, lines].concat();
        let error = only_remark(&text, RemarkKind::Error, text.lines().count());
        assert!(error.contains(words), "{lines}: {error}");
    }
    let twice = "raft A B C\nall: clock 1ms ahead\nB: clock 2ms ahead";
    assert!(only_remark(twice, RemarkKind::Error, 3).contains("already set"));
}

#[test]
fn the_new_words_can_still_name_nodes() {
    holds(
        "raft begin point takes last clock\nbegin times out\n  RequestVote to takes is lost\n  \
         RequestVote to last is late\npoint crashes\ndeliver to last\nexpect begin is leader",
    );
}
