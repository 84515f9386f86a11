//! The table of rounds: the votes in each, what its coordinator has heard of the earlier ones, and
//! which values may have been chosen for all that it knows.

use super::super::Message;
use super::super::coordinator::is_fast;
use super::super::node_state::Role;
use super::Moment;
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_deeds::Act;
use crate::shared::consensus::ballot_table::{BallotTable, promise_cell};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Column, Grid, Phrase, Sign, Tint};
use faultline_kernel::{NodeId, Value};

/// What a coordinator has heard from an acceptor: `None` if nothing, and else its last vote.
pub(super) type Report = Option<Option<(Ballot, Value)>>;

/// For how many values a coordinator's count is shown.
const VALUES_MAX: usize = 2;
/// For how many columns the table has slots if it is the whole stage.
const HISTORY_SLOTS: usize = 5;

pub(super) fn grid(moment: &Moment<'_>, table: &BallotTable<'_>) -> Grid {
    let config = moment.config;
    let (fast, classic) = (config.fast_quorum.enough, config.classic_quorum.enough);
    let title = Phrase::new(if fast == classic { "all-rounds" } else { "rounds" });
    let mut grid = Grid::new(title.with("fast", fast).with("classic", classic), table.acceptors);
    let (rounds, has_promises) = (table.ballots(), moment.focus == "promises");
    let (is_history, is_shared) = (moment.focus == "history", config.sabotage.share_ballots);
    grid.slots = if is_history { HISTORY_SLOTS } else { 0 };
    for round in &rounds {
        let mut votes = votes(moment, table, *round);
        let has_votes = votes.cells.iter().any(Option::is_some);
        let is_last = rounds.last() == Some(round);
        let is_undecided = is_shared && table.deeds.proposals(*round).count() < 2;
        if has_promises && has_votes {
            add_promises(table, *round, &mut votes);
        } else if round.0 > 1 && !is_undecided && (is_last || is_history && has_votes) {
            let counts = !(has_votes || is_history || has_promises || is_shared);
            grid.columns.extend(heard(moment, table, *round, counts));
        }
        let is_raced = is_shared && round.0 > 1 && add_race(moment, table, *round, &mut votes);
        // A round that came to nothing needs no column.
        if has_votes || is_last && (is_raced || grid.columns.len() < if is_history { 1 } else { 2 })
        {
            grid.columns.push(votes);
        }
    }
    if is_history {
        add_wish(moment, table, &mut grid);
    }
    grid
}

/// A row with the value that a client has asked the latest coordinator for, above what that has
/// heard. It is struck out once the coordinator has proposed another.
fn add_wish(moment: &Moment<'_>, table: &BallotTable<'_>, grid: &mut Grid) {
    grid.rows.insert(0, (Phrase::new("client-wants"), None));
    for column in &mut grid.columns {
        column.cells.insert(0, None);
        column.quorum.iter_mut().flat_map(|it| &mut it.0).for_each(|row| *row += 1);
    }
    let Some(start) = table.deeds.0.iter().rfind(|it| it.act == Act::Starts) else { return };
    let Some(wish) = client_wish(moment, start.node) else { return };
    let heading = Phrase::new("told").with("coordinator", start.node);
    let column = grid.columns.iter_mut().rfind(|it| it.heading == heading);
    if let Some(place) = column.and_then(|it| it.cells.first_mut()) {
        let mut cell = Cell::new(Phrase::of(wish), Tint::Of(wish), false);
        cell.is_struck = table.deeds.proposals(start.ballot).any(|it| it.1 != wish);
        *place = Some(cell);
    }
}

/// The value that a client has asked a coordinator for.
pub(super) fn client_wish(moment: &Moment<'_>, node: NodeId) -> Option<Value> {
    let node = moment.storages[node.index()].node.as_ref()?;
    let Role::Coordinator(coordinator) = &node.role else { return None };
    coordinator.client_value.map(Value::from)
}

