//! The verdict: that of the workload's checker, and what only the harness knows.

use super::{Stop, Test};
use crate::clock::seconds;
use crate::node::Node;
use crate::node_log::LOG_BYTES_MAX;
use faultline_foreign::recording::{TEXT_BYTES_MAX, shortened};
use faultline_foreign::{
    Demands, FINDINGS_MAX, Fault, Finding, Operation, Validity, Verdict, Workload, check_history,
    excerpt,
};
use std::collections::BTreeMap;

/// After how many steps the check of registers gives up.
const CHECKER_STEPS_MAX: u64 = 100_000_000;

impl Test<'_, '_> {
    /// The verdict and the remarks.
    pub(super) fn conclude(&mut self, stop: Option<Stop>) -> (Verdict, Vec<String>) {
        let (history, availability_ppm) = (&self.clients.history, self.options.availability_ppm);
        let demands = Demands {
            // The operations that a stop has left open have not failed.
            availability_ppm: if stop.is_some() { 0 } else { availability_ppm },
            steps_max: CHECKER_STEPS_MAX,
            ..Demands::default()
        };
        let server_messages = self.network.server_messages();
        let mut verdict = check_history(&self.plan, history, &demands, server_messages);
        verdict
            .figures
            .insert("net".to_owned(), self.network.figures(self.clients.operation_count()));
        if stop.is_some() {
            verdict.findings.retain(|finding| finding.fault != Fault::Undecided);
        }
        let remark_on_rate = self.remark_on_rate().filter(|_| stop.is_none());
        let mut is_blamed = vec![false; self.nodes.len()];
        match stop {
            Some(Stop::Failed(finding)) => {
                verdict.findings.truncate(FINDINGS_MAX - 1);
                verdict.add(finding);
            }
            Some(_) => verdict.add(Finding {
                fault: Fault::Undecided,
                text: "The test was interrupted.".to_owned(),
                at_us: self.clock.now_us(),
                node: None,
                operation: None,
                contradicts: None,
            }),
            None if self.options.rate == 0.0 && self.clients.history.is_empty() => {
                accept_empty_history(&mut verdict);
            }
            None => {
                self.demand_successes(&mut verdict);
                self.demand_replies(&mut verdict, &mut is_blamed);
            }
        }
        let mut remarks = std::mem::take(&mut self.remarks);
        remarks.extend(take_remarks(&mut verdict));
        remarks.extend(self.recorder.remarks());
        remarks.extend(self.log.remark());
        remarks.extend(self.nodes.iter().filter_map(remark_on_log));
        let others = self.nodes.iter().zip(is_blamed).filter(|(_, is_blamed)| !is_blamed);
        remarks.extend(others.filter_map(|(node, _)| self.remark_on_silence(node)));
        remarks.extend(remark_on_rate);
        remarks.truncate(FINDINGS_MAX);
        (verdict, remarks.iter().map(|remark| shortened(remark, TEXT_BYTES_MAX)).collect())
    }

    /// As in Maelstrom, a test is not valid if no request of some type has succeeded. The checker
    /// leaves that undecided, because the simulator may excuse it.
    fn demand_successes(&self, verdict: &mut Verdict) {
        let history = &self.clients.history;
        let has_never_succeeded = |place: usize| {
            !history.iter().any(|it| it.kind() == history[place].kind() && it.is_served())
        };
        for mut finding in std::mem::take(&mut verdict.findings) {
            if finding.fault == Fault::Undecided
                && finding.operation.is_some_and(has_never_succeeded)
            {
                finding.fault = Fault::Unavailable;
            }
            verdict.add(finding);
        }
    }

