//! The server pays, one call after the other.

use super::node_state::{Disk, Payment, QueuedCall, Server, Timer};
use super::protocol_info::note;
use super::{Key, Message, RemoteCalls};
use alloc::collections::{BTreeSet, VecDeque};
use faultline_kernel::{Cx, NodeId, Note, Span};

/// The server starts. The keys are on its disk, together with the payments.
pub(super) fn start(disk: &Disk, cx: &mut impl Cx<RemoteCalls>) -> Server {
    let known = match cx.config().sabotage.forget_keys || !cx.config().keys {
        true => BTreeSet::new(),
        false => disk.payments.iter().copied().collect(),
    };
    if !disk.payments.is_empty() && cx.config().sabotage.forget_keys {
        cx.note(|| Note::new(note::FORGETS_KEYS, &[]));
    }
    Server { queue: VecDeque::new(), known }
}

/// A call arrives. With keys the server recognises one that it has had before.
pub(super) fn on_call(
    server: &mut Server,
    from: NodeId,
    key: Key,
    time_left: Option<Span>,
    cx: &mut impl Cx<RemoteCalls>,
) {
    let order = key.order;
    if cx.config().keys && server.known.contains(&key) {
        cx.note(|| Note::new(note::RECOGNISES, &[order.into()]));
        cx.send(from, Message::Reply { order });
        return;
    }
    if cx.config().keys && server.queue.iter().any(|call| call.key == key) {
        cx.note(|| Note::new(note::HAS_CALL, &[order.into()]));
        return;
    }
    let ahead = u32::try_from(server.queue.len()).unwrap_or(u32::MAX);
    if cx.config().queue_max.is_some_and(|max| ahead >= max) {
        cx.note(|| Note::new(note::REFUSES, &[order.into(), ahead.into()]));
        cx.send(from, Message::Refuse { order });
        return;
    }
    let expires = time_left.map(|time_left| cx.now() + time_left);
    server.queue.push_back(QueuedCall { from, key, expires });
    if ahead == 0 {
        begin_work(server, cx);
    } else {
        cx.note(|| Note::new(note::QUEUES, &[order.into(), ahead.into()]));
    }
}

/// Begins with the first call that can be done before its deadline.
fn begin_work(server: &mut Server, cx: &mut impl Cx<RemoteCalls>) {
    while let Some(call) = server.queue.front() {
        if call.expires.is_none_or(|expires| cx.now() + cx.config().work <= expires) {
            cx.set_timer(Timer::Work, cx.config().work);
            return;
        }
        let order = call.key.order;
        cx.note(|| Note::new(note::SKIPS, &[order.into()]));
        server.queue.pop_front();
    }
}

/// The server pays. Its reply waits until the payment is on disk.
pub(super) fn on_work_done(server: &mut Server, cx: &mut impl Cx<RemoteCalls>) {
    let Some(QueuedCall { from, key, .. }) = server.queue.pop_front() else { return };
    let order = key.order;
    cx.note(|| Note::new(note::PAYS, &[order.into()]));
    if cx.config().keys {
        server.known.insert(key);
    }
    if cx.config().sabotage.reply_early {
        cx.send_without_waiting(from, Message::Reply { order });
        cx.save(Payment(key));
    } else {
        cx.save(Payment(key));
        cx.send(from, Message::Reply { order });
    }
    begin_work(server, cx);
}
