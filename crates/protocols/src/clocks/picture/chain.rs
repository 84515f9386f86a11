//! A board of a post, its receipt and the post that follows, beside their places in the chat.

use super::super::protocol_info::note;
use super::super::{Clocks, Post, post_order};
use crate::shared::declare::board::{BOARD_STAGE, add_box, add_label, bare};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, Figure, FigurePlace, Illustrated, Illustration, Phrase, Tint, Tree,
};
use faultline_kernel::{NodeId, Value};

type Moment<'a> = Illustrated<'a, Clocks>;

/// How many posts the chat has: the latest.
const POSTS_MAX: usize = 4;
/// Among how many events of a server a receipt is looked for: the latest.
const EVENTS_MAX: usize = 3;
/// The areas of the post, its receipt and the next post.
const LINKS: [[usize; 4]; 3] = [[0, 0, 40, 24], [0, 36, 40, 28], [0, 76, 40, 24]];

/// Completes a picture of Lamport's clocks. It follows two posts in the wrong order, or else the
/// newest one to the server whose counter was lowest after it.
pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>) {
    let chats = moment.nodes().map(|it| it.2.posts.as_slice());
    let posts = chats.max_by_key(|it| it.len()).unwrap_or_default();
    let posts = &posts[posts.len().saturating_sub(POSTS_MAX)..];
    let wrong = post_order::misplaced(posts).last();
    let newest = posts.iter().max_by_key(|it| it.timestamps.wall).copied();
    let (cause, effect) = (wrong.map(|it| it.1).or(newest), wrong.map(|it| it.0));
    let (mut board, mut links) = (Tree::new(Phrase::default()), Vec::new());
    if let Some(cause) = cause {
        let mut last = add_post(&mut board, LINKS[0], &cause);
        links.push((cause, last));
        let readers = moment.members.iter().map(|it| it.id);
        let readers = readers.filter(|id| effect.is_none_or(|it| it.id.node == *id));
        if let Some(read) = readers.filter_map(|id| Some((receipt(moment, id, &cause)?, id))).min()
        {
            let place = add_receipt(&mut board, read, &cause);
            board.arrows.push((last, place, bare(Tint::node(cause.id.node))));
            last = place;
        }
        if let Some(effect) = effect {
            let place = add_post(&mut board, LINKS[2], &effect);
            let words = Phrase::new("written-after").with("text", cause.text);
            board.arrows.push((last, place, Cell::new(words, Tint::node(effect.id.node), true)));
            links.push((effect, place));
        }
    }
    add_chat(&mut board, posts, &links);
    let counters = moment.nodes().map(|(member, _, disk)| {
        Phrase::new("is-at").with("node", member.id).with("count", disk.clocks.lamport)
    });
    let counters = Phrase::new("counters").with_phrase("all", Phrase::list(counters));
    (picture.tally, picture.stage_needed) = (Some((counters, Tint::Plain)), Some(BOARD_STAGE));
    (picture.figure, picture.figure_place) = (Some(Figure::Tree(board)), FigurePlace::Alone);
}

/// The counter of a server right after the post had arrived.
fn receipt(moment: &Moment<'_>, node: NodeId, post: &Post) -> Option<u64> {
    let (notes, vector) = (moment.past.notes(&[note::STAMPS]), post.timestamps.values()[2]);
    let mut own = notes.iter().rev().filter(|it| it.1 == node).take(EVENTS_MAX);
    let found = own.find(|it| moment.past.carried(node, it.0).contains(&("vector", vector)))?;
    let Value::Number(counter) = found.2.args[1] else { return None };
    Some(counter)
}

fn add_post(board: &mut Tree, area: [usize; 4], post: &Post) -> usize {
    let tint = Tint::node(post.id.node);
    let words = Phrase::new("posts").with("node", post.id.node).with("text", post.text);
    let stamp = Cell::new(timestamp(post), tint, true);
    add_box(board, area, Cell::new(words, tint, false), [stamp].into(), None)
}

fn add_receipt(board: &mut Tree, (counter, node): (u64, NodeId), post: &Post) -> usize {
    let right = post.timestamps.lamport.saturating_add(1);
    let tint = if counter < right { Tint::Warning } else { Tint::node(node) };
    let own = Cell::new(Phrase::new("counter-at").with("count", counter), tint, true);
    let due = Cell::new(Phrase::new("should-be").with("right", right), Tint::Good, false);
    let chips = [Some(own), (counter < right).then_some(due)].into_iter().flatten().collect();
    let heading = Cell::new(Phrase::new("receives").with("node", node), tint, false);
    add_box(board, LINKS[1], heading, chips, None)
}

/// A box for each post, and an arrow to it from the box in which it was written.
fn add_chat(board: &mut Tree, posts: &[Post], links: &[(Post, usize)]) {
    add_label(board, [72, 0, 28, 8], Phrase::new("the-chat"));
    for (row, post) in posts.iter().enumerate() {
        let link = links.iter().find(|it| it.0 == *post);
        let tint = if link.is_some() { Tint::node(post.id.node) } else { Tint::Quiet };
        let text = Cell::new(Phrase::new("post").with("text", post.text), tint, link.is_some());
        let heading = Cell::new(timestamp(post), tint, false);
        let place = add_box(board, [72, 9 + 23 * row, 28, 21], heading, [text].into(), None);
        board.arrows.extend(link.map(|it| (it.1, place, bare(tint))));
    }
}

fn timestamp(post: &Post) -> Phrase {
    Phrase::new("timestamp").with("stamp", post.timestamps.lamport)
}
