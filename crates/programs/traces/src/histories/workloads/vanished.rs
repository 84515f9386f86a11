//! The elements that a set has lost for good. No delay explains that, because a set of `g-set` or
//! `broadcast` only grows.

use faultline_foreign::{Fault, Finding, Operation, Verdict};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// How many lost elements the figures list.
const LISTED_MAX: usize = 100;

/// The places of a read that has an element, and of the same node's last read, which lacks it.
pub(super) struct Loss {
    present: usize,
    absent: usize,
}

/// The elements that a node has reported, and that every such node lacks in a later, final read.
pub(super) fn elements(operations: &[Operation]) -> BTreeMap<u64, Loss> {
    let reads =
        || operations.iter().enumerate().filter_map(|(place, it)| Some((place, it, set(it)?)));
    let last_reads = reads().filter(|(_, read, _)| read.is_final);
    let last_reads: BTreeMap<_, _> =
        last_reads.map(|(place, read, _)| (&read.node, place)).collect();
    let (mut losses, mut maybe_kept) = (BTreeMap::new(), BTreeSet::new());
    for (present, read, elements) in reads() {
        let is_later = |last: &&usize| operations[**last].asked_us > read.last_us();
        match last_reads.get(&read.node).filter(is_later) {
            Some(&absent) => losses.extend(elements.map(|it| (it, Loss { present, absent }))),
            None => maybe_kept.extend(elements),
        }
    }
    losses.retain(|element, _| !maybe_kept.contains(element));
    losses
}

/// The elements that an operation has read, if it is a read of a set.
fn set(operation: &Operation) -> Option<impl Iterator<Item = u64>> {
    let reply = operation.result().filter(|_| operation.kind() == "read")?;
    let list = reply.get("messages").or(reply.get("value"))?;
    // Go writes a list without items as `null`.
    let items = if list.is_null() { &[] } else { list.as_array()?.as_slice() };
    Some(items.iter().filter_map(Value::as_u64))
}

/// Adds a finding for each last read that lacks one of these elements, and counts them.
pub(super) fn report(
    losses: &BTreeMap<u64, Loss>,
    operations: &[Operation],
    verdict: &mut Verdict,
) {
    let mut blamed = BTreeSet::new();
    for (element, &Loss { present, absent }) in losses {
        if !blamed.insert(absent) {
            continue;
        }
        let read = &operations[absent];
        let text = format!(
            "{} has reported {element}, but its last read lacks it, and so does every other last \
             read. A set that only grows must keep what it has.",
            read.node
        );
        let (at_us, node) = (read.last_us(), Some(read.node.clone()));
        let (operation, contradicts) = (Some(absent), Some(present));
        verdict.add(Finding { fault: Fault::Lost, text, at_us, node, operation, contradicts });
    }
    if let Some(figures) = verdict.figures.get_mut("workload").filter(|_| !losses.is_empty()) {
        figures["valid?"] = false.into();
        figures["lost-count"] = losses.len().into();
        figures["lost"] = json!(Vec::from_iter(losses.keys().take(LISTED_MAX)));
    }
}
