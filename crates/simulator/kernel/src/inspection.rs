//! The state of a node as the conditions of scripts read it: typed, and never abbreviated.

use crate::{NodeId, ShortText, Value};
use alloc::vec::Vec;

/// An entry of a node's replicated log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LogEntry {
    /// Its term or ballot. A protocol whose entries have neither gives the index.
    pub term: u64,
    /// What it does.
    pub command: LogCommand,
    /// Whether this node knows that it is committed.
    pub is_committed: bool,
}

/// What an entry of a replicated log does.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LogCommand {
    /// Nothing.
    NoOp,
    /// It gives this variable this value.
    Write(char, u32),
    /// It changes the members to those with these numbers, such as `1,3`.
    Configuration(ShortText),
    /// Any other command, as a script writes it.
    Other(ShortText),
}

/// A value of a field, which may have any number of parts, such as the counters of a vector.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WholeValue {
    /// The other node that it is about.
    pub of: Option<NodeId>,
    /// Its parts, in their order. If there are none, the field has no value.
    pub parts: Vec<Value>,
}

/// What has become of a message that the network has brought to the end of an ordered channel.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Turn {
    /// It waits for an earlier message.
    Waiting,
    /// The node has received it.
    Taken,
    /// The node no longer has it, as after a crash.
    Missed,
}

impl LogEntry {
    /// An entry with these fields.
    #[must_use]
    pub fn new(term: u64, command: LogCommand, is_committed: bool) -> Self {
        Self { term, command, is_committed }
    }
}

impl WholeValue {
    /// A value with these parts, of which [`Value::Nothing`] is left out.
    #[must_use]
    pub fn new(parts: impl IntoIterator<Item = impl Into<Value>>) -> Self {
        let parts = parts.into_iter().map(Into::into).filter(|part| *part != Value::Nothing);
        Self { of: None, parts: parts.collect() }
    }

    /// The same value, about another node.
    #[must_use]
    pub fn about(self, node: NodeId) -> Self {
        Self { of: Some(node), ..self }
    }
}
