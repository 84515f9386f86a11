//! Writes along the time: who has the latest, and whose disk is still busy with it.

use super::{Moment, all_servers, history, latest_notes, logs, note, number, pipeline};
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
    if streams {
        pipeline::add(moment, &mut lanes);
        return lanes;
    }
    let last = |kind| notes.iter().rposition(|it| it.2.kind == kind);
    let Some(place) = last(kinds[0]).or(last(kinds[1])) else { return lanes };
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
        let words = Some(Phrase::new("stored"));
        let reply = LaneArrow::sent(node, time, words, Tint::Good);
        lanes.arrows.extend(is_stored.then(|| reply.stressed()));
        let storage = &moment.storages[node.index()];
        let is_saved = logs::is_saved(storage, index, term as u32);
        let has_it = (at == place || (is_stored && number(it.args[2]) >= index))
            && (is_saved || storage.disk.log.last_index() < index);
        if it.kind == note::COMMITS && lanes.clients_above == 0 {
            let mut event = LaneEvent::new(node, time, None, Tint::Good);
            event.stamp.push(Cell::new(Phrase::new("is-committed"), Tint::Good, true));
            lanes.events.push(event);
        } else if has_it && lanes.bars.iter().all(|bar| bar.node != node) {
            let id = if storage.node.is_some() { "is-writing" } else { "never-saved" };
            let (id, tint) = if is_saved { ("has", Tint::Hue(term)) } else { (id, Tint::Warning) };
            let words = Phrase::new(id).with_phrase("it", what.clone());
            lanes.bars.push(Bar::new(node, time, Cell::new(words, tint, is_saved)));
        }
    }
    end_at(&mut lanes.bars, &latest(moment.past.crashes()));
    for (time, node, _) in latest_notes(moment, &[note::GRANTS_VOTE]) {
        let yes = LaneArrow::sent(node, time, Some(Phrase::new("yes")), Tint::Good);
        lanes.arrows.extend((time > written).then(|| yes.stressed()));
    }
    for (time, node, _) in latest_notes(moment, &[note::BECOMES_LEADER]) {
        let first = LaneArrow::sent(node, time, None, Tint::Quiet).hidden();
        lanes.arrows.extend((time > written).then_some(first));
    }
    // Those without the write may be electing another leader.
    let mut others = history::with_silences(moment, history::roles(moment), &|_| true);
    others.retain(|it| lanes.bars.iter().all(|bar| bar.node != it.node));
    lanes.bars.extend(others);
    lanes
}
