//! Writes along the time: who has the latest, and whose disk is still busy with it. Where a leader
//! may send ahead, all recent ones as they stream to the followers.

use super::{Moment, all_servers, history, latest_notes, logs, note, number, saying};
use crate::shared::declare::lane_bars::{end_at, latest};
use faultline_kernel::Span;
use faultline_kernel::illustration::{
    Bar, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, Phrase, Tint,
};

pub(super) fn lanes(moment: &Moment<'_>) -> Lanes {
    let (mut lanes, config) = (Lanes::new(all_servers(moment)), moment.config);
    let kinds = [note::APPENDS_ENTRY, note::APPENDS_NO_OP, note::STORES_ENTRIES, note::COMMITS];
    let (notes, streams) = (latest_notes(moment, &kinds), config.window > 1);
    lanes.messages = LaneMessages::Only(&["append-entries"]);
    if !streams && !config.sabotage.answer_before_saving {
        lanes.clients_above = 1;
        lanes.messages = LaneMessages::Only(&["append-entries", "heartbeat", "request-vote"]);
    } else if lanes.nodes.len() > 1 {
        // With the first leader between two followers, their arrows do not cross.
        lanes.nodes.swap(0, 1);
    }
    let first = notes.iter().position(|it| it.2.kind == kinds[0] && streams);
    let last = |kind| notes.iter().rposition(|it| it.2.kind == kind);
    let Some(place) = first.or(last(kinds[0])).or(last(kinds[1])) else { return lanes };
    let (written, writer, write) = notes[place];
    let (index, term) = (number(write.args[0]), number(write.args[1]));
    let (what, longest) = match write.kind {
        note::APPENDS_ENTRY => (Phrase::of(write.args[2]), 2 * config.election_timeout.max.0),
        _ => (Phrase::new("entry"), config.heartbeat.0 * 4 / 5),
    };
    lanes.window =
        Some(Span(longest.min(moment.now.since(written).0 * 9 / 8 + config.heartbeat.0 / 16)));
    for (at, &(time, node, it)) in notes.iter().enumerate().skip(place) {
        let is_stored = it.kind == note::STORES_ENTRIES && it.args[0] == writer.into();
        let words = (!streams).then(|| Phrase::new("stored"));
        let reply = LaneArrow::sent(node, time, words, Tint::Good);
        lanes.arrows.extend(is_stored.then(|| reply.stressed()));
        let storage = &moment.storages[node.index()];
        let is_saved = logs::is_saved(storage, index, term as u32);
        let has_it = (at == place || (is_stored && number(it.args[2]) >= index))
            && (is_saved || storage.disk.log.last_index() < index);
        if it.kind == note::COMMITS && lanes.clients_above == 0 {
            let words = Some(saying("commits", it.args[1]));
            lanes.events.push(LaneEvent::new(node, time, words, Tint::Good));
        } else if streams && it.kind == note::APPENDS_ENTRY {
            let words = (Some(at) == last(it.kind)).then(|| Phrase::of(it.args[2]));
            lanes.events.push(LaneEvent::new(node, time, words, Tint::Hue(term)));
        } else if !streams && has_it && lanes.bars.iter().all(|bar| bar.node != node) {
            let id = if storage.node.is_some() { "is-writing" } else { "never-saved" };
            let (id, tint) = if is_saved { ("has", Tint::Hue(term)) } else { (id, Tint::Warning) };
            let words = Phrase::new(id).with_phrase("it", what.clone());
            lanes.bars.push(Bar::new(node, time, Cell::new(words, tint, is_saved)));
        }
    }
    end_at(&mut lanes.bars, &latest(moment.past.crashes()));
    // Those without the write may be electing another leader.
    let mut others = history::with_silences(moment, history::roles(moment), &|_| true);
    others.retain(|it| !streams && lanes.bars.iter().all(|bar| bar.node != it.node));
    lanes.bars.extend(others);
    lanes
}
