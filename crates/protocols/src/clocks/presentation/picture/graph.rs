//! The graph: the clock of each server, and its newest posts with their timestamps.

use super::super::show::CLOCKS;
use super::stamps::{deciding, timestamp};
use super::{Moment, disk, has_chat, headline, setting};
use crate::clocks::{Order, Post, post_order, wall_clock_sync};
use crate::shared::presentation::box_lines::set_box_lines;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Graph, Illustration, Phrase, Row, Sign, Tint,
};
use faultline_kernel::{NodeId, Span, Time};

/// How many posts a server shows.
const POSTS_SHOWN: u8 = 2;
/// From this error on a wall clock is wrong, and from the large one on that is seen first.
const SMALL_ERROR: Span = Span::millis(1);
const LARGE_ERROR: Span = Span::millis(10);

/// The servers with their clocks, and with a line for what a view adds.
pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let mut picture = Illustration {
        cards: moment.node_ids().into_iter().map(|server| card(moment, server)).collect(),
        has_quiet_clients: true,
        stamp_field: Some(deciding(moment.config.order, CLOCKS)),
        ..Illustration::default()
    };
    // The heading of a side is about posts. If it came with the first one, the nodes would move.
    let (graph, sets_clocks) = (Graph::of_boxes(2), moment.config.sync_interval.is_some());
    picture.graph = Some(if sets_clocks { graph } else { graph.needing(1, moment.node_ids()) });
    picture
}

/// A server with the clock that decides the order, and the error of its wall clock.
fn card(moment: &Moment<'_>, server: NodeId) -> Card {
    let (disk, mut card) = (disk(moment, server), Card::new(Sign::new("MessagesSquare"), None));
    let wall = wall_clock_sync::shown(disk, moment.clocks[server.index()]);
    card.rows.push(match moment.config.order {
        Order::WallClock | Order::Hybrid => {
            Row::disk("wall-clock", Content::plain(Phrase::of(wall.since(Time::ZERO))))
        }
        Order::Lamport => Row::disk("counter", Content::plain(Phrase::of(disk.clocks.lamport))),
        Order::Vector => {
            let vector = Content::plain(Phrase::of(disk.clocks.vector.text()));
            Row::disk("vector", vector).showing(&["vector"])
        }
    });
    let error = Span(wall.0.abs_diff(moment.now.0));
    if error >= SMALL_ERROR {
        let words = Phrase::new(if wall > moment.now { "ahead" } else { "behind" });
        let tint = if error >= LARGE_ERROR { Tint::Warning } else { Tint::Plain };
        card.chip = Some((words.with("error", error), tint));
    }
    card
}

/// Adds the newest posts of each server, and says which one it lacks.
pub(super) fn add_posts(picture: &mut Illustration, moment: &Moment<'_>) {
    set_box_lines(picture, 1 + POSTS_SHOWN);
    if !has_chat(moment) {
        picture.tally = Some(setting::last(moment).unwrap_or_else(|| headline::of(moment)));
        return;
    }
    let servers = moment.node_ids();
    let chats = servers.iter().map(|server| disk(moment, *server).posts.as_slice());
    let recent: Vec<&Post> = chats.flat_map(written_last).collect();
    for (card, server) in picture.cards.iter_mut().zip(servers) {
        add_chat(card, moment, server, &recent);
    }
    picture.tally = Some(headline::of(moment));
}

/// The posts that were written last, in the order of the chat.
fn written_last(chat: &[Post]) -> Vec<&Post> {
    let age = |post: &Post| (post.timestamps.hybrid, post.id.node);
    let newer = |post: &Post| chat.iter().filter(|other| age(other) > age(post)).count();
    let count = usize::from(POSTS_SHOWN);
    chat.iter().filter(|post| newer(post) < count).take(count).collect()
}

fn add_chat(card: &mut Card, moment: &Moment<'_>, server: NodeId, recent: &[&Post]) {
    let (disk, order) = (disk(moment, server), moment.config.order);
    if let Some(post) = recent.iter().rfind(|post| !disk.posts.contains(post)) {
        card.chip = Some((Phrase::new("lacks").with("text", post.text), Tint::Warning));
    }
    if let older @ 1.. = disk.posts.len().saturating_sub(POSTS_SHOWN.into()) {
        card.chip
            .get_or_insert((Phrase::new("not-shown").with("count", older as u64), Tint::Plain));
    }
    for post in written_last(&disk.posts) {
        let is_misplaced = post_order::misplaced(&disk.posts).any(|(late, _)| late == *post);
        let tint = if is_misplaced { Tint::Warning } else { Tint::node(post.id.node) };
        let text = Cell::new(Phrase::new("post").with("text", post.text), tint, true);
        let stamp = Phrase::new("stamp").with("stamp", timestamp(order, post));
        card.rows.push(Row::new(stamp, Content::Cells(vec![text], 0)).on_disk());
    }
    if disk.posts.is_empty() {
        card.rows.push(Row::disk("no-posts", Content::Blank));
    }
}
