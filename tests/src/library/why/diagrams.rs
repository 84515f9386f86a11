//! A sequence diagram is complete and can be read.

use super::{Played, about, with_pseudocode};
use crate::parallel::{for_each_on_all_cores, on_all_cores};
use crate::support::iterations::IS_FULL;
use faultline_explain::why::{self, SequenceDiagram};
use faultline_kernel::illustration::PastRequest;
use faultline_kernel::{ExchangeRole, NodeId, Time, Value};
use faultline_picture::{Explanation, Picture, Point, Rect, Shape, Subject};
use faultline_scenario::{Scenario, protocols};
use faultline_sim::EventKind;
use std::collections::BTreeSet;

/// The space of the diagram on a desktop, in a frame and on the smallest phone.
const SIZES: [Point; 3] =
    [Point::new(540.0, 280.0), Point::new(380.0, 180.0), Point::new(290.0, 240.0)];

fn texts(picture: &Picture) -> Vec<&str> {
    let shapes = picture.marks.iter().flat_map(|mark| &mark.shapes);
    shapes
        .filter_map(|it| if let Shape::Text(_, text, ..) = it { Some(&**text) } else { None })
        .collect()
}

/// Checks that each text is within the picture, and that nothing is painted over it.
fn check_texts(picture: &Picture, case: &str) {
    let shapes: Vec<&Shape> = picture.marks.iter().flat_map(|mark| &mark.shapes).collect();
    for (index, shape) in shapes.iter().enumerate() {
        let Shape::Text(rect, text, font, _) = shape else { continue };
        let inner = rect.grown(-0.5);
        assert!(font.size >= 12.0, "{case}: {text} is too small");
        assert!(Rect::at(Point::default(), picture.size).encloses(inner), "{case}: {text} is cut");
        let cover = shapes[index + 1..].iter().find(|later| match later {
            Shape::Text(other, ..) | Shape::Box(other, ..) | Shape::Sign(other, ..) => {
                other.gap_to(inner) < 0.0
            }
            Shape::Path(points, _) => points.windows(2).any(|it| inner.is_crossed(it[0], it[1])),
        });
        assert_eq!(cover, None, "{case}: {text} is covered");
    }
}

/// Checks that what the diagram reports has marks, and that no broadcast is drawn in part.
fn check_messages(played: &Played, diagram: &SequenceDiagram, case: &str) {
    let is_arrow = |shapes: &[Shape]| matches!(shapes.first(), Some(Shape::Path(..)));
    let marks = diagram.picture.marks.iter().filter(|mark| is_arrow(&mark.shapes));
    let mut arrows: Vec<Subject> = marks.map(|mark| mark.subject).collect();
    for (from, to, kind) in &diagram.messages {
        assert!(diagram.lanes.contains(from) && diagram.lanes.contains(to), "{case}: no lane");
        let arrow = arrows.iter().position(|subject| *subject == Subject::Link(*from, *to));
        arrows.swap_remove(arrow.unwrap_or_else(|| panic!("{case}: {kind} has no arrow")));
    }
    let log = played.run.log();
    let broadcast = |event: u32| {
        let record = log.get(event).filter(|record| record.kind() == EventKind::Send)?;
        let kind = played.run.about().messages[usize::from(record.subkind())];
        (kind.exchange_role == ExchangeRole::Request).then_some((record.cause, kind.id))
    };
    for &send in diagram.events.iter().filter(|event| broadcast(**event).is_some()) {
        let step = log.step_begin(send)..log.step_end(send);
        let mut copies = step.filter(|event| broadcast(*event) == broadcast(send));
        assert!(copies.all(|copy| diagram.events.contains(&copy)), "{case}: a copy is missing");
    }
}

/// Checks the diagram of every `step`th kind of event in a run.
fn check(played: &Played, sizes: &[Point], step: usize, name: &str) {
    for event in played.sample().into_iter().step_by(step) {
        for size in sizes {
            let case = format!("{name}, event {event}, {} px", size.x);
            let diagram = why::sequence_diagram(&played.session, &about(event), *size);
            assert!(diagram.events.contains(&event), "{case}: the event is missing");
            assert_eq!(diagram.picture.size.x, size.x, "{case}");
            let marks = &diagram.picture.marks;
            let has_dot = marks.iter().any(|mark| mark.subject == Subject::Pointer);
            assert!(has_dot || played.note(event).is_none(), "{case}: the note has no dot");
            check_texts(&diagram.picture, &case);
            check_messages(played, &diagram, &case);
        }
    }
}

