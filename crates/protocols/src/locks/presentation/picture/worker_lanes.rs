//! The lanes of the workers: when they wait, and when they hold the lock or work without one.

use super::{Moment, Wording, cards, tint};
use crate::locks::config::STORE;
use crate::locks::protocol_info::{INFO, note};
use crate::shared::presentation::lane_bars::{end_at, latest, overlaps, switch};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Bar, Cell, LaneArrow, LaneEvent, Lanes, Noted, Phrase, Tint};
use faultline_kernel::{NodeId, Time};

/// Fills lanes that are still empty.
pub(super) fn add(lanes: &mut Lanes, moment: &Moment<'_>, notes: &[Noted], wording: Wording) {
    let has_lock = !moment.config.compare_and_set;
    for (place, noted) in notes.iter().enumerate() {
        let Noted { node, time, .. } = *noted;
        let Lanes { bars, events, arrows, .. } = &mut *lanes;
        let current = bars.iter().rfind(|bar| bar.node == node && bar.until.is_none());
        let event = |id, tint| LaneEvent::new(node, time, Some(Phrase::new(id)), tint);
        match noted.kind {
            note::ASKS_FOR_LOCK if current.is_none_or(|bar| bar.cell.filled) => {
                switch(bars, node, time, Some(Cell::new(Phrase::new("waits"), Tint::Quiet, false)));
            }
            note::HAS_LOCK => {
                let token = noted.number("token").unwrap_or(0);
                let id = if wording == Wording::Tokens { "holds-token" } else { "holds-lock" };
                let words = Phrase::new(id).with("token", token);
                switch(bars, node, time, Some(Cell::new(words, tint(node, token), true)));
            }
            note::WORKS => {
                let colour = current.map_or(tint(node, 0), |bar| bar.cell.tint);
                let words = |id| Phrase::new(id).with("value", noted.value("value"));
                arrows.push(LaneArrow::received(node, time, Some(words("has-read")), colour));
                if !has_lock {
                    switch(bars, node, time, Some(Cell::new(words("works"), colour, true)));
                }
            }
            note::FINDS_LEASE_VALID if !is_written_next(node, &notes[place..]) => {
                events.push(event("lease-valid", Tint::Plain));
            }
            note::LEASE_IS_OVER => {
                events.push(event("expired", Tint::Warning));
                switch(bars, node, time, None);
            }
            note::BEGINS_AGAIN => switch(bars, node, time, None),
            _ => {}
        }
    }
    end_at(&mut lanes.bars, &ends(moment, notes));
    lanes.bands = overlaps(&lanes.bars, if has_lock { "two-holders" } else { "both-work" });
    for retry in notes.iter().filter(|noted| noted.kind == note::BEGINS_AGAIN && !has_lock) {
        let is_wasted = |bar: &&mut Bar| bar.node == retry.node && bar.until == Some(retry.time);
        for work in lanes.bars.iter_mut().filter(is_wasted) {
            work.cell = Cell::new(Phrase::new("wasted-work"), Tint::Warning, false);
        }
    }
}

/// Whether the next thing that the store does is to take this worker's write, within its lease.
/// Then the worker's check of the lease has made no difference.
fn is_written_next(worker: NodeId, later: &[Noted]) -> bool {
    let next = later.iter().find(|noted| noted.node == STORE || noted.kind == note::LEASE_ENDS);
    next.is_some_and(|noted| noted.kind == note::STORES && noted.node_id("of") == Some(worker))
}

/// A worker's bar ends without a note when it crashes, or is done.
fn ends(moment: &Moment<'_>, notes: &[Noted]) -> Vec<(Time, NodeId)> {
    let mut ends = latest(moment.past.crashes());
    for request in latest(moment.past.requests()) {
        if let Some((time, kind, _)) = request.answer
            && INFO.answers[usize::from(kind)].id == "added"
        {
            ends.push((time, request.node));
        }
    }
    for write in notes.iter().filter(|noted| noted.kind == note::STORES) {
        let Some(worker) = write.node_id("of") else { continue };
        // A client that has given up hears no answer.
        let is_unanswered = cards::task(moment, worker).is_none()
            && !ends.iter().any(|(time, node)| *node == worker && *time >= write.time);
        // Without a lock there is nothing left to hold once the store has taken the write.
        if is_unanswered || moment.config.compare_and_set {
            ends.push((write.time, worker));
        }
    }
    ends
}

/// From the end of its lease on, a worker only believes that it holds the lock.
pub(super) fn mark_overdue(lanes: &mut Lanes, notes: &[Noted]) {
    for expiry in notes.iter().filter(|noted| noted.kind == note::LEASE_ENDS) {
        let is_held = |bar: &&mut Bar| {
            Some(bar.node) == expiry.node_id("holder")
                && bar.from < expiry.time
                && bar.until.is_none_or(|until| until > expiry.time)
        };
        if let Some(held) = lanes.bars.iter_mut().find(is_held) {
            let unaware = Cell::new(Phrase::new("unaware"), Tint::Warning, false);
            let mut rest = Bar::new(held.node, expiry.time, unaware);
            rest.until = held.until.replace(expiry.time);
            lanes.bars.push(rest);
        }
    }
}
