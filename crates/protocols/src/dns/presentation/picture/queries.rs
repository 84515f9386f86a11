//! The queries of a resolver: over time, and how many each client has cost.

use super::{Moment, memory};
use crate::dns::Zone;
use crate::dns::protocol_info::{INFO, note};
use crate::shared::presentation::lane_marks::LaneMarks;
use crate::shared::presentation::picture_parts::{latest_bars, show};
use crate::shared::presentation::recent_past::{RecentPast, end_of_wait};
use crate::shared::presentation::service_graph::{fill_stage, keep_rows_of};
use crate::shared::presentation::service_lanes::timeline;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Density, Figure, FigurePlace, Illustration, PastRequest, Phrase, Tint,
};

/// How many of the latest clients have a bar.
const CLIENTS: usize = 3;

pub(super) fn add_lanes(picture: &mut Illustration, moment: &Moment<'_>, resolver: NodeId) {
    let config = moment.config;
    let (subject, servers) = (&moment.subject, Zone::ALL.map(|zone| config.server_of(zone)));
    // A story that is about some of the name servers has no lanes for the others.
    let named = servers.iter().filter(|server| subject.nodes.contains(server)).count();
    let count = if named > 0 && subject.event.is_none() { named } else { servers.len() };
    let nodes = [resolver].into_iter().chain(subject.choose(&servers, count));
    let mut lanes = timeline(nodes.collect(), &["question", "referral", "address", "no-such-name"]);
    lanes.clients_above = 1;
    for found in moment.notes_of(resolver, &[note::LEARNS]) {
        let words = Phrase::new("finds").with("name", found.value("name"));
        let is_wrong = picture.wrong_answers.contains(&(found.time, resolver));
        let tint = if is_wrong { Tint::Warning } else { Tint::Good };
        lanes.add_dot(resolver, found.time, words, tint);
    }
    let open = memory(moment, resolver).into_iter().flat_map(|memory| memory.lookups.values());
    let waited = open.map(|lookup| moment.clocks[resolver.index()].since(lookup.since)).max();
    if let Some(waited) = waited.filter(|it| config.sabotage.ask_once && *it > config.retry) {
        let due = moment.now - waited + config.retry;
        let words = Phrase::new("no-retry").with("retry", config.retry);
        lanes.add_refusal(resolver, due, words, Tint::Warning);
    }
    fill_stage(picture, Figure::Lanes(lanes));
}

/// How many name servers were asked while each of the latest clients waited.
pub(super) fn add_costs(picture: &mut Illustration, moment: &Moment<'_>) {
    let (queries, mut requests) = (moment.latest_notes(&[note::ASKS]), moment.past.requests());
    requests.retain(|request| INFO.requests[usize::from(request.kind)].id == "find");
    let cost = |request: &PastRequest| {
        let PastRequest { asked, node, args: [name, ..], .. } = *request;
        let during = asked..end_of_wait(request).unwrap_or(moment.now);
        let own = queries.iter().filter(|query| query.node == node && query.value("name") == name);
        let count = own.filter(|query| during.contains(&query.time)).count() as u64;
        (Phrase::of(name), count, if count == 0 { Tint::Good } else { Tint::Hue(1) })
    };
    let bars = latest_bars("costs", "servers", &requests, CLIENTS, cost);
    keep_rows_of(picture, &Vec::from_iter(moment.config.resolver_nodes()));
    show(picture, Figure::Bars(bars), FigurePlace::Below(28));
    picture.density = Some(Density::Dense);
}
