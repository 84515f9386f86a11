//! What any picture does for a step: past messages, many messages, named clients.

use crate::library::pictures::{go_to, texts};
use crate::support::random_commands::open;
use faultline_kernel::Time;
use faultline_picture::{Picture, Point, Shape, Subject};
use faultline_scenario::{Scenario, library_scenario};
use faultline_session::describe;
use serde_json::json;

/// The usual picture of a story at a step that points at these targets.
fn pointed(protocol: &str, story: &str, time_us: u64, on: &[&str]) -> Picture {
    let scenario = library_scenario(protocol, story).expect("it is there");
    let mut written = serde_json::to_value(scenario).expect("it can be written");
    written["focus"] = json!("");
    written["steps"] = json!([{ "at_us": time_us, "text": "Look.", "point": { "on": on } }]);
    let scenario: Scenario = serde_json::from_value(written).expect("it can be read");
    let mut session = open(&scenario);
    session.tell_story();
    go_to(&mut session, Time(time_us));
    describe::picture(&session, Point::new(1_000.0, 620.0))
}

fn on_links(picture: &Picture) -> Vec<&str> {
    texts(picture, |it| matches!(it, Subject::Link(..)))
}

#[test]
fn past_messages_are_drawn_again_and_numbered_in_the_order_of_their_sending() {
    let on = ["n3>n1:Promise", "n1>n3:Prepare"];
    let picture = pointed("paxos", "adopted-value", 91_000, &on);
    assert_eq!(on_links(&picture), ["2", "Promise 1", "1", "Prepare 1"]);
}

#[test]
fn a_question_that_is_asked_again_after_an_answer_has_a_number_of_its_own() {
    let on = ["n1>n2:www", "n2>n1:Ask", "n1>n3:www"];
    let picture = pointed("dns", "where-is-it", 140_000, &on);
    let numbers = on_links(&picture).into_iter().filter(|it| it.len() == 1);
    assert_eq!(numbers.collect::<Vec<_>>(), ["1", "2", "3"]);
}

#[test]
fn a_lost_message_says_what_it_carried_and_one_that_was_never_sent_is_not_drawn() {
    let on = ["n1>n4:Accept", "n2>n3:Prepare"];
    let picture = pointed("paxos", "adopted-value", 91_000, &on);
    assert_eq!(on_links(&picture), ["lost: Accept 1: blue"]);
    assert!(picture.left_out.contains(&"→ n2>n3:Prepare".to_owned()), "{:?}", picture.left_out);
}

#[test]
fn the_words_on_one_way_account_for_all_its_messages() {
    let picture = pointed("dns", "short-numbers", 86_000, &["n5>n1"]);
    let labels = texts(&picture, |it| matches!(it, Subject::Message(name) if name.from.0 == 4));
    let number = |word: &str| word.parse::<usize>().expect("it is a number");
    let count = |label: &&str| {
        let same = label.split_once(" × ").map_or(1, |it| number(it.0));
        let more = label.strip_suffix(" more").and_then(|it| it.rsplit(' ').next());
        same + more.map_or(0, number)
    };
    assert!(labels.len() <= 3, "{labels:?}");
    assert_eq!(labels.iter().map(count).sum::<usize>(), 16, "{labels:?}");
}

#[test]
fn a_client_that_a_step_names_is_shown_long_after_its_answer() {
    let clients = |on: &[&str]| {
        let picture = pointed("dns", "short-numbers", 290_000, on);
        picture.marks.iter().filter(|it| matches!(it.subject, Subject::Client(_))).count()
    };
    let without = clients(&["n1"]);
    assert_eq!((without, clients(&["c1"])), (0, 1));
}

#[test]
fn a_sparse_picture_is_magnified_to_fill_its_stage() {
    let picture = pointed("byzantine", "commander-lies", 0, &["n1"]);
    let shapes = picture.marks.iter().flat_map(|mark| &mark.shapes);
    let sizes = shapes.filter_map(|shape| match shape {
        Shape::Text(_, _, font, _) => Some(font.size),
        _ => None,
    });
    assert!(sizes.reduce(f32::min).is_some_and(|smallest| smallest >= 14.0));
    assert_eq!(picture.size, Point::new(1_000.0, 620.0));
}

#[test]
fn quiet_clients_are_shown_only_at_a_step_that_points_at_them() {
    let has_client = |on: &[&str]| {
        let picture = pointed("supervision", "let-it-crash", 269_000, on);
        picture.marks.iter().any(|it| matches!(it.subject, Subject::Client(_)))
    };
    let without = has_client(&["n5"]);
    assert_eq!((without, has_client(&["n5", "client"])), (false, true));
}

#[test]
fn a_picture_says_what_sets_its_run_apart_from_the_usual_one() {
    let cases = [
        ("locks", "without-tokens", 100_000, "ignores tokens"),
        ("blockchain", "gap", 1_530_000, "ignores block 7"),
    ];
    for (protocol, story, time_us, text) in cases {
        let picture = pointed(protocol, story, time_us, &["n1"]);
        assert!(texts(&picture, |_| true).contains(&text), "{protocol}/{story}");
    }
}

#[test]
fn below_a_table_one_line_has_the_crashed_nodes_that_have_no_row() {
    let scenario = library_scenario("balancer", "two-choices").expect("it is there");
    let mut written = serde_json::to_value(scenario).expect("it can be written");
    let crash = |node| json!({ "at_us": 1_000, "do": "crash", "node": node });
    written["inputs"] = json!([crash("n1"), crash("n2")]);
    written["steps"] = json!([{ "at_us": 2_000, "text": "Look.", "point": { "on": ["figure"] } }]);
    let scenario: Scenario = serde_json::from_value(written).expect("it can be read");
    let mut session = open(&scenario);
    session.tell_story();
    go_to(&mut session, scenario.steps.last().expect("it has steps").at_us);
    let picture = describe::picture(&session, Point::new(1_000.0, 620.0));
    assert_eq!(texts(&picture, |it| matches!(it, Subject::Node(_))), [""; 0]);
    let all = texts(&picture, |_| true);
    let line = all.iter().find(|it| it.starts_with("Crashed: ")).expect("it is there");
    assert!(line.contains("alancer"), "{line}");
}
