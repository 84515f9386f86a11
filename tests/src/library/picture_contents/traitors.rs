//! The pictures of generals, of replicas that lie, of chains of blocks, and of anti-entropy.

use crate::library::pictures::{go_to, picture_at, texts};
use crate::support::random_commands::open;
use faultline_kernel::{NodeId, Time};
use faultline_picture::{Picture, Point, Shape, Subject};
use faultline_scenario::{Scenario, library_scenario};
use faultline_session::describe;
use serde_json::json;

fn card(picture: &Picture, number: u32) -> Vec<&str> {
    texts(picture, |it| it == Subject::Node(NodeId(number - 1)))
}

/// The texts in the row or on the lane of a node.
fn row(picture: &Picture, number: u32) -> Vec<&str> {
    texts(picture, |it| it == Subject::InFigure(NodeId(number - 1)))
}

fn link(picture: &Picture, from: u32, to: u32) -> Vec<&str> {
    texts(picture, |it| it == Subject::Link(NodeId(from - 1), NodeId(to - 1)))
}

fn figure(picture: &Picture) -> Vec<&str> {
    texts(picture, |it| it == Subject::Figure)
}

#[track_caller]
fn assert_has(all: &[&str], wanted: &[&str]) {
    assert!(wanted.iter().all(|text| all.contains(text)), "{all:?}");
}

#[test]
fn the_general_whose_confirmation_was_lost_attacks_alone() {
    let picture = picture_at("generals", "will-you-come", 601_000);
    assert_has(&link(&picture, 2, 1), &["Got the plan", "lost"]);
    assert_has(&card(&picture, 1), &["stays in camp"]);
    assert_has(&card(&picture, 2), &["attacks alone"]);
}

#[test]
fn the_nights_are_counted_by_who_attacked() {
    let picture = picture_at("generals", "a-thousand-nights", 60_000_000);
    let mut counts = figure(&picture);
    counts.retain(|text| text.ends_with(" nights"));
    assert_eq!(counts, ["646 nights", "205 nights", "149 nights", "0 nights"]);
}

#[test]
fn a_lieutenant_shows_the_lie_that_he_outvotes() {
    let picture = picture_at("byzantine", "four-generals", 91_000);
    let reports = ["“attack” from", "Cmdr", "Dan", "“retreat” from", "Carl"];
    assert!(card(&picture, 2).ends_with(&reports), "{:?}", card(&picture, 2));
    assert_has(&card(&picture, 2), &["attacks: 2 of 3"]);
    assert_eq!(link(&picture, 3, 2), ["lie: he said “retreat”"]);
}

#[test]
fn the_reports_of_two_lieutenants_to_each_other_are_both_drawn() {
    let picture = picture_at("byzantine", "commander-lies", 80_000);
    assert_eq!(link(&picture, 2, 3), ["he said “attack”"]);
    assert_eq!(link(&picture, 3, 2), ["he said “retreat”"]);
}

#[test]
fn a_forgery_is_believed_only_if_signatures_are_not_checked() {
    let stories = [
        ("signed-order", "signed: Cmdr", "forged by Carl", "ignored"),
        ("unchecked-signature", "not checked", "not checked", "retreat"),
    ];
    for (story, seal, second, verdict) in stories {
        let picture = picture_at("byzantine", story, 91_000);
        let card = card(&picture, 2);
        assert!(card.ends_with(&[seal, "attack", second, verdict]), "{card:?}");
        assert_eq!(link(&picture, 3, 2), ["forged: “retreat”"]);
    }
}

#[test]
fn what_a_traitor_told_each_replica_has_too_few_votes() {
    let picture = picture_at("pbft", "two-stories", 130_000);
    let told = [2, 3, 4].map(|replica| link(&picture, 1, replica));
    assert_eq!(told, [["#1 is x=2"], ["#1 is x=1"], ["#2 is x=2"]]);
    assert_eq!(row(&picture, 3), ["n3", "2 of 3 votes", "x=1", "0"]);
}

#[test]
fn a_new_primary_is_told_what_was_prepared() {
    let picture = picture_at("pbft", "prepared-survives", 345_000);
    assert_has(&link(&picture, 3, 2), &["prepared #1: x=1"]);
    assert_eq!(row(&picture, 1), ["n1", "executed", "x=1", "1"]);
    assert_has(&figure(&picture), &["n2 heard these 3", "3 reports"]);
}

#[test]
fn a_request_has_the_five_columns_of_the_paper() {
    let picture = picture_at("pbft", "three-phases", 118_000);
    assert_has(&figure(&picture), &["request", "pre-prepare", "prepare", "commit", "reply"]);
}