#[test]
fn events_of_random_runs_are_drawn_readably_at_three_widths() {
    for protocol in with_pseudocode() {
        let is_central = ["raft", "paxos", "rumour"].contains(&protocol);
        on_all_cores(if is_central && IS_FULL { 3 } else { 1 }, |seed| {
            check(&Played::random(protocol, seed), &SIZES, 1, &format!("{protocol}, seed {seed}"));
        });
    }
}

#[test]
fn every_protocol_has_diagrams_that_fit_a_phone() {
    let ids: Vec<&str> = protocols().map(|(about, _)| about.id).collect();
    for_each_on_all_cores(&ids, |id| check(&Played::random(id, 7), &SIZES[2..], 3, id));
}

/// How many nodes have a reply of these kinds in the diagram that arrived before a decision.
fn repliers(played: &Played, decision: u32, kinds: &[&str]) -> u64 {
    let log = played.run.log();
    let diagram = why::sequence_diagram(&played.session, &about(decision), SIZES[0]);
    let earlier = diagram.events.iter().filter(|event| **event < decision);
    let replies = earlier.filter_map(|event| log.get(*event)).filter(|record| {
        record.kind() == EventKind::Deliver
            && log.get(decision).is_some_and(|decision| decision.node == record.node)
            && kinds.contains(&played.run.about().messages[usize::from(record.subkind())].id)
    });
    replies.map(|record| record.other).collect::<BTreeSet<_>>().len() as u64
}

#[test]
fn a_decision_is_drawn_with_every_reply_that_it_counted() {
    // The note, its argument with the size of the quorum, the replies, and the node's own vote.
    let decisions = [
        ("raft", "leads", 1, "vote", 1),
        ("paxos", "proposes", 2, "promise", 0),
        ("paxos", "learns", 2, "accepted", 0),
    ];
    for (protocol, id, argument, reply, own) in decisions {
        let counts = on_all_cores(12, |seed| {
            let played = Played::random(protocol, seed);
            for event in played.notes(id) {
                let note = played.run.log().get(event).and_then(|it| played.run.log().note(it));
                let Some(Value::Number(quorum)) = note.map(|note| note.args[argument]) else {
                    panic!("{id} has no count");
                };
                let drawn = repliers(&played, event, &[reply]) + own;
                assert!(drawn >= quorum, "{id}, seed {seed}, event {event}: {drawn} of {quorum}");
            }
            played.notes(id).len()
        });
        assert!(counts.iter().sum::<usize>() >= 6, "too few runs have the note {id}");
    }
}

#[test]
fn a_commit_is_drawn_with_a_majority_even_if_its_replies_answer_different_messages() {
    let counts = on_all_cores(6, |seed| {
        let scenario = faultline_analysis::chaos::chaos(&super::start("raft"), seed, super::END);
        let played = Played::until(scenario.expect("Raft has random faults"), super::END);
        for event in played.notes("commits") {
            let drawn = repliers(&played, event, &["append-accepted"]);
            assert!(drawn >= 2, "seed {seed}, event {event}: {drawn} of 4 followers");
        }
        played.notes("commits").len()
    });
    assert!(counts.iter().sum::<usize>() >= 6, "{counts:?}");
}

fn labels(diagram: &SequenceDiagram) -> String {
    texts(&diagram.picture).join(" ")
}

#[test]
fn an_adopted_value_is_traced_to_the_accept_that_brought_it() {
    let played = Played::story("paxos", "adopted-value");
    let diagram =
        why::sequence_diagram(&played.session, &about(played.notes("adopts")[0]), SIZES[0]);
    let labels = labels(&diagram);
    for label in ["Accept 1: blue", "Prepare 2", "reports 1: blue", "adopts blue"] {
        assert_eq!(labels.matches(label).count(), 1, "{label} in {labels}");
    }
}

