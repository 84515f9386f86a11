//! One name over time: its true address as a bar, and the copies that resolvers keep of it.

use super::{Moment, owner};
use crate::dns::protocol_info::{INFO, note};
use crate::dns::{DomainName, Zone};
use crate::shared::declare::lane_bars::latest;
use crate::shared::declare::service_lanes::{
    Original, arrivals, bar, next_crash, timeline, to_scale,
};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Cell, LaneArrow, LaneEvent, Lanes, PastNote, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// The axis is true. It shows at least this time, and at most so many times to live.
const WINDOW_MIN: Span = Span::millis(200);
const WINDOW_LIFETIMES: u64 = 5;
const LEARNING: [u8; 2] = [note::LEARNS, note::LEARNS_NONE];
const REMEMBERING: [u8; 2] = [note::REMEMBERS, note::REMEMBERS_NONE];

/// The lanes for the name that was asked for or changed last.
pub(super) fn lanes(moment: &Moment<'_>) -> Lanes {
    let (config, past) = (moment.config, moment.past);
    let kinds = [&LEARNING[..], &REMEMBERING, &[note::ASKS, note::SETS, note::FORGETS]].concat();
    let mut notes = latest(past.notes(&kinds));
    let name_in = |it: &PastNote| it.2.args[if it.2.kind == note::ASKS { 2 } else { 0 }];
    let last = notes.iter().rfind(|it| it.2.kind != note::FORGETS);
    let name = last.map_or(DomainName::in_example("www").into(), name_in);
    notes.retain(|it| name_in(it) == name);
    let (original, crashes) = (original(moment, name), latest(past.crashes()));
    // Between two resolvers, the arrows of the name server cross no lane.
    let mut nodes: Vec<_> = config.resolver_nodes().collect();
    nodes.insert(nodes.len().div_ceil(2), original.node);
    let mut lanes = timeline(nodes, &["question", "address", "no-such-name"]);
    lanes.title = Some(Phrase::new("copies").with("name", name));
    lanes.bars = original.bars();
    describe_original(&mut lanes, moment, original.node);
    for (place, &(time, node, told)) in notes.iter().enumerate() {
        let is_remembered = REMEMBERING.contains(&told.kind);
        if is_remembered || LEARNING.contains(&told.kind) {
            let value = told.args[if is_remembered { 1 } else { 2 }];
            let tint = if original.had(value, time) { Tint::Good } else { Tint::Warning };
            let mut event = LaneEvent::new(node, time, None, tint);
            // Beside another resolver, the first answer of all is no news.
            if !lanes.events.is_empty() || config.resolvers == 1 {
                let words = Phrase::new(if tint == Tint::Good { "tells" } else { "tells-old" });
                event.stamp.push(Cell::new(words.with("value", value), tint, true));
            }
            lanes.events.push(event);
            lanes.arrows.push(LaneArrow::received(node, time, None, Tint::Quiet));
        }
        let (true, [_, Value::Span(ttl), address, _]) = (LEARNING.contains(&told.kind), told.args)
        else {
            continue;
        };
        // The time to live counts from the query.
        let asked = notes[..place].iter().rfind(|it| it.1 == node && it.2.kind == note::ASKS);
        let asked = asked.map_or(time, |it| it.0);
        if asked + config.kept_for(ttl) <= time {
            continue;
        }
        let is_end = |it: &&PastNote| it.1 == node && !REMEMBERING.contains(&it.2.kind);
        let (end, crash) =
            (notes[place + 1..].iter().find(is_end), next_crash(&crashes, node, time));
        let until = end.map(|it| it.0).into_iter().chain(crash).min();
        let overdue = Some(asked + ttl).filter(|_| config.sabotage.stretch_ttl);
        let overdue = overdue.filter(|it| time < *it && *it < until.unwrap_or(moment.now));

        lanes.bars.extend(original.copy(node, address, time, overdue.or(until)));
        if lanes.bands.is_empty() {
            let mut band = Band::new(asked, Phrase::new("lives").with("ttl", ttl), Tint::Quiet);
            band.until = until.into_iter().chain([asked + ttl]).min().filter(|it| *it < moment.now);
            lanes.bands.push(band);
        }
        if let Some(from) = overdue {
            let cell = Cell::new(Phrase::new("overdue"), Tint::Warning, true);
            lanes.bars.push(bar(node, from, until, cell));
        } else if let Some(end) = end.filter(|it| it.2.kind == note::FORGETS && Some(it.0) == until)
        {
            let words = Phrase::new("expires").with("ttl", config.kept_for(ttl));
            lanes.events.push(LaneEvent::new(node, end.0, Some(words), Tint::Plain));
        }
    }
    lanes.events.sort_by_key(|event| event.time);
    lanes.bars.iter_mut().for_each(tone_down);
    let most = Span(config.ttl.0.saturating_mul(WINDOW_LIFETIMES));
    to_scale(&mut lanes, (Time::ZERO, moment.now), [WINDOW_MIN, most]);
    lanes
}

/// The later addresses of the owner are new ones, and the queries that it gets need no words.
fn describe_original(lanes: &mut Lanes, moment: &Moment<'_>, owner: NodeId) {
    let later = lanes.bars.iter_mut().skip(1);
    for bar in later.filter(|it| it.cell.text != super::address_phrase(None)) {
        bar.cell.text.id = Some("new-address");
    }
    let queries = arrivals(moment.past, &INFO, owner, &["question"]);
    lanes
        .arrows
        .extend(queries.iter().map(|it| LaneArrow::received(owner, it.time, None, Tint::Quiet)));
}

/// A stale copy is allowed, so it is hollow. “No such name” has no colour of an address.
fn tone_down(bar: &mut Bar) {
    if bar.cell.text.id == Some("old-address") {
        bar.cell.filled = false;
    } else if bar.cell.text == super::address_phrase(None) {
        bar.cell.tint = Tint::Quiet;
    }
}

fn original(moment: &Moment<'_>, name: Value) -> Original {
    let node = moment.config.server_of(Zone::Example);
    let address = |of: &dyn Fn(DomainName) -> Value| {
        let mut known = DomainName::at_first().chain(owner(moment).addresses.keys().copied());
        known.find(|it| name == (*it).into()).map(of)
    };
    let first = address(&|it| it.first_address().into()).unwrap_or(Value::Nothing);
    let changes = moment.past.notes(&[note::SETS]).into_iter().filter(|it| it.2.args[0] == name);
    let changes = changes.map(|it| (it.0, it.2.args[1]));
    let mut values = latest([(Time::ZERO, first)].into_iter().chain(changes).collect());
    // A crash may have undone the last change, or all of them.
    let stored = address(&|it| owner(moment).address(it).into()).unwrap_or(first);
    if let Some(&(since, _)) = values.last().filter(|it| it.1 != stored) {
        values.extend(next_crash(&moment.past.crashes(), node, since).map(|time| (time, stored)));
    }
    Original { node, values, words: ["address", "old-address"] }
}
