//! The primary: it takes the updates of clients, and confirms them when all backups have them
//! (Alsberg and Day 1976; Budhiraja and others 1993).

use super::node_state::{Primary, Server};
use super::protocol_info::note;
use super::{ClientAnswer, Message, PendingRead, PrimaryBackup, Update};
use crate::shared::kv::kv_requests::name;
use crate::shared::kv::kv_store::{Command, Key, Operation};
use crate::shared::replication::replica::{WAITING_MAX, answer_read, confirm};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, Note, RequestId};

/// The server is the first of a new view. It sends its updates to the others, because the last ones
/// of an earlier primary may have reached only some of them.
pub(super) fn begin(server: &mut Server, cx: &mut impl Cx<PrimaryBackup>) {
    let view = &server.replica.durable.view;
    let backups: Vec<NodeId> = view.servers().skip(1).collect();
    let args = [view.number.into(), (backups.len() as u64).into()];
    cx.note(|| Note::new(note::BECOMES_PRIMARY, &args));
    let confirmed = backups.iter().map(|backup| (*backup, None)).collect();
    server.primary = Some(Primary { confirmed, sent_before: None });
    backups.into_iter().for_each(|backup| send_copy(server, backup, cx));
    let reads = core::mem::take(&mut server.replica.reads);
    reads.into_iter().for_each(|(id, read)| on_read(server, id, read.key, cx));
    confirm_updates(server, cx);
}

fn send_copy(server: &Server, backup: NodeId, cx: &mut impl Cx<PrimaryBackup>) {
    let log = server.replica.durable.log.clone();
    cx.send(backup, Message::Copy { view: server.replica.durable.view.number, log });
}

/// A client wants something. A server that is not the primary names the primary.
pub(super) fn on_request(
    server: &mut Server,
    id: RequestId,
    command: Command,
    cx: &mut impl Cx<PrimaryBackup>,
) {
    let is_primary = server.primary.is_some();
    match command.operation {
        Operation::Get { key } if cx.config().relaxations.local_reads => {
            cx.note(|| Note::new(note::READS_ALONE, &[name(key)]));
            let upto = server.replica.applied;
            answer_read(&mut server.replica, id, (key, upto), cx);
        }
        _ if !is_primary => refer(server, id, cx),
        Operation::Get { key } => on_read(server, id, key, cx),
        Operation::Put { .. }
        | Operation::Append { .. }
        | Operation::CompareAndSet { .. }
        | Operation::NoOp => on_update(server, Update { command, client: id }, cx),
    }
}

fn refer(server: &Server, id: RequestId, cx: &mut impl Cx<PrimaryBackup>) {
    let me = cx.me();
    let hint = server.replica.durable.view.first().filter(|primary| *primary != me);
    cx.answer(id, ClientAnswer::Elsewhere { hint });
}

/// The server is not the primary any more. The next one has to answer the reads. The clients of
/// updates get no answer: the next one may have these updates, or not.
pub(super) fn refer_reads(server: &mut Server, cx: &mut impl Cx<PrimaryBackup>) {
    let reads = core::mem::take(&mut server.replica.reads);
    reads.into_keys().for_each(|id| refer(server, id, cx));
}

fn on_update(server: &mut Server, update: Update, cx: &mut impl Cx<PrimaryBackup>) {
    let Some(primary) = &server.primary else { return };
    if server.replica.waiting() >= WAITING_MAX {
        cx.answer(update.client, ClientAnswer::Busy);
        return;
    }
    let number = server.replica.append(update);
    let backups = primary.confirmed.len() as u64;
    let args = [update.command.value(), number.into(), backups.into()];
    let kind = match cx.config().relaxations.asynchronous {
        true => note::ANSWERS_EARLY,
        false => note::WRITES,
    };
    cx.note(|| Note::new(kind, &args));
    cx.save(server.replica.durable.clone());
    let view = server.replica.durable.view.number;
    for backup in primary.confirmed.keys() {
        cx.send(*backup, Message::Update { view, number, update });
    }
    confirm_updates(server, cx);
}

