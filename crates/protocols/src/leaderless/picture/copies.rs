//! How long requests wait for their first copy, their second one, and so on: the price of each
//! size of quorum, and the round trips that cause it.

use super::Moment;
use crate::leaderless::protocol_info::INFO;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Arrival, Bars, Content, Illustration, PastRequest, Phrase, Row, Tint,
};

/// Of how many of the latest requests the mean is taken.
const REQUESTS_MAX: usize = 24;
/// A replica is slow if its best round trip takes so many times as long as the best of all.
const SLOW_FACTOR: u64 = 3;

fn is_copy_for(request: &PastRequest, reply: &Arrival) -> bool {
    reply.asked == Some(request.asked) && INFO.messages[usize::from(reply.kind)].id == "found"
}

/// Writes on each card the shortest of its latest round trips to another replica. A disc has only
/// its colour to say that it is slow, or that a read still waits for it.
pub(super) fn mark_round_trips(
    moment: &Moment<'_>,
    requests: &[PastRequest],
    picture: &mut Illustration,
) {
    let arrivals: Vec<_> = moment.members.iter().map(|it| moment.past.arrivals(it.id)).collect();
    let (mut trips, mut awaited) = (vec![u64::MAX; arrivals.len()], vec![false; arrivals.len()]);
    for request in &requests[requests.len().saturating_sub(REQUESTS_MAX)..] {
        let is_open = request.answer.is_none();
        let mut missing: Vec<_> =
            moment.members.iter().map(|it| is_open && it.id != request.node).collect();
        let replies = arrivals.get(request.node.index()).into_iter().flatten();
        for reply in replies.filter(|it| is_copy_for(request, it) && it.from != request.node) {
            for end in [reply.from.index(), request.node.index()] {
                trips[end] = trips[end].min(reply.time.since(request.asked).0);
                missing[end] = false;
            }
        }
        // Those of the oldest request that is still open.
        if !awaited.contains(&true) {
            awaited = missing;
        }
    }
    let limit = trips.iter().min().map_or(0, |best| best.saturating_mul(SLOW_FACTOR));
    for ((card, trip), is_awaited) in picture.cards.iter_mut().zip(trips).zip(awaited) {
        let (trip, is_slow) = (Some(trip).filter(|it| *it < u64::MAX), trip > limit);
        let tint = if is_slow { Tint::Warning } else { Tint::Plain };
        let words = |trip: u64| Phrase::new("millis").with("count", (trip + 500) / 1_000);
        let content = trip.map_or(Content::Nothing, |trip| Content::Words(words(trip), tint));
        card.rows.push(Row::new(Phrase::new("round-trip"), content));
        if picture.discs {
            let status = if is_awaited { "is-awaited" } else { "is-slow" };
            card.is_filled = is_awaited || (is_slow && trip.is_some());
            card.status = card.is_filled.then(|| Phrase::new(status));
            card.tint = Some(if card.is_filled { Tint::Warning } else { Tint::Plain });
        }
    }
}

/// What a read of so many copies is promised.
fn promise(moment: &Moment<'_>, count: u32) -> (&'static str, Tint) {
    let (config, all) = (moment.config, moment.config.replica_count());
    match count {
        _ if count + config.write_quorum.enough <= all || config.relaxations.sloppy => {
            ("copies-may-be-old", Tint::Warning)
        }
        _ if count < all => ("copies-are-fresh", Tint::Good),
        _ => ("copies-need-all", Tint::Warning),
    }
}

pub(super) fn waits(moment: &Moment<'_>, requests: &[PastRequest]) -> Bars {
    let requests = &requests[requests.len().saturating_sub(REQUESTS_MAX)..];
    let arrivals: Vec<_> = moment.members.iter().map(|it| moment.past.arrivals(it.id)).collect();
    // For each rank, the sum of the waits and their number.
    let mut sums = vec![(0, 0); moment.config.replica_count() as usize];
    for request in requests {
        let is_reply = |reply: &&Arrival| is_copy_for(request, reply);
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
    let all = moment.config.replica_count();
    let bar = |(count, (sum, number)): (u32, (u64, u64))| {
        let (id, micros, tint) = match sum.checked_div(number) {
            // Beside many nodes, the bars have no space for more words.
            Some(mean) if all == 3 => (promise(moment, count).0, mean, promise(moment, count).1),
            Some(mean) => ("copies", mean, Tint::Hue(1)),
            None => ("copies-missing", so_far, Tint::Quiet),
        };
        (Phrase::new(id).with("count", count), (micros + 500) / 1_000, tint)
    };
    let mut bars = Bars::new(Phrase::new("copy-waits"), (1..).zip(sums).map(bar).collect());
    bars.unit = Some("millis");
    bars
}
