//! The token ring: beside the way of the token, and as a board with the token's copies.

use super::{Moment, SEVERAL, cards, density, requests, timeline};
use crate::mutex::protocol_info::{INFO, note};
use crate::shared::presentation::board::{add_box, bare, captioned, part, struck};
use crate::shared::presentation::lane_bars::latest;
use crate::shared::presentation::past_messages::{arrived, number};
use crate::shared::presentation::service_lanes::bar;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Cell, Density, Figure, FigurePlace, Illustration, LaneArrow, LaneMessages, Lanes,
    Noted, Phrase, Sign, Tint, Tree,
};
use faultline_kernel::{NodeId, Time};

/// The colour of the token.
pub(super) const TOKEN: Tint = Tint::Hue(0);
/// How many passes of the token to each node may be in sight.
const PASSES_MAX: usize = 20;
/// How many copies of the token are described: the latest.
const COPIES_MAX: usize = 8;
/// The percentage of the stage that lanes take beside the ring.
const LANES_SHARE: u8 = 54;
/// The height of a server on the board, and the part of its column that is left for an arrow, both
/// in percent.
const BOX_HEIGHT: usize = 33;
const BOX_GAP: usize = 58;
/// The middle of the board.
const MIDDLE: [usize; 4] = [36, 34, 28, 32];

pub(super) fn token(number: u64) -> Phrase {
    Phrase::new("token").with("number", number)
}

/// The ring has the words of the token, so the past arrows of the lanes have none but the copies
/// that were accepted.
pub(super) fn add_lanes(picture: &mut Illustration, moment: &Moment<'_>) {
    let mut lanes = timeline::lanes(moment, moment.node_ids(), &timeline::notes(moment));
    lanes.title = Some(Phrase::new("way-of-token"));
    let mut accepted = core::mem::take(&mut lanes.arrows);
    accepted.retain(|arrow| arrow.words.as_ref().is_some_and(|it| it.id == Some("token-again")));
    for node in moment.node_ids() {
        let passes = moment.past.arrivals(node).into_iter().rev().take(PASSES_MAX);
        lanes.arrows.extend(passes.map(|pass| LaneArrow::received(node, pass.time, None, TOKEN)));
    }
    lanes.arrows.extend(accepted);
    if requests(moment).filter(|request| request.inside).count() > 1 {
        // Beside two tokens, a copy that is still on its way would seem to be a third.
        lanes.messages = LaneMessages::Described;
    }
    let last_leave = lanes.bars.iter().filter(|bar| bar.cell.filled).filter_map(|bar| bar.until);
    if let Some(time) = last_leave.max().filter(|_| requests(moment).next().is_none()) {
        lanes.bands.push(Band::new(time, Phrase::new("nobody-wants"), TOKEN));
        lanes.since = lanes.bars.iter().map(|bar| bar.from).min();
    }
    picture.has_much_traffic = true;
    picture.figure = Some(Figure::Lanes(lanes));
    picture.figure_place = FigurePlace::Right(LANES_SHARE);
    picture.density = density(moment, Density::Dense);
}

/// A token that has reached a server.
struct Pass {
    time: Time,
    number: Option<u64>,
    is_ignored: bool,
}

/// The first token that has reached the successor of a server after this time.
fn pass_after(moment: &Moment<'_>, from: NodeId, after: Time, notes: &[Noted]) -> Option<Pass> {
    let to = moment.config.successor(from);
    let time = arrived(moment.past, &INFO, to, "token").iter().find(|it| it.time > after)?.time;
    let mut refusals = notes.iter().filter(|noted| noted.kind == note::IGNORES_OLD_TOKEN);
    let is_ignored = refusals.any(|noted| noted.node == to && noted.time == time);
    Some(Pass { time, number: number(&moment.past.carried(to, time), "token"), is_ignored })
}

/// The latest copies of the token, each with the silence that made a server send it.
pub(super) fn add_copies(lanes: &mut Lanes, moment: &Moment<'_>, notes: &[Noted]) {
    let retry = moment.config.retry;
    let copies = notes.iter().rev().filter(|noted| noted.kind == note::PASSES_AGAIN);
    for &Noted { node, time, .. } in copies.take(COPIES_MAX) {
        let sent = |words, tint| LaneArrow::sent(node, time, words, tint);
        let pass = pass_after(moment, node, time, notes).filter(|pass| pass.time < time + retry);
        lanes.arrows.push(match pass {
            None => sent(Some(Phrase::new("copy")), Tint::Warning),
            Some(Pass { is_ignored: true, .. }) => sent(None, Tint::Quiet),
            Some(Pass { number, .. }) => {
                sent(Some(Phrase::new("token-again").with("number", number)), Tint::Warning)
            }
        });
        let Some(waited) = moment.past.waited(node, &["retry"], time) else { continue };
        let from = time - waited;
        let overlaps = |bar: &Bar| bar.from < time && bar.until.is_none_or(|until| until > from);
        if !lanes.bars.iter().any(|bar| bar.node == node && overlaps(bar)) {
            let cell = Cell::new(Phrase::new("silence").with("span", waited), Tint::Quiet, false);
            let place = lanes.bars.partition_point(|bar| bar.from <= from);
            lanes.bars.insert(place, bar(node, from, Some(time), cell));
        }
    }
}

