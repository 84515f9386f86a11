//! The queue: a server keeps a mail until the next one has accepted it (RFC 5321 §4.5.4.1).

use super::config::next_server;
use super::mailbox::deliver;
use super::message::{Mail, MailId, MailKind, Message};
use super::node_state::{ClientAnswer, Disk, Node, QueuedMail, Request, Timer};
use super::protocol_info::note;
use super::{MailSet, StoreAndForward};
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, Note, RequestId, Time};

/// How many mails may wait in a server.
const QUEUE_MAX: usize = 1_000;

/// Starts a server. It goes on with the mails on its disk.
pub(super) fn start(disk: &Disk, cx: &mut impl Cx<StoreAndForward>) -> Node {
    if !disk.queue.is_empty() {
        cx.set_timer(Timer::Retry, cx.config().retry);
    }
    let mut delivered = MailSet::default();
    for mail in &disk.mailbox {
        delivered.insert(mail.id, mail.kind);
    }
    let mailbox = disk.mailbox.last().copied().into_iter().collect();
    let durable = Disk { mailbox, undeliverable: disk.undeliverable.clone(), ..disk.change() };
    Node {
        durable,
        mailbox_len: disk.mailbox.len() as u64,
        delivered,
        has_restarted: cx.now() > Time::ZERO,
    }
}

/// A client hands over a mail.
pub(super) fn on_request(
    node: &mut Node,
    client: RequestId,
    request: Request,
    cx: &mut impl Cx<StoreAndForward>,
) {
    if !cx.config().exists(request.to) {
        cx.answer(client, ClientAnswer::Unknown);
        return;
    }
    if node.durable.queue.len() >= QUEUE_MAX {
        cx.answer(client, ClientAnswer::Full);
        return;
    }
    if node.has_restarted && node.durable.sent == 0 {
        // It may have used numbers that were lost with its disk, and a mail with one of them would
        // be taken for a copy. None of them is above the number of requests so far.
        node.durable.sent = client.0;
    }
    node.durable.sent += 1;
    let id = MailId { from: cx.me(), number: node.durable.sent };
    let mail = Mail { id, kind: MailKind::Original, to: request.to, text: request.text };
    accept(node, mail, cx);
    cx.answer(client, ClientAnswer::Accepted);
}

/// A neighbour hands over a mail. The reply makes this server responsible for it, so the mail has
/// to be on disk first (RFC 5321 §6.1). Without a reply the neighbour tries again.
pub(super) fn on_mail(
    node: &mut Node,
    from: NodeId,
    mail: Mail,
    cx: &mut impl Cx<StoreAndForward>,
) {
    if node.durable.queue.len() >= QUEUE_MAX && mail.to != cx.me() {
        return;
    }
    let reply = Message::Accepted { id: mail.id, kind: mail.kind };
    if cx.config().sabotage.accept_early {
        cx.note(|| Note::new(note::ACCEPTS_EARLY, &[mail.text.into()]));
        cx.send_without_waiting(from, reply);
        accept(node, mail, cx);
    } else {
        accept(node, mail, cx);
        cx.send(from, reply);
    }
}

/// The server is responsible for a mail from now on: it delivers it, or passes it on.
fn accept(node: &mut Node, mail: Mail, cx: &mut impl Cx<StoreAndForward>) {
    let Some(next) = next_server(cx.me(), mail.to) else {
        deliver(node, mail, cx);
        return;
    };
    if node.durable.is_queued(mail.id, mail.kind) {
        return;
    }
    if node.durable.queue.is_empty() {
        cx.set_timer(Timer::Retry, cx.config().retry);
    }
    node.durable.queue.push(QueuedMail { mail, since: cx.now() });
    cx.save(node.durable.change());
    cx.note(|| Note::new(note::KEEPS, &[mail.text.into(), next.into()]));
    pass_on(node, mail, next, cx);
}

fn pass_on(node: &mut Node, mail: Mail, next: NodeId, cx: &mut impl Cx<StoreAndForward>) {
    cx.send(next, Message::Mail(mail));
    if cx.config().sabotage.delete_early {
        cx.note(|| Note::new(note::DELETES_EARLY, &[mail.text.into(), next.into()]));
        remove(node, mail.id, mail.kind, cx);
    }
}

/// The next server has accepted a mail, so this one need not keep it.
pub(super) fn on_accepted(
    node: &mut Node,
    id: MailId,
    kind: MailKind,
    cx: &mut impl Cx<StoreAndForward>,
) {
    if node.durable.is_queued(id, kind) {
        remove(node, id, kind, cx);
    }
}

fn remove(node: &mut Node, id: MailId, kind: MailKind, cx: &mut impl Cx<StoreAndForward>) {
    node.durable.queue.retain(|queued| (queued.mail.id, queued.mail.kind) != (id, kind));
    cx.save(node.durable.change());
    if node.durable.queue.is_empty() {
        cx.cancel_timer(Timer::Retry);
    }
}

/// Sends all mails of the queue again, and returns those that have waited for too long.
pub(super) fn on_retry(node: &mut Node, cx: &mut impl Cx<StoreAndForward>) {
    if node.durable.queue.is_empty() {
        return;
    }
    cx.set_timer(Timer::Retry, cx.config().retry);
    let (now, give_up) = (cx.now(), cx.config().give_up);
    let queue: Vec<QueuedMail> = node.durable.queue.clone();
    for QueuedMail { mail, since } in queue {
        let Some(next) = next_server(cx.me(), mail.to) else { continue };
        if now.since(since) >= give_up {
            give_back(node, mail, next, cx);
        } else {
            cx.note(|| Note::new(note::TRIES_AGAIN, &[mail.text.into(), next.into()]));
            pass_on(node, mail, next, cx);
        }
    }
}

/// Returns a mail to its sender. A return that cannot be delivered is not returned: it would go
/// back and forth for ever (RFC 5321 §6.1).
fn give_back(node: &mut Node, mail: Mail, next: NodeId, cx: &mut impl Cx<StoreAndForward>) {
    let give_up = cx.config().give_up;
    let args = [mail.text.into(), next.into(), give_up.into()];
    match mail.kind {
        MailKind::Original => {
            cx.note(|| Note::new(note::RETURNS, &args));
            let bounce = Mail { kind: MailKind::Bounce, to: mail.id.from, ..mail };
            accept(node, bounce, cx);
        }
        MailKind::Bounce => {
            cx.note(|| Note::new(note::SETS_ASIDE, &args));
            node.durable.undeliverable.push(mail);
            cx.save(Disk { undeliverable: [mail].into(), ..node.durable.change() });
        }
    }
    remove(node, mail.id, mail.kind, cx);
}
