//! Transactions, as in Maelstrom's `txn-list-append` and `txn-rw-register`: the history is given to
//! the transaction checker, and each kind of anomaly becomes a finding.

mod steps;
mod history;
mod words;
mod findings;
mod evidence;
#[cfg(test)]
mod tests;

use super::{Check, Demands};
use crate::plan::Plan;
use crate::verdict::Fault;
use crate::workload::Workload;
use faultline_check::transactions::{
    self, Anomaly, AnomalyKind, ConsistencyModel, DataType, Doubt, Outcome, Report,
};
use history::History;
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;

/// The anomalies of one kind.
struct Cases<'a> {
    count: usize,
    /// The one with the fewest transactions, and of those the one that shows first.
    simplest: &'a Anomaly,
}

pub(super) fn check(check: &mut Check<'_>, plan: &Plan, demands: &Demands) -> Value {
    let is_list = plan.workload == Workload::TxnListAppend;
    let data_type = if is_list { DataType::List } else { DataType::Register };
    let Some(history) = History::read(check, data_type) else { return json!({}) };
    let models = &plan.consistency_models;
    let report = transactions::check(&history.transactions, data_type, models, demands.steps_max);

    let forbidden = by_kind(&history, &report.forbidden);
    let tolerated = by_kind(&history, &report.tolerated);
    for (kind, cases) in &forbidden {
        blame(check, &history, cases, models.iter().find(|model| model.forbids(*kind)));
    }
    if forbidden.is_empty() {
        report_doubt(check, &history, &report);
        report_idle_models(check, models);
    }

    let allowed = Vec::from_iter(tolerated.into_keys());
    let (mut figures, remarks) = (figures(models, &forbidden, &allowed), history.remarks());
    if !remarks.is_empty() {
        figures["remarks"] = remarks.into();
    }
    figures
}

fn by_kind<'a>(
    history: &History<'_>,
    anomalies: &'a [Anomaly],
) -> BTreeMap<AnomalyKind, Cases<'a>> {
    let mut groups: BTreeMap<AnomalyKind, Vec<&Anomaly>> = BTreeMap::new();
    for anomaly in anomalies {
        groups.entry(anomaly.kind()).or_default().push(anomaly);
    }
    let simplicity = |anomaly: &&Anomaly| {
        let transactions = anomaly.transactions();
        (transactions.len(), transactions.iter().map(|it| history.transactions[*it].end).max())
    };
    let cases = |(kind, all): (AnomalyKind, Vec<&'a Anomaly>)| {
        Some((kind, Cases { count: all.len(), simplest: all.into_iter().min_by_key(simplicity)? }))
    };
    groups.into_iter().filter_map(cases).collect()
}

fn blame(
    check: &mut Check<'_>,
    history: &History<'_>,
    Cases { count, simplest }: &Cases<'_>,
    model: Option<&ConsistencyModel>,
) {
    let mut text = findings::describe(history, simplest);
    if let Some(model) = model {
        text += &format!(" The model {} forbids this.", model.name());
    }
    if *count > 1 {
        text += &format!(" The check found {count} such cases.");
    }
    let (culprit, other) = findings::culprit_and_other(history, simplest);
    let (place, contradicts) = (history.places[culprit], other.map(|it| history.places[it]));
    let evidence = || evidence::of(history, simplest, culprit);
    check.blame_showing(Fault::Anomaly, place, contradicts, text, evidence);
}

fn report_doubt(check: &mut Check<'_>, history: &History<'_>, report: &Report) {
    // If none has committed, the check of the service level says so.
    let has_commits = history.transactions.iter().any(|it| it.outcome == Outcome::Committed);
    let text = match report.doubt {
        _ if history.has_dropped_all_reads() => "No reply has any of the reads that were asked \
            for, so there is nothing to check. Return every step of a transaction."
            .to_owned(),
        Some(Doubt::NoDependencies) if has_commits => "No transaction depends on another one, so \
            there is no order to check. Run more transactions, or use fewer keys."
            .to_owned(),
        Some(Doubt::RepeatedValue([write, _])) => format!(
            "Key {} was given the value {} twice, so a read of it cannot be traced to its writer. \
             The check needs every value to be written to a key only once.",
            history.key(write),
            history.written(write),
        ),
        Some(Doubt::OutOfSteps) => "The search for a G-single has given up, because too many \
            transactions depend on each other. Check a shorter history."
            .to_owned(),
        Some(Doubt::UnorderedWrites) => "No anomaly was found, but the reads leave the order of \
            some writes open, and the search for an order that fits the model has given up. Run \
            fewer transactions at once, or use more keys."
            .to_owned(),
        Some(Doubt::Inconsistent(model)) => format!(
            "A read differs from the earlier steps of its own transaction (internal), and the \
             checker can prove the model {} only for histories without such a read. Check \
             snapshot-isolation to see that read, or read-committed to allow it.",
            model.name()
        ),
        Some(Doubt::Unproven { model, through, anomaly }) => unproven(model, through, anomaly),
        _ => return,
    };
    check.report(Fault::Undecided, text);
}

fn unproven(
    model: ConsistencyModel,
    through: ConsistencyModel,
    anomaly: Option<AnomalyKind>,
) -> String {
    let (model, through) = (model.name(), through.name());
    let cause = match anomaly {
        Some(kind) => format!(
            "which this history breaks ({}). Check {through} to see that anomaly",
            kind.name()
        ),
        None => "for which its search has given up. Run fewer transactions at once, or use more \
            keys"
            .to_owned(),
    };
    format!("The checker can prove the model {model} only through the stronger {through}, {cause}.")
}

/// A model that forbids no anomaly has not been checked, so no history is valid under it.
fn report_idle_models(check: &mut Check<'_>, models: &[ConsistencyModel]) {
    let is_idle = |model: &&ConsistencyModel| !AnomalyKind::all().any(|kind| model.forbids(kind));
    for model in models.iter().filter(is_idle) {
        let text = format!(
            "The checker has no rule for the model {}. Choose a model of transactions, such as \
             strict-serializable or read-committed.",
            model.name()
        );
        check.report(Fault::Undecided, text);
    }
}

/// The figures that Maelstrom has, and the anomalies that the models allow.
fn figures(
    models: &[ConsistencyModel],
    forbidden: &BTreeMap<AnomalyKind, Cases<'_>>,
    allowed: &[AnomalyKind],
) -> Value {
    let counts = forbidden.iter().map(|(kind, cases)| (kind.name(), cases.count.into()));
    let forbidden: Vec<AnomalyKind> = forbidden.keys().copied().collect();
    let (not, also_not) = ConsistencyModel::ruled_out_by(&[&forbidden, allowed].concat());
    let anomalies = |kinds: &[AnomalyKind]| sorted(kinds.iter().map(|kind| kind.name()));
    let names = |models: &[ConsistencyModel]| sorted(models.iter().map(|it| it.name().to_owned()));
    json!({
        "consistency-models": names(models),
        "anomaly-types": anomalies(&forbidden),
        "anomaly-counts": counts.collect::<Map<String, Value>>(),
        "allowed-anomaly-types": anomalies(allowed),
        "not": names(&not),
        "also-not": names(&also_not),
    })
}

fn sorted(names: impl Iterator<Item = String>) -> Vec<String> {
    let mut names: Vec<String> = names.collect();
    names.sort_unstable();
    names
}
