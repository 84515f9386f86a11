//! The numbers that the stranger tries, beside the number of the first resolver's latest query.

use super::Moment;
use crate::dns::protocol_info::note;
use crate::dns::stranger::GUESSES;
use crate::dns::{Message, NameService, Node};
use alloc::collections::BTreeSet;
use alloc::vec;
use faultline_kernel::illustration::{Cell, Column, Grid, InFlight, Phrase, Tint, Trace};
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
                arrow.weak().saying(Phrase::new("missed").with("count", GUESSES))
            }
            Some(_) | None => Trace::line(self.stranger, RESOLVER).weak(),
        }
    }

    fn cell(&self, number: u32) -> Option<Cell> {
        let (tint, filled) = match self.flying.contains(&number) {
            _ if self.is_guessed && self.query == Some(number) => (Tint::Warning, true),
            true => (Tint::Warning, false),
            false => (Tint::Quiet, false),
        };
        self.has_begun.then(|| Cell::new(Phrase::of(number), tint, filled))
    }

    pub(super) fn grid(&self) -> Grid {
        let rows = vec![
            (Phrase::new("guesses"), Some(self.stranger)),
            (Phrase::default(), Some(self.stranger)),
            (Phrase::new("query"), Some(RESOLVER)),
        ];
        let mut grid = Grid::with_rows(Phrase::new("numbers"), rows);
        let column = |place: u32| {
            // A number that can be guessed stands below its guess.
            let is_here =
                |it: &u32| place == if *it < GUESSES { it % COLUMNS } else { COLUMNS - 1 };
            let query = self.query.filter(is_here);
            let query = query.map(|it| Cell::new(Phrase::of(it), Tint::Hue(1), true));
            Column::new(
                Phrase::default(),
                vec![self.cell(place), self.cell(place + COLUMNS), query],
            )
        };
        grid.columns = (0..COLUMNS).map(column).collect();
        let look = |id, tint, filled| Cell::new(Phrase::new(id), tint, filled);
        grid.key = vec![
            look("is-flying", Tint::Warning, false),
            look("is-ignored", Tint::Quiet, false),
            look("is-believed", Tint::Warning, true),
        ];
        grid
    }
}
