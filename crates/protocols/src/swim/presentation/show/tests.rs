//! What is drawn of a member.

use super::*;
use crate::swim::test_helpers::{RecordingCx, founder, suspicion};
use crate::swim::{dissemination, probe};
use faultline_kernel::StoredIn;

fn view_of(node: &Node) -> NodeView {
    node_view(Some(node), &Disk { generation: 1 }, &NodeSpec::peer(0, "member"))
}

fn strip_of(node_view: &NodeView) -> alloc::string::String {
    let cell = |cell: &StripCell| {
        let state = if cell.state == CellState::Settled { "" } else { "?" };
        alloc::format!("{}{state}", cell.text)
    };
    node_view.strip.iter().map(cell).collect::<Vec<_>>().join(" ")
}

#[test]
fn suspected_members_are_hollow_and_faulty_ones_are_not_drawn() {
    let mut cx = RecordingCx::new(0, &[]);
    let mut node = founder(&mut cx);
    assert_eq!(
        (view_of(&node).role, strip_of(&view_of(&node)).as_str()),
        (role::MEMBER, "n1 n2 n3 n4 n5")
    );
    dissemination::on_update(&mut node, NodeId(1), suspicion(2, 0, 1), &mut cx);
    node.set_opinion(NodeId(0), NodeId(4), Opinion::alive(1, 0).faulty());
    let node_view = view_of(&node);
    assert_eq!((node_view.role, strip_of(&node_view).as_str()), (role::SUSPICIOUS, "n1 n2 n3? n4"));
    let marks = [("suspects", Some(NodeId(2))), ("thinks-dead", Some(NodeId(4)))];
    assert!(node_view.marks.iter().map(|mark| (mark.id, mark.about)).eq(marks));
}

#[test]
fn in_a_large_group_only_suspected_members_are_drawn() {
    let mut cx = RecordingCx::new(0, &[("members", 200)]);
    let mut node = founder(&mut cx);
    assert_eq!(strip_of(&view_of(&node)), "");
    (2..100).for_each(|about| {
        dissemination::on_update(&mut node, NodeId(1), suspicion(about, 0, 1), &mut cx);
    });
    let node_view = view_of(&node);
    assert_eq!((node_view.strip.len(), node_view.marks.len()), (CELLS_MAX, MARKS_MAX));
    assert!(node_view.fields.len() < 20);
}

#[test]
fn members_that_were_sent_a_ping_req_are_counted() {
    let mut cx = RecordingCx::new(0, &[]);
    let mut node = founder(&mut cx);
    probe::on_period(&mut node, &mut cx);
    assert_eq!(view_of(&node).vote_count, None);
    probe::on_ping_timeout(&mut node, &mut cx);
    assert_eq!(
        view_of(&node).vote_count.map(|vote_count| (vote_count.of, vote_count.enough)),
        Some((2, 1))
    );
}

#[test]
fn a_process_that_is_alone_not_a_member_or_down_is_drawn_as_such() {
    let outside = Node::new(5, NodeId(0), Opinion::UNKNOWN);
    assert_eq!((view_of(&outside).role, view_of(&outside).badge), (role::OUTSIDE, None));
    assert_eq!(strip_of(&view_of(&outside)), "");
    let alone = Node::new(5, NodeId(0), Opinion::alive(2, 1));
    assert_eq!(
        (view_of(&alone).role, view_of(&alone).badge),
        (role::ALONE, Some(NumberBadge { number: 1 }))
    );
    let down = node_view(None, &Disk { generation: 3 }, &NodeSpec::peer(0, "member"));
    assert!(down.fields.iter().all(|field| field.stored_in == StoredIn::Disk));
}
