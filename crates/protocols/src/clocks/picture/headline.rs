//! The line above the lanes: the end of the chat, and the comparison that has put it in order.

use super::super::protocol_info::note;
use super::super::{Clocks, Order, Post, post_order};
use super::shown;
use faultline_kernel::illustration::{Illustrated, Phrase, Tint};
use faultline_kernel::{NodeId, Span, Value};

/// How many posts it has: the latest.
const POSTS_MAX: usize = 4;

/// It is about the last server that has a lane, or about all if they agree.
pub(super) fn of(moment: &Illustrated<'_, Clocks>) -> (Phrase, Tint) {
    let order = moment.config.order;
    let Some((member, _, disk)) = moment.nodes().take(shown(moment)).last() else {
        return Default::default();
    };
    let (clock, field) = match order {
        Order::WallClock => ("by-wall", 0),
        Order::Lamport => ("by-lamport", 1),
        Order::Vector => ("by-vector", 2),
        Order::Hybrid => ("by-hybrid", 3),
    };
    let stamp = |post: &Post| post.timestamps.values()[field];
    // The lanes have a hybrid timestamp in its two parts.
    let id = if order == Order::Hybrid { "post" } else { "stamped" };
    let stamped = |post: &Post| Phrase::new(id).with("text", post.text).with("stamp", stamp(post));
    let posts = &disk.posts[disk.posts.len().saturating_sub(POSTS_MAX)..];
    let then = |before: Phrase, two: &[Post]| {
        let is_lower = match order {
            Order::Vector => two[0].timestamps.vector.is_before(two[1].timestamps.vector),
            Order::WallClock | Order::Lamport | Order::Hybrid => stamp(&two[0]) != stamp(&two[1]),
        };
        let words = Phrase::new(if is_lower { "then" } else { "beside" });
        words.with_phrase("one", before).with_phrase("next", stamped(&two[1]))
    };
    let latest = order.latest(&disk.posts);
    let words = match (latest.as_slice(), posts.first()) {
        ([one, other, ..], _) => {
            let counters =
                || one.timestamps.vector.counters.into_iter().zip(other.timestamps.vector.counters);
            let higher = counters().find(|it| it.0 > it.1).unwrap_or_default();
            let lower = counters().find(|it| it.0 < it.1).unwrap_or_default();
            Phrase::new(if higher == lower { "beside" } else { "conflict" })
                .with_phrase("one", stamped(one))
                .with_phrase("next", stamped(other))
                .with("high", u64::from(higher.0))
                .with("below", u64::from(higher.1))
                .with("low", u64::from(lower.0))
                .with("above", u64::from(lower.1))
        }
        (_, Some(first)) => {
            let agree = moment.nodes().all(|it| it.2.posts == disk.posts);
            let chat = posts.windows(2).fold(stamped(first), then);
            Phrase::new(if agree { "all-show" } else { "shows" })
                .with_phrase("posts", chat)
                .with("node", member.id)
        }
        (_, None) => match moment
            .past
            .notes(&[note::SETS_CLOCK])
            .iter()
            .rfind(|it| it.1.index() < shown(moment))
        {
            Some(&(_, node, told)) => setting(node, told.args),
            None if moment.focus == "pair" => Phrase::new("no-posts").with("node", member.id),
            None => Phrase::new(clock),
        },
    };
    let is_wrong = post_order::misplaced(&disk.posts).next().is_some() || latest.len() > 1;
    (words, if is_wrong { Tint::Warning } else { Tint::Plain })
}

/// How a server has come to its time: what it was told, and half the round trip.
fn setting(node: NodeId, [_, after, round_trip, half]: [Value; 4]) -> Phrase {
    let told = match (after, half) {
        (Value::Span(after), Value::Span(half)) => Some(Span(after.0.saturating_sub(half.0))),
        _ => None,
    };
    Phrase::new("has-set")
        .with("node", node)
        .with("told", told)
        .with("trip", round_trip)
        .with("after", after)
}
