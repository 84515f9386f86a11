//! Logs, as in Maelstrom's `kafka`. All sends and polls must agree on the message at each offset,
//! a client that polls on sees every message once and in order, and no acknowledged message is
//! lost.
//!
//! The errors and their names are those of `jepsen.tests.kafka` in Jepsen 0.3.7. Like it, this
//! does not check the committed offsets.

mod errors;
mod forms;
mod logs;
mod rules;
#[cfg(test)]
mod tests;

use super::Check;
use errors::Error;
use logs::Logs;
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;

/// How many findings there are for one type of error: one bug seldom shows only once.
const FINDINGS_PER_TYPE: usize = 3;

pub(super) fn check(check: &mut Check<'_>) -> Value {
    let history = check.history;
    forms::check(check);
    let logs = Logs::of(history);
    let final_polls = check.of_kind("poll").filter(|(_, it)| it.is_final && it.result().is_some());
    let last_final_poll = final_polls.map(|(place, _)| place).last();
    if last_final_poll.is_none() {
        check.report_no_final_read();
    }
    let mut by_type: BTreeMap<&str, Vec<Error<'_>>> = BTreeMap::new();
    for error in rules::errors(history, &logs, last_final_poll) {
        by_type.entry(error.kind.name()).or_default().push(error);
    }
    let mut counts = Map::new();
    for (name, errors) in &mut by_type {
        counts.insert((*name).to_owned(), errors.len().into());
        errors.sort_by_key(|error| history[error.culprit].last_us());
        // A poll that skips in many logs is named once.
        errors.dedup_by_key(|error| error.culprit);
        errors.iter().take(FINDINGS_PER_TYPE).for_each(|error| error.report(check, &logs));
    }
    let mut figures = json!({
        "key-count": logs.by_key.len(),
        "message-count": logs.by_key.values().map(|log| log.entries.len()).sum::<usize>(),
        "error-types": by_type.keys().collect::<Vec<_>>(),
        "error-counts": counts,
    });
    let mut lists = check.of_kind("list_committed_offsets").peekable();
    if lists.peek().is_some() && lists.all(|(_, list)| list.result().is_none()) {
        let remark = "No list_committed_offsets has succeeded. As in Maelstrom, that does not \
                      decide the test.";
        figures["remarks"] = json!([remark]);
    }
    figures
}
