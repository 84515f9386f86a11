//! A line that cannot happen is an error at that line, and a failed expectation says what is true.

use faultline_scenario::script;
use faultline_script::RemarkKind;

const RAFT: &str = "raft A B C\nA times out\n";
const PAXOS: &str = "paxos proposers P1 P2, acceptors A B C\n";

/// Checks the only remark that is not a success: it is at the last line, and has these words.
#[track_caller]
fn assert_said(kind: RemarkKind, text: &str, words: &str) {
    let mut remarks = script::play(text).remarks;
    remarks.retain(|remark| remark.kind != RemarkKind::Holds);
    let [remark] = &remarks[..] else { panic!("{text}: {remarks:?}") };
    assert_eq!((remark.kind, remark.line), (kind, text.lines().count()), "{text}: {remark}");
    assert!(remark.text.contains(words), "{text}: {remark}");
}

#[test]
fn a_wrong_first_line_or_setting_is_refused() {
    for (text, words) in [
        ("rafft A B C", "there are raft"),
        ("raft A B A", "two nodes are called “A”"),
        ("raft A leader", "it is a keyword"),
        ("raft A write", "it is a keyword"),
        ("gossip 100000", "at most 200 nodes"),
        ("pbft 7", "has 6, 9"),
        ("diagram", "has no scripts"),
        ("raft 3\nset servers = 5", "the first line already decides"),
        ("raft 3\nset skip_noops", "it has skip_no_op"),
        ("raft 3\nset batch", "needs a value"),
        ("raft 3\nset batch = 999", "from 1 to 64"),
        ("raft 5 peers", "either the number of nodes, or their names"),
        ("raft S1-S999", "at most 200 nodes"),
        ("raft 3\nseed many", "a whole number"),
        ("raft A B\nA: 2 1", "after one of term 2"),
    ] {
        assert_said(RemarkKind::Error, text, words);
    }
}

#[test]
fn a_line_that_cannot_happen_is_an_error_with_the_reason() {
    for (start, lines, words) in [
        (RAFT, "crash D", "there is no node “D”; the nodes are A, B and C"),
        (RAFT, "crash B\ncrash B", "B is down"),
        (RAFT, "restart B", "crash it first"),
        (RAFT, "A times out", "A is leader, and has no election timer"),
        (RAFT, "crash A\nwrite x=1 at the leader", "there is no leader"),
        (RAFT, "crash B\nwrite x=1 at B", "B is down"),
        (RAFT, "write x=one at A", "write TEXT=N at NODE"),
        (RAFT, "write x=1 at A\n  AppendEntry is lost", "it has AppendEntries"),
        (RAFT, "heal", "nothing to heal"),
        (RAFT, "partition A B | B C", "B is on two sides"),
        (RAFT, "deliver", "no message is late"),
        (RAFT, "set pre_vote", "before the first action"),
        (RAFT, "> A leads.\n  RequestVote is lost", "directly after"),
        (RAFT, "wait until B is leader", "B is follower"),
        (RAFT, "wait 1 week", "no duration"),
        (RAFT, "expect A is king", "has no role “king”"),
        (RAFT, "expect A has colour red", "has no field “colour”"),
        (RAFT, "task Crash a server.", "needs a goal"),
        (RAFT, "task Go on.\n goal 2 leaders\n hint One.\n hint Two.", "such a line already"),
        ("antientropy 2\n", "write Balance=1 at n1", "such as “write a=blue”"),
        (RAFT, "write x=1\n AppendEntries is lost\n AppendEntries only to B", "line 4 decides"),
        (RAFT, "partition C\nwrite x=1\n  AppendEntries to C is late", "its link is cut"),
        (RAFT, "write x=1\n  AppendEntries to B only to C", "name the receivers once"),
        (RAFT, "expect A is leader in term 1", "checks one thing"),
        (
            PAXOS,
            "propose x at P1\n  Prepare only to A\n  Accept only to B",
            "only 1 of the 2 promises",
        ),
        (PAXOS, "propose x at P1\n  Accept to A P2 is late", "no Accept to P2 is sent"),
        (PAXOS, "propose x at P1 in ballot 3\npropose y at P2 in ballot 3", "P1 has already used"),
        (PAXOS, "propose x at P1 in ballot 3\npropose y at P2 in ballot 4.1", "with a point"),
        (PAXOS, "propose x at A in ballot 3", "it is no proposer"),
        (PAXOS, "propose x at P1\npropose y at P1 in ballot 9", "already knows what is chosen"),
        (PAXOS, "propose x at P1 in ballot 1,a", "ballot"),
        (PAXOS, "A: accepted x in 3\npropose y at P1 in ballot 3", "already accepted"),
        (PAXOS, "propose x", "say which node"),
        ("paxos A B C\n", "propose x at A\n  Accept only to B", "to itself"),
        ("gossip A B C\n", "spread a rumour at A\nA tells B C", "set a larger fanout"),
        ("gossip A B C\n", "B tells C", "B is susceptible"),
        ("gossip A B C\n", "spread a rumour at A\nA pulls from B", "“set pull”"),
        ("gossip A B\n", "spread a rumour at A\nround\n A tells B\n  push is lost", "whole round"),
    ] {
        assert_said(RemarkKind::Error, &[start, lines].concat(), words);
    }
}

