//! What a finding shows beside its sentence: a cycle of transactions, a part of a log, or the
//! operations on a register. It is plain data, which the page draws and the terminal prints.
//!
//! A verdict keeps it among its figures, under the key `evidence`, so it travels in results and
//! recordings, and a release that does not know it ignores it.

mod text;

use crate::operation::{Operation, Outcome};
use crate::recording::shortened;
use crate::verdict::{Finding, Verdict};
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// How many calls, edges or entries one piece of evidence has at most.
pub const ITEMS_MAX: usize = 64;
/// How many bytes one of its texts has at most.
const TEXT_BYTES_MAX: usize = 600;
/// Its key among the figures of a verdict.
const KEY: &str = "evidence";

/// What a finding shows.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum Evidence {
    /// Transactions, and why each must come before another. The edges form a cycle, or for an
    /// anomaly such as an aborted read they only lead from the writer to the reader.
    Cycle {
        /// They are called T1, T2, … in this order.
        transactions: Vec<Call>,
        /// The dependencies between them.
        edges: Vec<Edge>,
    },
    /// A part of a log.
    Log {
        /// The key of the log.
        key: String,
        /// Its entries, in the order of their offsets.
        entries: Vec<LogEntry>,
        /// The sends and polls that show what is wrong.
        calls: Vec<Call>,
    },
    /// The operations on a register, up to the one that no order explains.
    History {
        /// The key of the register.
        key: String,
        /// The operations, in the order in which they began.
        calls: Vec<Call>,
    },
}

/// An operation of a client.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Call {
    /// Its place in the history.
    pub operation: usize,
    /// The client.
    pub client: String,
    /// The node that it asked.
    pub node: String,
    /// What it asked and was told, in a few words; for a transaction, a line for each step.
    pub text: String,
    /// When it began.
    pub asked_us: u64,
    /// When it ended, or the last moment that is known of it.
    pub ended_us: u64,
    /// How it ended.
    pub status: Status,
    /// Whether the finding is about it.
    pub is_culprit: bool,
}

/// What a client knows of its operation.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Status {
    /// It took effect, or has a result.
    Ok,
    /// It had no effect.
    Failed,
    /// It may take effect at any time, or never.
    Unknown,
}

/// Why one transaction must come before another.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Edge {
    /// The earlier one, by its place among the transactions.
    pub from: usize,
    /// The later one.
    pub to: usize,
    /// The kind of dependency, as Elle calls it: `ww`, `wr`, `rw`, `process` or `realtime`.
    pub kind: String,
    /// The reason, as a sentence.
    pub text: String,
}

/// A message at an offset of a log.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct LogEntry {
    /// The offset.
    pub offset: i64,
    /// The message, as JSON.
    pub message: String,
    /// What is wrong with it, in a word such as `lost` or `skipped`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub problem: Option<String>,
    /// When a client first learned of it.
    pub at_us: u64,
}

/// Evidence as a verdict keeps it: with the finding that it belongs to.
#[derive(Serialize, Deserialize)]
struct Attached {
    operation: Option<usize>,
    /// The finding's text begins with this. The referee of a run may add to it.
    finding: String,
    #[serde(flatten)]
    evidence: Evidence,
}

impl Call {
    /// The operation at this place of a history, with these words.
    pub(crate) fn of(history: &[Operation], place: usize, text: &str) -> Self {
        let operation = &history[place];
        Self {
            operation: place,
            client: operation.client.clone(),
            node: operation.node.clone(),
            text: shortened(text, TEXT_BYTES_MAX),
            asked_us: operation.asked_us,
            ended_us: operation.last_us(),
            status: match operation.outcome() {
                _ if operation.is_served() => Status::Ok,
                Outcome::Unknown => Status::Unknown,
                Outcome::Ok | Outcome::Failed => Status::Failed,
            },
            is_culprit: false,
        }
    }
}

impl Evidence {
    /// Its operations.
    #[must_use]
    pub fn calls(&self) -> &[Call] {
        match self {
            Self::Cycle { transactions: calls, .. }
            | Self::Log { calls, .. }
            | Self::History { calls, .. } => calls,
        }
    }

