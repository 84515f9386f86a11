//! The pictures of keys, trees and batches.

use super::other_runs::changed;
use crate::library::pictures::{outlines, picture_at, texts};
use crate::support::library_scenarios::without_steps;
use crate::support::random_commands::{apply, open};
use faultline_kernel::{NodeId, Time};
use faultline_picture::{Picture, Point, Rect, Shape, Subject};
use faultline_session::picture::Figures;
use faultline_session::{Command, DisplayState, describe};
use std::collections::BTreeSet;

fn in_figure(picture: &Picture) -> Vec<&str> {
    texts(picture, |it| matches!(it, Subject::Figure | Subject::InFigure(_)))
}

/// The centre of each place where this text stands, outside the nodes.
fn places(picture: &Picture, text: &str) -> Vec<Point> {
    let marks = picture.marks.iter().filter(|mark| !matches!(mark.subject, Subject::Node(_)));
    let place = |shape: &Shape| match shape {
        Shape::Text(rect, drawn, ..) if drawn == text => Some(rect.centre()),
        _ => None,
    };
    marks.flat_map(|mark| &mark.shapes).filter_map(place).collect()
}

fn on_link(picture: &Picture, from: u32, to: u32) -> Vec<&str> {
    texts(picture, |it| it == Subject::Link(NodeId(from - 1), NodeId(to - 1)))
}

#[test]
fn a_ring_has_every_key_and_shows_the_few_that_moved() {
    let picture = picture_at("partitioning", "ring", 200_000);
    // The bars beside the ring have numbers too.
    let ring =
        outlines(&picture).iter().skip(1).map(|it| it.1.left).fold(f32::MAX, f32::min) - 40.0;
    let on_ring =
        |key: u32| places(&picture, &key.to_string()).iter().filter(|it| it.x > ring).count();
    assert!((1..=20).all(|key| on_ring(key) == 1));
    assert!(in_figure(&picture).contains(&"4 of 20 keys moved"));
    assert_eq!(on_link(&picture, 2, 6), ["4 keys"]);
    assert_eq!(texts(&picture, |it| it == Subject::Node(NodeId(5))), ["Server E"]);
    assert!(in_figure(&picture).contains(&"E +4"));
}

#[test]
fn the_hops_of_a_lookup_are_numbered_and_those_without_an_answer_lead_nowhere() {
    let picture = picture_at("dht", "half-crash", 402_000);
    let hops = [(1, 6), (6, 8), (8, 11), (11, 15)];
    let numbers = hops.map(|(from, to)| on_link(&picture, from, to).concat());
    assert_eq!(numbers, ["2", "5", "7", "8"]);
    let said =
        |node: u32| texts(&picture, |it| it == Subject::Node(NodeId(node - 1)))[1..].concat();
    assert_eq!(
        [9, 14, 10, 12, 13].map(said),
        ["1: silent", "3: silent", "4: silent", "6: silent", ""]
    );
    assert!(in_figure(&picture).contains(&"Answer: n16 owns “puzzle”"));
}

#[test]
fn a_key_that_has_moved_is_in_the_bin_of_its_old_server_and_below_that_in_the_new_one() {
    let picture = picture_at("partitioning", "modulo", 200_000);
    let server = |key: Point| {
        let is_above = |name: &&str| (places(&picture, name)[0].x - key.x).abs() < 60.0;
        ["Server A", "Server B", "Server C", "Server D", "Server E"].into_iter().find(is_above)
    };
    let [now, before] = places(&picture, "17")[..] else { panic!("it is there twice") };
    assert!(before.y < now.y);
    assert_eq!([before, now].map(server), [Some("Server B"), Some("Server C")]);
}

#[test]
fn a_handover_is_that_of_a_removed_server_too() {
    let removal = serde_json::json!({
        "at_us": 100_000, "do": "request", "node": "n1", "request": { "remove": "n5" },
    });
    let keys = serde_json::json!({ "config": { "rule": 1 }, "inputs": [removal] });
    let picture = changed("partitioning", "copies-kept", &keys, 200_000);
    let card = |node| texts(&picture, |it| it == Subject::Node(NodeId(node)));
    assert!(card(4).contains(&"old owner") && card(5).contains(&"new owner"));
}

