//! Reads the state of a node for the conditions of scripts.

use crate::World;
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
