//! What the pictures of single values share: the rows of an acceptor, and the table of ballots.

use crate::shared::consensus::ballot::{Ballot, Decree, Vote};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Column, Content, Grid, Phrase, Row, Tint};
use faultline_kernel::{NodeId, NodeSpec, ShortText, Value};

/// The name of a member, which may use its `$number` or its `$letter`.
pub(crate) fn name(id: &'static str, member: &NodeSpec) -> Phrase {
    let letter = char::from_u32(u32::from('A') + member.rank).unwrap_or('?');
    let letter = ShortText::format(format_args!("{letter}"));
    Phrase::new(id).with("number", member.rank + 1).with("letter", letter)
}

/// A value in its colour.
pub(crate) fn value(decree: Option<Decree>) -> Content {
    decree.map_or(Content::Nothing, |it| Content::Words(Phrase::of(it), Tint::Of(it.into())))
}

pub(crate) fn ballot_phrase(ballot: Ballot) -> Phrase {
    Phrase::new("ballot").with("ballot", ballot)
}

/// What an acceptor has on its disk.
pub(crate) fn acceptor_rows(promised: Ballot, accepted: Option<Vote>) -> [Row; 2] {
    let promised = match promised {
        Ballot::NONE => Content::Nothing,
        ballot => Content::plain(ballot_phrase(ballot)),
    };
    let accepted = accepted.map_or(Content::Nothing, |vote| {
        let phrase = Phrase::new("vote").with("ballot", vote.ballot).with("value", vote.value);
        Content::Words(phrase, Tint::Of(vote.value.into()))
    });
    [Row::disk("promised", promised), Row::disk("accepted", accepted)]
}

/// By ballot and acceptor: the values that it accepted there; none if it only promised.
#[derive(Default)]
pub(crate) struct BallotTable(BTreeMap<Ballot, BTreeMap<NodeId, Vec<Value>>>);

impl BallotTable {
    /// Adds a vote as a note has it, or a promise if `accepted` is nothing.
    pub(crate) fn add(&mut self, ballot: Value, acceptor: NodeId, accepted: Value) {
        let Value::Number(ballot @ 1..) = ballot else { return };
        let known = self.0.entry(Ballot(ballot)).or_default().entry(acceptor).or_default();
        if accepted != Value::Nothing && !known.contains(&accepted) {
            known.push(accepted);
        }
    }

    /// Adds what an acceptor has on its disk.
    pub(crate) fn add_disk(&mut self, acceptor: NodeId, promised: Ballot, accepted: Option<Vote>) {
        self.add(promised.into(), acceptor, Value::Nothing);
        if let Some(vote) = accepted {
            self.add(vote.ballot.into(), acceptor, vote.value.into());
        }
    }

    /// A column for each ballot. `about` gives its heading, and how many votes choose a value.
    pub(crate) fn grid(
        &self,
        title: Phrase,
        acceptors: &[NodeId],
        about: impl Fn(Ballot) -> (Phrase, u32),
    ) -> Grid {
        let mut grid = Grid::new(title, acceptors).with_key("has-accepted", "has-promised");
        grid.slots = 3;
        for (ballot, votes) in &self.0 {
            let (heading, enough) = about(*ballot);
            let votes: Vec<_> = acceptors.iter().map(|acceptor| votes.get(acceptor)).collect();
            let cells = votes.iter().map(|values| values.map(|values| cell(values))).collect();
            let mut column = Column::new(heading, cells);
            let rows_with = |value: &Value| -> Vec<usize> {
                let has = |row: &usize| votes[*row].is_some_and(|values| values.contains(value));
                (0..votes.len()).filter(has).collect()
            };
            let values = votes.iter().flatten().copied().flatten();
            let chosen = values.map(rows_with).find(|rows| rows.len() >= enough as usize);
            column.quorum = chosen.map(|rows| (rows, Phrase::new("is-chosen")));
            grid.columns.push(column);
        }
        grid
    }
}

fn cell(accepted: &[Value]) -> Cell {
    match *accepted {
        [] => Cell::new(Phrase::new("promised"), Tint::Plain, false),
        [value] => Cell::new(Phrase::of(value), Tint::Of(value), true),
        // Only if proposers share a ballot, which breaks a rule.
        [first, .., last] => {
            let both = Phrase::new("two-values").with("first", first).with("last", last);
            Cell::new(both, Tint::Plain, true)
        }
    }
}
