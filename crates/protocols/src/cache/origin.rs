//! The origin has all pages on its disk.

use super::node_state::{Disk, Origin, Timer};
use super::protocol_info::note;
use super::{Caching, Message};
use faultline_kernel::{Cx, NodeId, Note, RequestId};

/// An edge needs a page. A question that is in the queue already is not put there again.
pub(super) fn on_fetch(
    origin: &mut Origin,
    fetch: (NodeId, RequestId, u32),
    cx: &mut impl Cx<Caching>,
) {
    let Some(work) = cx.config().work else {
        reply(origin, fetch, cx);
        return;
    };
    if origin.queue.contains(&fetch) {
        return;
    }
    origin.queue.push_back(fetch);
    if origin.queue.len() == 1 {
        cx.set_timer(Timer::Work, work);
    }
}

/// The first page in the queue is ready.
pub(super) fn on_work_done(origin: &mut Origin, cx: &mut impl Cx<Caching>) {
    let Some(fetch) = origin.queue.pop_front() else { return };
    reply(origin, fetch, cx);
    if let Some(work) = cx.config().work.filter(|_| !origin.queue.is_empty()) {
        cx.set_timer(Timer::Work, work);
    }
}

fn reply(origin: &Origin, (edge, read, page): (NodeId, RequestId, u32), cx: &mut impl Cx<Caching>) {
    cx.send(edge, Message::Page { read, version: origin.durable.version(page) });
}

/// A page changes, once for each request. Returns its version.
pub(super) fn change(
    origin: &mut Origin,
    by: Option<NodeId>,
    write: RequestId,
    page: u32,
    cx: &mut impl Cx<Caching>,
) -> u32 {
    let version = origin.durable.version(page);
    if origin.durable.writes.contains(&write) {
        return version;
    }
    let version = version.saturating_add(1);
    let change = Disk { pages: [(page, version)].into(), writes: [write].into() };
    origin.durable.add(&change);
    cx.note(|| Note::new(note::CHANGES, &[page.into(), version.into()]));
    cx.save(change);
    if cx.config().purge {
        for edge in cx.config().edge_nodes().filter(|edge| Some(*edge) != by) {
            cx.send(edge, Message::Purge { page });
        }
    }
    version
}
