//! A handover as a board: client and router above, and below them the old owner, the message with
//! the keys, and the new owner.

use super::handover::Handover;
use super::{letter, tint};
use crate::partitioning::Message;
use crate::partitioning::config::ROUTER;
use crate::partitioning::protocol_info::note;
use crate::shared::presentation::board::{add_box, add_label, bare, slot, struck};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Phrase, Sign, Tint, Tree};
use faultline_kernel::{NodeId, Span};

/// So many reports of servers are in the box of the router.
const REPORTS_MAX: usize = 8;
const CLIENT: [usize; 4] = [0, 0, 30, 30];
const HUB: [usize; 4] = [42, 0, 58, 30];
const GIVER: [usize; 4] = [0, 62, 28, 38];
const MESSAGE: [usize; 4] = [37, 62, 26, 38];
const TAKER: [usize; 4] = [72, 62, 28, 38];
/// Where a list ends that is lost on its way to the giver, and one to the taker.
const LOST_LISTS: [[usize; 4]; 2] = [[21, 51, 7, 9], [72, 51, 7, 9]];

/// The places of the three nodes on the board.
#[derive(Clone, Copy)]
struct Boxes {
    router: usize,
    giver: usize,
    taker: usize,
}

pub(super) fn board(handover: &Handover<'_>) -> Tree {
    let &Handover { cluster, giver, taker, .. } = handover;
    let mut board = Tree::new(cluster.headline());
    let chips = |server, absent: fn(Cell) -> Cell| {
        let chip = |key: &u32| {
            let has = cluster.keys_of(server).contains(key);
            let chip = Cell::new(Phrase::of(*key), tint(giver), has);
            if has { chip } else { absent(chip) }
        };
        handover.keys.iter().map(chip).collect()
    };
    let mut add = |node: NodeId, area, chips: Vec<Cell>| {
        let colour = if node == ROUTER { Tint::Quiet } else { tint(node) };
        let line = Some(state(handover, node));
        let place =
            add_box(&mut board, area, Cell::new(Phrase::of(node), colour, false), chips, line);
        cluster.mark_if_down(node, &mut board.branches[place]);
        place
    };
    let boxes = Boxes {
        router: add(ROUTER, HUB, reports(handover)),
        giver: add(giver, GIVER, chips(giver, struck)),
        taker: add(taker, TAKER, chips(taker, |_| slot())),
    };
    add_transfer(handover, boxes, &mut board);
    add_lists(handover, boxes, &mut board);
    add_client(handover, boxes, &mut board);
    board
}

/// What matters about a node: that it waits, that it lacks the keys, or else which list it has.
fn state(handover: &Handover<'_>, node: NodeId) -> Phrase {
    let &Handover { cluster, changed, giver, .. } = handover;
    let has_none = handover.keys.iter().all(|key| !cluster.keys_of(node).contains(key));
    let id = match node {
        ROUTER if cluster.is_changing() => "needs-reports",
        _ if node == giver && has_none => "has-deleted",
        _ if node == handover.taker && has_none => "lacks-keys",
        _ if cluster.disks[node.index()].list.contains(changed) => "list-with",
        _ => "list-without",
    };
    Phrase::new(id).with("letter", letter(cluster, changed))
}

/// During a change: which servers have told the router that they are done.
fn reports(handover: &Handover<'_>) -> Vec<Cell> {
    let cluster = handover.cluster;
    let Some(router) = cluster.router.filter(|_| cluster.is_changing()) else { return Vec::new() };
    let report = |server: &NodeId| {
        let is_awaited = router.change.unfinished.contains(server);
        let tint = if is_awaited { Tint::Warning } else { Tint::Quiet };
        let mut cell = Cell::new(Phrase::of(letter(cluster, *server)), tint, is_awaited);
        cell.sign = Some(if is_awaited { Sign::new("Hourglass") } else { Sign::new("Check") });
        cell
    };
    cluster.list.servers.iter().take(REPORTS_MAX).map(report).collect()
}

