//! What the disks that a scenario gives say of the variables.

use super::Config;
use super::node_state::Disk;
use crate::shared::kv::kv_requests::name;
use crate::shared::kv::kv_store::Key;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::{EarlierOperation, NodeId};

/// Of two copies that are there at first, the one with the higher value is newer. So a write is
/// done if every replica has its value or a higher one. Any other one was cut short: a read may
/// find it, or not.
pub(super) fn on_disks(config: &Config, disks: &[Disk]) -> Vec<EarlierOperation> {
    let mut copies: BTreeMap<(Key, u32), NodeId> = BTreeMap::new();
    for (node, disk) in (0..).map(NodeId).zip(disks) {
        for (key, copy) in &disk.copies {
            for version in copy.iter() {
                copies.entry((*key, version.value)).or_insert(node);
            }
        }
    }
    let write = |((key, value), node): ((Key, u32), NodeId)| {
        let has_it = |replica: NodeId| {
            let copy = disks.get(replica.index()).and_then(|disk| disk.copies.get(&key));
            copy.is_some_and(|copy| copy.iter().any(|version| version.value >= value))
        };
        EarlierOperation::write(node, name(key), value.into(), config.replicas().all(has_it))
    };
    copies.into_iter().map(write).collect()
}
