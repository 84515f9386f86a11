//! Nothing in a picture misleads by its place or colour, or takes up space and says nothing.

use crate::library::pictures::{STAGES, go_to, texts};
use crate::library::stories_in_motion::story;
use crate::support::random_commands::{apply, open};
use faultline_kernel::{NodeId, Time};
use faultline_picture::{Colour, Picture, Point, Shape, Subject};
use faultline_scenario::{Input, Scenario, library_scenario};
use faultline_session::{Command, Session, describe};
use serde_json::json;

/// The pictures of all steps.
fn steps(session: &mut Session) -> Vec<Picture> {
    let moments = session.story().view().expect("it is told").moments;
    let picture = |time| {
        go_to(session, time);
        describe::picture(session, STAGES[0])
    };
    moments.into_iter().map(picture).collect()
}

/// The colours of the boxes of these marks.
fn colours(picture: &Picture, subject: impl Fn(Subject) -> bool) -> Vec<Colour> {
    let shapes = picture.marks.iter().filter(|it| subject(it.subject)).flat_map(|it| &it.shapes);
    let of_box = |shape: &Shape| match shape {
        Shape::Box(.., paint) => [paint.fill, paint.stroke.map(|line| line.0)],
        Shape::Path(..) | Shape::Text(..) | Shape::Sign(..) => [None; 2],
    };
    shapes.flat_map(of_box).flatten().collect()
}

#[test]
fn a_table_has_its_place_before_there_is_something_in_it() {
    let mut written = json!(library_scenario("raft", "first-leader").expect("it is there"));
    written["focus"] = json!("overview");
    written["steps"][4]["point"] = json!({ "on": ["figure.n4#x=9"] });
    let mut session = open(&Scenario::from_value(&written).expect("it is sound"));
    session.tell_story();
    let has_table = |it: &Picture| it.marks.iter().any(|mark| mark.subject == Subject::Figure);
    let pictures = steps(&mut session);
    assert!(pictures.iter().all(has_table));
    assert_eq!(
        crate::library::pictures::outlines(&pictures[0]),
        crate::library::pictures::outlines(&pictures[3])
    );
}

#[test]
fn a_setting_is_a_banner_only_at_the_first_step() {
    let mut session = story("commit", "blocked");
    let (steps, is_premise) = (steps(&mut session), |it| it == Subject::Premise);
    assert!(!colours(&steps[0], is_premise).is_empty());
    assert_eq!(colours(&steps[1], is_premise), []);
    assert_eq!(texts(&steps[0], is_premise), texts(&steps[1], is_premise));
}

#[test]
fn the_label_of_a_crash_is_in_the_row_of_its_node() {
    let mut session = story("commit", "blocked");
    go_to(&mut session, Time(77_000));
    apply(&mut session, Command::Intervene(Input::Crash { node: NodeId(1) }));
    let picture = describe::picture(&session, Point::new(940.0, 560.0));
    let height = |wanted: &str| {
        let lanes = picture.marks.iter().filter(|it| matches!(it.subject, Subject::InFigure(_)));
        let found = lanes.flat_map(|mark| &mark.shapes).find_map(|shape| match shape {
            Shape::Text(rect, text, ..) if text == wanted => Some(rect.centre().y),
            _ => None,
        });
        found.expect(wanted)
    };
    let distance = |name| (height("crashed") - height(name)).abs();
    assert!(distance("Airline") < distance("Coordinator").min(distance("Hotel")));
}

#[test]
fn a_stale_read_is_not_green() {
    let mut session = story("raft", "stale-leader-answers");
    go_to(&mut session, Time(2_000_000));
    let broken =
        describe::properties(session.timeline()).into_iter().find_map(|property| property.broken);
    let broken = broken.expect("a read is stale");
    apply(&mut session, Command::Seek(broken.moment));
    session.set_view("overview");
    let picture = describe::picture(&session, STAGES[0]);
    let clients = picture.marks.iter().filter(|it| matches!(it.subject, Subject::Client(_)));
    let ink = |shape: &Shape| if let Shape::Text(.., ink) = shape { Some(*ink) } else { None };
    let inks: Vec<Colour> = clients.flat_map(|mark| &mark.shapes).filter_map(ink).collect();
    assert!(inks.contains(&Colour::Warning) && !inks.contains(&Colour::Good), "{inks:?}");
}

#[test]
fn a_member_that_suspects_another_does_not_have_the_colour_of_a_fault() {
    let mut session = story("swim", "one-way-alone");
    session.set_view("news");
    let mut suspecting = 0;
    for picture in steps(&mut session) {
        for node in (0..).map(NodeId).take(session.timeline().nodes()).map(Subject::Node) {
            if texts(&picture, |it| it == node).iter().any(|text| text.starts_with("suspects")) {
                assert!(!colours(&picture, |it| it == node).contains(&Colour::Warning));
                suspecting += 1;
            }
        }
    }
    assert!(suspecting > 0);
}
