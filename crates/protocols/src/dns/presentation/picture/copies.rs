//! One name over time: its true address as a bar, and the copies that resolvers keep of it.

use super::{Moment, owner};
use crate::dns::protocol_info::note;
use crate::dns::{DomainName, Zone};
use crate::shared::presentation::lane_bars::latest;
use crate::shared::presentation::lane_marks::LaneMarks;
use crate::shared::presentation::recent_past::RecentPast;
use crate::shared::presentation::service_cards::newest;
use crate::shared::presentation::service_graph::fill_stage;
use crate::shared::presentation::service_lanes::{Original, bar, next_crash, timeline, to_scale};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Cell, Figure, Illustration, LaneArrow, Lanes, Noted, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

const RESOLVERS_MAX: usize = 2;
const ANSWERS_MAX: usize = 16;
/// The axis is true. It shows at least this time, and at most so many times to live.
const WINDOW_MIN: Span = Span::millis(200);
const WINDOW_LIFETIMES: u64 = 5;
const MESSAGES: &[&str] = &["question", "address", "no-such-name"];
const LEARNING: [u8; 2] = [note::LEARNS, note::LEARNS_NONE];
const REMEMBERING: [u8; 2] = [note::REMEMBERS, note::REMEMBERS_NONE];

/// The lanes for the name that was asked for or changed last.
pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>) {
    let kinds = [&LEARNING[..], &REMEMBERING, &[note::ASKS, note::SETS, note::FORGETS]].concat();
    let mut notes = moment.latest_notes(&kinds);
    let last = notes.iter().rfind(|it| it.kind != note::FORGETS);
    let name = last.map_or(DomainName::in_example("www").into(), |last| last.value("name"));
    notes.retain(|it| it.value("name") == name);
    let original = original(moment, name);
    let resolvers: Vec<NodeId> = moment.config.resolver_nodes().collect();
    // Between two resolvers, the arrows of the name server cross no lane.
    let mut nodes = moment.subject.choose(&resolvers, RESOLVERS_MAX);
    nodes.insert(nodes.len().div_ceil(2), original.node);
    let mut lanes = timeline(nodes.clone(), MESSAGES);
    lanes.title = Some(Phrase::new("copies").with("name", name));
    lanes.bars = original.bars();
    lanes.bars.iter_mut().skip(1).for_each(|bar| bar.cell.text.id = Some("new-address"));
    picture.cards[original.node.index()].status = Some(Phrase::new("has-original"));
    for node in nodes {
        // The bars say what the messages carry.
        for arrival in moment.arrived(node, MESSAGES) {
            lanes.arrows.push(LaneArrow::received(node, arrival.time, None, Tint::Quiet));
        }
    }
    for (place, told) in notes.iter().enumerate() {
        if LEARNING.contains(&told.kind) || REMEMBERING.contains(&told.kind) {
            lanes.add_stamp(told.node, told.time, answer(told, &original));
        }
        if LEARNING.contains(&told.kind) {
            add_copy(&mut lanes, moment, &original, &notes, place);
        }
    }
    // A stale copy is allowed, so it is hollow.
    lanes.bars.iter_mut().for_each(|it| it.cell.filled &= it.cell.text.id != Some("old-address"));
    let longest = Span(moment.config.ttl.0.saturating_mul(WINDOW_LIFETIMES));
    to_scale(&mut lanes, (Time::ZERO, moment.now), [WINDOW_MIN, longest]);
    fill_stage(picture, Figure::Lanes(lanes));
    picture.has_quiet_clients = true;
}

/// The latest answers of resolvers that differed from the owner's address when they were given.
pub(super) fn wrong_answers(moment: &Moment<'_>) -> Vec<(Time, NodeId)> {
    let answers = moment.latest_notes(&[LEARNING, REMEMBERING].concat());
    let is_wrong =
        |told: &&Noted| !original(moment, told.value("name")).had(told.value("address"), told.time);
    newest(&answers, ANSWERS_MAX)
        .iter()
        .filter(is_wrong)
        .map(|told| (told.time, told.node))
        .collect()
}

/// What a resolver has told a client.
fn answer(told: &Noted, original: &Original) -> Cell {
    let address = told.value("address");
    let is_true = original.had(address, told.time);
    let (id, tint) = if is_true { ("tells", Tint::Good) } else { ("tells-old", Tint::Warning) };
    Cell::new(Phrase::new(id).with("value", address), tint, true)
}

/// The copy that a resolver has learnt of by the note at this place, for as long as it has kept it.
fn add_copy(
    lanes: &mut Lanes,
    moment: &Moment<'_>,
    original: &Original,
    notes: &[Noted],
    place: usize,
) {
    let learnt @ Noted { node, time, .. } = notes[place];
    let ttl = learnt.span("ttl").unwrap_or(Span::ZERO);
    // The time to live counts from the query.
    let query = notes[..place].iter().rfind(|it| it.node == node && it.kind == note::ASKS);
    let asked = query.map_or(time, |query| query.time);
    if asked + moment.config.kept_for(ttl) <= time {
        return;
    }
    let end =
        notes[place + 1..].iter().find(|it| it.node == node && !REMEMBERING.contains(&it.kind));
    let crash = next_crash(&moment.past.crashes(), node, time);
    let until = end.map(|end| end.time).into_iter().chain(crash).min();
    let overdue = Some(asked + ttl).filter(|due| {
        moment.config.sabotage.stretch_ttl && (time..until.unwrap_or(moment.now)).contains(due)
    });
    lanes.bars.extend(original.copy(node, learnt.value("address"), time, overdue.or(until)));
    if let Some(from) = overdue {
        let cell = Cell::new(Phrase::new("overdue"), Tint::Warning, true);
        lanes.bars.push(bar(node, from, until, cell));
    } else if let Some(end) = end.filter(|it| it.kind == note::FORGETS && Some(it.time) == until) {
        let words = Phrase::new("expires").with("ttl", moment.config.kept_for(ttl));
        lanes.add_dot(node, end.time, words, Tint::Plain);
    }
    if lanes.bands.is_empty() {
        let mut band = Band::new(asked, Phrase::new("lives").with("ttl", ttl), Tint::Quiet);
        band.until = until.into_iter().chain([asked + ttl]).min().filter(|end| *end < moment.now);
        lanes.bands.push(band);
    }
}

fn original(moment: &Moment<'_>, name: Value) -> Original {
    let (node, disk) = (moment.config.server_of(Zone::Example), owner(moment));
    let mut names = DomainName::at_first().chain(disk.addresses.keys().copied());
    let known = names.find(|known| name == (*known).into());
    let first = (Time::ZERO, known.and_then(DomainName::first_address).into());
    let changes = moment.notes(&[note::SETS]).into_iter().filter(|it| it.value("name") == name);
    let changes = changes.map(|change| (change.time, change.value("address")));
    let mut values = latest([first].into_iter().chain(changes).collect());
    // A crash may have undone the last change, or all of them.
    let stored = known.and_then(|known| disk.address(known)).into();
    if let Some(&(since, _)) = values.last().filter(|(_, address)| *address != stored) {
        values.extend(next_crash(&moment.past.crashes(), node, since).map(|time| (time, stored)));
    }
    Original { node, values, words: ["address", "old-address"] }
}
