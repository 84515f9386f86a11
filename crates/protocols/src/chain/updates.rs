//! Updates go from the head to the tail, and acknowledgements back (van Renesse and Schneider 2004,
//! the protocol).

use super::node_state::Server;
use super::protocol_info::note;
use super::{Chain, ClientAnswer, Message, ServerStatus, Update, UpdateLog, View, reads};
use crate::shared::kv::kv_store::{Command, Operation};
use crate::shared::replication::replica::{WAITING_MAX, confirm};
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, Note, RequestId};

/// The server that has to deal with this: the tail for reads, and the head for updates.
pub(super) fn in_charge(view: &View, command: Command) -> Option<NodeId> {
    match command.operation {
        Operation::Get { .. } => view.last(),
        Operation::Put { .. }
        | Operation::Append { .. }
        | Operation::CompareAndSet { .. }
        | Operation::NoOp => view.first(),
    }
}

/// A client wants something.
pub(super) fn on_request(
    server: &mut Server,
    id: RequestId,
    command: Command,
    cx: &mut impl Cx<Chain>,
) {
    if let Operation::Get { key } = command.operation {
        reads::on_read(server, id, key, cx);
        return;
    }
    let head = in_charge(&server.replica.durable.view, command);
    if head != Some(server.id) || !server.is_ready() {
        let hint = head.filter(|head| *head != server.id);
        cx.answer(id, ClientAnswer::Elsewhere { hint });
        return;
    }
    if server.replica.durable.log.len() - server.acknowledged >= WAITING_MAX {
        cx.answer(id, ClientAnswer::Busy);
        return;
    }
    let update = Update { command, client: id };
    let number = server.replica.append(update);
    cx.save(server.replica.durable.clone());
    pass_on(server, number - 1, cx);
    if cx.config().sabotage.answer_early {
        let early = (number, Some(note::ANSWERS_EARLY));
        confirm(&mut server.replica, early, cx);
    }
}

/// An update from the server in front. Messages may overtake one another, so it may have to wait
/// for earlier ones.
pub(super) fn on_update(
    server: &mut Server,
    from: NodeId,
    view: u64,
    (number, update): (u64, Update),
    cx: &mut impl Cx<Chain>,
) {
    if view != server.replica.durable.view.number || !server.is_in_chain() {
        return;
    }
    let before = server.replica.durable.log.len();
    if server.replica.receive(number, update) {
        cx.save(server.replica.durable.clone());
        pass_on(server, before, cx);
    } else if server.is_ready() && number <= server.acknowledged {
        // The server in front does not know that yet.
        cx.send(from, Message::Acknowledge { view, number: server.acknowledged });
    }
}

/// Passes the updates after this number on. At the tail they have arrived.
fn pass_on(server: &mut Server, after: u64, cx: &mut impl Cx<Chain>) {
    let [_, next] = server.neighbours();
    let Some(next) = next else {
        arrive(server, cx);
        return;
    };
    let view = server.replica.durable.view.number;
    for (number, update) in server.replica.durable.log.after(after) {
        let args = [update.command.value(), number.into(), next.into()];
        cx.note(|| Note::new(note::PASSES_ON, &args));
        cx.send(next, Message::Update { view, number, update });
    }
}

/// The tail has all updates, so every server has them: it answers the clients.
fn arrive(server: &mut Server, cx: &mut impl Cx<Chain>) {
    let all = server.replica.durable.log.len();
    let [before, _] = server.neighbours();
    match cx.config().sabotage.answer_early && before.is_some() {
        // The head has answered the clients.
        true => server.replica.apply_silently(all),
        false => confirm(&mut server.replica, (all, Some(note::IS_CONFIRMED)), cx),
    }
    acknowledge(server, all, cx);
}

fn acknowledge(server: &mut Server, number: u64, cx: &mut impl Cx<Chain>) {
    server.acknowledged = number;
    let view = server.replica.durable.view.number;
    if let [Some(before), _] = server.neighbours() {
        cx.send(before, Message::Acknowledge { view, number });
    }
}

/// The updates up to this number have reached the tail.
pub(super) fn on_acknowledge(server: &mut Server, view: u64, number: u64, cx: &mut impl Cx<Chain>) {
    if view != server.replica.durable.view.number || !server.is_ready() {
        return;
    }
    server.next_has_data = true;
    if number > server.acknowledged {
        server.replica.apply_silently(number);
        acknowledge(server, number, cx);
    }
}

/// The server has a new neighbour behind it. A new server gets all data. Another one gets the
/// updates that may not have reached the tail: the server that has crashed may have swallowed them.
pub(super) fn connect(server: &mut Server, cx: &mut impl Cx<Chain>) {
    let [_, next] = server.neighbours();
    let Some(next) = next else {
        arrive(server, cx);
        return;
    };
    if server.replica.durable.view.joining.contains(&next) {
        send_copy(server, next, cx);
        return;
    }
    let count = server.replica.durable.log.len() - server.acknowledged;
    let keeps_back = cx.config().sabotage.no_resend;
    if count > 0 {
        let kind = if keeps_back { note::KEEPS_BACK } else { note::SENDS_REST };
        cx.note(|| Note::new(kind, &[next.into(), count.into()]));
    }
    if !keeps_back {
        send_updates(server, next, u64::MAX, cx);
    }
}

fn send_copy(server: &Server, next: NodeId, cx: &mut impl Cx<Chain>) {
    let view = server.replica.durable.view.number;
    let (log, confirmed) = (server.replica.durable.log.clone(), server.acknowledged);
    cx.send(next, Message::Copy { view, log, confirmed });
}

/// Sends the updates that may not have reached the tail, up to this number.
fn send_updates(server: &Server, next: NodeId, upto: u64, cx: &mut impl Cx<Chain>) {
    let view = server.replica.durable.view.number;
    let updates: Vec<(u64, Update)> =
        server.replica.durable.log.after(server.acknowledged).collect();
    for (number, update) in updates.into_iter().take_while(|(number, _)| *number <= upto) {
        cx.send(next, Message::Update { view, number, update });
    }
}

/// A new tail gets the data.
pub(super) fn on_copy(
    server: &mut Server,
    from: NodeId,
    view: u64,
    (log, confirmed): (UpdateLog, u64),
    cx: &mut impl Cx<Chain>,
) {
    if view != server.replica.durable.view.number || !server.is_in_chain() {
        return;
    }
    if server.is_ready() {
        cx.send(from, Message::Acknowledge { view, number: server.acknowledged });
        return;
    }
    cx.note(|| Note::new(note::GETS_DATA, &[from.into(), log.len().into()]));
    server.replica.install(log, confirmed);
    server.replica.status = ServerStatus::UpToDate;
    server.acknowledged = confirmed;
    cx.save(server.replica.durable.clone());
    connect(server, cx);
    if !server.is_tail() {
        cx.send(from, Message::Acknowledge { view, number: confirmed });
    }
    reads::begin_again(server, cx);
}

/// Sends again what was sent before the last ping and has not reached the tail.
pub(super) fn send_again(server: &Server, upto: u64, cx: &mut impl Cx<Chain>) {
    let [_, Some(next)] = server.neighbours() else { return };
    let lacks_data = !server.next_has_data && server.replica.durable.view.joining.contains(&next);
    let is_behind = server.acknowledged < upto && !cx.config().sabotage.no_resend;
    if lacks_data || is_behind {
        cx.note(|| Note::new(note::SENDS_AGAIN, &[next.into()]));
    }
    if lacks_data {
        send_copy(server, next, cx);
    } else if is_behind {
        send_updates(server, next, upto, cx);
    }
}
