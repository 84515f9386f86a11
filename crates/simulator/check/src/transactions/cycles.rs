//! Which cycles to look for in a strongly connected part of the graph, and what to call them.
//!
//! The kinds are tried from the most severe on. Once a cycle is found, the kinds that include it
//! are skipped: every model that forbids one of them is already ruled out.

use super::anomaly::{Anomaly, AnomalyKind, CycleKind, Dependency, Order, Reason, Shape};
use super::cycle_search::CycleSearch;
use super::graph::Graph;
use std::collections::BTreeMap;

/// The steps that the search for one kind of cycle may always take: so many for each vertex and
/// edge, and so many more. That is enough to prove that a cycle in a small part is a shortest one.
const STEPS_PER_SIZE: u64 = 8;
const STEPS_MIN: u64 = 50_000;

pub(super) struct CycleFinder {
    forbidden: Vec<CycleKind>,
    /// The kinds to look for: those of the orders that the models care about.
    kinds: Vec<CycleKind>,
    /// What is left of the steps for a search on which the verdict depends.
    spare_steps: u64,
    has_given_up: bool,
}

impl CycleFinder {
    pub(super) fn new(is_forbidden: &impl Fn(AnomalyKind) -> bool, spare_steps: u64) -> Self {
        let forbidden: Vec<_> =
            CycleKind::all().filter(|kind| is_forbidden(AnomalyKind::Cycle(*kind))).collect();
        let count = |order| forbidden.iter().filter(|kind| kind.order == order).count();
        // The order of processes is part of real time, and needs its own search only if it is
        // demanded for more shapes.
        let is_needed = |kind: &CycleKind| match kind.order {
            Order::None => true,
            Order::Process => count(Order::Process) > count(Order::RealTime),
            Order::RealTime => count(Order::RealTime) > 0,
        };
        let kinds = CycleKind::all().filter(is_needed).collect();
        Self { forbidden, kinds, spare_steps, has_given_up: false }
    }

    /// The order whose edges the graph must have.
    pub(super) fn strongest_order(&self) -> Order {
        self.kinds.last().map_or(Order::None, |kind| kind.order)
    }

    /// Whether a forbidden cycle may have been missed.
    pub(super) fn has_given_up(&self) -> bool {
        self.has_given_up
    }

    /// At most one cycle of each kind.
    pub(super) fn find_in(&mut self, part: &Graph) -> Vec<Anomaly> {
        let mut found: BTreeMap<CycleKind, Vec<Dependency>> = BTreeMap::new();
        // Most parts have only cycles with anti-dependencies, which one pass shows for all orders.
        let widest_g1c = CycleKind { shape: Shape::G1c, order: self.strongest_order() };
        let needs_anti_dependency = CycleSearch::new(part, widest_g1c).is_decided();
        for kind in self.kinds.clone() {
            if needs_anti_dependency && kind.shape <= Shape::G1c {
                continue;
            }
            // Elle also reports a G-single beside a G0 or G1c, and so do we.
            let replaces = |other: &CycleKind| {
                kind.includes(*other) && (kind.shape != Shape::GSingle || other.shape == kind.shape)
            };
            if found.keys().any(replaces) {
                continue;
            }
            if let Some(walk) = self.search(part, kind) {
                let cycle = simple_cycle(walk, kind.shape);
                found.entry(classify(&cycle, kind.order)).or_insert(cycle);
            }
        }
        found
            .into_iter()
            .map(|(kind, dependencies)| Anomaly::Cycle { kind, dependencies })
            .collect()
    }

    fn search(&mut self, part: &Graph, kind: CycleKind) -> Option<Vec<Dependency>> {
        let steps = STEPS_MIN + STEPS_PER_SIZE * part.size() as u64;
        let mut search = CycleSearch::new(part, kind);
        search.shorten(steps);
        if kind.shape != Shape::GSingle {
            search.find_any();
        } else if self.is_decisive(kind) {
            search.find_within(steps.saturating_add(self.spare_steps));
            let beyond = search.steps().saturating_sub(steps);
            self.spare_steps = self.spare_steps.saturating_sub(beyond);
            self.has_given_up |= !search.is_decided();
        }
        search.shortest_walk()
    }

    /// Whether a G-single that is missed would go unreported. Most models that forbid it forbid
    /// G-nonadjacent too, and the search for that kind cannot miss a G-single.
    fn is_decisive(&self, g_single: CycleKind) -> bool {
        let wider = CycleKind { shape: Shape::GNonadjacent, ..g_single };
        self.forbidden.contains(&g_single) && !self.forbidden.contains(&wider)
    }
}

fn is_anti(dependency: &Dependency) -> bool {
    matches!(dependency.reason, Reason::ReadWrite { .. })
}

/// The first loop of a closed walk that keeps to its shape. It starts at its lowest index.
///
/// A loop that begins and ends with an anti-dependency would put two of them in a row. The walk
/// around it then has none at that transaction, so the loop can be left out.
fn simple_cycle(walk: Vec<Dependency>, shape: Shape) -> Vec<Dependency> {
    let mut path: Vec<Dependency> = Vec::new();
    let mut positions = BTreeMap::new();
    for dependency in walk {
        positions.insert(dependency.from, path.len());
        path.push(dependency);
        let Some(&start) = positions.get(&dependency.to) else { continue };
        let cycle = path.split_off(start);
        if shape != Shape::GNonadjacent || !is_anti(&cycle[0]) || !is_anti(&dependency) {
            path = cycle;
            break;
        }
        for left_out in cycle {
            positions.remove(&left_out.from);
        }
    }
    let first = (0..path.len()).min_by_key(|position| path[*position].from);
    path.rotate_left(first.unwrap_or(0));
    path
}

/// The kind of a cycle that was found among the edges of this order.
fn classify(cycle: &[Dependency], order: Order) -> CycleKind {
    let has = |test: fn(&Reason) -> bool| cycle.iter().any(|dependency| test(&dependency.reason));
    let mut neighbours = cycle.iter().zip(cycle.iter().cycle().skip(1));
    let shape = match cycle.iter().filter(|dependency| is_anti(dependency)).count() {
        0 if has(|reason| matches!(reason, Reason::WriteRead { .. })) => Shape::G1c,
        0 => Shape::G0,
        1 => Shape::GSingle,
        _ if neighbours.any(|(one, next)| is_anti(one) && is_anti(next)) => Shape::G2,
        _ => Shape::GNonadjacent,
    };
    let needs_order = has(|reason| matches!(reason, Reason::Process | Reason::RealTime));
    CycleKind { shape, order: if needs_order { order } else { Order::None } }
}