#[test]
fn the_sides_of_any_partition_get_a_circle_each() {
    let groups = [["n1", "n2", "n3", "n4"], ["n5", "n6", "n7", "n8"]];
    let cut = serde_json::json!({ "at_us": 50_000, "do": "cut", "groups": groups });
    let keys = serde_json::json!({ "inputs": [cut], "subject": [] });
    let picture = changed("dht", "two-rings", &keys, 2_450_000);
    let is_left = |(node, outline, _): (NodeId, Rect, f32)| {
        (outline.centre().x < picture.size.x / 2.0).then_some(node.0)
    };
    let left: BTreeSet<u32> = outlines(&picture).into_iter().filter_map(is_left).collect();
    assert_eq!(left, BTreeSet::from([0, 1, 2, 3]));
}

#[test]
fn a_fork_is_two_blocks_above_each_other_with_their_miners() {
    let picture = picture_at("blockchain", "two-at-once", 185_000);
    let [upper, lower] = places(&picture, "Block 3")[..] else { panic!("there are two") };
    assert!((upper.x - lower.x).abs() < 1.0 && places(&picture, "Block 2")[0].x < upper.x);
    let is_at_lower = |miner| places(&picture, miner)[0].y > lower.y;
    assert_eq!(
        ["Ada", "Bo", "Cem", "Dee", "Eli"].map(is_at_lower),
        [false, true, true, true, false]
    );
}

#[test]
fn two_merkle_trees_differ_only_on_the_way_to_the_key_that_was_written() {
    let picture = picture_at("antientropy", "by-digests", 1_050_000);
    let all = in_figure(&picture);
    let digests = |keys: &str| -> Vec<&str> {
        all.windows(2).filter(|pair| pair[1] == keys).map(|pair| pair[0]).collect()
    };
    let differs = |keys| matches!(digests(keys)[..], [one, other] if one != other);
    assert_eq!(["a–p", "k32–k47", "k36–k39", "k40–k43"].map(differs), [false, true, false, true]);
}

#[test]
fn the_counts_of_a_crashed_worker_are_missing_from_the_sums() {
    let keys = serde_json::json!({ "focus": "data" });
    let picture = changed("mapreduce", "lost-output", &keys, 250_000);
    let count = |text| places(&picture, text).len();
    assert_eq!(["lost with Worker C", "still listed as done", "wood 4"].map(count), [2, 2, 0]);
    let one_word = picture_at("mapreduce", "lost-output", 351_000);
    assert_eq!(places(&one_word, "1 + ? + 1 + 1").len(), 1);
}

#[test]
fn an_actor_shows_its_mailbox_and_what_it_has_counted() {
    let turns = picture_at("supervision", "mailbox", 225_000);
    let count = |text| places(&turns, text).len();
    assert_eq!(["0 → 1", "1 → 2", "2 → 3", "3 → 4"].map(count), [1, 1, 1, 0]);
    assert_eq!(["Counter: 2", "2 orders wait", "answered", "waits"].map(count), [1, 1, 2, 3]);
    let keys = serde_json::json!({ "focus": "overview" });
    let picture = changed("supervision", "mailbox", &keys, 225_000);
    let worker = texts(&picture, |it| it == Subject::Node(NodeId(2))).join(" ");
    assert!(worker.contains("does order 3 mailbox #3 #4 #5 orders done 2"), "{worker}");
}

#[test]
fn the_tables_of_ring_and_tree_say_who_owns_a_key_and_which_block_follows_which() {
    let rows = [
        ("partitioning", "ring", "17|", "|Server E"),
        ("partitioning", "modulo", "Server E||4, 9, 14, 19, ", "4 as its share|"),
        ("blockchain", "two-at-once", "Block 3, by Cem|Block 2, by Eli|", "|Bo, Cem, Dee"),
    ];
    for (protocol, story, start, end) in rows {
        let scenario = faultline_scenario::library_scenario(protocol, story).expect("it is there");
        let mut session = open(&without_steps(scenario));
        apply(&mut session, Command::RunTo(Time(200_000)));
        let table: Vec<String> =
            describe::figure_table(&session, &DisplayState::default(), Figures::ALL)
                .iter()
                .map(|row| row.join("|"))
                .collect();
        assert!(table.iter().any(|row| row.starts_with(start) && row.ends_with(end)), "{table:?}");
    }
}
