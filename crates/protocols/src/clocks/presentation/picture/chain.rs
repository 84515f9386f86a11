//! A board of a post, its receipt and the post that follows, beside their places in the chat.

use super::stamps::{Stamped, clock_name, timestamp};
use super::{Moment, POSTS_MAX, longest_chat};
use crate::clocks::{Order, Post, post_order};
use crate::shared::presentation::board::{add_box, add_label, bare};
use crate::shared::presentation::service_cards::newest;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Cell, Density, Figure, FigurePlace, Illustration, Phrase, Tint, Tree,
};

/// Among how many events of a server a receipt is looked for: the latest.
const EVENTS_MAX: usize = 3;
/// The areas of the boxes, in percent: the chain at the left, and the chat at the right.
const CAUSE: [usize; 4] = [0, 0, 40, 24];
const RECEIPT: [usize; 4] = [0, 36, 40, 28];
const EFFECT: [usize; 4] = [0, 76, 40, 24];
const CHAT_HEADING: [usize; 4] = [72, 0, 28, 8];
const CHAT_ROWS: [[usize; 4]; POSTS_MAX] =
    [[72, 9, 28, 21], [72, 32, 28, 21], [72, 55, 28, 21], [72, 78, 28, 21]];

/// It follows two posts that are in the wrong order, or else the newest one.
pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>) {
    let order = moment.config.order;
    let posts = newest(longest_chat(moment), POSTS_MAX);
    let wrong = post_order::misplaced(posts).last();
    let (cause, effect) = match wrong {
        Some((effect, cause)) => (Some(cause), Some(effect)),
        None => (posts.iter().max_by_key(|post| post.timestamps.wall).copied(), None),
    };
    let mut board = Tree::new(Phrase::default());
    add_label(&mut board, CHAT_HEADING, Phrase::new("sorted-chat"));
    let mut rows = Vec::new();
    for (post, area) in posts.iter().zip(CHAT_ROWS) {
        let is_followed = [cause, effect].contains(&Some(*post));
        let tint = if is_followed { Tint::node(post.id.node) } else { Tint::Quiet };
        let heading = Cell::new(stamp_of(order, post), tint, false);
        let text = Cell::new(Phrase::new("post").with("text", post.text), tint, is_followed);
        rows.push((*post, add_box(&mut board, area, heading, [text].into(), None)));
    }
    if let Some(cause) = cause {
        let mut before = add_post(&mut board, CAUSE, order, &cause, &rows);
        if let Some(receipt) = receipt(moment, &cause, effect.map(|effect| effect.id.node)) {
            let place = add_receipt(&mut board, order, &receipt, &cause);
            board.arrows.push((before, place, bare(Tint::node(cause.id.node))));
            before = place;
        }
        if let Some(effect) = effect {
            let place = add_post(&mut board, EFFECT, order, &effect, &rows);
            let words = Phrase::new("written-after").with("text", cause.text);
            board.arrows.push((before, place, Cell::new(words, Tint::node(effect.id.node), true)));
        }
    }
    picture.density = Some(Density::Sparse);
    picture.figure = Some(Figure::Tree(board));
    picture.figure_place = FigurePlace::Alone;
}

/// The receipt of a post: at the server that has answered it, or else at one that the subject
/// requires, or else at the one whose counter was lowest after it.
fn receipt(moment: &Moment<'_>, post: &Post, answerer: Option<NodeId>) -> Option<Stamped> {
    let mut events = Stamped::all(moment);
    events.retain(|event| answerer.is_none_or(|server| server == event.node));
    let vector = timestamp(Order::Vector, post);
    let at_server = |server: NodeId| {
        let mut own = events.iter().rev().filter(|event| event.node == server).take(EVENTS_MAX);
        own.find(|event| event.written.is_none() && event.of_post(moment, "vector") == vector)
    };
    let required = moment.subject.required.iter().find_map(|server| at_server(*server));
    let all = moment.node_ids().into_iter().filter_map(at_server);
    required.or_else(|| all.min_by_key(|event| event.clocks.number("lamport"))).copied()
}

/// Adds the writing of a post, with an arrow to its row of the chat.
fn add_post(
    board: &mut Tree,
    area: [usize; 4],
    order: Order,
    post: &Post,
    rows: &[(Post, usize)],
) -> usize {
    let tint = Tint::node(post.id.node);
    let words = Phrase::new("posts").with("node", post.id.node).with("text", post.text);
    let stamp = Cell::new(stamp_of(order, post), tint, true);
    let place = add_box(board, area, Cell::new(words, tint, false), [stamp].into(), None);
    let row = rows.iter().find(|(other, _)| other == post);
    board.arrows.extend(row.map(|(_, row)| (place, *row, bare(tint))));
    place
}

fn add_receipt(board: &mut Tree, order: Order, receipt: &Stamped, post: &Post) -> usize {
    let right = post.timestamps.lamport.saturating_add(1);
    let is_too_low = order == Order::Lamport && receipt.clocks.number("lamport") < Some(right);
    let tint = if is_too_low { Tint::Warning } else { Tint::node(receipt.node) };
    let own = Phrase::new(if order == Order::Lamport { "counter-at" } else { "timestamp" });
    let own = own.with("stamp", receipt.clocks.value(clock_name(order)));
    let mut chips = Vec::from([Cell::new(own, tint, true)]);
    if is_too_low {
        chips.push(Cell::new(Phrase::new("should-be").with("right", right), Tint::Good, false));
    }
    let heading = Cell::new(Phrase::new("receives").with("node", receipt.node), tint, false);
    add_box(board, RECEIPT, heading, chips, None)
}

fn stamp_of(order: Order, post: &Post) -> Phrase {
    Phrase::new("timestamp").with("stamp", timestamp(order, post))
}
