//! The table of rounds: the votes in each, what its coordinator has heard of the earlier ones, and
//! which values may have been chosen for all that it knows.

use super::reports::{Report, Reports};
use super::{Moment, graph};
use crate::fastpaxos::Message;
use crate::fastpaxos::coordinator::is_fast;
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_deeds::{Act, Ballots, CastVote, Deed, distinct, last_of};
use crate::shared::consensus::ballot_table::{BALLOTS_MAX, BallotTable};
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, Column, Figure, FigurePlace, Grid, Illustration, Phrase, SideCount, Sign, Structure,
    Tint, Trail,
};
use faultline_kernel::{NodeId, Value};

/// For how many values a coordinator's count is shown.
const VALUES_MAX: usize = 2;
/// The table's share of the stage, in percent.
const TABLE_SHARE: u8 = 48;

pub(super) fn picture(moment: &Moment<'_>, ballots: &Ballots) -> Illustration {
    let (roles, mut picture) = (moment.config.roles, graph::quiet_nodes(moment, ballots));
    if let Some(graph) = &mut picture.graph {
        // The acceptors stay beside their rows, and the title of the table has the quorums.
        graph.keeps_places = true;
        graph.count = SideCount::None;
    }
    // Among several coordinators, the learners are beside the point.
    for learner in nodes(roles.learners()).filter(|_| roles.coordinators > 1) {
        picture.cards[learner.index()].is_idle = true;
    }
    // All others talk to the acceptors, which stand beside their rows.
    let (mut others, acceptors) = (Vec::from_iter(nodes(roles.proposers())), &ballots.acceptors);
    picture.structure = if roles.proposers + roles.coordinators < roles.acceptors {
        let middle = others.len().div_ceil(2);
        others.splice(middle..middle, nodes(roles.coordinators()));
        others.extend(nodes(roles.learners()));
        Structure::Tiers([others, acceptors.clone()].into())
    } else {
        let counters = nodes(roles.coordinators()).chain(nodes(roles.learners()));
        Structure::Tiers([others, acceptors.clone(), counters.collect()].into())
    };
    // Once a value is chosen, the table has all that matters of where it came from.
    let sources = acceptors.iter().filter_map(|acceptor| source(ballots, *acceptor));
    picture.trails = Some(sources.filter(|_| ballots.choices.is_empty()).collect());
    picture.figure = Some(Figure::Grid(grid(moment, ballots)));
    picture.figure_place = FigurePlace::Right(TABLE_SHARE);
    picture
}

/// An arrow to an acceptor from the node whose value it has accepted, until the next round begins.
fn source(ballots: &Ballots, acceptor: NodeId) -> Option<Trail> {
    let vote = ballots.of_node(acceptor).rfind(|deed| deed.vote().is_some())?;
    let latest = ballots.deeds.iter().rfind(|it| it.act == Act::Starts || it.begins_phase_2())?;
    let value = vote.vote().filter(|_| latest.ballot == vote.ballot && latest.time <= vote.time)?;
    let proposal = ballots.in_ballot(vote.ballot).find(|deed| deed.proposal() == Some(value));
    let sender =
        proposal.or_else(|| ballots.deeds.iter().find(|it| it.act == Act::Sends(value)))?;
    Some(Trail::arrow(sender.node, acceptor, Tint::Of(value)))
}

/// The earlier rounds that have votes, and then the latest with its reports.
fn grid(moment: &Moment<'_>, ballots: &Ballots) -> Grid {
    let mut grid = Grid::new(title(moment), &ballots.acceptors);
    let rounds = shown_rounds(ballots);
    let Some((&last, earlier)) = rounds.split_last() else { return grid };
    grid.columns.extend(earlier.iter().map(|round| votes(moment, ballots, *round)));
    let reports = Reports::of(moment, ballots, last);
    let mut votes = votes(moment, ballots, last);
    if ballots.owners(last).len() > 1 {
        add_race(&mut votes, moment, ballots, last);
    }
    let has_votes = votes.cells.iter().any(Option::is_some);
    let counts = if has_votes { Vec::new() } else { counts(moment, ballots, &reports) };
    // Reports that have left the coordinator free say nothing about the votes that follow.
    let is_free = reports.latest().is_some_and(|vote| {
        is_fast(vote.ballot)
            && reports.possible_voters(vote).len() < moment.config.fast_quorum.enough as usize
    });
    if counts.is_empty() && !(has_votes && is_free) {
        grid.columns.extend(heard(moment, ballots, &reports));
    }
    grid.columns.extend(counts);
    if has_votes || grid.columns.len() < 2 {
        grid.columns.push(votes);
    }
    grid
}

/// The latest round, after those that have votes.
pub(super) fn shown_rounds(ballots: &Ballots) -> Vec<Ballot> {
    let mut rounds = ballots.numbers();
    let last = rounds.pop();
    rounds.retain(|round| ballots.in_ballot(*round).any(|deed| deed.vote().is_some()));
    last_of(&rounds, BALLOTS_MAX).iter().copied().chain(last).collect()
}

pub(super) fn title(moment: &Moment<'_>) -> Phrase {
    let (fast, classic) = (moment.config.fast_quorum.enough, moment.config.classic_quorum.enough);
    let id = if fast == classic { "one-quorum-size" } else { "quorum-sizes" };
    Phrase::new(id).with("fast", fast).with("classic", classic)
}

fn table<'a>(moment: &Moment<'_>, ballots: &'a Ballots) -> BallotTable<'a> {
    BallotTable {
        ballots,
        ignores_reports: moment.config.sabotage.ignore_accepted,
        lock: Sign::new("Lock"),
        open_lock: Sign::new("LockOpen"),
    }
}

