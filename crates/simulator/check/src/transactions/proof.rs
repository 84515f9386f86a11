//! What a history without a forbidden anomaly still needs to be valid.
//!
//! Elle's anomalies cover the definitions of only some models. Each other one holds if a stronger
//! model does whose definition they cover, and is undecided otherwise.

use super::anomaly::{Anomaly, AnomalyKind};
use super::history::{DataType, Transaction};
use super::model::ConsistencyModel;
use super::{Doubt, Report, find_anomalies, fractured_reads};
use std::collections::BTreeMap;

/// How a history is shown to satisfy a model.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Proof {
    /// It has none of the anomalies that the model forbids.
    Anomalies,
    /// It has none that this model forbids, and no read contradicts its own transaction.
    Through(ConsistencyModel),
    /// In no way.
    Missing,
}

fn proof_of(model: ConsistencyModel) -> Proof {
    use ConsistencyModel::*;
    match model {
        StrictSerializable | StrongSessionSerializable | Serializable => Proof::Anomalies,
        StrongSnapshotIsolation | StrongSessionSnapshotIsolation | SnapshotIsolation => {
            Proof::Anomalies
        }
        StrongReadCommitted | StrongSessionReadCommitted | ReadCommitted => Proof::Anomalies,
        StrongReadUncommitted | StrongSessionReadUncommitted | ReadUncommitted => Proof::Anomalies,
        // Adya defines these by cycles, but only for transactions that see their own writes.
        RepeatableRead | ConsistentView => Proof::Through(model),
        UpdateSerializable => Proof::Through(Serializable),
        ForwardConsistentView | MonotonicSnapshotRead | Prefix => Proof::Through(SnapshotIsolation),
        CursorStability | MonotonicView => Proof::Through(ConsistentView),
        // Parallel snapshot isolation is internal consistency without a cycle that has fewer than
        // two anti-dependencies (Cerone and Gotsman, "Analysing snapshot isolation", 2016), and it
        // implies the other four.
        ParallelSnapshotIsolation
        | CausalCerone
        | UpdateAtomic
        | ReadAtomic
        | MonotonicAtomicView => Proof::Through(ConsistentView),
        ViewSerializable | SessionSerializable | OneCopySerializable | Linearizable
        | Sequential | Causal | Pram | WritesFollowReads | MonotonicReads | MonotonicWrites
        | ReadYourWrites => Proof::Missing,
    }
}

/// Adds an anomaly or a doubt to a report without forbidden anomalies, unless every model holds.
pub(super) fn complete(
    report: &mut Report,
    history: &[Transaction],
    data_type: DataType,
    models: &[ConsistencyModel],
    steps_max: u64,
) {
    let is_settled =
        |model| models.iter().any(|it| proof_of(*it) == Proof::Anomalies && it.implies(model));
    let mut reports = BTreeMap::new();
    let mut indirect = Vec::new();
    for &model in models {
        match proof_of(model) {
            Proof::Missing => report.doubt = report.doubt.or(Some(Doubt::NoRule(model))),
            Proof::Through(through) if !is_settled(model) => {
                indirect.push(model);
                if report.doubt.is_some() {
                    continue;
                }
                let other = || find_anomalies(history, data_type, &[through], steps_max);
                report.doubt = match models.contains(&through) {
                    true => doubt_about(model, through, report),
                    false => {
                        doubt_about(model, through, reports.entry(through).or_insert_with(other))
                    }
                };
            }
            _ => {}
        }
    }
    if report.doubt.is_some() && !indirect.is_empty() {
        let is_forbidden = |kind| indirect.iter().any(|model| model.forbids(kind));
        report.forbidden.extend(fractured_reads::find(history, data_type, is_forbidden));
    }
}

/// Why this report about the model `through` does not prove `model`.
fn doubt_about(
    model: ConsistencyModel,
    through: ConsistencyModel,
    report: &Report,
) -> Option<Doubt> {
    let mut all = report.forbidden.iter().chain(&report.tolerated);
    if all.any(|anomaly| anomaly.kind() == AnomalyKind::Internal) {
        return Some(Doubt::Inconsistent(model));
    }
    let anomaly = report.forbidden.first().map(Anomaly::kind);
    match report.doubt {
        None | Some(Doubt::NoDependencies) if anomaly.is_none() => report.doubt,
        _ => Some(Doubt::Unproven { model, through, anomaly }),
    }
}
