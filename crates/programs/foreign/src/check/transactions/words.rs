//! The parts of a history in words, for the sentences of findings and their evidence.

use super::history::History;
use crate::operation::Operation;
use faultline_check::transactions::{DataType, MicroOp, Outcome, Place};

/// A longer list is shown by its first and last elements.
const ELEMENTS_MAX: usize = 20;
const FIRST_ELEMENTS: usize = 4;

impl History<'_> {
    pub(super) fn has_lists(&self) -> bool {
        self.steps.data_type == DataType::List
    }

    pub(super) fn operation(&self, transaction: usize) -> &Operation {
        &self.operations[self.places[transaction]]
    }

    /// The node that ran a step.
    pub(super) fn node(&self, step: Place) -> &str {
        &self.operation(step.transaction).node
    }

    pub(super) fn op(&self, step: Place) -> &MicroOp {
        &self.transactions[step.transaction].ops[step.op]
    }

    pub(super) fn key(&self, step: Place) -> String {
        self.steps.text(self.op(step).key())
    }

    /// What a step has read, or the one value that it has written.
    pub(super) fn values(&self, step: Place) -> &[u64] {
        match self.op(step) {
            MicroOp::Read { values, .. } => values,
            MicroOp::Write { value, .. } => std::slice::from_ref(value),
        }
    }

    /// The value of a write: "3".
    pub(super) fn written(&self, write: Place) -> String {
        self.joined(self.values(write))
    }

    /// The state of a key: `[1, 2]` or `[]` for a list, `3` or `null` for a register.
    pub(super) fn state(&self, values: &[u64]) -> String {
        match values {
            [] if !self.has_lists() => "null".to_owned(),
            _ if !self.has_lists() => self.joined(values),
            _ if values.len() <= ELEMENTS_MAX => format!("[{}]", self.joined(values)),
            _ => {
                let last = &values[values.len() - (ELEMENTS_MAX - FIRST_ELEMENTS)..];
                format!("[{}, …, {}]", self.joined(&values[..FIRST_ELEMENTS]), self.joined(last))
            }
        }
    }

    /// What a step did: "read [1, 2] from key 5", "appended 3 to key 5" or "wrote 3 to key 5".
    pub(super) fn did(&self, step: Place) -> String {
        let key = self.key(step);
        match self.op(step) {
            MicroOp::Read { values, .. } => format!("read {} from key {key}", self.state(values)),
            MicroOp::Write { .. } => {
                format!("{} {} to key {key}", self.wrote(), self.written(step))
            }
        }
    }

    /// The verb for a write.
    pub(super) fn wrote(&self) -> &'static str {
        if self.has_lists() { "appended" } else { "wrote" }
    }

    /// A write as a noun: "append of 3" or "write of 3".
    pub(super) fn write_of(&self, write: Place) -> String {
        format!("{} of {}", self.write_noun(), self.written(write))
    }

    /// The steps of a transaction, a line for each.
    pub(super) fn listing(&self, transaction: usize) -> String {
        let has_results = self.transactions[transaction].outcome == Outcome::Committed;
        let line = |op: usize| {
            let step = Place { transaction, op };
            let key = self.key(step);
            match self.op(step) {
                MicroOp::Read { values, .. } if has_results => {
                    format!("read key {key} → {}", self.state(values))
                }
                MicroOp::Read { .. } => format!("read key {key}"),
                MicroOp::Write { .. } => {
                    format!("{} {} to key {key}", self.write_noun(), self.written(step))
                }
            }
        };
        (0..self.transactions[transaction].ops.len()).map(line).collect::<Vec<_>>().join("\n")
    }

    fn write_noun(&self) -> &'static str {
        if self.has_lists() { "append" } else { "write" }
    }

    fn joined(&self, values: &[u64]) -> String {
        values.iter().map(|value| self.steps.text(*value)).collect::<Vec<_>>().join(", ")
    }
}
