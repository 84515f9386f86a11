//! The pictures of gossip, failure detectors and agreement among traitors.

use crate::library::pictures::{picture_at, texts};
use faultline_kernel::NodeId;
use faultline_lab::picture::{Picture, Subject};

/// The texts on the card of the node with this number.
fn card(picture: &Picture, number: u32) -> Vec<&str> {
    texts(picture, |it| it == Subject::Node(NodeId(number - 1)))
}

/// The texts in its row of the figure, after its name.
fn row(picture: &Picture, number: u32) -> Vec<&str> {
    let mut cells = texts(picture, |it| it == Subject::InFigure(NodeId(number - 1)));
    cells.retain(|text| !text.is_empty());
    cells.split_off(1)
}

fn link(picture: &Picture, from: u32, to: u32) -> Vec<&str> {
    texts(picture, |it| it == Subject::Link(NodeId(from - 1), NodeId(to - 1)))
}

#[track_caller]
fn assert_in_figure(picture: &Picture, text: &str) {
    let all = texts(picture, |it| it == Subject::Figure);
    assert!(all.contains(&text), "{all:?}");
}

#[test]
fn a_rumour_counts_the_messages_in_vain_and_not_a_site_that_lost_it_in_a_crash() {
    let Some(picture) = picture_at("rumour", "crash", 1_303_000) else { return };
    assert_in_figure(&picture, "Messages: 13 brought news, 25 in vain");
    assert_in_figure(&picture, "know it: 13");
    assert_in_figure(&picture, "spread it: 0");
}

#[test]
fn only_the_first_broadcast_has_duplicates() {
    let Some(first) = picture_at("broadcast", "tree", 1_560_000) else { return };
    assert_in_figure(&first, "Message 1 of n1: 8 useful, 20 duplicates");
    let Some(second) = picture_at("broadcast", "tree", 2_100_000) else { return };
    assert_in_figure(&second, "Message 2 of n1: 8 useful, 0 duplicates");
    assert!(card(&second, 3).contains(&"has message 2"));
}

#[test]
fn a_broadcast_tree_shows_the_branch_that_a_crash_has_broken() {
    let Some(picture) = picture_at("broadcast", "failure", 2_506_500) else { return };
    assert_in_figure(&picture, "n3 down");
    assert_in_figure(&picture, "2 hops");
}

#[test]
fn a_rumour_that_dies_early_is_a_tree_whose_sites_have_stopped() {
    let Some(picture) = picture_at("rumour", "dies-early", 1_100_000) else { return };
    assert_in_figure(&picture, "Who told whom: 12 of 16 sites reached");
    let all = texts(&picture, |it| it == Subject::Figure);
    assert_eq!(all.iter().filter(|text| **text == "stopped").count(), 12);
}

#[test]
fn bittorrent_shows_a_discarded_piece_and_who_is_shunned_for_it() {
    let Some(picture) = picture_at("bittorrent", "damaged", 330_000) else { return };
    assert_eq!(row(&picture, 9), ["8"]);
    assert_eq!(link(&picture, 9, 4), ["n9 shuns n4"]);
}

#[test]
fn swim_shows_who_has_heard_of_a_higher_incarnation() {
    let Some(picture) = picture_at("swim", "refuted", 806_500) else { return };
    let knows = [1, 2, 3, 4, 5].map(|member| row(&picture, member) == ["#1"]);
    assert_eq!(knows, [false, false, true, true, false]);
    assert!(card(&picture, 1).contains(&"suspects n3"));
}

#[test]
fn a_detector_suspects_when_phi_reaches_the_threshold() {
    let Some(picture) = picture_at("detector", "pause", 1_312_455) else { return };
    assert_in_figure(&picture, "n2: 8");
    assert!(card(&picture, 1).contains(&"suspects n2"));
    let Some(later) = picture_at("detector", "pause", 1_900_000) else { return };
    assert_in_figure(&later, "3 suspicions so far, 3 taken back");
}

#[test]
fn bittorrent_shows_the_piece_that_only_the_seed_has() {
    let Some(picture) = picture_at("bittorrent", "random-pieces", 2_450_000) else { return };
    assert!(row(&picture, 1).contains(&"8"));
    assert!((2..=9).all(|peer| row(&picture, peer) == ["1", "2", "3", "4", "5", "6", "7"]));
}
