//! The servers beside two vectors, one above the other.

use super::super::{Post, VectorClock};
use super::{Moment, disk, last, longest_chat};
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Cell, Column, Figure, FigurePlace, Grid, Illustration, Phrase, Tint, Trace,
};

/// A post that a server has just received, without taking over all counters of its vector.
pub(super) struct Missed {
    server: NodeId,
    post: Post,
    /// The vector of the server afterwards.
    own: VectorClock,
}

impl Missed {
    /// The vector that the server should have.
    pub(super) fn warning(self) -> Phrase {
        let mut right = self.own;
        right.merge(self.post.timestamps.vector);
        Phrase::new("should-be").with("right", right.text())
    }
}

pub(super) fn missed(moment: &Moment<'_>, server: NodeId) -> Option<Missed> {
    let node = moment.memory(server)?;
    let post = node.last_post.filter(|post| node.durable.event.cause == Some(post.id))?;
    let own = node.durable.clocks.vector;
    (!post.timestamps.vector.is_before(own)).then_some(Missed { server, post, own })
}

/// It compares a post with a clock that has missed a part of it, or else the last two posts.
pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>) {
    let servers = moment.node_ids();
    let chat = longest_chat(moment);
    let mut by_importance = moment.subject.nodes.iter().chain(&servers);
    let grid = match by_importance.find_map(|server| missed(moment, *server)) {
        Some(missed) => missed_counters(&servers, &missed),
        None => two_posts(&servers, last(chat, 2)),
    };
    let newest = chat.iter().max_by_key(|post| post.timestamps.hybrid);
    let way = |server: &NodeId| {
        let has_received = |post: &&Post| disk(moment, *server).posts.contains(post);
        let post = newest.filter(has_received).filter(|post| post.id.node != *server)?;
        let words = Phrase::new("sent-with").with("text", post.text);
        let arrow = Trace::arrow(post.id.node, *server, Tint::node(post.id.node));
        Some(arrow.saying(words.with("stamp", post.timestamps.vector.text())))
    };
    picture.traces = Some(servers.iter().filter_map(way).collect());
    picture.has_much_traffic = true;
    picture.figure = Some(Figure::Grid(grid));
    picture.figure_place = FigurePlace::Right(46);
}

fn missed_counters(servers: &[NodeId], missed: &Missed) -> Grid {
    let names = [name(&missed.post), Phrase::new("after-it").with("node", missed.server)];
    table("not-taken", names, servers, |server| {
        let theirs = missed.post.timestamps.vector.counters[server.index()];
        let own = missed.own.counters[server.index()];
        let mut below = Cell::new(Phrase::of(own), Tint::node(server), own < theirs);
        if own < theirs {
            below.tint = Tint::Warning;
            below.above = Some(Phrase::new("missed"));
        }
        [Some(Cell::new(Phrase::of(theirs), Tint::node(server), own < theirs)), Some(below)]
    })
}

fn two_posts(servers: &[NodeId], posts: &[Post]) -> Grid {
    let title = match posts {
        [one, next] if one.timestamps.vector.is_before(next.timestamps.vector) => "in-order",
        [_, _] => "in-conflict",
        _ => "by-vector",
    };
    let names = [0, 1].map(|row| posts.get(row).map(name).unwrap_or_default());
    table(title, names, servers, |server| {
        let counter = |post: &Post| post.timestamps.vector.counters[server.index()];
        let cell = |post: &Post| {
            let is_higher = posts.iter().any(|other| counter(other) < counter(post));
            let mut cell = Cell::new(Phrase::of(counter(post)), Tint::node(server), is_higher);
            cell.above = is_higher.then(|| Phrase::new("is-higher"));
            cell
        };
        [0, 1].map(|row| posts.get(row).map(cell))
    })
}

/// Two rows, and a column for the counter of each server.
fn table(
    title: &'static str,
    names: [Phrase; 2],
    servers: &[NodeId],
    cells: impl Fn(NodeId) -> [Option<Cell>; 2],
) -> Grid {
    let mut grid = Grid::with_rows(Phrase::new(title), Vec::from(names.map(|name| (name, None))));
    let column = |server: &NodeId| Column::new(Phrase::of(*server), cells(*server).into());
    grid.columns = servers.iter().map(column).collect();
    grid
}

fn name(post: &Post) -> Phrase {
    Phrase::new("post").with("text", post.text)
}
