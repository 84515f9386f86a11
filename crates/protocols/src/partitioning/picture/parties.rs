//! The first addition of a server as a board: where the keys are that move to it, and who waits for
//! whom. It has one of the servers that give keys.

use super::handover::Handover;
use super::{letter, tint};
use crate::partitioning::Message;
use crate::partitioning::config::ROUTER;
use crate::partitioning::protocol_info::note;
use crate::shared::declare::board::{add_box, add_label, bare, slot, struck};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Phrase, Sign, Tint, Tree};
use faultline_kernel::{NodeId, Span};

/// So many keys, or reports of servers, are in a box.
const CHIPS_MAX: usize = 8;
/// The place of the message with the keys, between their two owners.
const MESSAGE: [usize; 4] = [37, 56, 26, 44];

fn signed(mut cell: Cell, sign: Sign) -> Cell {
    cell.sign = Some(sign);
    cell
}

fn named(node: NodeId) -> Cell {
    Cell::new(Phrase::of(node), if node == ROUTER { Tint::Quiet } else { tint(node) }, false)
}

fn warning(words: Phrase) -> Cell {
    Cell::new(words, Tint::Warning, true)
}

impl Handover<'_> {
    pub(super) fn board(&self) -> Tree {
        let givers = || self.moving.iter().map(|it| it.1);
        let untold = givers().find(|it| self.arrival(*it, "change").is_none());
        let is_once = self.moment.config.sabotage.send_once;
        let giver = untold.filter(|_| is_once).or_else(|| givers().next());
        let mut board = Tree::new(self.cluster.summary().0);
        let Some((giver, newcomer)) = giver.zip(self.newcomer) else {
            add_box(&mut board, [30, 30, 40, 30], named(ROUTER), Vec::new(), None);
            return board;
        };
        if self.cluster.is_changing() && self.cluster.list.contains(newcomer) {
            board.title = Phrase::new("is-added").with("server", newcomer);
        }
        if is_once {
            self.add_waits(&mut board, giver, newcomer);
        } else {
            self.add_transfer(&mut board, giver, newcomer);
        }
        board
    }

    /// A chip for each key of the giver that moves, in the look that it has in one box.
    fn chips(&self, giver: NodeId, look: impl Fn(u32, Cell) -> Cell) -> Vec<Cell> {
        let chip = |key| look(key, Cell::new(Phrase::of(key), tint(giver), true));
        self.keys(giver).take(CHIPS_MAX).map(chip).collect()
    }

    /// The keys at their old owner, struck out once they are gone, and at their new one.
    fn holdings(&self, giver: NodeId, newcomer: NodeId) -> [Vec<Cell>; 2] {
        let gone = |key| struck(Cell::new(Phrase::of(key), tint(giver), false));
        [
            self.chips(giver, |key, chip| if self.has(giver, key) { chip } else { gone(key) }),
            self.chips(giver, |key, chip| if self.has(newcomer, key) { chip } else { slot() }),
        ]
    }

    fn is_under_way(&self, from: NodeId, to: NodeId, is_it: fn(&Message) -> bool) -> bool {
        self.moment.in_flight.iter().any(|it| (it.0, it.1) == (from, to) && is_it(it.2))
    }

    /// The old owner, the message with the keys, and the new owner.
    fn add_transfer(&self, board: &mut Tree, giver: NodeId, newcomer: NodeId) {
        let [old, new] = self.holdings(giver, newcomer);
        let has_any = |server| self.keys(giver).any(|key| self.has(server, key));
        let line = Phrase::new(if has_any(giver) { "old-owner" } else { "has-deleted" });
        let from = add_box(board, [0, 56, 26, 44], named(giver), old, Some(line));
        let line = Phrase::new(if has_any(newcomer) { "new-owner" } else { "lacks-keys" });
        let to = add_box(board, [74, 56, 26, 44], named(newcomer), new, Some(line));
        let is_sent =
            self.moment.past.notes_made_known(&[note::GIVES]).iter().any(|it| it.1 == giver);
        let has_come = self.arrival(newcomer, "keys").is_some();
        let bound_for = Some(Phrase::new("bound-for").with("server", newcomer));
        if self.is_under_way(giver, newcomer, |it| matches!(it, Message::Keys { .. })) {
            let heading = Cell::new(Phrase::new("on-the-way"), tint(giver), false);
            let way = add_box(board, MESSAGE, heading, self.chips(giver, |_, it| it), bound_for);
            let ahead = Cell::new(Phrase::default(), tint(giver), false);
            board.arrows.extend([(from, way, bare(tint(giver))), (way, to, ahead)]);
        } else if has_come {
            let words = self.about("sends-keys", giver);
            board.arrows.push((from, to, Cell::new(words, tint(giver), true)));
        } else if is_sent {
            let heading = struck(Cell::new(Phrase::new("lost-message"), Tint::Warning, false));
            let chips = self.chips(giver, |key, _| struck(warning(Phrase::of(key))));
            let way = add_box(board, MESSAGE, heading, chips, bound_for);
            board.arrows.extend([(from, way, bare(tint(giver)))]);
            board.arrows.extend([(way, to, struck(bare(Tint::Warning)))]);
            if !has_any(giver) {
                board.title = self.about("nowhere", giver);
            }
        }
        let line = Some(self.list_of(ROUTER));
        let router = add_box(board, [74, 4, 26, 24], named(ROUTER), Vec::new(), line);
        let misses = self.moment.past.notes(&[note::MISSES]);
        let Some((.., miss)) = misses.iter().rfind(|it| it.2.args[0] == newcomer.into()) else {
            return;
        };
        let about = |id| Phrase::new(id).with("key", miss.args[1]);
        let heading = Cell::new(Phrase::new("reader"), Tint::Quiet, false);
        let told = Vec::from([warning(about("no-such-key"))]);
        let client = add_box(board, [20, 4, 43, 24], heading, told, None);
        board.arrows.extend([
            (router, to, Cell::new(about("asks-for"), Tint::Plain, true)),
            (to, router, warning(Phrase::new("not-here"))),
            (router, client, bare(Tint::Warning)),
        ]);
    }

    /// The router with the reports that it has, the fate of its lists, and who waits.
    fn add_waits(&self, board: &mut Tree, giver: NodeId, newcomer: NodeId) {
        let router = self.cluster.router.filter(|_| self.cluster.is_changing());
        let awaits = |server| router.is_some_and(|it| it.change.unfinished.contains(&server));
        let report = |server: &NodeId| {
            let name = Phrase::of(letter(*server));
            match awaits(*server) {
                true => signed(warning(name), Sign::new("Hourglass")),
                false => signed(Cell::new(name, Tint::Quiet, false), Sign::new("Check")),
            }
        };
        let servers = self.cluster.list.servers.iter().filter(|_| router.is_some());
        let reports = servers.take(CHIPS_MAX).map(report).collect();
        let line = if router.is_some() { Phrase::new("reports") } else { self.list_of(ROUTER) };
        let hub = add_box(board, [32, 0, 68, 30], named(ROUTER), reports, Some(line));
        let [old, new] = self.holdings(giver, newcomer);
        let from = add_box(board, [26, 66, 40, 34], named(giver), old, Some(self.list_of(giver)));
        let line = Some(self.list_of(newcomer));
        let to = add_box(board, [78, 66, 22, 34], named(newcomer), new, line);
        for (server, place, left) in [(giver, from, 32), (newcomer, to, 78)] {
            let has_come = self.arrival(server, "change").is_some();
            let is_list = |it: &Message| matches!(it, Message::Change { .. });
            if has_come || self.is_under_way(ROUTER, server, is_list) {
                let list = Cell::new(Phrase::new("new-list"), Tint::Plain, has_come);
                board.arrows.push((hub, place, list));
            } else if !self.moment.past.notes_made_known(&[note::ADDS]).is_empty() {
                add_label(board, [left, 56, 7, 9], Phrase::new("is-lost"));
                let list = struck(Cell::new(Phrase::new("new-list"), Tint::Plain, true));
                board.arrows.push((hub, board.branches.len() - 1, list));
                let waits = awaits(server).then(|| (hub, place, warning(Phrase::new("waits-for"))));
                board.arrows.extend(waits);
            }
        }
        let held = router.and_then(|it| it.open.values().find(|it| it.server.is_none()));
        let Some(held) = held else { return };
        let key = Cell::new(Phrase::new("key").with("key", held.key), Tint::Warning, true);
        let waited = Span::millis(self.moment.now.since(held.since).0 / 1_000);
        let heading = Cell::new(Phrase::new("reader"), Tint::Quiet, false);
        let chips = Vec::from([signed(key, Sign::new("Hourglass"))]);
        let line = Some(Phrase::new("so-far").with("time", waited));
        let client = add_box(board, [0, 0, 18, 30], heading, chips, line);
        board.arrows.push((client, hub, warning(Phrase::new("waits-for"))));
    }
}
