//! One name over time: its true address as a bar, and the copies that resolvers keep of it.

use super::{Moment, owner};
use crate::dns::protocol_info::note;
use crate::dns::{DomainName, Zone};
use crate::shared::declare::lane_bars::latest;
use crate::shared::declare::service_lanes::{Original, band, next_crash, timeline};
use alloc::vec::Vec;
use faultline_kernel::illustration::{LaneEvent, Lanes, PastNote, Phrase, Tint};
use faultline_kernel::{Time, Value};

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
    nodes.insert(nodes.len() / 2, original.node);
    let mut lanes = timeline(nodes, &["address", "no-such-name"]);
    lanes.title = Some(Phrase::new("copies").with("name", name));
    lanes.bars = original.bars();
    for (place, &(time, node, told)) in notes.iter().enumerate() {
        if REMEMBERING.contains(&told.kind) {
            let tint = if original.had(told.args[1], time) { Tint::Good } else { Tint::Warning };
            let words = Phrase::new("tells").with("value", told.args[1]);
            lanes.events.push(LaneEvent::new(node, time, Some(words), tint));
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
        lanes.bars.extend(original.copy(node, address, time, until));
        if config.sabotage.stretch_ttl && asked + ttl < until.unwrap_or(moment.now) {
            lanes.bands.push(band(asked + ttl, until, Phrase::new("overdue").with("ttl", ttl)));
        } else if let Some(end) = end.filter(|it| it.2.kind == note::FORGETS && Some(it.0) == until)
        {
            let words = Phrase::new("expires").with("ttl", config.kept_for(ttl));
            lanes.events.push(LaneEvent::new(node, end.0, Some(words), Tint::Plain));
        }
    }
    lanes.events.sort_by_key(|event| event.time);
    lanes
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
