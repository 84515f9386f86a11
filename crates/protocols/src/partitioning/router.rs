//! The router passes requests to the owners of keys, and changes the list of servers.

use super::config::ROUTER;
use super::node_state::{
    Change, ClientAnswer, Disk, OpenRequest, Request, Router, ServerList, Timer,
};
use super::protocol_info::note;
use super::{Message, Partitioning};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, Note, RequestId, Time};

/// The router starts. A change that was under way goes on.
pub(super) fn start(durable: Disk, cx: &mut impl Cx<Partitioning>) -> Router {
    let mut router = Router { durable, ..Router::default() };
    if let Some(churn) = cx.config().churn {
        cx.set_timer(Timer::Churn, churn);
    }
    announce(&mut router, None, cx);
    router
}

/// A client wants a key, or a change of the list.
pub(super) fn on_request(
    router: &mut Router,
    id: RequestId,
    request: Request,
    cx: &mut impl Cx<Partitioning>,
) {
    match request {
        Request::Any { .. } => {
            let is_hot = cx.choose(100) < cx.config().hot;
            let key = if is_hot { 1 } else { cx.choose(cx.config().keys) + 1 };
            read(router, id, key, cx);
        }
        Request::Read { read: key } if (1..=cx.config().keys).contains(&key) => {
            read(router, id, key, cx);
        }
        Request::Read { .. } => cx.answer(id, ClientAnswer::Missing),
        Request::Add { add } if !router.durable.list.contains(add) => {
            change(router, add, Some(id), cx);
        }
        Request::Remove { remove } if router.durable.list.contains(remove) => {
            change(router, remove, Some(id), cx);
        }
        Request::Add { .. } | Request::Remove { .. } => cx.answer(id, ClientAnswer::Refused),
    }
}

fn read(router: &mut Router, id: RequestId, key: u32, cx: &mut impl Cx<Partitioning>) {
    let since = cx.now();
    router.open.insert(id, OpenRequest { key, since, server: None });
    pass(router, id, cx);
    set_retry_timer(router, cx);
}

/// Passes a request to the owner of its key. If the key belongs to another server by the next list,
/// the request waits until the key is there.
fn pass(router: &mut Router, id: RequestId, cx: &mut impl Cx<Partitioning>) {
    let Some(key) = router.open.get(&id).map(|open| open.key) else { return };
    if !router.has_list() {
        cx.note(|| Note::new(note::HOLDS_ALL, &[key.into()]));
        return;
    }
    let Disk { list, next, .. } = &router.durable;
    let (mut owner, mut version) = (cx.config().owner(list, key), list.version);
    if let Some(next) = next {
        let next_owner = cx.config().owner(next, key);
        if cx.config().sabotage.switch_early {
            (owner, version) = (next_owner, next.version);
        } else if next_owner != owner {
            cx.note(|| Note::new(note::HOLDS, &[key.into(), next_owner.into()]));
            router.open.insert(id, OpenRequest { key, since: cx.now(), server: None });
            return;
        }
    }
    cx.note(|| Note::new(note::PASSES, &[key.into(), owner.into()]));
    router.open.insert(id, OpenRequest { key, since: cx.now(), server: Some(owner) });
    cx.send(owner, Message::Read { request: id, key, version });
}

/// A server has answered. If the key has moved since it was asked, the present owner is asked.
pub(super) fn on_reply(
    router: &mut Router,
    from: NodeId,
    (request, version, found): (RequestId, u32, bool),
    cx: &mut impl Cx<Partitioning>,
) {
    let Some(open) = router.open.get(&request).copied() else { return };
    let Disk { list, next, .. } = &router.durable;
    let newest = next.as_ref().filter(|_| cx.config().sabotage.switch_early).unwrap_or(list);
    let key = open.key.into();
    if found {
        router.open.remove(&request);
        cx.answer(request, ClientAnswer::Found);
    } else if newest.version > version || next.is_some() && newest == list {
        cx.note(|| Note::new(note::HAS_MOVED, &[from.into(), key]));
        pass(router, request, cx);
    } else {
        cx.note(|| Note::new(note::MISSES, &[from.into(), key]));
        router.last_missing = Some(open.key);
        router.open.remove(&request);
        cx.answer(request, ClientAnswer::Missing);
    }
    stop_retry_timer(router, cx);
}

