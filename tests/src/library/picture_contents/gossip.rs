//! The pictures of gossip, failure detectors and agreement among traitors.

use crate::library::pictures::{picture_at, texts};
use faultline_kernel::NodeId;
use faultline_lab::picture::{Picture, Subject};

/// The texts in its row of the figure, after its name.
fn row(picture: &Picture, number: u32) -> Vec<&str> {
    let mut cells = texts(picture, |it| it == Subject::InFigure(NodeId(number - 1)));
    cells.retain(|text| !text.is_empty());
    cells.split_off(1)
}

fn link(picture: &Picture, from: u32, to: u32) -> Vec<&str> {
    texts(picture, |it| it == Subject::Link(NodeId(from - 1), NodeId(to - 1)))
}

#[test]
fn bittorrent_shows_a_discarded_piece_and_who_is_shunned_for_it() {
    let Some(picture) = picture_at("bittorrent", "damaged", 330_000) else { return };
    assert_eq!(row(&picture, 9), ["8"]);
    assert_eq!(link(&picture, 9, 4), ["n9 shuns n4"]);
}

#[test]
fn bittorrent_shows_the_piece_that_only_the_seed_has() {
    let Some(picture) = picture_at("bittorrent", "random-pieces", 2_450_000) else { return };
    assert!(row(&picture, 1).contains(&"8"));
    assert!((2..=9).all(|peer| row(&picture, peer) == ["1", "2", "3", "4", "5", "6", "7"]));
}
