//! In the playground of gossip, the reader says when and where a rumour starts.

use crate::library::pictures::{go_to, outlines, pointing, texts};
use crate::support::random_commands::open;
use faultline_explain::playground::{self, Follower, buttons_at, fresh_start, with_size};
use faultline_kernel::{NodeId, Time};
use faultline_picture::{Point, Rect, Shape, Subject};
use faultline_scenario::catalogue::protocol_catalogue::start_scene;
use faultline_scenario::{Input, Scenario, library_scenario};
use faultline_session::picture::Figures;
use faultline_session::{Command, DisplayState, Session, describe, saved};
use faultline_sim::Condition;
use faultline_teaching::course::Progress;

const SOURCE: NodeId = NodeId(7);

fn start() -> Scenario {
    library_scenario("rumour", start_scene("rumour")).expect("it is in the library")
}

fn act(session: &mut Session, inputs: Vec<Input>) {
    session.apply(Command::InterveneAll(inputs)).expect("they are possible");
}

fn spreaders(session: &Session) -> Vec<NodeId> {
    let nodes = describe::scene(session.timeline()).nodes.into_iter();
    nodes.filter(|node| node.role.id == "infective").map(|node| node.id).collect()
}

fn told() -> Session {
    let mut session = open(&start());
    go_to(&mut session, Time(100_000));
    assert_eq!(spreaders(&session), []);
    let tell = buttons_at(&session, SOURCE).remove(0);
    act(&mut session, vec![tell.input]);
    assert_eq!((spreaders(&session), tell.starts_afresh), (vec![SOURCE], false));
    session
}

#[test]
fn any_node_can_be_the_source_whose_crash_earns_the_goal() {
    let mut session = told();
    go_to(&mut session, Time(300_000));
    act(&mut session, vec![Input::Crash { node: SOURCE }]);
    go_to(&mut session, Time(2_000_000));
    assert!(Progress::default().note_goal(&session, None, "lose-origin"));
}

#[test]
fn a_new_rumour_starts_at_the_same_source_and_meets_the_same_faults() {
    let (mut session, side) = (told(), Vec::from_iter((0..15).map(NodeId)));
    go_to(&mut session, Time(2_000_000));
    let cut = Input::cut(std::slice::from_ref(&side));
    act(&mut session, vec![cut, Input::Crash { node: NodeId(2) }]);
    let tell = playground::narration_of(&session, None).expect("it is told").buttons.remove(0);
    assert!(tell.starts_afresh);
    let (scenario, faults) = fresh_start(&session);
    let mut again = open(&scenario);
    act(&mut again, [faults, vec![tell.input]].concat());
    assert_eq!(
        (spreaders(&again), &describe::scene(again.timeline()).sides[0]),
        (vec![SOURCE], &side)
    );
    assert_eq!(describe::scene(again.timeline()).nodes[2].condition, Condition::Down);
}

#[test]
fn on_a_phone_a_label_touches_its_node_or_has_a_line_to_it() {
    for node in [8, 15, 20, 29].map(NodeId) {
        let mut session = open(&start());
        for (time, input) in
            [(100_000, Input::request(node, None)), (101_000, Input::Crash { node })]
        {
            go_to(&mut session, Time(time));
            act(&mut session, vec![input]);
            let picture = describe::picture_with(
                &session,
                &pointing(&session),
                Figures::ALL,
                Point::new(390.0, 400.0),
            );
            let outline = outlines(&picture).iter().find(|it| it.0 == node).expect("it is drawn").1;
            let subjects = [Subject::Pointer, Subject::Node(node)];
            let marks = picture.marks.iter().filter(|mark| subjects.contains(&mark.subject));
            let shapes = Vec::from_iter(marks.flat_map(|mark| &mark.shapes));
            let labels = Vec::from_iter(shapes.iter().filter_map(|shape| match shape {
                Shape::Text(rect, ..) if rect.gap_to(outline) > 0.0 => Some(rect.grown(24.0)),
                _ => None,
            }));
            let has = |rect: Rect, point: Point| rect.nearest_to(point) == point;
            let joins = |label: Rect, shape: &Shape| {
                let Shape::Path(line, _) = shape else { return false };
                has(label, line[0]) && has(outline.grown(8.0), line[line.len() - 1])
            };
            assert!(!labels.is_empty(), "{node} at {time}");
            for label in labels {
                let is_joined = shapes.iter().any(|shape| joins(label, shape));
                assert!(is_joined || label.gap_to(outline) < 0.0, "{node} at {time}: {label:?}");
            }
        }
    }
}

#[test]
fn a_swarm_does_not_wait_for_a_button_that_it_lacks() {
    for scenario in [start(), saved::scenario(told().timeline())] {
        let inputs = with_size(&scenario, 10_000).expect("it is allowed").inputs;
        assert!(matches!(&inputs[..], [only] if matches!(only.input, Input::Request { .. })));
    }
}

#[test]
fn the_axis_of_the_chart_goes_on_to_the_end_of_the_earlier_curve() {
    let numbers = |session: &Session, display: &DisplayState| -> Vec<u32> {
        let picture =
            describe::picture_with(session, display, Figures::ALL, Point::new(900.0, 520.0));
        let all = texts(&picture, |it| it == Subject::Figure);
        all.iter().filter_map(|text| text.parse().ok()).collect()
    };
    let (mut earlier, mut next, mut follower) = (told(), told(), Follower::default());
    let (mut before, mut after) = (DisplayState::default(), DisplayState::default());
    go_to(&mut earlier, Time(2_000_000));
    follower.follow(&mut earlier, &mut before);
    follower.keep_chart(&earlier, "Before".to_owned());
    follower.follow(&mut next, &mut after);
    // The last column is labelled first, with its count and then its round.
    assert!(numbers(&next, &after).contains(&numbers(&earlier, &before)[1]));
}
