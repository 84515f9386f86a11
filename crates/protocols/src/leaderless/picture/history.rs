//! Clients and replicas on lanes: which copies each replica has had, and which each read has met.

use super::Moment;
use super::requests::{self, ClientRequest, Gap, WRITES};
use crate::leaderless::protocol_info::{INFO, note};
use crate::shared::collections::order::OrderBy;
use crate::shared::declare::lane_bars::{latest, switch};
use crate::shared::declare::service_lanes::arrivals;
use crate::shared::kv::kv_picture::{self, field, hue_of};
use crate::shared::kv::kv_store::Key;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, Figure, FigurePlace, Illustration, LaneArrow, LaneEvent, LaneMessages, Lanes, Noted,
    Phrase, Tint,
};
use faultline_kernel::{NodeId, ShortText, Time, Value};

const LANES_MAX: usize = 4;
/// Of how many of the latest requests the quorums are shown.
const REQUESTS_MAX: usize = 12;
/// How many of the latest writes at a replica are shown. Each is found by a replay.
const WRITES_MAX: usize = 6;

/// A copy that a replica has had from some time on.
pub(super) struct Held {
    pub(super) since: Time,
    pub(super) copy: Value,
}

pub(super) fn show(moment: &Moment<'_>, all: &[ClientRequest], picture: &mut Illustration) {
    let nodes = moment.subject.choose(&moment.node_ids(), LANES_MAX);
    let mut lanes = kv_picture::history(nodes, &["store", "stored", "repair", "handoff"]);
    lanes.sets_others_aside = true;
    // The lanes begin shortly before the first request.
    lanes.since = all.first().map(|first| Time(first.asked.0 - first.asked.0 / 16));
    // What a read writes back would look like a write of its own.
    for Noted { node, time, .. } in latest(moment.notes(&[note::WRITES_BACK])) {
        lanes.arrows.push(LaneArrow::sent(node, time, None, Tint::Quiet).hidden());
    }
    let gaps = requests::gaps(moment, all);
    for replica in moment.config.replicas() {
        add_copies(moment, replica, gaps.iter().find(|gap| gap.node == replica), &mut lanes);
    }
    let requests = &all[all.len().saturating_sub(REQUESTS_MAX)..];
    if moment.config.relaxations.clock_versions {
        add_stamps(moment, &mut lanes);
    } else {
        requests.iter().for_each(|request| add_quorum(moment, request, &mut lanes));
    }
    for &(time, node) in &picture.unpromised {
        let lasts = |gap: &Gap| gap.from <= time && gap.until.is_none_or(|until| time < until);
        if gaps.iter().any(|gap| gap.node == node && lasts(gap)) {
            let words = Some(Phrase::new("is-unpromised"));
            lanes.events.push(LaneEvent::new(node, time, words, Tint::Warning));
        }
    }
    lanes.events.order_by(|event| event.time);
    picture.cards.iter_mut().for_each(|card| card.rows.clear());
    picture.has_much_traffic = false;
    picture.figure = Some(Figure::Lanes(lanes));
    picture.figure_place = FigurePlace::Alone;
}

/// The copies that a replica has had of its only variable. There are none if they do not lead to
/// what is on its disk.
pub(super) fn copies_of(moment: &Moment<'_>, node: NodeId) -> Vec<Held> {
    let disk = &moment.storages[node.index()].disk.copies;
    let Some((&key, present)) = disk.first_key_value().filter(|_| disk.len() == 1) else {
        return Vec::new();
    };
    let present = Value::from(present.label(key));
    let writes = arrivals(moment.past, &INFO, node, WRITES);
    let first = match writes.len() {
        0 => Some(present),
        1..=WRITES_MAX => first_copy(moment, node, key),
        _ => None,
    };
    let mut held = Vec::from_iter(first.map(|copy| Held { since: Time::ZERO, copy }));
    let ignored = moment.notes(&[note::IGNORES_OLDER]);
    let sent = moment.notes(&[note::WRITES, note::WRITES_BY_CLOCK, note::WRITES_BACK]);
    for write in &writes[writes.len().saturating_sub(WRITES_MAX)..] {
        // What a node sends to itself is known only from its note.
        let copy = if write.from == node {
            let own = sent.iter().rfind(|it| it.node == node && it.time <= write.time);
            own.map_or(Value::Nothing, |own| own.value("copy"))
        } else {
            field(&moment.past.carried(node, write.time), "copy")
        };
        let is_ignored = ignored.iter().any(|it| it.node == node && it.time == write.time);
        if !is_ignored && copy != Value::Nothing && held.last().is_none_or(|it| it.copy != copy) {
            held.push(Held { since: write.time, copy });
        }
    }
    if held.last().is_some_and(|last| last.copy == present) { held } else { Vec::new() }
}

