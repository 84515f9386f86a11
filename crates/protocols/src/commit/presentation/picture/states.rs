//! For how long each company holds its place, and when it books it.

use super::Moment;
use super::cards::{ABORT, ALL_YES};
use crate::commit::config::COORDINATOR;
use crate::commit::protocol_info::note;
use crate::shared::presentation::lane_bars::{latest, latest_states};
use crate::shared::presentation::periods::rounded;
use crate::shared::presentation::state_bars::state_bars;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, Noted, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span};

/// Of how many companies the bookings are listed.
const LISTED_MAX: usize = 4;
/// How long before the decision the bookings begin.
const LEAD: Span = Span::millis(8);

/// The notes with which the place of a company enters a state.
pub(super) const CHANGES: &[u8] = &[
    note::VOTES_YES,
    note::VOTES_TOO_EARLY,
    note::RECOVERS,
    note::LEARNS_ALL_YES,
    note::IS_BLOCKED,
    note::LACKS_MAJORITY,
    note::VOTES_NO,
    note::COMMITS,
    note::ABORTS,
    note::INFERS_ABORT,
];

/// A bar for each state of a company, and a dot for each decision of the coordinator.
pub(super) fn lanes(moment: &Moment<'_>) -> Lanes {
    let mut lanes =
        Lanes::new([COORDINATOR].into_iter().chain(moment.config.participants()).collect());
    lanes.messages = LaneMessages::None;
    let mut changes = Vec::new();
    // The companies whose bars show an outcome, which ends when the next trip begins.
    let mut finished: Vec<NodeId> = Vec::new();
    let notes = moment.notes(&[CHANGES, &[note::BEGINS]].concat());
    for Noted { time, node, kind, .. } in latest_states(notes) {
        let decision = |id, tint| LaneEvent::new(node, time, Some(Phrase::new(id)), tint);
        match kind {
            _ if node != COORDINATOR => {
                finished.retain(|company| *company != node);
                finished.extend(
                    [note::COMMITS, note::ABORTS, note::VOTES_NO].contains(&kind).then_some(node),
                );
                changes.push((time, node, Some(state(kind))));
            }
            note::BEGINS => changes.extend(finished.drain(..).map(|company| (time, company, None))),
            note::COMMITS => lanes.events.push(decision("decides-commit", Tint::Good)),
            note::ABORTS => lanes.events.push(decision("decides-abort", ABORT)),
            _ => {}
        }
    }
    lanes.bars = state_bars(changes, moment.past);
    lanes
}

fn state(change: u8) -> Cell {
    let cell = |id, tint, is_filled| Cell::new(Phrase::new(id), tint, is_filled);
    match change {
        note::LEARNS_ALL_YES => cell("all-yes", ALL_YES, false),
        note::IS_BLOCKED | note::LACKS_MAJORITY => cell("blocked", Tint::Warning, true),
        note::VOTES_NO => cell("votes-no", ABORT, true),
        note::COMMITS => cell("booked", Tint::Good, true),
        note::ABORTS | note::INFERS_ABORT => cell("aborted", ABORT, true),
        _ => cell("held", Tint::Plain, false),
    }
}

/// The states since the last vote or commit, and the time in which only some companies have booked.
pub(super) fn bookings(moment: &Moment<'_>) -> Lanes {
    let mut lanes = lanes(moment);
    lanes.messages = LaneMessages::Only(&["commit"]);
    lanes.is_to_scale = true;
    lanes.since = moment.notes(&[note::VOTES_YES]).last().map(|vote| vote.time);
    let (decisions, bookings): (Vec<Noted>, Vec<Noted>) =
        latest(moment.notes(&[note::COMMITS])).iter().partition(|noted| noted.node == COORDINATOR);
    lanes.since = lanes.since.max(decisions.last().map(|decision| decision.time - LEAD));
    for decision in decisions {
        let words = Some(Phrase::new("says-commit"));
        lanes.arrows.push(LaneArrow::sent(decision.node, decision.time, words, Tint::Good));
    }
    let mut trips =
        bookings.chunk_by(|one, next| one.value("transaction") == next.value("transaction"));
    if let Some(trip @ [first, ..]) = trips.next_back() {
        let mut band = Band::new(first.time, Phrase::new("partly-booked"), ABORT);
        if let Some(last) = trip.get(moment.config.participants as usize - 1) {
            let time = rounded(last.time.since(first.time));
            band.words = Phrase::new("partly-booked-for").with("time", time);
            band.until = Some(last.time);
        }
        lanes.bands.push(band);
    }
    lanes
}

/// What a look at the disks of the companies would find.
pub(super) fn found(moment: &Moment<'_>) -> Phrase {
    let companies: Vec<NodeId> = moment.config.participants().collect();
    let counts = moment.subject.choose(&companies, LISTED_MAX).into_iter().map(|company| {
        let booked = moment.storages[company.index()].disk.booked;
        if moment.past.is_named(company) {
            return Phrase::new("found-at").with("count", booked).with("node", company);
        }
        Phrase::new("found").with("count", booked).with("number", company.0)
    });
    Phrase::new("reader-finds").with_phrase("counts", Phrase::list(counts))
}
