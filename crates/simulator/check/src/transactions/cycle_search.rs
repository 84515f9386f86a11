//! The search for a short cycle of one kind.
//!
//! It walks over *states*: a vertex with one bit. For G-single the bit says that the walk has had
//! its anti-dependency. For G-nonadjacent it says that the last dependency was one, so cycles of
//! states are the cycles that snapshot isolation forbids (Cerone and Gotsman, "Analysing snapshot
//! isolation", 2016).
//!
//! The components of the states tell in linear time whether there is a cycle, except for G-single.
//! A shortest one needs a breadth-first search from every transaction. Each of these keeps to the
//! transactions that began earlier, which loses no cycle and keeps most searches small.

use super::anomaly::{CycleKind, Dependency, Order, Shape};
use super::components::{Component, cyclic_components};
use super::graph::{Edge, EdgeKind, Graph, Head};
use std::collections::VecDeque;

pub(super) struct CycleSearch<'a> {
    graph: &'a Graph,
    kind: CycleKind,
    /// The component of each state. G-single uses those of G-nonadjacent, which includes it.
    components: Vec<Option<Component>>,
    /// The states that no search has started from yet, the latest first.
    starts: Vec<usize>,
    /// How each state was reached, by the latest search that reached it.
    visits: Vec<Option<Visit<'a>>>,
    search_count: u32,
    steps: u64,
    /// The edges of the shortest closed walk so far, and the number of its transactions.
    shortest: Option<(Vec<Edge>, u32)>,
}

#[derive(Clone, Copy)]
struct Visit<'a> {
    search: u32,
    previous_bit: bool,
    edge: &'a Edge,
}

/// No transaction depends on itself.
const CYCLE_LEN_MIN: u32 = 2;

impl<'a> CycleSearch<'a> {
    pub(super) fn new(graph: &'a Graph, kind: CycleKind) -> Self {
        let is_single = kind.shape == Shape::GSingle;
        let wider = if is_single { CycleKind { shape: Shape::GNonadjacent, ..kind } } else { kind };
        let state_count = 2 * graph.vertices.len();
        let components = cyclic_components(state_count, |state| {
            // No other shape ever sets the bit.
            let is_used = wider.shape == Shape::GNonadjacent || !bit(state);
            let heads = if is_used { graph.heads_from(vertex(state)) } else { &[] };
            heads.iter().filter_map(move |head| state_after(wider, state, *head))
        });
        let (starts, visits) = (Vec::new(), Vec::new());
        let (search_count, steps, shortest) = (0, 0, None);
        let mut search =
            Self { graph, kind, components, starts, visits, search_count, steps, shortest };
        search.starts = (0..state_count).rev().filter(|state| search.is_start(*state)).collect();
        if !search.starts.is_empty() {
            search.visits = vec![None; state_count];
        }
        search
    }

    /// Looks for ever shorter cycles, until it has a shortest one or has taken so many steps.
    pub(super) fn shorten(&mut self, steps_max: u64) {
        while self.steps < steps_max && self.len_to_beat() > CYCLE_LEN_MIN {
            let Some(start) = self.starts.pop() else { return };
            self.search_from(start, self.rank(start));
        }
    }

    /// Goes on until it has any cycle, or has taken so many steps in all.
    pub(super) fn find_within(&mut self, steps_max: u64) {
        while self.steps < steps_max && !self.is_decided() {
            self.shorten(self.steps + 1);
        }
    }

    /// Makes sure of a cycle, if there is one. That takes one search, except for G-single.
    pub(super) fn find_any(&mut self) {
        if let (None, Some(&start)) = (&self.shortest, self.starts.last()) {
            self.search_from(start, u32::MAX);
        }
    }

    /// Whether it has found a cycle, or knows that there is none.
    pub(super) fn is_decided(&self) -> bool {
        self.shortest.is_some() || self.starts.is_empty()
    }

    /// How many edges it has followed.
    pub(super) fn steps(&self) -> u64 {
        self.steps
    }

    /// The shortest closed walk that it has found. It may visit a transaction twice.
    pub(super) fn shortest_walk(&self) -> Option<Vec<Dependency>> {
        self.shortest.as_ref().map(|(edges, _)| self.graph.dependencies(edges))
    }

