//! A consumer fetches a payment, works on it, has it recorded, and acknowledges it.

use super::config::BROKER;
use super::node_state::Timer;
use super::protocol_info::note;
use super::{Message, MessageQueue, QueuedPayment};
use faultline_kernel::{Cx, Note, Time};

/// The memory of a consumer.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Consumer {
    /// What it does now.
    pub state: ConsumerState,
    /// How many payments it has finished since it started.
    pub done: u32,
    /// Whether it has given up waiting for a receipt since it started.
    pub has_given_up: bool,
}

/// What a consumer does.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ConsumerState {
    /// It has been waiting for a payment since this time.
    Free(Time),
    /// It works on a payment.
    Working(QueuedPayment),
    /// It waits until the payment is recorded.
    Recording(QueuedPayment),
}

/// A consumer starts.
pub(super) fn start(cx: &mut impl Cx<MessageQueue>) -> Consumer {
    let mut consumer =
        Consumer { state: ConsumerState::Free(cx.now()), done: 0, has_given_up: false };
    fetch_next(&mut consumer, cx);
    consumer
}

/// The consumer is free, and asks for the next payment.
fn fetch_next(consumer: &mut Consumer, cx: &mut impl Cx<MessageQueue>) {
    let free_since = cx.now();
    consumer.state = ConsumerState::Free(free_since);
    cx.send(BROKER, Message::Fetch { free_since });
    cx.set_timer(Timer::Retry, cx.config().fetch_again());
}

/// The broker delivers a payment.
pub(super) fn on_deliver(
    consumer: &mut Consumer,
    queued: QueuedPayment,
    cx: &mut impl Cx<MessageQueue>,
) {
    let payment = queued.payment.label();
    if !matches!(consumer.state, ConsumerState::Free(_)) {
        cx.note(|| Note::new(note::IS_BUSY, &[payment.into()]));
        return;
    }
    if cx.config().sabotage.acknowledge_early {
        cx.note(|| Note::new(note::ACKNOWLEDGES_EARLY, &[payment.into()]));
        cx.send(BROKER, Message::Acknowledge(queued));
    }
    consumer.state = ConsumerState::Working(queued);
    cx.cancel_timer(Timer::Retry);
    cx.set_timer(Timer::Work, cx.config().work_of(cx.me()));
}

/// The work is done, and the payment can be recorded. At a faulty one the program fails.
pub(super) fn on_work_done(consumer: &mut Consumer, cx: &mut impl Cx<MessageQueue>) {
    let ConsumerState::Working(queued) = consumer.state else { return };
    if queued.payment.faulty {
        cx.note(|| Note::new(note::FAILS, &[queued.payment.label().into()]));
        fetch_next(consumer, cx);
        return;
    }
    consumer.state = ConsumerState::Recording(queued);
    cx.send(cx.config().ledger(), Message::Record(queued));
    cx.set_timer(Timer::Retry, cx.config().retry);
}

/// The payment is recorded. A receipt that comes after the consumer has given up says so as well.
/// If it counted for nothing, no payment would ever be acknowledged while the ledger is far away.
pub(super) fn on_recorded(
    consumer: &mut Consumer,
    queued: QueuedPayment,
    cx: &mut impl Cx<MessageQueue>,
) {
    let acknowledges = cx.config().level.acknowledges() && !cx.config().sabotage.acknowledge_early;
    if consumer.state != ConsumerState::Recording(queued) {
        if acknowledges && consumer.has_given_up {
            cx.note(|| Note::new(note::HAS_LATE_RECEIPT, &[queued.payment.label().into()]));
            cx.send(BROKER, Message::Acknowledge(queued));
        }
        return;
    }
    consumer.done = consumer.done.saturating_add(1);
    if acknowledges {
        cx.send(BROKER, Message::Acknowledge(queued));
    }
    fetch_next(consumer, cx);
}

/// No reply has come in time. A free consumer asks the broker again. One whose payment is not
/// recorded gives up: if payments are acknowledged, the broker will deliver it again.
pub(super) fn on_retry_time(consumer: &mut Consumer, cx: &mut impl Cx<MessageQueue>) {
    match consumer.state {
        ConsumerState::Free(free_since) => {
            cx.send(BROKER, Message::Fetch { free_since });
            cx.set_timer(Timer::Retry, cx.config().fetch_again());
        }
        ConsumerState::Recording(queued) => {
            let ledger = cx.config().ledger().into();
            cx.note(|| Note::new(note::GIVES_UP, &[queued.payment.label().into(), ledger]));
            consumer.has_given_up = true;
            fetch_next(consumer, cx);
        }
        ConsumerState::Working(_) => {}
    }
}
