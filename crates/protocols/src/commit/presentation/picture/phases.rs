//! The states of the companies with the messages that decide them, in a band for each phase.

use super::cards::{ABORT, ALL_YES};
use super::{Moment, states};
use crate::commit::config::COORDINATOR;
use crate::commit::protocol_info::{INFO, note};
use crate::shared::presentation::lane_bars::latest;
use crate::shared::presentation::past_messages::arrived;
use crate::shared::presentation::periods::band;
use crate::shared::presentation::state_bars::state_bars;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, Noted, Phrase, Tint,
};

const TAKEOVERS: [u8; 2] = [note::TAKES_OVER_TO_COMMIT, note::TAKES_OVER_TO_ABORT];

pub(super) fn lanes(moment: &Moment<'_>) -> Lanes {
    let mut lanes = states::lanes(moment);
    if moment.config.three_phases {
        lanes.messages = LaneMessages::Only(latest_round(moment));
        add_reports(&mut lanes, moment);
    } else {
        lanes.messages = LaneMessages::News;
        lanes.clients_above = 1;
    }
    for noted in latest(moment.notes(&[&TAKEOVERS[..], &[note::GIVES_UP]].concat())) {
        let (id, tint) = match noted.kind {
            note::GIVES_UP => ("gives-up", Tint::Warning),
            _ => ("takes-over", Tint::Plain),
        };
        lanes.events.push(LaneEvent::new(noted.node, noted.time, Some(Phrase::new(id)), tint));
    }
    lanes.events.sort_by_key(|event| event.time);
    add_votes(&mut lanes, moment);
    add_phases(&mut lanes, moment);
    lanes
}

/// The kinds of message that three phases show. With all replies and a takeover they would be a
/// thicket.
fn latest_round(moment: &Moment<'_>) -> &'static [&'static str] {
    let kinds = [&TAKEOVERS[..], &[note::BEGINS, note::LEARNS_ALL_YES, note::MISSES_OUTCOME]];
    let notes = moment.notes(&kinds.concat());
    let trip = notes.rsplit(|noted| noted.kind == note::BEGINS).next().unwrap_or_default();
    let has = |kinds: &[u8]| trip.iter().any(|noted| kinds.contains(&noted.kind));
    if trip.is_empty() {
        &["prepare", "vote-yes", "vote-no", "precommit", "commit", "abort"]
    } else if has(&[note::MISSES_OUTCOME]) && !has(&TAKEOVERS) {
        &["prepare", "precommit", "inquire", "report"]
    } else {
        &["prepare", "precommit", "commit", "abort"]
    }
}

/// Like votes have their words once. Those that a no has made pointless are left out.
fn add_votes(lanes: &mut Lanes, moment: &Moment<'_>) {
    let last = moment.config.participants().last();
    let turns = latest(moment.notes(&[note::BEGINS, note::HEARS_NO]));
    for vote in latest(moment.notes(&[note::VOTES_YES, note::VOTES_TOO_EARLY, note::VOTES_NO])) {
        let Noted { time, node, .. } = vote;
        let next = turns.iter().find(|turn| turn.time > time);
        let words = (Some(node) == last).then(|| Phrase::new("yes-vote"));
        let yes = LaneArrow::sent(node, time, words, Tint::Good);
        lanes.arrows.push(match vote.kind {
            note::VOTES_NO => LaneArrow::sent(node, time, Some(Phrase::new("no-vote")), ABORT),
            _ if next.is_some_and(|turn| turn.kind == note::HEARS_NO) => yes.hidden(),
            _ => yes,
        });
    }
}

/// The answers of those that know no outcome, but that all have voted yes.
fn add_reports(lanes: &mut Lanes, moment: &Moment<'_>) {
    let changes = latest(moment.notes(states::CHANGES));
    for company in moment.config.participants() {
        for asked in latest(arrived(moment.past, &INFO, company, "inquire")) {
            let state = changes.iter().rfind(|it| it.node == company && it.time <= asked.time);
            if state.is_some_and(|state| state.kind == note::LEARNS_ALL_YES) {
                let words = Some(Phrase::new("only-precommit"));
                lanes.arrows.push(LaneArrow::sent(company, asked.time, words, ALL_YES));
            }
        }
    }
}

/// The phases of the coordinator and of a company that takes over, each with its announcement.
fn add_phases(lanes: &mut Lanes, moment: &Moment<'_>) {
    let kinds = [&TAKEOVERS[..], &[note::BEGINS, note::PRE_COMMITS, note::COMMITS, note::ABORTS]];
    let (mut number, mut successor, mut phases) = (0_u32, None, Vec::new());
    for Noted { time, node, kind, .. } in latest(moment.notes(&kinds.concat())) {
        let is_outcome = matches!(kind, note::COMMITS | note::ABORTS);
        if TAKEOVERS.contains(&kind) {
            successor = Some(node);
        } else if node == COORDINATOR || successor.take_if(|it| is_outcome && *it == node).is_some()
        {
            number = if kind == note::BEGINS { 1 } else { number.max(1) + 1 };
        } else {
            continue;
        }
        let (phase, announcement, tint) = match kind {
            note::BEGINS => ("phase-prepare", None, Tint::Plain),
            note::PRE_COMMITS => ("phase-precommit", Some("says-precommit"), ALL_YES),
            note::TAKES_OVER_TO_COMMIT => ("phase-again", Some("says-precommit"), ALL_YES),
            note::COMMITS => ("phase-commit", Some("says-commit"), Tint::Good),
            note::ABORTS => ("phase-abort", Some("says-abort"), ABORT),
            _ => continue,
        };
        // Three phases leave less space for their names.
        let count: u32 = if moment.config.three_phases { 3 } else { 2 };
        let words = Phrase::new(phase).with("number", number).with("phases", count);
        phases.push((time, COORDINATOR, Some(Cell::new(words, tint, false))));
        if let Some(id) = announcement {
            let arrow = LaneArrow::sent(node, time, Some(Phrase::new(id)), tint);
            // A company that takes over presumes that the coordinator is down.
            lanes.arrows.extend([arrow.clone(), arrow.with_peer(COORDINATOR).hidden()]);
        }
    }
    for Bar { from, until, cell, .. } in state_bars(phases, moment.past) {
        lanes.bands.push(band(from, until, cell.text, cell.tint));
    }
}
