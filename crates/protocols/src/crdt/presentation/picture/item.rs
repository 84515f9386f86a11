//! One item of the set along the time: the one that was removed last, or else added last.

use super::changes::{self, Cause, Change};
use super::contents::{tag, tint};
use super::{Moment, history, kind_of, show_lanes, with_lanes};
use crate::crdt::protocol_info::note;
use crate::crdt::{Data, Message, Replica};
use crate::shared::presentation::box_lines::{replace_status, set_box_lines};
use crate::shared::presentation::lane_bars::switch;
use crate::shared::presentation::lane_order::move_to_middle;
use faultline_kernel::illustration::{
    Cell, Density, Illustration, LaneArrow, LaneEvent, LaneMessages, Lanes, Phrase, Tint,
};
use faultline_kernel::{Span, Value};

/// How long before the removal the lanes begin.
const LEAD: Span = Span::millis(25);
/// How many tags a bar names.
const TAGS_MAX: usize = 2;

/// A bar for each state of the item, and an arrow for each copy that disagreed with its receiver.
pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>, replicas: &[&Replica]) {
    let mut lanes = Lanes::new(with_lanes(moment));
    lanes.messages = LaneMessages::Only(&[]);
    if let Some(&node) = moment.subject.required.first() {
        move_to_middle(&mut lanes, node);
    }
    let requests = moment.past.requests();
    let last = |id| requests.iter().rfind(|request| kind_of(request) == id);
    let request = last("remove").or_else(|| last("add"));
    match request.zip(changes::retrace(moment, replicas)) {
        Some((request, changes)) => {
            let [item, ..] = request.args;
            lanes.since = Some(request.asked - LEAD);
            for change in &changes {
                add_change(&mut lanes, moment, change, item);
            }
            add_flights(&mut lanes, moment, replicas, item);
        }
        // Without an item to follow, the lanes say what the replicas have done.
        None => lanes.events = history::lanes(moment, replicas).events,
    }
    picture.tally = None;
    // The bars have the tombstones, and the count of updates includes those of other items.
    for card in &mut picture.cards {
        card.rows.truncate(1);
        replace_status(card, None);
        card.tint = None;
    }
    set_box_lines(picture, 1);
    show_lanes(picture, lanes);
    picture.density = picture.density.and(Some(Density::Sparse));
}

fn add_change(lanes: &mut Lanes, moment: &Moment<'_>, change: &Change, item: Value) {
    let Change { time, node, cause, .. } = *change;
    let named = |id| Phrase::new(id).with("item", item);
    let before = state(moment, &change.before.data, item);
    let after = state(moment, &change.after.data, item);
    let has_changed = before != after;
    if has_changed {
        let is_back = cause.is(note::FORGETS_REMOVAL);
        let warning = is_back.then(|| Cell::new(named("is-back"), Tint::Warning, true));
        switch(&mut lanes.bars, node, time, warning.or(after));
        lanes.events.extend(matches!(cause, Cause::Request(_)).then(|| cause.event()));
    }
    let Some((from, copy)) = &change.received else { return };
    let Some(sent) = state(moment, &copy.data, item) else { return };
    if !lanes.nodes.contains(from) || before.as_ref().is_some_and(|own| own.text == sent.text) {
        return;
    }
    let arrow = LaneArrow::received(node, time, Some(sent.text), sent.tint);
    lanes.arrows.push(arrow.with_peer(*from).stressed());
    if !has_changed {
        let event = |id| LaneEvent::new(node, time, Some(named(id)), Tint::Plain);
        lanes.events.push(match before.is_some_and(|own| own.filled) {
            true if moment.config.unite_sets => event("united"),
            true => event("keeps-item").refusal(),
            false => event("keeps-tombstone").refusal(),
        });
    }
}

fn add_flights(lanes: &mut Lanes, moment: &Moment<'_>, replicas: &[&Replica], item: Value) {
    for &(from, to, message) in &moment.in_flight {
        let Message::State { state: copy } = message else { continue };
        let own = state(moment, &replicas[to.index()].data, item);
        let sent = state(moment, &copy.data, item).filter(|sent| own.as_ref() != Some(sent));
        lanes.arrows.extend(sent.map(|it| LaneArrow::in_flight(from, to, Some(it.text), it.tint)));
    }
}

/// What these data have of the item. Where a merge ignores tags and tombstones, so does this.
fn state(moment: &Moment<'_>, data: &Data, item: Value) -> Option<Cell> {
    let entries = data.set.entries.iter().rev().filter(|(_, it)| Value::from(**it) == item);
    let stamps = entries.map(|(stamp, _)| *stamp);
    let is_there = stamps.clone().any(|stamp| data.set.has(&stamp));
    let tags = stamps.filter(|stamp| data.set.has(stamp) == is_there).take(TAGS_MAX);
    let newest = tags.clone().next()?;
    // A tombstone keeps the colour of its tag.
    let (id, colour) = match (is_there, moment.config.unite_sets) {
        (true, true) => ("has-item", tint(newest.by)),
        (false, true) => ("lacks-item", Tint::Quiet),
        (true, false) => ("tagged-item", Tint::Hue(newest.clock)),
        (false, false) => ("tombstone-for", Tint::Hue(newest.clock)),
    };
    let words = Phrase::new(id).with("item", item).with_phrase("tags", Phrase::list(tags.map(tag)));
    Some(Cell::new(words, colour, is_there))
}
