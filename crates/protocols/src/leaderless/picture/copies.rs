//! How long requests wait for their first copy, their second one, and so on: the price of each
//! size of quorum.

use super::Moment;
use crate::leaderless::protocol_info::INFO;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Arrival, Bars, PastRequest, Phrase, Tint};

/// Of how many of the latest requests the mean is taken.
const REQUESTS_MAX: usize = 24;

pub(super) fn waits(moment: &Moment<'_>, requests: &[PastRequest]) -> Bars {
    let requests = &requests[requests.len().saturating_sub(REQUESTS_MAX)..];
    let arrivals: Vec<_> = moment.members.iter().map(|it| moment.past.arrivals(it.id)).collect();
    // For each rank, the sum of the waits and their number.
    let mut sums = vec![(0, 0); moment.config.replica_count() as usize];
    for request in requests {
        let is_reply = |reply: &&Arrival| {
            reply.asked == Some(request.asked)
                && INFO.messages[usize::from(reply.kind)].id == "found"
        };
        let mut senders = Vec::new();
        for reply in arrivals.get(request.node.index()).into_iter().flatten().filter(is_reply) {
            if let Some(sum) =
                sums.get_mut(senders.len()).filter(|_| !senders.contains(&reply.from))
            {
                *sum = (sum.0 + reply.time.since(request.asked).0, sum.1 + 1);
                senders.push(reply.from);
            }
        }
    }
    let so_far = requests.first().map_or(0, |request| moment.now.since(request.asked).0);
    let bar = |(count, (sum, number)): (u32, (u64, u64))| {
        let (id, micros, tint) = match sum.checked_div(number) {
            Some(mean) => ("copies", mean, Tint::Hue(1)),
            None => ("copies-missing", so_far, Tint::Quiet),
        };
        (Phrase::new(id).with("count", count), (micros + 500) / 1_000, tint)
    };
    let mut bars = Bars::new(Phrase::new("copy-waits"), (1..).zip(sums).map(bar).collect());
    bars.unit = Some("millis");
    bars
}