    /// Every echo needs its reply unless there was a fault meanwhile, and so does every final read.
    /// A log is polled repeatedly, and each node's last poll counts. Each node is blamed once.
    fn demand_replies(&self, verdict: &mut Verdict, is_blamed: &mut [bool]) {
        let is_echo = self.options.workload == Workload::Echo;
        let history = self.clients.history.iter().enumerate();
        let final_reads = history.clone().filter(|(_, operation)| operation.is_final);
        let last_reads: BTreeMap<_, _> = final_reads.map(|(index, it)| (&it.node, index)).collect();
        let is_missing = |(index, operation): &(usize, &Operation)| {
            if is_echo {
                let has_failed = operation.reply.is_none() || operation.error_code().is_some();
                return has_failed && !self.is_excused(operation);
            }
            last_reads.get(&operation.node) == Some(index) && operation.result().is_none()
        };
        let mut count = 0;
        for (place, operation) in history.filter(is_missing) {
            count += 1;
            let node = self.clients.node_of(self.clients.askers[place]);
            if std::mem::replace(&mut is_blamed[node], true) {
                continue;
            }
            let (name, request) = (&operation.node, &operation.request);
            let what = if is_echo { "an echo" } else { "its final read" };
            let text = match &operation.reply {
                Some(reply) => {
                    format!("{name} answers {what} with {}.", excerpt(&reply.to_string()))
                }
                None => {
                    let (time, hints) = (self.options.timeout_us(), self.nodes[node].hints());
                    format!(
                        "{name} has not answered {what} within {}: {request}{hints}",
                        seconds(time)
                    )
                }
            };
            verdict.add(Finding {
                fault: if is_echo { Fault::Unavailable } else { Fault::Undecided },
                text: shortened(&text, TEXT_BYTES_MAX),
                at_us: operation.last_us(),
                node: Some(name.clone()),
                operation: Some(place),
                contradicts: None,
            });
        }
        let Some(figures) = verdict.figures.get_mut("workload").filter(|_| count > 0) else {
            return;
        };
        if is_echo {
            figures["error-count"] = (figures["error-count"].as_u64().unwrap_or(0) + count).into();
            figures["valid?"] = false.into();
        } else if figures["valid?"] == true {
            figures["valid?"] = Validity::Unknown.to_json();
        }
    }

    fn is_excused(&self, operation: &Operation) -> bool {
        let periods = &self.fault_periods;
        let next = periods.partition_point(|[_, end]| *end < operation.asked_us);
        periods.get(next).is_some_and(|[start, _]| *start <= operation.last_us())
    }

    /// Figures such as `msgs-per-op` depend on the rate.
    fn remark_on_rate(&self) -> Option<String> {
        if self.options.rate == 0.0 {
            let remark = "At the rate 0 the clients make no requests, so the test shows only that \
                          the nodes start and keep running.";
            return Some(remark.to_owned());
        }
        let wanted = (self.options.rate * self.options.time_limit_us as f64 / 1e6) as usize;
        let wanted = wanted.min(self.options.request_count.try_into().unwrap_or(usize::MAX));
        let made = self.planned_count as usize;
        (made + 20 < wanted / 4 * 3).then(|| {
            format!(
                "The rate asks for {wanted} requests, and {made} were made: the clients waited \
                 for replies, or the machine was busy. --concurrency adds clients."
            )
        })
    }

    /// A node may leave requests without a reply, but one that has given up answering may hang.
    fn remark_on_silence(&self, node: &Node) -> Option<String> {
        let own = self.clients.history.iter().rev();
        let own = own.filter(|it| it.node == node.name && it.ended_us.is_some());
        let silent = own.take_while(|it| it.reply.is_none()).filter(|it| !self.is_excused(it));
        let Operation { asked_us, request, .. } = silent.last()?;
        let (name, time, hints) = (&node.name, seconds(*asked_us), node.hints());
        Some(format!(
            "{name} has not answered any request since the one at {time}: {request}{hints}"
        ))
    }
}

/// The checker leaves its remarks among the figures of the workload.
fn take_remarks(verdict: &mut Verdict) -> Vec<String> {
    let figures = verdict.figures.get_mut("workload").and_then(|it| it.as_object_mut());
    let remarks = figures.and_then(|figures| figures.remove("remarks"));
    remarks.and_then(|remarks| serde_json::from_value(remarks).ok()).unwrap_or_default()
}

/// At the rate 0 nothing is asked on purpose, and Maelstrom finds nothing wrong with that.
fn accept_empty_history(verdict: &mut Verdict) {
    (verdict.validity, verdict.findings) = (Validity::Valid, Vec::new());
    verdict.figures.values_mut().for_each(|figures| figures["valid?"] = true.into());
}

fn remark_on_log(node: &Node) -> Option<String> {
    let name = &node.name;
    if let Some(error) = &node.log.error {
        return Some(format!("The log of {name} is not complete: {error}."));
    }
    let last = node.log.is_full().then(|| node.log.last_lines().pop().unwrap_or_default())?;
    Some(format!(
        "{name} floods its standard error, and its log keeps the first {LOG_BYTES_MAX} bytes. \
         The last line is: {last}"
    ))
}
