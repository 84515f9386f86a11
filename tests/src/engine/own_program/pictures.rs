//! A program has the same graph and sequence diagram as a protocol.

use super::{PARTITION, apply, host, open, played, scenario};
use faultline_explain::why;
use faultline_kernel::{NodeId, Time};
use faultline_picture::partition::heal_buttons;
use faultline_picture::{Picture, Point, Rect, Shape, Subject};
use faultline_session::{Command, DisplayState, describe};

const STAGE: Point = Point::new(940.0, 563.0);

fn texts(picture: &Picture) -> Vec<&str> {
    let shapes = picture.marks.iter().flat_map(|mark| &mark.shapes);
    shapes
        .filter_map(|shape| match shape {
            Shape::Text(_, text, ..) => Some(text.as_str()),
            _ => None,
        })
        .collect()
}

#[test]
fn the_graph_keeps_clients_and_services_on_the_stage_in_a_partition() {
    host();
    let mut session = open(scenario("lin-kv", "proxy 'lin-kv'", PARTITION));
    apply(&mut session, Command::RunTo(Time(1_500_000)));
    let (picture, stage) = (describe::picture(&session, STAGE), Rect::at(Point::default(), STAGE));
    assert!(!heal_buttons(&picture).is_empty(), "only the graph has that button");
    for (node, name) in (0..).map(NodeId).zip(describe::node_names(session.timeline())) {
        let mark = picture.marks.iter().find(|mark| mark.subject == Subject::Node(node));
        let is_name = |shape: &Shape| match shape {
            Shape::Text(rect, text, ..) => *text == name && stage.encloses(*rect),
            _ => false,
        };
        assert!(mark.expect("it is drawn").shapes.iter().any(is_name), "{name}");
    }
}

#[test]
fn a_story_that_points_has_the_cards_unless_it_asks_for_the_graph() {
    host();
    let steps = "steps = [{ at = '1s', text = 'Look.', point = { on = ['n0'] } }]";
    for (focus, view) in [("", "cards"), ("focus = 'graph'", "")] {
        let mut session = open(scenario("broadcast", "gossip", &format!("{focus}\n{steps}")));
        apply(&mut session, Command::RunTo(Time(1_000_000)));
        assert_eq!(
            (session.story().view_id(), describe::view_warning(session.timeline())),
            (view, None)
        );
        assert_eq!(describe::target_warnings(&session, STAGE), [""; 0]);
    }
}

#[test]
fn the_sequence_diagram_of_a_verdict_has_the_lost_message_and_the_wrong_reply() {
    host();
    let (session, report) = played(scenario("broadcast", "once", PARTITION));
    let violation =
        describe::properties(session.timeline()).remove(1).broken.expect("the replies are wrong");
    let diagram = why::sequence_diagram(
        &session,
        &why::explanation_of(&session, &DisplayState::default(), Some(violation.event)),
        STAGE,
    );
    let finding = &report.findings[0];
    let (loss, _) = finding.missed.expect("a partition was in the way");
    assert!(diagram.events.contains(&loss) && diagram.events.contains(&finding.event));
    let labels = texts(&diagram.picture).join(" ");
    assert!(labels.contains("gossip [") && labels.contains("read_ok ["), "{labels}");
}
