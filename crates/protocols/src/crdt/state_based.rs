//! Replication by state: a replica gets all that another one has, and merges it with its own.

use super::exchange::save;
use super::node_state::{DiskWrite, Node};
use super::protocol_info::note;
use super::replica::Replica;
use super::{Config, Crdt};
use alloc::sync::Arc;
use faultline_kernel::{Cx, NodeId, Note};

/// The state of another replica arrives.
pub(super) fn on_state(node: &mut Node, from: NodeId, state: &Replica, cx: &mut impl Cx<Crdt>) {
    let own = &node.durable.replica;
    if own.seen.covers(&state.seen) {
        // The result would be the same as before.
        return;
    }
    let mut merged = Replica::clone(own);
    merged.merge(state, cx.config());
    let news = merged.seen.total() - own.seen.total();
    let (removed, others) = (&own.data.set.removed, &state.data.set.removed);
    let is_back = |entry| merged.data.set.has(entry);
    let forgets = || removed.union(others).any(is_back);
    let kind = match *cx.config() {
        Config { overwrite: true, .. } if state.clock > own.clock => note::REPLACES,
        Config { overwrite: true, .. } => note::KEEPS_OWN,
        Config { unite_sets: true, .. } if forgets() => note::FORGETS_REMOVAL,
        _ => note::MERGES,
    };
    cx.note(|| Note::new(kind, &[from.into(), news.into()]));
    save(node, DiskWrite::Merged(Arc::new(merged)), cx);
}

#[cfg(test)]
mod tests {
    use super::super::test_helpers::{TestReplica, word};
    use super::super::{Message, Request};

    #[test]
    fn replicas_that_have_merged_each_other_are_equal() {
        let [mut one, mut other] = [0, 1].map(|me| TestReplica::new(me, &[]));
        let from_one = one.ask(Request::Add { insert: word("milk") });
        let from_other = other.ask(Request::Type { text: word("abc"), at: 0 });
        one.receive(1, from_other[0].clone());
        other.receive(0, from_one[0].clone());
        assert_eq!(one.node.durable.replica, other.node.durable.replica);
        assert_eq!(one.node.durable.replica.seen.total(), 2);
    }

    #[test]
    fn a_replica_that_has_missed_something_gets_it_when_it_asks() {
        let [mut one, mut other] = [0, 1].map(|me| TestReplica::new(me, &[]));
        one.ask(Request::Increment { increment: 1 });
        let question = Message::Seen { seen: other.node.durable.replica.seen.clone() };
        let [answer] = &one.receive(1, question)[..] else { panic!("it has more") };
        other.receive(0, answer.clone());
        assert_eq!(other.node.durable.replica.data.counter.value(), 1);
        let question = Message::Seen { seen: other.node.durable.replica.seen.clone() };
        assert_eq!(one.receive(1, question), []);
    }
}
