//! The line above the lanes: the end of a chat, and the comparison that has put it in order.

use super::stamps::timestamp;
use super::{Moment, POSTS_MAX, disk};
use crate::clocks::{Order, Post, post_order};
use crate::shared::presentation::service_cards::newest;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Phrase, Tint};

/// It is about the most important server that is up, or about all if they agree.
pub(super) fn of(moment: &Moment<'_>) -> (Phrase, Tint) {
    let order = moment.config.order;
    let servers = moment.node_ids();
    let up: Vec<_> = servers.iter().copied().filter(|it| moment.memory(*it).is_some()).collect();
    let server = moment.subject.first_of(&up).or(up.first().copied()).unwrap_or(servers[0]);
    let chat = &disk(moment, server).posts;
    if let [one, other, ..] = &order.latest(chat)[..] {
        return (conflict(one, other), Tint::Warning);
    }
    let posts = newest(chat, POSTS_MAX);
    let Some(first) = posts.first() else { return (introduction(order), Tint::Plain) };
    let sorted = posts.windows(2).fold(stamped(order, first), |before, two| {
        let id = if is_lower(order, &two[0], &two[1]) { "lower" } else { "unordered" };
        Phrase::new(id).with_phrase("one", before).with_phrase("other", stamped(order, &two[1]))
    });
    let all_agree = servers.iter().all(|other| disk(moment, *other).posts == *chat);
    let words = Phrase::new(if all_agree { "all-chats" } else { "one-chat" }).with("node", server);
    let is_wrong = post_order::misplaced(chat).next().is_some();
    (words.with_phrase("posts", sorted), if is_wrong { Tint::Warning } else { Tint::Plain })
}

fn introduction(order: Order) -> Phrase {
    Phrase::new(match order {
        Order::WallClock => "by-wall",
        Order::Lamport => "by-lamport",
        Order::Vector => "by-vector",
        Order::Hybrid => "by-hybrid",
    })
}

/// A post with its timestamp. A hybrid one is too long for this line.
fn stamped(order: Order, post: &Post) -> Phrase {
    let id = if order == Order::Hybrid { "post" } else { "stamped-post" };
    Phrase::new(id).with("text", post.text).with("stamp", timestamp(order, post))
}

/// Whether a post has a lower timestamp than the next one in the chat.
fn is_lower(order: Order, post: &Post, next: &Post) -> bool {
    match order == Order::Vector {
        true => post.timestamps.vector.is_before(next.timestamps.vector),
        false => timestamp(order, post) != timestamp(order, next),
    }
}

/// Two concurrent posts, with a counter that is higher in the first and one that is lower.
fn conflict(one: &Post, other: &Post) -> Phrase {
    let pairs = || one.timestamps.vector.counters.into_iter().zip(other.timestamps.vector.counters);
    let (high, below) = pairs().find(|(one, other)| one > other).unwrap_or_default();
    let (low, above) = pairs().find(|(one, other)| one < other).unwrap_or_default();
    // After a lost disk, two posts can have the same vector.
    let words = Phrase::new(if high > below { "conflict" } else { "unordered" });
    let words = words.with("high", high).with("below", below).with("low", low).with("above", above);
    words
        .with_phrase("one", stamped(Order::Vector, one))
        .with_phrase("other", stamped(Order::Vector, other))
}
