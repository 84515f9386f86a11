//! What the page shows.

use super::*;
use crate::multipaxos::node_state::GrantedLease;
use crate::multipaxos::protocol_info::INFO;
use crate::multipaxos::test_helpers::{RecordingCx, follower, leader, put, vote};
use crate::multipaxos::{Message, Promise, prepare, propose, request};
use alloc::rc::Rc;
use faultline_kernel::{NodeId, ProtocolConfig, ProtocolMessage, RequestId, StoredIn};

fn view_of(node: &Node) -> NodeView {
    node_view(&RecordingCx::new(0).config, Some(node), &Disk::default())
}

fn strip_of(node_view: &NodeView) -> alloc::string::String {
    let cell = |cell: &StripCell| {
        let state = if cell.state == CellState::Settled { '!' } else { '?' };
        alloc::format!("{} {}{state}", cell.hue, cell.text)
    };
    node_view.strip.iter().map(cell).collect::<Vec<_>>().join(", ")
}

#[test]
fn the_log_next_to_a_server_shows_chosen_and_open_slots_and_holes() {
    let mut node = follower(4, &[1, 0, 3]);
    node.log.append_chosen(1, &[vote(1, 1)]);
    let node_view = view_of(&node);
    assert_eq!(strip_of(&node_view), "1 x=1!, 0 hole?, 3 x=3?");
    assert_eq!(
        (node_view.role, node_view.badge),
        (role::FOLLOWER, Some(NumberBadge { number: 4 }))
    );
    let slots: Vec<Vote> = (2..=12).map(|value| vote(2, value)).collect();
    node.log.append_chosen(2, &slots);
    let node_view = view_of(&node);
    assert_eq!((node_view.strip.len(), node_view.strip_before), (8, 4));
    assert_eq!(all_cells(Some(&node), &Disk::default()).len(), 12);
    node.log.collect(11);
    let node_view = view_of(&node);
    assert_eq!((strip_of(&node_view).as_str(), node_view.strip_before), ("2 x=12!", 11));
}

#[test]
fn a_leader_shows_a_chosen_command_after_an_open_slot() {
    let mut cx = RecordingCx::new(0);
    let mut node = leader();
    for id in 1..=2 {
        request::on_request(&mut node, RequestId(id), put(id), &mut cx);
    }
    propose::on_accepted(&mut node, NodeId(1), Ballot(4), 2, &mut cx);
    let node_view = view_of(&node);
    let vote_count = VoteCount { yes: [NodeId(0)].into(), no: Vec::new(), of: 3, enough: 2 };
    assert_eq!((node_view.role, node_view.vote_count), (role::LEADER, Some(vote_count)));
    assert_eq!(strip_of(&view_of(&node)), "4 x=1?, 4 x=2!");
}

#[test]
fn a_candidate_counts_promises() {
    let mut cx = RecordingCx::new(1);
    cx.config.phase1_quorum.enough = 3;
    let mut node = follower(4, &[]);
    prepare::begin(&mut node, &mut cx);
    let promise = Promise { ballot: Ballot(5), chosen: 0, votes: Rc::default() };
    prepare::on_promise(&mut node, NodeId(2), &promise, &mut cx);
    let vote_count = view_of(&node).vote_count.map(|vote_count| vote_count.yes);
    assert_eq!(
        (view_of(&node).role, vote_count),
        (role::CANDIDATE, Some([NodeId(1), NodeId(2)].into()))
    );
}

#[test]
fn a_crashed_server_shows_its_disk() {
    let mut disk = Disk { promised: Ballot(5), ..Disk::default() };
    disk.log.accept(1, vote(3, 7));
    let node_view = node_view(&RecordingCx::new(0).config, None, &disk);
    assert_eq!(
        (strip_of(&node_view).as_str(), node_view.badge),
        ("3 x=7?", Some(NumberBadge { number: 5 }))
    );
    assert!(node_view.fields.iter().all(|field| field.stored_in == StoredIn::Disk));
}

#[test]
fn every_id_has_a_text() {
    let words = include_str!("../../en.ftl");
    let has = |kind: &str, id: &str| {
        let key = alloc::format!("multipaxos-{kind}-{id} = ");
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
    ["behind", "outbid-by"].iter().for_each(|mark| has("mark", mark));
    has("class", "server");
    let mut node = leader();
    node.granted_lease = Some(GrantedLease { leader: None, until: Time::ZERO });
    node.leading_mut().expect("it is the leader").last_grant[1] = Some(Time::ZERO);
    view_of(&node).fields.iter().for_each(|field| has("field", field.id));
    let ballot = Ballot(1);
    for said in [
        Message::Promise(Promise { ballot, chosen: 0, votes: Rc::from([(1, vote(1, 1))]) }),
        Message::Refused { ballot, promised: ballot },
        Message::Snapshot { upto: 1, store: Rc::default() },
    ] {
        said.view().iter().for_each(|(id, _)| has("field", id));
    }
}
