//! Damage to a node's state has the consequences that exams ask about, and never causes a panic.

use super::step_by_step::{act, apply, assert_is_shared, press, sandbox, wait};
use crate::parallel::on_all_cores;
use crate::support::chaos_scenarios::{self, UNTIL};
use crate::support::damaged_input::random_index;
use crate::support::iterations::iterations;
use crate::support::random_commands::open;
use faultline_explain::{damage_form, playground};
use faultline_kernel::{
    Damage, DamageKind, DamageValue, KeyedRng, NodeId, Protocol, RngPurpose, Time,
};
use faultline_lab::log_export;
use faultline_picture::Point;
use faultline_protocols::{paxos::Paxos, raft::Raft};
use faultline_scenario::{Input, Scenario, library_scenario};
use faultline_session::picture::Figures;
use faultline_session::{Command, DisplayState, HeadlessRun, Session, TaskState, describe};
use faultline_sim::{EventKind, ScheduledInput};
use serde_json::json;
use std::collections::BTreeSet;

fn n(number: u32) -> NodeId {
    NodeId(number - 1)
}

/// Fills in the form with this label, as a reader does.
fn damage(session: &mut Session, node: u32, label: &str, value: &str) {
    let forms = damage_form::forms_at(session, n(node));
    let form = forms.iter().find(|form| form.label == label).expect(label);
    act(session, damage_form::fill_in(session, n(node), form, value).expect("the value fits"));
}

fn journal(session: &Session) -> String {
    playground::journal_of(session, &DisplayState::default())
        .into_iter()
        .map(|line| line.text + "\n")
        .collect()
}

fn violated(session: &Session) -> Vec<&'static str> {
    let rows =
        session.timeline().about().properties.iter().zip(describe::properties(session.timeline()));
    rows.filter(|(_, row)| row.broken.is_some()).map(|(property, _)| property.id).collect()
}

fn log_lengths(session: &Session) -> Vec<usize> {
    describe::scene(session.timeline()).nodes[..5].iter().map(|node| node.strip.len()).collect()
}

/// Raft after a write at its leader n1, which reaches only the first so many servers.
fn written_to(servers: u32) -> Session {
    let mut session = open(&sandbox("raft"));
    wait(&mut session, 100);
    act(&mut session, Input::cut(&[(1..=servers).map(n).collect()]));
    press(&mut session, "write");
    wait(&mut session, 50);
    session
}

#[test]
fn raft_repairs_any_next_index() {
    for value in ["1", "2", "4", "1000000"] {
        let mut session = written_to(5);
        damage(&mut session, 1, "next index for n3", value);
        assert_eq!(damage_form::forms_at(&session, n(1))[1].present.value, value);
        press(&mut session, "write");
        wait(&mut session, 400);
        assert_eq!((log_lengths(&session), violated(&session)), (vec![3; 5], vec![]), "{value}");
    }
}

#[test]
fn a_wrong_match_index_commits_a_write_that_is_then_lost() {
    let mut session = written_to(2);
    let before = journal(&session);
    damage(&mut session, 1, "match index for n3", "2");
    wait(&mut session, 1_000);
    assert!(violated(&session).contains(&"leader-completeness"));
    let told = journal(&session);
    assert!(told.contains("You damaged n1: “match index for n3” is set to 2."), "{told}");
    assert!(told.contains("This happened after n1 was damaged."), "{told}");
    let sentences =
        playground::narration_of(&session, None).expect("it has a playground").sentences;
    assert!(sentences[0].text.contains("violated after n1 was damaged"), "{sentences:?}");
    assert_is_shared(&session);
    apply(&mut session, Command::Undo);
    assert_eq!((journal(&session), violated(&session)), (before, vec![]));
}

