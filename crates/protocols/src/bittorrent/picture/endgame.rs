//! A peer that waits for one piece, those that it has asked for it, and how long each has taken.

use super::super::Message;
use super::super::protocol_info::note;
use super::{FROM_OTHERS, Moment, file, overdue};
use crate::shared::declare::board::{add_box, slot};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Noted, Phrase, Tint, Tree};
use faultline_kernel::{NodeId, Span, Time};

/// How many pieces or peers a box shows.
const CHIPS_MAX: u32 = 12;
/// The areas of the peer that was asked first, of the one that waits, and of the others.
const FIRST_ASKED: [usize; 4] = [0, 15, 12, 22];
const WAITER: [usize; 4] = [35, 4, 30, 44];
const OTHERS: [usize; 4] = [78, 4, 22, 44];
/// The upper edges of the bars of the two requests, and the least width of one, in percent.
const BAR_TOPS: [usize; 2] = [59, 73];
const BAR_MIN: u64 = 9;
/// Where the axis begins, and its length. The bars lie above it, and its two numbers beside it.
const AXIS_LEFT: usize = 4;
const AXIS_LENGTH: u64 = 86;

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
    let asks = &asks[asks.len().saturating_sub(BAR_TOPS.len())..];
    let Some(begin) = asks.first().map(|ask| ask.time) else { return board };
    let (end, patience) = (ended.unwrap_or(moment.now), moment.config.patience());
    let whole = end.since(begin).0.max(patience.0 * 5 / 4).max(1);
    let area = |from: Span, length: Span, top: usize| {
        let width = (length.0 * AXIS_LENGTH / whole).max(BAR_MIN);
        let left = (from.0 * AXIS_LENGTH / whole).min(AXIS_LENGTH.saturating_sub(width));
        [AXIS_LEFT + left as usize, top, width as usize, 11]
    };
    let others = add_others(&mut board, moment, &wait, asks);
    let arrival = moment.past.arrivals(peer).into_iter().rfind(|it| Some(it.time) == ended);
    for (place, ask) in asks.iter().enumerate() {
        let (sender, waited) = (ask.node_id("peer"), end.since(ask.time));
        let has_come = arrival.is_some_and(|arrival| Some(arrival.from) == sender);
        let is_flying = moment.in_flight.iter().any(|(from, to, message)| {
            Some(*from) == sender && *to == peer && matches!(message, Message::Piece { .. })
        });
        let (id, tint) = match ended {
            _ if has_come => ("piece", FROM_OTHERS),
            Some(_) => ("cancelled", Tint::Quiet),
            None => (if is_flying { "still-coming" } else { "is-asked" }, Tint::Warning),
        };
        let mut name = Cell::new(Phrase::of(sender), tint, tint != Tint::Quiet);
        name.is_struck = sender.is_some_and(|sender| moment.memory(sender).is_none());
        let from = if place == 0 { add_plain(&mut board, FIRST_ASKED, name) } else { others };
        let mut look = Cell::new(Phrase::new(id).with("piece", piece), tint, has_come);
        look.is_struck = ended.is_some() && !has_come;
        board.arrows.push((from, waiter, look));
        let (id, tint) = if has_come { ("came", FROM_OTHERS) } else { ("not-come", Tint::Warning) };
        let words = Phrase::new(id).with("peer", sender).with("time", waited);
        let bar = Cell::new(words, tint, has_come || ended.is_none());
        add_plain(&mut board, area(ask.time.since(begin), waited, BAR_TOPS[place]), bar);
    }
    add_axis(&mut board, Span(whole));
    // A second request after a crash may be earlier, and has this place then.
    if !moment.config.ask_once && asks.get(1).is_none_or(|ask| ask.time.since(begin) >= patience) {
        let words = Cell::new(Phrase::new("may-ask").with("time", patience), Tint::Quiet, false);
        add_plain(&mut board, area(Span::ZERO, patience, BAR_TOPS[1]), words);
    }
    board
}

fn add_plain(board: &mut Tree, area: [usize; 4], heading: Cell) -> usize {
    add_box(board, area, heading, Vec::new(), None)
}

/// The peer with its pieces, around the one that it waits for.
fn add_waiter(board: &mut Tree, moment: &Moment<'_>, wait: &Wait) -> usize {
    let first = wait.piece.saturating_sub(1) / CHIPS_MAX * CHIPS_MAX + 1;
    let chip = |piece: u32| match file(moment, wait.peer).pieces.contains(&piece) {
        true => Cell::new(Phrase::of(piece), FROM_OTHERS, piece == wait.piece),
        false if piece == wait.piece => Cell::new(Phrase::new("is-missing"), Tint::Warning, true),
        false => slot(),
    };
    let chips = (first..=moment.config.pieces).take(CHIPS_MAX as usize).map(chip).collect();
    let name = Phrase::new("pieces-of").with("peer", wait.peer);
    add_box(board, WAITER, Cell::new(name, Tint::Plain, true), chips, None)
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

/// The axis below the bars, from the first request on.
fn add_axis(board: &mut Tree, whole: Span) {
    let right = AXIS_LEFT + AXIS_LENGTH as usize;
    let number = |words| Cell::new(words, Tint::Plain, false);
    let start = add_plain(board, [0, 90, AXIS_LEFT, 10], number(Phrase::of(0_u64)));
    let whole = Phrase::of(Span::millis(whole.0 / 1_000));
    let end = add_plain(board, [right, 90, 100 - right, 10], number(whole));
    board.arrows.push((start, end, Cell::new(Phrase::new("since-asked"), Tint::Plain, true)));
}
