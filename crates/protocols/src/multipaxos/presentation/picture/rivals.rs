//! Several ballots along the time: whose ballot ends whose, and what becomes of the commands.

use super::{Moment, arrivals, notes};
use crate::multipaxos::protocol_info::note;
use crate::shared::consensus::ballot_deeds::last_of;
use crate::shared::consensus::ballot_lanes::just_before;
use crate::shared::kv::kv_picture::hue_of;
use crate::shared::presentation::clock_picture::window_for_ends;
use crate::shared::presentation::lane_bars::{end_at, latest, latest_states, switch};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Bar, Cell, LaneArrow, LaneEvent, Lanes, Noted, Phrase, Tint};
use faultline_kernel::{NodeId, Span, Time};

/// How many of the latest ballots are in sight, and of how many proposals the messages.
const BALLOTS_MAX: usize = 4;
const PROPOSALS_MAX: usize = 8;
/// The wait of a server that tries again at once.
const AT_ONCE: Span = Span(1);

pub(super) fn add(lanes: &mut Lanes, moment: &Moment<'_>) {
    let starts = notes(moment, &[note::PREPARES]);
    let starts = last_of(&starts, BALLOTS_MAX);
    lanes.since = origin(moment, starts).map(just_before);
    // A duel is a matter of rhythm.
    lanes.is_to_scale = moment.config.insist;
    add_bars(lanes, moment);
    let since = lanes.since;
    for start in starts.iter().filter(|start| Some(start.time) >= since) {
        let words = Phrase::new("prepare").with("ballot", start.value("ballot"));
        let prepare = LaneArrow::sent(start.node, start.time, Some(words), Tint::node(start.node));
        let witnesses = witnesses(moment, starts, start.time, moment.now);
        lanes.arrows.extend(witnesses.into_iter().map(|to| prepare.clone().with_peer(to)));
    }
    add_last_promises(lanes, moment, starts);
    plan_waits(lanes, moment);
    add_commands(lanes, moment, starts);
}

/// The start of the first ballot in sight, or its first proposal if it got that far unopposed.
fn origin(moment: &Moment<'_>, starts: &[Noted]) -> Option<Time> {
    let first = starts.first()?;
    let proposals = notes(moment, &[note::PROPOSES]);
    let own = proposals.iter().find(|it| it.value("ballot") == first.value("ballot"));
    let unopposed = own.filter(|own| starts.get(1).is_some_and(|second| own.time < second.time));
    Some(unopposed.unwrap_or(first).time)
}

/// The promises of the witnesses to each present leader. Once it has proposed a command they are
/// not stressed, and make way for a later ballot.
fn add_last_promises(lanes: &mut Lanes, moment: &Moment<'_>, starts: &[Noted]) {
    let promises = notes(moment, &[note::PROMISES, note::PROMISES_AND_REPORTS]);
    let proposed = notes(moment, &[note::PROPOSES]).last().map(|proposal| proposal.time);
    let last_ballot = starts.last().map(|start| start.value("ballot"));
    let is_present = |bar: &&Bar| bar.cell.filled && bar.until.is_none();
    for bar in lanes.bars.iter().filter(is_present).filter(|bar| Some(bar.from) >= lanes.since) {
        let is_new = Some(bar.from) >= proposed;
        let given = promises.iter().filter(|it| it.node_id("candidate") == Some(bar.node));
        for witness in witnesses(moment, starts, bar.from, bar.from) {
            let Some(promise) = given.clone().rfind(|it| it.node == witness) else { continue };
            if !is_new && Some(promise.value("ballot")) != last_ballot {
                continue;
            }
            let words = Some(Phrase::new("promise"));
            let arrow = LaneArrow::sent(witness, promise.time, words, bar.cell.tint);
            let arrow = arrow.with_peer(bar.node);
            lanes.arrows.push(if is_new { arrow.stressed() } else { arrow });
        }
    }
}

/// Lets a wait that goes on reach to its end.
fn plan_waits(lanes: &mut Lanes, moment: &Moment<'_>) {
    for noted in notes(moment, &[note::BACKS_OFF]) {
        let is_its = |bar: &&mut Bar| bar.node == noted.node && bar.from == noted.time;
        if let Some(bar) = lanes.bars.iter_mut().filter(is_its).find(|bar| bar.until.is_none()) {
            bar.until = noted.span("wait").map(|wait| noted.time + wait);
        }
    }
    lanes.window = lanes.since.and_then(|since| window_for_ends(&lanes.bars, since, moment.now));
}

/// The receivers whose messages are drawn: those without a recent ballot of their own, which show
/// what the rivals do to each other.
fn witnesses(moment: &Moment<'_>, starts: &[Noted], sent: Time, until: Time) -> Vec<NodeId> {
    let timeout = moment.config.election_timeout.max;
    let recent = || starts.iter().filter(|it| it.time <= until && sent.since(it.time) <= timeout);
    let mut servers = moment.node_ids();
    servers.retain(|server| recent().all(|start| start.node != *server));
    if servers.is_empty() { moment.node_ids() } else { servers }
}

