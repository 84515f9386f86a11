//! A worker: an actor that takes one order after the other out of its mailbox.

use super::config::supervisor_of;
use super::lifecycle::report_exit;
use super::node_state::{ClientAnswer, Life, LifeState, Timer};
use super::protocol_info::note;
use super::{Address, Message, Order, Supervision};
use alloc::collections::VecDeque;
use faultline_kernel::{Cx, NodeId, Note, Span};

/// The memory of a worker. No other node can read or change it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Worker {
    /// Whether it runs.
    pub life: Life,
    /// The address of the worker that was started before it; `None` for the first one.
    pub uses: Option<Address>,
    /// The orders that it has received. It works on the first one.
    pub mailbox: VecDeque<Order>,
    /// How many orders it has done since it was started.
    pub done: u32,
    /// Whether it was told to stop, and has not finished doing so.
    pub cleans_up: bool,
}

/// An order comes from a client, or from the worker that was started after this one.
pub(super) fn on_order(worker: &mut Worker, order: Order, cx: &mut impl Cx<Supervision>) {
    if !worker.life.is_running() {
        cx.note(|| Note::new(note::IS_NOT_RUNNING, &[order.number().into()]));
        return;
    }
    worker.mailbox.push_back(order);
    if worker.mailbox.len() == 1 {
        cx.set_timer(Timer::Work, cx.config().work);
    }
}

/// An order was sent to an address. If the worker was restarted since, the address is gone, and so
/// is the order.
pub(super) fn on_pass(
    worker: &mut Worker,
    from: NodeId,
    address: Address,
    order: Order,
    cx: &mut impl Cx<Supervision>,
) {
    if worker.life.is_running() && worker.life.address != address {
        cx.note(|| Note::new(note::ADDRESS_IS_GONE, &[from.into(), order.number().into()]));
        return;
    }
    on_order(worker, order, cx);
}

/// The work on the first order is done. The first worker completes it, and the others pass it on.
pub(super) fn on_work_done(worker: &mut Worker, cx: &mut impl Cx<Supervision>) {
    if core::mem::take(&mut worker.cleans_up) {
        cx.send(supervisor_of(cx.me()), Message::Stopped { address: worker.life.address });
        return;
    }
    let Some(order) = worker.mailbox.pop_front().filter(|_| worker.life.is_running()) else {
        return;
    };
    let number = order.number().into();
    if order.faulty {
        let lost = worker.mailbox.len() as u32;
        cx.note(|| Note::new(note::FAILS, &[number, lost.into()]));
        worker.mailbox.clear();
        worker.life.state = LifeState::Failed;
        report_exit(worker.life, supervisor_of(cx.me()), cx);
        return;
    }
    worker.done = worker.done.saturating_add(1);
    if let Some(address) = worker.uses {
        let next = NodeId(cx.me().0 - 1);
        cx.note(|| Note::new(note::PASSES_ON, &[number, next.into()]));
        cx.send(next, Message::Pass { address, order });
    } else {
        cx.note(|| Note::new(note::COMPLETES, &[number]));
        cx.answer(order.client, ClientAnswer::Done);
    }
    if !worker.mailbox.is_empty() {
        cx.set_timer(Timer::Work, cx.config().work);
    }
}

/// The worker was told to stop. It takes no more orders, and replies when it has cleaned up.
pub(super) fn begin_cleanup(
    worker: &mut Worker,
    address: Address,
    cleanup: Span,
    cx: &mut impl Cx<Supervision>,
) {
    worker.life = Life { address, state: LifeState::Stopped };
    worker.cleans_up = true;
    cx.note(|| Note::new(note::CLEANS_UP, &[cleanup.into()]));
    cx.set_timer(Timer::Work, cleanup);
}

/// The worker ends at once, whatever it is doing.
pub(super) fn on_kill(worker: &mut Worker, address: Address, cx: &mut impl Cx<Supervision>) {
    if address < worker.life.address {
        return;
    }
    if worker.cleans_up || worker.life.is_running() {
        cx.note(|| Note::new(note::IS_KILLED, &[]));
    }
    let life = Life { address, state: LifeState::Stopped };
    *worker = Worker { life, done: worker.done, ..Worker::default() };
    cx.cancel_timer(Timer::Retry);
    cx.cancel_timer(Timer::Work);
}

/// A worker that has failed tells its supervisor again.
pub(super) fn on_retry_time(worker: &Worker, cx: &mut impl Cx<Supervision>) {
    if worker.life.state == LifeState::Failed {
        report_exit(worker.life, supervisor_of(cx.me()), cx);
    }
}
