//! One page over time: its versions at the origin, and the copies and changes that edges keep.

use super::Moment;
use crate::cache::config::ORIGIN;
use crate::cache::protocol_info::{INFO, note};
use crate::shared::declare::lane_bars::latest;
use crate::shared::declare::service_lanes::{
    Original, arrivals, bar, next_crash, timeline, to_scale,
};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, LaneArrow, LaneEvent, Lanes, PastNote, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How many of the latest copies are drawn.
const COPIES_MAX: usize = 10;
/// The axis shows at least this time, and at most so many times to live.
const WINDOW_MIN: Span = Span::millis(200);
const WINDOW_LIFETIMES: u64 = 3;
const FETCHING: [u8; 2] = [note::MISSES, note::WRITES_THROUGH];
const REMOVING: [u8; 4] = [note::EXPIRES, note::PURGES, note::REMOVES_OLDEST, note::REMOVES_UNUSED];

/// The lanes for the page that was asked for or changed last.
fn lanes(moment: &Moment<'_>) -> Lanes {
    let uses = [&FETCHING[..], &[note::HITS, note::CHANGES, note::WRITES_BACK]].concat();
    let mut notes = latest(moment.past.notes(&[&uses[..], &REMOVING].concat()));
    let last = notes.iter().rfind(|it| uses.contains(&it.2.kind));
    let page = last.map_or(1_u32.into(), |it| it.2.args[0]);
    notes.retain(|it| it.2.args[0] == page);
    let changes = moment.past.notes(&[note::CHANGES]).into_iter().filter(|it| it.2.args[0] == page);
    let values =
        [(Time::ZERO, 1_u32.into())].into_iter().chain(changes.map(|it| (it.0, it.2.args[1])));
    let original =
        Original { node: ORIGIN, values: latest(values.collect()), words: ["is", "was"] };
    // Between two edges, the arrows of the origin cross no lane.
    let mut nodes: Vec<NodeId> = moment.config.edge_nodes().collect();
    nodes.insert(nodes.len().div_ceil(2), ORIGIN);
    let mut lanes = timeline(nodes, &["page", "purge", "write", "written"]);
    lanes.title = Some(Phrase::new("copies").with("page", page));
    lanes.clients_above = u8::from(moment.config.edges == 1);
    lanes.bars = original.bars();
    add_copies(&mut lanes, moment, &original, &notes);
    name_arrows(&mut lanes, moment);
    let mut written = 0_u64;
    for &(time, node, told) in &notes {
        let (id, tint) = match told.kind {
            note::HITS if original.had(told.args[1], time) => ("serves", Tint::Good),
            note::HITS => ("serves", Tint::Warning),
            note::EXPIRES => ("expires-after", Tint::Plain),
            note::PURGES => ("deletes", Tint::Plain),
            note::WRITES_BACK => {
                written += 1;
                add_unsaved(&mut lanes, moment, (node, time), written);
                continue;
            }
            _ => continue,
        };
        let words = Phrase::new(id).with("version", told.args[1]).with("ttl", moment.config.ttl);
        lanes.events.push(LaneEvent::new(node, time, Some(words), tint));
    }
    lanes
}

/// The lanes on a true axis, so that a time to live has its length.
pub(super) fn over_time(moment: &Moment<'_>) -> Lanes {
    let mut lanes = lanes(moment);
    if moment.config.sabotage.write_back {
        for bar in lanes.bars.iter_mut().filter(|it| it.node == ORIGIN) {
            bar.cell.text.id = Some("has-comments");
        }
        for (number, it) in (1_u64..).zip(arrivals(moment.past, &INFO, ORIGIN, &["write"])) {
            let words = Some(Phrase::new("nth-write").with("number", number));
            lanes.arrows.push(LaneArrow::received(ORIGIN, it.time, words, Tint::Quiet));
        }
        // Here the subject is the short time before a crash, which a true axis would squeeze.
        lanes.title = None;
        return lanes;
    }
    // A stale copy is allowed, so it is hollow, and the readers who get it stand out.
    lanes.bars.iter_mut().for_each(|it| it.cell.filled &= it.cell.text.id != Some("was"));
    let most = Span(moment.config.ttl.0.saturating_mul(WINDOW_LIFETIMES));
    to_scale(&mut lanes, (Time::ZERO, moment.now), [WINDOW_MIN, most]);
    lanes
}

