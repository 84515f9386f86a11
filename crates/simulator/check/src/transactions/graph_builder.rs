//! Turns dependencies into the edges and relays of a graph.

use super::anomaly::{Order, Reason};
use super::graph::{Edge, EdgeKind, Graph, Vertex};
use super::history::{Outcome, Place, Transaction};
use std::collections::BTreeMap;

/// A graph whose first vertices are the transactions of a history.
#[derive(Clone)]
pub(super) struct GraphBuilder<'a> {
    history: &'a [Transaction],
    /// The indices of the transactions in the order in which they began.
    by_start: Vec<usize>,
    vertices: Vec<Vertex>,
    edges: Vec<Edge>,
}

impl<'a> GraphBuilder<'a> {
    pub(super) fn new(history: &'a [Transaction]) -> Self {
        let mut by_start: Vec<usize> = (0..history.len()).collect();
        by_start.sort_by_key(|index| history[*index].start);
        let mut vertices = vec![Vertex { transaction: None, rank: 0 }; history.len()];
        for (rank, &index) in by_start.iter().enumerate() {
            vertices[index] = Vertex { transaction: Some(index as u32), rank: rank as u32 };
        }
        // About as many as a usual history has, so that the memory does not grow in leaps.
        let edges = Vec::with_capacity(history.iter().map(|it| 4 + 2 * it.ops.len()).sum());
        Self { history, by_start, vertices, edges }
    }

    /// Adds a dependency between reads and writes, unless both are in one transaction.
    pub(super) fn add(&mut self, reason: Reason) {
        let (kind, from, to, proof) = match reason {
            Reason::WriteWrite { earlier, later, read } => {
                (EdgeKind::WriteWrite, earlier, later, read)
            }
            Reason::WriteRead { write, read } => (EdgeKind::WriteRead, write, read, read),
            Reason::ReadWrite { read, write } => (EdgeKind::ReadWrite, read, write, read),
            Reason::Process | Reason::RealTime => return,
        };
        if from.transaction != to.transaction {
            self.edges.push(Edge {
                from_op: from.op as u32,
                to_op: to.op as u32,
                proof: [proof.transaction as u32, proof.op as u32],
                ..Edge::new(from.transaction, to.transaction, kind)
            });
        }
    }

    /// Puts each of these reads before each of these writes, which are of different transactions
    /// and sorted.
    ///
    /// A reader that is among the writers must not lead to itself. So there are two chains of
    /// relays: one leads to a writer and all before it, and the other to it and all after it.
    pub(super) fn add_anti_dependencies(&mut self, reads: &[Place], writes: &[Place]) {
        if reads.len() <= 1 || writes.len() <= 1 {
            for &read in reads {
                writes.iter().for_each(|&write| self.add(Reason::ReadWrite { read, write }));
            }
            return;
        }
        let up_to = self.add_chain(writes.iter().copied());
        let mut onward_from = self.add_chain(writes.iter().rev().copied());
        onward_from.reverse();
        for read in reads {
            let own = writes.binary_search_by_key(&read.transaction, |write| write.transaction);
            let relays = match own {
                Ok(own) => [up_to[..own].last(), onward_from.get(own + 1)],
                Err(_) => [onward_from.first(), None],
            };
            for &relay in relays.into_iter().flatten() {
                let edge = Edge::new(read.transaction, relay, EdgeKind::ReadWrite);
                self.edges.push(Edge { from_op: read.op as u32, ..edge });
            }
        }
    }

    /// Adds a relay for each write, which leads to that write and to the relay before it.
    fn add_chain(&mut self, writes: impl Iterator<Item = Place>) -> Vec<usize> {
        let mut relays: Vec<usize> = Vec::new();
        for write in writes {
            let relay = self.add_relay(0);
            let edge = Edge::new(relay, write.transaction, EdgeKind::Onward);
            self.edges.push(Edge { to_op: write.op as u32, ..edge });
            self.edges.extend(relays.last().map(|last| Edge::new(relay, *last, EdgeKind::Onward)));
            relays.push(relay);
        }
        relays
    }

    fn add_relay(&mut self, rank: usize) -> usize {
        self.vertices.push(Vertex { transaction: None, rank: rank as u32 });
        self.vertices.len() - 1
    }

    /// Adds the edges of this order, and of the weaker one.
    pub(super) fn add_order(&mut self, order: Order) {
        if order >= Order::Process {
            self.add_process_order();
        }
        if order >= Order::RealTime {
            self.add_real_time_order();
        }
    }

    fn add_process_order(&mut self) {
        let mut latest = BTreeMap::new();
        for &index in &self.by_start {
            let transaction = &self.history[index];
            if transaction.outcome == Outcome::Committed
                && let Some(previous) = latest.insert(transaction.process, index)
                && self.history[previous].end <= transaction.start
            {
                self.edges.push(Edge::new(previous, index, EdgeKind::Process));
            }
        }
    }

    /// The start of each transaction is a relay that leads to it and to the next start. A committed
    /// transaction leads to the first start after its end.
    fn add_real_time_order(&mut self) {
        let (history, first_relay) = (self.history, self.vertices.len());
        for rank in 0..history.len() {
            let (relay, index) = (self.add_relay(rank), self.by_start[rank]);
            self.edges.push(Edge::new(relay, index, EdgeKind::Onward));
            if rank > 0 {
                self.edges.push(Edge::new(relay - 1, relay, EdgeKind::Onward));
            }
            let Transaction { start, end, outcome, .. } = history[index];
            let next = self.by_start.partition_point(|it| history[*it].start <= end.max(start));
            if outcome == Outcome::Committed && next < history.len() {
                self.edges.push(Edge::new(index, first_relay + next, EdgeKind::RealTime));
            }
        }
    }

    pub(super) fn has_dependencies(&self) -> bool {
        self.edges.iter().any(|edge| edge.kind != EdgeKind::Onward)
    }

    pub(super) fn vertex_count(&self) -> usize {
        self.vertices.len()
    }

    pub(super) fn edges(&self) -> &[Edge] {
        &self.edges
    }

    pub(super) fn finish(self) -> Graph {
        Graph::new(self.vertices, &self.edges)
    }
}
