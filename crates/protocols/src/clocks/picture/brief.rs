//! Lanes that follow the posts: messages say their timestamps, a receipt has one only if it leads
//! to a post, and what a clock lacks is written where it shows.

use super::super::protocol_info::{INFO, note};
use super::super::{Clocks, Order, wall_clock_sync};
use super::{LARGE_ERROR, SUMS_MAX};
use crate::shared::declare::past_messages::arrived;
use alloc::format;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, Illustrated, LaneArrow, LaneEvent, Lanes, PastNote, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

type Moment<'a> = Illustrated<'a, Clocks>;

/// How long before a post the lanes begin, if they leave out what was earlier.
const LEAD: Span = Span::millis(2);
/// The hybrid stamp of a receipt stays if a post follows within this time.
const RECENT: Span = Span::millis(50);

/// The lanes have an event for each of the notes, and an arrow for each post.
pub(super) fn reduce(lanes: &mut Lanes, moment: &Moment<'_>, notes: &[PastNote]) {
    let order = moment.config.order;
    let posts: Vec<(NodeId, Time)> = lanes.arrows.iter().map(|it| (it.node, it.time)).collect();
    let mut events = Vec::new();
    for (place, (mut event, &(time, node, told))) in
        core::mem::take(&mut lanes.events).into_iter().zip(notes).enumerate()
    {
        let [wall, lamport, vector, hybrid] = told.args;
        let arrow = lanes.arrows.iter_mut().find(|it| (it.node, it.time) == (node, time));
        if told.kind != note::STAMPS {
            add_ways(lanes, moment, node, time);
        } else if let (Some(arrow), Some(text)) = (arrow, event.words.clone()) {
            let stamp = match order {
                Order::WallClock => wall,
                Order::Lamport => lamport,
                Order::Vector => vector,
                Order::Hybrid => hybrid,
            };
            (arrow.words, arrow.is_stressed) = (
                Some(
                    Phrase::new(if order == Order::WallClock { "carries-time" } else { "carries" })
                        .with("stamp", stamp),
                ),
                true,
            );
            if order == Order::Hybrid {
                // The stamp of the post says the same, in two parts.
                arrow.words = None;
                event.words =
                    Some(Phrase::new("post-at").with_phrase("post", text).with("wall", wall));
            }
        } else {
            if place + SUMS_MAX >= notes.len() {
                explain_receipt(lanes, &mut event, moment, told.args);
            }
            let next = notes[place + 1..].iter().find(|it| it.1 == node);
            let leads_on = match next {
                Some(next) => posts.contains(&(node, next.0)),
                None => posts.iter().all(|it| it.0 != node),
            };
            let is_kept = match order {
                Order::WallClock => event.words.is_some(),
                Order::Hybrid => leads_on && next.is_none_or(|it| it.0.since(time) < RECENT),
                Order::Vector => leads_on || place + SUMS_MAX / 2 >= notes.len(),
                Order::Lamport => true,
            };
            if !is_kept {
                continue;
            }
        }
        events.push(event);
    }
    lanes.events = events;
    lanes.is_to_scale = moment.focus == "pair";
    if moment.focus == "pair" || moment.config.sabotage.ignore_timestamps {
        let first = posts.get(posts.len().saturating_sub(2));
        lanes.since = first.map(|it| Time(it.1.0.saturating_sub(LEAD.0)));
    }
}

/// How long the request for the time and its answer really took, which neither server knows.
fn add_ways(lanes: &mut Lanes, moment: &Moment<'_>, node: NodeId, time: Time) {
    let answers = arrived(moment.past, &INFO, node, "time");
    let Some(answer) = answers.iter().rfind(|it| it.time == time) else { return };
    let requests = arrived(moment.past, &INFO, answer.from, "ask-time");
    let mut between = requests
        .iter()
        .filter(|it| it.from == node && Some(it.time) > answer.asked && it.time < time);
    if let (Some(asked), Some(request), None) = (answer.asked, between.next(), between.next()) {
        let ways = [(answer.from, asked, request.time), (node, request.time, time)];
        lanes.arrows.extend(ways.map(|(to, sent, came)| {
            let words = Phrase::new("took").with("span", came.since(sent));
            LaneArrow::received(to, came, Some(words), Tint::Plain)
        }));
    }
}

/// Marks the counters that a vector has missed, what the wall clock beside a hybrid one showed, or
/// the time until a wall clock has passed the post.
fn explain_receipt(lanes: &mut Lanes, event: &mut LaneEvent, moment: &Moment<'_>, own: [Value; 4]) {
    let (node, order) = (event.node, moment.config.order);
    let carried =
        |id| moment.past.carried(node, event.time).iter().find(|it| it.0 == id).map(|it| it.1);
    if order == Order::Vector && moment.config.sabotage.merge_sender_only {
        let (Value::Label(own), Some(Value::Label(theirs))) = (own[2], carried("vector")) else {
            return;
        };
        let counters =
            |text: &str| -> Vec<u64> { text.split(' ').filter_map(|it| it.parse().ok()).collect() };
        let (own, theirs, mut right) =
            (counters(own.as_str()), counters(theirs.as_str()), Vec::new());
        for (place, (cell, own)) in event.stamp.iter_mut().zip(&own).enumerate() {
            let highest = theirs.get(place).unwrap_or(own).max(own);
            right.push(format!("{highest}"));
            if highest > own {
                (cell.tint, cell.filled, event.tint) = (Tint::Warning, true, Tint::Warning);
            }
        }
        let words = Phrase::new("should-be").with_phrase("right", Phrase::text(right.join(" ")));
        event.words = (event.tint == Tint::Warning).then_some(words);
    } else if order == Order::Hybrid {
        event.words = Some(Phrase::new("own-wall").with("wall", own[0]));
    } else if order == Order::WallClock {
        let (Value::Span(own), Some(Value::Span(theirs))) = (own[0], carried("wall")) else {
            return;
        };
        let disk = &moment.storages[node.index()].disk;
        let wall = wall_clock_sync::shown(disk, moment.clocks[node.index()]).since(Time::ZERO);
        // The end of the bar is known only if the clock has run at the right speed since.
        let is_steady = wall.0.checked_sub(own.0) == Some(moment.now.since(event.time).0);
        let is_free = lanes
            .bars
            .iter()
            .all(|it| it.node != node || it.until.is_some_and(|it| it <= event.time));
        if theirs > own && wall.0 + LARGE_ERROR.0 <= moment.now.0 {
            // Its own clock is the wrong one, and shows less than the stamp of what has just come.
            event.words = Some(Phrase::new("arrives"));
        } else if theirs > own && is_steady && is_free {
            let words = Phrase::new("lags").with("theirs", theirs);
            let mut bar = Bar::new(node, event.time, Cell::new(words, Tint::Warning, false));
            bar.until = Some(event.time + Span(theirs.0 - own.0)).filter(|it| *it <= moment.now);
            lanes.bars.push(bar);
        }
    }
}
