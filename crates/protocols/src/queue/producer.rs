//! The producer puts the payments of its clients into the queue.

use super::config::BROKER;
use super::node_state::{ClientAnswer, Request, Timer};
use super::protocol_info::note;
use super::{Message, MessageQueue, Payment};
use crate::shared::delivery::Unacknowledged;
use faultline_kernel::{Cx, Note, RequestId};

/// The memory of the producer.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Producer {
    /// The payments that the broker has not confirmed, by their numbers, each with its client.
    pub open: Unacknowledged<u32, (RequestId, Payment)>,
    /// The last payment that the broker has confirmed.
    pub last_stored: Option<Payment>,
    /// How many payments the broker has confirmed.
    pub stored: u32,
}

/// A client hands in a payment. With delivery at most once the producer sends it, and forgets it.
pub(super) fn on_request(
    producer: &mut Producer,
    client: RequestId,
    request: Request,
    cx: &mut impl Cx<MessageQueue>,
) {
    let payment = request.payment(client);
    cx.note(|| Note::new(note::PUTS, &[payment.label().into(), BROKER.into()]));
    cx.send(BROKER, Message::Put(payment));
    if cx.config().level.acknowledges() {
        producer.open.send(payment.number, (client, payment), BROKER, cx.now());
        set_timer(producer, cx);
    } else {
        cx.answer(client, ClientAnswer::Sent);
    }
}

/// The payment is in the queue.
pub(super) fn on_stored(producer: &mut Producer, payment: Payment, cx: &mut impl Cx<MessageQueue>) {
    let Some(sent) = producer.open.remove(payment.number) else { return };
    producer.last_stored = Some(payment);
    producer.stored = producer.stored.saturating_add(1);
    cx.answer(sent.content.0, ClientAnswer::Accepted);
    set_timer(producer, cx);
}

/// The queue is full. The producer passes that on to the client, who has to slow down.
pub(super) fn on_full(producer: &mut Producer, payment: Payment, cx: &mut impl Cx<MessageQueue>) {
    let Some(sent) = producer.open.remove(payment.number) else { return };
    cx.answer(sent.content.0, ClientAnswer::TryLater);
    set_timer(producer, cx);
}

/// The producer sends the payments again for which it has waited too long.
pub(super) fn on_retry_time(producer: &mut Producer, cx: &mut impl Cx<MessageQueue>) {
    let (now, retry) = (cx.now(), cx.config().retry);
    for sent in producer.open.send_again(now, retry) {
        let ((_, payment), waited) = (sent.content, now.since(sent.at));
        cx.note(|| Note::new(note::PUTS_AGAIN, &[payment.label().into(), waited.into()]));
        cx.send(BROKER, Message::Put(payment));
    }
    set_timer(producer, cx);
}

fn set_timer(producer: &Producer, cx: &mut impl Cx<MessageQueue>) {
    match producer.open.until_overdue(cx.now(), cx.config().retry) {
        Some(span) => cx.set_timer(Timer::Retry, span),
        None => cx.cancel_timer(Timer::Retry),
    }
}
