//! Questions about a situation, and their answers.

use crate::texts::text;
use faultline_kernel::NodeId;
use faultline_scenario::Scenario;
use serde_json::{Map, Value};

/// What can be asked about a situation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Question {
    /// Who can win the next election?
    Leaders,
    /// Which entries can be lost, and which can still commit?
    SafeEntries,
    /// Which values can still be chosen?
    Values,
    /// Can a correct run lead to this situation?
    Possible,
}

impl Question {
    /// The questions about the situations of a protocol. Most protocols have none.
    #[must_use]
    pub fn of(protocol: &str) -> &'static [Self] {
        match protocol {
            "raft" => &[Self::Leaders, Self::SafeEntries, Self::Possible],
            "paxos" => &[Self::Values, Self::Possible],
            _ => &[],
        }
    }

    /// Its name in commands and addresses.
    #[must_use]
    pub fn id(self) -> &'static str {
        match self {
            Self::Leaders => "leaders",
            Self::SafeEntries => "safe-entries",
            Self::Values => "values",
            Self::Possible => "possible",
        }
    }

    /// The question as a reader would ask it about this protocol.
    #[must_use]
    pub fn title(self, protocol: &str) -> String {
        text!(&format!("ask-question-{protocol}-{}", self.id()))
    }
}

/// A place in the table of a situation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Place {
    /// Whose row it is in.
    pub node: NodeId,
    /// Where it is in that row.
    pub column: Column,
}

/// A column of the table of a situation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Column {
    /// A single value, such as `current_term`.
    Field(&'static str),
    /// The entry of the log with this index, from 1.
    Entry(usize),
}

/// Whether what was asked can happen.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Verdict {
    /// It can, and the simulator has played a run in which it does.
    Yes,
    /// It cannot.
    No,
    /// The search ended at its bounds.
    #[default]
    Undecided,
}

impl Verdict {
    /// `yes`, `no` or `undecided`.
    #[must_use]
    pub fn id(self) -> &'static str {
        match self {
            Self::Yes => "yes",
            Self::No => "no",
            Self::Undecided => "undecided",
        }
    }
}

/// The answer to a [`Question`]. All its texts are plain text.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Answer {
    /// Whether the node in question can win, the entry can be lost, the value can be chosen, or
    /// the situation can occur.
    pub verdict: Verdict,
    /// The answer in a sentence or two.
    pub headline: String,
    /// What happens in the run, in order.
    pub steps: Vec<String>,
    /// Why the answer is no, the bounds if it is undecided, and what else is worth knowing.
    pub reasons: Vec<String>,
    /// What the answer takes for granted.
    pub assumptions: String,
    /// The heading above the remarks.
    pub remarks_heading: String,
    /// What the answer means for single nodes.
    pub remarks: Vec<Remark>,
    /// The cells that the headline is about.
    pub marked: Vec<Place>,
    /// What holds for the first entries of the logs.
    pub bracket: Option<Bracket>,
    /// The run that shows it.
    pub run: Option<Scenario>,
    /// The start of that run, with the task of finding the rest.
    pub task: Option<Scenario>,
    /// The result for programs: the key `answer`, and others that depend on the question.
    pub facts: Map<String, Value>,
}

/// A few words beside the row of a node.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Remark {
    /// Whose row it is.
    pub node: NodeId,
    /// The answer for this node.
    pub verdict: Verdict,
    /// Such as `yes: n2, n3, n4`.
    pub text: String,
}

/// A label below the entries from index 1 on.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Bracket {
    /// The last index that it covers.
    pub through: usize,
    /// Such as `can never be lost`.
    pub text: String,
}

/// The search for one answer.
pub(crate) trait Solver {
    /// Works for about a millisecond. It is not called again after it has returned the answer.
    fn advance(&mut self) -> Option<Answer>;
}