#[test]
fn losing_the_end_of_a_log_is_harmless_only_while_a_majority_has_it() {
    let mut session = written_to(5);
    damage(&mut session, 3, "last log index", "0");
    assert_eq!(log_lengths(&session), [2, 2, 0, 2, 2]);
    wait(&mut session, 400);
    assert_eq!((log_lengths(&session), violated(&session)), (vec![2; 5], vec![]));

    let mut session = written_to(3);
    act(&mut session, Input::cut(&[vec![n(1), n(2)]]));
    act(&mut session, Input::Crash { node: n(3) });
    damage(&mut session, 3, "last log index", "1");
    act(&mut session, Input::Restart { node: n(3) });
    wait(&mut session, 2_000);
    assert!(violated(&session).contains(&"leader-completeness"));
}

#[test]
fn raft_relies_on_the_term_the_vote_and_the_commit_index() {
    let mut session = written_to(2);
    damage(&mut session, 4, "current term", "7");
    assert!(violated(&session).is_empty());
    damage(&mut session, 4, "current term", "1");
    damage(&mut session, 3, "voted for", "n2");
    damage(&mut session, 2, "commit index", "2");
    assert_eq!(violated(&session), ["term-monotone", "vote-once", "committed-durable"]);
}

#[test]
fn an_acceptor_that_copies_a_peer_or_forgets_its_value_lets_a_second_value_be_chosen() {
    for (label, value, is_safe) in [
        ("state as an acceptor", "n5", false),
        ("state as an acceptor", "n3", true),
        ("accepted value", "", false),
        ("promised ballot", "9", true),
    ] {
        let mut session = open(&sandbox("paxos"));
        wait(&mut session, 10);
        act(&mut session, Input::cut(&[vec![n(1), n(3), n(4)]]));
        press(&mut session, "blue");
        wait(&mut session, 200);
        assert!(!damage_form::can_damage(&session, n(1)), "a proposer");
        damage(&mut session, 4, label, value);
        act(&mut session, Input::cut(&[vec![n(2), n(4), n(5)]]));
        press(&mut session, "green");
        wait(&mut session, 2_000);
        assert_eq!(violated(&session).contains(&"one-value-chosen"), !is_safe, "{label} {value}");
        assert_is_shared(&session);
    }
}

