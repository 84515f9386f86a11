//! The numbers that the stranger tries, beside the number of a resolver's latest query.

use super::{Moment, graph, memory};
use crate::dns::protocol_info::note;
use crate::dns::stranger::GUESSES;
use crate::dns::{Message, NameService};
use crate::shared::presentation::picture_parts::show;
use crate::shared::presentation::recent_past::RecentPast;
use crate::shared::presentation::service_cards::counted;
use crate::shared::presentation::service_graph::{keep_rows_of, set_rows};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, Column, Content, Density, Figure, FigurePlace, Grid, Illustration, InFlight, Phrase, Row,
    Tint, Trail,
};
use faultline_kernel::{NodeId, Value};

/// The guesses stand in a square.
const COLUMNS: u32 = 4;

#[derive(Default)]
struct Query {
    number: Option<u64>,
    /// The node whose answer was taken.
    answered_by: Option<NodeId>,
}

pub(super) fn add(
    picture: &mut Illustration,
    moment: &Moment<'_>,
    stranger: NodeId,
    resolver: NodeId,
) {
    let Query { number, answered_by } = latest_query(moment, resolver).unwrap_or_default();
    let about = |id| Phrase::new(id).with("number", number);
    let has_begun = !moment.notes(&[note::FORGES]).is_empty();
    let guess = |&(from, to, message): &InFlight<'_, NameService>| {
        let Message::Reply { number, .. } = *message else { return None };
        ((from, to) == (stranger, resolver) && answered_by.is_none()).then_some(number)
    };
    let flying: Vec<u32> = moment.in_flight.iter().filter_map(guess).collect();

    // Of the resolver's links, only those of the answers that compete are drawn.
    let forged = Trail::arrow(stranger, resolver, Tint::Warning);
    let trails = picture.trails.insert(graph::delegations(moment));
    trails.iter_mut().for_each(|delegation| delegation.words = None);
    trails.push(match number {
        _ if answered_by == Some(stranger) => forged.saying(about("guess-fits")),
        Some(_) if !flying.is_empty() => forged.saying(counted("forged-answers", flying.len())),
        Some(number) if has_begun && number >= GUESSES.into() => {
            forged.saying(Phrase::new("wrong-numbers").with("count", GUESSES))
        }
        Some(_) | None => Trail::line(stranger, resolver).weak(),
    });
    if let Some(server) = answered_by.filter(|node| *node != stranger) {
        trails.push(Trail::arrow(server, resolver, Tint::Good).saying(about("true-answer")));
    }

    keep_rows_of(picture, &[]);
    let tint = if answered_by == Some(stranger) { Tint::Warning } else { Tint::Hue(1) };
    let needed = number.map_or(Content::Nothing, |_| Content::Words(about("query-number"), tint));
    let cached = graph::cache_rows(moment, resolver).remove(0);
    set_rows(picture, resolver, vec![Row::memory("query", needed), cached]);
    let tally = about(if number.is_some() { "needs-number" } else { "no-query" });
    picture.tally = Some((tally, Tint::Plain));
    let guesses = grid(stranger, |guess| {
        let fits = number == Some(guess.into());
        let has_failed = !fits && !flying.contains(&guess);
        let tint = if has_failed { Tint::Quiet } else { Tint::Warning };
        let mut cell = Cell::new(Phrase::of(guess), tint, fits);
        cell.is_struck = has_failed;
        has_begun.then_some(cell)
    });
    show(picture, Figure::Grid(guesses), FigurePlace::Right(30));
    picture.density = Some(Density::Dense);
    picture.has_quiet_clients = true;
    picture.has_much_traffic = true;
}

fn latest_query(moment: &Moment<'_>, resolver: NodeId) -> Option<Query> {
    let open = memory(moment, resolver).into_iter().flat_map(|memory| &memory.lookups);
    if let Some((&number, _)) = open.max_by_key(|(_, lookup)| lookup.since) {
        return Some(Query { number: Some(number.into()), answered_by: None });
    }
    // No node remembers the number of a query that is over, but its answer had it.
    let time = moment.notes_of(resolver, &[note::LEARNS, note::LEARNS_NONE]).pop()?.time;
    let answer = moment.past.arrivals(resolver).into_iter().rfind(|it| it.time == time)?;
    let Value::Number(number) = moment.carried_field(resolver, time, "number") else { return None };
    Some(Query { number: Some(number), answered_by: Some(answer.from) })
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
