//! Controls act from now on, or replay the run with what the reader has done.

use super::step_by_step::{act, apply, assert_is_shared, press, sandbox, wait};
use crate::support::random_commands::open;
use faultline_explain::playground::{
    self, ControlChange, ControlRow, explain_change, explain_swarm_change, keeping_settings,
    size_control, with_size,
};
use faultline_explain::settings;
use faultline_kernel::{NodeId, Time};
use faultline_lab::log_export;
use faultline_scenario::{Input, Scenario, library_scenario};
use faultline_session::{Command, Session, describe, saved};

fn started(protocol: &str) -> Session {
    let mut session = open(&sandbox(protocol));
    wait(&mut session, 100);
    session
}

fn control(session: &Session, id: &str) -> ControlRow {
    playground::controls_of(session).into_iter().find(|control| control.id == id).expect(id)
}

fn change(session: &Session, id: &str, value: u64) -> Result<ControlChange, String> {
    playground::control_change(session, &control(session, id), value)
        .map_err(|error| error.to_string())
}

/// Moves a slider, and checks that the past stays as it is.
fn slide(session: &mut Session, id: &str, value: u64) {
    let (past, change) = (log_export::csv(session), change(session, id, value));
    let Ok(ControlChange::Inputs(inputs)) = change else { panic!("{id} = {value}: {change:?}") };
    apply(session, Command::InterveneAll(inputs));
    assert!(log_export::csv(session).starts_with(&past));
    assert_eq!(control(session, id).row.value, value);
}

fn replayed(session: &Session, id: &str, value: u64) -> Scenario {
    match change(session, id, value) {
        Ok(ControlChange::Scenario(scenario)) => *scenario,
        other => panic!("{id} = {value}: {other:?}"),
    }
}

fn present(session: &Session) -> u64 {
    (session.timeline().nodes() - session.timeline().absent_nodes().len()) as u64
}

#[test]
fn loss_and_latency_apply_from_now_on_and_show_the_value_of_the_moment() {
    let mut session = started("raft");
    let values = |session: &Session| ["loss", "latency"].map(|id| control(session, id).row.value);
    slide(&mut session, "loss", 60);
    slide(&mut session, "latency", 90);
    wait(&mut session, 500);
    assert_is_shared(&session);
    assert_eq!(values(&open(&replayed(&session, "heartbeat_ms", 70))), [60, 90]);
    apply(&mut session, Command::SeekTime(Time(50_000)));
    assert_eq!(values(&session), [0, 15]);
    apply(&mut session, Command::Undo);
    assert_eq!(values(&session), [60, 15]);
}

#[test]
fn servers_join_and_leave_without_a_new_election() {
    let mut session = started("raft");
    assert_eq!(present(&session), 5);
    for size in [6, 9, 5, 3, 2, 8] {
        slide(&mut session, "servers", size);
        assert_eq!(present(&session), size);
        wait(&mut session, 600);
        let nodes = describe::scene(session.timeline()).nodes;
        for node in nodes.iter().take(size as usize) {
            assert_eq!((&node.strip, node.tentative_cells), (&nodes[0].strip, 0), "{size}");
            assert_eq!(node.badge, Some(1), "the term stays");
        }
    }
    assert_is_shared(&session);
    assert_eq!(present(&open(&replayed(&session, "heartbeat_ms", 70))), 8);
    apply(&mut session, Command::Undo);
    assert_eq!(present(&session), 2);
}

#[test]
fn a_replay_with_another_leader_keeps_the_number_of_servers() {
    for size in [3, 8] {
        let mut session = started("raft");
        wait(&mut session, 1_000);
        slide(&mut session, "servers", size);
        wait(&mut session, 600);
        let plain =
            settings::with_setting(&session, &control(&session, "heartbeat_ms").row, 400).unwrap();
        assert_eq!(control(&open(&plain), "servers").row.value, 5, "the request fails");
        let slow = open(&replayed(&session, "heartbeat_ms", 400));
        assert_eq!(["servers", "heartbeat_ms"].map(|id| control(&slow, id).row.value), [size, 400]);
        assert_eq!(present(&slow), size);
    }
}

