//! A peer that waits for one piece, those that it has asked for it, and how long each has taken.

use super::super::Message;
use super::super::protocol_info::note;
use super::{FROM_OTHERS, Moment, files, overdue};
use crate::shared::declare::board::{add_box, slot};
use crate::shared::declare::lane_bars::latest;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, PastNote, Phrase, Tint, Tree};
use faultline_kernel::{NodeId, Span, Value};

/// How many pieces the peer shows, around the one that it waits for.
const PIECES_MAX: u32 = 12;
/// The least width of the bar of a time, in percent.
const BAR_MIN: u64 = 9;

/// The peer with its pieces.
fn add_peer(board: &mut Tree, moment: &Moment<'_>, peer: NodeId, wanted: u32) -> usize {
    let has = |piece| files(moment).any(|it| it.0 == peer && it.1.pieces.contains(&piece));
    let first = wanted.saturating_sub(1) / PIECES_MAX * PIECES_MAX + 1;
    let chip = |piece: u32| match (has(piece), piece == wanted) {
        (true, is_wanted) => Cell::new(Phrase::of(piece), FROM_OTHERS, is_wanted),
        (false, true) => Cell::new(Phrase::new("is-missing"), Tint::Warning, true),
        (false, false) => slot(),
    };
    let chips = (first..=moment.config.pieces).take(PIECES_MAX as usize).map(chip).collect();
    let name = Phrase::new("pieces-of").with("peer", peer);
    add_box(board, [35, 4, 30, 44], Cell::new(name, Tint::Plain, true), chips, None)
}

/// The peers that have a piece, but for the one that was asked first. One asked since stands out.
fn add_others(board: &mut Tree, moment: &Moment<'_>, asks: &[PastNote], piece: u32) -> usize {
    let place = |peer: NodeId| asks.iter().position(|it| it.2.args[1] == peer.into());
    let is_waiter = |peer: NodeId| asks.iter().any(|it| it.1 == peer);
    let others = files(moment).filter(|it| it.1.pieces.contains(&piece)).map(|it| it.0);
    let others = others.filter(|it| place(*it) != Some(0) && !is_waiter(*it));
    let chip = |peer| Cell::new(Phrase::of(peer), FROM_OTHERS, place(peer).is_some());
    let chips = others.take(PIECES_MAX as usize).map(chip).collect();
    let name = Cell::new(Phrase::new("have-it").with("piece", piece), FROM_OTHERS, false);
    let line = match asks.get(1) {
        Some(second) => Phrase::new("asked-too").with("peer", second.2.args[1]),
        None => Phrase::new("not-asked"),
    };
    add_box(board, [78, 4, 22, 44], name, chips, Some(line))
}

/// The axis below the bars, from the first request on.
fn add_axis(board: &mut Tree, whole: Span) {
    let ends = [(0, Phrase::of(0_u64)), (88, Phrase::of(Span::millis(whole.0 / 1_000)))];
    let [start, end] = ends.map(|(left, words)| {
        add_box(board, [left, 90, 12, 10], Cell::new(words, Tint::Plain, false), Vec::new(), None)
    });
    board.arrows.push((start, end, Cell::new(Phrase::new("since-asked"), Tint::Plain, true)));
}

/// The piece is one that is overdue, or else the one that arrived last.
pub(super) fn board(moment: &Moment<'_>) -> Tree {
    let arrivals = latest(moment.past.notes(&[note::HAS_PIECE]));
    let late = overdue(moment).first().map(|it| (it.1, Value::from(it.2)));
    let subject = late.or_else(|| arrivals.last().map(|it| (it.1, it.2.args[0])));
    let Some((peer, Value::Number(piece))) = subject else {
        return Tree::new(Phrase::new("no-wait"));
    };
    let mut board = Tree::new(Phrase::new("waited").with("peer", peer).with("piece", piece));
    let piece = u32::try_from(piece).unwrap_or(0);
    let waiter = add_peer(&mut board, moment, peer, piece);
    let is_it = |it: &PastNote| Some((it.1, it.2.args[0])) == subject;
    let got = arrivals.iter().rfind(|it| is_it(it)).map(|it| it.0).filter(|_| late.is_none());
    let came = moment.past.arrivals(peer).iter().rfind(|it| Some(it.time) == got).map(|it| it.from);
    let mut asks = moment.past.notes(&[note::ASKS, note::ASKS_ANOTHER]);
    asks.retain(is_it);
    let asks = &asks[asks.len().saturating_sub(2)..];
    let Some(&(begin, ..)) = asks.first() else { return board };
    let (end, patience) = (got.unwrap_or(moment.now), moment.config.patience());
    let whole = end.since(begin).0.max(patience.0 * 5 / 4).max(1);
    let area = |from: Span, length: Span, top: usize| {
        let width = (length.0 * 100 / whole).max(BAR_MIN);
        let left = (from.0 * 100 / whole).min(100_u64.saturating_sub(width));
        [left as usize, top, width as usize, 11]
    };
    let others = add_others(&mut board, moment, asks, piece);
    for (place, (asked, _, told)) in asks.iter().enumerate() {
        let (sender, waited) = (told.args[1], end.since(*asked));
        let has_come = came.is_some_and(|it| sender == it.into());
        let is_flying = moment.in_flight.iter().any(|(from, to, message)| {
            sender == (*from).into() && *to == peer && matches!(message, Message::Piece { .. })
        });
        let (id, tint) = match got {
            _ if has_come => ("piece", FROM_OTHERS),
            Some(_) => ("cancelled", Tint::Quiet),
            None => (if is_flying { "still-coming" } else { "is-asked" }, Tint::Warning),
        };
        let name = Cell::new(Phrase::of(sender), tint, tint != Tint::Quiet);
        let from = match place {
            0 => add_box(&mut board, [0, 15, 12, 22], name, Vec::new(), None),
            _ => others,
        };
        let mut look = Cell::new(Phrase::new(id).with("piece", piece), tint, has_come);
        look.is_struck = got.is_some() && !has_come;
        board.arrows.push((from, waiter, look));
        let (id, tint) = if has_come { ("came", FROM_OTHERS) } else { ("not-come", Tint::Warning) };
        let words = Phrase::new(id).with("peer", sender).with("time", waited);
        let bar = Cell::new(words, tint, has_come || got.is_none());
        add_box(
            &mut board,
            area(asked.since(begin), waited, 59 + 14 * place),
            bar,
            Vec::new(),
            None,
        );
    }
    add_axis(&mut board, Span(whole));
    // A second request after a crash may be earlier, and has this place then.
    if !moment.config.ask_once && asks.get(1).is_none_or(|it| it.0.since(begin) >= patience) {
        let words = Cell::new(Phrase::new("may-ask").with("time", patience), Tint::Quiet, false);
        add_box(&mut board, area(Span::ZERO, patience, 73), words, Vec::new(), None);
    }
    board
}
