//! The numbers that the stranger tries, beside the number of a resolver's latest query.

use super::{Moment, memory};
use crate::dns::Message;
use crate::dns::protocol_info::note;
use crate::dns::stranger::GUESSES;
use crate::shared::declare::past_messages;
use crate::shared::declare::service_cards::counted;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Cell, Column, Content, Density, Figure, FigurePlace, Grid, Illustration, Phrase, Row, Tint,
    Trace,
};

/// The guesses stand in a square.
const COLUMNS: u32 = 4;

struct Query {
    number: u64,
    /// The node whose answer was taken.
    answered_by: Option<NodeId>,
}

pub(super) fn show(
    moment: &Moment<'_>,
    stranger: NodeId,
    resolver: NodeId,
    picture: &mut Illustration,
) {
    let query = latest_query(moment, resolver);
    let (number, answered_by) =
        (query.as_ref().map(|it| it.number), query.and_then(|it| it.answered_by));
    let about = |id| Phrase::new(id).with("number", number);
    let has_begun = !moment.notes(&[note::FORGES]).is_empty();
    let mut flying: Vec<u32> = Vec::new();
    for &(from, to, message) in moment.in_flight.iter().filter(|_| answered_by.is_none()) {
        if let Message::Reply { number, .. } = *message
            && (from, to) == (stranger, resolver)
        {
            flying.push(number);
        }
    }

    // Of the resolver's links, only those of the answers that compete are drawn.
    let forged = Trace::arrow(stranger, resolver, Tint::Warning);
    let traces = picture.traces.get_or_insert_default();
    traces.retain(|trace| trace.is_arrow);
    traces.iter_mut().for_each(|delegation| delegation.words = None);
    traces.push(match number {
        _ if answered_by == Some(stranger) => forged.saying(about("guess-fits")),
        Some(_) if !flying.is_empty() => forged.saying(counted("forged-answers", flying.len())),
        Some(number) if has_begun && number >= GUESSES.into() => {
            forged.saying(Phrase::new("wrong-numbers").with("count", GUESSES))
        }
        Some(_) | None => Trace::line(stranger, resolver).weak(),
    });
    if let Some(server) = answered_by.filter(|node| *node != stranger) {
        traces.push(Trace::arrow(server, resolver, Tint::Good).saying(about("true-answer")));
    }

    picture.cards.iter_mut().for_each(|card| card.rows.truncate(1));
    let tint = if answered_by == Some(stranger) { Tint::Warning } else { Tint::Hue(1) };
    let needed = number.map_or(Content::Nothing, |_| Content::Words(about("query-number"), tint));
    picture.cards[resolver.index()].rows.insert(0, Row::memory("query", needed));
    let tally = about(if number.is_some() { "needs-number" } else { "no-query" });
    picture.tally = Some((tally, Tint::Plain));
    picture.figure = Some(Figure::Grid(grid(stranger, |guess| {
        let fits = number == Some(guess.into());
        let has_failed = !fits && !flying.contains(&guess);
        let tint = if has_failed { Tint::Quiet } else { Tint::Warning };
        let mut cell = Cell::new(Phrase::of(guess), tint, fits);
        cell.is_struck = has_failed;
        has_begun.then_some(cell)
    })));
    picture.figure_place = FigurePlace::Right(30);
    picture.density = Some(Density::Dense);
    picture.has_quiet_clients = true;
    picture.has_much_traffic = true;
}

fn latest_query(moment: &Moment<'_>, resolver: NodeId) -> Option<Query> {
    let open = memory(moment, resolver).into_iter().flat_map(|memory| &memory.lookups);
    if let Some((&number, _)) = open.max_by_key(|(_, lookup)| lookup.since) {
        return Some(Query { number: number.into(), answered_by: None });
    }
    // No node remembers the number of a query that is over, but its answer had it.
    let mut results = moment.notes(&[note::LEARNS, note::LEARNS_NONE]).into_iter();
    let time = results.rfind(|result| result.node == resolver)?.time;
    let answer = moment.past.arrivals(resolver).into_iter().rfind(|it| it.time == time)?;
    let number = past_messages::number(&moment.past.carried(resolver, time), "number")?;
    Some(Query { number, answered_by: Some(answer.from) })
}

fn grid(stranger: NodeId, cell: impl Fn(u32) -> Option<Cell>) -> Grid {
    let rows = (0..GUESSES / COLUMNS).map(|_| (Phrase::default(), Some(stranger)));
    let mut grid = Grid::with_rows(Phrase::new("guesses").with("count", GUESSES), rows.collect());
    for column in 0..COLUMNS {
        let cells = (0..GUESSES / COLUMNS).map(|row| cell(row * COLUMNS + column));
        grid.columns.push(Column::new(Phrase::default(), cells.collect()));
    }
    grid
}
