//! Clients and replicas on lanes: which copies each read has met.

use super::Moment;
use super::quorums::is_read;
use crate::leaderless::protocol_info::{INFO, note};
use crate::shared::declare::lane_bars::switch;
use crate::shared::declare::service_lanes::arrivals;
use crate::shared::kv::kv_picture::{self, field, hue_of};
use crate::shared::kv::kv_store::Key;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, LaneArrow, LaneEvent, Lanes, PastNote, PastRequest, Phrase, Tint,
};
use faultline_kernel::{NodeId, ShortText, Time, Value};

/// Of how many of the latest requests the arrows are told apart.
const REQUESTS_MAX: usize = 12;
/// How many arrivals at a node the past has at most.
const ARRIVALS_KNOWN: usize = 512;
/// The messages that bring a copy to be stored, and how many of the latest are looked at.
const WRITES: [&str; 3] = ["store", "repair", "handoff"];
const WRITES_MAX: usize = 6;

pub(super) fn lanes(
    moment: &Moment<'_>,
    requests: &[PastRequest],
    weak_reads: &[(Time, NodeId)],
) -> Lanes {
    let by_clock = moment.config.relaxations.clock_versions;
    let nodes = moment.members.iter().map(|member| member.id).collect();
    let messages: &[&str] =
        if by_clock { &WRITES } else { &["store", "stored", "repair", "handoff"] };
    let mut lanes = kv_picture::history(nodes, messages);
    lanes.since = requests.first().map(|it| Time(it.asked.0 - it.asked.0 / 16));
    let latest = &requests[requests.len().saturating_sub(REQUESTS_MAX)..];
    // What a read writes back would look like a write of its own.
    let back = moment.past.notes(&[note::WRITES_BACK]);
    lanes
        .arrows
        .extend(back.iter().map(|it| LaneArrow::sent(it.1, it.0, None, Tint::Quiet).hidden()));
    let behind = out_of_date(moment, requests);
    lanes.bars = moment.config.replicas().flat_map(|it| holdings(moment, it, &behind)).collect();
    if by_clock {
        add_stamps(moment, &mut lanes);
    } else {
        kv_picture::add_events(&mut lanes, quorums_reached(moment, latest));
        for read in latest.iter().filter(|it| is_read(it)) {
            add_read(moment, read, &mut lanes);
        }
    }
    let is_old = |(time, node): &&(Time, NodeId)| {
        behind.iter().any(|it| it.0 == *node && it.1 <= *time && it.2.is_none_or(|end| *time < end))
    };
    let weak = |&(time, node)| LaneEvent::new(node, time, Some(Phrase::new("weak")), Tint::Warning);
    kv_picture::add_events(&mut lanes, weak_reads.iter().filter(is_old).map(weak));
    lanes
}

/// The copies that a replica has had of its only variable, each from its arrival on. There are none
/// if they do not lead to what is on its disk.
fn copies_of(moment: &Moment<'_>, node: NodeId) -> Vec<(Time, Value)> {
    let disk = &moment.storages[node.index()].disk.copies;
    let Some((key, present)) = disk.iter().next().filter(|_| disk.len() == 1) else {
        return Vec::new();
    };
    let (present, mut all) = (Value::from(present.label(*key)), Vec::new());
    let writes = arrivals(moment.past, &INFO, node, &WRITES);
    if writes.len() <= WRITES_MAX {
        let first = if writes.is_empty() { Some(present) } else { first_copy(moment, node, *key) };
        all.extend(first.map(|copy| (Time::ZERO, copy)));
    }
    let ignored = moment.past.notes(&[note::IGNORES_OLDER]);
    for write in &writes[writes.len().saturating_sub(WRITES_MAX)..] {
        let copy = stored_copy(moment, node, write.time, write.from == node);
        let is_ignored = ignored.iter().any(|it| (it.0, it.1) == (write.time, node));
        if !is_ignored && copy != Value::Nothing && all.last().is_none_or(|it| it.1 != copy) {
            all.push((write.time, copy));
        }
    }
    if all.last().is_some_and(|it| it.1 == present) { all } else { Vec::new() }
}

