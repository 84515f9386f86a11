//! The graphs of protocols among peers show what a fault has led to.

use crate::library::pictures::{STAGES, go_to, texts};
use crate::support::random_commands::{apply, open};
use faultline_kernel::{NodeId, Time};
use faultline_picture::{Colour, Shape, Subject};
use faultline_scenario::{Input, library_scenario};
use faultline_session::{Command, Session, describe};
use serde_json::json;

const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);

/// A playground, some time after these inputs were made in a quiet moment.
fn after(protocol: &str, view: &str, inputs: Vec<Input>, wait_ms: u64) -> Session {
    let mut session = open(&library_scenario(protocol, "playground").expect("it has one"));
    session.set_view(view);
    go_to(&mut session, Time(1_100_000));
    for input in inputs {
        apply(&mut session, Command::Intervene(input));
    }
    go_to(&mut session, Time((1_100 + wait_ms) * 1_000));
    session
}

fn isolate(node: NodeId) -> Input {
    Input::cut(&[vec![node]])
}

#[test]
fn a_node_says_what_a_partition_has_done_to_it() {
    let cases = [
        ("antientropy", Some((N1, json!({ "delete": "a" }))), N2, "key a blue"),
        ("swim", None, N1, "faulty n2"),
        ("detector", None, N1, "suspects n2"),
        ("crdt", Some((N2, json!({ "discard": "milk" }))), N2, "tombstone milk"),
        ("clocks", Some((N2, json!({ "post": "8 pm" }))), N2, "“8 pm”"),
        ("multicast", Some((N2, json!({ "deposit": 5 }))), N2, "no number +5"),
        ("globalsnapshot", Some((N1, json!({ "count": "all" }))), NodeId(2), "no marker n2"),
        ("mutex", None, N1, "granted to n2"),
        ("partitioning", Some((N1, json!({ "read": 5 }))), N1, "open reads 1"),
    ];
    for (protocol, request, node, expected) in cases {
        let mut inputs = vec![isolate(N2)];
        inputs.extend(request.map(|(node, request)| Input::request(node, Some(request))));
        let picture = describe::picture(&after(protocol, "", inputs, 1_200), STAGES[0]);
        let shown = texts(&picture, |subject| subject == Subject::Node(node)).join(" ");
        assert!(shown.contains(expected), "{protocol}: {shown}");
    }
}

#[test]
fn each_side_counts_the_nodes_that_a_broadcast_has_reached() {
    let inputs = vec![isolate(N2), Input::request(N2, None)];
    let picture = describe::picture(&after("broadcast", "", inputs, 500), STAGES[0]);
    let shown = texts(&picture, |_| true).join(" ");
    assert!(shown.contains("0 of 7 have the message") && shown.contains("1 of 1"), "{shown}");
}

#[test]
fn a_repaired_ring_names_the_node_that_it_skips() {
    let picture =
        describe::picture(&after("dht", "", vec![Input::Crash { node: N2 }], 600), STAGES[0]);
    assert!(texts(&picture, |_| true).contains(&"skips n2"));
}

#[test]
fn a_successor_on_the_ring_has_the_colour_of_faults_only_if_it_is_down() {
    let colours = |input, wait_ms| -> Vec<Colour> {
        let picture = describe::picture(&after("dht", "ring", vec![input], wait_ms), STAGES[0]);
        let shapes: Vec<&Shape> = picture.marks.iter().flat_map(|mark| &mark.shapes).collect();
        let plate = |pair: &[&Shape]| match pair {
            [Shape::Box(_, _, paint), Shape::Text(_, text, ..)] if text == "successor" => {
                paint.stroke.map(|(colour, _)| colour).or(paint.fill)
            }
            _ => None,
        };
        shapes.windows(2).filter_map(plate).collect()
    };
    assert_eq!(colours(Input::Crash { node: N2 }, 1), [Colour::Warning]);
    let repaired = colours(isolate(N2), 1_500);
    assert!(!repaired.is_empty() && !repaired.contains(&Colour::Warning), "{repaired:?}");
}

#[test]
fn the_table_of_a_replicated_set_names_its_tags_in_words() {
    for view in ["", "parts"] {
        let picture = describe::picture(&after("crdt", view, Vec::new(), 0), STAGES[0]);
        let table = texts(&picture, |_| true).join(" ");
        assert!(table.contains("n1’s tag 1") && !table.contains("n1:1"), "{table}");
    }
}
