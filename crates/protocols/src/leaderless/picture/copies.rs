//! How long requests wait for their first copy, their second one, and so on: the price of each
//! size of quorum, and the round trips that cause it.

use super::Moment;
use super::quorums::is_read;
use crate::leaderless::protocol_info::INFO;
use crate::shared::kv::kv_picture;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Arrival, Bars, Illustration, PastRequest, Phrase, Tint, Trace,
};
use faultline_kernel::{Span, Value};

/// Requests with a longer time between them do not belong together.
const PAUSE: Span = Span::millis(200);
/// Of how many of the latest requests the mean is taken.
const REQUESTS_MAX: usize = 24;
/// A replica is slow if its best round trip takes so many times as long as the best of all.
const SLOW_FACTOR: u64 = 3;

fn is_copy_for(request: &PastRequest, reply: &Arrival) -> bool {
    reply.asked == Some(request.asked) && INFO.messages[usize::from(reply.kind)].id == "found"
}

fn round_trip(micros: u64) -> Phrase {
    Phrase::new("round-trip").with("count", (micros + 500) / 1_000)
}

/// Links the first replica with all others, and writes the shortest of their latest
/// round trips there. A disc says by its colour that it is slow, or that a read still waits for it.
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
    let hub = moment.members[0].id;
    let waited = requests.iter().rev().take(REQUESTS_MAX).rfind(|it| it.answer.is_none());
    let is_late = waited.is_some_and(|it| moment.now.since(it.asked).0 > limit);
    let mut spokes = Vec::new();
    for (place, (member, card)) in moment.members.iter().zip(&mut picture.cards).enumerate() {
        let trip = Some(trips[place]).filter(|it| *it < u64::MAX);
        let is_slow = trip.map_or(awaited[place] && is_late, |trip| trip > limit);
        let is_up = moment.storages[place].node.is_some();
        let mut spoke = Trace::line(hub, member.id);
        spoke.is_weak = awaited[place] && (picture.discs || moment.focus == "waits");
        if picture.discs {
            let (status, tint) = match (is_slow, awaited[place]) {
                (true, _) => (Some("is-slow"), Tint::Warning),
                (false, true) => (Some("is-awaited"), Tint::Quiet),
                (false, false) => (trip.map(|_| "has-replied"), Tint::Good),
            };
            card.status = status.filter(|_| member.id != hub).map(Phrase::new);
            card.tint = Some(if card.status.is_some() { tint } else { Tint::Plain });
            card.is_filled = is_slow;
            spoke.words = is_slow
                .then(|| Phrase::new(if trip.is_some() { "late-reply" } else { "no-reply" }));
        } else {
            // Without words, a link gives way to a wall.
            spoke.words = trip.filter(|_| moment.focus != "choices" && is_up).map(round_trip);
            card.rows.retain(|_| moment.focus != "waits");
        }
        spokes.extend((member.id != hub).then_some(spoke));
    }
    picture.traces = Some(spokes);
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

/// For each number of copies, how many microseconds the latest requests have waited for so many.
fn mean_waits(moment: &Moment<'_>, requests: &[PastRequest]) -> Vec<Option<u64>> {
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
    sums.into_iter().map(|(sum, number): (u64, u64)| sum.checked_div(number)).collect()
}

pub(super) fn waits(moment: &Moment<'_>, requests: &[PastRequest]) -> Bars {
    let means = mean_waits(moment, requests);
    let oldest = requests.get(requests.len().saturating_sub(REQUESTS_MAX));
    let so_far = oldest.map_or(0, |request| moment.now.since(request.asked).0);
    let limit = means.get(1).copied().flatten().map_or(u64::MAX, |it| it * SLOW_FACTOR);
    let bar = |(count, mean): (u32, &Option<u64>)| {
        let (id, micros) = mean.map_or(("copies-missing", so_far), |mean| ("copies", mean));
        let usual = if mean.is_some() { Tint::Good } else { Tint::Quiet };
        let tint = if micros > limit { Tint::Warning } else { usual };
        // Beside many nodes, the bars have no space for more words.
        let (id, tint) =
            if mean.is_some() && means.len() == 3 { promise(moment, count) } else { (id, tint) };
        (Phrase::new(id).with("count", count), (micros + 500) / 1_000, tint)
    };
    let title = Phrase::new(if means.len() == 3 { "mean-waits" } else { "copy-waits" });
    let title = title.with("count", moment.config.read_quorum.enough);
    let mut bars = Bars::new(title, (1..).zip(&means).map(bar).collect());
    bars.unit = Some("millis");
    if means.len() > 3 {
        bars.axis_min = moment.config.timeout.0 / 1_000;
    }
    bars
}

/// The waits of the requests since the last pause. A read says whether it got the newest value.
pub(super) fn choices(moment: &Moment<'_>, requests: &[PastRequest]) -> Bars {
    let pause = requests.windows(2).rposition(|it| it[1].asked.since(it[0].asked) > PAUSE);
    let latest = &requests[pause.map_or(0, |it| it + 1)..];
    let mut bars = kv_picture::waits(moment, latest);
    let shown = &latest[latest.len().saturating_sub(bars.bars.len())..];
    for ((name, _, tint), request) in bars.bars.iter_mut().zip(shown) {
        let Some((_, _, value @ Value::Number(_))) = request.answer.filter(|_| is_read(request))
        else {
            *tint = if *tint == Tint::Good { Tint::Quiet } else { *tint };
            continue;
        };
        let writes = || requests.iter().filter(|it| !is_read(it) && it.args[0] == request.args[0]);
        let is_done = |it: &&PastRequest| {
            it.answer.is_some_and(|(time, kind, _)| {
                time <= request.asked && INFO.answers[usize::from(kind)].done
            })
        };
        // Only a value that no write has brought since the last confirmed one began is old.
        let is_old = writes().rfind(is_done).is_some_and(|last| {
            writes().all(|it| it.args[1] != value || it.answer.is_some_and(|it| it.0 < last.asked))
        });
        *name = Phrase::new(if is_old { "is-old" } else { "is-fresh" })
            .with_phrase("read", name.clone());
        *tint = if is_old { Tint::Warning } else { Tint::Good };
    }
    (bars.title, bars.axis_min) = (Phrase::new("client-waits"), moment.config.timeout.0 / 1_000);
    bars
}
