//! What the page shows.

use super::*;
use crate::paxos::protocol_info::INFO;
use crate::paxos::test_helpers::{RecordingCx, acceptor, decree, learner, proposer, vote};
use crate::paxos::{Config, Message, learn, prepare};
use faultline_kernel::{NodeId, ProtocolConfig, ProtocolMessage, StoredIn, Value};

fn member(index: usize) -> NodeSpec {
    RecordingCx::new(0).config.members().swap_remove(index)
}

fn strip_of(node_view: &NodeView) -> alloc::string::String {
    let cell = |cell: &StripCell| {
        let state = if cell.state == CellState::Settled { '!' } else { '?' };
        alloc::format!("{} {}{state}", cell.hue, cell.text)
    };
    node_view.strip.iter().map(cell).collect::<Vec<_>>().join(", ")
}

#[test]
fn an_acceptor_shows_its_promise_and_its_vote() {
    let disk = Disk { promised: Ballot(2), ..Disk::default() };
    let node_view = node_view(Some(&acceptor(4, Some(vote(3, "red")))), &disk, &member(2));
    assert_eq!(node_view.role, role::ACCEPTOR);
    assert_eq!(node_view.badge, Some(NumberBadge { number: 4 }));
    assert_eq!(strip_of(&node_view), "3 red?");
    let promised = node_view.fields.iter().find(|field| field.id == "promised");
    let promised = promised.map(|field| (field.stored_in, field.value));
    assert_eq!(
        promised,
        Some((StoredIn::Disk, Value::Number(2))),
        "memory has promised ballot 4, but the disk does not have it yet"
    );
}

#[test]
fn a_proposer_in_phase_1_counts_promises() {
    let mut cx = RecordingCx::new(0);
    let mut node = proposer("blue");
    prepare::begin(&mut node, &mut cx);
    prepare::on_promise(&mut node, NodeId(3), Ballot(1), None, &mut cx);
    let node_view = node_view(Some(&node), &Disk::default(), &member(0));
    let vote_count = VoteCount { yes: [NodeId(3)].into(), no: Vec::new(), of: 3, enough: 2 };
    assert_eq!((node_view.role, node_view.vote_count), (role::PREPARING, Some(vote_count)));
}

#[test]
fn a_learner_counts_acceptances_until_it_has_learned_the_value() {
    let mut cx = RecordingCx::new(5);
    let mut node = learner();
    let view_of = |node: &Node| node_view(Some(node), &Disk::default(), &member(5));
    learn::on_accepted(&mut node, NodeId(4), vote(1, "blue"), &mut cx);
    let counting = view_of(&node);
    assert_eq!(
        counting.vote_count.as_ref().map(|vote_count| vote_count.yes.clone()),
        Some([NodeId(4)].into())
    );
    assert_eq!((strip_of(&counting).as_str(), counting.marks.len()), ("1 blue?", 0));
    learn::on_accepted(&mut node, NodeId(2), vote(1, "blue"), &mut cx);
    let knowing = view_of(&node);
    assert_eq!((strip_of(&knowing).as_str(), knowing.marks[0].id), ("1 blue!", "chosen"));
    assert_eq!(knowing.vote_count, None);
}

#[test]
fn a_crashed_node_shows_its_role_and_its_disk() {
    let disk = Disk { tried: Ballot::NONE, promised: Ballot(5), accepted: Some(vote(3, "red")) };
    let node_view = node_view(None, &disk, &member(4));
    assert_eq!((node_view.role, strip_of(&node_view).as_str()), (role::ACCEPTOR, "3 red?"));
    assert_eq!(node_view.badge, Some(NumberBadge { number: 5 }));
    assert!(node_view.fields.iter().all(|field| field.stored_in == StoredIn::Disk));
}

#[test]
fn every_id_has_a_text() {
    let words = include_str!("../../en.ftl");
    let has = |kind: &str, id: &str| {
        let key = alloc::format!("paxos-{kind}-{id} = ");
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
    ["chosen", "beaten-by", "defers-to"].iter().for_each(|mark| has("mark", mark));
    ["proposer", "acceptor", "learner", "node"].iter().for_each(|class| has("class", class));
    let mut cx = RecordingCx::new(0);
    let mut preparing = proposer("blue");
    prepare::begin(&mut preparing, &mut cx);
    prepare::on_promise(&mut preparing, NodeId(3), Ballot(1), Some(vote(0, "red")), &mut cx);
    let mut hearing = learner();
    learn::on_accepted(&mut hearing, NodeId(2), vote(1, "red"), &mut RecordingCx::new(5));
    for (node, index) in [(preparing, 0), (acceptor(1, None), 2), (hearing, 5)] {
        let node_view = node_view(Some(&node), &Disk::default(), &member(index));
        node_view.fields.iter().for_each(|field| has("field", field.id));
    }
    let ballot = Ballot(1);
    let accepted = Some(vote(1, "red"));
    for said in [
        Message::Promise { ballot, accepted },
        Message::PrepareRefused { ballot, promised: ballot },
        Message::Accept(Vote { ballot, value: decree("red") }),
    ] {
        said.view().iter().for_each(|(id, _)| has("field", id));
    }
}