/// The reports that count for the coordinator of a round, and whether it has decided.
pub(super) fn counted_reports(
    moment: &Moment<'_>,
    table: &BallotTable<'_>,
    round: Ballot,
) -> (Vec<Report>, bool) {
    let (mut counted, has_decided) = table.deeds.counted(moment, round);
    for (from, _, message) in moment.in_flight.iter().filter(|_| !has_decided) {
        let is_promise = matches!(message, Message::Promise { round: it, .. } if *it == round);
        counted.extend(is_promise.then_some(*from));
    }
    let all = table.reports(round).into_iter().zip(table.acceptors);
    let reports: Vec<Report> =
        all.map(|(it, node)| it.filter(|_| counted.contains(node))).collect();
    (reports, has_decided)
}

fn heading(moment: &Moment<'_>, round: Ballot) -> Phrase {
    // Where the kind of a round is beside the point, the shorter name leaves space for others.
    let is_short = moment.config.sabotage.share_ballots || moment.focus == "history";
    let classic = if is_short { "classic" } else { "classic-round" };
    Phrase::new(if is_fast(round) { "fast" } else { classic }).with("ballot", round)
}

/// The votes of a round, and below them how many the leading value has, unless it is chosen.
pub(super) fn votes(moment: &Moment<'_>, table: &BallotTable<'_>, round: Ballot) -> Column {
    let mut votes = table.votes(round, heading(moment, round));
    let cells = || votes.cells.iter().flatten();
    let most = cells().map(|cell| cells().filter(|it| it.text == cell.text).count()).max();
    if let Some(most) = most.filter(|_| votes.quorum.is_none()) {
        let words = Phrase::new("none-chosen").with("count", most as u64);
        votes.quorum = Some((Vec::new(), words.with("enough", moment.config.quorum(round).enough)));
    }
    votes
}

/// The values that are on their way to each acceptor in a round that coordinators share, and above
/// a vote the value that came too late. Returns whether any value was proposed.
fn add_race(
    moment: &Moment<'_>,
    table: &BallotTable<'_>,
    round: Ballot,
    votes: &mut Column,
) -> bool {
    let proposals: Vec<Value> = table.deeds.proposals(round).map(|it| it.1).collect();
    for (cell, node) in votes.cells.iter_mut().zip(table.acceptors) {
        if let Some(cell) = cell {
            let late = proposals.iter().find(|it| Phrase::of(**it) != cell.text);
            cell.above = late.map(|it| Phrase::new("too-late").with("value", *it));
            continue;
        }
        let is_coming = |value: &Value| {
            moment.in_flight.iter().any(|(_, to, message)| {
                let Message::Accept(vote) = message else { return false };
                to == node && (vote.ballot, vote.value.into()) == (round, *value)
            })
        };
        let mut coming = proposals.iter().copied().filter(is_coming);
        *cell = coming.next().map(|first| match coming.find(|it| *it != first) {
            Some(last) => {
                let words = Phrase::new("either").with("first", first).with("last", last);
                Cell::new(words, Tint::Warning, false)
            }
            None => Cell::new(Phrase::new("perhaps").with("value", first), Tint::Of(first), false),
        });
    }
    !proposals.is_empty()
}

/// A lock where an acceptor has promised not to vote in this round, and what has become of it.
fn add_promises(table: &BallotTable<'_>, round: Ballot, votes: &mut Column) {
    for (cell, node) in votes.cells.iter_mut().zip(table.acceptors) {
        let own = || table.deeds.0.iter().filter(|it| it.node == *node);
        let vote = own().find(|it| it.ballot == round && matches!(it.act, Act::Accepts(_)));
        let before =
            own().filter(|it| it.ballot > round && vote.is_none_or(|vote| it.time < vote.time));
        let mut before = before.filter(|it| matches!(it.act, Act::Promises(_) | Act::Forgets));
        let Some(last) = before.next_back() else { continue };
        let words = |id| Phrase::new(id).with("ballot", last.ballot);
        let (id, tint, sign) = match last.act == Act::Forgets {
            true => ("is-forgotten", Tint::Warning, Sign::new("LockOpen")),
            false => ("will-not-vote", Tint::Plain, Sign::new("Lock")),
        };
        let cell = cell.get_or_insert(Cell::new(words(id), tint, false));
        (cell.above, cell.sign) = (Some(words("has-promised")), Some(sign));
        cell.is_above_struck = last.act == Act::Forgets;
    }
}

