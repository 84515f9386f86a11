//! The numbers that the stranger tries, beside the number of the first resolver's latest query.

use super::Moment;
use crate::dns::protocol_info::note;
use crate::dns::stranger::GUESSES;
use crate::dns::{Message, NameService, Node};
use alloc::collections::BTreeSet;
use alloc::vec;
use faultline_kernel::illustration::{
    Bars, Cell, Column, Content, Grid, InFlight, Phrase, Row, Tint, Trace,
};
use faultline_kernel::{NodeId, Value};

const RESOLVER: NodeId = NodeId(0);
/// The guesses stand in two rows, so that a phone has space for all.
const COLUMNS: u32 = GUESSES / 2;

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
            Some(_) | None => Trace::line(self.stranger, RESOLVER).weak(),
        }
    }

    fn cell(&self, number: u32) -> Option<Cell> {
        let (tint, filled) = match self.flying.contains(&number) {
            _ if self.is_guessed && self.query == Some(number) => (Tint::Warning, true),
            _ if self.query == Some(number) => (Tint::Hue(1), true),
            true => (Tint::Warning, false),
            false => (Tint::Quiet, false),
        };
        self.has_begun.then(|| Cell::new(Phrase::of(number), tint, filled))
    }

    /// The row of the resolver with the number that an answer needs.
    pub(super) fn row(&self) -> Row {
        let tint = if self.is_guessed { Tint::Warning } else { Tint::Hue(1) };
        let words = |it| Content::Words(Phrase::new("number").with("n", it), tint);
        Row::memory("query", self.query.map_or(Content::Nothing, words))
    }

    /// Among many numbers: how few of them the stranger tries at a time.
    pub(super) fn odds(&self) -> Bars {
        let tried = if self.has_begun { GUESSES.into() } else { 0 };
        let all = vec![
            (Phrase::new("possible"), u32::MAX.into(), Tint::Hue(1)),
            (Phrase::new("guessed"), tried, Tint::Warning),
        ];
        let mut bars = Bars::new(Phrase::new("numbers"), all);
        bars.unit = Some("amount");
        bars
    }

    /// Among few numbers: each guess, and the one that fits.
    pub(super) fn grid(&self) -> Grid {
        let rows = [Phrase::new("guesses"), Phrase::default()].map(|it| (it, Some(self.stranger)));
        let mut grid = Grid::with_rows(Phrase::new("numbers"), rows.into());
        let column = |place: u32| {
            Column::new(Phrase::default(), vec![self.cell(place), self.cell(place + COLUMNS)])
        };
        grid.columns = (0..COLUMNS).map(column).collect();
        grid
    }
}
