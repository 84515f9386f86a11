//! How long requests wait, and the round trips that cause it.

use super::requests::{ClientRequest, may_miss};
use super::{Moment, millis};
use crate::leaderless::Config;
use crate::shared::presentation::box_lines::keep_only_status;
use crate::shared::presentation::picture_parts::{latest_bars, show};
use crate::shared::presentation::service_cards::newest;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Arrival, Bars, Content, Figure, FigurePlace, Illustration, Phrase, SideCount, Tint, Trail,
};
use faultline_kernel::{NodeId, Span, Value};

/// How many bars have space below the nodes.
const BARS_BELOW: usize = 3;
/// Between more nodes than these, links have no space for their round trips.
const FEW: usize = 7;
/// How many of the latest requests are measured.
const MEASURED_MAX: usize = 24;
/// A wait is long if it takes so many times as long as the shortest round trip.
const SLOW_FACTOR: u64 = 3;

/// The latest requests with their answers.
pub(super) fn add_requests(picture: &mut Illustration, moment: &Moment<'_>, all: &[ClientRequest]) {
    let bar = |request: &ClientRequest| {
        let (outcome, tint) = outcome(request, all);
        let name = Phrase::new(if request.is_read() { "read-outcome" } else { "write-outcome" })
            .with("key", request.key)
            .with("replicas", request.replicas)
            .with("value", request.written.map_or(request.returned, Value::Number))
            .with("outcome", Value::Word(outcome));
        let end = request.answered.or(request.failed).unwrap_or(moment.now);
        (name, millis(end.since(request.asked)), tint)
    };
    let mut bars = latest_bars("waits", "millis", all, BARS_BELOW, bar);
    bars.level = Some((millis(moment.config.timeout), Phrase::new("timeout")));
    add(picture, moment, all, bars);
}

/// The latest reads that returned an old value, which may be one with which the run began.
pub(super) fn old_reads(all: &[ClientRequest]) -> impl Iterator<Item = &ClientRequest> {
    const REQUESTS_MAX: usize = 16;
    all.iter().rev().take(REQUESTS_MAX).filter(|request| outcome(request, all).0 == "old")
}

/// What has come of a request. A read is fresh or old if a write was confirmed before it.
pub(super) fn outcome(request: &ClientRequest, all: &[ClientRequest]) -> (&'static str, Tint) {
    if request.failed.is_some() {
        return ("no-answer", Tint::Warning);
    }
    let Some(answer) = request.answer else { return ("waiting", Tint::Quiet) };
    let Value::Number(value) = request.returned else {
        return (answer, if request.done.is_some() { Tint::Good } else { Tint::Warning });
    };
    let mut writes = all.iter().filter(|write| !write.is_read() && write.key == request.key);
    let confirmed = writes.clone().rfind(|write| write.done.is_some_and(|it| it <= request.asked));
    let Some(confirmed) = confirmed else { return ("value", Tint::Good) };
    let is_recent = |write: &ClientRequest| write.answered.is_none_or(|end| confirmed.asked <= end);
    match writes.any(|write| write.written == Some(value) && is_recent(write)) {
        true => ("fresh", Tint::Good),
        false => ("old", Tint::Warning),
    }
}

/// For each number of copies, the mean time that the latest requests have waited for so many.
pub(super) fn add_copies(picture: &mut Illustration, moment: &Moment<'_>, all: &[ClientRequest]) {
    let (requests, replicas) = (newest(all, MEASURED_MAX), moment.config.replica_count() as usize);
    let replies: Vec<Vec<Arrival>> = requests.iter().map(|it| it.copies_found(moment)).collect();
    let mean_wait = |copies: usize| {
        let waits = replies.iter().filter_map(|own| own.get(copies - 1)).map(|it| round_trip(it).0);
        waits.clone().sum::<u64>().checked_div(waits.count() as u64).map(Span)
    };
    let so_far = requests.first().map_or(Span::ZERO, |oldest| moment.now.since(oldest.asked));
    // The first copy is that of the coordinator, and the second one takes a round trip.
    let is_long = |wait: Span| mean_wait(2).is_some_and(|trip| wait.0 > trip.0 * SLOW_FACTOR);
    let bar = |copies: usize| {
        let wait = mean_wait(copies).unwrap_or(so_far);
        let (id, tint) = match mean_wait(copies) {
            None => ("copies-missing", Tint::Quiet),
            Some(_) if replicas <= BARS_BELOW => promise(moment.config, copies as u64),
            Some(_) => ("copies", Tint::Good),
        };
        let tint = if is_long(wait) { Tint::Warning } else { tint };
        (Phrase::new(id).with("count", copies as u64), millis(wait), tint)
    };
    // This view is about all requests, so a card does not report on the present one.
    for card in &mut picture.cards {
        card.rows.retain(|row| !matches!(row.content, Content::Votes(_)));
    }
    let mut bars = Bars::new(Phrase::new("mean-waits"), (1..=replicas).map(bar).collect());
    bars.unit = Some("millis");
    add(picture, moment, all, bars);
}

