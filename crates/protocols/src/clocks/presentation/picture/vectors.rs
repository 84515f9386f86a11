//! The servers beside two vectors, one above the other.

use super::{Moment, disk, longest_chat};
use crate::clocks::{Post, VectorClock};
use crate::shared::presentation::board::captioned;
use crate::shared::presentation::service_cards::newest;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Cell, Column, Figure, FigurePlace, Grid, Illustration, Phrase, Tint, Trail,
};

/// A post that a server has just received without taking over all counters of its vector, and the
/// server's vector afterwards.
pub(super) fn missed(moment: &Moment<'_>, server: NodeId) -> Option<(Post, VectorClock)> {
    let node = moment.memory(server)?;
    let post = node.last_post.filter(|post| node.durable.event.cause == Some(post.id))?;
    let own = node.durable.clocks.vector;
    (!post.timestamps.vector.is_before(own)).then_some((post, own))
}

/// It compares a post with a clock that has missed a part of it, or else the last two posts.
pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>) {
    let servers = moment.node_ids();
    let chat = longest_chat(moment);
    let mut by_importance = moment.subject.nodes.iter().chain(&servers);
    let missed = by_importance.find_map(|server| missed_counters(moment, *server));
    let grid = missed.unwrap_or_else(|| two_posts(&servers, newest(chat, 2)));
    let last = chat.iter().max_by_key(|post| post.timestamps.hybrid);
    let way = |server: &NodeId| {
        let has_received = |post: &&Post| disk(moment, *server).posts.contains(post);
        let post = last.filter(has_received).filter(|post| post.id.node != *server)?;
        let words = Phrase::new("sent-with").with("text", post.text);
        let arrow = Trail::arrow(post.id.node, *server, Tint::node(post.id.node));
        Some(arrow.saying(words.with("stamp", post.timestamps.vector.text())))
    };
    picture.trails = Some(servers.iter().filter_map(way).collect());
    picture.has_much_traffic = true;
    picture.figure = Some(Figure::Grid(grid));
    picture.figure_place = FigurePlace::Right(46);
}

fn missed_counters(moment: &Moment<'_>, receiver: NodeId) -> Option<Grid> {
    let (post, vector) = missed(moment, receiver)?;
    let rows = [(name(&post), None), (Phrase::new("after-it").with("node", receiver), None)];
    let mut grid = Grid::with_rows(Phrase::new("not-taken"), rows.into());
    for server in moment.node_ids() {
        let theirs = post.timestamps.vector.counters[server.index()];
        let own = vector.counters[server.index()];
        let upper = Cell::new(Phrase::of(theirs), Tint::node(server), own < theirs);
        let mut lower = Cell::new(Phrase::of(own), Tint::node(server), own < theirs);
        if own < theirs {
            lower.tint = Tint::Warning;
            lower.above = Some(Phrase::new("missed"));
        }
        grid.columns.push(Column::new(Phrase::of(server), [Some(upper), Some(lower)].into()));
    }
    Some(grid)
}

fn two_posts(servers: &[NodeId], posts: &[Post]) -> Grid {
    let title = match posts {
        [one, next] if one.timestamps.vector.is_before(next.timestamps.vector) => "in-order",
        [_, _] => "in-conflict",
        _ => "by-vector",
    };
    let posts = [posts.first(), posts.get(1)];
    let rows = posts.map(|post| (post.map(name).unwrap_or_default(), None));
    let mut grid = Grid::with_rows(Phrase::new(title), rows.into());
    for &server in servers {
        let counter = |post: &Post| post.timestamps.vector.counters[server.index()];
        let cell = |post: &Post| {
            let is_higher = posts.iter().flatten().any(|other| counter(other) < counter(post));
            let cell = Cell::new(Phrase::of(counter(post)), Tint::node(server), is_higher);
            captioned(cell, is_higher.then(|| Phrase::new("is-higher")))
        };
        grid.columns.push(Column::new(Phrase::of(server), posts.map(|it| it.map(cell)).into()));
    }
    grid
}

fn name(post: &Post) -> Phrase {
    Phrase::new("post").with("text", post.text)
}