/// The bars say which version a page has, so only purges and changes keep words.
fn name_arrows(lanes: &mut Lanes, moment: &Moment<'_>) {
    for edge in moment.config.edge_nodes() {
        for it in arrivals(moment.past, &INFO, edge, &["purge"]) {
            let words = Some(Phrase::new("purge"));
            lanes.arrows.push(LaneArrow::received(edge, it.time, words, Tint::Plain));
        }
        for it in arrivals(moment.past, &INFO, edge, &["page", "written"]) {
            lanes.arrows.push(LaneArrow::received(edge, it.time, None, Tint::Quiet));
        }
    }
}

/// When the edges had a copy of the page that was asked for last. Copies that overlap are one bar.
pub(super) fn held(moment: &Moment<'_>) -> Vec<Bar> {
    let mut copies = lanes(moment).bars;
    copies.retain(|it| it.node != ORIGIN && matches!(it.cell.text.id, Some("is" | "was")));
    copies.sort_by_key(|it| (it.node, it.from));
    copies.dedup_by(|later, bar| {
        let overlaps = later.node == bar.node && bar.until.is_none_or(|end| end >= later.from);
        if overlaps {
            bar.until = bar.until.zip(later.until).map(|(one, other)| one.max(other));
        }
        overlaps
    });
    for copy in &mut copies {
        copy.cell = Cell::new(Phrase::new("has-copy"), Tint::Hue(2), true);
    }
    copies
}

/// A copy begins when a fetch is answered, and has the version of that answer.
fn add_copies(lanes: &mut Lanes, moment: &Moment<'_>, original: &Original, notes: &[PastNote]) {
    let (requests, crashes) = (latest(moment.past.requests()), moment.past.crashes());
    let fetches: Vec<_> = notes.iter().filter(|it| FETCHING.contains(&it.2.kind)).collect();
    for &&(asked, edge, told) in &fetches[fetches.len().saturating_sub(COPIES_MAX)..] {
        let mut all = requests.iter();
        let request = all.find(|it| (it.asked, it.node, it.args[0]) == (asked, edge, told.args[0]));
        let Some((from, ..)) = request.and_then(|it| it.answer) else { continue };
        let version = moment.past.carried(edge, from).into_iter().find(|it| it.0 == "version");
        let Some((_, version @ Value::Number(_))) = version else { continue };
        let is_end = |it: &&PastNote| it.1 == edge && it.0 > from && REMOVING.contains(&it.2.kind);
        let removed = notes.iter().find(is_end).map(|it| it.0);
        let until = removed.into_iter().chain(next_crash(&crashes, edge, from)).min();
        let refusals = moment.past.notes(&[note::LACKS_LEASE]);
        if from < asked + moment.config.ttl
            && !refusals.iter().any(|it| (it.0, it.1) == (from, edge))
        {
            lanes.bars.extend(original.copy(edge, version, from, until));
        }
    }
}

/// A change that an edge has called stored, until the origin confirms it or the edge crashes.
fn add_unsaved(lanes: &mut Lanes, moment: &Moment<'_>, (edge, from): (NodeId, Time), number: u64) {
    let confirmations = arrivals(moment.past, &INFO, edge, &["written"]);
    let confirmed = confirmations.iter().find(|it| it.asked > Some(from)).map(|it| it.time);
    let crash = next_crash(&moment.past.crashes(), edge, from);
    let until = confirmed.into_iter().chain(crash).min();
    let words = |id| Phrase::new(id).with("number", number);
    lanes.bars.push(bar(edge, from, until, Cell::new(words("in-memory"), Tint::Warning, false)));
    let lost = |time| LaneEvent::new(edge, time, Some(words("is-lost")), Tint::Warning).refusal();
    lanes.events.extend(crash.filter(|_| until == crash).map(lost));
}