/// A server joins or leaves. There is one change at a time, and the last server stays.
fn change(
    router: &mut Router,
    server: NodeId,
    client: Option<RequestId>,
    cx: &mut impl Cx<Partitioning>,
) {
    let next = router.durable.list.with_change(server);
    let exists = cx.config().all_servers().any(|known| known == server);
    if router.durable.next.is_some() || next.servers.is_empty() || !exists {
        client.into_iter().for_each(|client| cx.answer(client, ClientAnswer::Refused));
        return;
    }
    let kind = if next.contains(server) { note::ADDS } else { note::REMOVES };
    let count = next.servers.len() as u32;
    cx.note(|| Note::new(kind, &[server.into(), count.into()]));
    router.durable.next = Some(next);
    cx.save(router.durable.clone());
    announce(router, client, cx);
}

/// Sends the next list to all servers that are in it, or were in the last one. Without a last one,
/// any server may have keys.
pub(super) fn announce(
    router: &mut Router,
    client: Option<RequestId>,
    cx: &mut impl Cx<Partitioning>,
) {
    let Disk { list, next: Some(next), .. } = &router.durable else { return };
    let unfinished: BTreeSet<NodeId> = match router.has_list() {
        true => list.servers.iter().chain(&next.servers).copied().collect(),
        false => cx.config().all_servers().collect(),
    };
    router.change = Change { client, unfinished, moved: 0 };
    send_list(router, cx);
    set_retry_timer(router, cx);
}

fn send_list(router: &Router, cx: &mut impl Cx<Partitioning>) {
    let Some(list) = &router.durable.next else { return };
    for server in &router.change.unfinished {
        cx.send(*server, Message::Change { list: list.clone() });
    }
}

/// A server has no keys of others any more. When all say so, the new list replaces the old one.
pub(super) fn on_finished(
    router: &mut Router,
    from: NodeId,
    (version, moved): (u32, u32),
    cx: &mut impl Cx<Partitioning>,
) {
    let Some(next) = router.durable.next.clone().filter(|next| next.version == version) else {
        return;
    };
    if router.change.unfinished.remove(&from) {
        router.change.moved += moved;
    }
    if router.change.unfinished.is_empty() {
        complete(router, next, cx);
    }
}

fn complete(router: &mut Router, next: ServerList, cx: &mut impl Cx<Partitioning>) {
    let Change { client, mut moved, .. } = core::mem::take(&mut router.change);
    let (count, keys) = (next.servers.len() as u32, cx.config().keys);
    if router.has_list() {
        // A server that has restarted does not remember how many keys it has given away.
        let (config, list) = (cx.config(), &router.durable.list);
        let has_moved = |key: &u32| config.owner(list, *key) != config.owner(&next, *key);
        moved = (1..=keys).filter(has_moved).count() as u32;
    }
    cx.note(|| Note::new(note::CHANGED, &[moved.into(), keys.into(), count.into()]));
    router.last_moved = Some(moved);
    router.durable = Disk { list: next, next: None, ..Disk::default() };
    cx.save(router.durable.clone());
    client.into_iter().for_each(|client| cx.answer(client, ClientAnswer::Changed));
    let held = router.open.iter().filter(|(_, open)| open.server.is_none());
    let held: Vec<RequestId> = held.map(|(id, _)| *id).collect();
    held.into_iter().for_each(|id| pass(router, id, cx));
    stop_retry_timer(router, cx);
}

/// Nothing is left to wait for.
fn stop_retry_timer(router: &Router, cx: &mut impl Cx<Partitioning>) {
    if router.open.is_empty() && router.durable.next.is_none() {
        cx.cancel_timer(Timer::Retry);
    }
}

/// There may be messages that were lost.
fn set_retry_timer(router: &Router, cx: &mut impl Cx<Partitioning>) {
    let waits = router.open.len() + usize::from(router.durable.next.is_some());
    if waits == 1 && !cx.config().sabotage.send_once {
        cx.set_timer(Timer::Retry, cx.config().retry);
    }
}

/// Repeats what was not answered for long.
pub(super) fn on_retry_timeout(router: &mut Router, cx: &mut impl Cx<Partitioning>) {
    let (now, retry) = (cx.now(), cx.config().retry);
    send_list(router, cx);
    let is_late = |since: Time| now.since(since) >= retry;
    let late = router.open.iter().filter(|(_, open)| open.server.is_some() && is_late(open.since));
    let late: Vec<RequestId> = late.map(|(id, _)| *id).collect();
    late.into_iter().for_each(|id| pass(router, id, cx));
    if !router.open.is_empty() || router.durable.next.is_some() {
        cx.set_timer(Timer::Retry, retry);
    }
}

/// A random server joins or leaves.
pub(super) fn on_churn_timeout(router: &mut Router, cx: &mut impl Cx<Partitioning>) {
    let server = NodeId(ROUTER.0 + 1 + cx.choose(cx.config().servers));
    change(router, server, None, cx);
    if let Some(churn) = cx.config().churn {
        cx.set_timer(Timer::Churn, churn);
    }
}
