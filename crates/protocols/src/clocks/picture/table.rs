//! The servers beside a table: the end of the chat, or two vectors one above the other.

use super::super::{Clocks, Order, Post, VectorClock, post_order};
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Cell, Column, Figure, FigurePlace, Grid, Illustrated, Illustration, Phrase, Tint, Trace,
};

type Moment<'a> = Illustrated<'a, Clocks>;

/// How many posts the chat has: the latest.
const POSTS_MAX: usize = 4;

/// Completes a picture that has its cards.
pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>) {
    let order = moment.config.order;
    let chats = moment.nodes().map(|it| it.2.posts.as_slice());
    let posts = chats.max_by_key(|it| it.len()).unwrap_or_default();
    let newest = posts.iter().max_by_key(|it| it.timestamps.wall);
    let mut traces = Vec::new();
    for ((member, _, disk), card) in moment.nodes().zip(&mut picture.cards) {
        if let Some((_, words)) = missed(moment, member.id) {
            (card.status, card.tint, card.is_filled) = (Some(words), Some(Tint::Warning), true);
        }
        if let Some(post) = newest.filter(|it| it.id.node != member.id && disk.posts.contains(it)) {
            let words = Phrase::new("sent-with").with("text", post.text);
            let arrow = Trace::arrow(post.id.node, member.id, Tint::node(post.id.node));
            traces.push(arrow.saying(words.with_phrase("stamp", stamp(order, post))));
        }
    }
    let grid = if order == Order::Vector { vectors(moment, posts) } else { chat(order, posts) };
    (picture.traces, picture.has_much_traffic) = (Some(traces), true);
    (picture.figure, picture.figure_place) = (Some(Figure::Grid(grid)), FigurePlace::Right(46));
    picture.stage_needed = (moment.members.len() <= 3).then_some([780, 440]);
}

fn stamp(order: Order, post: &Post) -> Phrase {
    let [wall, lamport, vector, hybrid] = post.timestamps.values();
    Phrase::of(match order {
        Order::WallClock => wall,
        Order::Lamport => lamport,
        Order::Vector => vector,
        Order::Hybrid => hybrid,
    })
}

/// The post that a server has just received, if its clock has stayed behind, and what is lacking.
fn missed(moment: &Moment<'_>, id: NodeId) -> Option<(Post, Phrase)> {
    let node = moment.storages[id.index()].node.as_ref()?;
    let post = node.last_post.filter(|it| node.durable.event.cause == Some(it.id))?;
    let (own, theirs) = (&node.durable.clocks, &post.timestamps);
    let words = match moment.config.order {
        Order::Lamport if own.lamport <= theirs.lamport => {
            let words = Phrase::new("too-low").with("own", own.lamport);
            words.with("right", theirs.lamport.saturating_add(1))
        }
        Order::Vector if !theirs.vector.is_before(own.vector) => {
            let mut right = own.vector;
            for (own, theirs) in right.counters.iter_mut().zip(theirs.vector.counters) {
                *own = theirs.max(*own);
            }
            Phrase::new("should-be").with("right", right.text())
        }
        Order::WallClock | Order::Lamport | Order::Vector | Order::Hybrid => return None,
    };
    Some((post, words))
}

/// A row for each post. Filled are the last one, or two that are in the wrong order.
fn chat(order: Order, posts: &[Post]) -> Grid {
    let posts = &posts[posts.len().saturating_sub(POSTS_MAX)..];
    let wrong = post_order::misplaced(posts).last();
    let places = || (0..POSTS_MAX).map(|place| posts.get(place));
    let name = |post: &Post| Phrase::new("timestamp").with_phrase("stamp", stamp(order, post));
    let rows = places().map(|it| (it.map(name).unwrap_or_default(), None)).collect();
    let cell = |post: &Post| {
        let is_stressed =
            wrong.map_or(posts.last() == Some(post), |it| [it.0, it.1].contains(post));
        let tint = if is_stressed { Tint::node(post.id.node) } else { Tint::Quiet };
        let mut cell = Cell::new(Phrase::new("post").with("text", post.text), tint, is_stressed);
        let cause = wrong.filter(|it| it.0 == *post);
        cell.above = cause.map(|it| Phrase::new("written-after").with("text", it.1.text));
        cell
    };
    let mut grid = Grid::with_rows(Phrase::new("sorted-chat"), rows);
    grid.columns.push(Column::new(Phrase::default(), places().map(|it| it.map(cell)).collect()));
    grid
}

/// The last two posts, or a post and the clock that has missed a part of its vector.
fn vectors(moment: &Moment<'_>, posts: &[Post]) -> Grid {
    let row = |it: &Post| (Phrase::new("post").with("text", it.text), it.timestamps.vector);
    let behind = moment.nodes().find_map(|(member, node, _)| {
        let (post, _) = missed(moment, member.id)?;
        let name = Phrase::new("after-it").with("node", member.id);
        Some([row(&post), (name, node?.durable.clocks.vector)])
    });
    let is_behind = behind.is_some();
    let rows: Vec<(Phrase, VectorClock)> = match behind {
        Some(two) => two.into(),
        None => posts[posts.len().saturating_sub(2)..].iter().map(row).collect(),
    };
    let title = match rows.as_slice() {
        _ if is_behind => "not-taken",
        [one, next] if one.1.is_before(next.1) => "in-order",
        [_, _] => "in-conflict",
        _ => "by-vector",
    };
    let names =
        [0, 1].map(|place| (rows.get(place).map(|it| it.0.clone()).unwrap_or_default(), None));
    let mut grid = Grid::with_rows(Phrase::new(title), names.into());
    for (index, member) in moment.members.iter().enumerate() {
        let count = |place: usize| rows.get(place)?.1.counters.get(index).copied();
        let cell = |place: usize| {
            let (own, other) = (count(place)?, count(1 - place)?);
            let mut cell =
                Cell::new(Phrase::of(u64::from(own)), Tint::node(member.id), own > other);
            if is_behind && place == 1 {
                cell.filled = own < other;
                cell.tint = if cell.filled { Tint::Warning } else { cell.tint };
                cell.above = cell.filled.then(|| Phrase::new("missed"));
            } else {
                cell.above = (cell.filled && !is_behind).then(|| Phrase::new("is-higher"));
            }
            Some(cell)
        };
        let alone =
            || Some(Cell::new(Phrase::of(u64::from(count(0)?)), Tint::node(member.id), false));
        let cells = [cell(0).or_else(alone), cell(1)];
        grid.columns.push(Column::new(Phrase::of(member.id), cells.into()));
    }
    grid
}
