//! The chain of workers around the last failure: above the supervisor the lives that they had then,
//! and below it those that have begun since.

use super::{FIRST_WORKER, Moment, address_at, edges};
use crate::shared::declare::board::{add_box, add_label, part, struck};
use crate::supervision::config::SUPERVISOR;
use crate::supervision::node_state::Node;
use crate::supervision::protocol_info::note;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, PastNote, Phrase, Tint, Tree};
use faultline_kernel::{NodeId, Time};

/// Where the workers begin beside the names of their rows, and their width together.
const ACROSS: [usize; 2] = [10, 90];
/// The percentage of the place of a worker that the arrows get.
const GAP: usize = 46;

/// One life of a worker.
#[derive(Clone, Copy)]
struct Shown {
    /// Its box.
    place: usize,
    began: Time,
    runs: bool,
}

struct Chain<'a> {
    moment: &'a Moment<'a>,
    begins: Vec<PastNote>,
    board: Tree,
}

impl Chain<'_> {
    fn add_life(
        &mut self,
        worker: NodeId,
        top: usize,
        began: Time,
        state: (&'static str, Tint),
    ) -> Shown {
        let (rank, count) = (worker.index() - FIRST_WORKER.index(), self.moment.config.workers);
        let [left, width] = part(ACROSS, rank, count as usize, GAP);
        let runs = !matches!(state.0, "has-failed" | "is-stopped");
        let address = address_at(self.moment, &self.begins, worker, began);
        let cells = [Phrase::of(worker), address].map(|it| Cell::new(it, state.1, runs));
        let [heading, chip] = cells.map(|it| if runs { it } else { struck(it) });
        let (chips, line) = (Vec::from([chip]), Some(Phrase::new(state.0)));
        let place = add_box(&mut self.board, [left, top, width, 30], heading, chips, line);
        Shown { place, began, runs }
    }

    /// The way of orders from a life to one of the worker before it.
    fn add_way(&mut self, (from, to): (Shown, Shown), before: NodeId, is_lost: bool) {
        let address = address_at(self.moment, &self.begins, before, from.began);
        let id = if is_lost { "order-lost" } else { "sends-to-address" };
        let tint = match (from.runs, to.runs && to.began <= from.began) {
            (false, _) => Tint::Quiet,
            (_, false) => Tint::Warning,
            (true, true) => Tint::Plain,
        };
        let mut look = Cell::new(Phrase::new(id).with_phrase("old", address), tint, from.runs);
        look.is_struck = is_lost;
        self.board.arrows.push((from.place, to.place, look));
    }
}

pub(super) fn board(moment: &Moment<'_>) -> Tree {
    let failure = moment.past.notes(&[note::FAILS]).pop();
    let since = failure.map_or(moment.now, |it| it.0);
    let begins = moment.past.notes(&[note::BEGINS]);
    let mut chain = Chain { moment, begins, board: Tree::new(Phrase::new("chain")) };
    let name = Cell::new(Phrase::of(SUPERVISOR), Tint::Quiet, false);
    let (commands, losses) =
        (edges::commands(moment, since), moment.past.notes(&[note::ADDRESS_IS_GONE]));
    let area = [ACROSS[0], 45, ACROSS[1], 10];
    let supervisor = add_box(&mut chain.board, area, name, Vec::new(), None);
    let mut before: [Option<Shown>; 2] = [None; 2];
    for worker in (0..moment.config.workers).map(|it| NodeId(FIRST_WORKER.0 + it)) {
        let node = moment.storages[worker.index()].node.as_ref();
        let runs = node.map(Node::life).is_some_and(|it| it.is_running());
        let own = || chain.begins.iter().filter(|it| it.1 == worker).map(|it| it.0);
        let (earlier, later) = (own().rfind(|it| *it <= since), own().rfind(|it| *it > since));
        let has_failed = failure.is_some_and(|it| it.1 == worker);
        let state = match later {
            _ if has_failed => ("has-failed", Tint::Warning),
            None if runs => ("runs", Tint::Hue(1)),
            Some(_) | None => ("is-stopped", Tint::Quiet),
        };
        let old = earlier.map(|began| chain.add_life(worker, 0, began, state));
        let state = if runs { ("runs-afresh", Tint::Good) } else { ("is-stopped", Tint::Quiet) };
        let new = later.map(|began| chain.add_life(worker, 70, began, state));
        // One that runs on stands in both rows if the next has started anew and sends to it.
        let is_needed = chain.begins.iter().any(|it| it.1.0 == worker.0 + 1 && it.0 > since);
        let kept = earlier.filter(|_| is_needed && runs && later.is_none() && !has_failed);
        let kept = kept.map(|began| chain.add_life(worker, 70, began, ("runs-on", Tint::Hue(1))));
        let is_lost = losses.iter().any(|it| it.0 > since && it.2.args[0] == worker.into());
        for (way, is_lost) in
            [(old.zip(before[0]), is_lost && new.is_none()), (new.zip(before[1]), false)]
        {
            way.into_iter().for_each(|way| chain.add_way(way, NodeId(worker.0 - 1), is_lost));
        }
        let report = Cell::new(Phrase::new("fails"), Tint::Warning, true);
        chain
            .board
            .arrows
            .extend(old.filter(|_| has_failed).map(|it| (it.place, supervisor, report)));
        for (life, is_start) in [(old.filter(|_| !has_failed), false), (new, true)] {
            let command = commands.iter().rfind(|it| (it.actor, it.is_start) == (worker, is_start));
            let tint = if is_start { Tint::Good } else { Tint::Plain };
            let arrow = life.zip(command).map(|(life, it)| (life.place, it.words.clone()));
            chain
                .board
                .arrows
                .extend(arrow.map(|it| (supervisor, it.0, Cell::new(it.1, tint, true))));
        }
        before = [old, new.or(kept)];
    }
    add_label(&mut chain.board, [0, 5, 9, 20], Phrase::new("old-lives"));
    if chain.begins.iter().any(|it| it.0 > since && it.1 >= FIRST_WORKER) {
        add_label(&mut chain.board, [0, 75, 9, 20], Phrase::new("new-lives"));
    }
    chain.board
}
