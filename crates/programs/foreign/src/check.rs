//! The checkers of the workloads. Each reads the history of the clients and nothing else.

mod broadcast;
mod counter;
mod kafka;
mod registers;
mod replies;
mod reply_flaws;
mod service_level;
mod summary;
#[cfg(test)]
mod tests;
mod transactions;

pub use reply_flaws::{remarks_on_replies, without_omissions};

use crate::evidence::Evidence;
use crate::operation::Operation;
use crate::plan::Plan;
use crate::time_scale::TimeScale;
use crate::verdict::{Fault, Finding, Verdict};
use crate::workload::Workload;
use serde_json::Value;
use std::borrow::Cow;
use summary::{Summary, summaries};

/// What a test demands beyond its workload.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Demands {
    /// How many of a million requests must succeed.
    pub availability_ppm: u32,
    /// How many messages the nodes may send to each other for each operation.
    pub messages_per_operation_max: Option<u64>,
    /// For `broadcast`: how long a message may be missing from reads, in milliseconds.
    pub stable_latency_ms_max: Option<u64>,
    /// For `lin-kv`: after how many steps the check gives up.
    pub steps_max: u64,
    /// How the findings write the times of the history.
    pub time_scale: TimeScale,
}

impl Default for Demands {
    fn default() -> Self {
        Self {
            availability_ppm: 0,
            messages_per_operation_max: None,
            stable_latency_ms_max: None,
            steps_max: 2_000_000,
            time_scale: TimeScale::Seconds,
        }
    }
}

/// Checks the history of a test that has ended. `server_messages` counts the messages of which
/// neither end is a client.
#[must_use]
pub fn check_history(
    plan: &Plan,
    history: &[Operation],
    demands: &Demands,
    server_messages: u64,
) -> Verdict {
    let given = summaries(plan.workload, history);
    let remarks = reply_flaws::remarks(plan.workload, history, &given);
    let history = &reply_flaws::with_omissions_unknown(plan.workload, history, &given);
    let summaries = &match history {
        Cow::Borrowed(_) => given,
        Cow::Owned(changed) => summaries(plan.workload, changed),
    };
    let time_scale = demands.time_scale;
    let mut check = Check { history, summaries, time_scale, verdict: Verdict::default() };
    replies::check_forms(&mut check, plan.workload);
    let mut figures = match plan.workload {
        Workload::Echo => replies::check_echoes(&mut check),
        Workload::UniqueIds => replies::check_ids(&mut check),
        Workload::Broadcast => broadcast::check(&mut check, &broadcast::MESSAGES, demands),
        Workload::GSet => broadcast::check(&mut check, &broadcast::ELEMENTS, demands),
        Workload::GCounter | Workload::PnCounter => counter::check(&mut check),
        Workload::LinKv => registers::check(&mut check, demands.steps_max),
        Workload::Kafka => kafka::check(&mut check),
        Workload::TxnRwRegister | Workload::TxnListAppend => {
            transactions::check(&mut check, plan, demands)
        }
    };
    if !remarks.is_empty() {
        let own = figures["remarks"].as_array().into_iter().flatten().cloned();
        figures["remarks"] = remarks.into_iter().map(Value::from).chain(own).collect();
    }
    figures["valid?"] = check.verdict.validity.to_json();
    check.verdict.figures.insert("workload".to_owned(), figures);
    service_level::check(&mut check, demands, server_messages);
    check.verdict
}

/// A history, and what was found in it so far.
struct Check<'a> {
    history: &'a [Operation],
    /// One for each operation.
    summaries: &'a [Summary<'a>],
    time_scale: TimeScale,
    verdict: Verdict,
}

impl<'a> Check<'a> {
    /// The operations of this type, with their places.
    fn of_kind(
        &self,
        kind: &'static str,
    ) -> impl Iterator<Item = (usize, &'a Operation)> + use<'a> {
        let summaries = self.summaries;
        self.history.iter().enumerate().filter(move |(place, _)| summaries[*place].kind == kind)
    }

    /// Those of them that have succeeded, each with this field of its reply.
    fn results(
        &self,
        kind: &'static str,
        field: &'static str,
    ) -> impl Iterator<Item = (usize, &'a Operation, &'a Value)> + use<'a> {
        self.of_kind(kind)
            .filter_map(move |(place, it)| Some((place, it, it.result()?.get(field)?)))
    }

    /// Reports what the operation at this place shows.
    fn blame(&mut self, fault: Fault, place: usize, contradicts: Option<usize>, text: String) {
        self.verdict.add(self.finding(fault, place, contradicts, text));
    }

    /// The same with what the finding shows, which is only worked out if it is kept.
    fn blame_showing(
        &mut self,
        fault: Fault,
        place: usize,
        contradicts: Option<usize>,
        text: String,
        evidence: impl FnOnce() -> Evidence,
    ) {
        self.verdict.add_showing(self.finding(fault, place, contradicts, text), evidence);
    }

    fn finding(
        &self,
        fault: Fault,
        place: usize,
        contradicts: Option<usize>,
        text: String,
    ) -> Finding {
        let culprit = &self.history[place];
        let (at_us, node) = (culprit.last_us(), Some(culprit.node.clone()));
        Finding { fault, text, at_us, node, operation: Some(place), contradicts }
    }

    /// Reports what only the whole history shows.
    fn report(&mut self, fault: Fault, text: String) {
        let at_us = self.history.iter().map(Operation::last_us).max().unwrap_or(0);
        let (node, operation, contradicts) = (None, None, None);
        self.verdict.add(Finding { fault, text, at_us, node, operation, contradicts });
    }

    fn report_no_final_read(&mut self) {
        self.report(Fault::Undecided, "No node has answered its final read.".to_owned());
    }
}

/// A whole number that is not negative, also if it is written as `3.0`.
fn whole(value: &Value) -> Option<u64> {
    let is_whole = |number: &f64| number.fract() == 0.0 && (0.0..9e15).contains(number);
    value.as_u64().or_else(|| value.as_f64().filter(is_whole).map(|number| number as u64))
}