    fn search_from(&mut self, start: usize, rank_max: u32) {
        let goal = if self.kind.shape == Shape::GSingle { start | 1 } else { start };
        self.search_count += 1;
        // A state, and how many transactions the walk to it has. Relays do not count.
        let mut queue = VecDeque::from([(start, 1)]);
        while let Some((state, len)) = queue.pop_front() {
            if len >= self.len_to_beat() {
                return;
            }
            for (edge, next) in successors(self.graph, self.kind, state) {
                self.steps += 1;
                let is_visited = self.visits[next].is_some_and(|it| it.search == self.search_count);
                if is_visited || self.rank(next) > rank_max || !self.may_visit(start, next) {
                    continue;
                }
                let visit = Visit { search: self.search_count, previous_bit: bit(state), edge };
                self.visits[next] = Some(visit);
                if next == goal {
                    self.shortest = Some((self.walk(start, goal), len));
                    return;
                } else if self.is_transaction(next) {
                    queue.push_back((next, len + 1));
                } else {
                    queue.push_front((next, len));
                }
            }
        }
    }

    /// The edges by which the latest search came to its goal.
    fn walk(&self, start: usize, goal: usize) -> Vec<Edge> {
        let mut edges = Vec::new();
        let mut current = goal;
        while let Some(Visit { previous_bit, edge, .. }) = self.visits[current] {
            edges.push(*edge);
            current = state(edge.from, previous_bit);
            if current == start {
                break;
            }
        }
        edges.reverse();
        edges
    }

    fn is_start(&self, state: usize) -> bool {
        let is_possible = match self.kind.shape {
            Shape::GSingle => !bit(state) && self.may_visit(state, state),
            _ => self.components[state].is_some(),
        };
        is_possible && self.is_transaction(state)
    }

    /// Whether a cycle through `start` can have this state.
    fn may_visit(&self, start: usize, state: usize) -> bool {
        match self.kind.shape {
            Shape::GSingle => self.components[state].or(self.components[state ^ 1]).is_some(),
            _ => self.components[state] == self.components[start],
        }
    }

    fn len_to_beat(&self) -> u32 {
        self.shortest.as_ref().map_or(u32::MAX, |(_, len)| *len)
    }

    fn rank(&self, state: usize) -> u32 {
        self.graph.vertices[vertex(state)].rank
    }

    fn is_transaction(&self, state: usize) -> bool {
        self.graph.vertices[vertex(state)].transaction.is_some()
    }
}

/// The edges that a cycle of this kind may take from a state, each with the state after it.
fn successors(graph: &Graph, kind: CycleKind, from: usize) -> impl Iterator<Item = (&Edge, usize)> {
    let edges = graph.edges_from(vertex(from)).iter().zip(graph.heads_from(vertex(from)));
    edges.filter_map(move |(edge, head)| Some((edge, state_after(kind, from, *head)?)))
}

fn state_after(kind: CycleKind, from: usize, head: Head) -> Option<usize> {
    Some(state(head.to, bit_after(kind, bit(from), head.kind)?))
}

/// The bit after an edge, unless a cycle of this kind cannot take the edge.
fn bit_after(CycleKind { shape, order }: CycleKind, bit: bool, edge: EdgeKind) -> Option<bool> {
    let is_allowed = match edge {
        EdgeKind::Onward => return Some(bit),
        EdgeKind::WriteWrite => true,
        EdgeKind::WriteRead => shape >= Shape::G1c,
        EdgeKind::ReadWrite => shape >= Shape::GSingle && !bit,
        EdgeKind::Process => order >= Order::Process,
        EdgeKind::RealTime => order >= Order::RealTime,
    };
    is_allowed.then_some(match shape {
        Shape::GSingle => bit || edge == EdgeKind::ReadWrite,
        Shape::GNonadjacent => edge == EdgeKind::ReadWrite,
        Shape::G0 | Shape::G1c | Shape::G2 => false,
    })
}

fn state(vertex: u32, bit: bool) -> usize {
    2 * vertex as usize + usize::from(bit)
}

fn vertex(state: usize) -> usize {
    state / 2
}

fn bit(state: usize) -> bool {
    state % 2 == 1
}
