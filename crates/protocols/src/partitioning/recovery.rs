//! A router that has lost its disk learns the list from the servers.
//!
//! It sends all of them a list with the number 0, which each answers with its own. The newest one
//! may belong to a change that was cut short, so the router carries out that change once more.

use super::node_state::{Disk, Router, ServerList};
use super::protocol_info::note;
use super::{Partitioning, router};
use faultline_kernel::{Cx, NodeId, Note};

/// The router starts with an empty disk in the middle of a run.
pub(super) fn start(cx: &mut impl Cx<Partitioning>) -> Router {
    cx.note(|| Note::new(note::ASKS_FOR_LISTS, &[]));
    router::start(Disk { next: Some(ServerList::default()), ..Disk::default() }, cx)
}

/// A server has answered with its list.
pub(super) fn on_list(
    router: &mut Router,
    from: NodeId,
    list: ServerList,
    cx: &mut impl Cx<Partitioning>,
) {
    if !router.asks_for_lists() {
        return;
    }
    router.change.unfinished.remove(&from);
    if list.version > router.durable.list.version {
        router.durable.list = list;
    }
    if router.change.unfinished.is_empty() {
        let ServerList { version, servers } = core::mem::take(&mut router.durable.list);
        cx.note(|| Note::new(note::LEARNS_LIST, &[(servers.len() as u32).into()]));
        // One more list from before the crash may still be on its way to the servers.
        router.durable.next = Some(ServerList { version: version + 2, servers });
        router::announce(router, None, cx);
    }
}

impl Router {
    fn asks_for_lists(&self) -> bool {
        self.durable.next.as_ref().is_some_and(|next| next.version == 0)
    }

    /// Whether it has a list by which the keys are known to be in their places.
    pub(super) fn has_list(&self) -> bool {
        self.durable.list.version > 0 && !self.asks_for_lists()
    }
}
