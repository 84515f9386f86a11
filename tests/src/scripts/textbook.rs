//! The words of a whole course: the actor comes first, and conditions are about data.

use super::{holds, only_remark};
use faultline_script::RemarkKind::{Error, Fails};

/// Checks conditions at the end of a script. Each list is separated by `;`.
#[track_caller]
fn assert_truths(text: &str, true_ones: &str, false_ones: &str) {
    let line = text.lines().count() + 1;
    for condition in true_ones.split("; ") {
        holds(&format!("{text}\nexpect {condition}"));
    }
    for condition in false_ones.split("; ") {
        let said = only_remark(&format!("{text}\nexpect {condition}"), Fails, line);
        assert!(said.starts_with("in fact"), "{text}\n{condition}: {said}");
    }
}

#[test]
fn the_verb_of_any_request_can_follow_its_actor() {
    for (start, general, others) in [
        ("paxos P Q R", "propose foo at Q in ballot 4", "Q proposes foo in ballot 4"),
        ("gossip A B C", "spread a rumour at A B", "A and B spread a rumour"),
        ("raft A B\nA times out", "write x=1", "A writes x=1; the client writes x=1 to A"),
        ("multicast A B", "post \"a b\" at B", "B broadcasts “a b”; multicast \"a b\" at B"),
        ("chain H T M", "write x=1 at H", "write x=1; a client writes x=1"),
        ("chain H T M", "read x at T", "read x; client reads x from T"),
        ("snapshot P Q", "pay 10 to P at Q", "Q sends $10 to P; Q pays P 10; Q pays 10 to P"),
    ] {
        let inputs = |line| holds(&format!("{start}\n{line}")).inputs;
        for line in others.split("; ") {
            assert_eq!(inputs(line), inputs(general), "{line}");
        }
    }
}

#[test]
fn a_new_word_can_be_the_name_of_a_node() {
    holds("swim pings suspects\npings pings suspects\nexpect pings does not suspect suspects");
    holds("rpc client server\nclient calls server\nexpect server has 1 payment");
}

#[test]
fn an_action_that_cannot_happen_is_an_error() {
    for (text, words) in [
        ("rpc clients A B, server S\nA calls B", "B is idle"),
        ("swim A B C\nA pings A", "not with itself"),
        ("swim A-E\ncrash B\nA pings B\nA asks C D E to ping B", "does not pick E"),
        ("swim A B C\nA pings B\nA suspects B", "cannot happen here"),
        ("swim A B C\nA declares B dead", "no suspicion timer running for B"),
        ("chain servers A B, master M\ncrash A\nwrite x=1", "no running node is head"),
        ("chain servers A B, master M\nM notices that A is down", "A is running"),
        ("2pc T A B\nT votes no", "it is no participant"),
        ("2pc T A B\nT starts a transaction\n  A votes no", "before the first action"),
        ("quorum A B C\nA: x=one", "KEY=N"),
    ] {
        let said = only_remark(text, Error, text.lines().count());
        assert!(said.contains(words), "{text}: {said}");
    }
}

#[test]
fn a_misspelt_value_cannot_be_checked_even_in_a_denial() {
    for text in [
        "multicast A B\nA broadcasts m1\nexpect B has not delivered m7",
        "quorum A B C\nall: x=0\nexpect A does not have y=0",
        "antientropy A B\nA writes a=blue\nexpect B does not have a=bleu\n# A field.",
        "raft A B\nA times out\nwrite x=1\nexpect x=2 is not committed at index 2",
    ] {
        let line = text.lines().take_while(|line| !line.starts_with('#')).count();
        assert!(only_remark(text, Fails, line).contains("cannot be checked"), "{text}");
    }
}

#[test]
fn deliveries_are_checked_in_their_order() {
    assert_truths(
        "multicast A B C\nA broadcasts m1\n  m1 to C is late\nB broadcasts m2\ndeliver m1 to C\n\
         A broadcasts m3\n  m3 only to B",
        "C has delivered m2 m1; C has delivered only m2 m1; C has not delivered m1 before m2; \
         A B have delivered m1 m3; C has delivered 2 messages; C has not received m3",
        "C has delivered m1 m2; C has not delivered m1 m3; B has delivered only m1 m2; \
         all have delivered m3; C has delivered m1 twice; C has delivered nothing",
    );
    assert_truths(
        "fifo multicast A B\nA broadcasts a\n  a is late\nA broadcasts b",
        "B holds b back; B has received b; B has delivered nothing",
        "B has delivered b; B holds back a; A does not deliver a",
    );
}