/// The servers as boxes in two rows, and the token as a coin in one of them or between them.
pub(super) fn add_board(picture: &mut Illustration, moment: &Moment<'_>) {
    picture.has_much_traffic = true;
    picture.density = density(moment, Density::Sparse);
    // Two boxes make no ring, and many have no space.
    if !(3..=SEVERAL).contains(&moment.config.nodes) {
        return;
    }
    let nodes = moment.node_ids();
    let mut board = Tree::new(Phrase::default());
    for (node, card) in nodes.iter().copied().zip(&picture.cards) {
        let disk = cards::durable(moment, node);
        let last_had = Cell::new(Phrase::of(disk.token.saturating_sub(1)), Tint::Plain, false);
        let chips = match disk.token {
            number if disk.has_token => [coin(number)].into(),
            0 | 1 => Vec::new(),
            _ => [captioned(last_had, Some(Phrase::new("last-had")))].into(),
        };
        let heading = Cell::new(Phrase::of(node), card.tint.unwrap_or_default(), card.is_filled);
        let status = moment.memory(node).map_or(Some(Phrase::new("down")), |_| card.status.clone());
        add_box(&mut board, area(node.index(), nodes.len()), heading, chips, status);
        let successor = moment.config.successor(node);
        board.arrows.push((node.index(), successor.index(), fate_of_copy(moment, node)));
    }
    add_loose_token(&mut board, moment);
    picture.figure = Some(Figure::Tree(board));
    picture.figure_place = FigurePlace::Alone;
}

/// The area of one of so many boxes, which go round clockwise from the upper left corner.
fn area(place: usize, count: usize) -> [usize; 4] {
    let columns = count.div_ceil(2);
    let is_upper = place < columns;
    let column = if is_upper { place } else { 2 * columns - 1 - place };
    let [left, width] = part([0, 100], column, columns, BOX_GAP);
    [left, if is_upper { 0 } else { 100 - BOX_HEIGHT }, width, BOX_HEIGHT]
}

fn coin(number: u64) -> Cell {
    let mut coin = Cell::new(token(number), TOKEN, true);
    coin.sign = Some(Sign::new("Coins"));
    coin
}

/// A token that no server has is on its way or lost. The server with the highest number sent it.
fn add_loose_token(board: &mut Tree, moment: &Moment<'_>) {
    let nodes = moment.node_ids();
    let disk = |node: &NodeId| cards::durable(moment, *node);
    let Some(sender) = nodes.iter().max_by_key(|node| disk(node).token) else { return };
    let number = disk(sender).token;
    let is_saved = moment.storages[sender.index()].disk.token == number;
    if !is_saved || nodes.iter().any(|node| disk(node).has_token) {
        return;
    }
    let is_lost = moment.in_flight.iter().all(|(from, ..)| from != sender);
    let heading = match is_lost {
        true => Cell::new(Phrase::new("lost"), Tint::Warning, false),
        false => Cell::new(Phrase::new("on-its-way"), TOKEN, false),
    };
    let look = |cell| if is_lost { struck(cell) } else { cell };
    let (.., arrow) = &mut board.arrows[sender.index()];
    *arrow = look(Cell::new(token(number), heading.tint, is_lost));
    // An odd number of servers leaves a corner free, and has an arrow through the middle.
    let place = if nodes.len() % 2 == 1 { area(nodes.len(), nodes.len()) } else { MIDDLE };
    add_box(board, place, heading, [look(coin(number))].into(), None);
}

/// The arrow to a server's successor, with what has become of a recent copy of the token on it.
fn fate_of_copy(moment: &Moment<'_>, from: NodeId) -> Cell {
    let notes = latest(moment.notes(&[note::PASSES_AGAIN, note::IGNORES_OLD_TOKEN]));
    let is_recent = |noted: &&Noted| moment.now.since(noted.time).0 < moment.config.retry.0 / 2;
    let sent = notes.iter().rfind(|noted| noted.node == from && noted.kind == note::PASSES_AGAIN);
    let copy = sent.filter(is_recent).and_then(|sent| pass_after(moment, from, sent.time, &notes));
    let Some(copy) = copy else { return bare(Tint::Quiet) };
    let cell =
        |id, pass: &Pass, tint| Cell::new(Phrase::new(id).with("number", pass.number), tint, true);
    match pass_after(moment, from, copy.time, &notes) {
        _ if !copy.is_ignored => cell("copy-accepted", &copy, Tint::Good),
        Some(next) if !next.is_ignored => cell("token-after-copy", &next, Tint::Good),
        _ => struck(cell("copy-ignored", &copy, Tint::Plain)),
    }
}
