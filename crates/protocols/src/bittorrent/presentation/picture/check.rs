//! The check of the latest damaged piece against its hash, and what has been discarded.

use super::{FROM_OTHERS, Moment, file, has_file, under_way};
use crate::bittorrent::protocol_info::note;
use crate::shared::presentation::board::{add_box, bare, captioned, slot, struck};
use crate::shared::presentation::picture_parts::labelled;
use crate::shared::presentation::service_cards::newest;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Noted, Phrase, Sign, Tint, Tree};

/// How many discarded pieces are shown, and how many peers.
const DISCARDS_MAX: usize = 8;
const PEERS_MAX: usize = 12;
/// The areas of the boxes: the way of a piece from left to right, above all peers.
const SENDER: [usize; 4] = [0, 8, 14, 44];
const CHECK: [usize; 4] = [30, 0, 34, 60];
const BIN: [usize; 4] = [72, 0, 28, 60];
const PEERS: [usize; 4] = [0, 72, 100, 28];

fn add_peers(board: &mut Tree, moment: &Moment<'_>) {
    let whole = moment.config.pieces;
    let chips = moment.subject.choose(&moment.node_ids(), PEERS_MAX).into_iter().map(|peer| {
        let (file, is_whole) = (file(moment, peer), has_file(moment, peer));
        let tint = if file.damaged.is_empty() { FROM_OTHERS } else { Tint::Warning };
        let words = Phrase::new("of-pieces").with("count", file.pieces.len() as u64);
        captioned(Cell::new(Phrase::of(peer), tint, is_whole), Some(words.with("pieces", whole)))
    });
    let name = labelled("kept", FROM_OTHERS, false);
    add_box(board, PEERS, name, chips.collect(), None);
}

pub(super) fn board(moment: &Moment<'_>) -> Tree {
    let mut board = Tree::new(Phrase::new("check"));
    add_peers(&mut board, moment);
    let Some(damager) = moment.config.damages else { return board };
    let discards = moment.notes(&[note::DISCARDS]);
    // The last check that failed, at a required peer if there is one, or else the one to come.
    let failed = discards.iter().rev().min_by_key(|it| !moment.subject.required.contains(&it.node));
    let coming = under_way(moment).find(|sent| sent.from == damager);
    let subject = failed.map(|discard| (discard.node, discard.value("piece")));
    let subject = subject.or(coming.map(|sent| (sent.to, sent.piece.into())));
    let name = Cell::new(Phrase::of(damager), Tint::Warning, true);
    let sender = add_box(&mut board, SENDER, name, Vec::new(), Some(Phrase::new("damages")));
    let Some((peer, piece)) = subject else { return board };
    let about = |id| Phrase::new(id).with("piece", piece).with("node", peer).with("peer", damager);
    let has_failed = !discards.is_empty();
    let computed = match has_failed {
        true => Cell::new(about("other-hash"), Tint::Warning, true),
        false => labelled("is-missing", Tint::Quiet, false),
    };
    let chips = Vec::from([
        captioned(Cell::new(about("right-hash"), FROM_OTHERS, true), Some(Phrase::new("listed"))),
        captioned(computed, Some(Phrase::new("computed"))),
    ]);
    let name = about(if moment.config.skip_hash { "skips" } else { "compares" });
    let check = add_box(&mut board, CHECK, Cell::new(name, Tint::Plain, false), chips, None);
    board.branches[check].remark = has_failed.then(|| Phrase::new("differ"));
    board.arrows.push((sender, check, Cell::new(about("damaged-piece"), Tint::Warning, true)));
    let discarded = |discard: &Noted| {
        let mut cell = Cell::new(Phrase::of(discard.value("piece")), Tint::Warning, true);
        cell.sign = Some(Sign::new("Trash2"));
        captioned(cell, Some(Phrase::new("by").with("peer", discard.node)))
    };
    let latest = newest(&discards, DISCARDS_MAX);
    let chips = latest.iter().map(discarded).chain((!has_failed).then(slot)).collect();
    let name = labelled("discarded-pieces", Tint::Warning, false);
    let bin = add_box(&mut board, BIN, name, chips, None);
    if has_failed {
        let shuns = struck(Cell::new(about("shuns"), Tint::Plain, false));
        board.arrows.extend([(check, bin, bare(Tint::Warning)), (check, sender, shuns)]);
    }
    board
}