/// The reports on which the coordinator of a round decides. With `has_counts`, the count for each
/// value takes their place once it has decided, if they come from a fast round. If they come from
/// several rounds, the count for the latest stands below them.
fn heard(
    moment: &Moment<'_>,
    table: &BallotTable<'_>,
    round: Ballot,
    has_counts: bool,
) -> Vec<Column> {
    let Some(start) = table.deeds.in_ballot(round).find(|deed| deed.act == Act::Starts) else {
        return Vec::new();
    };
    let (reports, has_decided) = counted_reports(moment, table, round);
    let votes = || reports.iter().flatten().flatten();
    let last = votes().map(|vote| vote.0).max().unwrap_or(Ballot::NONE);
    if last == Ballot::NONE {
        return Vec::new();
    }
    let is_one_round = votes().all(|vote| vote.0 == last);
    let mut values = Vec::new();
    for (_, value) in votes().filter(|vote| vote.0 == last && is_fast(last)) {
        values.extend((!values.contains(value)).then_some(*value));
    }
    let enough = moment.config.fast_quorum.enough as usize;
    let is_ignored = has_decided && moment.config.sabotage.ignore_accepted;
    let counts =
        values.iter().take(VALUES_MAX).map(|it| at_most(&reports, (last, *it), enough, is_ignored));
    if has_counts && has_decided && is_one_round && !values.is_empty() {
        return counts.collect();
    }
    let cell = |report: &Report| {
        // Of a round that is decided, the history keeps only the votes that were reported.
        if has_decided && moment.focus == "history" && report.flatten().is_none() {
            return None;
        }
        let Some(vote) = report else {
            return Some(Cell::new(Phrase::new("unheard"), Tint::Quiet, false));
        };
        let mut cell = promise_cell(*vote, is_ignored);
        if !is_one_round {
            cell.above = vote.map(|vote| Phrase::new("from-round").with("ballot", vote.0));
        }
        if vote.is_some_and(|vote| vote.0 < last) {
            cell.tint = Tint::Quiet;
        } else if vote.is_some() && moment.focus == "history" {
            cell.sign = Some(Sign::new("ArrowRight"));
        }
        Some(cell)
    };
    let heading = Phrase::new("told").with("coordinator", start.node);
    let mut column = Column::new(heading, reports.iter().map(cell).collect());
    if !is_one_round && !has_decided && is_fast(last) {
        let count = |is_it: &dyn Fn(&Report) -> bool| reports.iter().filter(|it| is_it(it)).count();
        let votes = count(&|it| it.flatten().is_some_and(|vote| vote.0 == last)) as u64;
        let unheard = count(&Option::is_none) as u64;
        let sum = Phrase::new("sum").with("votes", votes).with("unheard", unheard);
        column.quorum = Some((Vec::new(), sum.with("count", votes + unheard)));
    }
    [column].into()
}

/// The acceptors that may have voted for a value: those that say so, and those that are unheard.
fn at_most(
    reports: &[Report],
    (round, value): (Ballot, Value),
    enough: usize,
    is_ignored: bool,
) -> Column {
    let cell = |report: &Report| match report {
        None => {
            let words = Phrase::new("perhaps").with("value", value);
            let mut cell = Cell::new(words, Tint::Quiet, false);
            cell.above = Some(Phrase::new("unheard"));
            Some(cell)
        }
        Some(vote) => (*vote == Some((round, value))).then(|| promise_cell(*vote, is_ignored)),
    };
    let cells: Vec<Option<Cell>> = reports.iter().map(cell).collect();
    let counts = |row: &usize| reports[*row].is_none_or(|it| it == Some((round, value)));
    let mut rows: Vec<usize> = (0..cells.len()).filter(counts).collect();
    let is_enough = rows.len() >= enough;
    let verdict = Phrase::new(if is_enough { "may-be-chosen" } else { "cannot-be-chosen" });
    let heading = Phrase::new("at-most").with("value", value).with("count", rows.len() as u64);
    rows.retain(|_| is_enough);
    let mut column = Column::new(heading, cells);
    column.quorum = Some((rows, verdict));
    (column.quorum_tint, column.is_quorum_open) = (Tint::Of(value), true);
    column
}