/// What a node was given to store at this time. If it sent that itself, its note tells.
fn stored_copy(moment: &Moment<'_>, node: NodeId, time: Time, is_own: bool) -> Value {
    if !is_own {
        return field(&moment.past.carried(node, time), "copy");
    }
    let notes = moment.past.notes(&[note::WRITES, note::WRITES_BY_CLOCK, note::WRITES_BACK]);
    notes.iter().rfind(|it| it.1 == node && it.0 <= time).map_or(Value::Nothing, |it| it.2.args[0])
}

/// The copy with which a replica began, if its reply to the first request has told it.
fn first_copy(moment: &Moment<'_>, node: NodeId, key: Key) -> Option<Value> {
    let asker = moment.past.requests().first()?.node;
    let reply =
        arrivals(moment.past, &INFO, asker, &["found"]).into_iter().find(|it| it.from == node)?;
    let fields = moment.past.carried(asker, reply.time);
    let Value::Label(value) = field(&fields, "value") else { return None };
    let is_first = node != asker && field(&fields, "version") == Value::Number(0);
    is_first.then(|| ShortText::format(format_args!("{key}={value}")).into())
}

/// A bar for each copy of a replica, which warns while that is out of date.
fn holdings(
    moment: &Moment<'_>,
    node: NodeId,
    behind: &[(NodeId, Time, Option<Time>)],
) -> Vec<Bar> {
    let (copies, mut bars) = (copies_of(moment, node), Vec::new());
    let since = behind.iter().find(|it| it.0 == node).map(|it| it.1);
    for (place, &(time, copy)) in copies.iter().enumerate() {
        let cell = |id, tint| Some(Cell::new(Phrase::new(id).with("copy", copy), tint, false));
        switch(&mut bars, node, time, cell("has", hue_of(copy)));
        let lasts =
            |since: &Time| time <= *since && copies.get(place + 1).is_none_or(|it| *since < it.0);
        if let Some(since) = since.filter(lasts) {
            switch(&mut bars, node, since, cell("still-has", Tint::Warning));
        }
    }
    bars
}

/// The moments at which writes had their quorums.
fn quorums_reached(
    moment: &Moment<'_>,
    requests: &[PastRequest],
) -> impl Iterator<Item = LaneEvent> {
    let mut notes = moment.past.notes(&[note::IS_STORED]);
    notes.retain(|(time, node, _)| {
        let answers =
            |it: &PastRequest| it.node == *node && it.answer.is_some_and(|it| it.0 == *time);
        requests.iter().any(|it| answers(it) && !is_read(it))
    });
    let all = moment.config.replica_count();
    notes.into_iter().map(move |(time, node, told)| {
        let words = Phrase::new("reached").with("count", told.args[0]).with("all", all);
        LaneEvent::new(node, time, Some(words), Tint::Good)
    })
}

/// The replicas that no write had reached since the last confirmed one was asked for, each from
/// that confirmation until a write did reach it.
pub(super) fn out_of_date(
    moment: &Moment<'_>,
    requests: &[PastRequest],
) -> Vec<(NodeId, Time, Option<Time>)> {
    let confirmed = |write: &PastRequest| {
        let (time, kind, _) = write.answer.filter(|_| !is_read(write))?;
        INFO.answers[usize::from(kind)].done.then_some((write.asked, time))
    };
    let Some((asked, done)) = requests.iter().rev().find_map(confirmed) else { return Vec::new() };
    let gap = |node: NodeId| {
        let arrivals = moment.past.arrivals(node);
        let is_known = arrivals.len() < ARRIVALS_KNOWN || arrivals[0].time < asked;
        let mut since = arrivals.iter().filter(|it| it.time >= asked);
        let write = since.find(|it| WRITES.contains(&INFO.messages[usize::from(it.kind)].id));
        let until = write.map(|it| it.time);
        (is_known && until.is_none_or(|it| it > done)).then_some((node, done, until))
    };
    let all = moment.members.iter().map(|it| it.id);
    all.filter(|it| moment.config.is_replica(*it)).filter_map(gap).collect()
}

