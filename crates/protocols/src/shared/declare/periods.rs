//! Periods on the lanes of a picture: those that last while they are renewed, such as leases, and
//! the gaps between periods.

use alloc::vec::Vec;
use faultline_kernel::illustration::{Arrival, Band, Phrase, Tint};
use faultline_kernel::{NodeId, Span, Time};

/// A time for which something holds.
#[derive(Clone, Copy)]
pub(crate) struct Period {
    pub(crate) from: Time,
    /// The time from which its length is counted.
    pub(crate) renewed: Time,
    pub(crate) until: Time,
}

/// Joins each period to the one before it, unless that had ended when it began.
pub(crate) fn unbroken(periods: impl Iterator<Item = Period>) -> Vec<Period> {
    let mut all: Vec<Period> = Vec::new();
    for period in periods {
        let earlier = all.pop_if(|last| period.from <= last.until);
        all.push(Period { from: earlier.unwrap_or(period).from, ..period });
    }
    all
}

/// A lease for each reply to a request that a quorum has then answered. It counts from the request,
/// because that is the earliest time at which the others can have granted it.
pub(crate) fn leases(
    replies: &[Arrival],
    length: Span,
    is_quorum: &dyn Fn(&[NodeId]) -> bool,
) -> Vec<Period> {
    let mut latest: Vec<Arrival> = Vec::new();
    let mut leases: Vec<Period> = Vec::new();
    for reply in replies {
        latest.retain(|earlier| earlier.from != reply.from);
        latest.push(*reply);
        let is_granted = |asked: &Time| {
            let grants = latest.iter().filter(|grant| grant.asked >= Some(*asked));
            is_quorum(&Vec::from_iter(grants.map(|grant| grant.from)))
        };
        let is_current = |asked: &Time| leases.last().is_none_or(|last| last.renewed <= *asked);
        if let Some(renewed) = reply.asked.filter(is_current).filter(is_granted) {
            leases.push(Period { from: reply.time, renewed, until: renewed + length });
        }
    }
    leases
}

/// A band with its `$duration` for each time between and after these beginnings and ends, if it is
/// longer than `least`.
pub(crate) fn gaps(
    periods: impl Iterator<Item = (Time, Time)>,
    now: Time,
    least: Span,
    id: &'static str,
    tint: Tint,
) -> Vec<Band> {
    let mut bands = Vec::new();
    let mut last_end: Option<Time> = None;
    for (from, until) in periods.chain([(now, now)]) {
        if let Some(begin) = last_end.filter(|end| *end + least < from) {
            let words = Phrase::new(id).with("duration", from.since(begin));
            bands.push(band(begin, Some(from), words, tint));
        }
        last_end = last_end.max(Some(until));
    }
    bands
}

pub(crate) fn band(from: Time, until: Option<Time>, words: Phrase, tint: Tint) -> Band {
    let mut band = Band::new(from, words, tint);
    band.until = until;
    band
}

/// The nearest whole number of milliseconds.
pub(crate) fn rounded(span: Span) -> Span {
    Span::millis((span.0 + 500) / 1_000)
}
