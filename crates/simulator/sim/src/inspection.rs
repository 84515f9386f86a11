//! Reads the state of a node for the conditions of scripts, and for metrics.

use crate::disk_queue::writes_at_front;
use crate::{Condition, World};
use faultline_kernel::NodeId;
use faultline_kernel::inspection::{LogEntry, WholeValue};
use std::ops::Range;

impl World {
    /// The values that a node has in a field, also where its panel abbreviates them.
    #[must_use]
    pub fn whole_field(&self, node: NodeId, id: &str) -> Vec<WholeValue> {
        self.protocol.whole_field(&self.members()[node.index()], id).unwrap_or_else(|| {
            let fields = self.node_view(node).fields.into_iter().filter(|field| field.id == id);
            let values = fields.map(|field| {
                let mut value = WholeValue::new([field.value]);
                value.of = field.of;
                value
            });
            values.collect()
        })
    }

    /// The roles that a node has although it is shown in another.
    #[must_use]
    pub fn hidden_roles(&self, node: NodeId) -> Vec<u8> {
        self.protocol.hidden_roles(&self.members()[node.index()])
    }

    /// Whether a leader runs, and can exchange messages with a quorum of running nodes.
    #[must_use]
    pub fn reaches_quorum(&self, leader: NodeId) -> bool {
        let (network, is_up) = (self.network(), |node| self.condition(node) == Condition::Up);
        let is_linked = |node| !network.is_cut(leader, node) && !network.is_cut(node, leader);
        let reaches = |node| is_up(node) && (node == leader || is_linked(node));
        is_up(leader) && self.protocol.is_quorum(leader, &reaches)
    }

    /// Whether a node is not down, and has yet to get what the protocol spreads.
    #[must_use]
    pub fn lacks_news(&self, node: NodeId) -> bool {
        self.protocol.lacks_news(node)
    }

    /// Whether a message or an answer of a node waits for its disk.
    #[must_use]
    pub fn waits_for_disk(&self, node: NodeId) -> bool {
        let outbox = &self.state.runtimes[node.index()].outbox;
        writes_at_front(outbox) < outbox.len()
    }

    /// The indexes of a node's replicated log. A snapshot has replaced the earlier ones.
    #[must_use]
    pub fn log_indexes(&self, node: NodeId) -> Range<u64> {
        self.protocol.log_indexes(node)
    }

    /// The entry at an index of that log, if there is one.
    #[must_use]
    pub fn log_entry(&self, node: NodeId, index: u64) -> Option<LogEntry> {
        self.protocol.log_entry(node, index)
    }
}