/// The copy with which a replica began, if its reply to the first request has told it.
fn first_copy(moment: &Moment<'_>, node: NodeId, key: Key) -> Option<Value> {
    let asker = moment.past.requests().first().filter(|first| first.node != node)?.node;
    let replies = arrivals(moment.past, &INFO, asker, &["found"]);
    let fields = moment.past.carried(asker, replies.iter().find(|it| it.from == node)?.time);
    let Value::Label(value) = field(&fields, "value") else { return None };
    let is_first = field(&fields, "version") == Value::Number(0);
    is_first.then(|| ShortText::format(format_args!("{key}={value}")).into())
}

/// A bar for each copy of a replica, which warns while that is out of date.
fn add_copies(moment: &Moment<'_>, node: NodeId, gap: Option<&Gap>, lanes: &mut Lanes) {
    let copies = copies_of(moment, node);
    let stale = gap.and_then(|gap| Some((copies.iter().rfind(|it| it.since <= gap.from)?, gap)));
    for &Held { since, copy } in &copies {
        let cell = |id, tint| Some(Cell::new(Phrase::new(id).with("copy", copy), tint, false));
        switch(&mut lanes.bars, node, since, cell("has", hue_of(copy)));
        if let Some((_, gap)) = stale.filter(|(held, _)| held.since == since) {
            switch(&mut lanes.bars, node, gap.from, cell("still-has", Tint::Warning));
        }
    }
}

/// When a write had its quorum; or the copies that a read has asked for, and has compared.
fn add_quorum(moment: &Moment<'_>, request: &ClientRequest, lanes: &mut Lanes) {
    let &ClientRequest { node, asked, .. } = request;
    if !request.is_read() {
        let words = Phrase::new("enough-stored").with("count", request.quorum(moment.config));
        let words = Some(words.with("all", moment.config.replica_count()));
        lanes.events.extend(request.done.map(|done| LaneEvent::new(node, done, words, Tint::Good)));
        return;
    }
    let words = Some(Phrase::new("asks").with("key", request.key));
    let question = LaneArrow::sent(node, asked, words, Tint::Plain).stressed();
    let Some(done) = request.done else { return lanes.arrows.push(question) };
    let mut replies = request.copies_found(moment);
    replies.retain(|reply| reply.time <= done);
    let mut compared = Vec::new();
    for reply in &replies {
        let questions = arrivals(moment.past, &INFO, reply.from, &["read"]);
        let heard = questions.iter().find(|it| it.from == node && it.time >= asked);
        let mut held = copies_of(moment, reply.from).into_iter();
        let copy =
            heard.and_then(|heard| held.rfind(|it| it.since <= heard.time)).map(|it| it.copy);
        let tint = copy.map_or(Tint::Plain, hue_of);
        compared.extend(copy.map(|copy| Cell::new(Phrase::of(copy), tint, true)));
        let answer = LaneArrow::received(node, reply.time, copy.map(Phrase::of), tint).stressed();
        lanes.arrows.extend([question.clone(), answer].map(|arrow| arrow.with_peer(reply.from)));
    }
    if replies.len() > 1 && compared.len() == replies.len() {
        let quorum = Phrase::list(replies.iter().map(|reply| Phrase::of(reply.from)));
        let words = Phrase::new("compares").with_phrase("nodes", quorum);
        let mut event = LaneEvent::new(node, done, Some(words), Tint::Plain);
        event.stamp = compared;
        lanes.events.push(event);
    }
}

/// Where versions are times: the stamp of each write, and why a replica has ignored it.
fn add_stamps(moment: &Moment<'_>, lanes: &mut Lanes) {
    lanes.messages = LaneMessages::Only(WRITES);
    let writes = latest(moment.notes(&[note::WRITES_BY_CLOCK]));
    for write in &writes {
        let (copy, stamp) = (write.value("copy"), write.value("time"));
        let words = Some(Phrase::new("stamped-copy").with("copy", copy).with("time", stamp));
        lanes.arrows.push(LaneArrow::sent(write.node, write.time, words, hue_of(copy)).stressed());
        let clock = Some(Phrase::new("clock-says").with("time", stamp));
        lanes.events.push(LaneEvent::new(write.node, write.time, clock, hue_of(copy)));
    }
    for ignored in latest(moment.notes(&[note::IGNORES_OLDER])) {
        let Noted { node, time, .. } = ignored;
        let stamp = |name| {
            let is_it = |it: &&Noted| it.time <= time && it.value("copy") == ignored.value(name);
            writes.iter().rfind(is_it).map(|write| write.value("time"))
        };
        let mut words = stamp("older")
            .zip(stamp("copy"))
            .map(|(older, own)| Phrase::new("is-older").with("older", older).with("own", own));
        // Where a replica ignores its own write, the dot of its clock gets the cross.
        if let Some(own) = lanes.events.iter().position(|it| it.node == node && it.time == time) {
            words = lanes.events.remove(own).words;
        }
        lanes.events.push(LaneEvent::new(node, time, words, Tint::Warning).refusal());
    }
}
