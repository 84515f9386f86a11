//! A peer that waits for one piece, those that it has asked for it, and how long each has taken.

use super::{FROM_OTHERS, Moment, file, overdue};
use crate::bittorrent::Message;
use crate::bittorrent::protocol_info::note;
use crate::shared::presentation::board::{add_box, slot};
use crate::shared::presentation::picture_parts::labelled;
use crate::shared::presentation::service_cards::newest;
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use core::ops::Range;
use faultline_kernel::illustration::{Cell, Noted, Phrase, Tint, Tree};
use faultline_kernel::{NodeId, Span, Time};

/// How many pieces or peers a box shows.
const CHIPS_MAX: u32 = 12;
/// The upper edges of the bars of the two requests, and the least width of one, in percent.
const BAR_TOPS: [usize; 2] = [59, 73];
const BAR_MIN: u64 = 9;
/// Where the axis begins, and its length. The bars lie above it, and its two numbers beside it.
const AXIS_LEFT: usize = 4;
const AXIS_LENGTH: u64 = 86;

/// The areas of the peer that was asked first, of the one that waits, and of the others.
struct Areas {
    first_asked: [usize; 4],
    waiter: [usize; 4],
    others: [usize; 4],
}

const ALONE: Areas =
    Areas { first_asked: [0, 28, 19, 36], waiter: [38, 16, 28, 60], others: [77, 16, 23, 60] };
const ABOVE_BARS: Areas =
    Areas { first_asked: [0, 15, 12, 22], waiter: [35, 4, 30, 44], others: [78, 4, 22, 44] };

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
    asks.retain(|ask| ask.node == peer && ask.value("piece") == piece.into());
    let asks = newest(&asks, BAR_TOPS.len());
    let end = ended.unwrap_or(moment.now);
    // A short wait would leave the axis nearly empty, so its times are written into the boxes.
    let is_long = |begin: &Time| end.since(*begin).0 >= moment.config.patience().0 / 2;
    let begin = asks.first().map(|ask| ask.time).filter(is_long);
    let areas = if begin.is_some() { ABOVE_BARS } else { ALONE };
    let waiter = add_waiter(&mut board, areas.waiter, moment, &wait);
    let others = add_others(&mut board, areas.others, moment, &wait, asks);
    let mut bars = Vec::new();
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
        let from = if place == 0 { add_plain(&mut board, areas.first_asked, name) } else { others };
        let mut look = Cell::new(Phrase::new(id).with("piece", piece), tint, has_come);
        look.is_struck = ended.is_some() && !has_come;
        board.arrows.push((from, waiter, look));
        let (id, tint) = if has_come { ("came", FROM_OTHERS) } else { ("not-come", Tint::Warning) };
        let words = Phrase::new(id).with("peer", sender).with("time", end.since(ask.time));
        match begin {
            Some(_) => bars.push((ask.time, Cell::new(words, tint, has_come || ended.is_none()))),
            None => board.branches[from].remark = Some(words),
        }
    }
    if let Some(begin) = begin {
        add_bars(&mut board, moment, begin..end, &bars);
    }
    board
}

fn add_plain(board: &mut Tree, area: [usize; 4], heading: Cell) -> usize {
    add_box(board, area, heading, Vec::new(), None)
}

/// A bar from the time of each request to the end of the wait, and one for the peer's patience.
fn add_bars(board: &mut Tree, moment: &Moment<'_>, wait: Range<Time>, bars: &[(Time, Cell)]) {
    let patience = moment.config.patience();
    let whole = wait.end.since(wait.start).0.max(patience.0 * 5 / 4).max(1);
    let area = |from: Time, length: Span, top: usize| {
        let width = (length.0 * AXIS_LENGTH / whole).max(BAR_MIN);
        let left = from.since(wait.start).0 * AXIS_LENGTH / whole;
        [AXIS_LEFT + left.min(AXIS_LENGTH.saturating_sub(width)) as usize, top, width as usize, 11]
    };
    for ((asked, bar), top) in bars.iter().zip(BAR_TOPS) {
        add_plain(board, area(*asked, wait.end.since(*asked), top), bar.clone());
    }
    add_axis(board, Span(whole));
    // A second request after a crash may be earlier, and has this place then.
    let is_free = bars.get(1).is_none_or(|(asked, _)| asked.since(wait.start) >= patience);
    if is_free && !moment.config.ask_once {
        let words = Cell::new(Phrase::new("may-ask").with("time", patience), Tint::Quiet, false);
        add_plain(board, area(wait.start, patience, BAR_TOPS[1]), words);
    }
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

/// The peer with its pieces, around the one that it waits for.
fn add_waiter(board: &mut Tree, area: [usize; 4], moment: &Moment<'_>, wait: &Wait) -> usize {
    let first = wait.piece.saturating_sub(1) / CHIPS_MAX * CHIPS_MAX + 1;
    let chip = |piece: u32| match file(moment, wait.peer).pieces.contains(&piece) {
        true => Cell::new(Phrase::of(piece), FROM_OTHERS, piece == wait.piece),
        false if piece == wait.piece => labelled("is-missing", Tint::Warning, true),
        false => slot(),
    };
    let chips = (first..=moment.config.pieces).take(CHIPS_MAX as usize).map(chip).collect();
    let name = Phrase::new("pieces-of").with("peer", wait.peer);
    add_box(board, area, Cell::new(name, Tint::Plain, true), chips, None)
}

/// The peers that have the piece, but for the one that was asked first. One asked since stands out.
fn add_others(
    board: &mut Tree,
    area: [usize; 4],
    moment: &Moment<'_>,
    wait: &Wait,
    asks: &[Noted],
) -> usize {
    let [first, second] = [0, 1].map(|place| asks.get(place).and_then(|ask| ask.node_id("peer")));
    let mut others = moment.node_ids();
    others.retain(|peer| *peer != wait.peer && Some(*peer) != first);
    others.retain(|peer| file(moment, *peer).pieces.contains(&wait.piece));
    let chip = |peer| Cell::new(Phrase::of(peer), FROM_OTHERS, Some(peer) == second);
    let chips = others.into_iter().take(CHIPS_MAX as usize).map(chip).collect();
    let name = Cell::new(Phrase::new("holders").with("piece", wait.piece), FROM_OTHERS, false);
    let line =
        second.map_or(Phrase::new("not-asked"), |it| Phrase::new("asked-too").with("peer", it));
    add_box(board, area, name, chips, Some(line))
}
