//! What the page shows.

use super::*;
use crate::fastpaxos::protocol_info::INFO;
use crate::fastpaxos::test_helpers::{RecordingCx, decree, started, vote};
use crate::fastpaxos::{Message, acceptor, collision, coordinator, learn};
use faultline_kernel::{ProtocolConfig, ProtocolMessage, StoredIn};

fn view_of(node: &Node, index: usize) -> NodeView {
    let config = RecordingCx::new(0).config;
    let member = config.members().swap_remove(index);
    node_view(&config, Some(node), &Disk::default(), &member)
}

#[test]
fn in_a_fast_round_a_coordinator_counts_the_votes_of_both_values() {
    let mut cx = RecordingCx::new(0);
    let mut node = started(&Disk::default(), &mut cx);
    assert_eq!(view_of(&node, 0).role, role::PREPARING);
    for from in 3..6 {
        coordinator::on_promise(&mut node, NodeId(from), Ballot(1), None, &mut cx);
    }
    for (from, value) in [(3, "red"), (4, "blue"), (5, "red")] {
        collision::on_accepted(&mut node, NodeId(from), vote(1, value), &mut cx);
    }
    let vote_count =
        VoteCount { yes: [NodeId(3), NodeId(5)].into(), no: [NodeId(4)].into(), of: 5, enough: 4 };
    assert_eq!(
        (view_of(&node, 0).role, view_of(&node, 0).vote_count),
        (role::FAST, Some(vote_count))
    );
}

#[test]
fn an_acceptor_shows_that_it_may_accept_any_value_and_then_its_vote() {
    let mut cx = RecordingCx::new(3);
    let mut node = started(&Disk::default(), &mut cx);
    acceptor::on_any(&mut node, NodeId(0), Ballot(1), &mut cx);
    assert_eq!(view_of(&node, 3).marks[0].id, "any");
    acceptor::on_propose(&mut node, decree("red"), &mut cx);
    let node_view = view_of(&node, 3);
    assert_eq!((node_view.marks.len(), node_view.strip[0].text.as_str()), (0, "red"));
    assert_eq!(node_view.badge, Some(NumberBadge { number: 1 }));
}

#[test]
fn a_learner_counts_acceptances_until_it_has_learned_the_value() {
    let mut cx = RecordingCx::new(8);
    let mut node = started(&Disk::default(), &mut cx);
    for from in 3..6 {
        learn::on_accepted(&mut node, NodeId(from), vote(1, "red"), &mut cx);
    }
    assert_eq!(view_of(&node, 8).vote_count.map(|vote_count| vote_count.yes.len()), Some(3));
    assert_eq!(view_of(&node, 8).strip[0].state, CellState::Tentative);
    learn::on_accepted(&mut node, NodeId(6), vote(1, "red"), &mut cx);
    assert_eq!(view_of(&node, 8).strip[0].state, CellState::Settled);
}

#[test]
fn a_crashed_node_shows_its_role_and_its_disk() {
    let config = RecordingCx::new(0).config;
    let disk = Disk { promised: Ballot(2), accepted: Some(vote(1, "red")), ..Disk::default() };
    let member = config.members().swap_remove(3);
    let node_view = node_view(&config, None, &disk, &member);
    assert_eq!((node_view.role, node_view.strip.len()), (role::ACCEPTOR, 1));
    assert!(node_view.fields.iter().all(|field| field.stored_in == StoredIn::Disk));
}

#[test]
fn every_id_has_a_text() {
    let words = include_str!("../../en.ftl");
    let has = |kind: &str, id: &str| {
        let key = alloc::format!("fastpaxos-{kind}-{id} = ");
        assert!(words.lines().any(|line| line.starts_with(&key)), "{key}");
    };
    INFO.roles.iter().for_each(|role| has("role", role.id));
    INFO.messages.iter().for_each(|message| has("message", message.id));
    INFO.timers.iter().for_each(|timer| has("timer", timer.id));
    INFO.notes.iter().for_each(|note| has("note", note.id));
    INFO.answers.iter().for_each(|answer| has("answer", answer.id));
    for property in INFO.properties {
        has("property", property.id);
        has("property", &alloc::format!("{}-says", property.id));
    }
    for knob in Config::KNOBS {
        has("knob", knob.id);
        let known = |name| INFO.properties.iter().any(|property| property.id == name);
        assert!(knob.breaks.is_none_or(known), "{}", knob.id);
    }
    ["chosen", "outbid-by", "any"].iter().for_each(|mark| has("mark", mark));
    for index in 0..9_u32 {
        let node = started(&Disk::default(), &mut RecordingCx::new(index));
        view_of(&node, index as usize).fields.iter().for_each(|field| has("field", field.id));
    }
    let round = Ballot(1);
    for said in [
        Message::Promise { round, accepted: None },
        Message::Refused { round, promised: round },
        Message::Accept(vote(1, "red")),
    ] {
        said.view().iter().for_each(|(id, _)| has("field", id));
    }
}