#[test]
fn a_change_that_raft_cannot_make_now_is_refused_with_its_reason() {
    let assert_refused = |session: &Session, size, reason: &str| {
        let said = change(session, "servers", size).expect_err(reason);
        assert!(said.contains(reason), "{said}");
    };
    assert_refused(&open(&sandbox("raft")), 6, "until one is elected");
    let mut session = started("raft");
    assert_refused(&session, 2, "enough of the remaining servers");
    slide(&mut session, "servers", 6);
    assert_refused(&session, 7, "not committed yet");
    act(&mut session, Input::cut(&[vec![NodeId(0)]]));
    assert_refused(&session, 7, "cannot reach a majority");
}

#[test]
fn a_size_that_is_impossible_at_once_is_reached_by_waiting_and_in_steps() {
    let (mut session, mut sizes) = (open(&sandbox("raft")), Vec::new());
    while let Some(step) = control(&session, "servers").step_towards(2) {
        if change(&session, "servers", step).is_ok() {
            slide(&mut session, "servers", step);
            sizes.push(step);
        }
        wait(&mut session, 10);
        assert!(session.timeline().moment().time < Time(1_000_000));
    }
    assert_eq!(sizes, [3, 2]);
}

#[test]
fn a_new_server_joins_the_leaders_side_of_a_partition() {
    let mut session = started("raft");
    act(&mut session, Input::cut(&[[0, 1, 2].map(NodeId).into()]));
    slide(&mut session, "servers", 6);
    assert_eq!(describe::scene(session.timeline()).sides[0], [0, 1, 2, 5].map(NodeId));
}

#[test]
fn stories_hide_no_server() {
    let story = library_scenario("raft", "newcomer").expect("it is in the library");
    assert_eq!(open(&story).timeline().absent_nodes(), []);
}

#[test]
fn only_sites_that_have_joined_gossip() {
    for pull in [0, 1] {
        let mut scenario = sandbox("rumour");
        scenario.config.extend([("pull".to_owned(), pull), ("k".to_owned(), 12)]);
        let mut session = open(&scenario);
        wait(&mut session, 300);
        slide(&mut session, "nodes", 32);
        wait(&mut session, 500);
        let knows = describe::scene(session.timeline())
            .nodes
            .into_iter()
            .map(|node| node.role.id != "susceptible");
        assert!(knows.eq((0..40).map(|site| site < 32)));
        slide(&mut session, "nodes", 20);
        wait(&mut session, 40);
        let mut contacts = Vec::new();
        for _ in 0..20 {
            wait(&mut session, 10);
            contacts.extend(
                describe::scene(session.timeline())
                    .messages
                    .iter()
                    .map(|it| it.name.from.max(it.name.to)),
            );
        }
        assert_eq!(contacts.iter().max(), Some(&NodeId(19)));
        assert_is_shared(&session);
        apply(&mut session, Command::Undo);
        assert_eq!(present(&session), 32);
    }
}

#[test]
fn one_slider_leads_from_five_sites_to_a_swarm_and_back() {
    let session = open(&replayed(&started("rumour"), "fanout", 2));
    for size in [5, 200, 1_000] {
        let graph = open(&replayed(&session, "nodes", size));
        assert_eq!((present(&graph), graph.timeline().moment().time), (size, Time(3_000)));
    }
    let swarm = replayed(&session, "nodes", 1_000_000);
    assert!(swarm.is_swarm() && swarm.inputs.len() == 1);
    assert_eq!(size_control(&swarm).map(|control| control.row.value), Some(1_000_000));
    let back = with_size(&swarm, 30).expect("it is allowed");
    assert_eq!((back.is_swarm(), back.config), (false, saved::scenario(session.timeline()).config));
}