/// A bar for each ballot, in the colour of its server: hollow while that collects promises and at
/// those who give them, and filled while it leads.
fn add_bars(lanes: &mut Lanes, moment: &Moment<'_>) {
    const KINDS: &[u8] = &[
        note::PREPARES,
        note::LEADS,
        note::IS_PREEMPTED,
        note::LOSES_LEASE,
        note::BACKS_OFF,
        note::PROMISES,
        note::PROMISES_AND_REPORTS,
        note::FOLLOWS,
        note::FORGETS_PROMISE,
    ];
    for noted in latest_states(moment.notes(KINDS)) {
        let Noted { time, node, .. } = noted;
        let words = |id| Phrase::new(id).with("ballot", noted.value("ballot"));
        let state = match noted.kind {
            note::PREPARES => Some(Cell::new(words("ballot"), Tint::node(node), false)),
            note::LEADS => Some(Cell::new(words("leads"), Tint::node(node), true)),
            note::FORGETS_PROMISE => Some(Cell::new(Phrase::new("forgets"), Tint::Warning, false)),
            note::IS_PREEMPTED | note::LOSES_LEASE => None,
            note::BACKS_OFF => noted.span("wait").filter(|wait| *wait > AT_ONCE).map(|wait| {
                let cause = moment.past.arrivals(node).into_iter().rfind(|it| it.time == time);
                let tint = cause.map_or(Tint::Quiet, |cause| Tint::node(cause.from));
                lanes.arrows.push(LaneArrow::received(node, time, None, tint));
                Cell::new(Phrase::new("backs-off").with("wait", wait), Tint::Warning, false)
            }),
            _ => {
                add_promise(lanes, &noted);
                continue;
            }
        };
        switch(&mut lanes.bars, node, time, state);
    }
    end_at(&mut lanes.bars, &latest(moment.past.crashes()));
    lanes.bars.retain(|bar| bar.until.is_none_or(|until| until.since(bar.from) > AT_ONCE));
    // A wait that is over may have been shorter or longer than planned.
    for bar in lanes.bars.iter_mut().filter(|bar| bar.cell.text.id == Some("backs-off")) {
        if let Some(until) = bar.until {
            bar.cell.text = Phrase::new("backs-off").with("wait", until.since(bar.from));
        }
    }
}

fn add_promise(lanes: &mut Lanes, noted: &Noted) {
    let Noted { time, node, .. } = *noted;
    let Some(owner) = noted.node_id("candidate").or(noted.node_id("leader")) else { return };
    let words = |id| Phrase::new(id).with("ballot", noted.value("ballot"));
    let promise = Cell::new(words("has-promised"), Tint::node(owner), false);
    let twice = Cell::new(words("promised-twice"), Tint::Plain, false);
    if let Some(bar) = lanes.bars.iter_mut().rfind(|bar| bar.node == node && bar.until.is_none()) {
        // A promise hides neither a ballot that goes on nor the wait that it has caused.
        let is_own = bar.cell.tint == Tint::node(node) || bar.from == time;
        if is_own || bar.cell == promise || bar.cell == twice {
            return;
        } else if bar.cell.text == promise.text {
            bar.cell = twice;
            return;
        } else if bar.cell.text.id == Some("backs-off") {
            bar.cell.text.id = Some("wait-cut-short");
            let words = (noted.kind == note::FOLLOWS).then(|| Phrase::new("heartbeat"));
            lanes.arrows.push(LaneArrow::received(node, time, words, Tint::Plain));
        }
    }
    switch(&mut lanes.bars, node, time, Some(promise));
}

/// The latest proposals with their answers.
fn add_commands(lanes: &mut Lanes, moment: &Moment<'_>, starts: &[Noted]) {
    let proposals = notes(moment, &[note::PROPOSES]);
    let proposals = last_of(&proposals, PROPOSALS_MAX);
    let receivers = |proposal: &Noted| witnesses(moment, starts, proposal.time, proposal.time);
    for proposal in proposals {
        let command = proposal.value("command");
        let words = Phrase::new("accept-in-ballot").with("command", command);
        let words = Some(words.with("ballot", proposal.value("ballot")));
        let accept = LaneArrow::sent(proposal.node, proposal.time, words, hue_of(command));
        let arrow = |to| accept.clone().with_peer(to).stressed();
        lanes.arrows.extend(receivers(proposal).into_iter().map(arrow));
    }
    let choices = notes(moment, &[note::IS_CHOSEN]);
    for noted in notes(moment, &[note::ACCEPTS, note::REFUSES, note::IS_CHOSEN]) {
        let Noted { time, node, .. } = noted;
        let (command, ballot) = (noted.value("command"), noted.value("ballot"));
        let event = |words| LaneEvent::new(node, time, Some(words), hue_of(command));
        let proposal = proposals.iter().rfind(|it| it.value("ballot") == ballot && it.time < time);
        let is_drawn = proposal.is_some_and(|proposal| receivers(proposal).contains(&node));
        if noted.kind == note::IS_CHOSEN {
            // The slot is named where it has had another command.
            let slot = noted.value("slot");
            let mut same_slot = choices.iter().filter(|choice| choice.value("slot") == slot);
            let differs = same_slot.any(|choice| choice.value("command") != command);
            let words = Phrase::new(if differs { "slot-chosen" } else { "value-chosen" });
            lanes.events.push(event(words.with("slot", slot).with("value", command)));
        } else if is_drawn && noted.kind == note::ACCEPTS {
            lanes.events.push(event(Phrase::new("accepts").with("command", command)));
        } else if is_drawn && arrivals(moment, node, "accept").iter().any(|it| it.time == time) {
            let words = Phrase::new("refuses").with("promised", noted.value("promised"));
            let words = Some(words.with("ballot", ballot));
            lanes.events.push(LaneEvent::new(node, time, words, Tint::Warning).refusal());
        }
    }
}
