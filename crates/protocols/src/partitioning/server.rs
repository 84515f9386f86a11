//! A server answers requests, and gives keys to their new owners when the list has changed.

use super::config::ROUTER;
use super::node_state::{Server, ServerList, Timer};
use super::protocol_info::note;
use super::{Message, Partitioning};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, Note, RequestId};

/// The router passes on a request. One that is in the queue already is not put there again.
pub(super) fn on_read(
    server: &mut Server,
    request: (RequestId, u32, u32),
    cx: &mut impl Cx<Partitioning>,
) {
    let Some(work) = cx.config().work else {
        reply(server, request, cx);
        return;
    };
    if server.queue.iter().any(|(id, ..)| *id == request.0) {
        return;
    }
    server.queue.push_back(request);
    if server.queue.len() == 1 {
        cx.set_timer(Timer::Work, work);
    }
}

/// The work on the first request is done.
pub(super) fn on_work_done(server: &mut Server, cx: &mut impl Cx<Partitioning>) {
    let Some(request) = server.queue.pop_front() else { return };
    reply(server, request, cx);
    if let Some(work) = cx.config().work.filter(|_| !server.queue.is_empty()) {
        cx.set_timer(Timer::Work, work);
    }
}

fn reply(
    server: &mut Server,
    (request, key, version): (RequestId, u32, u32),
    cx: &mut impl Cx<Partitioning>,
) {
    let found = server.kept_for.remove(&request) || server.durable.keys.contains(&key);
    server.answered = server.answered.saturating_add(u32::from(found));
    cx.send(ROUTER, Message::Reply { request, version, found });
}

/// The router sends a new list, repeats it, or asks for that of the server.
pub(super) fn on_change(server: &mut Server, list: ServerList, cx: &mut impl Cx<Partitioning>) {
    if list.version == 0 {
        cx.send(ROUTER, Message::Change { list: server.durable.list.clone() });
    } else if adopt(server, list, cx) {
        give_keys(server, cx);
    }
}

/// Returns whether the list is not older than the server's own.
fn adopt(server: &mut Server, list: ServerList, cx: &mut impl Cx<Partitioning>) -> bool {
    if list.version > server.durable.list.version {
        server.durable.list = list;
        server.moved = 0;
        cx.save(server.durable.clone());
        return true;
    }
    list.version == server.durable.list.version
}

/// Sends all keys that belong to other servers to these.
fn give_keys(server: &mut Server, cx: &mut impl Cx<Partitioning>) {
    let list = server.durable.list.clone();
    let mut of_others: BTreeMap<NodeId, Vec<u32>> = BTreeMap::new();
    for key in &server.durable.keys {
        of_others.entry(cx.config().owner(&list, *key)).or_default().push(*key);
    }
    of_others.remove(&cx.me());
    server.unconfirmed = of_others.keys().copied().collect();
    if cx.config().sabotage.delete_early && !of_others.is_empty() {
        cx.note(|| Note::new(note::DELETES_EARLY, &[]));
        delete(server, &server.unconfirmed.clone(), cx);
    }
    for (owner, keys) in of_others {
        let count = keys.len() as u32;
        cx.note(|| Note::new(note::GIVES, &[count.into(), owner.into()]));
        cx.send(owner, Message::Keys { list: list.clone(), keys });
    }
    finish(server, cx);
}

/// If no key of others is left, the router is told.
fn finish(server: &Server, cx: &mut impl Cx<Partitioning>) {
    if server.unconfirmed.is_empty() {
        let version = server.durable.list.version;
        cx.send(ROUTER, Message::Finished { version, moved: server.moved });
    }
}

/// Another server sends keys that belong here by the new list.
pub(super) fn on_keys(
    server: &mut Server,
    from: NodeId,
    list: ServerList,
    keys: Vec<u32>,
    cx: &mut impl Cx<Partitioning>,
) {
    let (version, is_news) = (list.version, list.version > server.durable.list.version);
    if !adopt(server, list, cx) {
        return;
    }
    server.durable.keys.extend(keys);
    cx.save(server.durable.clone());
    cx.send(from, Message::Stored { version });
    if is_news {
        give_keys(server, cx);
    }
}

/// A new owner has its keys on disk, so they can be deleted here.
pub(super) fn on_stored(
    server: &mut Server,
    from: NodeId,
    version: u32,
    cx: &mut impl Cx<Partitioning>,
) {
    if version != server.durable.list.version || !server.unconfirmed.remove(&from) {
        return;
    }
    if cx.config().sabotage.keep_copies {
        cx.note(|| Note::new(note::KEEPS_COPIES, &[from.into()]));
    }
    delete(server, &[from].into(), cx);
    finish(server, cx);
}

/// The keys that belong to these servers have moved there, and are deleted here.
fn delete(server: &mut Server, owners: &BTreeSet<NodeId>, cx: &mut impl Cx<Partitioning>) {
    let list = &server.durable.list;
    let has_moved = |key: &u32| owners.contains(&cx.config().owner(list, *key));
    server.moved += server.durable.keys.iter().filter(|key| has_moved(key)).count() as u32;
    if !cx.config().sabotage.keep_copies {
        let is_here = |key: &u32| server.durable.keys.contains(key);
        let waiting = server.queue.iter().filter(|(_, key, _)| is_here(key) && has_moved(key));
        server.kept_for.extend(waiting.map(|(request, ..)| *request));
        server.durable.keys.retain(|key| !has_moved(key));
        cx.save(server.durable.clone());
    }
}