#[test]
fn a_loss_that_finds_no_message_is_only_a_warning() {
    let text = [RAFT, "write x=1 at A\n  RequestVote is lost"].concat();
    assert_said(RemarkKind::Warning, &text, "no RequestVote is sent here");
    assert!(script::play(&text).is_met());
}

#[test]
fn a_refused_request_is_a_warning_unless_its_answer_is_expected() {
    let text = [RAFT, "write x=1 at B"].concat();
    assert_said(RemarkKind::Warning, &text, "B refuses this");
    let played = script::play(&[&text, "\n  AppendEntries is late"].concat());
    assert!(played.error().is_some_and(|it| it.line == 4 && it.text.contains("B has refused")));
    let advice = script::play(&text).remarks.remove(0).text;
    super::holds(&[&text, "\n", advice.split(['“', '”']).nth(1).expect(&advice)].concat());
}

#[test]
fn a_failed_expectation_says_what_is_true_instead() {
    for (start, lines, words) in [
        (RAFT, "expect B is leader", "B is follower"),
        (RAFT, "expect no leader", "A is leader"),
        (RAFT, "expect A B have log 1 2", "A has log 1 and B has log 1"),
        (RAFT, "expect C has term 7", "C has current term 1"),
        (RAFT, "write x=1\nexpect A has log x=1", "A has log no-op x=1"),
        (RAFT, "crash C\nwrite x=1\nexpect A has match index 2", "1 for C"),
        (RAFT, "expect a violation", "no property is violated"),
        (RAFT, "partition A\nwrite x=3 at A\nexpect x=3 is committed", "only A has it"),
        (RAFT, "write x=3 at A\nread x at A\nexpect the answer is 4", "with 3"),
        (PAXOS, "propose x at P1\n  Accept only to B\nexpect x is chosen", "only B has accepted x"),
        (PAXOS, "propose x at P1\nexpect nothing is chosen", "x is chosen"),
        ("gossip A B\n", "expect B knows", "B does not know"),
        (
            PAXOS,
            "set forget_promise\npropose x at P1\n  Accept is lost\ncrash A\nrestart A",
            "this violates",
        ),
    ] {
        assert_said(RemarkKind::Fails, &[start, lines].concat(), words);
    }
}

#[test]
fn the_lines_before_an_error_are_played_and_later_mistakes_are_named_too() {
    let played = script::play("raft A B C\nA times out\nrestart B\ncrash C\ncrash D");
    assert_eq!(Vec::from_iter(played.remarks.iter().map(|remark| remark.line)), [3, 5]);
    assert_eq!(Vec::from_iter(played.lines.iter().map(|line| line.number)), [1, 2]);
    assert_eq!(played.scenario.as_ref().map(|it| &it.inputs), Some(&super::holds(RAFT).inputs));
    assert!(played.into_scenario().is_err_and(|error| error.to_string().starts_with("line 3: ")));
}

#[test]
fn an_error_also_names_the_first_expectation_that_has_failed_before_it() {
    let played = script::play(&[RAFT, "expect B is down\nrestart B"].concat());
    let error = played.into_scenario().expect_err("B is running").to_string();
    assert!(error.ends_with("before that, line 3: in fact, B is running"), "{error}");
}

#[test]
fn a_script_that_asks_for_too_much_ends_with_an_error() {
    for (text, words) in [
        (["raft 3\n", &"> A caption.\n".repeat(2_100)].concat(), "at most 2000 lines"),
        (["raft 3\n", &"> A caption.\n".repeat(300)].concat(), "fewer than 200 captions"),
        (["raft 3\n> ", &"x".repeat(1 << 20)].concat(), "at most 262144 bytes"),
        (["raft 101\n", &"wait 20s\n".repeat(400)].concat(), "too long"),
    ] {
        let played = script::play(&text);
        assert!(played.error().is_some_and(|it| it.text.contains(words)), "{:?}", played.error());
    }
}
