//! The chain of workers around the last failure: above the supervisor the lives that they had then,
//! and below it those that have begun since.

use super::{Moment, RUNNING, commands, letter, running_worker, workers};
use crate::shared::presentation::board::{add_box, add_label, part, struck};
use crate::supervision::config::SUPERVISOR;
use crate::supervision::protocol_info::note;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Noted, Phrase, Tint, Tree};
use faultline_kernel::{NodeId, Time};

/// Where the workers begin beside the names of their rows, and their width together.
const ACROSS: [usize; 2] = [10, 90];
/// The percentage of the place of a worker that the arrows get.
const GAP: usize = 46;
/// The upper edges of the two rows.
const BEFORE: usize = 0;
const AFTER: usize = 70;

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Runs,
    RunsOn,
    RunsAfresh,
    Stopped,
    Failed,
}

/// One life of a worker, which has a box.
struct Life {
    worker: NodeId,
    row: usize,
    began: Time,
    state: State,
}

impl Life {
    fn runs(&self) -> bool {
        !matches!(self.state, State::Stopped | State::Failed)
    }
}

pub(super) fn board(moment: &Moment<'_>) -> Tree {
    let (workers, begins) = (workers(moment), moment.notes(&[note::BEGINS]));
    let failures = moment.notes(&[note::FAILS]).into_iter().map(|note| (note.time, note.node));
    let crashes = moment.past.crashes().into_iter().filter(|(_, node)| workers.contains(node));
    let failure = failures.chain(crashes).max();
    let since = failure.map_or(moment.now, |(time, _)| time);
    let lives = lives(moment, &begins, since, failure.map(|(_, worker)| worker));
    // An address is named by the number of its start: A1, A2 and so on.
    let address = |worker: NodeId, time: Time| {
        let later = begins.iter().filter(|it| it.node == worker && it.time > time).count() as u64;
        let start = u64::from(moment.storages[worker.index()].disk.starts).saturating_sub(later);
        if moment.past.is_named(worker) {
            return Phrase::new("named-address").with("node", worker).with("start", start);
        }
        Phrase::new("address").with("letter", letter(worker)).with("start", start)
    };
    let mut board = Tree::new(Phrase::new("chain"));
    for life in &lives {
        add_life(&mut board, &workers, life, address(life.worker, life.began));
    }
    let losses = moment.notes(&[note::ADDRESS_IS_GONE]);
    for (from, life) in lives.iter().enumerate().filter(|(_, life)| life.state != State::RunsOn) {
        let is_used = |other: &Life| other.row == life.row && other.worker.0 + 1 == life.worker.0;
        let Some(to) = lives.iter().position(is_used) else { continue };
        let is_own = |it: &Noted| it.time > since && it.node_id("sender") == Some(life.worker);
        let is_lost = life.state == State::Runs && losses.iter().any(is_own);
        let id = if is_lost { "order-lost" } else { "sends-to" };
        let words = Phrase::new(id).with_phrase("address", address(lives[to].worker, life.began));
        let tint = match life.runs() {
            false => Tint::Quiet,
            true if lives[to].runs() && lives[to].began <= life.began => Tint::Plain,
            true => Tint::Warning,
        };
        let arrow = Cell::new(words, tint, life.runs());
        board.arrows.push((from, to, if is_lost { struck(arrow) } else { arrow }));
    }
    add_supervisor(&mut board, moment, &lives, since);
    add_label(&mut board, [0, BEFORE + 5, 9, 20], Phrase::new("old-lives"));
    if lives.iter().any(|life| life.row == AFTER) {
        add_label(&mut board, [0, AFTER + 5, 9, 20], Phrase::new("new-lives"));
    }
    board
}

fn lives(moment: &Moment<'_>, begins: &[Noted], since: Time, failed: Option<NodeId>) -> Vec<Life> {
    let mut lives = Vec::new();
    for worker in workers(moment) {
        let runs = running_worker(moment, worker).is_some();
        let starts = || begins.iter().filter(|note| note.node == worker).map(|note| note.time);
        let (earlier, later) =
            (starts().rfind(|it| *it <= since), starts().rfind(|it| *it > since));
        let state = match later {
            _ if failed == Some(worker) => State::Failed,
            None if runs => State::Runs,
            Some(_) | None => State::Stopped,
        };
        lives.extend(earlier.map(|began| Life { worker, row: BEFORE, began, state }));
        // One that runs on stands in both rows if the next has started anew and sends to it.
        let is_needed = begins.iter().any(|it| it.node.0 == worker.0 + 1 && it.time > since);
        let (began, state) = match later {
            Some(_) => (later, if runs { State::RunsAfresh } else { State::Stopped }),
            None => (earlier.filter(|_| is_needed && state == State::Runs), State::RunsOn),
        };
        lives.extend(began.map(|began| Life { worker, row: AFTER, began, state }));
    }
    lives
}

fn add_life(board: &mut Tree, workers: &[NodeId], life: &Life, address: Phrase) {
    let (id, tint) = match life.state {
        State::Runs => ("runs", RUNNING),
        State::RunsOn => ("runs-on", RUNNING),
        State::RunsAfresh => ("runs-afresh", Tint::Good),
        State::Stopped => ("is-stopped", Tint::Quiet),
        State::Failed => ("has-failed", Tint::Warning),
    };
    let cell = |words| match life.runs() {
        true => Cell::new(words, tint, true),
        false => struck(Cell::new(words, tint, false)),
    };
    let rank = workers.partition_point(|worker| *worker < life.worker);
    let [left, width] = part(ACROSS, rank, workers.len(), GAP);
    let (name, chips) = (cell(Phrase::of(life.worker)), Vec::from([cell(address)]));
    add_box(board, [left, life.row, width, 30], name, chips, Some(Phrase::new(id)));
}

/// The supervisor between the rows, with the report of the failure and its commands.
fn add_supervisor(board: &mut Tree, moment: &Moment<'_>, lives: &[Life], since: Time) {
    let ([left, width], name) = (ACROSS, Cell::new(Phrase::of(SUPERVISOR), Tint::Quiet, false));
    let supervisor = add_box(board, [left, 45, width, 10], name, Vec::new(), None);
    let commands = commands(moment, since);
    for (place, life) in lives.iter().enumerate() {
        let is_start = life.row == AFTER;
        let command =
            commands.iter().rfind(|it| it.actor == life.worker && it.is_start == is_start);
        if life.state == State::Failed {
            // A crashed machine reports only when it is back.
            let report = Cell::new(Phrase::new("fails"), Tint::Warning, true);
            board.arrows.extend(moment.memory(life.worker).map(|_| (place, supervisor, report)));
        } else if let Some(command) = command {
            let arrow = Cell::new(command.words.clone(), command.tint, true);
            board.arrows.push((supervisor, place, arrow));
        }
    }
}
