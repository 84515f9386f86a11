//! The chat: a server sends its posts to all others, and puts all of them into one order.

use super::config::Order;
use super::message::{Message, Post};
use super::node_state::{ClientAnswer, Node};
use super::protocol_info::note;
use super::{Clocks, EventId, post_order, timestamps, wall_clock_sync};
use crate::shared::consensus::ballot::Decree;
use crate::shared::declare::role_groups::nodes;
use faultline_kernel::{Cx, Note, RequestId};

/// A server keeps so many posts, and forgets the earliest.
pub(super) const POSTS_MAX: usize = 8;

/// A client posts something.
pub(super) fn on_request(
    node: &mut Node,
    client: RequestId,
    text: Decree,
    cx: &mut impl Cx<Clocks>,
) {
    let timestamps = timestamps::advance(node, None, cx);
    let id = EventId { node: cx.me(), number: node.durable.event.number };
    let post = Post { id, text, timestamps };
    add(node, post, cx);
    let me = cx.me();
    for other in nodes(0..cx.config().nodes).filter(|other| *other != me) {
        cx.send(other, Message::Post(post));
    }
    cx.answer(client, ClientAnswer::Posted);
}

/// A post of another server has arrived. If it is from too far in the future, the server refuses
/// it: one wall clock that is wrong would otherwise take all hybrid clocks with it.
pub(super) fn on_post(node: &mut Node, post: Post, cx: &mut impl Cx<Clocks>) {
    let ahead = post.timestamps.hybrid.time.since(wall_clock_sync::read(node, cx));
    if let Some(limit) = cx.config().offset_max.filter(|limit| ahead > *limit) {
        let args = [post.text.into(), post.id.node.into(), ahead.into(), limit.into()];
        cx.note(|| Note::new(note::REFUSES_POST, &args));
        return;
    }
    timestamps::advance(node, Some(&post), cx);
    add(node, post, cx);
}

/// Puts a post where it belongs by its timestamp, and saves all. It may have arrived before.
fn add(node: &mut Node, post: Post, cx: &mut impl Cx<Clocks>) {
    node.last_post = Some(post);
    let order = cx.config().order;
    let posts = &mut node.durable.posts;
    if let Err(place) = posts.binary_search_by_key(&order.key(&post), |known| order.key(known)) {
        posts.insert(place, post);
        if posts.len() > POSTS_MAX {
            posts.remove(0);
        }
        explain_place(posts, post, cx);
    }
    cx.save(node.durable.clone());
}

/// Says what is wrong or uncertain about the place of a post.
fn explain_place(posts: &[Post], post: Post, cx: &mut impl Cx<Clocks>) {
    let mut misplaced = post_order::misplaced(posts);
    if let Some((late, early)) = misplaced.find(|(late, early)| [late, early].contains(&&post)) {
        cx.note(|| Note::new(note::MISPLACES, &[late.text.into(), early.text.into()]));
    }
    if cx.config().order == Order::Vector {
        let latest = Order::Vector.latest(posts);
        let other = latest.iter().find(|other| **other != post);
        if let Some(other) = other.filter(|_| latest.contains(&post)) {
            cx.note(|| Note::new(note::FINDS_CONFLICT, &[other.text.into(), post.text.into()]));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::test_helpers::TestNode;
    use super::*;
    use faultline_kernel::Time;

    #[test]
    fn a_post_goes_to_all_others_and_is_put_in_its_place() {
        let mut first = TestNode::new(0, &[]);
        first.cx.now = Time(500);
        let late = first.post("Tea?");
        assert_eq!(first.cx.sent.len(), 2);
        let mut second = TestNode::new(1, &[]);
        second.cx.now = Time(300);
        second.post("7 pm");
        second.receive(late);
        second.receive(late);
        let posts = second.node.durable.posts.iter().map(|post| post.text.label());
        assert!(posts.map(|text| text.as_str().len()).eq([4, 4]), "the second copy is not added");
        assert_eq!(second.node.durable.posts[1], late);
        assert_eq!(second.node.durable.event.number, 3, "but it was an event");
    }

    #[test]
    fn a_server_says_if_an_answer_stands_before_its_question() {
        let notes = |order_by| {
            let mut servers = [0, 1, 2].map(|node| TestNode::new(node, &[("order_by", order_by)]));
            servers[0].cx.now = Time(500);
            let question = servers[0].post("Tea?");
            servers[1].receive(question);
            let answer = servers[1].post("Yes");
            let concurrent = servers[2].post("7 pm");
            servers[0].receive(answer);
            servers[0].receive(concurrent);
            let noted = servers[0].cx.noted.iter().copied();
            noted.filter(|kind| *kind != note::STAMPS).collect::<alloc::vec::Vec<_>>()
        };
        assert_eq!(notes(0), [note::MISPLACES]);
        assert_eq!(notes(1), []);
        assert_eq!(notes(2), [note::FINDS_CONFLICT]);
        assert_eq!(notes(3), []);
    }

    #[test]
    fn the_earliest_posts_are_forgotten() {
        let mut server = TestNode::new(0, &[]);
        for now in 1..20 {
            server.cx.now = Time(now);
            server.post("Tea?");
        }
        assert_eq!(server.node.durable.posts.len(), POSTS_MAX);
        assert_eq!(server.node.durable.posts[0].timestamps.lamport, 12);
    }
}
