//! One page over time: its versions at the origin, and the copies and changes that edges keep.

use super::Moment;
use super::requests::{FETCHING, Visit, visits};
use crate::cache::config::ORIGIN;
use crate::cache::protocol_info::note;
use crate::shared::presentation::lane_bars::latest;
use crate::shared::presentation::lane_marks::LaneMarks;
use crate::shared::presentation::recent_past::RecentPast;
use crate::shared::presentation::service_cards::newest;
use crate::shared::presentation::service_lanes::{Original, bar, next_crash, timeline, to_scale};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, LaneArrow, Lanes, Noted, Phrase, Tint};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How many of the latest copies are drawn.
const COPIES_MAX: usize = 10;
/// The axis shows at least this time, and at most so many times to live.
const WINDOW_MIN: Span = Span::millis(200);
const WINDOW_LIFETIMES: u64 = 3;
pub(super) const REMOVING: &[u8] =
    &[note::EXPIRES, note::PURGES, note::REMOVES_OLDEST, note::REMOVES_UNUSED];

/// The time for which an edge has had a copy.
pub(super) struct Held {
    pub(super) edge: NodeId,
    pub(super) from: Time,
    pub(super) until: Option<Time>,
}

/// The page that was asked for or changed last.
pub(super) fn last_page(moment: &Moment<'_>) -> Value {
    let uses = [FETCHING, &[note::HITS, note::CHANGES, note::WRITES_BACK]].concat();
    moment.notes(&uses).pop().map_or(Value::Number(1), |last| last.value("page"))
}

/// The latest hits that served a version which the origin had replaced.
pub(super) fn stale_hits(moment: &Moment<'_>) -> Vec<(Time, NodeId)> {
    let (changes, mut hits) =
        (moment.latest_notes(&[note::CHANGES]), moment.latest_notes(&[note::HITS]));
    hits.retain(|hit| {
        let mut earlier = changes.iter().filter(|change| change.time < hit.time);
        let last = earlier.rfind(|change| change.value("page") == hit.value("page"));
        last.is_some_and(|change| change.number("version") > hit.number("version"))
    });
    hits.iter().map(|hit| (hit.time, hit.node)).collect()
}

/// The latest copies of a page. Each begins when a fetch is answered.
pub(super) fn held(moment: &Moment<'_>, page: Value) -> Vec<Held> {
    let (removals, refusals) = (moment.notes(REMOVING), moment.notes(&[note::LACKS_LEASE]));
    let (crashes, mut fetches) = (moment.past.crashes(), visits(moment, FETCHING));
    fetches.retain(|fetch| fetch.page == page);
    let copy = |&Visit { edge, asked, answered, .. }: &Visit| {
        let from = answered.filter(|answered| *answered < asked + moment.config.ttl)?;
        let mut later = removals.iter().filter(|it| it.node == edge && it.time > from);
        let removed = later.find(|it| it.value("page") == page).map(|removal| removal.time);
        let until = removed.into_iter().chain(next_crash(&crashes, edge, from)).min();
        let is_refused = refusals.iter().any(|it| it.node == edge && it.time == from);
        (!is_refused).then_some(Held { edge, from, until })
    };
    newest(&fetches, COPIES_MAX).iter().filter_map(copy).collect()
}

pub(super) fn lanes(moment: &Moment<'_>, mut nodes: Vec<NodeId>) -> Lanes {
    let (config, page) = (moment.config, last_page(moment));
    let notes = |kinds: &[u8]| {
        latest(moment.notes(kinds).into_iter().filter(|it| it.value("page") == page).collect())
    };
    let changes = notes(&[note::CHANGES]).into_iter().map(|it| (it.time, it.value("version")));
    let values = [(Time::ZERO, Value::Number(1))].into_iter().chain(changes).collect();
    let fresh = if config.sabotage.write_back { "has-comments" } else { "version" };
    let original = Original { node: ORIGIN, values, words: [fresh, "stale-version"] };
    // Between two edges, the arrows of the origin cross no lane.
    nodes.insert(nodes.len().div_ceil(2), ORIGIN);
    let mut lanes = timeline(nodes, &["page", "purge", "write", "written"]);
    lanes.title = Some(Phrase::new("copies").with("page", page));
    lanes.clients_above = u8::from(config.edges == 1);
    lanes.bars = original.bars();
    let copies = held(moment, page);
    for &Held { edge, from, until } in &copies {
        let version = moment.carried_field(edge, from, "version");
        if version != Value::Nothing {
            lanes.bars.extend(original.copy(edge, version, from, until));
        }
        // The bar says what the message carried.
        lanes.arrows.push(LaneArrow::received(edge, from, None, Tint::Quiet));
    }
    // A stale copy is allowed, so it is hollow, and the readers who get it stand out.
    lanes.bars.iter_mut().for_each(|it| it.cell.filled &= it.cell.text.id != Some("stale-version"));
    for told in notes(&[note::HITS, note::EXPIRES, note::PURGES]) {
        let (id, tint) = match told.kind {
            note::EXPIRES => ("expires-after", Tint::Plain),
            note::PURGES => ("deletes", Tint::Plain),
            _ if original.had(told.value("version"), told.time) => ("serves", Tint::Good),
            _ => ("serves", Tint::Warning),
        };
        let words = Phrase::new(id).with("version", told.value("version")).with("ttl", config.ttl);
        lanes.add_dot(told.node, told.time, words, tint);
    }
    for (number, change) in (1..).zip(notes(&[note::WRITES_BACK])) {
        add_unsaved(&mut lanes, moment, change, number);
    }
    // On a true axis, a time to live has its length.
    if !copies.is_empty() {
        let longest = Span(config.ttl.0.saturating_mul(WINDOW_LIFETIMES));
        to_scale(&mut lanes, (Time::ZERO, moment.now), [WINDOW_MIN, longest]);
    }
    lanes
}

/// A change that an edge has called stored, until the origin confirms it or the edge crashes.
fn add_unsaved(lanes: &mut Lanes, moment: &Moment<'_>, change: Noted, number: u64) {
    let Noted { node, time, .. } = change;
    let confirmations = moment.arrived(node, &["written"]);
    let confirmed = confirmations.iter().find(|it| it.asked > Some(time)).map(|it| it.time);
    let crash = next_crash(&moment.past.crashes(), node, time);
    let until = confirmed.into_iter().chain(crash).min();
    let words = |id| Phrase::new(id).with("number", number);
    lanes.bars.push(bar(node, time, until, Cell::new(words("in-memory"), Tint::Warning, false)));
    if let Some(crash) = crash.filter(|_| until == crash) {
        lanes.add_refusal(node, crash, words("is-lost"), Tint::Warning);
    }
}
