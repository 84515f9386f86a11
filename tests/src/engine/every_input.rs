//! What reads the inputs of a run does not overlook the rarer ones: damage, and the crash of a
//! share of all nodes.

use super::step_by_step::{act, sandbox, wait};
use crate::support::random_commands::open;
use faultline_analysis::compare::Actions;
use faultline_analysis::space_time;
use faultline_explain::settings::{self, Setting};
use faultline_kernel::{Damage, NodeId, RoleShape, Time};
use faultline_scenario::{Input, Scenario};
use faultline_session::{Command, Session, describe, saved};

fn damage(node: NodeId, field: &str, about: Option<NodeId>, value: &str) -> Input {
    Input::Damage { node, damage: Damage::new(field, about, value) }
}

pub(super) fn leader(session: &Session) -> NodeId {
    let nodes = describe::scene(session.timeline()).nodes;
    nodes.iter().find(|node| node.role.shape == RoleShape::Crowned).expect("it was elected").id
}

/// Five Raft servers after a second, by which time they have a leader.
pub(super) fn elected() -> Session {
    let mut session = open(&Scenario::plain("raft", 1).expect("the protocol exists"));
    wait(&mut session, 1_000);
    session
}

/// The times in which the space-time diagram has a line for a node, in milliseconds.
fn lines(session: &Session, node: u32) -> Vec<(u64, u64)> {
    let all = space_time::since(session, Time::ZERO).lines;
    let own = all.iter().filter(|line| line.node == NodeId(node));
    own.rev().map(|line| (line.from.0 / 1_000, line.until.0 / 1_000)).collect()
}

#[test]
fn a_node_has_a_line_before_damage_restarts_it() {
    let mut session = open(&sandbox("raft"));
    wait(&mut session, 100);
    act(&mut session, damage(NodeId(1), "voted-for", None, ""));
    act(&mut session, Input::Crash { node: NodeId(2) });
    wait(&mut session, 10);
    act(&mut session, damage(NodeId(2), "voted-for", None, ""));
    act(&mut session, damage(NodeId(3), "commit-index", None, "0"));
    wait(&mut session, 10);
    assert_eq!(lines(&session, 1), [(0, 100), (100, 120)]);
    assert_eq!(lines(&session, 2), [(0, 100)], "damage does not start a node that is down");
    assert_eq!(lines(&session, 3), [(0, 120)], "damage in memory restarts nothing");
}

#[test]
fn a_node_has_a_line_until_it_crashes_with_a_share_of_all_nodes() {
    let mut session = elected();
    act(&mut session, Input::Crash { node: NodeId(0) });
    wait(&mut session, 10);
    act(&mut session, Input::CrashSome { ppm: 1_000_000 });
    wait(&mut session, 10);
    assert_eq!(lines(&session, 0), [(0, 1_000)]);
    assert_eq!(lines(&session, 1), [(0, 1_010)]);
}

#[test]
fn damage_to_the_leader_is_done_to_the_leader_of_each_of_many_runs() {
    let mut session = elected();
    let first = leader(&session);
    let follower = NodeId((first.0 + 1) % 5);
    act(&mut session, damage(first, "next-index", Some(follower), "1"));
    act(&mut session, damage(first, "voted-for", None, &first.to_string()));
    let actions = Actions::of(saved::scenario(session.timeline())).expect("it is valid");
    let mut leaders = Vec::new();
    for seed in 1..=8 {
        let scenario =
            actions.under(Scenario { seed, ..actions.scenario().clone() }).expect("it is valid");
        let mut before = open(&Scenario { inputs: Vec::new(), open_us: None, ..scenario.clone() });
        before.apply(Command::RunTo(scenario.inputs[0].at)).expect("it can be played");
        while before.work(100_000) {}
        let its_leader = leader(&before);
        let Input::Damage { node, damage: next } = scenario.inputs[0].input.clone() else {
            panic!("the first input is damage");
        };
        assert_eq!(node, its_leader, "seed {seed}");
        assert_ne!(next.about, Some(its_leader), "seed {seed}");
        let vote = damage(its_leader, "voted-for", None, &its_leader.to_string());
        assert_eq!(scenario.inputs[1].input, vote, "seed {seed}");
        leaders.push(its_leader);
    }
    assert!(leaders.iter().any(|other| *other != first), "others lead in other runs");
}

#[test]
fn damage_about_a_server_is_left_out_when_the_cluster_no_longer_has_it() {
    let mut session = elected();
    let kept = damage(NodeId(0), "next-index", Some(NodeId(1)), "1");
    act(&mut session, damage(NodeId(0), "next-index", Some(NodeId(4)), "1"));
    act(&mut session, kept.clone());
    let [rows, _] = settings::knob_settings(&session);
    let servers = rows.iter().find(|row| row.setting == Setting::Knob("servers"));
    let three = settings::with_setting(&session, servers.expect("it is a knob"), 3)
        .expect("three are allowed");
    assert_eq!(three.inputs.into_iter().map(|it| it.input).collect::<Vec<_>>(), [kept]);
}
