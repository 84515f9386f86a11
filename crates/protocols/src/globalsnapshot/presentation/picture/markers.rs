//! Lanes about the markers. Each server sends one to every other, so only those that decide
//! something are drawn.

use super::count::{Count, Counted, event};
use super::{MONEY, Moment, payment_lanes};
use crate::globalsnapshot::protocol_info::{INFO, note};
use crate::shared::presentation::lane_bars::latest;
use crate::shared::presentation::past_messages::arrived;
use crate::shared::presentation::service_lanes::bar;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Arrival, Bar, Cell, LaneArrow, Lanes, Phrase, Tint};
use faultline_kernel::{NodeId, Time};

/// The colour that markers have in flight, too.
const MARKER: Tint = Tint::Plain;
const WAITING: Tint = Tint::Hue(1);

/// The course of a snapshot, from the markers of its initiator to its last report and its sum.
pub(super) fn course(moment: &Moment<'_>, count: &Count<'_>) -> Lanes {
    let mut lanes = payment_lanes(moment, count, moment.node_ids());
    add_decisive(&mut lanes, moment, count);
    lanes.bars = count.cut.iter().filter_map(|counted| collecting(moment, counted)).collect();
    let is_initiator =
        |it: &&Counted<'_>| it.part.is_some_and(|part| part.snapshot.initiator == it.node);
    let Some(initiator) = count.cut.iter().find(is_initiator) else { return lanes };
    lanes.arrows.push(sent(moment, initiator));
    for repeat in latest(moment.notes(&[note::SENDS_AGAIN])) {
        let Some(to) = repeat.node_id("to") else { continue };
        let is_missing = count.of(to).is_none_or(|counted| counted.time > repeat.time);
        if repeat.node == initiator.node && repeat.time > initiator.time && is_missing {
            let arrow =
                LaneArrow::sent(repeat.node, repeat.time, Some(Phrase::new("again")), MARKER);
            lanes.arrows.push(arrow.with_peer(to).stressed());
        }
    }
    if let Some(total) = count.total() {
        let tint = if total.kind == note::ADDS_UP { Tint::Good } else { Tint::Warning };
        let sum = Phrase::new("sum").with("amount", total.value("sum"));
        lanes.events.push(event(total, sum, tint));
        let reports = arrived(moment.past, &INFO, total.node, "report");
        if let Some(last) = reports.iter().rfind(|report| report.time <= total.time) {
            let words = Some(Phrase::new("sent-report"));
            let arrow = LaneArrow::received(total.node, last.reached, words, tint);
            lanes.arrows.push(arrow.stressed());
        }
    }
    lanes
}

/// The time in which a server records a channel with money in it, until the cut shows the result.
pub(super) fn channel(moment: &Moment<'_>, count: &Count<'_>) -> Lanes {
    let mut lanes = payment_lanes(moment, count, moment.node_ids());
    if let Some(cut) = count.final_cut() {
        lanes.cut = cut;
        return lanes;
    }
    add_awaited(&mut lanes, moment, count);
    for counted in &count.cut {
        let Some(part) = counted.part else { continue };
        // The marker of a server follows its last payment.
        let mut earlier = count.payments.iter().filter(|payment| payment.time <= counted.time);
        let receiver = earlier.rfind(|payment| payment.from == counted.node).and_then(|it| it.to);
        if let Some(to) = receiver.filter(|_| !moment.config.sabotage.no_markers) {
            lanes.arrows.push(sent(moment, counted).with_peer(to));
        }
        let mut channels = (0..).map(NodeId).zip(&part.channels);
        if let Some((from, _)) = channels.find(|(_, channel)| channel.on_the_way > 0) {
            let words =
                Phrase::new("records-channel").with("node", counted.node).with("from", from);
            let marker = received(moment, counted).into_iter().find(|it| it.from == from);
            let cell = Cell::new(words, MONEY, false);
            lanes.bars.push(bar(counted.node, counted.time, marker.map(|it| it.time), cell));
        }
    }
    lanes
}

/// Adds the markers to servers that have not recorded yet, and those that have decided something.
pub(super) fn add_awaited(lanes: &mut Lanes, moment: &Moment<'_>, count: &Count<'_>) {
    for counted in count.cut.iter().filter(|counted| counted.part.is_some()) {
        let uncounted = moment.node_ids().into_iter().filter(|server| count.of(*server).is_none());
        lanes.arrows.extend(uncounted.map(|server| sent(moment, counted).with_peer(server)));
    }
    add_decisive(lanes, moment, count);
}

/// Adds the markers that have made a server record, or have closed a channel with money in it.
fn add_decisive(lanes: &mut Lanes, moment: &Moment<'_>, count: &Count<'_>) {
    for counted in &count.cut {
        let Some(part) = counted.part else { continue };
        for marker in received(moment, counted) {
            if marker.time == counted.time || part.channels[marker.from.index()].on_the_way > 0 {
                let arrow =
                    LaneArrow::received(counted.node, marker.reached, words(moment), MARKER);
                lanes.arrows.push(arrow.stressed());
            }
        }
    }
}

/// From the record of a server until it has a marker from each other one. Only the initiator has
/// this bar, and a server that has recorded money meanwhile.
fn collecting(moment: &Moment<'_>, counted: &Counted<'_>) -> Option<Bar> {
    let part = counted.part?;
    if part.snapshot.initiator != counted.node && part.part() == part.balance {
        return None;
    }
    let slowest = received(moment, counted).pop();
    let channels = (0..).map(NodeId).zip(&part.channels);
    let open: Vec<NodeId> = channels.filter(|(_, it)| it.is_open).map(|(from, _)| from).collect();
    let words = match (&open[..], slowest.map(|marker| marker.from)) {
        (&[server], _) | (&[], Some(server)) => Phrase::new("waits-for").with("node", server),
        _ => Phrase::new("collects-markers"),
    };
    let mut bar = Bar::new(counted.node, counted.time, Cell::new(words, WAITING, false)).timed();
    let end: Time = slowest.map_or(counted.time, |marker| marker.time);
    bar.until = part.is_complete().then_some(end);
    (bar.until != Some(bar.from)).then_some(bar)
}

/// The first marker from each sender since a server has recorded. Where the rule is broken on
/// purpose, questions take the place of markers.
fn received(moment: &Moment<'_>, counted: &Counted<'_>) -> Vec<Arrival> {
    let kind = if moment.config.sabotage.no_markers { "question" } else { "marker" };
    let mut firsts: Vec<Arrival> = Vec::new();
    for marker in arrived(moment.past, &INFO, counted.node, kind) {
        if marker.time >= counted.time && firsts.iter().all(|first| first.from != marker.from) {
            firsts.push(marker);
        }
    }
    firsts
}

/// The markers that a server has sent when it recorded.
fn sent(moment: &Moment<'_>, counted: &Counted<'_>) -> LaneArrow {
    LaneArrow::sent(counted.node, counted.time, words(moment), MARKER).stressed()
}

fn words(moment: &Moment<'_>) -> Option<Phrase> {
    let has_markers = !moment.config.sabotage.no_markers;
    Some(Phrase::new(if has_markers { "sent-marker" } else { "sent-question" }))
}
