//! The picture: a lane for each server, with the timestamp of every event by the clock that
//! decides the order. The other focuses have only the timestamps that lead to a post.

mod brief;
mod chain;
mod headline;
mod latest;
mod table;

use super::protocol_info::{INFO, note};
use super::{Clocks, Config, Disk, Order, Post, post_order, wall_clock_sync};
use crate::shared::declare::past_messages::{arrived, number};
use alloc::string::String;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, LaneArrow, LaneEvent,
    Lanes, PastNote, Phrase, Row, Sign, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How many notes are drawn: the latest.
const NOTES_MAX: usize = 60;
/// How many receipts are explained: the latest.
const SUMS_MAX: usize = 8;
/// From this error on, a wall clock is the first thing to see.
const LARGE_ERROR: Span = Span::millis(10);

pub(super) fn illustrate(moment: &Illustrated<'_, Clocks>) -> Illustration {
    let mut picture = Illustration::default();
    picture.has_quiet_clients = true;
    for ((member, node, disk), clock) in moment.nodes().zip(moment.clocks) {
        let disk = node.map_or(disk, |node| &node.durable);
        picture.cards.push(card(moment, member.id, disk, wall_clock_sync::shown(disk, *clock)));
    }
    if moment.focus == "chain" && moment.config.order == Order::Lamport {
        chain::add(&mut picture, moment);
        return picture;
    } else if moment.focus == "table" {
        table::add(&mut picture, moment);
        return picture;
    }
    let counting = latest::headline(moment).filter(|_| is_of_latest(moment));
    picture.tally = Some(counting.unwrap_or_else(|| headline::of(moment)));
    picture.stage_needed = (moment.members.len() <= 3).then_some([740, 440]);
    picture.figure = Some(Figure::Lanes(lanes(moment)));
    picture.figure_place = FigurePlace::Alone;
    picture
}

/// Whether the lanes show which post counts.
fn is_of_latest(moment: &Illustrated<'_, Clocks>) -> bool {
    moment.focus == "latest" && moment.config.order == Order::WallClock
}

/// How many servers have a lane.
fn shown(moment: &Illustrated<'_, Clocks>) -> usize {
    if moment.focus == "pair" { 2 } else { moment.members.len() }
}

fn card(moment: &Illustrated<'_, Clocks>, node: NodeId, disk: &Disk, wall: Time) -> Card {
    let Config { order, .. } = *moment.config;
    let latest = order.latest(&disk.posts);
    let post = |post: &Post| {
        Cell::new(Phrase::of(post.text), Tint::node(post.id.node), latest.contains(post))
    };
    let clock = |label, words| Row::disk(label, Content::plain(words));
    let time = Phrase::of(wall.since(Time::ZERO));
    let mut card = Card::new(Sign::new("MessagesSquare"), None);
    if !matches!(moment.focus, "pair" | "table") && !is_of_latest(moment) {
        card.rows.push(Row::disk("chat", Content::Log(disk.posts.iter().map(post).collect(), 0)));
    }
    match order {
        Order::WallClock => {}
        Order::Lamport => card.rows.push(clock("counter", Phrase::of(disk.clocks.lamport))),
        Order::Vector => {
            let vector = disk.clocks.vector.text();
            card.rows.push(Row::disk("vector", Content::Cells(cells(vector.as_str(), node), 0)));
        }
        Order::Hybrid if !moment.focus.is_empty() => {}
        Order::Hybrid => card.rows.push(clock("hybrid", Phrase::of(disk.clocks.hybrid))),
    }
    let has_time = matches!(order, Order::WallClock | Order::Hybrid);
    card.rows.extend(has_time.then(|| clock("wall", time)));
    let (side, error) = match wall >= moment.now {
        true => ("ahead", wall.since(moment.now)),
        false => ("behind", moment.now.since(wall)),
    };
    card.is_filled = has_time && error >= LARGE_ERROR;
    let (status, tint) = match (post_order::misplaced(&disk.posts).next(), latest.as_slice()) {
        _ if card.is_filled => (Some(Phrase::new(side).with("error", error)), Tint::Warning),
        _ if has_time && error >= Span::millis(1) => {
            (Some(Phrase::new(side).with("error", error)), Tint::node(node))
        }
        _ if has_time => (Some(Phrase::new("right")), Tint::node(node)),
        (Some(_), _) => (Some(Phrase::new("misplaced")), Tint::Warning),
        (None, [_, _, ..]) => (Some(Phrase::new("concurrent")), Tint::Warning),
        (None, [last]) => (Some(Phrase::new("last").with("text", last.text)), Tint::node(node)),
        (None, []) => (None, Tint::node(node)),
    };
    (card.status, card.tint) = (status, Some(tint));
    card
}

/// The counters of a vector, each in the colour of its server. The node's own one is filled.
fn cells(vector: &str, own: NodeId) -> Vec<Cell> {
    let cell = |(counter, node): (&str, NodeId)| {
        Cell::new(Phrase::text(String::from(counter)), Tint::node(node), node == own)
    };
    vector.split(' ').filter(|it| !it.is_empty()).zip((0..).map(NodeId)).map(cell).collect()
}

