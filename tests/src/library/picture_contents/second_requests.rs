//! A node that misses a second request must not seem to answer it with its result of the first.

use crate::library::pictures::{go_to, texts};
use crate::support::random_commands::open;
use faultline_kernel::{NodeId, Time};
use faultline_picture::{Point, Subject};
use faultline_scenario::library_scenario;
use faultline_session::describe;
use serde_json::json;

#[test]
fn a_node_that_misses_a_request_no_longer_shows_its_earlier_outcome() {
    let outcomes = [
        ("commit", "overview", "booked"),
        ("byzantine", "overview", "attack"),
        ("generals", "messengers", "attacks"),
    ];
    for (protocol, view, outcome) in outcomes {
        let mut scenario = library_scenario(protocol, "playground").expect("it is in the library");
        for input in [
            json!({ "at_us": 100_000, "do": "cut", "groups": [["n2"]] }),
            json!({ "at_us": 110_000, "do": "request", "node": "n1" }),
        ] {
            scenario.inputs.push(serde_json::from_value(input).expect("it is an input"));
        }
        let mut session = open(&scenario);
        session.set_view(view);
        let is_shown = [105_000, 250_000].map(|time| {
            go_to(&mut session, Time(time));
            let picture = describe::picture(&session, Point::new(900.0, 520.0));
            texts(&picture, |it| it == Subject::Node(NodeId(1))).concat().contains(outcome)
        });
        assert_eq!(is_shown, [true, false], "{protocol}");
    }
}
