//! One change as a sum: what a replica had, what came to it, and what it has now.

use super::changes::{Cause, Change};
use super::history::{listed, words};
use super::{LISTED_MAX, Moment, merges, parts, tint};
use crate::crdt::protocol_info::INFO;
use crate::crdt::{Message, Replica};
use crate::shared::declare::past_messages::{arrived, number};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Column, Grid, Phrase, Tint, Trace};
use faultline_kernel::{NodeId, Span};

/// So long after a change, a copy that is on its way takes its place in the table.
const STAYS: Span = Span::millis(50);

/// The table, and the way of the copy that it is about.
pub(super) fn table(
    moment: &Moment<'_>,
    replicas: &[&Replica],
    mut changes: Vec<Change>,
) -> (Grid, Option<Trace>) {
    let nodes: Vec<NodeId> = moment.members.iter().map(|member| member.id).collect();
    let is_past = changes.last().is_some_and(|it| moment.now.since(it.time) > STAYS);
    if let Some(grid) = next_merge(moment, &nodes, replicas).filter(|_| is_past) {
        return (grid, None);
    }
    let again = repeat(moment, &changes);
    // A copy that has all that its receiver had shows less than the merge just before it.
    let is_union =
        |it: &Change| it.received.as_ref().map(|copy| !copy.1.seen.covers(&it.before.seen));
    if let [.., before, last] = changes.as_slice()
        && (is_union(before), is_union(last)) == (Some(true), Some(false))
        && last.time.since(before.time) < STAYS
    {
        changes.pop();
    }
    let change = again.as_ref().or(changes.last());
    let mut grid = last_change(moment, &nodes, change);
    let sent = change.and_then(|change| {
        let (from, copy) = change.received.as_ref()?;
        if again.is_some() {
            grid.rows[1].0 = Phrase::new("sent-again").with("replica", *from);
        }
        // Of a counter, the counts travel and not their sum.
        let counts = parts::counts(&nodes, &[&copy.data]);
        let data = match counts.len() {
            1..=LISTED_MAX => {
                Phrase::list(counts.into_iter().flat_map(|it| it.cells).flatten().map(|it| it.text))
            }
            _ => listed(&copy.data),
        };
        let words = Phrase::new("carries").with_phrase("data", data);
        Some(Trace::arrow(*from, change.node, tint(*from)).saying(words))
    });
    (grid, sent)
}

/// The two sides of a merge for which a copy with news is on its way.
fn next_merge(moment: &Moment<'_>, nodes: &[NodeId], replicas: &[&Replica]) -> Option<Grid> {
    let of = |node: &NodeId| moment.in_flight.iter().filter(|it| it.0 == *node).collect::<Vec<_>>();
    nodes.iter().flat_map(of).find_map(|&(from, to, message)| {
        let (Message::State { state }, own) = (message, replicas.get(to.index())?) else {
            return None;
        };
        if own.seen.covers(&state.seen) {
            return None;
        }
        let mut grid = parts::grid(moment.config, nodes, &[&own.data, &state.data, &own.data]);
        let named = |id, node: NodeId| Phrase::new(id).with("replica", node);
        grid.rows = [named("has", to), named("sent", from), Phrase::new("merged")]
            .map(|name| (name, None))
            .into();
        grid.title = named("next-merge", to);
        for column in &mut grid.columns {
            column.cells[2] = Some(Cell::new(Phrase::new("unknown"), Tint::Plain, false));
        }
        grid.results.iter_mut().for_each(|(_, sums)| sums[2].clear());
        Some(grid)
    })
}

/// The copy of the last merge, if it has come once more and so has changed nothing.
fn repeat(moment: &Moment<'_>, changes: &[Change]) -> Option<Change> {
    let Change { time, node, cause, received, after, .. } = changes.last()?;
    let (from, copy) = received.as_ref()?;
    let again = arrived(moment.past, &INFO, *node, "state")
        .pop()
        .filter(|it| it.time > *time && it.from == *from)?;
    let updates = number(&moment.past.carried(*node, again.time), "updates")?;
    (updates == u64::from(copy.seen.total())).then(|| Change {
        time: again.time,
        node: *node,
        cause: *cause,
        before: after.clone(),
        received: received.clone(),
        after: after.clone(),
    })
}

/// Three rows, like a sum: what a replica had, what came to it, and what it has now.
fn last_change(moment: &Moment<'_>, nodes: &[NodeId], change: Option<&Change>) -> Grid {
    let Some(Change { node, cause, before, received, after, .. }) = change else {
        let rows = ["before", "change", "after"].map(|id| (Phrase::new(id), None));
        return Grid::with_rows(Phrase::new("no-change"), rows.into());
    };
    let copy = received.as_ref().map_or(before, |(_, copy)| copy);
    let mut grid = parts::grid(moment.config, nodes, &[&before.data, &copy.data, &after.data]);
    let named = |id, node: &NodeId| Phrase::new(id).with("replica", *node);
    let middle = received.as_ref().map_or_else(|| words(*cause).0, |(from, _)| named("sent", from));
    grid.rows = [named("had", node), middle, named("has", node)].map(|name| (name, None)).into();
    let is_merge = received.is_some() && merges(moment.config);
    grid.title = match (is_merge, grid.results.is_some()) {
        (true, true) => named("last-merge-of-counts", node),
        (true, false) => named("last-merge", node),
        (false, _) => named("last-change", node),
    };
    for Column { cells, .. } in &mut grid.columns {
        let was_removed = cells[..2].iter().flatten().any(|cell| cell.sign.is_some());
        match (cells[0].clone(), &mut cells[2]) {
            (_, Some(cell)) if was_removed && cell.filled => cell.tint = Tint::Warning,
            (Some(old), now @ None) if received.is_some() && merges(moment.config) => {
                *now = Some(Cell::new(Phrase::new("replaced"), Tint::Quiet, false))
                    .filter(|_| old.sign.is_some());
            }
            _ => {}
        }
    }
    if received.is_none() {
        // The middle row has what is new; of a count, that is what was added.
        let added = match cause {
            Cause::Request(request) if before.data.counter != after.data.counter => {
                Some(Phrase::new("added").with("what", request.args[0]))
            }
            Cause::Request(_) | Cause::Note(_) => None,
        };
        let has_counts = grid.results.is_some();
        for Column { cells, .. } in &mut grid.columns {
            cells[1] =
                cells[2].clone().filter(|_| cells[0] != cells[2]).and_then(
                    |new| match has_counts {
                        true => Some(Cell::new(added.clone()?, new.tint, false)),
                        false => Some(new),
                    },
                );
        }
        grid.results.iter_mut().for_each(|(_, sums)| sums[1].clear());
    }
    grid
}