/// The time and the counter. Filled is the one that has moved on.
fn hybrid_cells(hybrid: Value, node: NodeId) -> Vec<Cell> {
    let Value::Label(text) = hybrid else { return Vec::new() };
    let (time, counter) = text.as_str().split_once(" + ").unwrap_or((text.as_str(), "0"));
    let counted = Phrase::new("count").with_phrase("counter", Phrase::text(counter.into()));
    let parts = [(Phrase::text(time.into()), counter == "0"), (counted, counter != "0")];
    parts.map(|(text, filled)| Cell::new(text, Tint::node(node), filled)).into()
}

/// The timestamp by the clock that decides. That of a post is filled, and that of a receipt hollow.
fn stamp(order: Order, node: NodeId, clocks: [Value; 4], is_post: bool) -> Vec<Cell> {
    let [wall, lamport, vector, hybrid] = clocks;
    let shown = match (order, vector) {
        (Order::Vector, Value::Label(text)) => return cells(text.as_str(), node),
        (Order::Hybrid, _) => return hybrid_cells(hybrid, node),
        (Order::WallClock, _) => wall,
        (Order::Lamport | Order::Vector, _) => lamport,
    };
    [Cell::new(Phrase::of(shown), Tint::node(node), is_post)].into()
}

fn lanes(moment: &Illustrated<'_, Clocks>) -> Lanes {
    let mut lanes = Lanes::new(moment.members.iter().take(shown(moment)).map(|it| it.id).collect());
    lanes.sets_others_aside = true;
    let order = moment.config.order;
    lanes.has_wide_cards = true;
    let kinds = [note::STAMPS, note::SETS_CLOCK, note::IGNORES_TIME, note::REFUSES_POST];
    let (notes, mut requests) = (moment.past.notes(&kinds), moment.past.requests());
    requests.drain(..requests.len().saturating_sub(4 * NOTES_MAX));
    let notes = &notes[notes.len().saturating_sub(NOTES_MAX)..];
    for &(time, node, told) in notes {
        let [first, second, _, error] = told.args;
        let warning = |words| LaneEvent::new(node, time, Some(words), Tint::Warning);
        let mut event = LaneEvent::new(node, time, None, Tint::node(node));
        match told.kind {
            note::STAMPS => {
                // A server answers in the step in which it posts.
                let posted = requests.iter().position(|it| {
                    it.node == node
                        && (it.asked == time || it.answer.is_some_and(|it| it.0 == time))
                });
                let text = posted.map(|place| requests.remove(place).args[0]);
                event.words = text.map(|text| Phrase::new("post").with("text", text));
                event.stamp = stamp(order, node, told.args, text.is_some());
                lanes.arrows.extend(text.map(|_| LaneArrow::sent(node, time, None, event.tint)));
            }
            note::SETS_CLOCK => {
                if let (Value::Span(estimate), Value::Span(error)) = (second, error) {
                    let told = Span(estimate.0.saturating_sub(error.0));
                    event.words = Some(Phrase::new("sets").with("told", told).with("half", error));
                    let set = Phrase::new("about").with("time", second).with("error", error);
                    event.stamp.push(Cell::new(set, event.tint, true));
                }
                let answers = arrived(moment.past, &INFO, node, "time");
                let asked = answers.iter().rev().find(|it| it.time == time).and_then(|it| it.asked);
                let words = Phrase::new("round-trip").with("span", told.args[2]);
                lanes.bars.extend(asked.map(|asked| {
                    let mut bar = Bar::new(node, asked, Cell::new(words, event.tint, false));
                    bar.until = Some(time);
                    bar
                }));
            }
            note::IGNORES_TIME => event = warning(Phrase::new("too-slow")),
            _ => event = warning(Phrase::new("refuses").with("text", first)),
        }
        lanes.events.push(event);
    }
    if order == Order::Lamport {
        add_sums(&mut lanes, moment, notes);
    }
    if is_of_latest(moment) {
        latest::add(&mut lanes, moment, notes);
    } else if !moment.focus.is_empty() {
        brief::reduce(&mut lanes, moment, notes);
    }
    lanes.events.retain(|event| event.node.index() < shown(moment));
    lanes.bars.retain(|bar| bar.node.index() < shown(moment));
    lanes
}

/// Writes at each receipt how Lamport's clock has come to its number.
fn add_sums(lanes: &mut Lanes, moment: &Illustrated<'_, Clocks>, notes: &[PastNote]) {
    let first = notes.len().saturating_sub(SUMS_MAX);
    for (place, (event, &(time, node, told))) in lanes.events.iter_mut().zip(notes).enumerate() {
        let mut earlier = notes[..place].iter().rev();
        let before =
            earlier.find(|it| it.1 == node && it.2.kind == note::STAMPS).map(|it| it.2.args[1]);
        let (Value::Number(own), Value::Number(after)) =
            (before.unwrap_or(Value::Number(0)), told.args[1])
        else {
            continue;
        };
        if place >= first
            && event.words.is_none()
            && let Some(theirs) = number(&moment.past.carried(node, time), "lamport")
        {
            let is_ignored = moment.config.sabotage.ignore_timestamps;
            let (id, from) = if is_ignored { ("adds", own) } else { ("higher", own.max(theirs)) };
            let words = Phrase::new(id)
                .with("own", own)
                .with("theirs", theirs)
                .with("right", theirs.saturating_add(1));
            // A lost disk has reset the counter without a note.
            event.words = (after == from + 1 && (!is_ignored || theirs >= after)).then_some(words);
            if is_ignored && event.words.is_some() {
                event.tint = Tint::Warning;
            }
        }
    }
}