/// A backup has all updates up to this number.
pub(super) fn on_confirm(
    server: &mut Server,
    from: NodeId,
    view: u64,
    number: u64,
    cx: &mut impl Cx<PrimaryBackup>,
) {
    if let Some(primary) = &mut server.primary
        && view == server.replica.durable.view.number
        && let Some(confirmed) = primary.confirmed.get_mut(&from)
    {
        *confirmed = (*confirmed).max(Some(number));
        confirm_updates(server, cx);
    }
}

/// Confirms what all backups have.
fn confirm_updates(server: &mut Server, cx: &mut impl Cx<PrimaryBackup>) {
    let Some(primary) = &server.primary else { return };
    let all = server.replica.durable.log.len();
    let (upto, explanation) = match cx.config().relaxations.asynchronous {
        true => (all, None),
        false => {
            let of_backups = primary.confirmed.values().min().copied();
            let explanation = of_backups.map(|_| note::IS_CONFIRMED);
            (of_backups.unwrap_or(Some(all)).unwrap_or(0), explanation)
        }
    };
    confirm(&mut server.replica, (upto, explanation), cx);
}

/// A client wants to read. If a view has begun without this server, another one may have changed
/// the value. No update can be confirmed there before all servers of that view know it. So it is
/// enough that each backup still obeys this one.
fn on_read(server: &mut Server, id: RequestId, key: Key, cx: &mut impl Cx<PrimaryBackup>) {
    let Some(primary) = &server.primary else { return };
    if server.replica.reads.len() as u64 >= WAITING_MAX {
        cx.answer(id, ClientAnswer::Busy);
        return;
    }
    let view = server.replica.durable.view.number;
    if !primary.confirmed.is_empty() {
        cx.note(|| Note::new(note::ASKS_BACKUPS, &[name(key)]));
    }
    for backup in primary.confirmed.keys() {
        cx.send(*backup, Message::AskBackup { view, read: id });
    }
    server.replica.reads.insert(id, PendingRead { key, agreed: BTreeSet::new() });
    answer_if_agreed(server, id, cx);
}

/// A backup obeys no other primary.
pub(super) fn on_agree(
    server: &mut Server,
    from: NodeId,
    view: u64,
    id: RequestId,
    cx: &mut impl Cx<PrimaryBackup>,
) {
    if view == server.replica.durable.view.number
        && let Some(read) = server.replica.reads.get_mut(&id)
    {
        read.agreed.insert(from);
        answer_if_agreed(server, id, cx);
    }
}

fn answer_if_agreed(server: &mut Server, id: RequestId, cx: &mut impl Cx<PrimaryBackup>) {
    let Some((primary, read)) = server.primary.as_ref().zip(server.replica.reads.get(&id)) else {
        return;
    };
    if primary.confirmed.keys().all(|backup| read.agreed.contains(backup)) {
        let (key, upto) = (read.key, server.replica.applied);
        answer_read(&mut server.replica, id, (key, upto), cx);
    }
}

/// Sends again what was sent before the last ping and is not confirmed.
pub(super) fn send_again(server: &mut Server, cx: &mut impl Cx<PrimaryBackup>) {
    let replica = &server.replica;
    let (view, log) = (replica.durable.view.number, &replica.durable.log);
    let now = replica.sent();
    let Some(primary) = &mut server.primary else { return };
    let Some(before) = primary.sent_before.replace(now) else { return };
    let primary = primary.clone();
    for (backup, confirmed) in &primary.confirmed {
        let Some(confirmed) = confirmed else {
            cx.note(|| Note::new(note::SENDS_AGAIN, &[(*backup).into()]));
            send_copy(server, *backup, cx);
            continue;
        };
        let updates = log.after(*confirmed).take_while(|(number, _)| *number <= before.update);
        let updates = updates.map(|(number, update)| Message::Update { view, number, update });
        let reads = replica.reads.iter().filter(|(id, _)| Some(**id) <= before.read);
        let reads = reads.filter(|(_, read)| !read.agreed.contains(backup));
        let reads = reads.map(|(id, _)| Message::AskBackup { view, read: *id });
        let messages: Vec<Message> = updates.chain(reads).collect();
        if !messages.is_empty() {
            cx.note(|| Note::new(note::SENDS_AGAIN, &[(*backup).into()]));
        }
        messages.into_iter().for_each(|message| cx.send(*backup, message));
    }
}
