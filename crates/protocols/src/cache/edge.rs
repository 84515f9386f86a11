//! An edge answers from its cache, and asks the origin for the pages that it does not have.

use super::config::ORIGIN;
use super::node_state::{ClientAnswer, Edge, OpenRead, Timer};
use super::protocol_info::note;
use super::{Caching, Message};
use alloc::vec::Vec;
use faultline_kernel::{Cx, Note, RequestId, Time};

/// A client wants a page.
pub(super) fn on_read(edge: &mut Edge, id: RequestId, page: u32, cx: &mut impl Cx<Caching>) {
    if edge.writes.values().any(|write| write.is_answered && write.page == page) {
        // Its own change, which the origin does not have yet.
        cx.note(|| Note::new(note::OWN_CHANGE, &[page.into()]));
        cx.answer(id, ClientAnswer::Page);
        return;
    }
    let Some(version) = edge.cache.get(&page, cx.now()).copied() else {
        ask(edge, id, page, cx);
        return;
    };
    edge.hits = edge.hits.saturating_add(1);
    cx.note(|| Note::new(note::HITS, &[page.into(), version.into()]));
    if !cx.config().first_in_first_out {
        edge.cache.move_to_end(&page);
    }
    if cx.config().sabotage.renew_on_use {
        cx.note(|| Note::new(note::RENEWS, &[page.into()]));
        edge.cache.insert(page, version, cx.now() + cx.config().ttl);
        set_expiry_timer(edge, cx);
    }
    edge.last_hit = Some((page, version));
    cx.answer(id, ClientAnswer::Page);
}

/// The page is not in the cache. If another client waits for it already, one question is enough.
fn ask(edge: &mut Edge, id: RequestId, page: u32, cx: &mut impl Cx<Caching>) {
    edge.misses = edge.misses.saturating_add(1);
    let is_asked = edge.reads.values().any(|read| read.page == page);
    let joins = cx.config().coalesce && is_asked;
    edge.reads.insert(id, OpenRead { page, since: cx.now(), is_asked: !joins });
    cx.note(|| Note::new(if joins { note::JOINS } else { note::MISSES }, &[page.into()]));
    if !joins {
        cx.send(ORIGIN, Message::Fetch { read: id, page });
    }
    set_retry_timer(edge, cx);
}

/// The origin sends a page. It was right when the edge asked, or later.
pub(super) fn on_page(edge: &mut Edge, id: RequestId, version: u32, cx: &mut impl Cx<Caching>) {
    let Some(OpenRead { page, since, .. }) = edge.reads.get(&id).copied() else { return };
    if has_lease(edge, id, page, cx) {
        store(edge, (page, version), since, cx);
    }
    let waits = |(other, read): (&RequestId, &OpenRead)| {
        *other == id || cx.config().coalesce && read.page == page
    };
    let served: Vec<RequestId> =
        edge.reads.iter().filter(|read| waits(*read)).map(|(id, _)| *id).collect();
    for id in served {
        edge.reads.remove(&id);
        edge.void_leases.remove(&id);
        cx.answer(id, ClientAnswer::Page);
    }
    stop_retry_timer(edge, cx);
}

/// Whether the edge may store the answer to this request: no purge has come since it asked.
pub(super) fn has_lease(
    edge: &mut Edge,
    id: RequestId,
    page: u32,
    cx: &mut impl Cx<Caching>,
) -> bool {
    let is_void = edge.void_leases.remove(&id);
    if is_void {
        cx.note(|| Note::new(note::LACKS_LEASE, &[page.into()]));
    }
    !is_void
}

/// Keeps a copy, for which another one may have to go. Its time to live began with the question.
pub(super) fn store(
    edge: &mut Edge,
    (page, version): (u32, u32),
    since: Time,
    cx: &mut impl Cx<Caching>,
) {
    let expires = since + cx.config().ttl;
    if expires <= cx.now() || edge.cache.get(&page, cx.now()).is_some_and(|it| *it > version) {
        return;
    }
    edge.cache.insert(page, version, expires);
    while edge.cache.entries().len() > cx.config().capacity {
        let Some(removed) = edge.cache.remove_first() else { break };
        let rule = cx.config().first_in_first_out;
        let kind = if rule { note::REMOVES_OLDEST } else { note::REMOVES_UNUSED };
        cx.note(|| Note::new(kind, &[removed.key.into(), page.into()]));
    }
    set_expiry_timer(edge, cx);
}

/// The origin says that a page has changed.
pub(super) fn on_purge(edge: &mut Edge, page: u32, cx: &mut impl Cx<Caching>) {
    if cx.config().leases {
        let reads = edge.reads.iter().map(|(id, read)| (*id, read.page));
        let open = reads.chain(edge.writes.iter().map(|(id, write)| (*id, write.page)));
        edge.void_leases.extend(open.filter(|(_, other)| *other == page).map(|(id, _)| id));
    }
    if edge.cache.remove(&page) {
        cx.note(|| Note::new(note::PURGES, &[page.into()]));
        set_expiry_timer(edge, cx);
    }
}

fn set_expiry_timer(edge: &Edge, cx: &mut impl Cx<Caching>) {
    match edge.cache.next_expiry(cx.now()) {
        Some(left) => cx.set_timer(Timer::Expire, left),
        None => cx.cancel_timer(Timer::Expire),
    }
}

/// The time to live of a copy is over.
pub(super) fn on_expire_timeout(edge: &mut Edge, cx: &mut impl Cx<Caching>) {
    for entry in edge.cache.remove_expired(cx.now()) {
        cx.note(|| Note::new(note::EXPIRES, &[entry.key.into()]));
    }
    set_expiry_timer(edge, cx);
}

/// Nothing is left to wait for.
pub(super) fn stop_retry_timer(edge: &Edge, cx: &mut impl Cx<Caching>) {
    if edge.reads.is_empty() && edge.writes.is_empty() {
        cx.cancel_timer(Timer::Retry);
    }
}

/// A message may be lost.
pub(super) fn set_retry_timer(edge: &Edge, cx: &mut impl Cx<Caching>) {
    if edge.reads.len() + edge.writes.len() == 1 && !cx.config().sabotage.ask_once {
        cx.set_timer(Timer::Retry, cx.config().retry);
    }
}

/// Asks again for what has not come for long.
pub(super) fn on_retry_timeout(edge: &mut Edge, cx: &mut impl Cx<Caching>) {
    let (now, retry) = (cx.now(), cx.config().retry);
    for (id, read) in &edge.reads {
        if read.is_asked && now.since(read.since) >= retry {
            cx.note(|| Note::new(note::ASKS_AGAIN, &[read.page.into()]));
            cx.send(ORIGIN, Message::Fetch { read: *id, page: read.page });
        }
    }
    for (id, write) in &edge.writes {
        if now.since(write.since) >= retry {
            cx.send(ORIGIN, Message::Write { write: *id, page: write.page });
        }
    }
    if !edge.reads.is_empty() || !edge.writes.is_empty() {
        cx.set_timer(Timer::Retry, retry);
    }
}
