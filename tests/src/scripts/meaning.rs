//! What the lines of a script do to its run.

use super::{holds, run};
use crate::support::iterations::iterations;
use crate::support::random_script::random_script;
use faultline_kernel::{NodeId, Span, Time};
use faultline_scenario::{Input, script};
use faultline_session::{Command, HeadlessRun, Session, describe, saved};
use faultline_sim::EventKind;

fn timeouts(run: &HeadlessRun) -> usize {
    run.log().iter_from(0).filter(|record| record.kind() == EventKind::Timer).count()
}

#[test]
fn every_published_run_is_short_and_states_its_outcome() {
    let published = script::examples().iter().filter(|(name, _)| name.contains('/'));
    for (name, text) in published.clone() {
        assert!(!holds(text).title.is_empty(), "{name}");
        assert!(text.lines().count() <= 35 && text.contains("\nexpect "), "{name}");
    }
    assert!(published.count() >= 21);
}

#[test]
fn no_timer_runs_out_unless_a_line_says_so_and_afterwards_all_do() {
    let writes: String = (1..40).map(|value| format!("write x={value} at A\n")).collect();
    let scenario = holds(&format!("raft A B C\nA times out\n{writes}expect B has term 1"));
    assert!(scenario.default_end() > Time(900_000), "it lasts for three election timeouts");
    let mut run = run(&scenario);
    assert_eq!(timeouts(&run), 1);
    run.play_until(scenario.default_end() + Span::millis(100));
    assert!(timeouts(&run) > 1);
}

#[test]
fn when_the_reader_intervenes_the_timers_run_and_the_rest_of_the_script_is_left() {
    let scenario =
        holds("raft A B C\n> Nobody leads.\ncrash B\nwait 10ms\ncrash C\n> Two are down.");
    let mut session = Session::open(scenario.clone()).expect("it was accepted");
    session.tell_story();
    let crash = Command::Intervene(Input::Crash { node: NodeId(0) });
    for command in [Command::RunTo(scenario.steps[0].at_us), crash, Command::RunTo(Time(2_000_000))]
    {
        session.apply(command).expect("it can be done");
        while session.work(100_000) {}
    }
    let leaders = |session: &Session| {
        describe::scene(session.timeline())
            .nodes
            .iter()
            .filter(|node| node.role.id == "leader")
            .count()
    };
    assert_eq!(leaders(&session), 1, "B and C are up, and one has timed out");
    let link = faultline_scenario::link::decode(&saved::fragment(session.timeline()))
        .expect("the link is sound");
    assert_eq!(link.script(), scenario.script());
    let mut again = Session::open(link).expect("it was accepted");
    while again.work(100_000) {}
    assert_eq!(
        (describe::scene(again.timeline()), again.timeline().notice()),
        (describe::scene(session.timeline()), None)
    );
}

#[test]
fn a_late_message_waits_for_deliver_and_meets_the_network_of_that_moment() {
    let start = "paxos proposers P, acceptors A B C\nset retry_ms = 5000\npropose x at P\n  \
                 Accept is late\nwait 1s\nexpect nothing is chosen\n";
    holds(&format!(
        "{start}deliver Accept to A\nexpect nothing is chosen\ndeliver\nexpect x is chosen"
    ));
    holds(&format!("{start}partition P A | B C\ndeliver\nexpect B C have accepted nothing"));
    holds(&format!("{start}deliver\n  Accept to A is lost\nexpect A has accepted nothing"));
}

#[test]
fn the_leader_is_the_running_one_of_the_highest_term() {
    holds(
        "raft A B C\nA times out\npartition A\nB times out\nexpect 2 leaders\nwrite x=1\n\
         expect x=1 is committed\ncrash the leader\nexpect B is down\nexpect the leader has term 1",
    );
}

#[test]
fn given_logs_start_in_the_highest_term_unless_they_have_their_own() {
    holds(
        "raft A B C D\nA: 1 3\nB: 1\nC: 1, term 2, voted for A\nexpect A B have term 3\n\
         expect C has term 2\nexpect C voted for A\nexpect D has term 0\nexpect D has no log",
    );
}

#[test]
fn a_first_ballot_is_above_those_of_the_starting_states() {
    holds(
        "paxos proposers P, acceptors A B C\nA: accepted (1, old)\npropose new at P\n  \
         Prepare only to B C\nexpect P has ballot 2\nexpect new is chosen\n\
         expect old is not chosen",
    );
}