#[test]
fn a_file_is_told_what_is_wrong_and_damage_that_does_not_fit_has_no_effect() {
    let read = |keys: &str| {
        let mut file = json!({ "format": 1, "protocol": "raft", "version": 3, "seed": 1 });
        let inputs = format!(r#"[{{"at_us":0,"node":"n1",{keys}}}]"#);
        file["inputs"] = serde_json::from_str(&inputs).expect("it is JSON");
        Scenario::from_json(&file.to_string()).and_then(Session::open).map_err(|it| it.to_string())
    };
    for (keys, reason) in [
        (r#""field":"term","value":"1""#, "current-term"),
        (r#""field":"next-index","value":"1""#, "it needs about"),
        (r#""field":"next-index","about":"n6","value":"1""#, "there is no n6"),
        (r#""field":"log-length","about":"n2","value":"1""#, "not about another node"),
        (r#""field":"current-term","value":"4294967295""#, "from 0 to 1000000"),
        (r#""field":"voted-for","value":"n6""#, "no such node"),
        (r#""field":"voted-for""#, "it needs field and value"),
    ] {
        let error = read(&format!(r#""do":"damage",{keys}"#)).err().expect(keys);
        assert!(error.contains(reason), "{error}");
    }
    for timer in ["", "\\nmembers"] {
        assert!(read(&format!(r#""do":"fire","timer":"{timer}""#)).is_err(), "no extra input");
    }
    let mut session = read(r#""do":"damage","field":"log-length","value":"5""#).expect("it opens");
    wait(&mut session, 10);
    assert!(log_export::csv(&session).contains("had no effect"));
}

#[test]
fn damage_does_not_solve_a_task() {
    let mut scenario = library_scenario("raft", "playground").expect("it is there");
    let task = json!({ "text": "Break it.", "goal": { "broken": "vote-once" } });
    let steps = json!([{ "at_us": 100_000, "text": "n1 leads.", "exercise": task }]);
    scenario.steps = serde_json::from_value(steps).expect("it is a story");
    let mut session = open(&scenario);
    wait(&mut session, 100);
    session.tell_story();
    assert!(!damage_form::can_damage(&session, n(2)));
    let damage = Damage::new("voted-for", None, "n3");
    act(&mut session, Input::Damage { node: n(2), damage });
    wait(&mut session, 100);
    assert_eq!(violated(&session), ["vote-once"]);
    assert_eq!(session.story().task().expect("it has one").state, TaskState::Failed);
}

/// Damage with a number near those of a short run or at the limit, a node, or no value.
fn random_damage(kinds: &[DamageKind], nodes: u64, rng: &mut KeyedRng) -> Input {
    let kind = kinds[random_index(rng, kinds.len())];
    let [node, other] = [(); 2].map(|()| NodeId(rng.below(nodes).try_into().expect("it is small")));
    let numbers = [rng.below(3), rng.below(10), rng.below(60), Damage::NUMBER_MAX.into()];
    let value = match kind.value {
        DamageValue::Number => numbers[random_index(rng, numbers.len())].to_string(),
        _ if rng.below(3) == 0 => String::new(),
        _ => other.to_string(),
    };
    let damage = Damage::new(kind.field, kind.is_per_peer.then_some(other), &value);
    Input::Damage { node, damage }
}

/// A run with random faults and random damage.
fn damaged_scenario(seed: u64) -> Scenario {
    let (mut scenario, kinds) = match seed % 4 {
        0 => (chaos_scenarios::raft(3, None, seed / 4), Raft::DAMAGES),
        1 => (chaos_scenarios::raft_all_features(3, None, seed / 4), Raft::DAMAGES),
        2 => (chaos_scenarios::raft_membership_changes(None, seed / 4), Raft::DAMAGES),
        _ => (chaos_scenarios::paxos(seed / 4), Paxos::DAMAGES),
    };
    let nodes = open(&scenario).timeline().nodes() as u64;
    let rng = &mut KeyedRng::new(seed, RngPurpose::Crash, &[]);
    for _ in 0..20 + rng.below(100) {
        let (at, input) = (Time(rng.below(UNTIL.0)), random_damage(kinds, nodes, rng));
        scenario.inputs.push(ScheduledInput { at, after: None, input });
    }
    scenario.inputs.sort_by_key(|input| input.at);
    scenario
}

#[test]
fn no_damage_makes_a_handler_or_a_checker_panic() {
    let damaged_fields = |seed| -> Vec<String> {
        let played = HeadlessRun::of(&damaged_scenario(seed), UNTIL).expect("it is sound");
        let run = played.run();
        let applied = run.log().iter_from(0).filter(|record| record.kind() == EventKind::Input);
        let fields = applied.filter_map(|it| match run.inputs()[it.other as usize].input {
            faultline_sim::Input::Damage { ref damage, .. } => Some(damage.field.clone()),
            _ => None,
        });
        fields.collect()
    };
    let runs = on_all_cores(iterations("FAULTLINE_DAMAGED_RUNS", 1_000), damaged_fields);
    let fields: BTreeSet<String> = runs.into_iter().flatten().collect();
    assert_eq!(fields.len(), Raft::DAMAGES.len() + Paxos::DAMAGES.len(), "{fields:?}");
}

#[test]
fn a_damaged_run_can_be_explained_and_drawn_in_every_view() {
    on_all_cores(iterations("FAULTLINE_DAMAGED_PICTURES", 40), |seed| {
        let mut session = open(&damaged_scenario(seed));
        for (view, _) in describe::views(session.timeline()) {
            wait(&mut session, 400);
            session.set_view(view);
            let mut display = DisplayState::default();
            assert!(playground::point_at_narration(&session, &mut display).is_some(), "{seed}");
            assert!(
                !describe::picture_with(&session, &display, Figures::ALL, Point::new(950.0, 600.0))
                    .marks
                    .is_empty(),
                "{seed}"
            );
        }
    });
}