#[test]
fn a_node_has_the_newest_value_that_it_stores() {
    assert_truths(
        "chain servers A B C, master M\nwrite x=1\nwrite y=5\nwrite x=2\n  x=2 to C is lost\n\
         crash B",
        "A B have x=2 y=5; C has x=1; C does not have x=2; M has no x; all servers have y=5",
        "B does not have x=2; A has x=1; C does not have x=2 y=5; C has no y; all have y=5",
    );
    assert_truths(
        "raft A B C\nA times out\nwrite x=1\n  AppendEntries to C is lost",
        "B has x=1; B has x=1 at index 2; A has applied x=1; index 2 is committed; \
         x=1 is committed at index 2; index 3 is not committed",
        "C has x=1; B has applied x=1; B has x=1 at index 1; index 3 is committed; \
         x=1 is committed at index 1; index 2 is not committed",
    );
    assert_truths(
        "antientropy A B C\nA: k=old at time 1\nB: k=new at time 2\nA syncs with B\nB deletes k",
        "A has k=new; B has deleted k; B C have no k",
        "A has k=old; B has k; C has deleted k",
    );
}

#[test]
fn a_quorum_starts_with_given_values_and_sizes() {
    assert_truths(
        "quorum A B C\nset R = 1\nset W = 3\nA B: x=1, y=2\nA writes y=3\n  Write to C is lost",
        "A has x=1 y=3; C has no x; a client waits",
        "C has x=1; B has y=2",
    );
}

#[test]
fn multi_paxos_starts_with_accepted_commands() {
    assert_truths(
        "multipaxos A B C\n\
         A: accepted x=1 in slot 2 in ballot 1, accepted y=1 in slot 3 in ballot 1\n\
         crash C\nB becomes leader",
        "B has log no-op x=1 y=1; x=1 is chosen in slot 2; A has accepted y=1 in slot 3",
        "slot 4 is chosen; x=1 is chosen in slot 3; C has accepted x=1",
    );
}

#[test]
fn votes_and_outcomes_are_told_apart() {
    assert_truths(
        "2pc coordinator T, participants A B C\nB votes no\nT starts a transaction\n  \
         Decision to C is lost",
        "the coordinator has aborted; A has voted yes; B voted no; C is uncertain; \
         C has not decided; T has sent Abort to all participants; C has not received Abort",
        "all participants have aborted; A has voted no; C has decided; A B have not aborted; \
         T has committed; T has not sent Abort to A B",
    );
}

#[test]
fn a_member_pings_and_asks_the_members_that_are_named() {
    let text = "swim A B C D E\ncrash B\nA pings B\nA asks D to ping B";
    assert_truths(text, "A has sent ping-req to D; A has not sent ping-req to C E", "A suspects B");
    assert_truths(
        &format!("{text}\nA suspects B\nA declares B dead\nA pings E\n  ack is lost"),
        "A has sent ping to E; A E consider B dead",
        "A considers B alive; A suspects B; A has declared C dead",
    );
    holds("swim A B C\ncrash C\nA pings C\nA suspects C");
}

#[test]
fn a_clock_is_off_by_half_of_the_difference_between_the_delays() {
    assert_truths(
        "ntp server S, clients C D\nC: clock 1s ahead\nD: clock 50ms behind\nC asks S\n  \
         request takes 20ms\n  reply takes 100ms",
        "C has clock 40ms behind; D is 50ms behind S; D is 10ms behind C; S has the right time",
        "C has clock 40ms ahead; C has the right time; D does not have clock 50ms behind",
    );
}

#[test]
fn a_channel_is_empty_only_once_its_marker_has_arrived() {
    let text = "snapshot P Q R\nP: balance 500\nQ sends 10 to P\n  money is late\n\
                P starts a snapshot";
    assert_truths(
        text,
        "P has recorded 500; Q has recorded 90; P has recorded nothing from R; Q has 90",
        "P has recorded an empty channel from Q; P has recorded 10 from Q; P has finished",
    );
    assert_truths(
        &format!("{text}\ndeliver"),
        "P has recorded 10 from Q; the answer is 700; all have finished",
        "P has recorded 10 from R; P has 500",
    );
}

#[test]
fn work_needs_no_wait_with_roles_or_an_actor() {
    let retry = "calls Bank\n  reply is lost\nShop retries";
    assert_truths(&format!("rpc Shop Bank\nShop {retry}"), "Bank has paid twice", "Shop waits");
    assert_truths(
        &format!("rpc client Shop, server Bank\nset keys\nShop {retry}"),
        "Bank has paid once; Shop has a reply",
        "Bank has 2 payments",
    );
    holds("rpc client Shop, server Bank\npay at Shop\nexpect Bank has payments 1");
    holds("rpc Shop Bank\npay at Shop\nexpect Bank has payments 0");
}

#[test]
fn the_ring_passes_over_a_crashed_leader() {
    assert_truths(
        "election A B C D\nset order = rising\nB starts an election\ncrash D\nA suspects D\n\
         wait until C is leader",
        "C is coordinator; A has sent candidate to B",
        "A is elected",
    );
}

#[test]
fn the_master_takes_a_server_out_of_the_chain() {
    assert_truths(
        "chain servers A B C, master M\ncrash C\nwrite x=1\nM removes C\nread x",
        "M has chain A B; B is tail; the answer is 1; A has successor B",
        "M has chain B A; C is in the chain",
    );
}