/// The message with the keys: on its way, arrived or lost.
fn add_transfer(handover: &Handover<'_>, boxes: Boxes, board: &mut Tree) {
    let &Handover { cluster, giver, taker, .. } = handover;
    if handover.arrival(giver, taker, "keys").is_some() {
        let words = Cell::new(handover.about("sends-keys"), tint(giver), true);
        return board.arrows.push((boxes.giver, boxes.taker, words));
    }
    let mut sent = cluster.moment.notes_made_known(&[note::GIVES]).into_iter();
    if handover.begin.is_none_or(|begin| !sent.any(|it| it.node == giver && it.time >= begin)) {
        return;
    }
    let is_lost = !cluster.moment.in_flight.iter().any(|&(from, to, message)| {
        (from, to) == (giver, taker) && matches!(message, Message::Keys { .. })
    });
    let cell = |words, filled| match is_lost {
        true => struck(Cell::new(words, Tint::Warning, filled)),
        false => Cell::new(words, tint(giver), filled),
    };
    let heading = cell(Phrase::new(if is_lost { "lost-message" } else { "on-the-way" }), false);
    let chips = handover.keys.iter().map(|key| cell(Phrase::of(*key), true)).collect();
    let line = Some(Phrase::new("bound-for").with("server", taker));
    let message = add_box(board, MESSAGE, heading, chips, line);
    board.arrows.push((boxes.giver, message, bare(tint(giver))));
    board.arrows.push((message, boxes.taker, cell(Phrase::default(), is_lost)));
    if is_lost && !handover.notes(giver, note::DELETES_EARLY).is_empty() {
        board.title = handover.about("nowhere");
    }
}

/// The new lists that have not reached the two servers: on their way, or lost.
fn add_lists(handover: &Handover<'_>, boxes: Boxes, board: &mut Tree) {
    let &Handover { cluster, giver, taker, .. } = handover;
    let ends = [(giver, boxes.giver), (taker, boxes.taker)];
    for ((server, place), lost) in ends.into_iter().zip(LOST_LISTS) {
        let is_under_way = cluster
            .moment
            .in_flight
            .iter()
            .any(|&(_, to, message)| to == server && matches!(message, Message::Change { .. }));
        let is_sent = cluster.moment.storages[ROUTER.index()].disk.next.is_some();
        let list = Cell::new(Phrase::new("new-list"), Tint::Plain, !is_under_way);
        if is_under_way {
            board.arrows.push((boxes.router, place, list));
        } else if is_sent && cluster.disks[server.index()].list.version < cluster.list.version {
            add_label(board, lost, Phrase::new("is-lost"));
            board.arrows.push((boxes.router, board.branches.len() - 1, struck(list)));
        }
    }
}

/// A client that waits for a key that moves, or that was told that there is no such key.
fn add_client(handover: &Handover<'_>, boxes: Boxes, board: &mut Tree) {
    let cluster = handover.cluster;
    let warning = |words| Cell::new(words, Tint::Warning, true);
    let heading = Cell::new(Phrase::new("reader"), Tint::Quiet, false);
    let mut open = cluster.router.iter().flat_map(|router| router.open.values());
    let mut misses = handover.notes(ROUTER, note::MISSES).into_iter();
    if let Some(held) = open.find(|request| request.server.is_none()) {
        let mut key = warning(Phrase::new("key").with("key", held.key));
        key.sign = Some(Sign::new("Hourglass"));
        let waited = Span::millis(cluster.moment.now.since(held.since).0 / 1_000);
        let line = Some(Phrase::new("so-far").with("time", waited));
        let client = add_box(board, CLIENT, heading, Vec::from([key]), line);
        board.arrows.push((client, boxes.router, warning(Phrase::new("waits-for"))));
    } else if let Some(miss) = misses.rfind(|it| it.node_id("server") == Some(handover.taker)) {
        let about = |id| Phrase::new(id).with("key", miss.value("key"));
        let told = Vec::from([warning(about("no-such-key"))]);
        let client = add_box(board, CLIENT, heading, told, None);
        board.arrows.extend([
            (boxes.router, boxes.taker, Cell::new(about("asks-for"), Tint::Plain, true)),
            (boxes.taker, boxes.router, warning(Phrase::new("not-here"))),
            (boxes.router, client, bare(Tint::Warning)),
        ]);
    }
}