/// The questions and the copies that went into the answer of a read, and what it has compared.
/// While it is open, or if it has failed, all its questions are drawn.
fn add_read(moment: &Moment<'_>, read: &PastRequest, lanes: &mut Lanes) {
    let question = LaneArrow::sent(
        read.node,
        read.asked,
        Some(Phrase::new("asks").with("key", read.args[0])),
        Tint::Plain,
    )
    .stressed();
    let Some((end, ..)) = read.answer.filter(|it| INFO.answers[usize::from(it.1)].done) else {
        return lanes.arrows.push(question);
    };
    let mut used = arrivals(moment.past, &INFO, read.node, &["found"]);
    used.retain(|it| it.asked == Some(read.asked) && it.time <= end);
    let mut compared = Vec::new();
    for reply in &used {
        let questions = arrivals(moment.past, &INFO, reply.from, &["read"]);
        let asked = questions.iter().find(|it| it.from == read.node && it.time >= read.asked);
        let copies = copies_of(moment, reply.from);
        let copy =
            asked.and_then(|asked| copies.iter().rfind(|it| it.0 <= asked.time)).map(|it| it.1);
        compared.push(copy.map(|it| Cell::new(Phrase::of(it), hue_of(it), true)));
        if reply.from != read.node {
            lanes.arrows.push(question.clone().with_peer(reply.from));
            let answer = LaneArrow::received(
                read.node,
                reply.time,
                copy.map(Phrase::of),
                copy.map_or(Tint::Plain, hue_of),
            );
            lanes.arrows.push(answer.with_peer(reply.from).stressed());
        }
    }
    if let Some(stamp) = compared.into_iter().collect::<Option<Vec<_>>>().filter(|it| it.len() > 1)
    {
        let quorum = Phrase::list(used.iter().map(|it| Phrase::of(it.from)));
        let words = Phrase::new("compares").with_phrase("quorum", quorum);
        let mut event = LaneEvent::new(read.node, end, Some(words), Tint::Plain);
        event.stamp = stamp;
        kv_picture::add_events(lanes, core::iter::once(event));
    }
}

/// The stamp of each write, on its arrows too, and why a replica has ignored it.
fn add_stamps(moment: &Moment<'_>, lanes: &mut Lanes) {
    let notes = moment.past.notes(&[note::WRITES_BY_CLOCK, note::IGNORES_OLDER]);
    let notes = &notes[notes.len().saturating_sub(4 * REQUESTS_MAX)..];
    for (place, &(time, node, told)) in notes.iter().enumerate() {
        let stamp = |copy: Value| {
            let is_it = |it: &&PastNote| it.2.kind == note::WRITES_BY_CLOCK && it.2.args[0] == copy;
            Some(notes[..place].iter().rfind(is_it)?.2.args[1])
        };
        let [copy, second, ..] = told.args;
        if told.kind == note::WRITES_BY_CLOCK {
            let words = Phrase::new("stamps").with("copy", copy).with("time", second);
            lanes.arrows.push(LaneArrow::sent(node, time, Some(words), hue_of(copy)).stressed());
            let clock = Phrase::new("clock-says").with("time", second);
            lanes.events.push(LaneEvent::new(node, time, Some(clock), hue_of(copy)));
            continue;
        }
        let words = match stamp(copy).zip(stamp(second)) {
            Some((older, own)) => Phrase::new("is-older").with("older", older).with("own", own),
            None => Phrase::new("ignores").with("copy", copy),
        };
        // Where a replica ignores its own write, the dot of its clock gets the cross.
        let is_own = notes[..place].last().is_some_and(|it| (it.0, it.1) == (time, node));
        match lanes.events.last_mut().filter(|_| is_own) {
            Some(clock) => (clock.tint, clock.is_refusal) = (Tint::Warning, true),
            None => {
                lanes.events.push(LaneEvent::new(node, time, Some(words), Tint::Warning).refusal());
            }
        }
    }
}
