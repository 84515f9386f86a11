//! Pictures draw who waits and who is silent, and stay true in long runs.

use super::other_runs::changed;
use crate::library::pictures::{picture_at, texts};
use faultline_kernel::NodeId;
use faultline_picture::{Picture, Subject};
use serde_json::json;

fn all_texts(picture: &Picture) -> Vec<&str> {
    texts(picture, |_| true)
}

#[test]
fn the_quorums_of_open_requests_are_areas() {
    let picture = picture_at("mutex", "quorums", 53_900);
    let said = all_texts(&picture);
    let named = ["n2’s quorum", "n4’s quorum", "n3’s quorum"].map(|it| said.contains(&it));
    assert_eq!(named, [true, true, false], "{said:?}");
}

#[test]
fn a_coordinator_among_many_lists_all_that_wait() {
    let picture = picture_at("mutex", "centralised", 90_000);
    let card = texts(&picture, |it| it == Subject::Node(NodeId(0)));
    assert!(card.contains(&"n3") && card.contains(&"n4"), "{card:?}");
}

#[test]
fn a_traitor_is_silent_only_when_the_loyal_have_reported() {
    let silences = |time_us| {
        let picture = picture_at("byzantine", "seven-generals", time_us);
        let on_links = texts(&picture, |it| matches!(it, Subject::Link(..)));
        on_links.iter().filter(|it| **it == "silent").count()
    };
    let early = silences(116_000);
    assert_eq!((early, silences(130_000)), (0, 1));
}

#[test]
fn a_member_that_doubts_itself_is_seen_to_wait_longer() {
    let crash = |node| json!({ "at_us": 300_000, "do": "crash", "node": node });
    let keys = json!({
        "seed": 1,
        "config": { "members": 4, "lifeguard": 1 },
        "subject": [],
        "inputs": [crash("n4"), crash("n3"), crash("n2")],
    });
    // n1 has pinged n2 at 1.25 s, with five times the usual period of 200 ms.
    let picture = changed("swim", "crash", &keys, 1_900_000);
    let on_lane = texts(&picture, |it| it == Subject::InFigure(NodeId(0)));
    let waited = on_lane.iter().filter_map(|text| text.strip_suffix("ms")?.trim().parse().ok());
    assert!(on_lane.contains(&"no ack") && waited.max() > Some(600_u64), "{on_lane:?}");
}

#[test]
fn a_run_with_too_many_changes_to_retrace_shows_all_copies() {
    let one = json!({ "increment": 1 });
    let count = |at: u64| json!({ "at_us": at, "do": "request", "node": "n1", "request": one });
    let keys = json!({ "inputs": (1..=70).map(|it| count(it * 1_000)).collect::<Vec<_>>() });
    let picture = changed("crdt", "separate-counts", &keys, 300_000);
    let row = texts(&picture, |it| it == Subject::InFigure(NodeId(2)));
    assert!(row.contains(&"70"), "{:?}", all_texts(&picture));
}

#[test]
fn the_messages_of_a_long_rumour_are_not_taken_for_all() {
    let has_all = |time_us| {
        let picture = changed("rumour", "never-ends", &json!({}), time_us);
        let said = all_texts(&picture);
        let is_part = said.iter().any(|it| it.starts_with("Messages of the last"));
        assert_ne!(is_part, said.contains(&"Messages that have arrived"), "{said:?}");
        !is_part
    };
    let at_first = has_all(1_000_000);
    assert_eq!((at_first, has_all(70_000_000)), (true, false));
}
