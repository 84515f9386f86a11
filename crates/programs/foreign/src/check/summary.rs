//! What all checkers want to know of an operation, read from its JSON in one pass.
//!
//! The bodies of a long history do not fit the processor's caches, so every further pass over them
//! would cost more for each operation than it does in a short one.

use super::replies;
use super::reply_flaws::{self, Flaw, ResultField};
use crate::operation::{Operation, Outcome};
use crate::workload::Workload;
use std::collections::BTreeSet;

pub(super) struct Summary<'a> {
    /// The type of the request. Equal types share one text, so comparing them reads no body.
    pub(super) kind: &'a str,
    pub(super) outcome: Outcome,
    pub(super) is_served: bool,
    pub(super) is_malformed: bool,
    pub(super) flaw: Option<Flaw>,
    pub(super) result_field: ResultField,
}

/// A summary for each operation of a history.
pub(super) fn summaries(workload: Workload, history: &[Operation]) -> Vec<Summary<'_>> {
    let mut kinds: BTreeSet<&str> = BTreeSet::new();
    let mut summaries = Vec::with_capacity(history.len());
    for operation in history {
        let own_kind = operation.kind();
        let kind = kinds.get(own_kind).copied().unwrap_or_else(|| {
            kinds.insert(own_kind);
            own_kind
        });
        summaries.push(Summary {
            kind,
            outcome: operation.outcome(),
            is_served: operation.is_served(),
            is_malformed: replies::lack(workload, operation).is_some(),
            flaw: reply_flaws::flaw_of(workload, operation),
            result_field: ResultField::of(workload, operation),
        });
    }
    summaries
}
