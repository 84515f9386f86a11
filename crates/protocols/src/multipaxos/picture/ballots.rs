//! Along the time: whose ballot ends whose.

use super::super::Message;
use super::super::protocol_info::note;
use super::{Moment, arrivals, notes, servers, tint_of};
use crate::shared::declare::lane_bars::{end_at, latest, latest_changes, switch};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, PastNote, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How many of the latest ballots of an endless duel are in sight.
const DUEL_BALLOTS_MAX: usize = 4;

/// Whether rivals try again at once. What the others make of their ballots then says it all.
fn is_endless(moment: &Moment<'_>) -> bool {
    moment.config.insist && moment.config.backoff == Span::ZERO && moment.config.servers > 2
}

/// A bar for each ballot, in the colour of its server: hollow while that collects promises and at
/// those who give them, and filled while it leads.
pub(super) fn lanes(moment: &Moment<'_>) -> Lanes {
    // The first two are the likeliest rivals, so the others lie between them.
    let mut order = servers(moment);
    if let [_, rest @ ..] = &mut order[..]
        && !rest.is_empty()
    {
        rest.rotate_left(1);
    }
    let mut lanes = Lanes::new(order);
    lanes.messages = LaneMessages::Described;
    lanes.is_to_scale = moment.config.insist;
    if !moment.config.insist && !moment.config.sabotage.share_ballots {
        // The first election only sets the scene, and so does a promise once it is forgotten.
        lanes.is_to_scale = !notes(moment, &[note::FORGETS_PROMISE]).is_empty();
        let kind = if lanes.is_to_scale { note::IS_CHOSEN } else { note::PROPOSES };
        let first = moment.past.notes(&[kind]).first().map(|it| it.0);
        lanes.since = first.map(|it| Time(it.0.saturating_sub(moment.config.heartbeat.0 / 10)));
    }
    if is_endless(moment) {
        let starts = notes(moment, &[note::PREPARES]);
        let first = starts.len().checked_sub(DUEL_BALLOTS_MAX).filter(|it| *it > 0);
        lanes.since = first.map(|it| Time(starts[it].0.0.saturating_sub(1)));
    }
    add_bars(moment, &mut lanes);
    add_phase_1(moment, &mut lanes);
    add_commands(moment, &mut lanes);
    // A wait that runs is drawn to its end, by a true clock.
    for (time, node, told) in notes(moment, &[note::BACKS_OFF]) {
        let is_it = |it: &&mut Bar| (it.node, it.from, it.until) == (node, time, None);
        if let (Some(bar), Value::Span(wait)) = (lanes.bars.iter_mut().rfind(is_it), told.args[0])
            && moment.clocks[node.index()] == moment.now
        {
            bar.until = Some(time + wait).filter(|it| *it > moment.now);
        }
    }
    lanes
}

