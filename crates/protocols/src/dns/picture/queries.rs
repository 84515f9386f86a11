//! The queries of a resolver: over time, and how many each client has cost.

use super::{Moment, memory};
use crate::dns::Zone;
use crate::dns::protocol_info::{INFO, note};
use crate::shared::collections::order::OrderBy;
use crate::shared::declare::lane_bars::latest;
use crate::shared::declare::service_lanes::timeline;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bars, Density, Figure, FigurePlace, Illustration, LaneEvent, PastRequest, Phrase, Tint,
};
use faultline_kernel::{NodeId, Time};

/// How many of the latest clients have a bar.
const CLIENTS: usize = 3;

pub(super) fn show_lanes(moment: &Moment<'_>, resolver: NodeId, picture: &mut Illustration) {
    let config = moment.config;
    let (subject, servers) = (&moment.subject, Zone::ALL.map(|zone| config.server_of(zone)));
    // A story that is about some of the name servers has no lanes for the others.
    let named = servers.iter().filter(|server| subject.nodes.contains(server)).count();
    let count = if named > 0 && subject.event.is_none() { named } else { servers.len() };
    let nodes = [resolver].into_iter().chain(subject.choose(&servers, count));
    let mut lanes = timeline(nodes.collect(), &["question", "referral", "address", "no-such-name"]);
    lanes.clients_above = 1;
    for found in latest(moment.notes(&[note::LEARNS])).iter().filter(|it| it.node == resolver) {
        let words = Phrase::new("finds").with("name", found.value("name"));
        lanes.events.push(LaneEvent::new(resolver, found.time, Some(words), Tint::Good));
    }
    let open = memory(moment, resolver).into_iter().flat_map(|memory| memory.lookups.values());
    let waited = open.map(|lookup| moment.clocks[resolver.index()].since(lookup.since)).max();
    if let Some(waited) = waited.filter(|it| config.sabotage.ask_once && *it > config.retry) {
        let due = Time(moment.now.0.saturating_sub(waited.0)) + config.retry;
        let words = Phrase::new("no-retry").with("retry", config.retry);
        lanes.events.push(LaneEvent::new(resolver, due, Some(words), Tint::Warning).refusal());
    }
    lanes.events.order_by(|event| event.time);
    picture.cards.iter_mut().for_each(|card| card.rows.clear());
    picture.figure = Some(Figure::Lanes(lanes));
    picture.figure_place = FigurePlace::Alone;
}

/// How many name servers were asked while each of the latest clients waited.
pub(super) fn show_costs(moment: &Moment<'_>, picture: &mut Illustration) {
    let (queries, mut requests) = (latest(moment.notes(&[note::ASKS])), moment.past.requests());
    requests.retain(|request| INFO.requests[usize::from(request.kind)].id == "find");
    let cost = |&PastRequest { asked, node, args: [name, ..], answer, .. }: &PastRequest| {
        let during = asked..answer.map_or(moment.now, |(time, ..)| time);
        let own = queries.iter().filter(|query| query.node == node && query.value("name") == name);
        let count = own.filter(|query| during.contains(&query.time)).count() as u64;
        (Phrase::of(name), count, if count == 0 { Tint::Good } else { Tint::Hue(1) })
    };
    let costs: Vec<_> =
        requests[requests.len().saturating_sub(CLIENTS)..].iter().map(cost).collect();
    let mut bars = Bars::new(Phrase::new("costs"), costs);
    bars.bars.resize_with(CLIENTS, Default::default);
    bars.unit = Some("servers");
    picture.cards[moment.config.server_of(Zone::Example).index()].rows.clear();
    picture.figure = Some(Figure::Bars(bars));
    picture.figure_place = FigurePlace::Below(28);
    picture.density = Some(Density::Dense);
}
