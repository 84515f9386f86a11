//! A client: it sends a request to the primary, and believes a result that f + 1 replicas give
//! (§4.1).

use super::Pbft;
use super::message::Message;
use super::node_state::{Client, ClientAnswer, DiskWrite, Timer};
use super::protocol_info::note;
use crate::shared::kv::kv_store::{Command, CommandId, Outcome};
use faultline_kernel::{Cx, NodeId, Note, RequestId, Span};

/// How many users of one client may wait. They learn nothing if the client crashes.
const USERS_MAX: usize = 4;

/// The time that counts as one request for a client that has lost its disk. A request takes five
/// messages.
const SERIAL_TICK: Span = Span(100);

/// Starts a client from the number on its disk. Without one it goes on from its clock, as in the
/// paper: under a number that it has used, replicas would repeat the reply to another request.
pub(super) fn start(serial: u32, cx: &impl Cx<Pbft>) -> Client {
    let by_clock = u32::try_from(cx.now().0 / SERIAL_TICK.0).unwrap_or(u32::MAX);
    Client { serial: if serial > 0 { serial } else { by_clock }, ..Client::default() }
}

/// A user wants something. The requests of a client go one after the other.
pub(super) fn on_request(
    client: &mut Client,
    user: RequestId,
    command: Command,
    cx: &mut impl Cx<Pbft>,
) {
    if client.queue.len() == USERS_MAX {
        cx.answer(user, ClientAnswer::Busy);
        return;
    }
    client.queue.push_back((user, command));
    if client.queue.len() == 1 {
        send_first(client, cx);
    }
}

/// Numbers the first request of the queue, and sends it to the primary.
fn send_first(client: &mut Client, cx: &mut impl Cx<Pbft>) {
    let Some((_, command)) = client.queue.front_mut() else { return };
    client.serial = client.serial.saturating_add(1);
    client.replies.clear();
    let number = cx.config().client_number(cx.me());
    command.command_id = Some(CommandId { client: number, serial: client.serial });
    let command = *command;
    // After a crash it must not use a number again.
    cx.save(DiskWrite::Serial(client.serial));
    let primary = cx.config().primary(client.view);
    cx.note(|| Note::new(note::ASKS, &[command.value(), primary.into()]));
    cx.send(primary, Message::Request(command));
    let retry = cx.config().retry;
    cx.set_timer(Timer::Retry, retry);
}

/// It has had no answer. Perhaps the primary is faulty, so now all replicas get the request.
pub(super) fn on_retry(client: &Client, cx: &mut impl Cx<Pbft>) {
    let Some((_, command)) = client.queue.front().copied() else { return };
    let retry = cx.config().retry;
    cx.note_timeout(Note::new(note::ASKS_ALL, &[retry.into(), command.value()]));
    for replica in cx.config().others(cx.me()) {
        cx.send(replica, Message::Request(command));
    }
    cx.set_timer(Timer::Retry, retry);
}

/// A replica has executed the request, or says so.
pub(super) fn on_reply(
    client: &mut Client,
    from: NodeId,
    view: u64,
    (command_id, outcome): (CommandId, Outcome),
    cx: &mut impl Cx<Pbft>,
) {
    let Some((user, command)) = client.queue.front().copied() else { return };
    if command.command_id != Some(command_id) {
        return;
    }
    client.replies.insert(from, (outcome, view));
    let equal = client.replies.values().filter(|(other, _)| *other == outcome);
    let (count, view) = (equal.clone().count(), equal.map(|(_, view)| *view).min());
    if count < cx.config().replies() {
        return;
    }
    let believes_first = cx.config().sabotage.believe_first;
    cx.note(|| match believes_first {
        true => Note::new(note::BELIEVES_FIRST, &[command.value(), from.into()]),
        false => Note::new(note::BELIEVES, &[(count as u64).into(), command.value()]),
    });
    client.view = view.unwrap_or_default();
    client.believed = Some((command, outcome));
    client.queue.pop_front();
    cx.cancel_timer(Timer::Retry);
    cx.answer(user, ClientAnswer::Result(outcome));
    send_first(client, cx);
}
