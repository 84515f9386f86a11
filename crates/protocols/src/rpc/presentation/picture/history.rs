//! The latest orders, each with its calls and its end.

use super::Moment;
use crate::rpc::Node;
use crate::rpc::protocol_info::{INFO, note};
use crate::shared::presentation::lane_bars::latest;
use crate::shared::presentation::recent_past::RecentPast;
use crate::shared::presentation::service_lanes::next_crash;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::{NodeId, Time};

pub(super) struct Order {
    pub(super) caller: NodeId,
    pub(super) number: u32,
    /// There is at least one.
    pub(super) calls: Vec<Call>,
    /// When the caller stopped waiting.
    pub(super) end: Option<Time>,
    /// Whether the client was told that it is paid.
    pub(super) is_paid: bool,
}

pub(super) struct Call {
    pub(super) sent: Time,
    pub(super) is_refused: bool,
    /// With back-off, when the pause begins unless a reply comes first.
    pub(super) pause: Option<Time>,
}

/// The orders of a caller, the oldest first.
pub(super) fn orders_of(moment: &Moment<'_>, caller: NodeId) -> Vec<Order> {
    let (config, crashes) = (moment.config, moment.past.crashes());
    let (mut orders, mut requests) = (Vec::<Order>::new(), latest(moment.past.requests()));
    let refusals = moment.arrived(caller, &["refuse"]);
    // The latest of all callers, as the requests are: an older call would find no request.
    let notes = moment.latest_notes(&[note::CALLS, note::CALLS_AGAIN]);
    for note in notes.iter().filter(|note| note.node == caller) {
        let (sent, number) = (note.time, note.number("order").unwrap_or(0) as u32);
        let refused = refusals.iter().find(|it| it.asked == Some(sent)).map(|it| it.time);
        let backs_off = config.back_off && !config.sabotage.call_once;
        let pause = backs_off.then(|| refused.unwrap_or(sent + config.timeout));
        let call = Call { sent, is_refused: refused.is_some(), pause };
        if let Some(order) = orders.iter_mut().rfind(|order| order.number == number) {
            order.calls.push(call);
        } else if note.kind == note::CALLS {
            let request = requests.iter().position(|it| it.asked == sent && it.node == caller);
            let answer = request.and_then(|place| requests.remove(place).answer);
            let is_paid =
                answer.is_some_and(|(_, kind, _)| INFO.answers[usize::from(kind)].id == "paid");
            let end = answer.map(|(time, ..)| time).or(next_crash(&crashes, caller, sent));
            orders.push(Order { caller, number, calls: vec![call], end, is_paid });
        }
    }
    // If a client has stopped waiting, it has not heard when its order ended.
    if let Some(Node::Caller(memory)) = moment.memory(caller) {
        orders.retain(|order| order.end.is_some() || memory.open.contains_key(&order.number));
    }
    orders
}
