//! The transaction checker. Do the transactions that clients ran show an anomaly that a
//! consistency model forbids?
//!
//! The anomalies are those of Adya, Liskov and O'Neil, "Generalized isolation level definitions",
//! 2000: most are cycles in a graph of the dependencies between transactions. The graph is inferred
//! from what the clients read, as in Kingsbury and Alvaro, "Elle: inferring isolation anomalies
//! from experimental observations", 2020. This needs every value to be written to a key only once.
//!
//! Where the reads leave the order of some writes open, a graph without cycles proves nothing. The
//! history is then valid only if a search finds an order that adds no forbidden cycle.
//! Some models demand more than the absence of these anomalies, and are proved by stronger ones.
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
mod precedence;
mod phases;
mod versions;
mod version_search;
mod witness;
mod fractured_reads;
mod proof;
#[cfg(test)]
mod tests;

pub use anomaly::{Anomaly, AnomalyKind, CycleKind, Dependency, Order, Reason, Shape};
pub use history::{DataType, MicroOp, Outcome, Place, Transaction};
pub use model::ConsistencyModel;

use graph_builder::GraphBuilder;
use key::Key;
use witness::OpenOrder;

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
    /// The search for an order of the writes has given up.
    UnorderedWrites,
    /// The checker has no rule for this model.
    NoRule(ConsistencyModel),
    /// A read contradicts its own transaction, and this model can be proved only if none does.
    Inconsistent(ConsistencyModel),
    /// A model can be proved only through a stronger one, which was not shown to hold.
    Unproven {
        /// The model that was asked for.
        model: ConsistencyModel,
        /// The stronger one.
        through: ConsistencyModel,
        /// What breaks the stronger one. `None` if a search has given up.
        anomaly: Option<AnomalyKind>,
    },
}

/// Checks a history against all of these models.
///
/// The time is nearly linear in the size of the history, apart from two searches that each give up
/// after `steps_max` more steps. One is for an order of the writes that the reads leave open. The
/// other is for a G-single, under a model that forbids it but allows G-nonadjacent. A model that
/// is proved through a stronger one takes a second check, and if that fails a search for a
/// fractured read, which compares each transaction with those that it has read from.
#[must_use]
pub fn check(
    history: &[Transaction],
    data_type: DataType,
    models: &[ConsistencyModel],
    steps_max: u64,
) -> Report {
    let mut report = find_anomalies(history, data_type, models, steps_max);
    if report.forbidden.is_empty() {
        proof::complete(&mut report, history, data_type, models, steps_max);
    }
    report
}

/// Looks for Elle's anomalies, and for an order of the writes that adds no forbidden cycle.
fn find_anomalies(
    history: &[Transaction],
    data_type: DataType,
    models: &[ConsistencyModel],
    steps_max: u64,
) -> Report {
    let is_forbidden = |kind| models.iter().any(|model| model.forbids(kind));
    let seeks_stale_reads =
        data_type == DataType::Register && is_forbidden(AnomalyKind::Cycle(stale_reads::KIND));
    let allows_dirty_lists = data_type == DataType::List && !is_forbidden(AnomalyKind::AbortedRead);
    let (mut anomalies, mut stale) = (Vec::new(), Vec::new());
    let mut doubt = None;
    let mut graph = GraphBuilder::new(history);
    let accesses = key::accesses(history);
    let commits = key::known_commits(history, &accesses);
    let mut unordered = Vec::new();
    for accesses in accesses.chunk_by(|a, b| a.key == b.key) {
        let key = Key::new(history, accesses);
        reads::find_internal(&key, data_type, &mut anomalies);
        if let Some(writes) = key.repeated_value() {
            doubt = doubt.or(Some(Doubt::RepeatedValue(writes)));
            continue;
        }
        reads::find_bad_values(&key, &mut anomalies);
        reads::find_lost_updates(&key, &mut anomalies);
        let versions = match data_type {
            DataType::List => lists::infer(&key, &commits, &mut graph, &mut anomalies),
            DataType::Register => registers::infer(&key, &commits, &mut graph, &mut anomalies),
        };
        if allows_dirty_lists {
            lists::add_dirty_order(&key, &mut graph);
        }
        if versions.len() > 1 {
            unordered.push(versions);
        }
        if seeks_stale_reads {
            stale.extend(stale_reads::find(&key, history));
        }
    }
    drop(accesses);
    let open_order = OpenOrder::of(history, &graph, unordered, &is_forbidden);

    let mut finder = cycles::CycleFinder::new(&is_forbidden, steps_max);
    graph.add_order(finder.strongest_order());
    if !graph.has_dependencies() {
        doubt = doubt.or(Some(Doubt::NoDependencies));
    }
    for part in graph.finish().cyclic_parts() {
        anomalies.extend(finder.find_in(&part));
    }
    add_stale_reads(&mut anomalies, stale);
    if finder.has_given_up() {
        doubt = doubt.or(Some(Doubt::OutOfSteps));
    }

    let forbidden_kinds: Vec<_> = AnomalyKind::all().filter(|kind| is_forbidden(*kind)).collect();
    let (forbidden, tolerated) =
        anomalies.into_iter().partition(|anomaly| forbidden_kinds.contains(&anomaly.kind()));
    let mut report = Report { forbidden, tolerated, doubt };
    if let Some(open_order) = open_order
        && report.forbidden.is_empty()
        && report.doubt.is_none()
    {
        open_order.settle(steps_max, &mut report);
    }
    report
}

/// As among the cycles, a kind is left out once it or a more severe one has been found.
fn add_stale_reads(anomalies: &mut Vec<Anomaly>, stale: Vec<Anomaly>) {
    let is_as_severe = |anomaly: &Anomaly| match anomaly {
        Anomaly::Cycle { kind, .. } => stale_reads::KIND.includes(*kind),
        _ => false,
    };
    if !anomalies.iter().any(is_as_severe) {
        anomalies.extend(stale);
    }
}
