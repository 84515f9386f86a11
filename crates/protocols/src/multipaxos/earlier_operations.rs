//! What the disks that a scenario gives say of the variables.

use super::Disk;
use alloc::vec::Vec;
use faultline_kernel::{EarlierOperation, NodeId, ProtocolRequest};

/// A command that all servers have accepted in a slot will be chosen there. Any other one may be.
pub(super) fn on_disks(disks: &[Disk]) -> Vec<EarlierOperation> {
    let mut operations = Vec::new();
    for (node, disk) in (0..).map(NodeId).zip(disks) {
        for (slot, vote) in disk.log.accepted() {
            let has_it = |it: &Disk| it.log.vote(slot).is_some_and(|it| it.command == vote.command);
            let is_new = !disks[..node.index()].iter().any(has_it);
            if let Some(operation) = vote.command.operation().filter(|_| is_new) {
                let is_done = disks.iter().all(has_it);
                operations.push(EarlierOperation { node, operation, is_done });
            }
        }
    }
    operations
}
