//! Nodes that the reader drags.

use crate::library::pictures::{STAGES, outlines};
use crate::support::random_commands::open;
use faultline_kernel::NodeId;
use faultline_picture::{Point, Rect};
use faultline_scenario::link;
use faultline_session::{Session, describe, saved};

/// A story of Raft that is told.
fn story(name: &str) -> Session {
    told(&faultline_scenario::library_scenario("raft", name).expect("it is there"))
}

fn told(scenario: &faultline_scenario::Scenario) -> Session {
    let mut session = open(scenario);
    session.tell_story();
    session
}

fn cards(session: &Session, stage: Point) -> Vec<Rect> {
    outlines(&describe::picture(session, stage)).iter().map(|(_, card, _)| *card).collect()
}

/// Drags a node as the page does, and checks that it alone has moved, and by just so much.
fn drag(session: &mut Session, stage: Point, node: NodeId, distance: Point) {
    let mut expected = cards(session, stage);
    let held = expected.remove(node.index());
    let goal = held.centre() + distance;
    let thousandths = |share: f32| (0..=1_000_u16).find(|it| f32::from(*it) + 0.5 > share * 1e3);
    let place = thousandths(goal.x / stage.x).zip(thousandths(goal.y / stage.y));
    session.place_node(node, place.map(<[u16; 2]>::from));
    let mut others = cards(session, stage);
    let dropped = others.remove(node.index());
    assert!((dropped.centre() - goal).length() < 1.0, "{node} at {dropped:?}, not {goal:?}");
    assert!((dropped.size() - held.size()).length() < 0.01, "{node} on {stage:?}");
    assert_eq!(others, expected, "{node} on {stage:?}");
}

#[test]
fn a_node_of_a_pattern_stays_where_it_is_dropped_until_it_is_put_back() {
    let node = NodeId(0);
    for (stage, view) in STAGES.into_iter().flat_map(|stage| [(stage, ""), (stage, "logs")]) {
        let mut session = story("leader-cut-off");
        session.set_view(view);
        let (home, short_link) = (cards(&session, stage), saved::fragment(session.timeline()));
        drag(&mut session, stage, node, Point::new(0.0, 40.0));
        drag(
            &mut session,
            stage,
            node,
            Point::new(if view.is_empty() { -40.0 } else { 40.0 }, 30.0),
        );
        let receiver =
            told(&link::decode(&saved::fragment(session.timeline())).expect("the link is sound"));
        assert_eq!(cards(&receiver, stage), cards(&session, stage));
        assert_eq!(receiver.timeline().home_place(node), session.timeline().home_place(node));
        session.place_node(node, session.timeline().home_place(node));
        assert_eq!(
            (cards(&session, stage), saved::fragment(session.timeline())),
            (home, short_link)
        );
    }
}

#[test]
fn the_last_node_that_gets_a_place_moves_no_other() {
    for stage in STAGES {
        let mut session = story("first-leader");
        let before = cards(&session, stage);
        let middle = before.iter().copied().reduce(Rect::joined).expect("it has nodes").centre();
        for (node, card) in (0..).map(NodeId).zip(before) {
            drag(&mut session, stage, node, (middle - card.centre()) * 0.5);
        }
    }
}
