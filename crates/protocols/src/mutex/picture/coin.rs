//! A board of a ring of four, with the token as a coin.

use super::super::{Disk, Mutex};
use super::{TOKEN, token};
use crate::shared::declare::board::{add_box, bare, captioned, struck};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Card, Cell, Illustrated, Phrase, Sign, Tint, Tree};

/// The left and upper edges of the servers, clockwise.
pub(super) const CORNERS: [[usize; 2]; 4] = [[0, 0], [71, 0], [71, 65], [0, 65]];

pub(super) fn board(moment: &Illustrated<'_, Mutex>, cards: &[Card]) -> Tree {
    let mut board = Tree::new(Phrase::default());
    let disks: Vec<&Disk> = moment.nodes().map(|it| it.1.map_or(it.2, |it| &it.durable)).collect();
    let coin = |number: u64| {
        let mut coin = Cell::new(Phrase::new("token").with("number", number), TOKEN, true);
        coin.sign = Some(Sign::new("Coins"));
        coin
    };
    for (((member, node, _), disk), (card, [left, top])) in
        moment.nodes().zip(&disks).zip(cards.iter().zip(CORNERS))
    {
        let had = Cell::new(Phrase::of(disk.token.saturating_sub(1)), Tint::Plain, false);
        let chip = if disk.has_token {
            coin(disk.token)
        } else {
            captioned(had, Some(Phrase::new("last-had")))
        };
        let chips = (disk.has_token || disk.token > 1).then_some(chip).into_iter().collect();
        let heading =
            Cell::new(Phrase::of(member.id), card.tint.unwrap_or_default(), card.is_filled);
        let status = if node.is_some() { card.status.clone() } else { Some(Phrase::new("down")) };
        add_box(&mut board, [left, top, 29, 35], heading, chips, status);
    }
    // The highest number is that of the token itself.
    let newest = disks.iter().map(|it| it.token).max().unwrap_or(0);
    let is_held = disks.iter().any(|it| it.has_token);
    for (link, disk) in token::ring(moment, true).into_iter().zip(&disks) {
        let is_saved = moment.storages[link.from.index()].disk.token == newest;
        let is_sent = moment.in_flight.iter().any(|it| it.0 == link.from);
        let arrow = match link.words {
            _ if !is_held && disk.token == newest && is_saved => {
                let (id, tint) =
                    if is_sent { ("on-its-way", TOKEN) } else { ("is-lost", Tint::Warning) };
                let mut chip = coin(newest);
                let mut arrow = Cell::new(chip.text.clone(), tint, !is_sent);
                (chip.is_struck, arrow.is_struck) = (!is_sent, !is_sent);
                let heading = Cell::new(Phrase::new(id), tint, false);
                add_box(&mut board, [36, 33, 28, 34], heading, [chip].into(), None);
                arrow
            }
            Some(words) if link.tint == Tint::Good => Cell::new(words, Tint::Good, true),
            Some(words) => struck(Cell::new(words, Tint::Plain, true)),
            None => bare(Tint::Quiet),
        };
        board.arrows.push((link.from.index(), link.to.index(), arrow));
    }
    board
}
