//! The way of a value through the rounds: from a coordinator to the votes of its round, and from
//! these by a report to the next coordinator.

use super::Moment;
use super::reports::{Report, Reports};
use super::rounds::{perhaps, shown_rounds, title, vote_in, votes};
use crate::fastpaxos::coordinator::is_fast;
use crate::fastpaxos::node_state::Role;
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_deeds::{Ballots, Deed, last_of};
use crate::shared::presentation::board::{add_box, bare, captioned, slot};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Phrase, Tint, Tree};
use faultline_kernel::{NodeId, Value};

/// How many rounds have space, one below the other.
const ROUNDS_MAX: usize = 3;
/// The measures of the boxes, in percent of the board.
const ROW_PITCH: usize = 36;
const BOX_HEIGHT: usize = 27;
const COORDINATOR_WIDTH: usize = 28;
const VOTES_WIDTH: usize = 52;

pub(super) fn board(moment: &Moment<'_>, ballots: &Ballots) -> Tree {
    let mut board = Tree::new(title(moment));
    let mut rounds = shown_rounds(ballots);
    // A round of which no acceptor knows has no part in the way.
    rounds.retain(|round| ballots.in_ballot(*round).any(|it| ballots.acceptors.contains(&it.node)));
    if rounds.is_empty() {
        rounds.push(Ballot(1));
    }
    let latest = Reports::of(moment, ballots, rounds[rounds.len() - 1]);
    let mut boxes: Vec<(Ballot, usize)> = Vec::new();
    for (row, &round) in last_of(&rounds, ROUNDS_MAX).iter().enumerate() {
        let top = row * ROW_PITCH;
        let votes = add_round(&mut board, moment, ballots, round, top, &latest);
        boxes.push((round, votes));
        let Some(&owner) = ballots.owners(round).first() else { continue };
        let proposal = ballots.in_ballot(round).find_map(Deed::proposal);
        let wish = client_wish(moment, owner).filter(|_| round == latest.round);
        let coordinator = add_coordinator(&mut board, owner, top, wish, proposal);
        board.arrows.extend(proposal.map(|value| (coordinator, votes, bare(Tint::Of(value)))));
        let reports = Reports::of(moment, ballots, round);
        if let Some(vote) = reports.latest()
            && let Some(witness) = reports.all.iter().rposition(|it| it.vote() == Some(vote))
            && let Some((_, source)) = boxes.iter().find(|(round, _)| *round == vote.ballot)
        {
            let words = Phrase::new("witness").with("acceptor", ballots.acceptors[witness]);
            let mut arrow = Cell::new(words.with("value", vote.value), Tint::Of(vote.value), true);
            arrow.is_struck = proposal.is_some() && moment.config.sabotage.ignore_accepted;
            board.arrows.push((*source, coordinator, arrow));
        }
    }
    board
}

/// The value that a client has asked a coordinator for.
fn client_wish(moment: &Moment<'_>, node: NodeId) -> Option<Value> {
    let Role::Coordinator(coordinator) = &moment.memory(node)?.role else { return None };
    coordinator.client_value.map(Value::from)
}

/// A coordinator with what its client wants, which is struck out once it has proposed another.
fn add_coordinator(
    board: &mut Tree,
    node: NodeId,
    top: usize,
    wish: Option<Value>,
    proposal: Option<Value>,
) -> usize {
    let chip = |value| Cell::new(Phrase::of(value), Tint::Of(value), false);
    let wished = wish.filter(|_| wish != proposal).map(|value| {
        let mut cell = captioned(chip(value), Some(Phrase::new("client-wants")));
        cell.is_struck = proposal.is_some();
        cell
    });
    let proposed = captioned(proposal.map_or_else(slot, chip), Some(Phrase::new("hands-on")));
    let chips = wished.into_iter().chain([proposed]).collect();
    let heading = Cell::new(Phrase::of(node), proposal.map_or(Tint::Plain, Tint::Of), false);
    add_box(board, [0, top, COORDINATOR_WIDTH, BOX_HEIGHT], heading, chips, None)
}

/// The votes of a round. While the latest coordinator weighs its reports of a value in it, the
/// acceptors that it has not heard count as possible votes. The last round says who is down.
fn add_round(
    board: &mut Tree,
    moment: &Moment<'_>,
    ballots: &Ballots,
    round: Ballot,
    top: usize,
    latest: &Reports,
) -> usize {
    let doubt =
        latest.latest().filter(|it| it.ballot == round && is_fast(round) && !latest.has_decided);
    let chip = |(&acceptor, report): (&NodeId, &Report)| {
        let vote = vote_in(ballots, round, acceptor);
        let vote = vote.map(|value| Cell::new(Phrase::of(value), Tint::Of(value), true));
        let guess = doubt.filter(|_| *report == Report::Unheard);
        let caption = if guess.is_some() {
            Phrase::new("unheard")
        } else if round == latest.round && moment.memory(acceptor).is_none() {
            Phrase::new("is-down")
        } else {
            Phrase::of(acceptor)
        };
        let guess = guess.map(|vote| perhaps(vote.value, Tint::Of(vote.value)));
        captioned(vote.or(guess).unwrap_or_else(slot), Some(caption))
    };
    let chips = ballots.acceptors.iter().zip(&latest.all).map(chip).collect();
    let column = votes(moment, ballots, round);
    let choice = ballots.choices.iter().find(|choice| choice.ballot == round);
    let best_case = doubt.filter(|_| choice.is_none()).map(|vote| {
        let words =
            Phrase::new("best-case").with("count", latest.possible_voters(vote).len() as u64);
        words.with("enough", moment.config.quorum(round).enough)
    });
    let tint = choice.map_or(Tint::Plain, |choice| Tint::Of(choice.value));
    let heading = Cell::new(column.heading, tint, choice.is_some());
    let line = best_case.or(column.quorum.map(|(_, words)| words));
    add_box(board, [100 - VOTES_WIDTH, top, VOTES_WIDTH, BOX_HEIGHT], heading, chips, line)
}
