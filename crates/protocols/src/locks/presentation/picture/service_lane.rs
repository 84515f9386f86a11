//! The lane of the lock service: each lease as it sees it, and the requests for the lock.

use super::{Moment, Wording, cards, tint};
use crate::locks::config::LOCK_SERVICE;
use crate::locks::protocol_info::note;
use crate::shared::presentation::lane_bars::{end_at, latest, switch};
use crate::shared::presentation::service_lanes::band;
use alloc::vec::Vec;
use faultline_kernel::Time;
use faultline_kernel::illustration::{
    Band, Bar, Cell, LaneArrow, LaneEvent, Lanes, Noted, Phrase, Tint,
};

pub(super) fn add(lanes: &mut Lanes, moment: &Moment<'_>, notes: &[Noted], wording: Wording) {
    let (grant_id, lease_id) = match wording {
        Wording::Tokens => ("grant-with-token", "lease-of"),
        Wording::Plain => ("granted", "lent-to"),
    };
    let crashes = latest(moment.past.crashes());
    let mut bars: Vec<Bar> = Vec::new();
    for noted in notes.iter().filter(|noted| noted.node == LOCK_SERVICE) {
        let time = noted.time;
        let warning = |words| LaneEvent::new(LOCK_SERVICE, time, Some(words), Tint::Warning);
        let mut next = None;
        match noted.kind {
            note::IS_TAKEN => continue,
            note::GRANTS => {
                let token = noted.number("token").unwrap_or(0);
                let words = Some(Phrase::new(grant_id).with("token", token));
                let grant = LaneArrow::sent(LOCK_SERVICE, time, words, Tint::Hue(token));
                lanes.arrows.push(grant.stressed());
                let words = Phrase::new(lease_id).with("holder", noted.value("to"));
                next = Some(Cell::new(words, Tint::Hue(token), false));
            }
            note::WAITS_AFTER_RESTART => {
                let words = Phrase::new("timer-again").with("span", noted.value("lease"));
                next = Some(Cell::new(words, Tint::Warning, true));
            }
            note::LEASE_ENDS => {
                let lasted = bars.last().map(|lease| time.since(lease.from));
                let id = if lasted.is_some() { "expires-after" } else { "expired" };
                lanes.events.push(warning(Phrase::new(id).with("span", lasted)));
            }
            note::FORGETS_LEASE => lanes.events.push(warning(Phrase::new("forgets-lease"))),
            _ => {}
        }
        switch(&mut bars, LOCK_SERVICE, time, next);
    }
    for (time, crashed) in crashes.iter().copied() {
        let grant = notes.iter().rfind(|noted| noted.kind == note::GRANTS && noted.time <= time);
        let grant = grant.filter(|grant| grant.node_id("to") == Some(crashed));
        let lease = grant.and_then(|grant| bars.iter().find(|bar| bar.from == grant.time));
        lanes.bands.extend(lease.and_then(|lease| blocked(lease, time)));
    }
    end_at(&mut bars, &crashes);
    lanes.bars.extend(bars);
}

/// The time from the crash of a holder to the end of its lease.
fn blocked(lease: &Bar, crash: Time) -> Option<Band> {
    let words = match lease.until {
        Some(until) if until <= crash => return None,
        Some(until) => Phrase::new("blocked-for").with("span", until.since(crash)),
        None => Phrase::new("blocked"),
    };
    Some(band(crash, lease.until, words))
}

/// The requests for the lock and their refusals. A worker's first ones during a lease have words,
/// if they were made after `since`.
pub(super) fn add_requests(lanes: &mut Lanes, notes: &[Noted], since: Time) {
    let mut refused = Vec::new();
    for noted in notes {
        let (worker, id, colour) = match (noted.kind, noted.node_id("of")) {
            (note::ASKS_FOR_LOCK, _) => (noted.node, "sent-acquire", tint(noted.node, 0)),
            (note::IS_TAKEN, Some(worker)) => (worker, "sent-taken", Tint::Quiet),
            (note::GRANTS | note::WAITS_AFTER_RESTART, _) => {
                refused.clear();
                continue;
            }
            _ => continue,
        };
        let has_words = noted.time >= since && !refused.contains(&worker);
        let words = has_words.then(|| Phrase::new(id));
        let arrow = LaneArrow::sent(noted.node, noted.time, words, colour);
        lanes.arrows.push(if has_words { arrow.stressed() } else { arrow });
        if noted.kind == note::IS_TAKEN {
            refused.push(worker);
        }
    }
}

/// Lets the running lease reach to its end, if the clock of the lock service has kept pace so far.
/// After an expiry, the space belongs to what follows from that.
pub(super) fn plan_expiry(lanes: &mut Lanes, moment: &Moment<'_>, notes: &[Noted]) {
    let is_upset = |noted: &Noted| {
        [note::LEASE_ENDS, note::FORGETS_LEASE, note::WAITS_AFTER_RESTART].contains(&noted.kind)
    };
    if let Some(lease) = lanes.bars.iter_mut().rfind(|bar| bar.node == LOCK_SERVICE)
        && lease.until.is_none()
        && cards::lease_used(moment) == Some(moment.now.since(lease.from))
        && !notes.iter().any(is_upset)
    {
        lease.until = Some(lease.from + moment.config.lease);
    }
}
