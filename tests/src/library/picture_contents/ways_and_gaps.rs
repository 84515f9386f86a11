//! Pictures draw the ways that things have taken, and what has failed to come.

use crate::library::pictures::{picture_at, texts};
use faultline_kernel::NodeId;
use faultline_picture::{Picture, Subject};

fn count(picture: &Picture, words: &str) -> usize {
    texts(picture, |_| true).iter().filter(|it| **it == words).count()
}

#[test]
fn a_crash_a_cut_link_and_a_pause_leave_the_same_row() {
    let picture = picture_at("detector", "three-silences", 1_350_000);
    let row = |node| texts(&picture, |it| it == Subject::InFigure(NodeId(node)));
    let silences = [1, 2, 3, 4].map(|node| row(node).iter().filter(|it| **it == "silence").count());
    assert_eq!(silences, [0, 4, 4, 4]);
    assert_eq!(["trusted", "suspected"].map(|it| count(&picture, it)), [1, 3]);
}

#[test]
fn a_heartbeat_is_missing_only_once_it_was_due() {
    let missing = |time_us| count(&picture_at("detector", "crash", time_us), "no ♥");
    let at_first = missing(1_250_000);
    assert_eq!((at_first, missing(1_550_000)), (0, 3));
}

#[test]
fn a_suspicion_says_whether_a_pause_or_a_crash_has_caused_it() {
    let picture = picture_at("detector", "pause", 2_900_000);
    let marks = ["pause: suspected after 156 ms", "crash: suspected after 155 ms"];
    assert_eq!(marks.map(|it| count(&picture, it)), [1, 1]);
}

#[test]
fn the_clients_of_a_server_wait_and_get_all_from_it() {
    let said = |time_us, words| count(&picture_at("bittorrent", "one-server", time_us), words);
    let early = said(1_570_000, "8 pieces");
    assert_eq!((early, said(6_480_000, "8 pieces")), (0, 8));
}

#[test]
fn only_the_links_that_replace_dead_ones_are_new() {
    let new = |time_us| count(&picture_at("broadcast", "many-fail", time_us), "new");
    let before = new(2_400_000);
    assert_eq!((before, new(4_159_400)), (0, 5));
}

#[test]
fn a_suspicion_that_runs_out_says_after_how_long() {
    let picture = picture_at("swim", "slow-member", 3_460_000);
    assert_eq!(count(&picture, "600 ms without a refutation"), 1);
}

#[test]
fn an_item_that_has_moved_to_a_new_node_names_its_old_owner() {
    let picture = picture_at("dht", "new-node", 2_023_000);
    assert_eq!(count(&picture, "Before n8 joined, n1 did"), 1);
    assert_eq!(["stays with n1", "8 %", "92 %"].map(|text| count(&picture, text)), [1; 3]);
}
