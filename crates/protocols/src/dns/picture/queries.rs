//! The queries of the first resolver: over time, and how many each client has cost.

use super::Moment;
use crate::dns::protocol_info::{INFO, note};
use crate::dns::{Node, Zone};
use crate::shared::declare::lane_bars::latest;
use crate::shared::declare::service_lanes::{arrivals, bar, timeline};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bars, Cell, LaneArrow, LaneEvent, Lanes, PastRequest, Phrase, Tint,
};
use faultline_kernel::{NodeId, Time};

const RESOLVER: NodeId = NodeId(0);
/// How many of the latest clients have a bar.
const CLIENTS: usize = 3;

/// Only a query that has not arrived has words. The oldest open one is a bar, or once it is overdue
/// a cross.
pub(super) fn lanes(moment: &Moment<'_>) -> Lanes {
    let servers = Zone::ALL.map(|zone| moment.config.server_of(zone));
    let kinds = &["question", "referral", "address", "no-such-name"];
    // A query that is never repeated is one of the root's, with which every lookup begins.
    let asks_once = moment.config.sabotage.ask_once;
    let servers = servers.into_iter().take(if asks_once { 1 } else { Zone::ALL.len() });
    let mut lanes = timeline([RESOLVER].into_iter().chain(servers).collect(), kinds);
    (lanes.clients_above, lanes.is_to_scale) = (1, asks_once);
    for (time, node, told) in latest(moment.past.notes(&[note::LEARNS])) {
        let mut event = LaneEvent::new(node, time, None, Tint::Good);
        event.stamp.push(Cell::new(
            Phrase::new("finds").with("name", told.args[0]),
            Tint::Good,
            true,
        ));
        lanes.events.extend((node == RESOLVER).then_some(event));
    }
    for node in lanes.nodes.clone() {
        let quiet = |time| LaneArrow::received(node, time, None, Tint::Good);
        lanes
            .arrows
            .extend(arrivals(moment.past, &INFO, node, kinds).iter().map(|it| quiet(it.time)));
    }
    for (time, _, told) in latest(moment.past.notes(&[note::ASKS])) {
        let words = Phrase::new("asks-for").with("name", told.args[2]);
        let arrow = LaneArrow::sent(RESOLVER, time, Some(words), Tint::Warning);
        lanes.arrows.insert(0, arrow);
    }
    if let Some(Node::Resolver(resolver)) = &moment.storages[RESOLVER.index()].node
        && let Some(lookup) = resolver.lookups.values().min_by_key(|it| it.since)
    {
        let waited = moment.clocks[RESOLVER.index()].since(lookup.since);
        let is_late = moment.config.sabotage.ask_once && waited > moment.config.retry;
        let words = Phrase::new("awaits").with("name", lookup.name.in_zone_file());
        let cell = Cell::new(words, Tint::Warning, false);
        let from = Time(moment.now.0.saturating_sub(waited.0));
        let due = from + moment.config.retry;
        if is_late {
            let words = Phrase::new("should-ask").with("retry", moment.config.retry);
            let place = lanes.events.partition_point(|it| it.time <= due);
            lanes
                .events
                .insert(place, LaneEvent::new(RESOLVER, due, Some(words), Tint::Warning).refusal());
        } else {
            lanes.bars.push(bar(RESOLVER, from, None, cell));
        }
    }
    lanes
}

/// How many name servers were asked while each of the latest clients waited.
pub(super) fn costs(moment: &Moment<'_>) -> Bars {
    let (asks, mut requests) = (latest(moment.past.notes(&[note::ASKS])), moment.past.requests());
    requests.retain(|it| INFO.requests[usize::from(it.kind)].id == "find");
    let cost = |request: &PastRequest| {
        let during = request.asked..request.answer.map_or(moment.now, |it| it.0);
        let own = asks.iter().filter(|it| (it.1, it.2.args[2]) == (request.node, request.args[0]));
        let count = own.filter(|it| during.contains(&it.0)).count() as u64;
        (Phrase::of(request.args[0]), count, if count == 0 { Tint::Good } else { Tint::Hue(1) })
    };
    let mut all: Vec<_> =
        requests[requests.len().saturating_sub(CLIENTS)..].iter().map(cost).collect();
    all.resize_with(CLIENTS, Default::default);
    let mut bars = Bars::new(Phrase::new("costs"), all);
    bars.unit = Some("servers");
    bars
}
