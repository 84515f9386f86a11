//! Periods on the lanes of a picture: those that last while they are renewed, such as leases, and
//! the gaps between periods.

use alloc::vec::Vec;
use core::iter::successors;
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
        if latest.iter().any(|other| other.from == reply.from && other.asked > reply.asked) {
            continue;
        }
        latest.retain(|earlier| earlier.from != reply.from);
        latest.push(*reply);
        let is_granted = |asked: &Time| {
            let grants = latest.iter().filter(|grant| grant.asked >= Some(*asked));
            is_quorum(&Vec::from_iter(grants.map(|grant| grant.from)))
        };
        // A reply also counts for the earlier requests that still lack a quorum.
        let last_renewed = leases.last().map(|last| last.renewed);
        let earlier = |asked: &Time| {
            let requests = latest.iter().filter_map(|grant| grant.asked);
            requests.filter(|other| other < asked && Some(*other) > last_renewed).max()
        };
        let own = reply.asked.filter(|asked| Some(*asked) >= last_renewed);
        if let Some(renewed) = successors(own, earlier).find(is_granted) {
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

#[cfg(test)]
mod tests {
    use super::*;

    /// When each lease begins and from when it counts, if two replies are a quorum. A reply is its
    /// sender, the time of its request and that of its arrival.
    fn renewals(replies: &[(u32, u64, u64)]) -> Vec<(u64, u64)> {
        let arrival =
            |&(from, asked, time)| Arrival::new(Time(time), NodeId(from), 0, Some(Time(asked)));
        let replies = Vec::from_iter(replies.iter().map(arrival));
        let leases = leases(&replies, Span(100), &|granters| granters.len() >= 2);
        leases.iter().map(|lease| (lease.from.0, lease.renewed.0)).collect()
    }

    #[test]
    fn a_reply_to_a_later_request_also_counts_for_an_earlier_one() {
        assert_eq!(renewals(&[(1, 10, 15), (2, 20, 25)]), [(25, 10)]);
    }

    #[test]
    fn a_late_reply_does_not_take_back_a_newer_one() {
        assert_eq!(renewals(&[(1, 20, 25), (1, 10, 26), (2, 20, 27)]), [(27, 20)]);
    }
}
