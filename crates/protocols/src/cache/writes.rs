//! Clients change pages through an edge.

use super::config::{ORIGIN, WRITE_BACK_DELAY};
use super::edge::{has_lease, set_retry_timer, stop_retry_timer, store};
use super::node_state::{ClientAnswer, Edge, OpenWrite, Timer};
use super::protocol_info::note;
use super::{Caching, Message};
use faultline_kernel::{Cx, Note, RequestId};

/// A client changes a page. Writing through: the origin gets the change first, then the client its
/// answer. Writing back: the other way round.
pub(super) fn on_write(edge: &mut Edge, id: RequestId, page: u32, cx: &mut impl Cx<Caching>) {
    let is_answered = cx.config().sabotage.write_back;
    edge.writes.insert(id, OpenWrite { page, since: cx.now(), is_answered });
    if is_answered {
        cx.note(|| Note::new(note::WRITES_BACK, &[page.into()]));
        cx.answer(id, ClientAnswer::Written);
        cx.set_timer(Timer::WriteBack, WRITE_BACK_DELAY);
    } else {
        cx.note(|| Note::new(note::WRITES_THROUGH, &[page.into()]));
        cx.send(ORIGIN, Message::Write { write: id, page });
    }
    set_retry_timer(edge, cx);
}

/// The changes that clients believe to be stored go to the origin.
pub(super) fn send_writes(edge: &Edge, cx: &mut impl Cx<Caching>) {
    for (id, write) in &edge.writes {
        cx.send(ORIGIN, Message::Write { write: *id, page: write.page });
    }
}

/// The origin has the change on disk.
pub(super) fn on_written(edge: &mut Edge, id: RequestId, version: u32, cx: &mut impl Cx<Caching>) {
    let Some(write) = edge.writes.remove(&id) else { return };
    if has_lease(edge, id, write.page, cx) {
        store(edge, (write.page, version), write.since, cx);
    }
    if !write.is_answered {
        cx.answer(id, ClientAnswer::Written);
    }
    stop_retry_timer(edge, cx);
}
