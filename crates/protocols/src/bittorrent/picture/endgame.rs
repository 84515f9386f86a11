//! A peer that waits for one piece, those that it has asked for it, and how long each has taken.

use super::super::Message;
use super::super::protocol_info::note;
use super::{FROM_OTHERS, Moment, file, overdue};
use crate::shared::declare::board::{add_box, slot};
use crate::shared::declare::picture_parts::labelled;
use crate::shared::declare::service_cards::newest;
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Noted, Phrase, Tint, Tree};
use faultline_kernel::{NodeId, Time};

/// How many pieces or peers a box shows.
const CHIPS_MAX: u32 = 12;
/// The areas of the peer that was asked first, of the one that waits, and of the others.
const FIRST_ASKED: [usize; 4] = [0, 28, 19, 36];
const WAITER: [usize; 4] = [38, 16, 28, 60];
const OTHERS: [usize; 4] = [77, 16, 23, 60];

struct Wait {
    peer: NodeId,
    piece: u32,
    /// When the piece came.
    ended: Option<Time>,
}

/// A wait that is overdue, or else the one that ended last. One that a required peer has a part in
/// comes first.
fn wait(moment: &Moment<'_>, asks: &[Noted]) -> Option<Wait> {
    let piece = |noted: &Noted| u32::try_from(noted.number("piece")?).ok();
    let is_required = |peer: &NodeId| moment.subject.required.contains(peer);
    let required: BTreeSet<_> = (asks.iter())
        .filter(|ask| is_required(&ask.node) || ask.node_id("peer").iter().any(is_required))
        .map(|ask| (ask.node, piece(ask)))
        .collect();
    let late =
        overdue(moment).into_iter().map(|it| Wait { peer: it.to, piece: it.piece, ended: None });
    let arrivals = moment.notes(&[note::HAS_PIECE]).into_iter().rev();
    let ended = arrivals.filter_map(|got| {
        Some(Wait { peer: got.node, piece: piece(&got)?, ended: Some(got.time) })
    });
    late.chain(ended).min_by_key(|wait| !required.contains(&(wait.peer, Some(wait.piece))))
}

pub(super) fn board(moment: &Moment<'_>) -> Tree {
    let mut asks = moment.notes(&[note::ASKS, note::ASKS_ANOTHER]);
    let Some(wait @ Wait { peer, piece, ended }) = wait(moment, &asks) else {
        return Tree::new(Phrase::new("no-wait"));
    };
    let mut board = Tree::new(Phrase::new("waited").with("peer", peer).with("piece", piece));
    let waiter = add_waiter(&mut board, moment, &wait);
    asks.retain(|ask| ask.node == peer && ask.value("piece") == piece.into());
    // The board has a box for the peer that was asked first, and one for the next.
    let asks = newest(&asks, 2);
    let others = add_others(&mut board, moment, &wait, asks);
    let arrival = moment.past.arrivals(peer).into_iter().rfind(|it| Some(it.time) == ended);
    for (place, ask) in asks.iter().enumerate() {
        let Some(sender) = ask.node_id("peer") else { continue };
        let has_come = arrival.is_some_and(|arrival| arrival.from == sender);
        let is_flying = moment.in_flight.iter().any(|&(from, to, message)| {
            (from, to) == (sender, peer) && matches!(message, Message::Piece { .. })
        });
        let (id, tint) = match ended {
            _ if has_come => ("piece", FROM_OTHERS),
            Some(_) => ("cancelled", Tint::Quiet),
            None => (if is_flying { "still-coming" } else { "is-asked" }, Tint::Warning),
        };
        let mut name = Cell::new(Phrase::of(sender), tint, tint != Tint::Quiet);
        name.is_struck = moment.memory(sender).is_none();
        let from = match place {
            0 => add_box(&mut board, FIRST_ASKED, name, Vec::new(), None),
            _ => others,
        };
        let waited = Phrase::new(if has_come { "came" } else { "not-come" }).with("peer", sender);
        let time = ended.unwrap_or(moment.now).since(ask.time);
        board.branches[from].remark = Some(waited.with("time", time));
        let mut look = Cell::new(Phrase::new(id).with("piece", piece), tint, has_come);
        look.is_struck = ended.is_some() && !has_come;
        board.arrows.push((from, waiter, look));
    }
    board
}

/// The peer with its pieces, around the one that it waits for.
fn add_waiter(board: &mut Tree, moment: &Moment<'_>, wait: &Wait) -> usize {
    let first = wait.piece.saturating_sub(1) / CHIPS_MAX * CHIPS_MAX + 1;
    let chip = |piece: u32| match file(moment, wait.peer).pieces.contains(&piece) {
        true => Cell::new(Phrase::of(piece), FROM_OTHERS, piece == wait.piece),
        false if piece == wait.piece => labelled("is-missing", Tint::Warning, true),
        false => slot(),
    };
    let chips = (first..=moment.config.pieces).take(CHIPS_MAX as usize).map(chip).collect();
    let name = Phrase::new("pieces-of").with("peer", wait.peer);
    let patience = Phrase::new("may-ask").with("time", moment.config.patience());
    let line = (wait.ended.is_none() && !moment.config.ask_once).then_some(patience);
    add_box(board, WAITER, Cell::new(name, Tint::Plain, true), chips, line)
}

/// The peers that have the piece, but for the one that was asked first. One asked since stands out.
fn add_others(board: &mut Tree, moment: &Moment<'_>, wait: &Wait, asks: &[Noted]) -> usize {
    let [first, second] = [0, 1].map(|place| asks.get(place).and_then(|ask| ask.node_id("peer")));
    let mut others = moment.node_ids();
    others.retain(|peer| *peer != wait.peer && Some(*peer) != first);
    others.retain(|peer| file(moment, *peer).pieces.contains(&wait.piece));
    let chip = |peer| Cell::new(Phrase::of(peer), FROM_OTHERS, Some(peer) == second);
    let chips = others.into_iter().take(CHIPS_MAX as usize).map(chip).collect();
    let name = Cell::new(Phrase::new("holders").with("piece", wait.piece), FROM_OTHERS, false);
    let line =
        second.map_or(Phrase::new("not-asked"), |it| Phrase::new("asked-too").with("peer", it));
    add_box(board, OTHERS, name, chips, Some(line))
}