#[test]
fn two_equal_replies_stand_against_a_lie() {
    let picture = picture_at("pbft", "wrong-answer", 264_000);
    let replies = [2, 3, 4].map(|replica| link(&picture, replica, 5));
    assert_eq!(replies, [["result: 7"], ["result: 7"], ["result: 0"]]);
    assert_has(&figure(&picture), &["2 equal replies"]);
}

#[test]
fn the_blocks_after_a_payment_count_its_confirmations() {
    let picture = picture_at("blockchain", "six-confirmations", 1_245_000);
    assert_has(&figure(&picture), &["coin 1 to shop", "4 confirmations", "2nd", "3rd", "4th"]);
}

#[test]
fn two_payments_of_one_coin_stand_in_two_blocks_that_are_being_mined() {
    let picture = picture_at("blockchain", "spent-twice", 471_000);
    assert_has(&figure(&picture), &["coin 1 to shop", "coin 1 to self"]);
    assert_eq!(figure(&picture).iter().filter(|it| **it == "being mined").count(), 2);
}

#[test]
fn a_deleted_value_stands_on_both_sides_of_its_death_certificate() {
    let picture = picture_at("antientropy", "too-late", 5_400_000);
    let count = |site, text| row(&picture, site).iter().filter(|it| **it == text).count();
    assert_eq!([count(7, "a = red"), count(7, "death certificate")], [2, 1]);
    assert_eq!([count(8, "a = red"), count(8, "death certificate")], [1, 0]);
}

#[test]
fn a_write_keeps_its_timestamp_after_it_was_lost() {
    let picture = picture_at("antientropy", "fast-clock", 2_200_000);
    assert_has(&row(&picture, 2), &["a = second", "a = first"]);
    let stamps = texts(&picture, |_| true).join("|").replace('\u{a0}', " ");
    assert!(stamps.contains("timestamp 1.2 s") && stamps.contains("timestamp 1.8 s"), "{stamps}");
}

#[test]
fn each_messenger_has_arrived_is_on_his_way_or_is_lost() {
    for (time_us, count) in [(64_500, [6, 10, 4]), (601_000, [12, 0, 28])] {
        let picture = picture_at("generals", "ten-messengers", time_us);
        let is_figure = |it| matches!(it, Subject::Figure | Subject::Legend);
        let marks = picture.marks.iter().filter(|it| is_figure(it.subject));
        let signs = marks.flat_map(|it| &it.shapes).filter_map(|it| match it {
            Shape::Sign(rect, drawing, _) => Some((rect.right - rect.left, *drawing)),
            _ => None,
        });
        // The signs of the key are smaller than those of the cells.
        let widest = signs.clone().map(|it| it.0).fold(0.0, f32::max);
        let (cells, key): (Vec<_>, Vec<_>) = signs.partition(|it| it.0 > 0.9 * widest);
        let counts = key.iter().map(|sign| cells.iter().filter(|it| it.1 == sign.1).count());
        assert_eq!(counts.collect::<Vec<_>>(), count, "at {time_us}");
    }
}

#[test]
fn a_lieutenant_outvotes_a_traitor_who_does_not_tell_all_the_same() {
    let picture = picture_at("byzantine", "seven-generals", 240_000);
    assert_eq!([link(&picture, 5, 2), link(&picture, 5, 7)], [["attack"], ["silent"]]);
    assert!(row(&picture, 5).ends_with(&["3 of 5", "retreat"]), "{:?}", row(&picture, 5));
    assert_has(&figure(&picture), &["5 of 6"]);
}

#[test]
fn the_table_of_reports_is_that_of_the_lieutenant_in_the_subject() {
    let story = library_scenario("byzantine", "seven-generals").expect("it is in the library");
    let mut written = serde_json::to_value(story).expect("a scenario is JSON");
    written["subject"] = json!(["n6"]);
    let mut session = open(&Scenario::from_value(&written).expect("it is sound"));
    session.tell_story();
    go_to(&mut session, Time(240_000));
    let picture = describe::picture(&session, Point::new(900.0, 520.0));
    assert!(figure(&picture).iter().any(|text| text.starts_with("Finn attacks, after")));
    assert_has(&row(&picture, 2), &["Ben said"]);
    assert!(row(&picture, 6).is_empty());
}

#[test]
fn the_bytes_for_values_are_told_from_those_for_comparing() {
    let sums = picture_at("antientropy", "by-list", 1_970_000);
    assert_has(&figure(&sums), &["values", "28 bytes"]);
    assert_has(&figure(&sums), &["comparing", "14400 bytes"]);
}

#[test]
fn a_vote_that_a_crash_has_taken_leaves_a_promised_place_free() {
    let picture = picture_at("commit", "vote-not-on-disk", 180_000);
    let is_free = |company| card(&picture, company).contains(&"has forgotten its yes");
    assert_eq!([2, 3, 4].map(is_free), [false, true, false]);
}
