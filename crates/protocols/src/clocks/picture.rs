//! The picture: a lane for each server, with the timestamp of every event by the clock that
//! decides the order.

use super::protocol_info::note;
use super::{Clocks, Config, Disk, Order, Post, post_order, wall_clock_sync};
use alloc::string::String;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, LaneArrow, LaneEvent,
    Lanes, Phrase, Row, Sign, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How many notes are drawn: the latest.
const NOTES_MAX: usize = 60;

pub(super) fn illustrate(moment: &Illustrated<'_, Clocks>) -> Illustration {
    let mut picture = Illustration::default();
    for ((member, node, disk), clock) in moment.nodes().zip(moment.clocks) {
        let disk = node.map_or(disk, |node| &node.durable);
        picture.cards.push(card(moment, member.id, disk, wall_clock_sync::shown(disk, *clock)));
    }
    picture.figure = Some(Figure::Lanes(lanes(moment)));
    picture.figure_place = FigurePlace::Alone;
    picture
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
    card.rows.push(Row::disk("chat", Content::Log(disk.posts.iter().map(post).collect(), 0)));
    match order {
        Order::WallClock => {}
        Order::Lamport => card.rows.push(clock("counter", Phrase::of(disk.clocks.lamport))),
        Order::Vector => {
            let vector = disk.clocks.vector.text();
            card.rows.push(Row::disk("vector", Content::Cells(cells(vector.as_str(), node), 0)));
        }
        Order::Hybrid => card.rows.push(clock("hybrid", Phrase::of(disk.clocks.hybrid))),
    }
    if matches!(order, Order::WallClock | Order::Hybrid) {
        let (id, error) = match wall >= moment.now {
            true => ("ahead", wall.since(moment.now)),
            false => ("behind", moment.now.since(wall)),
        };
        let error = match error.0 {
            0..1_000 => Content::Words(Phrase::new("right"), Tint::Quiet),
            _ => Content::Words(Phrase::new(id).with("error", error), Tint::Warning),
        };
        card.rows.push(clock("wall", time));
        card.rows.push(Row::disk("error", error));
    }
    let (status, tint) = match (post_order::misplaced(&disk.posts).next(), latest.as_slice()) {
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

/// The timestamp by the clock that decides. That of a post is filled, and that of a receipt hollow.
fn stamp(order: Order, node: NodeId, clocks: [Value; 4], is_post: bool) -> Vec<Cell> {
    let [wall, lamport, vector, hybrid] = clocks;
    let shown = match (order, vector) {
        (Order::Vector, Value::Label(text)) => return cells(text.as_str(), node),
        (Order::WallClock, _) => wall,
        (Order::Lamport | Order::Vector, _) => lamport,
        (Order::Hybrid, _) => hybrid,
    };
    [Cell::new(Phrase::of(shown), Tint::node(node), is_post)].into()
}

fn lanes(moment: &Illustrated<'_, Clocks>) -> Lanes {
    let mut lanes = Lanes::new(moment.members.iter().map(|member| member.id).collect());
    let order = moment.config.order;
    lanes.title = Some(Phrase::new(match order {
        Order::WallClock => "by-wall",
        Order::Lamport => "by-lamport",
        Order::Vector => "by-vector",
        Order::Hybrid => "by-hybrid",
    }));
    let kinds = [note::STAMPS, note::SETS_CLOCK, note::IGNORES_TIME, note::REFUSES_POST];
    let (notes, mut requests) = (moment.past.notes(&kinds), moment.past.requests());
    requests.drain(..requests.len().saturating_sub(4 * NOTES_MAX));
    for &(time, node, told) in &notes[notes.len().saturating_sub(NOTES_MAX)..] {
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
                    let words = Phrase::new("it-is").with("time", Span(estimate.0 - error.0));
                    lanes.arrows.push(LaneArrow::received(node, time, Some(words), Tint::Plain));
                }
                event.words = Some(Phrase::new("sets").with("after", second));
            }
            note::IGNORES_TIME => event = warning(Phrase::new("too-slow")),
            _ => event = warning(Phrase::new("refuses").with("text", first)),
        }
        lanes.events.push(event);
    }
    lanes
}
