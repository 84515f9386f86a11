//! The numbers that the stranger tries, beside the number of the first resolver's latest query.

use super::Moment;
use crate::dns::protocol_info::note;
use crate::dns::stranger::GUESSES;
use crate::dns::{Message, NameService, Node};
use alloc::collections::BTreeSet;

use faultline_kernel::illustration::{
    Cell, Column, Content, Grid, InFlight, Phrase, Row, Tint, Trace,
};
use faultline_kernel::{NodeId, Value};

const RESOLVER: NodeId = NodeId(0);
/// The guesses stand in a square.
const COLUMNS: u32 = 4;

pub(super) struct Guesses {
    stranger: NodeId,
    /// The number of the query.
    query: Option<u32>,
    /// Whether the stranger has sent any answer yet.
    has_begun: bool,
    /// The numbers of the answers that are on their way to an open query.
    flying: BTreeSet<u32>,
    /// Whether the query got its answer from the stranger.
    is_guessed: bool,
    /// The name server from which it got its answer.
    answered_by: Option<NodeId>,
}

impl Guesses {
    pub(super) fn of(moment: &Moment<'_>, stranger: NodeId) -> Self {
        let (past, memory) = (moment.past, &moment.storages[RESOLVER.index()].node);
        let lookups = if let Some(Node::Resolver(it)) = memory { Some(&it.lookups) } else { None };
        let open = lookups.into_iter().flatten().max_by_key(|it| it.1.since).map(|it| *it.0);
        // No node remembers the number of a query that is over, but its answer had it.
        let answers = past.notes(&[note::LEARNS, note::LEARNS_NONE]);
        let answered = answers.iter().rfind(|it| it.1 == RESOLVER && open.is_none()).map(|it| it.0);
        let closed = answered.and_then(|time| {
            let fields = past.carried(RESOLVER, time);
            let (_, Value::Number(number)) = fields.iter().find(|it| it.0 == "number")? else {
                return None;
            };
            u32::try_from(*number).ok()
        });
        let answer = past.arrivals(RESOLVER).into_iter().rfind(|it| Some(it.time) == answered);
        let guess = |&(from, to, message): &InFlight<'_, NameService>| match *message {
            Message::Reply { number, .. } if (from, to) == (stranger, RESOLVER) => Some(number),
            Message::Reply { .. } | Message::Question { .. } => None,
        };
        Self {
            stranger,
            query: open.or(closed),
            has_begun: !past.notes(&[note::FORGES]).is_empty(),
            flying: moment.in_flight.iter().filter(|_| open.is_some()).filter_map(guess).collect(),
            is_guessed: answer.is_some_and(|it| it.from == stranger),
            answered_by: answer.map(|it| it.from).filter(|it| *it != stranger),
        }
    }

    /// The way of the forged answers, with what has come of them.
    pub(super) fn trace(&self) -> Trace {
        let arrow = Trace::arrow(self.stranger, RESOLVER, Tint::Warning);
        match self.query {
            Some(number) if self.is_guessed => arrow.saying(Phrase::new("hit").with("n", number)),
            Some(GUESSES..) if self.has_begun && self.flying.is_empty() => {
                arrow.saying(Phrase::new("missed").with("count", GUESSES))
            }
            Some(_) if !self.flying.is_empty() => {
                arrow.saying(Phrase::new("flying").with("count", self.flying.len() as u64))
            }
            Some(_) | None => Trace::line(self.stranger, RESOLVER).weak(),
        }
    }

    fn cell(&self, number: u32) -> Option<Cell> {
        let (tint, filled) = match self.flying.contains(&number) {
            _ if self.query == Some(number) => (Tint::Warning, true),
            true => (Tint::Warning, false),
            false => (Tint::Quiet, false),
        };
        let mut cell = Cell::new(Phrase::of(number), tint, filled);
        cell.is_struck = tint == Tint::Quiet;
        self.has_begun.then_some(cell)
    }

    /// The row of the resolver with the number that an answer needs.
    pub(super) fn row(&self) -> Row {
        let tint = if self.is_guessed { Tint::Warning } else { Tint::Hue(1) };
        let words = |it| Content::Words(Phrase::new("number").with("n", it), tint);
        Row::memory("query", self.query.map_or(Content::Nothing, words))
    }

    /// The server whose answer to the latest query was taken, with the number that it had.
    pub(super) fn true_answer(&self) -> Option<Trace> {
        let words = Phrase::new("true-answer").with("n", self.query?);
        Some(Trace::arrow(self.answered_by?, RESOLVER, Tint::Good).saying(words))
    }

    /// Each guess below the number that it needs. Those that have failed are struck out.
    pub(super) fn grid(&self) -> Grid {
        let rows = (0..GUESSES / COLUMNS).map(|_| (Phrase::default(), Some(self.stranger)));
        let title = Phrase::new("numbers").with("count", GUESSES);
        let mut grid = Grid::with_rows(title, rows.collect());
        let column = |place: u32| {
            let cells = (0..GUESSES / COLUMNS).map(|row| self.cell(row * COLUMNS + place));
            Column::new(Phrase::default(), cells.collect())
        };
        grid.columns = (0..COLUMNS).map(column).collect();
        grid
    }

    /// What decides, as a line above the nodes.
    pub(super) fn tally(&self) -> (Phrase, Tint) {
        let words = Phrase::new(if self.query.is_some() { "needs-number" } else { "no-query" });
        (words.with("n", self.query), Tint::Plain)
    }
}