/// The votes of a round, and below them how many the leading value has, unless it is chosen.
pub(super) fn votes(moment: &Moment<'_>, ballots: &Ballots, round: Ballot) -> Column {
    let (table, enough) = (table(moment, ballots), moment.config.quorum(round).enough);
    let vote_of = |acceptor: &NodeId| vote_in(ballots, round, *acceptor);
    let values: Vec<Value> = ballots.acceptors.iter().filter_map(vote_of).collect();
    let count = |value: &Value| values.iter().filter(|other| *other == value).count();
    let leading = values.iter().max_by_key(|value| count(value));
    // A promise not to vote matters where one more vote would choose a value.
    let is_close = leading.is_some_and(|value| count(value) + 1 == enough as usize);
    let cell = |acceptor: &NodeId| {
        let vote = vote_of(acceptor);
        table.vote_cell(round, *acceptor, vote).filter(|_| is_close || vote.is_some())
    };
    let heading = match ballots.owners(round).len() {
        _ if is_fast(round) => "fast-round",
        ..=1 => "classic-round",
        _ => "ballot",
    };
    let heading = Phrase::new(heading).with("ballot", round);
    let mut column = Column::new(heading, ballots.acceptors.iter().map(cell).collect());
    if let Some(leading) = leading {
        let words = Phrase::new("too-few-votes").with("count", count(leading) as u64);
        column.quorum = Some((Vec::new(), words.with("enough", enough)));
        table.outline_choice(&mut column, round, *leading);
    }
    column
}

pub(super) fn vote_in(ballots: &Ballots, round: Ballot, acceptor: NodeId) -> Option<Value> {
    ballots.in_ballot(round).filter(|deed| deed.node == acceptor).find_map(Deed::vote)
}

/// In a round with several proposals: the values that are on their way to each acceptor, and above
/// a vote the value that came too late.
fn add_race(votes: &mut Column, moment: &Moment<'_>, ballots: &Ballots, round: Ballot) {
    let proposals = distinct(ballots.in_ballot(round).filter_map(Deed::proposal));
    for (cell, acceptor) in votes.cells.iter_mut().zip(&ballots.acceptors) {
        if let (Some(cell), Some(vote)) = (cell.as_mut(), vote_in(ballots, round, *acceptor)) {
            let late = proposals.iter().find(|value| **value != vote);
            cell.above = late.map(|value| Phrase::new("too-late").with("value", *value));
            continue;
        }
        let is_coming = |value: &Value| {
            moment.in_flight.iter().any(|(_, to, message)| {
                let Message::Accept(vote) = message else { return false };
                to == acceptor && vote.ballot == round && Value::from(vote.value) == *value
            })
        };
        match Vec::from_iter(proposals.iter().copied().filter(is_coming))[..] {
            [] => {}
            [value] => *cell = Some(perhaps(value, Tint::Of(value))),
            [first, .., last] => {
                let words = Phrase::new("either").with("first", first).with("last", last);
                *cell = Some(Cell::new(words, Tint::Warning, false));
            }
        }
    }
}

pub(super) fn perhaps(value: Value, tint: Tint) -> Cell {
    Cell::new(Phrase::new("perhaps").with("value", value), tint, false)
}

/// The reports on which a coordinator decides, once one of them has a vote.
fn heard(moment: &Moment<'_>, ballots: &Ballots, reports: &Reports) -> Option<Column> {
    let start = ballots.starts().find(|start| start.ballot == reports.round)?;
    let latest = reports.latest()?.ballot;
    let has_older = reports.votes().any(|vote| vote.ballot < latest);
    let cell = |report: &Report| {
        let Report::Heard(vote) = *report else {
            return Cell::new(Phrase::new("unheard"), Tint::Quiet, false);
        };
        let mut cell = table(moment, ballots).report_cell(reports.round, vote);
        if let Some(vote) = vote.filter(|_| has_older) {
            cell.above = Some(Phrase::new("from-round").with("ballot", vote.ballot));
            cell.tint = if vote.ballot < latest { Tint::Quiet } else { cell.tint };
        }
        cell
    };
    let heading = Phrase::new("coordinator-hears").with("coordinator", start.node);
    Some(Column::new(heading, reports.all.iter().map(cell).map(Some).collect()))
}

/// How a coordinator has weighed the votes of a single fast round: for each value, the acceptors
/// that may have voted for it.
fn counts(moment: &Moment<'_>, ballots: &Ballots, reports: &Reports) -> Vec<Column> {
    let votes = distinct(reports.votes());
    let is_weighed = |vote: &CastVote| is_fast(vote.ballot) && vote.ballot == votes[0].ballot;
    if !reports.has_decided || !votes.iter().all(is_weighed) {
        return Vec::new();
    }
    let column = |&vote: &CastVote| {
        let cell = |report: &Report| match *report {
            Report::Unheard => {
                let mut cell = perhaps(vote.value, Tint::Quiet);
                cell.above = Some(Phrase::new("unheard"));
                Some(cell)
            }
            Report::Heard(told) => (told == Some(vote))
                .then(|| table(moment, ballots).report_cell(reports.round, told)),
        };
        let rows = reports.possible_voters(vote);
        let heading = Phrase::new("at-most").with("value", vote.value);
        let cells = reports.all.iter().map(cell).collect();
        let mut column = Column::new(heading.with("count", rows.len() as u64), cells);
        column.quorum = Some(match rows.len() >= moment.config.fast_quorum.enough as usize {
            true => (rows, Phrase::new("may-be-chosen")),
            false => (Vec::new(), Phrase::new("cannot-be-chosen")),
        });
        column.quorum_tint = Tint::Of(vote.value);
        column.is_quorum_open = true;
        column
    };
    votes.iter().take(VALUES_MAX).map(column).collect()
}