/// What a read of so many copies is promised.
fn promise(config: &Config, copies: u64) -> (&'static str, Tint) {
    if may_miss(config, copies) || config.relaxations.sloppy {
        ("copies-may-be-old", Tint::Warning)
    } else if copies < config.replica_count().into() {
        ("copies-are-fresh", Tint::Good)
    } else {
        ("copies-need-all", Tint::Warning)
    }
}

fn add(picture: &mut Illustration, moment: &Moment<'_>, all: &[ClientRequest], bars: Bars) {
    let is_below = bars.bars.len() <= BARS_BELOW;
    let place = if is_below { FigurePlace::Below(38) } else { FigurePlace::Right(45) };
    show(picture, Figure::Bars(bars), place);
    picture.has_quiet_clients = true;
    // Each request may choose its own quorum, so no count of nodes holds for all of them.
    picture.graph.iter_mut().for_each(|graph| graph.count = SideCount::None);
    if moment.members.len() > FEW {
        keep_only_status(picture);
    }
    add_links(picture, moment, newest(all, MEASURED_MAX));
}

fn round_trip(reply: &Arrival) -> Span {
    reply.time.since(reply.asked.unwrap_or(reply.time))
}

/// Links a coordinator with the other replicas. A link has its shortest round trip, or among many
/// nodes each says whether it is late.
fn add_links(picture: &mut Illustration, moment: &Moment<'_>, requests: &[ClientRequest]) {
    let coordinators: Vec<NodeId> = requests.iter().map(|request| request.node).collect();
    let Some(hub) = moment.subject.first_of(&coordinators).or(coordinators.last().copied()) else {
        return;
    };
    let own = || requests.iter().filter(|request| request.node == hub);
    let replies: Vec<Arrival> = own().flat_map(|request| request.copies_found(moment)).collect();
    let best = replies.iter().filter(|reply| reply.from != hub).map(round_trip).min();
    let open = own().find(|it| it.answered.or(it.failed).is_none()).map(|request| request.asked);
    for replica in moment.config.replicas().filter(|replica| *replica != hub) {
        let its = || replies.iter().filter(|reply| reply.from == replica);
        let time = its().map(round_trip).min();
        let mut link = Trail::line(hub, replica);
        link.is_weak = open.is_some() && its().all(|reply| reply.asked != open);
        if moment.members.len() > FEW {
            let times = time.or(open.map(|asked| moment.now.since(asked))).zip(best);
            let card = &mut picture.cards[replica.index()];
            card.is_filled = times.is_some_and(|(time, best)| time.0 > best.0 * SLOW_FACTOR);
            let (status, tint) = match time {
                _ if card.is_filled => ("is-late", Tint::Warning),
                Some(_) if !link.is_weak => ("has-replied", Tint::Good),
                Some(_) | None => ("is-awaited", Tint::Quiet),
            };
            card.status = Some(Phrase::new(status));
            card.tint = Some(tint);
            let words = if link.is_weak { "no-reply" } else { "late-reply" };
            link.words = card.is_filled.then(|| Phrase::new(words));
        } else if moment.memory(replica).is_some() {
            link.words = time.map(|time| Phrase::new("round-trip").with("count", millis(time)));
        }
        picture.trails.get_or_insert_default().push(link);
    }
}