#[test]
fn a_deleted_entry_is_traced_to_its_write_behind_the_partition() {
    let played = Played::story("raft", "leader-cut-off");
    let deletions = played.notes("overwrites");
    assert_eq!(deletions.len(), 2);
    for event in deletions {
        let diagram = why::sequence_diagram(&played.session, &about(event), SIZES[0]);
        let labels = labels(&diagram);
        for label in ["Client: write y=2", "partition", "deletes entry"] {
            assert!(labels.contains(label), "{label} in {labels}");
        }
        assert!(diagram.lanes[..2].iter().all(|node| node.index() < 2), "{:?}", diagram.lanes);
    }
}

#[test]
fn a_waiting_request_shows_the_messages_that_were_blocked() {
    let played = Played::story("raft", "leader-cut-off");
    let log = played.run.log();
    let asked = log.iter_from(0).filter(|record| record.kind() == EventKind::Request).nth(1);
    let (record, note) = asked.and_then(|it| Some((it, log.note(it)?))).expect("y = 2 is written");
    let [_, arguments @ ..] = note.args;
    let mut explanation = Explanation::default();
    explanation.request = Some(PastRequest::new(record.time, NodeId(0), note.kind, arguments));
    let diagram = why::sequence_diagram(&played.session, &explanation, SIZES[0]);
    let records = diagram.events.iter().filter_map(|event| log.get(*event));
    let missed = records.filter(|it| it.kind() == EventKind::Lost).map(|it| it.other);
    assert_eq!(BTreeSet::from_iter(missed), BTreeSet::from([2, 3, 4]));
    assert!(diagram.messages.contains(&(NodeId(1), NodeId(0), "append-accepted")));
    assert!(labels(&diagram).contains("write y=2 (no answer)"), "{}", labels(&diagram));
}

#[test]
fn lanes_that_nothing_reaches_take_little_space() {
    let mut scenario = Scenario::plain("raft", 1).expect("the protocol exists");
    let inputs = serde_json::json!([{ "at_us": 10_000, "do": "heal" }]);
    scenario.inputs = serde_json::from_value(inputs).expect("these are inputs");
    let played = Played::until(scenario, Time(20_000));
    let is_input = |event: &u32| {
        let kind = played.run.log().get(*event).map(|record| record.kind());
        matches!(kind, Some(EventKind::Input | EventKind::NoEffect))
    };
    let heal = (0..played.run.log().len()).find(is_input).expect("it is logged");
    let diagram = why::sequence_diagram(&played.session, &about(heal), SIZES[0]);
    assert_eq!(diagram.lanes.len(), 5);
    assert!(diagram.picture.size.y < 170.0, "{:?}", diagram.picture.size);
}

#[test]
fn an_event_that_does_not_exist_has_an_empty_diagram() {
    let session = Played::story("paxos", "adopted-value").session;
    assert_eq!(
        why::sequence_diagram(&session, &about(u32::MAX), SIZES[0]),
        SequenceDiagram::default()
    );
}

#[test]
fn a_pause_ends_when_damage_restarts_the_node() {
    let mut scenario = Scenario::plain("raft", 1).expect("the protocol exists");
    let inputs = serde_json::json!([
        { "at_us": 10_000, "do": "pause", "node": "n1" },
        { "at_us": 20_000, "do": "damage", "node": "n1", "field": "current-term", "value": "0" },
    ]);
    scenario.inputs = serde_json::from_value(inputs).expect("these are inputs");
    let played = Played::until(scenario, Time(1_000_000));
    let events_at_n1 = |kind| {
        let all = (0..played.session.timeline().event_count()).zip(played.run.log().iter_from(0));
        let own = all.filter(|(_, it)| it.kind() == kind && it.node_id() == Some(NodeId(0)));
        own.map(|(event, _)| event).collect::<Vec<u32>>()
    };
    let pause = events_at_n1(EventKind::Input)[0];
    let later = *events_at_n1(EventKind::Note).last().expect("it takes part in the election");
    let diagram = why::sequence_diagram(&played.session, &about(later), SIZES[0]);
    assert!(diagram.lanes.contains(&NodeId(0)));
    assert!(!diagram.events.contains(&pause), "the pause was over before the election");
}
