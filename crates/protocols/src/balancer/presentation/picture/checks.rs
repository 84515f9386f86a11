//! The health checks on the lanes: those that a server has missed, and what the balancer concludes.

use super::{BALANCER, Moment};
use crate::balancer::protocol_info::{INFO, note};
use crate::shared::presentation::lane_marks::LaneMarks;
use crate::shared::presentation::recent_past::RecentPast;
use crate::shared::presentation::service_cards::counted;
use crate::shared::presentation::service_lanes::{band, bar, next_crash};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Arrival, Cell, LaneArrow, Lanes, Phrase, Tint};
use faultline_kernel::{NodeId, Time};

/// So many missed checks are marked. After them the balancer stops using the server.
const MISSED_MAX: usize = 3;
const CHECK: Tint = Tint::Hue(2);

pub(super) fn add(lanes: &mut Lanes, moment: &Moment<'_>, server: NodeId) {
    let Some(every) = moment.config.check else { return };
    let mut answers = moment.past.arrivals(BALANCER);
    answers.retain(|answer| INFO.messages[usize::from(answer.kind)].id == "alive");
    let own: Vec<&Arrival> = answers.iter().filter(|answer| answer.from == server).collect();
    // A round of checks is known from its first answer. A server that runs may answer a bit later.
    let mut rounds: Vec<&Arrival> = answers.iter().collect();
    rounds.sort_by_key(|answer| answer.asked);
    rounds.dedup_by_key(|answer| answer.asked);
    let is_missed = |round: &Arrival| {
        let is_due =
            moment.memory(server).is_none() || 2 * moment.now.since(round.time).0 > every.0;
        is_due && own.iter().all(|answer| answer.asked != round.asked)
    };
    let mut streaks = rounds.chunk_by(|one, next| is_missed(one) == is_missed(next));
    let Some(missed) = streaks.rfind(|streak| is_missed(streak[0])) else {
        let check = moment.arrived(server, &["check"]).pop();
        if let Some(check) = check.filter(|_| moment.past.crashes().is_empty()) {
            lanes.add_dot(server, check.time, Phrase::new("is-checked"), CHECK);
        }
        return;
    };
    let missed = &missed[..missed.len().min(MISSED_MAX)];
    let last = missed[missed.len() - 1];
    let is_recent = moment.now.since(last.time).0 < MISSED_MAX as u64 * every.0;
    for (number, round) in (1..).zip(missed) {
        // Where no request is followed, the checks have the space for arrows.
        if let Some(sent) = round.asked.filter(|_| moment.config.sabotage.never_return) {
            let words = (number == missed.len()).then(|| Phrase::new("check"));
            let check = LaneArrow::sent(BALANCER, sent, words, CHECK);
            lanes.arrows.push(check.with_peer(server).stressed());
            continue;
        }
        let id = if is_recent { "nth-check" } else { "checks-missed" };
        let words = (is_recent || number == missed.len()).then(|| counted(id, number));
        lanes.add_dot(server, round.time, words, CHECK).is_refusal = true;
    }
    if let Some(back) = own.iter().find(|answer| answer.asked > last.asked) {
        let answer = LaneArrow::received(BALANCER, back.time, Some(Phrase::new("is-alive")), CHECK);
        lanes.arrows.push(answer.with_peer(server).stressed());
    }
}

/// The times in which the balancer takes a server to be down, whether it uses it or not.
pub(super) fn add_silences(lanes: &mut Lanes, moment: &Moment<'_>) {
    let (returns, crashes) = (moment.notes(&[note::USES_AGAIN]), moment.past.crashes());
    for note in moment.latest_notes(&[note::STOPS_USING, note::IGNORES_SILENCE]) {
        let Some(server) = note.node_id("server") else { continue };
        let own = returns.iter().filter(|back| back.node_id("server") == Some(server));
        let back = own.map(|back| back.time).find(|time: &Time| *time > note.time);
        // A balancer that has crashed uses all servers again.
        let until = back.into_iter().chain(next_crash(&crashes, BALANCER, note.time)).min();
        let id = if note.kind == note::STOPS_USING { "is-left-out" } else { "is-known-silent" };
        if moment.config.sabotage.never_return {
            let cell = Cell::new(Phrase::new("is-given-up"), Tint::Warning, false);
            lanes.bars.push(bar(server, note.time, until, cell));
        } else {
            lanes.bands.push(band(note.time, until, Phrase::new(id).with("server", server)));
        }
    }
}
