//! Lanes that show who leads when, with the highest server at the top.

use super::super::protocol_info::{INFO, note};
use super::super::{Election, Message};
use super::tint;
use crate::shared::declare::lane_bars::{end_at, latest, overlaps, switch};
use crate::shared::declare::past_messages::arrived;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, Illustrated, LaneArrow, LaneEvent, LaneMessages, Lanes, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How many checks at each server are drawn: the latest.
const CHECKS_MAX: usize = 8;
/// The time of how many checks the axis has at most.
const WINDOW_CHECKS: u64 = 6;

pub(super) fn lanes(moment: &Illustrated<'_, Election>) -> Lanes {
    let (config, has_all) = (moment.config, moment.focus == "messages");
    let mut nodes: Vec<NodeId> = moment.members.iter().map(|member| member.id).collect();
    nodes.sort_by_cached_key(|node| config.servers - config.number(*node));
    if !has_all && nodes.len() > 3 {
        nodes.drain(2..nodes.len() - 1);
    }
    let mut lanes = Lanes::new(nodes);
    lanes.sets_others_aside = true;
    lanes.messages = if has_all { LaneMessages::News } else { LaneMessages::Described };
    lanes.filled_width = 50;
    // The checks of one server stand for those of all.
    let lowest = lanes.nodes.last().copied().unwrap_or_default();
    let mut leaders = vec![None; moment.members.len()];
    let kinds = [note::LEADS, note::FOLLOWS, note::OBJECTS, note::MISSES_LEADER];
    for (time, node, told) in latest(moment.past.notes(&kinds)) {
        let warning = |id| LaneEvent::new(node, time, Some(Phrase::new(id)), Tint::Warning);
        match (told.kind, told.args[0]) {
            (note::LEADS, _) => {
                let cell = Cell::new(Phrase::new("leads"), tint(config, node), true);
                leaders[node.index()] = Some(node);
                switch(&mut lanes.bars, node, time, Some(cell));
            }
            (note::FOLLOWS, Value::Node(leader)) => {
                let words = Some(Phrase::new("sent-leader"));
                let arrow = LaneArrow::received(node, time, words, tint(config, leader));
                let is_news = leaders[node.index()].replace(leader) != Some(leader);
                let matters =
                    has_all || node == lowest || lanes.bars.iter().any(|it| it.node == node);
                lanes.arrows.extend((is_news && matters).then(|| arrow.with_peer(leader)));
                switch(&mut lanes.bars, node, time, None);
            }
            (note::OBJECTS, _) => lanes.events.extend(has_all.then(|| warning("objects"))),
            _ if has_all || node == lowest => lanes.events.push(warning("no-answer")),
            _ => {}
        }
    }
    end_at(&mut lanes.bars, &ends(moment));
    join_terms(&mut lanes.bars);
    lanes.bands = overlaps(&lanes.bars, "two-leaders");
    lanes.bars.retain(|bar| lanes.nodes.contains(&bar.node));
    if !has_all {
        let missed = add_timeout(&mut lanes, moment, lowest);
        // Once one of two leaders has given way, only what has led to that matters.
        match lanes.bands.last().filter(|it| it.until.is_some()).map(|it| it.from) {
            Some(from) => keep_outcome(&mut lanes, moment, missed, from),
            None => add_checks(&mut lanes, moment, lowest, missed),
        }
    }
    lanes
}

/// Keeps the call to the leader that was missed, and its first announcement to each since a time.
fn keep_outcome(
    lanes: &mut Lanes,
    moment: &Illustrated<'_, Election>,
    missed: Option<NodeId>,
    from: Time,
) {
    lanes.arrows.retain(|it| it.peer == missed && (it.is_sent || it.time > from));
    lanes.arrows.iter_mut().for_each(|it| it.is_stressed = it.is_sent);
    // An answer arrives together with an announcement, so only its kind tells them apart.
    lanes.messages = LaneMessages::Only(&["leader"]);
    for node in lanes.nodes.clone() {
        for it in latest(arrived(moment.past, &INFO, node, "leader")) {
            if lanes.arrows.iter().all(|kept| (kept.node, kept.time) != (node, it.time)) {
                lanes
                    .arrows
                    .insert(0, LaneArrow::received(node, it.time, None, Tint::Quiet).hidden());
            }
        }
    }
}

/// A leader that only says again that it leads has one bar.
fn join_terms(bars: &mut Vec<Bar>) {
    for bar in core::mem::take(bars) {
        match bars.iter_mut().rfind(|it| (it.node, it.until) == (bar.node, Some(bar.from))) {
            Some(before) => before.until = bar.until,
            None => bars.push(bar),
        }
    }
}

/// A server does not lead any more when it crashes or becomes a candidate.
fn ends(moment: &Illustrated<'_, Election>) -> Vec<(Time, NodeId)> {
    let starts = latest(moment.past.notes(&[note::STARTS])).into_iter().map(|it| (it.0, it.1));
    starts.chain(latest(moment.past.crashes())).collect()
}

/// The last time that a server waited in vain, and its call to those that have led. The axis is
/// even, and begins with this wait. Returns the leader that did not answer.
fn add_timeout(
    lanes: &mut Lanes,
    moment: &Illustrated<'_, Election>,
    node: NodeId,
) -> Option<NodeId> {
    let (watch, misses) = (moment.config.watch, moment.past.notes(&[note::MISSES_LEADER]));
    let miss = misses.iter().rfind(|it| it.1 == node);
    let since = miss.map_or(0, |it| moment.now.since(it.0).0);
    lanes.window = Some(Span((since + watch.0 + watch.0 / 10).min(WINDOW_CHECKS * watch.0)));
    let &(time, _, told) = miss?;
    for leader in lanes.bars.iter().map(|bar| bar.node) {
        let call = LaneArrow::sent(node, time, Some(Phrase::new("sent-election")), Tint::Warning);
        lanes.arrows.push(call.with_peer(leader));
    }
    let cell = Cell::new(Phrase::new("waits").with("span", watch), Tint::Warning, false);
    let mut bar = Bar::new(node, Time(time.0.saturating_sub(watch.0)), cell);
    bar.until = Some(time);
    lanes.bars.push(bar);
    if let Value::Node(leader) = told.args[0] { Some(leader) } else { None }
}

/// The checks of one server that have arrived or are on their way, and their answers. Once it has
/// missed a leader, only those to that one.
fn add_checks(
    lanes: &mut Lanes,
    moment: &Illustrated<'_, Election>,
    from: NodeId,
    missed: Option<NodeId>,
) {
    let words = |id| Some(Phrase::new(id));
    for to in moment.members.iter().map(|it| it.id).filter(|to| missed.is_none_or(|it| it == *to)) {
        let checks = arrived(moment.past, &INFO, to, "check");
        for check in checks.iter().rev().filter(|it| it.from == from).take(CHECKS_MAX) {
            let asked = LaneArrow::received(to, check.time, words("sent-check"), Tint::Plain);
            let answer = LaneArrow::sent(to, check.time, words("sent-alive"), Tint::Plain);
            lanes.arrows.extend([asked, answer].map(|arrow| arrow.with_peer(from)));
        }
        let mut on_way = moment.in_flight.iter().filter(|it| (it.0, it.1) == (from, to));
        if on_way.all(|it| *it.2 == Message::AreYouThere) {
            lanes.arrows.push(LaneArrow::in_flight(from, to, words("sent-check"), Tint::Plain));
        }
    }
}
