//! Elections on the lanes: the silence that began one, its requests and answers, and the time
//! without a leader.

use super::{hollow, writes};
use crate::raft::note;
use crate::raft::presentation::picture::Moment;
use crate::raft::presentation::picture::past::{self, number};
use crate::raft::presentation::picture::servers::{self, running};
use crate::shared::presentation::lane_bars::latest;
use crate::shared::presentation::periods::{Period, gaps};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, Noted, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time};

/// The notes that are answers to a candidate, or end a term.
const ANSWERS: [u8; 6] = [
    note::GRANTS_VOTE,
    note::WOULD_KEEP_LEADER,
    note::CANDIDATE_IS_BEHIND,
    note::IGNORES_CANDIDATE,
    note::LOSES_QUORUM,
    note::STEPS_DOWN,
];

pub(super) fn add(moment: &Moment<'_>, lanes: &mut Lanes) {
    lanes.messages = LaneMessages::Only(&["request-vote", "pre-vote", "timeout-now"]);
    // Only an election that has just begun has arrows and answers.
    let since = latest_start(moment, &lanes.bars).unwrap_or(moment.now);
    for bar in lanes.bars.iter().filter(|bar| !bar.cell.filled && bar.from != since) {
        lanes.arrows.push(LaneArrow::sent(bar.node, bar.from, None, Tint::Quiet).hidden());
    }
    add_answers(moment, lanes, since);

    let reigns = lanes.bars.iter().filter(|bar| bar.cell.filled);
    let reigns = reigns.map(|bar| (bar.from, bar.until.unwrap_or(moment.now)));
    lanes.bands = gaps(reigns, moment.now, Span::ZERO, "no-leader", Tint::Warning);
    // Candidacies that came before the last victory are no longer of interest.
    let victory = lanes.bars.iter().rfind(|bar| bar.cell.filled).map(|bar| bar.from);
    lanes.bars.retain(|bar| bar.cell.filled || bar.until.is_none() || bar.until >= victory);
    // Nor is the first election, once it is past.
    if lanes.bars.iter().filter(|bar| bar.cell.filled).count() == 1 {
        lanes.bars.retain(|bar| bar.until != victory || bar.from == since);
    }
    let has_rivals = running(moment).filter(|server| server.leads()).count() > 1;
    let challenge = lanes.bars.iter().find(|bar| has_rivals && bar.until == victory);
    let challenge = challenge.map(|bar| bar.from);
    let members = servers::in_force(moment).members();
    for server in moment.node_ids() {
        if !members.contains(server) {
            add_silences(moment, &mut lanes.bars, server);
        } else if moment.config.pre_vote {
            add_hearing(moment, &mut lanes.bars, server);
        }
    }
    // The lanes begin with the administrator's last request, or with the election of a rival.
    let request = past::notes(moment, &[note::CHANGES_CONFIGURATION, note::STARTS_TRANSFER]).pop();
    let lead = Span(moment.config.election_timeout.min.0 / 8);
    let start = request.map(|request| request.time).max(challenge);
    lanes.since = start.map(|time| time - lead);
    lanes.is_to_scale = request.is_some_and(|request| request.kind == note::STARTS_TRANSFER);
    if request.is_none() {
        writes::add_latest(moment, lanes);
    }
}

/// When the election began that has just been won, or else the latest one if that is recent.
fn latest_start(moment: &Moment<'_>, roles: &[Bar]) -> Option<Time> {
    let recent =
        || roles.iter().filter(|bar| !bar.cell.filled && past::is_recent(moment, bar.from));
    let reigns = || roles.iter().filter(|bar| bar.cell.filled);
    let is_won = |bar: &&Bar| reigns().any(|it| it.node == bar.node && Some(it.from) == bar.until);
    recent().rfind(is_won).or(recent().next_back()).map(|bar| bar.from)
}

/// The answers since a time, and when leaders stepped down.
fn add_answers(moment: &Moment<'_>, lanes: &mut Lanes, since: Time) {
    for answer in past::notes(moment, &ANSWERS) {
        let event = |words| LaneEvent::new(answer.node, answer.time, words, Tint::Warning);
        let is_new = answer.time >= since;
        let is_recent = moment.now.since(answer.time).0 < 2 * moment.config.election_timeout.max.0;
        match answer.kind {
            note::LOSES_QUORUM | note::STEPS_DOWN => {
                lanes.events.push(event(Some(Phrase::new("steps-down"))));
            }
            note::WOULD_KEEP_LEADER if !is_new && is_recent => {
                lanes.events.push(event(None).refusal())
            }
            _ if !is_new => {}
            note::GRANTS_VOTE => lanes.arrows.push(vote(answer.node, answer.time)),
            note::IGNORES_CANDIDATE => lanes.events.push(ignores(&answer)),
            _ => lanes.events.push(event(Some(Phrase::new("says-no"))).refusal()),
        }
        // The message with the higher term stays, as the cause.
        if answer.kind == note::STEPS_DOWN && !is_new {
            let term = number(&answer, "term");
            let (words, tint) = (Some(Phrase::new("term").with("term", term)), Tint::Hue(term));
            lanes.arrows.push(LaneArrow::received(answer.node, answer.time, words, tint));
        }
    }
}

pub(super) fn ignores(note: &Noted) -> LaneEvent {
    let words = Phrase::new("ignores").with("candidate", note.value("candidate"));
    LaneEvent::new(note.node, note.time, Some(words), Tint::Warning).refusal()
}

pub(super) fn vote(voter: NodeId, time: Time) -> LaneArrow {
    LaneArrow::sent(voter, time, Some(Phrase::new("yes")), Tint::Good).stressed()
}

/// The times in which a server no longer heard from a leader, until it started an election.
pub(super) fn add_silences(moment: &Moment<'_>, bars: &mut Vec<Bar>, me: NodeId) {
    let starts = bars.iter().map(|bar| (bar.from, bar.node)).chain(latest(moment.past.crashes()));
    let ends: Vec<Time> = starts.filter(|(_, node)| *node == me).map(|(time, _)| time).collect();
    let mut heard = past::heard_from_leaders(moment, me).into_iter().map(|it| it.time).peekable();
    while let Some(from) = heard.next() {
        let until = ends.iter().filter(|end| **end > from).chain(heard.peek()).min().copied();
        let length = until.unwrap_or(moment.now).since(from);
        if length > past::recently(moment) {
            let words = Phrase::new("no-heartbeat").with("duration", length);
            let mut bar = Bar::new(me, from, Cell::new(words, Tint::Quiet, false));
            bar.until = until;
            bars.push(bar);
        }
    }
}

/// Since when a server hears from a leader without a break. That is why it refuses a PreVote.
fn add_hearing(moment: &Moment<'_>, bars: &mut Vec<Bar>, me: NodeId) {
    if let Some(Period { from, until, .. }) =
        past::in_contact(moment, me, past::recently(moment)).pop()
        && until >= moment.now
        && is_free(bars, me, from)
        && moment.memory(me).is_some()
    {
        bars.push(Bar::new(me, from, hollow("gets-heartbeats", Tint::Good)));
    }
}

/// Whether a lane has no bar after a time.
pub(super) fn is_free(bars: &[Bar], me: NodeId, since: Time) -> bool {
    bars.iter().all(|bar| bar.node != me || bar.until.is_some_and(|until| until <= since))
}
