//! Every protocol has a few views, each with a name, and former focuses lead to them.

use crate::support::library_scenarios::scenarios;
use faultline_kernel::{NodeId, Protocol, Time};
use faultline_picture::{Point, Subject};
use faultline_scenario::{Input, Scenario};
use faultline_session::picture::Figures;
use faultline_session::{Command, DisplayState, Session, describe};
use faultline_sim::Party;

use super::pictures::go_to;
use crate::support::random_commands::{apply, open};

#[test]
fn every_protocol_has_the_graph_and_up_to_five_more_views_that_are_named_for_no_node() {
    fn law<P: Protocol>() {
        let id = P::INFO.id;
        assert_eq!(P::VIEWS.first(), Some(&"graph"), "{id}");
        assert!(P::VIEWS.len() <= 6, "{id} has the views {:?}", P::VIEWS);
        let session = open(&Scenario::plain(id, 1).expect("it needs nothing else"));
        let mut named: Vec<&str> =
            describe::views(session.timeline()).into_iter().map(|(view, _)| view).collect();
        let mut declared = [&[""], &P::VIEWS[1..]].concat();
        named.sort_unstable();
        declared.sort_unstable();
        assert_eq!(named, declared, "{id}: each view needs its text `picture-focus-ID`");
        for (view, name) in describe::views(session.timeline()) {
            let mut words = view.split('-').chain(name.split(' '));
            assert!(words.all(|word| NodeId::parse(word).is_none()), "{id}: {view}, {name}");
        }
    }
    include!(concat!(env!("OUT_DIR"), "/protocols.rs"));
}

#[test]
fn no_story_of_the_library_has_a_former_focus() {
    for (id, story) in scenarios() {
        let view = if story.staging.focus() == "graph" { "" } else { story.staging.focus() };
        assert_eq!(open(&story).story().view_id(), view, "{id}");
    }
}

/// Eight nodes of `echo` in its timeline, which has lanes for four.
fn timeline_of_eight() -> Session {
    let mut scenario = Scenario::plain("echo", 1).expect("it is in the library");
    scenario.config.insert("nodes".to_owned(), 8);
    let mut session = open(&scenario);
    session.set_view("timeline");
    go_to(&mut session, Time(10_000));
    session
}

fn has_lane(session: &Session, display: &DisplayState, node: NodeId) -> bool {
    let marks =
        describe::picture_with(session, display, Figures::ALL, Point::new(900.0, 520.0)).marks;
    marks.iter().any(|mark| mark.subject == Subject::InFigure(node))
}

#[test]
#[cfg(not(feature = "selection"))]
fn a_node_that_the_reader_selects_crashes_or_cuts_off_comes_into_the_picture() {
    let mut session = timeline_of_eight();
    let mut display = DisplayState::default();
    let [selected, crashed, cut_off] = [5, 6, 7].map(NodeId);
    assert!([selected, crashed, cut_off].iter().all(|node| !has_lane(&session, &display, *node)));
    display.selected = Some(selected);
    apply(&mut session, Command::Intervene(Input::Crash { node: crashed }));
    let groups = vec![vec![Party::Node(cut_off)]];
    apply(&mut session, Command::Intervene(Input::Cut { groups }));
    assert_eq!(describe::subject(&session, &display).required, [selected, cut_off, crashed]);
    assert!([selected, crashed, cut_off].iter().all(|node| has_lane(&session, &display, *node)));
    display.selected = None;
    assert!(!has_lane(&session, &display, selected));
}

#[test]
#[cfg(not(feature = "selection"))]
fn the_subject_of_a_milestone_begins_with_the_request_that_caused_it() {
    let mut session = timeline_of_eight();
    let (asked, neighbour) = (NodeId(6), NodeId(7));
    apply(&mut session, Command::Intervene(Input::request(asked, None)));
    go_to(&mut session, Time(90_000));
    let subject = describe::subject(&session, &DisplayState::default());
    assert_eq!(subject.nodes, [asked, neighbour]);
    let event = subject.event.expect("the reply has come");
    assert_eq!(event.caused_since, Time(10_000));
    assert!(event.time > event.caused_since);
    let display = DisplayState::default();
    assert!(has_lane(&session, &display, asked) && has_lane(&session, &display, neighbour));
}

#[test]
#[cfg(not(feature = "selection"))]
fn a_subject_that_names_no_node_of_the_run_is_refused() {
    let plain = Scenario::plain("echo", 1).expect("it is in the library");
    let mut written = serde_json::to_value(plain).expect("a scenario is JSON");
    written["subject"] = serde_json::json!(["n2", "n99"]);
    let error = Scenario::from_value(&written).expect_err("there is no n99").to_string();
    assert!(error.contains("subject") && error.contains("there is no n99"), "{error}");
}
