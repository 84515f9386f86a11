//! The known dependencies as an order of the moments at which transactions read and commit.
//!
//! In a serial execution a transaction does both at one moment. Under snapshot isolation it reads
//! first and commits later, so it has two vertices. That graph has a cycle exactly if the graph of
//! dependencies has one without two anti-dependencies in a row (Cerone and Gotsman, "Analysing
//! snapshot isolation", 2016).

use super::anomaly::{CycleKind, Shape};
use super::graph::{Edge, EdgeKind};
use super::graph_builder::GraphBuilder;
use super::history::{Outcome, Transaction};
use super::precedence::{Constraint, Precedence};

/// The numbering of the vertices: the commits, the relays, and then any separate snapshots.
#[derive(Clone, Copy)]
pub(super) struct Phases {
    transaction_count: u32,
    /// 0 if a transaction reads when it commits.
    first_snapshot: u32,
}

impl Phases {
    /// The order that the dependencies demand if such cycles are forbidden. `None` if there is
    /// none. Anti-dependencies count only if G-nonadjacent is forbidden.
    pub(super) fn order(
        history: &[Transaction],
        dependencies: &GraphBuilder<'_>,
        forbidden: CycleKind,
    ) -> Option<(Self, Precedence)> {
        let mut graph = dependencies.clone();
        graph.add_order(forbidden.order);
        let has_snapshots = forbidden.shape == Shape::GNonadjacent;
        let first_snapshot = if has_snapshots { graph.vertex_count() as u32 } else { 0 };
        let phases = Self { transaction_count: history.len() as u32, first_snapshot };

        // The relays that are there before the order is added belong to anti-dependencies.
        let anti_relays = history.len()..dependencies.vertex_count();
        let is_anti = |edge: &Edge| {
            edge.kind == EdgeKind::ReadWrite || anti_relays.contains(&(edge.from as usize))
        };
        let counts = |edge: &&Edge| forbidden.shape >= Shape::GNonadjacent || !is_anti(edge);
        let constraints = graph.edges().iter().filter(counts).map(|edge| {
            if is_anti(edge) {
                Constraint { from: phases.snapshot(edge.from as usize), to: edge.to }
            } else {
                Constraint { from: edge.from, to: phases.snapshot(edge.to as usize) }
            }
        });
        let mut constraints: Vec<Constraint> = constraints.collect();
        // A transaction without a reply waits until it is needed, and a relay delays nothing.
        let mut deadlines: Vec<u64> = history.iter().map(deadline).collect();
        deadlines.resize(graph.vertex_count(), u64::MAX);
        if has_snapshots {
            deadlines.extend(history.iter().map(deadline));
            constraints.extend((0..history.len()).map(|transaction| Constraint {
                from: phases.snapshot(transaction),
                to: phases.commit(transaction),
            }));
        }
        Some((phases, Precedence::new(&deadlines, constraints)?))
    }

    /// The vertex at which a transaction commits.
    pub(super) fn commit(self, transaction: usize) -> u32 {
        assert!(transaction < self.transaction_count as usize);
        transaction as u32
    }

    /// The vertex at which a transaction reads. A relay has only one vertex.
    pub(super) fn snapshot(self, vertex: usize) -> u32 {
        let vertex = vertex as u32;
        if vertex < self.transaction_count { self.first_snapshot + vertex } else { vertex }
    }

    /// The transaction of a vertex, unless that is a relay.
    pub(super) fn transaction(self, vertex: u32) -> Option<usize> {
        let index = vertex.checked_sub(self.first_snapshot).unwrap_or(vertex);
        (index < self.transaction_count).then_some(index as usize)
    }
}

fn deadline(transaction: &Transaction) -> u64 {
    if transaction.outcome == Outcome::Committed { transaction.end } else { u64::MAX }
}