#[test]
fn more_acceptors_replay_the_readers_proposal_and_go_on_from_there() {
    let mut session = started("paxos");
    press(&mut session, "blue");
    wait(&mut session, 500);
    let mut larger = open(&replayed(&session, "acceptors", 5));
    assert_eq!((present(&larger), settings::intervention_count(&larger)), (7, 1));
    assert_eq!(larger.timeline().moment().time.0 / 1_000, 100);
    wait(&mut larger, 500);
    let text = playground::narration_of(&larger, None).expect("it has a playground").text();
    assert!(text.contains("The value blue is chosen."), "{text}");
}

#[test]
fn a_crash_is_replayed_at_another_size_but_an_earlier_size_is_not() {
    let mut session = started("rumour");
    slide(&mut session, "nodes", 32);
    act(&mut session, Input::Crash { node: NodeId(1) });
    assert_eq!(present(&open(&replayed(&session, "nodes", 200))), 200);
    for size in [200, 10_000] {
        let last = replayed(&session, "nodes", size).inputs.pop().map(|it| it.input);
        assert_eq!(last, Some(Input::Crash { node: NodeId(1) }));
    }
}

#[test]
fn a_new_start_keeps_the_settings_and_drops_the_actions() {
    let (start, mut session) = (sandbox("raft"), started("raft"));
    act(&mut session, Input::Crash { node: NodeId(1) });
    assert_eq!(keeping_settings(&session, &start), None);
    slide(&mut session, "servers", 7);
    slide(&mut session, "loss", 20);
    let again = open(&keeping_settings(&session, &start).expect("the settings differ"));
    assert_eq!((present(&again), control(&again, "loss").row.value), (7, 20));
    assert_eq!(settings::intervention_count(&again), start.inputs.len());
}

#[test]
fn the_sentence_about_a_change_has_its_numbers_and_knows_the_thresholds() {
    let told = |id, value| {
        let mut session = started("raft");
        let before = control(&session, id);
        assert_eq!(explain_change(&session, &before), None);
        match id {
            "heartbeat_ms" => session = open(&replayed(&session, id, value)),
            _ => slide(&mut session, id, value),
        }
        explain_change(&session, &before).expect(id).text
    };
    for (id, value, part) in [
        (
            "servers",
            7,
            "With 7 servers, a majority is 4. Once the change is complete, 3 servers may fail.",
        ),
        ("servers", 4, "a majority is 3. Once the change is complete, one server may fail."),
        ("heartbeat_ms", 20, "they can miss more heartbeats"),
        ("heartbeat_ms", 100, "it takes fewer lost heartbeats"),
        ("heartbeat_ms", 200, "although the leader is healthy"),
        ("latency", 10, "committed sooner"),
        ("latency", 100, "a candidate may give up"),
        ("latency", 200, "followers may give up"),
    ] {
        assert!(told(id, value).contains(part), "{}", told(id, value));
    }
    let session = started("rumour");
    let swarm = replayed(&session, "nodes", 10_000);
    let sentence = explain_swarm_change(&swarm, &control(&session, "nodes")).expect("it changed");
    assert!(sentence.text.contains("10\u{202f}000 nodes"), "{}", sentence.text);
}

#[test]
fn the_list_of_members_names_a_node_and_leaves_the_requests_as_they_were_released() {
    use faultline_kernel::ProtocolAnswer;
    use faultline_protocols::rumour::{ClientAnswer, Request};
    assert_eq!(serde_json::json!(Request {}).to_string(), "{}");
    assert_eq!(<ClientAnswer as ProtocolAnswer>::KINDS.len(), 2);
    let mut session = started("rumour");
    assert!(session.apply(Command::Intervene(Input::Members { last: NodeId(40) })).is_err());
    act(&mut session, Input::Members { last: NodeId(39) });
    assert!(
        saved::scenario(session.timeline()).to_json().contains(r#""do":"members","node":"n40""#)
    );
    assert_eq!(present(&session), 40);
}
