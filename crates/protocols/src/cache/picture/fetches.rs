//! Hits and misses over time: which requests reach the origin, and the work that they cause there.

use super::Moment;
use crate::cache::config::ORIGIN;
use crate::cache::protocol_info::{INFO, note};
use crate::shared::declare::lane_bars::latest;
use crate::shared::declare::service_cards::counted;
use crate::shared::declare::service_lanes::{arrivals, band, bar, next_crash, timeline};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Cell, LaneArrow, LaneEvent, Lanes, PastNote, PastRequest, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time};

/// How many readers of a single edge have a lane, unless they may queue at the origin.
const READERS: u8 = 2;
/// The axis is linear, so that waits are true. It shows so much time.
const WINDOW_MIN: Span = Span::millis(20);
const WINDOW_MAX: Span = Span::seconds(1);
const MICROS_PER_MILLI: u64 = 1_000;

pub(super) fn lanes(moment: &Moment<'_>) -> Lanes {
    let config = moment.config;
    let mut lanes = timeline(config.edge_nodes().chain([ORIGIN]).collect(), &["fetch", "page"]);
    if config.edges == 1 && config.work.is_none() {
        lanes.clients_above = READERS;
        lanes.times_operations = true;
    }
    lanes.title = config.work.map(|_| Phrase::new("dot-readers"));
    // Where a question may stay unanswered for ever, the subject is that wait.
    let is_lossy = config.sabotage.ask_once;
    lanes.bars = if is_lossy { Vec::new() } else { super::copies::held(moment) };
    for page in arrivals(moment.past, &INFO, NodeId(1), &["page"]) {
        lanes.arrows.push(LaneArrow::received(NodeId(1), page.time, None, Tint::Hue(2)));
    }
    lanes.bars.extend(config.work.map(|work| work_bars(moment, work)).unwrap_or_default());
    let notes = latest(moment.past.notes(&[note::HITS, note::MISSES, note::JOINS, note::EXPIRES]));
    if is_lossy {
        lanes.bars.extend(unanswered(moment, &notes));
        return lanes;
    }
    // It begins shortly before the last expiry.
    let begin = notes.iter().rfind(|it| it.2.kind == note::EXPIRES).or(notes.first());
    let since = begin.map_or(0, |it| moment.now.since(it.0).0);
    lanes.window = Some(Span((since + since / 6).clamp(WINDOW_MIN.0, WINDOW_MAX.0)));
    let requests = latest(moment.past.requests());
    let wait = |(time, edge, _): &PastNote| {
        let request = requests.iter().rfind(|it| (it.asked, it.node) == (*time, *edge));
        request.and_then(|it| it.answer).map_or(moment.now, |it| it.0).since(*time).0
    };
    lanes.bands.extend(config.work.and_then(|_| readers_wait(moment, &requests)));
    // Like events in a row are named once, with their number and the longest wait.
    for row in notes.chunk_by(|a, b| (a.1, a.2.kind) == (b.1, b.2.kind)) {
        let longest =
            (row.iter().map(wait).max().unwrap_or(0) + MICROS_PER_MILLI / 2) / MICROS_PER_MILLI;
        for (count, (time, edge, told)) in (1..).zip(row) {
            let (id, tint) = match told.kind {
                note::HITS => ("some-hit", Tint::Good),
                note::MISSES => ("some-miss", Tint::Warning),
                note::JOINS => ("some-join", Tint::Hue(1)),
                _ => ("expires", Tint::Plain),
            };
            let is_open = |it: &PastRequest| it.node == *edge && it.answer.is_none();
            let id = match told.kind {
                note::MISSES if requests.iter().any(is_open) => "some-open",
                _ => id,
            };
            let words = (count == row.len()).then(|| counted(id, count).with("millis", longest));
            lanes.events.push(LaneEvent::new(*edge, *time, words, tint));
        }
    }
    lanes
}

/// The latest time in which readers have waited without a break, if they were several.
fn readers_wait(moment: &Moment<'_>, requests: &[PastRequest]) -> Option<Band> {
    let (mut from, mut until, mut count) = (Time::ZERO, Time::ZERO, 0);
    for request in requests.iter().filter(|it| it.node != ORIGIN) {
        let end = request.answer.map_or(moment.now, |it| it.0);
        if end == request.asked {
            continue;
        }
        if request.asked >= until {
            (from, count) = (request.asked, 0);
        }
        (until, count) = (until.max(end), count + 1);
    }
    let end = Some(until).filter(|it| *it < moment.now);
    let is_earlier = |it: &PastRequest| {
        it.asked >= from
            && it.answer.is_some_and(|answer| (it.asked + Span(1)..until).contains(&answer.0))
    };
    let id = if requests.iter().any(is_earlier) { "readers-in-turn" } else { "readers-wait" };
    let mut band = band(from, end, counted(id, count));
    band.tint = Tint::Quiet;
    (count > 1).then_some(band)
}

/// For each edge, its oldest miss that has no answer.
fn unanswered(moment: &Moment<'_>, notes: &[PastNote]) -> Vec<Bar> {
    let (requests, crashes) = (latest(moment.past.requests()), moment.past.crashes());
    let oldest = |edge| {
        let &(time, _, told) = notes.iter().find(|(time, node, told)| {
            let is_it = |it: &PastRequest| (it.asked, it.node, it.answer) == (*time, edge, None);
            (*node, told.kind) == (edge, note::MISSES)
                && requests.iter().any(is_it)
                && next_crash(&crashes, edge, *time).is_none()
        })?;
        let words = Phrase::new("never-again").with("page", told.args[0]);
        Some(bar(edge, time, None, Cell::new(words, Tint::Warning, true)))
    };
    moment.config.edge_nodes().filter_map(oldest).collect()
}

/// The origin does one fetch after the other. Those of one queue are numbered.
fn work_bars(moment: &Moment<'_>, work: Span) -> Vec<Bar> {
    let (crashes, mut bars) = (moment.past.crashes(), Vec::new());
    let (mut free, mut number) = (Time::ZERO, 0_u64);
    for fetch in arrivals(moment.past, &INFO, ORIGIN, &["fetch"]) {
        number = if fetch.time < free { number + 1 } else { 1 };
        let from = free.max(fetch.time);
        let crash = next_crash(&crashes, ORIGIN, fetch.time);
        free = crash.map_or(from + work, |crash| crash.min(from + work));
        if from < free && from <= moment.now {
            let cell = Cell::new(Phrase::new("fetch").with("number", number), Tint::Warning, true);
            bars.push(bar(ORIGIN, from, Some(free).filter(|end| *end <= moment.now), cell));
        }
    }
    bars
}