    /// Whether it can be drawn. It may have come from a file.
    fn is_sound(&self) -> bool {
        let calls = self.calls();
        let has_sound_parts = match self {
            Self::Cycle { edges, .. } => {
                edges.len() <= ITEMS_MAX && edges.iter().all(|it| it.from.max(it.to) < calls.len())
            }
            Self::Log { entries, .. } => entries.len() <= ITEMS_MAX,
            Self::History { .. } => true,
        };
        has_sound_parts
            && (1..=ITEMS_MAX).contains(&calls.len())
            && calls.iter().all(|it| it.asked_us <= it.ended_us && it.text.len() <= TEXT_BYTES_MAX)
    }
}

impl Verdict {
    /// What one of its findings shows, if anything.
    #[must_use]
    pub fn evidence_of(&self, finding: &Finding) -> Option<Evidence> {
        let attached = self.figures.get(KEY)?.as_array()?.iter().find(|it| is_of(it, finding))?;
        Some(Attached::deserialize(attached).ok()?.evidence).filter(Evidence::is_sound)
    }

    /// Adds a finding with what it shows. That is only worked out if the finding is kept.
    pub fn add_showing(&mut self, finding: Finding, evidence: impl FnOnce() -> Evidence) {
        self.add(finding.clone());
        if !self.findings.contains(&finding) {
            return;
        }
        let Finding { operation, text, .. } = finding;
        let attached = Attached { operation, finding: text, evidence: evidence() };
        if let Value::Array(all) = self.figures.entry(KEY).or_insert(Value::Array(Vec::new())) {
            all.extend(serde_json::to_value(attached).ok());
            all.retain(|it| self.findings.iter().any(|kept| is_of(it, kept)));
        }
    }
}

fn is_of(attached: &Value, finding: &Finding) -> bool {
    attached["operation"].as_u64() == finding.operation.map(|place| place as u64)
        && attached["finding"].as_str().is_some_and(|text| finding.text.starts_with(text))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::verdict::{FINDINGS_MAX, Fault};
    use serde_json::json;

    fn finding(at_us: u64) -> Finding {
        let (text, operation) = (format!("Wrong at {at_us}."), Some(at_us as usize));
        Finding { fault: Fault::Lost, text, at_us, node: None, operation, contradicts: None }
    }

    fn cycle() -> Evidence {
        let call = json!({
            "operation": 0, "client": "c1", "node": "n0", "text": "read 1 → [2]\nappend 3 to 1",
            "asked_us": 1_000, "ended_us": 2_000, "status": "ok", "is_culprit": true,
        });
        let edge = json!({ "from": 0, "to": 1, "kind": "wr", "text": "T2 read what T1 wrote." });
        let all = json!({ "kind": "cycle", "transactions": [call, call], "edges": [edge] });
        Evidence::deserialize(all).expect("it is evidence")
    }

    #[test]
    fn a_verdict_keeps_the_evidence_of_the_findings_that_it_keeps() {
        let mut verdict = Verdict::default();
        (0..50).rev().for_each(|at_us| verdict.add_showing(finding(at_us), cycle));
        verdict.add_showing(finding(99), || panic!("a finding that is not kept needs none"));
        assert_eq!(verdict.figures[KEY].as_array().map(Vec::len), Some(FINDINGS_MAX));
        let mut weighed = verdict.findings[0].clone();
        weighed.text += " That proves nothing.";
        assert_eq!(verdict.evidence_of(&weighed), Some(cycle()));
        assert_eq!(verdict.evidence_of(&finding(49)), None);
    }

    #[test]
    fn evidence_from_a_damaged_file_is_not_shown() {
        let mut verdict = Verdict::default();
        verdict.add_showing(finding(1), cycle);
        verdict.figures[KEY][0]["edges"][0]["to"] = 2.into();
        assert_eq!(verdict.evidence_of(&finding(1)), None);
    }

    #[test]
    fn a_cycle_is_printed_with_a_line_for_each_transaction_and_edge() {
        let transaction = "c1 at n0, 0.001 s to 0.002 s: read 1 → [2], append 3 to 1";
        let expected =
            format!("T1  {transaction}\nT2  {transaction}\nT1 → T2 (wr): T2 read what T1 wrote.");
        assert_eq!(cycle().to_text(crate::TimeScale::Seconds), expected);
    }
}
