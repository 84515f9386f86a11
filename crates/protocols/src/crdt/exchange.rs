//! A client changes a replica, and the replicas exchange what they have.

use super::VersionVector;
use super::node_state::{Disk, DiskWrite, Node, Timer};
use super::protocol_info::note;
use super::request::{ClientAnswer, Request};
use super::update::{Stamp, Update};
use super::{Crdt, Message, Replica};
use crate::shared::causality::incarnation;
use alloc::boxed::Box;
use alloc::collections::BTreeMap;
use alloc::sync::Arc;
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, Note, RequestId};

/// Starts a replica with what is on its disk. If that is empty, the replica may have made updates
/// that it does not know of any more, so it makes the next ones under a new name.
pub(super) fn boot(disk: &Disk, cx: &mut impl Cx<Crdt>) -> Node {
    cx.set_timer(Timer::Compare, cx.config().compare);
    let mut node = Node {
        durable: disk.clone(),
        early: BTreeMap::new(),
        comparisons: 0,
        started_at: cx.now(),
        last_update: None,
    };
    let name = incarnation::new_name(cx.me(), cx.now());
    if disk.revision == 0 && name != cx.me() {
        let mut replica = Replica::default();
        replica.seen.add(name, 0);
        cx.note(|| Note::new(note::TAKES_NEW_NAME, &[]));
        save(&mut node, DiskWrite::Merged(Arc::new(replica)), cx);
    }
    node
}

/// The name under which a replica makes updates: the newest of its names in its version vector.
fn name(replica: &Replica, me: NodeId) -> NodeId {
    let names = replica.seen.iter().map(|(name, _)| name);
    names.filter(|name| incarnation::node_of(*name) == me).max().unwrap_or(me)
}

/// A client wants to change something. The replica does it at once, and asks no other.
pub(super) fn on_request(
    node: &mut Node,
    client: RequestId,
    request: Request,
    cx: &mut impl Cx<Crdt>,
) {
    let replica = &node.durable.replica;
    let Some(change) = request.prepare(&replica.data) else {
        cx.answer(client, ClientAnswer::NotThere);
        return;
    };
    let by = name(replica, cx.me());
    let update = Update {
        stamp: Stamp { clock: replica.clock + 1, by },
        number: replica.seen.of(by) + 1,
        after: replica.seen.clone(),
        change,
    };
    let write = match cx.config().by_operation {
        true => DiskWrite::Update(Box::new(update.clone())),
        false => {
            let mut changed = Replica::clone(replica);
            changed.apply(&update);
            DiskWrite::Merged(Arc::new(changed))
        }
    };
    save(node, write, cx);
    cx.answer(client, ClientAnswer::Done);
    for other in cx.config().others(cx.me()) {
        let message = match cx.config().by_operation {
            true => Message::Update { update: update.clone() },
            false => Message::State { state: node.durable.replica.clone() },
        };
        cx.send(other, message);
    }
    node.last_update = Some(update);
}

/// Changes the memory, and in the same way the disk.
pub(super) fn save(node: &mut Node, write: DiskWrite, cx: &mut impl Cx<Crdt>) {
    node.durable.write(write.clone());
    cx.save(write);
}

/// A message may have been lost. So the replicas ask one another in turn what they have missed.
pub(super) fn on_compare_timeout(node: &mut Node, cx: &mut impl Cx<Crdt>) {
    cx.set_timer(Timer::Compare, cx.config().compare);
    let turn = node.comparisons % (cx.config().replicas - 1);
    node.comparisons = node.comparisons.wrapping_add(1);
    if let Some(other) = cx.config().others(cx.me()).nth(turn as usize) {
        cx.send(other, Message::Seen { seen: node.durable.replica.seen.clone() });
    }
}

/// Another replica has these updates. If it lacks some, it gets them.
pub(super) fn on_seen(node: &Node, from: NodeId, seen: &VersionVector, cx: &mut impl Cx<Crdt>) {
    let Disk { replica, log, .. } = &node.durable;
    if seen.covers(&replica.seen) {
        return;
    }
    if !cx.config().by_operation {
        cx.send(from, Message::State { state: replica.clone() });
        return;
    }
    let newer = |(author, _)| log.range((author, seen.of(author) + 1)..=(author, u32::MAX));
    let mut missing: Vec<&Update> = replica.seen.iter().flat_map(newer).map(|(_, it)| it).collect();
    missing.sort_unstable_by_key(|update| update.stamp);
    for update in missing {
        cx.send(from, Message::Update { update: update.clone() });
    }
}
