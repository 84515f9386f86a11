//! The order of the posts, by each of the clocks, and what vector clocks say about it.

use super::config::Order;
use super::message::{EventId, Post};
use alloc::vec::Vec;
use faultline_kernel::Time;

impl Order {
    /// Posts are ordered by this, and those with equal timestamps by their authors.
    ///
    /// Vectors do not say which of two concurrent posts goes first. Their sums do, and agree with
    /// them for all others.
    pub(super) fn key(self, post: &Post) -> (u64, u32, EventId, Time) {
        let (time, counter) = match self {
            Self::WallClock => (post.timestamps.wall.0, 0),
            Self::Lamport => (post.timestamps.lamport, 0),
            Self::Vector => (post.timestamps.vector.sum(), 0),
            Self::Hybrid => (post.timestamps.hybrid.time.0, post.timestamps.hybrid.counter),
        };
        // A server that has lost its disk uses its numbers again, but not its times of day.
        (time, counter, post.id, post.timestamps.wall)
    }

    /// The posts that count, of all in this order: the last one. Only vector clocks show that there
    /// can be several, if none of their authors had read the others.
    pub(super) fn latest(self, posts: &[Post]) -> Vec<Post> {
        let is_latest = |post: &&Post| match self {
            Self::Vector => {
                !posts.iter().any(|it| post.timestamps.vector.is_before(it.timestamps.vector))
            }
            Self::WallClock | Self::Lamport | Self::Hybrid => Some(*post) == posts.last(),
        };
        posts.iter().filter(is_latest).copied().collect()
    }
}

/// A post that stands before one that its author had read, and that one.
pub(super) fn misplaced(posts: &[Post]) -> impl Iterator<Item = (Post, Post)> {
    posts.iter().enumerate().flat_map(|(place, post)| {
        let had_read = |it: &&Post| it.timestamps.vector.is_before(post.timestamps.vector);
        posts[place..].iter().filter(had_read).map(|it| (*post, *it))
    })
}

#[cfg(test)]
mod tests {
    use super::super::test_helpers::TestNode;
    use super::*;
    use faultline_kernel::Time;

    /// A question of the first server at this time, the answer of the second one, whose clock shows
    /// another time, and a post of the third one, which has read neither.
    fn posts(asked_at: u64, answered_at: u64, other_at: u64) -> [Post; 3] {
        let times = [asked_at, answered_at, other_at].map(Time);
        let mut servers = [0, 1, 2].map(|node| TestNode::new(node, &[]));
        servers.iter_mut().zip(times).for_each(|(server, now)| server.cx.now = now);
        let question = servers[0].post("Tea?");
        servers[1].receive(question);
        [question, servers[1].post("Yes"), servers[2].post("7 pm")]
    }

    fn in_order(order: Order, mut posts: [Post; 3]) -> [u32; 3] {
        posts.sort_by_key(|post| order.key(post));
        posts.map(|post| post.id.node.0)
    }

    #[test]
    fn only_wall_clocks_put_an_answer_before_its_question() {
        let posts = posts(500, 300, 400);
        assert_eq!(in_order(Order::WallClock, posts), [1, 2, 0]);
        for order in [Order::Lamport, Order::Vector] {
            assert_eq!(in_order(order, posts), [0, 2, 1], "{order:?}");
        }
        assert_eq!(in_order(Order::Hybrid, posts), [2, 0, 1]);
    }

    #[test]
    fn only_vectors_show_that_two_posts_are_concurrent() {
        let posts = posts(300, 500, 900);
        let latest = |order: Order| order.latest(&posts).len();
        assert_eq!([Order::Lamport, Order::Hybrid, Order::Vector].map(latest), [1, 1, 2]);
    }

    #[test]
    fn a_post_before_one_that_its_author_had_read_is_misplaced() {
        let [question, answer, other] = posts(300, 500, 900);
        assert_eq!(misplaced(&[question, answer, other]).count(), 0);
        assert_eq!(misplaced(&[answer, other, question]).next(), Some((answer, question)));
    }
}
