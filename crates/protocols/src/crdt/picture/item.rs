//! One item of the set along the time: the one that was removed last, or else added last.

use super::changes::{Cause, Change};
use super::history::words;
use super::parts::tag;
use super::{Moment, tint};
use crate::crdt::protocol_info::{INFO, note};
use crate::crdt::{Data, Message};
use crate::shared::declare::lane_bars::switch;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How long before the removal the lanes begin.
const LEAD: Span = Span::millis(25);
/// How many tags a bar names.
const TAGS_MAX: usize = 2;

/// What these data have of the item. Where a merge ignores tags and tombstones, so does this.
fn look(moment: &Moment<'_>, data: &Data, item: Value) -> Option<Cell> {
    let entries =
        || data.set.entries.iter().filter(|it| Value::from(*it.1) == item).map(|it| *it.0);
    let last = entries().rfind(|it| data.set.has(it));
    let tags = entries().rev().filter(|it| data.set.has(it) == last.is_some()).take(TAGS_MAX);
    let id = match (last.is_some(), moment.config.unite_sets) {
        _ if entries().next().is_none() => return None,
        (true, true) => "has-item",
        (false, true) => "lacks-item",
        (true, false) => "tagged-item",
        (false, false) => "tombstone-for",
    };
    let words = Phrase::new(id).with("item", item).with_phrase("tags", Phrase::list(tags.map(tag)));
    let colour = |clock, by| if moment.config.unite_sets { tint(by) } else { Tint::Hue(clock) };
    // A tombstone keeps the colour of its tag.
    let tagged = last.or_else(|| entries().next_back().filter(|_| !moment.config.unite_sets));
    Some(Cell::new(words, tagged.map_or(Tint::Quiet, |it| colour(it.clock, it.by)), last.is_some()))
}

/// A bar for each state of the item, and an arrow for each copy that disagreed with its receiver.
pub(super) fn lanes(moment: &Moment<'_>, nodes: Vec<NodeId>, changes: &[Change]) -> Lanes {
    let mut lanes = Lanes::new(nodes);
    (lanes.messages, lanes.sets_others_aside) = (LaneMessages::Only(&[]), true);
    let requests = moment.past.requests();
    let last = |id| requests.iter().rfind(|it| INFO.requests[usize::from(it.kind)].id == id);
    let Some(request) = last("remove").or_else(|| last("add")) else { return lanes };
    lanes.since = Some(Time(request.asked.0.saturating_sub(LEAD.0)));
    let look = |data: &Data| look(moment, data, request.args[0]);
    let nodes = lanes.nodes.clone();
    for change in changes.iter().filter(|it| nodes.contains(&it.node)) {
        let &Change { time, node, cause, .. } = change;
        let (before, mut after) = (look(&change.before.data), look(&change.after.data));
        let sent =
            change.received.as_ref().and_then(|(from, copy)| Some((*from, look(&copy.data)?)));
        let sent = sent.filter(|it| before.as_ref().is_none_or(|own| own.text != it.1.text));
        let is_same = before == after;
        let is_lost = matches!(cause, Cause::Note(told) if told.kind == note::FORGETS_REMOVAL);
        if let Some(cell) = after.as_mut().filter(|_| is_lost && !is_same) {
            *cell = Cell::new(
                Phrase::new("is-back").with("item", request.args[0]),
                Tint::Warning,
                true,
            );
        }
        if !is_same {
            switch(&mut lanes.bars, node, time, after);
        }
        if let Some((from, cell)) = sent.filter(|it| nodes.contains(&it.0)) {
            let arrow = LaneArrow::received(node, time, Some(cell.text), cell.tint);
            lanes.arrows.push(arrow.with_peer(from).stressed());
            let id = match before.is_some_and(|it| it.filled) {
                true if moment.config.unite_sets => "united",
                true => "keeps-item",
                false => "keeps-tombstone",
            };
            let words = Phrase::new(id).with("item", request.args[0]);
            let mut event = LaneEvent::new(node, time, Some(words), Tint::Plain);
            event.is_refusal = !moment.config.unite_sets;
            lanes.events.extend(is_same.then_some(event));
        } else if !is_same && matches!(cause, Cause::Request(_)) {
            lanes.events.push(LaneEvent::new(node, time, Some(words(cause).0), Tint::Plain));
        }
    }
    for &(from, to, message) in &moment.in_flight {
        let Message::State { state } = message else { continue };
        let own = look(&moment.storages[to.index()].disk.replica.data);
        let sent = look(&state.data).filter(|it| own.as_ref() != Some(it));
        lanes.arrows.extend(sent.map(|it| LaneArrow::in_flight(from, to, Some(it.text), it.tint)));
    }
    lanes
}
