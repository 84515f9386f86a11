//! Along the time: whose ballot ends whose, and what clients are told.

use super::super::Message;
use super::super::protocol_info::note;
use super::{Moment, arrivals, logs, notes, servers, tint_of};
use crate::shared::declare::lane_bars::{end_at, latest, latest_changes, overlaps, switch};
use crate::shared::kv::kv_picture;
use crate::shared::kv::kv_store::Operation;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, Phrase, Tint,
};
use faultline_kernel::{NodeId, Value};

/// How many of the latest ballots have all their arrows.
const CHALLENGES_MAX: usize = 3;

/// A bar for each ballot, in the colour of its server: hollow while that collects promises and at
/// those who give them, and filled while it leads.
pub(super) fn ballots(moment: &Moment<'_>) -> Lanes {
    const KINDS: &[u8] = &[
        note::PREPARES,
        note::LEADS,
        note::IS_PREEMPTED,
        note::LOSES_LEASE,
        note::BACKS_OFF,
        note::PROMISES,
        note::PROMISES_AND_REPORTS,
        note::FOLLOWS,
        note::HAS_PROMISED,
    ];
    // The first two are the likeliest rivals, so the others lie between them.
    let mut order = servers(moment);
    if let [_, rest @ ..] = &mut order[..]
        && !rest.is_empty()
    {
        rest.rotate_left(1);
    }
    let mut lanes = Lanes::new(order);
    lanes.messages = LaneMessages::Only(&["prepare", "accept"]);
    for (time, node, told) in latest_changes(moment.past.notes(KINDS)) {
        let [first, second, ..] = told.args;
        let cell =
            |id, filled| Cell::new(Phrase::new(id).with("ballot", first), Tint::node(node), filled);
        let last = lanes.bars.iter().rfind(|bar| bar.node == node && bar.until.is_none());
        let state = match (told.kind, first) {
            (note::PREPARES, _) => {
                let words = Phrase::new("prepare").with("ballot", first);
                lanes.arrows.push(LaneArrow::sent(node, time, Some(words), Tint::node(node)));
                Some(cell("ballot", false))
            }
            (note::LEADS, _) => Some(cell("leads", true)),
            (note::BACKS_OFF, Value::Span(wait)) if wait.0 > 1 => {
                Some(Cell::new(Phrase::new("backs-off").with("wait", wait), Tint::Warning, false))
            }
            (note::HAS_PROMISED, _) => Some(Cell::new(
                Phrase::new("has-promised").with("ballot", first),
                Tint::Plain,
                false,
            )),
            (note::IS_PREEMPTED | note::LOSES_LEASE | note::BACKS_OFF, _) => None,
            (_, Value::Node(owner)) => {
                let words = Phrase::new("has-promised").with("ballot", second);
                let cell = Cell::new(words, Tint::node(owner), false);
                // The promise that ended its own ballot does not hide the wait that follows.
                let is_busy = |bar: &Bar| {
                    bar.cell.tint == Tint::node(node)
                        || bar.cell.text == cell.text
                        || bar.from == time
                };
                if last.is_some_and(is_busy) {
                    continue;
                }
                Some(cell)
            }
            _ => None,
        };
        switch(&mut lanes.bars, node, time, state);
    }
    end_at(&mut lanes.bars, &latest(moment.past.crashes()));
    // A server that tries again at once has hardly been bound.
    lanes.bars.retain(|bar| bar.until.is_none_or(|until| until.since(bar.from).0 > 1));
    hide_old_challenges(&mut lanes);
    add_commands(moment, &mut lanes);
    hide_those_to_the_crashed(moment, &mut lanes);
    name_accepts_in_flight(moment, &mut lanes);
    lanes
}

/// An Accept that is overtaken shows its ballot while it is on its way.
fn name_accepts_in_flight(moment: &Moment<'_>, lanes: &mut Lanes) {
    for (from, to, message) in moment.in_flight.iter() {
        if let Message::Accept { vote, .. } = message {
            let command = vote.command.value();
            let words = proposal(command, vote.ballot.into());
            lanes.arrows.push(LaneArrow::in_flight(*from, *to, Some(words), tint_of(command)));
        }
    }
}

fn proposal(command: Value, ballot: Value) -> Phrase {
    Phrase::new("proposal-in").with("command", command).with("ballot", ballot)
}

