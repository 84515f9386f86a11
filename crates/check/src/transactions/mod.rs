//! The transaction checker. Do the transactions that clients ran show an anomaly that a
//! consistency model forbids?
//!
//! The anomalies are those of Adya, Liskov and O'Neil, "Generalized isolation level definitions",
//! 2000: most are cycles in a graph of the dependencies between transactions. The graph is inferred
//! from what the clients read, as in Kingsbury and Alvaro, "Elle: inferring isolation anomalies
//! from experimental observations", 2020. This needs every value to be written to a key only once.
//!
//! The graph has a constant number of edges for each micro-operation, and nothing here recurses.

mod history;
mod model;
mod anomaly;
mod rules;
mod key;
mod reads;
mod lists;
mod registers;
mod stale_reads;
mod graph;
mod graph_builder;
mod components;
mod cycles;
mod cycle_search;
#[cfg(test)]
mod tests;

pub use anomaly::{Anomaly, AnomalyKind, CycleKind, Dependency, Order, Reason, Shape};
pub use history::{DataType, MicroOp, Outcome, Place, Transaction};
pub use model::ConsistencyModel;

use graph_builder::GraphBuilder;
use key::Key;

/// The result of a check. The history is valid if `forbidden` is empty and there is no `doubt`.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Report {
    /// The anomalies that one of the models forbids.
    pub forbidden: Vec<Anomaly>,
    /// The other anomalies that were found.
    pub tolerated: Vec<Anomaly>,
    /// Why a forbidden anomaly may have been missed.
    pub doubt: Option<Doubt>,
}

/// Why a history cannot be called valid, although no forbidden anomaly may have been found.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Doubt {
    /// No transaction is known to depend on another one, so there was no order to check.
    NoDependencies,
    /// A value was read that these two writes both gave to its key. The key was left out.
    RepeatedValue([Place; 2]),
    /// The search for a G-single has used up its steps.
    OutOfSteps,
}

/// Checks a history against all of these models.
///
/// The time is nearly linear in the size of the history, with one exception: a model that forbids
/// G-single but allows G-nonadjacent needs a search, which gives up after `steps_max` more steps.
#[must_use]
pub fn check(
    history: &[Transaction],
    data_type: DataType,
    models: &[ConsistencyModel],
    steps_max: u64,
) -> Report {
    let is_forbidden = |kind| models.iter().any(|model| model.forbids(kind));
    let seeks_stale_reads =
        data_type == DataType::Register && is_forbidden(AnomalyKind::Cycle(stale_reads::KIND));
    let (mut anomalies, mut stale) = (Vec::new(), Vec::new());
    let mut doubt = None;
    let mut graph = GraphBuilder::new(history);
    for accesses in key::accesses(history).chunk_by(|a, b| a.key == b.key) {
        let key = Key::new(history, accesses);
        reads::find_internal(&key, data_type, &mut anomalies);
        if let Some(writes) = key.repeated_value() {
            doubt = doubt.or(Some(Doubt::RepeatedValue(writes)));
            continue;
        }
        reads::find_bad_values(&key, &mut anomalies);
        reads::find_lost_updates(&key, &mut anomalies);
        match data_type {
            DataType::List => lists::infer(&key, &mut graph, &mut anomalies),
            DataType::Register => registers::infer(&key, &mut graph, &mut anomalies),
        }
        if seeks_stale_reads {
            stale.extend(stale_reads::find(&key, history));
        }
    }

    let mut finder = cycles::CycleFinder::new(&is_forbidden, steps_max);
    graph.add_order(finder.strongest_order());
    if !graph.has_dependencies() {
        doubt = doubt.or(Some(Doubt::NoDependencies));
    }
    for part in graph.finish().cyclic_parts() {
        anomalies.extend(finder.find_in(&part));
    }
    // As among the cycles, a kind is left out once it or a more severe one has been found.
    let is_as_severe = |anomaly: &Anomaly| match anomaly {
        Anomaly::Cycle { kind, .. } => stale_reads::KIND.includes(*kind),
        _ => false,
    };
    if !anomalies.iter().any(is_as_severe) {
        anomalies.extend(stale);
    }
    if finder.has_given_up() {
        doubt = doubt.or(Some(Doubt::OutOfSteps));
    }

    let forbidden_kinds: Vec<_> = AnomalyKind::all().filter(|kind| is_forbidden(*kind)).collect();
    let (forbidden, tolerated) =
        anomalies.into_iter().partition(|anomaly| forbidden_kinds.contains(&anomaly.kind()));
    Report { forbidden, tolerated, doubt }
}
