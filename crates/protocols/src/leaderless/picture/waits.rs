//! How long requests wait, and the round trips that cause it.

use super::requests::{ClientRequest, may_miss};
use super::{Moment, mark_out_of_date, millis};
use crate::leaderless::Config;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bars, Figure, FigurePlace, Illustration, Phrase, Tint, Trace,
};
use faultline_kernel::{NodeId, Span, Value};

/// How many bars have space below the nodes.
const BARS_BELOW: usize = 3;
/// How many of the latest requests are measured.
const MEASURED_MAX: usize = 24;
/// A wait is long if it takes so many times as long as the shortest round trip.
const SLOW_FACTOR: u64 = 3;

/// The latest requests with their answers.
pub(super) fn show_requests(
    moment: &Moment<'_>,
    all: &[ClientRequest],
    picture: &mut Illustration,
) {
    let bar = |request: &ClientRequest| {
        let (outcome, tint) = outcome(request, all);
        let name = Phrase::new(if request.is_read() { "read-outcome" } else { "write-outcome" })
            .with("key", request.key)
            .with("replicas", request.replicas)
            .with("value", request.written.map_or(request.returned, Value::Number))
            .with("outcome", Value::Word(outcome));
        (name, millis(request.answered.unwrap_or(moment.now).since(request.asked)), tint)
    };
    let latest = &all[all.len().saturating_sub(BARS_BELOW)..];
    let mut bars = Bars::new(Phrase::new("waits"), latest.iter().map(bar).collect());
    bars.bars.resize(BARS_BELOW, (Phrase::default(), 0, Tint::Quiet));
    bars.level = Some((millis(moment.config.timeout), Phrase::new("timeout")));
    show(moment, all, bars, picture);
}

/// What has come of a request. A read is fresh or old if a write was confirmed before it.
fn outcome(request: &ClientRequest, all: &[ClientRequest]) -> (&'static str, Tint) {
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
pub(super) fn show_copies(moment: &Moment<'_>, all: &[ClientRequest], picture: &mut Illustration) {
    let requests = &all[all.len().saturating_sub(MEASURED_MAX)..];
    let trips: Vec<Vec<RoundTrip>> = requests.iter().map(|it| round_trips(moment, it)).collect();
    let replicas = moment.config.replica_count() as usize;
    let mean_wait = |copies: usize| {
        let waits = trips.iter().filter_map(|trips| trips.get(copies - 1)).map(|trip| trip.time.0);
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
    picture.cards.iter_mut().take(replicas).for_each(|card| card.status = None);
    let bars = Bars::new(Phrase::new("mean-waits"), (1..=replicas).map(bar).collect());
    show(moment, all, bars, picture);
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

fn show(moment: &Moment<'_>, all: &[ClientRequest], mut bars: Bars, picture: &mut Illustration) {
    bars.unit = Some("millis");
    let is_below = bars.bars.len() <= BARS_BELOW;
    picture.figure_place = if is_below { FigurePlace::Below(38) } else { FigurePlace::Right(45) };
    picture.figure = Some(Figure::Bars(bars));
    picture.has_quiet_clients = true;
    mark_out_of_date(moment, all, &mut picture.cards);
    add_links(moment, &all[all.len().saturating_sub(MEASURED_MAX)..], picture);
}

/// How long the copy of a replica took to reach the coordinator.
struct RoundTrip {
    replica: NodeId,
    time: Span,
}

/// Those of a request, the shortest first.
fn round_trips(moment: &Moment<'_>, request: &ClientRequest) -> Vec<RoundTrip> {
    let mut trips: Vec<RoundTrip> = Vec::new();
    for reply in request.copies_found(moment) {
        if trips.iter().all(|trip| trip.replica != reply.from) {
            trips.push(RoundTrip { replica: reply.from, time: reply.time.since(request.asked) });
        }
    }
    trips
}

/// Links a coordinator with the other replicas. Between cards a link has its shortest round trip.
/// Between discs there is no space for that, so they say by their colours who is late.
fn add_links(moment: &Moment<'_>, requests: &[ClientRequest], picture: &mut Illustration) {
    let coordinators: Vec<NodeId> = requests.iter().map(|request| request.node).collect();
    let Some(&hub) = moment.subject.first_of(&coordinators).as_ref().or(coordinators.last()) else {
        return;
    };
    let own = || requests.iter().filter(|request| request.node == hub);
    let mut trips: Vec<RoundTrip> = own().flat_map(|it| round_trips(moment, it)).collect();
    trips.retain(|trip| trip.replica != hub);
    let best = trips.iter().map(|trip| trip.time).min();
    let open = own().find(|request| request.answered.is_none());
    let replies = open.map(|open| round_trips(moment, open));
    let waited = open.map(|open| moment.now.since(open.asked));
    for replica in moment.config.replicas().filter(|replica| *replica != hub) {
        let is_its = |trip: &&RoundTrip| trip.replica == replica;
        let time = trips.iter().filter(is_its).map(|trip| trip.time).min();
        let mut link = Trace::line(hub, replica);
        link.is_weak = replies.as_ref().is_some_and(|all| !all.iter().any(|trip| is_its(&trip)));
        if picture.discs {
            let times = time.or(waited).zip(best);
            let is_late = times.is_some_and(|(time, best)| time.0 > best.0 * SLOW_FACTOR);
            let (status, tint) = match time {
                _ if is_late => ("is-late", Tint::Warning),
                Some(_) if !link.is_weak => ("has-replied", Tint::Good),
                Some(_) | None => ("is-awaited", Tint::Quiet),
            };
            let card = &mut picture.cards[replica.index()];
            super::mark(card, status, tint);
            card.is_filled = is_late;
            let words = if link.is_weak { "no-reply" } else { "late-reply" };
            link.words = is_late.then(|| Phrase::new(words));
        } else if moment.memory(replica).is_some() {
            link.words = time.map(|time| Phrase::new("round-trip").with("count", millis(time)));
        }
        picture.traces.get_or_insert_default().push(link);
    }
}
