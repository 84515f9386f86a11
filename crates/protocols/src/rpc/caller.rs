//! A caller calls the server for each order of its clients, and calls again if no reply comes.

use super::node_state::{Caller, ClientAnswer, OpenCall, Timer};
use super::protocol_info::note;
use super::{Key, Message, RemoteCalls};
use faultline_kernel::{Cx, Note, RequestId, Span, SpanRange};

/// A client sends an order.
pub(super) fn on_request(caller: &mut Caller, client: RequestId, cx: &mut impl Cx<RemoteCalls>) {
    let order = Key::of(client).order;
    let server = cx.config().server();
    cx.note(|| Note::new(note::CALLS, &[server.into(), order.into()]));
    caller.open.insert(order, OpenCall { client, since: cx.now(), attempts: 0 });
    call(caller, order, cx);
}

fn call(caller: &mut Caller, order: u32, cx: &mut impl Cx<RemoteCalls>) {
    let Some(open) = caller.open.get_mut(&order) else { return };
    let attempt = if cx.config().sabotage.change_key { open.attempts } else { 0 };
    open.attempts = open.attempts.saturating_add(1);
    let elapsed = cx.now().since(open.since);
    let time_left = cx.config().deadline.map(|deadline| Span(deadline.0.saturating_sub(elapsed.0)));
    cx.send(cx.config().server(), Message::Call { key: Key { order, attempt }, time_left });
    let pause = pause(*open, cx);
    wait(*open, order, cx.config().timeout + pause, cx);
}

/// How long the caller pauses before the next attempt, so that the server can recover.
fn pause(open: OpenCall, cx: &mut impl Cx<RemoteCalls>) -> Span {
    let longest = cx.config().pause_max(open.attempts);
    if cx.config().jitter { cx.span(SpanRange::new(Span::ZERO, longest)) } else { longest }
}

/// Sets the timer for the next attempt, or for the deadline if that comes first.
fn wait(open: OpenCall, order: u32, span: Span, cx: &mut impl Cx<RemoteCalls>) {
    let elapsed = cx.now().since(open.since);
    let time_left = cx.config().deadline.map(|deadline| deadline.0.saturating_sub(elapsed.0));
    if !cx.config().sabotage.call_once {
        let span = time_left.map_or(span.0, |time_left| span.0.min(time_left));
        cx.set_timer(Timer::Retry(order), Span(span.max(1)));
    }
}

/// No reply has come in time: the caller calls again, or gives up.
pub(super) fn on_retry_timeout(caller: &mut Caller, order: u32, cx: &mut impl Cx<RemoteCalls>) {
    let Some(open) = caller.open.get(&order).copied() else { return };
    let waited = cx.now().since(open.since);
    if cx.config().deadline.is_some_and(|deadline| waited >= deadline) {
        cx.note(|| Note::new(note::GIVES_UP, &[order.into(), waited.into()]));
        caller.open.remove(&order);
        cx.answer(open.client, ClientAnswer::GivenUp);
        return;
    }
    let attempt = open.attempts.saturating_add(1);
    cx.note(|| Note::new(note::CALLS_AGAIN, &[order.into(), waited.into(), attempt.into()]));
    call(caller, order, cx);
}

/// The order is paid. Replies to further attempts may follow.
pub(super) fn on_reply(caller: &mut Caller, order: u32, cx: &mut impl Cx<RemoteCalls>) {
    let Some(open) = caller.open.remove(&order) else {
        cx.note(|| Note::new(note::IGNORES_REPLY, &[order.into()]));
        return;
    };
    caller.last_paid = Some(order);
    caller.paid = caller.paid.saturating_add(1);
    cx.cancel_timer(Timer::Retry(order));
    cx.answer(open.client, ClientAnswer::Paid);
}

/// The server has too much to do. The caller pauses, and calls again.
///
/// Without back-off it waits for its timeout. A refusal does not say which attempt it answers: if
/// each caused a call at once, each duplicate of a message would add a series of calls for good.
pub(super) fn on_refuse(caller: &mut Caller, order: u32, cx: &mut impl Cx<RemoteCalls>) {
    if let Some(open) = caller.open.get(&order).copied().filter(|_| cx.config().back_off) {
        let pause = pause(open, cx);
        wait(open, order, pause, cx);
    }
}