#[test]
fn two_first_ballots_of_one_line_differ() {
    holds(
        "paxos proposers P Q, acceptors A B C\nA: promised 4\npropose x at P Q\n  Prepare is lost\n\
         expect P has ballot 5\nexpect Q has ballot 6",
    );
}

#[test]
fn conditions_are_denied_as_in_plain_english() {
    holds(
        "raft S1-S3\nseed = 3 # any\nS1 times out\n  RequestVote to S3 is lost\n  \
         AppendEntries replies from S3 are lost\nexpect S2 has voted for the leader\n\
         expect S3 has not voted for S1\nexpect S3 didn’t vote for S2\nexpect S2 is not in term 2\n\
         expect not S2 is leader\nexpect S2 does not have term 2\nexpect S1 has log no-op",
    );
}

#[test]
fn a_value_stays_chosen_when_its_votes_are_replaced() {
    holds(
        "paxos proposers P Q, acceptors A B C\nset ignore_accepted\npropose x at P\n  \
         Accepted is lost\npropose y at Q\nexpect A B C have accepted y\nexpect x is chosen\n\
         expect one-value-chosen is violated\nexpect a violation",
    );
}

#[test]
fn ballots_are_told_as_they_are_written_and_others_keep_clear_of_them() {
    let dotted = holds(
        "paxos A B C\npropose x at A in ballot 3.1\n  Accept is lost\n  Accepted is lost\n\
         A times out\n  Prepare is lost\nexpect A has ballot 4.1\nexpect B has promised 3.1",
    );
    assert!(run(&dotted).transcript().contains("ballot 3.1"));
    holds(
        "paxos proposers P Q, acceptors A B C\npropose x at P in ballot 2\n  Prepare is lost\n\
         propose y at Q\nexpect Q has ballot 4",
    );
}

#[test]
fn a_chosen_partner_is_picked_under_every_seed() {
    for seed in 1..20 {
        holds(&format!(
            "gossip 30\nseed {seed}\nspread a rumour at n1\nn1 tells n17\nn17 tells n4\n\
             expect n1 n4 n17 know\nexpect 3 nodes know"
        ));
    }
}

#[test]
fn servers_join_and_leave() {
    holds(
        "raft A B C, spares D\nA times out\nadd D\nA sends heartbeats\nremove B at the leader\n\
         crash B C\nwrite x=1 at A\nexpect x=1 is committed\nexpect D is follower",
    );
}

#[test]
fn the_name_of_a_variant_sets_its_knobs_and_the_number_counts_all_nodes() {
    let scenario = holds("three-phase commit 3");
    assert_eq!((scenario.config["phases"], scenario.config["participants"]), (3, 2));
}

#[test]
fn captions_and_expectations_do_not_change_a_random_run_and_no_input_is_in_vain() {
    for number in 0..iterations("FAULTLINE_SCRIPTS", 200) {
        let text = random_script(number);
        let scenario = script::play(&text).into_scenario().expect("its lines can happen");
        let is_told =
            |line: &str| ["> ", "  point at ", "begin"].iter().any(|it| line.starts_with(it));
        let bare = text.lines().filter(|line| !is_told(line));
        let checked = bare.map(|line| match line.starts_with([' ', 's']) {
            true => format!("\n{line}"),
            false => format!("\nexpect no violation\n{line}"),
        });
        let other: String = checked.collect();
        let other =
            other.replacen("\nexpect no violation\n", "", usize::from(!text.starts_with('s')));
        let other = script::play(&other).into_scenario().expect(&other);
        assert_eq!(other.inputs, scenario.inputs, "{text}");
        let in_vain = run(&scenario).inputs_without_effect();
        assert_eq!(in_vain, [], "{text}");
    }
}

#[test]
fn a_violation_does_not_compare_a_node_with_itself() {
    let scenario = holds(
        "paxos proposers P, acceptors A B C\nset restart_ballots\npropose v1 at P in ballot 1\n\
         Accept only to A\ncrash P\nrestart P\npropose v2 at P in ballot 1\nPrepare only to B C\n\
         expect a violation",
    );
    let transcript = run(&scenario).transcript();
    assert!(transcript.contains("is violated") && !transcript.contains("P and P"), "{transcript}");
}