/// What was sent to a server that is still down would only cross the other lanes.
fn hide_those_to_the_crashed(moment: &Moment<'_>, lanes: &mut Lanes) {
    let crashes = latest(moment.past.crashes());
    for (member, ..) in moment.nodes().filter(|it| it.1.is_none()) {
        let Some((since, _)) = crashes.iter().rfind(|it| it.1 == member.id) else { continue };
        let later = lanes.arrows.iter().filter(|it| it.peer.is_none() && it.time >= *since);
        let hidden: Vec<LaneArrow> =
            later.map(|it| it.clone().with_peer(member.id).hidden()).collect();
        lanes.arrows.extend(hidden);
    }
}

/// In a long duel, the Prepare from one rival to the other is drawn only for the latest ballots.
fn hide_old_challenges(lanes: &mut Lanes) {
    let [first, .., last] = lanes.nodes[..] else { return };
    let old = &lanes.arrows[..lanes.arrows.len().saturating_sub(CHALLENGES_MAX)];
    let hide = |it: &LaneArrow| {
        let rival = if it.node == first { last } else { first };
        LaneArrow::sent(it.node, it.time, None, it.tint).with_peer(rival).hidden()
    };
    let hidden: Vec<LaneArrow> = old.iter().map(hide).collect();
    lanes.arrows.extend(hidden);
}

/// What becomes of each command, and what a server forgets.
fn add_commands(moment: &Moment<'_>, lanes: &mut Lanes) {
    const KINDS: &[u8] =
        &[note::PROPOSES, note::ACCEPTS, note::REFUSES, note::IS_CHOSEN, note::FORGETS_PROMISE];
    let accepts = |node: &NodeId| arrivals(moment, *node, &["accept"]);
    let accepts: Vec<_> = servers(moment).iter().map(accepts).collect();
    for (time, node, told) in notes(moment, KINDS) {
        let [first, second, third, _] = told.args;
        let (words, tint) = match told.kind {
            note::PROPOSES => {
                let words = proposal(first, third);
                lanes.arrows.push(LaneArrow::sent(node, time, Some(words), tint_of(first)));
                continue;
            }
            note::ACCEPTS => (Phrase::new("accepts").with("command", first), tint_of(first)),
            note::IS_CHOSEN => (Phrase::new("has-chosen").with("command", third), Tint::Good),
            note::FORGETS_PROMISE => (Phrase::new("forgets").with("ballot", first), Tint::Warning),
            _ if accepts[node.index()].iter().any(|it| it.0 == time) => {
                (Phrase::new("refuses").with("ballot", second), Tint::Warning)
            }
            _ => continue,
        };
        lanes.events.push(LaneEvent::new(node, time, Some(words), tint));
    }
}

/// A bar for each time in which a server leads.
pub(super) fn leaderships(moment: &Moment<'_>, is_filled: bool) -> Vec<Bar> {
    let mut bars = Vec::new();
    let kinds = [note::LEADS, note::PREPARES, note::IS_PREEMPTED, note::LOSES_LEASE];
    for (time, node, told) in latest_changes(moment.past.notes(&kinds)) {
        let cell = Cell::new(Phrase::new("leads"), Tint::node(node), is_filled);
        switch(&mut bars, node, time, (told.kind == note::LEADS).then_some(cell));
    }
    end_at(&mut bars, &latest(moment.past.crashes()));
    bars
}

/// The requests of the first client, above the last write that each server has applied.
pub(super) fn clients(moment: &Moment<'_>) -> Lanes {
    let mut lanes = Lanes::new(servers(moment));
    (lanes.messages, lanes.clients_above) = (LaneMessages::None, 1);
    let mut applied = alloc::vec![0; moment.members.len()];
    for (time, node, told) in notes(moment, &[note::IS_CHOSEN, note::IS_TOLD]) {
        let slot = told.args[if told.kind == note::IS_CHOSEN { 3 } else { 2 }];
        let (Value::Number(slot), storage) = (slot, &moment.storages[node.index()]) else {
            continue;
        };
        let log = logs::of(storage.node.as_ref(), &storage.disk);
        let command = log.vote(slot).filter(|_| slot <= log.chosen()).map(|vote| vote.command);
        let is_write = command.is_some_and(|it| matches!(it.operation, Operation::Put { .. }));
        if is_write && slot > applied[node.index()] {
            applied[node.index()] = slot;
            switch(&mut lanes.bars, node, time, command.map(|it| kv_picture::command(it, true)));
        }
    }
    end_at(&mut lanes.bars, &latest(moment.past.crashes()));
    let leaderships = leaderships(moment, true);
    let begins = |bar: &Bar| {
        LaneEvent::new(bar.node, bar.from, Some(Phrase::new("is-elected")), Tint::Plain)
    };
    lanes.events = leaderships.iter().map(begins).collect();
    lanes.bands = overlaps(&leaderships, "two-leaders");
    lanes
}