fn add_bars(moment: &Moment<'_>, lanes: &mut Lanes) {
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
        note::FORGETS_PROMISE,
    ];
    for (time, node, told) in latest_changes(moment.past.notes(KINDS)) {
        let [first, second, ..] = told.args;
        let cell =
            |id, tint, filled| Some(Cell::new(Phrase::new(id).with("ballot", first), tint, filled));
        let state = match (told.kind, first) {
            (note::PREPARES, _) => cell("ballot", Tint::node(node), false),
            (note::LEADS, _) => cell("leads", Tint::node(node), true),
            (note::BACKS_OFF, Value::Span(wait)) if wait.0 > 1 => {
                Some(Cell::new(Phrase::new("backs-off").with("wait", wait), Tint::Warning, false))
            }
            (note::HAS_PROMISED, _) => cell("has-promised", Tint::Plain, false),
            (note::FORGETS_PROMISE, _) => cell("forgets", Tint::Warning, false),
            (note::IS_PREEMPTED | note::LOSES_LEASE | note::BACKS_OFF, _) => None,
            (_, Value::Node(owner)) => {
                let last = lanes.bars.iter_mut().rfind(|it| it.node == node && it.until.is_none());
                let words = |id| Phrase::new(id).with("ballot", second);
                let cell = Cell::new(words("has-promised"), Tint::node(owner), false);
                let twice = Cell::new(words("promised-twice"), Tint::Plain, false);
                match last {
                    Some(bar)
                        if bar.cell.text == cell.text
                            && bar.cell.tint != cell.tint
                            && bar.cell.tint != Tint::Plain =>
                    {
                        bar.cell = twice;
                        continue;
                    }
                    // The promise that ended its own ballot does not hide the wait that follows.
                    Some(bar) if bar.cell.tint == Tint::node(node) || bar.from == time => continue,
                    Some(bar) if bar.cell.text == cell.text || bar.cell == twice => continue,
                    Some(bar) if bar.cell.text.id == Some("backs-off") => {
                        bar.cell.text.id = Some("wait-cut-short");
                        let words =
                            Some(Phrase::new("heartbeat")).filter(|_| told.kind == note::FOLLOWS);
                        lanes.arrows.push(LaneArrow::received(node, time, words, Tint::Plain));
                    }
                    Some(_) | None => {}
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
}

/// Each Prepare that a server without a ballot of its own has promised, the latest that has ended
/// another ballot, and the promise that made the latest leader.
fn add_phase_1(moment: &Moment<'_>, lanes: &mut Lanes) {
    let (starts, ends) = (notes(moment, &[note::PREPARES]), notes(moment, &[note::IS_PREEMPTED]));
    let prepare = |ballot| Some(Phrase::new("prepare").with("ballot", ballot));
    let is_rival = |node, time| starts.iter().any(|it| it.1 == node && it.0 <= time);
    let recent = ends.last().filter(|_| !is_endless(moment));
    let is_shared = moment.config.sabotage.share_ballots;
    let has_votes = |time| notes(moment, &[note::PROPOSES]).last().is_some_and(|it| it.0 > time);
    for (time, node, told) in notes(moment, &[note::PROMISES, note::PROMISES_AND_REPORTS]) {
        let [Value::Node(owner), ballot, ..] = told.args else { continue };
        let start = starts.iter().rfind(|it| it.1 == owner && it.2.args[0] == ballot);
        if is_endless(moment) && start.map(|it| it.0) < lanes.since {
            continue;
        }
        if !is_rival(node, time) || recent.is_some_and(|it| (it.0, it.1) == (time, node)) {
            lanes.arrows.push(LaneArrow::received(node, time, prepare(ballot), Tint::node(owner)));
            let reply =
                LaneArrow::sent(node, time, Some(Phrase::new("reply-promise")), Tint::Warning);
            let reply = reply.with_peer(owner);
            lanes.arrows.extend(is_shared.then_some(reply));
        }
    }
    for (from, to, message) in &moment.in_flight {
        if let Message::Prepare { ballot } = message
            && !is_rival(*to, moment.now)
            && moment.storages[to.index()].node.is_some()
        {
            // A heartbeat may be on the same way.
            let (ballot, tint) = (Value::from(*ballot), Tint::node(*from));
            let start = starts.last().filter(|it| it.1 == *from && it.2.args[0] == ballot);
            lanes.arrows.push(match start.filter(|_| is_endless(moment)) {
                Some(it) => {
                    LaneArrow::sent(*from, it.0, prepare(ballot), tint).with_peer(*to).stressed()
                }
                None => LaneArrow::in_flight(*from, *to, prepare(ballot), tint),
            });
        }
    }
    let leader = notes(moment, &[note::LEADS])
        .pop()
        .filter(|it| !(is_shared || moment.config.insist && has_votes(it.0)));
    // It is history once that leader has lost its place.
    let leader = leader.filter(|it| !is_endless(moment) && recent.is_none_or(|end| end.0 <= it.0));
    let words = Some(Phrase::new("reply-promise"));
    lanes.arrows.extend(leader.map(|it| LaneArrow::received(it.1, it.0, words, Tint::Quiet)));
}

fn proposal(command: Value, ballot: Value) -> Option<Phrase> {
    Some(Phrase::new("proposal-in").with("command", command).with("ballot", ballot))
}

/// Whether a server had a ballot of its own at a time, which is not above this one.
fn competes(bars: &[Bar], node: NodeId, time: Time, ballot: Value) -> bool {
    let own = Phrase::new("leads").with("ballot", ballot);
    bars.iter().any(|it| it.node == node && it.from <= time && it.cell.text == own)
}

/// What becomes of each command. Lost copies are drawn only until something else happens.
fn add_commands(moment: &Moment<'_>, lanes: &mut Lanes) {
    const KINDS: &[u8] = &[note::PROPOSES, note::ACCEPTS, note::REFUSES, note::IS_CHOSEN];
    let accepts = |node: &NodeId| arrivals(moment, *node, &["accept"]);
    let accepts: Vec<_> = servers(moment).iter().map(accepts).collect();
    let (all, last_start) = (notes(moment, KINDS), notes(moment, &[note::PREPARES]).pop());
    let starts = notes(moment, &[note::PREPARES]);
    let is_rival = |node| starts.iter().any(|it| it.1 == node);
    // Where two commands may be chosen for one slot, each is a bar.
    let is_unsafe = moment.config.sabotage.forget_promise || moment.config.sabotage.share_ballots;
    for (place, &(time, node, told)) in all.iter().enumerate() {
        let [first, second, third, fourth] = told.args;
        let mut event = LaneEvent::new(node, time, None, Tint::Warning);
        match told.kind {
            note::PROPOSES => {
                let is_news = place + 1 == all.len() && last_start.is_none_or(|it| it.0 <= time);
                let is_alone =
                    moment.in_flight.iter().all(|it| !matches!(it.2, Message::Accept { .. }));
                let arrow = LaneArrow::sent(node, time, proposal(first, third), tint_of(first));
                lanes.arrows.extend((is_news && is_alone).then_some(arrow));
                continue;
            }
            note::ACCEPTS if !competes(&lanes.bars, node, time, third) => {
                let words = proposal(first, third);
                lanes.arrows.push(LaneArrow::received(node, time, words, tint_of(first)));
                event.words = Some(Phrase::new("accepts").with("command", first));
                event.tint = tint_of(first);
            }
            note::IS_CHOSEN if is_unsafe => {
                let words = Phrase::new("slot-has").with("slot", fourth).with("command", third);
                let open = lanes.bars.iter().any(|it| {
                    it.node == node && it.until.is_none() && it.cell.filled && it.from <= time
                });
                if open {
                    let cell = Cell::new(words, tint_of(third), true);
                    switch(&mut lanes.bars, node, time, Some(cell));
                }
                event.tint = tint_of(third);
            }
            note::IS_CHOSEN => {
                event.tint = tint_of(third);
                event.stamp.push(Cell::new(
                    Phrase::new("has-chosen").with("command", third),
                    event.tint,
                    true,
                ));
            }
            // Of a duel, what the others make of it is enough.
            note::REFUSES if moment.config.insist && is_rival(node) => continue,
            note::REFUSES if accepts[node.index()].iter().any(|it| it.0 == time) => {
                let is_it = |it: &&PastNote| it.2.kind == note::PROPOSES && it.2.args[2] == second;
                let command = all[..place].iter().rfind(is_it).map(|it| it.2.args[0]);
                let words = command.and_then(|it| proposal(it, second));
                let tint = command.map_or(Tint::Plain, tint_of);
                lanes.arrows.push(LaneArrow::received(node, time, words, tint));
                event.is_refusal = true;
                event.words =
                    Some(Phrase::new("refuses").with("ballot", second).with("promised", third));
            }
            _ => continue,
        }
        lanes.events.push(event);
    }
    add_accepts_in_flight(moment, lanes, all.last());
}

fn add_accepts_in_flight(moment: &Moment<'_>, lanes: &mut Lanes, last: Option<&PastNote>) {
    let rivals = if is_endless(moment) { notes(moment, &[note::PREPARES]) } else { Vec::new() };
    for (from, to, message) in &moment.in_flight {
        if let Message::Accept { vote, .. } = message
            && rivals.iter().all(|it| it.1 != *to)
            && !competes(&lanes.bars, *to, moment.now, vote.ballot.into())
            && moment.storages[to.index()].node.is_some()
        {
            let command = vote.command.value();
            let words = proposal(command, vote.ballot.into());
            // A heartbeat may be on the same way.
            let proposed = last.filter(|it| {
                it.1 == *from && it.2.kind == note::PROPOSES && it.2.args[0] == command
            });
            lanes.arrows.push(match proposed {
                Some(it) => {
                    LaneArrow::sent(*from, it.0, words, tint_of(command)).with_peer(*to).stressed()
                }
                None => LaneArrow::in_flight(*from, *to, words, tint_of(command)),
            });
        }
    }
}
