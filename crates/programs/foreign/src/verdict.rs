//! What a checker has found, and where.

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

/// How many findings a verdict keeps: the earliest ones.
pub const FINDINGS_MAX: usize = 20;

/// Whether the nodes did what the workload demands.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Validity {
    /// They did.
    #[default]
    Valid,
    /// Too little has succeeded to tell, or the check has given up.
    Unknown,
    /// They did not.
    Invalid,
}

/// What went wrong. Scenarios store a place in this list, so it only grows at its end.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Fault {
    /// A program has ended, or has written what is no message.
    Failed,
    /// A reply lacks something, or has the wrong type.
    Malformed,
    /// An echo differs from its request.
    WrongEcho,
    /// An id was given twice.
    DuplicateId,
    /// A node lacks a message at the end.
    Lost,
    /// A read has a message that was not broadcast.
    Invented,
    /// A final read is no sum of what was added.
    WrongSum,
    /// No single copy of a register could have given these replies.
    NotLinearizable,
    /// Fewer requests have succeeded than is demanded.
    Unavailable,
    /// More messages or more time were needed than is allowed.
    TooCostly,
    /// Nothing can be said.
    Undecided,
    /// Replies disagree about a log, or a poll skips or repeats a message.
    InconsistentLog,
    /// Transactions show an anomaly that a demanded consistency model forbids.
    Anomaly,
}

/// One thing that went wrong.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Finding {
    /// Its kind.
    pub fault: Fault,
    /// What it is, in a sentence or two.
    pub text: String,
    /// When it shows.
    pub at_us: u64,
    /// The node at which it shows.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// The operation that shows it, by its place in the history.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub operation: Option<usize>,
    /// The earlier operation that it contradicts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contradicts: Option<usize>,
}

/// The result of a check.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Verdict {
    /// Whether the nodes did what is demanded.
    pub validity: Validity,
    /// What went wrong, the earliest first, and what is undecided last.
    pub findings: Vec<Finding>,
    /// Maelstrom's figures, under its names: `stats`, `availability` and `workload`.
    pub figures: Map<String, Value>,
}

impl Verdict {
    /// Adds a finding in its place.
    pub fn add(&mut self, finding: Finding) {
        let rank = |it: &Finding| (it.fault == Fault::Undecided, it.at_us);
        let validity = if rank(&finding).0 { Validity::Unknown } else { Validity::Invalid };
        self.validity = self.validity.max(validity);
        let place = self.findings.partition_point(|it| rank(it) <= rank(&finding));
        self.findings.insert(place, finding);
        self.findings.truncate(FINDINGS_MAX);
    }
}

impl Validity {
    /// As Maelstrom writes `valid?`.
    #[must_use]
    pub fn to_json(self) -> Value {
        match self {
            Self::Valid => true.into(),
            Self::Unknown => "unknown".into(),
            Self::Invalid => false.into(),
        }
    }
}
