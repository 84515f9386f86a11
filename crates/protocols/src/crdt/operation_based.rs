//! Replication by operation: a replica gets single updates, and applies each of them exactly once,
//! after all that its author knew.

use super::Crdt;
use super::exchange::save;
use super::node_state::{DiskWrite, Node};
use super::protocol_info::note;
use super::update::Update;
use crate::shared::causality::incarnation::node_of;
use alloc::boxed::Box;
use faultline_kernel::{Cx, Note};

/// An update arrives.
pub(super) fn on_update(node: &mut Node, update: Update, cx: &mut impl Cx<Crdt>) {
    let (by, number) = (update.stamp.by, update.number);
    let seen = &node.durable.replica.seen;
    let (is_known, is_early) = (seen.of(by) >= number, !seen.covers(&update.after));
    if cx.config().apply_at_once && (is_known || is_early) {
        let note = if is_known { note::APPLIES_AGAIN } else { note::APPLIES_EARLY };
        cx.note(|| Note::new(note, &[update.change.label().into()]));
        save(node, DiskWrite::Update(Box::new(update)), cx);
        return;
    }
    if is_known {
        return;
    }
    if is_early {
        cx.note(|| {
            Note::new(note::COMES_EARLY, &[update.change.label().into(), node_of(by).into()])
        });
        node.early.insert((by, number), update);
        return;
    }
    apply(node, update, cx);
    while let Some(next) = next_ready(node) {
        apply(node, next, cx);
    }
}

fn apply(node: &mut Node, update: Update, cx: &mut impl Cx<Crdt>) {
    let by = node_of(update.stamp.by);
    cx.note(|| Note::new(note::APPLIES, &[update.change.label().into(), by.into()]));
    save(node, DiskWrite::Update(Box::new(update)), cx);
}

/// Takes out an early update whose causes have arrived.
fn next_ready(node: &mut Node) -> Option<Update> {
    let seen = &node.durable.replica.seen;
    node.early.retain(|(by, number), _| seen.of(*by) < *number);
    let ready = node.early.iter().find(|(_, update)| seen.covers(&update.after))?;
    let key = *ready.0;
    node.early.remove(&key)
}

#[cfg(test)]
mod tests {
    use super::super::Request;
    use super::super::test_helpers::{TestReplica, word};

    const BY_OPERATION: &[(&str, u64)] = &[("by_operation", 1)];

    #[test]
    fn an_update_waits_for_its_causes_and_counts_once() {
        let [mut one, mut other] = [0, 1].map(|me| TestReplica::new(me, BY_OPERATION));
        let requests = [
            Request::Type { text: word("ac"), at: 0 },
            Request::Type { text: word("b"), at: 1 },
            Request::Increment { increment: 1 },
        ];
        let sent = requests.map(|request| one.ask(request)[0].clone());
        for place in [2, 1, 1] {
            other.receive(0, sent[place].clone());
            assert_eq!(other.node.durable.replica.seen.total(), 0);
        }
        for place in [0, 2] {
            other.receive(0, sent[place].clone());
            assert_eq!(one.node.durable.replica, other.node.durable.replica);
        }
        assert!(other.node.early.is_empty());
    }
}
