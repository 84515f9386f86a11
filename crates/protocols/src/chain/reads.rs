//! Reads. The tail answers them, or with `read_anywhere` every server (Terrace and Freedman 2009).

use super::node_state::Server;
use super::protocol_info::note;
use super::{Chain, ClientAnswer, Message, PendingRead};
use crate::shared::kv::kv_requests::name;
use crate::shared::kv::kv_store::Key;
use crate::shared::replication::replica::{WAITING_MAX, answer_read};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, Note, RequestId};

/// A client wants to read a variable.
pub(super) fn on_read(server: &mut Server, id: RequestId, key: Key, cx: &mut impl Cx<Chain>) {
    let config = cx.config();
    let is_anywhere = config.read_anywhere || config.sabotage.dirty_reads;
    let tail = server.replica.durable.view.last();
    if server.is_tail() {
        match server.is_ready() {
            true => answer(server, id, (key, u64::MAX), cx),
            // It gets the data in a moment.
            false => wait(server, id, key, cx),
        }
    } else if is_anywhere && server.is_ready() {
        read_here(server, id, key, cx);
    } else {
        let hint = tail.filter(|tail| *tail != server.id);
        cx.answer(id, ClientAnswer::Elsewhere { hint });
    }
}

/// A server other than the tail answers, if it can. If it knows that the last update of the
/// variable has reached the tail, its copy is clean. Else it is dirty, and only the tail knows
/// which value counts.
fn read_here(server: &mut Server, id: RequestId, key: Key, cx: &mut impl Cx<Chain>) {
    let log = &server.replica.durable.log;
    let is_clean = log.last_change(key, u64::MAX) <= server.acknowledged;
    if is_clean || cx.config().sabotage.dirty_reads {
        let kind = if is_clean { note::IS_CLEAN } else { note::READS_DIRTY };
        cx.note(|| Note::new(kind, &[name(key)]));
        answer(server, id, (key, u64::MAX), cx);
        return;
    }
    if let Some(tail) = server.replica.durable.view.last() {
        let view = server.replica.durable.view.number;
        cx.note(|| Note::new(note::ASKS_TAIL, &[name(key), tail.into()]));
        cx.send(tail, Message::AskTail { view, read: id });
    }
    wait(server, id, key, cx);
}

fn answer(server: &mut Server, id: RequestId, (key, upto): (Key, u64), cx: &mut impl Cx<Chain>) {
    answer_read(&mut server.replica, id, (key, upto), cx);
}

fn wait(server: &mut Server, id: RequestId, key: Key, cx: &mut impl Cx<Chain>) {
    if server.replica.reads.len() as u64 >= WAITING_MAX {
        cx.answer(id, ClientAnswer::Busy);
        return;
    }
    server.replica.reads.insert(id, PendingRead { key, agreed: BTreeSet::new() });
}

/// Another server wants to know how far the tail is.
pub(super) fn on_ask(
    server: &Server,
    from: NodeId,
    view: u64,
    read: RequestId,
    cx: &mut impl Cx<Chain>,
) {
    let is_tail = server.is_tail() && server.is_ready();
    if view == server.replica.durable.view.number && is_tail {
        let number = server.replica.durable.log.len();
        cx.send(from, Message::Version { view, read, number });
    }
}

/// The tail has all updates up to this number.
pub(super) fn on_version(
    server: &mut Server,
    view: u64,
    id: RequestId,
    number: u64,
    cx: &mut impl Cx<Chain>,
) {
    if view == server.replica.durable.view.number
        && let Some(read) = server.replica.reads.get(&id)
    {
        let key = read.key;
        answer(server, id, (key, number), cx);
    }
}

/// The server has another place, or has the data now: it begins with all reads anew.
pub(super) fn begin_again(server: &mut Server, cx: &mut impl Cx<Chain>) {
    let reads = core::mem::take(&mut server.replica.reads);
    reads.into_iter().for_each(|(id, read)| on_read(server, id, read.key, cx));
}

/// Asks the tail again about reads up to this one.
pub(super) fn ask_again(server: &Server, upto: Option<RequestId>, cx: &mut impl Cx<Chain>) {
    let Some(tail) = server.replica.durable.view.last().filter(|tail| *tail != server.id) else {
        return;
    };
    let view = server.replica.durable.view.number;
    let reads: Vec<RequestId> =
        server.replica.reads.keys().copied().filter(|id| Some(*id) <= upto).collect();
    reads.into_iter().for_each(|read| cx.send(tail, Message::AskTail { view, read }));
}
