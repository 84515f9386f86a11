//! The table of ballots, after Figure 1 of "The part-time parliament": a row for each acceptor, and
//! a column for each proposal, with an outline around the votes that have chosen it.

use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_deeds::{Act, Ballots, CastVote, Deed, last_of};
use crate::shared::consensus::ballot_picture::ballot_phrase;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Column, Grid, Phrase, Sign, Tint};
use faultline_kernel::{NodeId, Value};

/// How many of the highest ballots it has; no stage has space for more.
pub(crate) const BALLOTS_MAX: usize = 8;
/// Two ballots, and the reports between them.
const EMPTY_SLOTS: usize = 3;

/// What the cells are made of.
pub(crate) struct BallotTable<'a> {
    pub(crate) ballots: &'a Ballots,
    /// Whether proposers break the rule that they must adopt a reported value.
    pub(crate) ignores_reports: bool,
    /// The signs of a promise and of a forgotten one. The build ships only the signs that a
    /// protocol names itself.
    pub(crate) lock: Sign,
    pub(crate) open_lock: Sign,
}

impl BallotTable<'_> {
    /// For each ballot the votes that were reported in it, if any, and the answers to its proposal.
    pub(crate) fn grid(&self, title: Phrase) -> Grid {
        let mut grid = Grid::new(title, &self.ballots.acceptors);
        grid.slots = EMPTY_SLOTS;
        for &ballot in last_of(&self.ballots.numbers(), BALLOTS_MAX) {
            let owners = self.ballots.owners(ballot);
            if let Some(first) = owners.first() {
                grid.columns.extend(self.reports(ballot, *first));
            } else {
                // The disks had its votes before the run began.
                let value = self.ballots.in_ballot(ballot).find_map(Deed::vote);
                grid.columns.extend(value.map(|value| self.answers(ballot, value)));
            }
            for owner in owners {
                let own = self.ballots.in_ballot(ballot).filter(|deed| deed.node == owner);
                let answers =
                    own.filter_map(Deed::proposal).map(|it| self.answers(ballot, it)).next();
                let answers = answers.filter(|column| column.cells.iter().any(Option::is_some));
                grid.columns.push(answers.unwrap_or_else(|| self.promises(ballot, owner)));
            }
        }
        grid
    }

    fn column(&self, heading: Phrase, cell: impl Fn(NodeId) -> Option<Cell>) -> Column {
        Column::new(heading, self.ballots.acceptors.iter().copied().map(cell).collect())
    }

    fn has_reports(&self, ballot: Ballot) -> bool {
        self.ballots.in_ballot(ballot).any(|deed| deed.report().is_some())
    }

    fn reports(&self, ballot: Ballot, proposer: NodeId) -> Option<Column> {
        let heading = Phrase::new("reports-heading").with("ballot", ballot);
        let cell = |acceptor| {
            let promise = self.ballots.promise(ballot, acceptor)?;
            Some(self.report_cell(ballot, promise.report()))
        };
        self.has_reports(ballot).then(|| self.column(heading.with("proposer", proposer), cell))
    }

    /// A ballot without an answer to its proposal: who has promised it, unless its reports say so.
    fn promises(&self, ballot: Ballot, proposer: NodeId) -> Column {
        self.column(ballot_phrase(ballot), |acceptor| {
            let mut own = self.ballots.in_ballot(ballot).filter(|deed| deed.node == acceptor);
            let has_promised = own.any(|deed| deed.is_promise() && deed.peer == Some(proposer));
            let mut cell = Cell::new(Phrase::of(proposer), Tint::Plain, false);
            cell.above = Some(Phrase::new("promised-to"));
            (has_promised && !self.has_reports(ballot)).then_some(cell)
        })
    }

    /// Who has accepted a proposal, who has refused it, and who will.
    fn answers(&self, ballot: Ballot, value: Value) -> Column {
        let mut column = self.column(ballot_phrase(ballot), |acceptor| {
            let has_done = |act| {
                self.ballots.in_ballot(ballot).any(|deed| deed.node == acceptor && deed.act == act)
            };
            if has_done(Act::Refuses(value)) && !has_done(Act::Accepts(value)) {
                return Some(Cell::new(Phrase::new("refused"), Tint::Warning, false));
            }
            self.vote_cell(ballot, acceptor, has_done(Act::Accepts(value)).then_some(value))
        });
        self.outline_choice(&mut column, ballot, value);
        column
    }

    /// Outlines the votes for a value, if they have chosen it in this ballot.
    pub(crate) fn outline_choice(&self, column: &mut Column, ballot: Ballot, value: Value) {
        let Ballots { acceptors, choices, tint, .. } = self.ballots;
        if let Some(choice) = choices.iter().find(|it| it.ballot == ballot && it.value == value) {
            let has_voted = |row: &usize| choice.acceptors.contains(&acceptors[*row]);
            let rows: Vec<usize> = (0..acceptors.len()).filter(has_voted).collect();
            column.quorum = Some((rows, Phrase::new("value-chosen").with("value", value)));
            column.quorum_tint = tint(value);
        }
    }

    /// The vote of an acceptor. It has a lock if the acceptor had promised a higher ballot before,
    /// and an open one if it had forgotten that.
    pub(crate) fn vote_cell(
        &self,
        ballot: Ballot,
        acceptor: NodeId,
        vote: Option<Value>,
    ) -> Option<Cell> {
        let cell = vote.map(|value| Cell::new(Phrase::of(value), (self.ballots.tint)(value), true));
        let is_the_vote = |deed: &Deed| deed.ballot == ballot && deed.vote().is_some();
        let before = self.ballots.of_node(acceptor).take_while(|deed| !is_the_vote(deed));
        let higher = before.filter(|deed| deed.ballot > ballot);
        let Some(last) = higher.filter(|deed| deed.is_promise() || deed.act == Act::Forgets).last()
        else {
            return cell;
        };
        let is_forgotten = last.act == Act::Forgets;
        let mut cell = cell.unwrap_or_else(|| match is_forgotten {
            true => Cell::new(Phrase::new("is-forgotten"), Tint::Warning, false),
            false => Cell::new(Phrase::new("will-refuse"), Tint::Plain, false),
        });
        cell.above = Some(Phrase::new("has-promised").with("ballot", last.ballot));
        cell.is_above_struck = is_forgotten;
        cell.sign = Some(if is_forgotten { self.open_lock } else { self.lock });
        Some(cell)
    }

    /// A promise for a ballot, in the colour of the value that it reports.
    pub(crate) fn report_cell(&self, ballot: Ballot, report: Option<CastVote>) -> Cell {
        let Some(CastVote { value, .. }) = report else {
            return Cell::new(Phrase::new("no-report"), Tint::Plain, false);
        };
        let mut cell = Cell::new(Phrase::of(value), (self.ballots.tint)(value), false);
        cell.is_struck =
            self.ignores_reports && self.ballots.in_ballot(ballot).any(Deed::begins_phase_2);
        cell.above = Some(Phrase::new(if cell.is_struck { "ignored" } else { "reports" }));
        cell
    }
}
