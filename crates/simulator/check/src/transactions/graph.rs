//! The graph of dependencies.
//!
//! Its vertices are transactions and *relays*. Where many transactions all precede many others, an
//! edge for each pair would be quadratic, so the edges lead through relays that they share. A path
//! from a transaction through relays to the next transaction is one dependency.

use super::anomaly::{Dependency, Reason};
use super::components::cyclic_components;
use super::history::Place;
use std::ops::Range;

/// A graph that no longer changes. Its vertices are numbered from 0.
pub(super) struct Graph {
    pub(super) vertices: Vec<Vertex>,
    /// Sorted by `from`, and then by `kind`.
    edges: Vec<Edge>,
    /// The head of each edge. Searches read these, and many more of them fit into the caches.
    heads: Vec<Head>,
    /// Where the edges of each vertex begin, and where the last end.
    first_edges: Vec<u32>,
}

/// Where an edge leads, and of which kind it is.
#[derive(Clone, Copy)]
pub(super) struct Head {
    pub(super) to: u32,
    pub(super) kind: EdgeKind,
}

#[derive(Clone, Copy)]
pub(super) struct Vertex {
    /// Its index in the history, unless it is a relay.
    pub(super) transaction: Option<u32>,
    /// How many transactions began before it. No relay has a higher rank than what it leads to.
    pub(super) rank: u32,
}

/// Indices have 32 bits here, because the edges are most of a check's memory.
#[derive(Clone, Copy)]
pub(super) struct Edge {
    pub(super) from: u32,
    pub(super) to: u32,
    pub(super) kind: EdgeKind,
    /// The micro-operation at each end, if the end is a transaction and the edge is about a key.
    pub(super) from_op: u32,
    pub(super) to_op: u32,
    /// For a write-write edge, the transaction and the micro-operation of the read that proves it.
    pub(super) proof: [u32; 2],
}

/// Where two transactions have several edges, a search takes the first that it may.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum EdgeKind {
    WriteWrite,
    WriteRead,
    ReadWrite,
    Process,
    RealTime,
    /// It leaves a relay, and continues the edge that led there.
    Onward,
}

impl Edge {
    pub(super) fn new(from: usize, to: usize, kind: EdgeKind) -> Self {
        Self { from: from as u32, to: to as u32, kind, from_op: 0, to_op: 0, proof: [0; 2] }
    }
}

impl Graph {
    /// The edges are sorted by counting, which takes linear time.
    pub(super) fn new(vertices: Vec<Vertex>, unsorted: &[Edge]) -> Self {
        let mut first_edges = vec![0_u32; vertices.len() + 1];
        for edge in unsorted {
            first_edges[edge.from as usize + 1] += 1;
        }
        for vertex in 0..vertices.len() {
            first_edges[vertex + 1] += first_edges[vertex];
        }
        let (mut edges, mut free) = (unsorted.to_vec(), first_edges.clone());
        for edge in unsorted {
            edges[free[edge.from as usize] as usize] = *edge;
            free[edge.from as usize] += 1;
        }
        for bounds in first_edges.windows(2) {
            edges[bounds[0] as usize..bounds[1] as usize].sort_by_key(|edge| edge.kind);
        }
        Self::of_sorted(vertices, edges, first_edges)
    }

    fn of_sorted(vertices: Vec<Vertex>, edges: Vec<Edge>, first_edges: Vec<u32>) -> Self {
        let heads = edges.iter().map(|&Edge { to, kind, .. }| Head { to, kind }).collect();
        Self { vertices, edges, heads, first_edges }
    }

    /// The number of its vertices and edges.
    pub(super) fn size(&self) -> usize {
        self.vertices.len() + self.edges.len()
    }

    pub(super) fn edges_from(&self, vertex: usize) -> &[Edge] {
        &self.edges[self.range_of(vertex)]
    }

    pub(super) fn heads_from(&self, vertex: usize) -> &[Head] {
        &self.heads[self.range_of(vertex)]
    }

    fn range_of(&self, vertex: usize) -> Range<usize> {
        self.first_edges[vertex] as usize..self.first_edges[vertex + 1] as usize
    }

    /// Its strongly connected components that have a cycle, each as a graph whose vertices are
    /// sorted by rank.
    pub(super) fn cyclic_parts(self) -> impl Iterator<Item = Self> {
        let successors = |vertex| self.heads_from(vertex).iter().map(|head| head.to as usize);
        let components = cyclic_components(self.vertices.len(), successors);
        let mut members: Vec<usize> =
            (0..self.vertices.len()).filter(|vertex| components[*vertex].is_some()).collect();
        members.sort_by_key(|vertex| (components[*vertex], self.vertices[*vertex].rank));
        let parts = members.chunk_by(|a, b| components[*a] == components[*b]);
        let parts: Vec<Vec<usize>> = parts.map(<[usize]>::to_vec).collect();

        let mut new_numbers = vec![0; self.vertices.len()];
        parts.into_iter().map(move |part| {
            for (number, vertex) in part.iter().enumerate() {
                new_numbers[*vertex] = number as u32;
            }
            let renumber = |edge: &Edge| Edge {
                from: new_numbers[edge.from as usize],
                to: new_numbers[edge.to as usize],
                ..*edge
            };
            let is_inside = |edge: &&Edge| components[edge.to as usize] == components[part[0]];
            let edge_count = part.iter().map(|vertex| self.edges_from(*vertex).len()).sum();
            let (mut edges, mut first_edges) = (Vec::with_capacity(edge_count), vec![0]);
            for vertex in &part {
                edges.extend(self.edges_from(*vertex).iter().filter(is_inside).map(renumber));
                first_edges.push(edges.len() as u32);
            }
            let vertices = part.iter().map(|vertex| self.vertices[*vertex]).collect();
            Self::of_sorted(vertices, edges, first_edges)
        })
    }

    /// The dependencies along a path that begins and ends at transactions.
    pub(super) fn dependencies(&self, path: &[Edge]) -> Vec<Dependency> {
        let through_relays = path.chunk_by(|_, next| next.kind == EdgeKind::Onward);
        through_relays.filter_map(|edges| self.dependency(edges.first()?, edges.last()?)).collect()
    }

    fn dependency(&self, first: &Edge, last: &Edge) -> Option<Dependency> {
        let from = self.vertices[first.from as usize].transaction? as usize;
        let to = self.vertices[last.to as usize].transaction? as usize;
        let source = Place { transaction: from, op: first.from_op as usize };
        let target = Place { transaction: to, op: last.to_op as usize };
        let reason = match first.kind {
            EdgeKind::WriteWrite => {
                let [transaction, op] = first.proof.map(|index| index as usize);
                let read = Place { transaction, op };
                Reason::WriteWrite { earlier: source, later: target, read }
            }
            EdgeKind::WriteRead => Reason::WriteRead { write: source, read: target },
            EdgeKind::ReadWrite => Reason::ReadWrite { read: source, write: target },
            EdgeKind::Process => Reason::Process,
            EdgeKind::RealTime => Reason::RealTime,
            EdgeKind::Onward => return None,
        };
        Some(Dependency { from, to, reason })
    }
}
