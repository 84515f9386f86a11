//! Timestamps: what all four clocks show at the same event.

use super::message::Post;
use super::node_state::Node;
use super::protocol_info::note;
use super::{Clocks, HybridTime, VectorClock, wall_clock_sync};
use crate::shared::causality::lamport_clock;
use faultline_kernel::{Cx, Note, Time, Value};

/// What the clocks of a node show at an event.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Timestamps {
    /// The time of day.
    pub wall: Time,
    /// Lamport's clock.
    pub lamport: u64,
    /// The vector clock.
    pub vector: VectorClock,
    /// The hybrid logical clock.
    pub hybrid: HybridTime,
}

/// Advances the clocks of a node for an event: a post of its own, or the receipt of another one.
/// The caller saves them, so that no event after a crash looks earlier than those before it.
pub(super) fn advance(
    node: &mut Node,
    received: Option<&Post>,
    cx: &mut impl Cx<Clocks>,
) -> Timestamps {
    let now = wall_clock_sync::read(node, cx);
    let sabotage = cx.config().sabotage;
    // A timestamp of zeros leaves the clocks as they are.
    let mut others = received.map(|post| post.timestamps).unwrap_or_default();
    if let Some(post) = received.filter(|_| sabotage.merge_sender_only) {
        let sender = post.id.node.index();
        let counter = others.vector.counters[sender];
        others.vector = VectorClock::default();
        others.vector.counters[sender] = counter;
    }
    if sabotage.ignore_timestamps {
        others.lamport = 0;
    }
    let clocks = &mut node.durable.clocks;
    clocks.wall = now;
    lamport_clock::advance(&mut clocks.lamport, others.lamport);
    clocks.vector.merge(others.vector);
    clocks.vector.count_event(cx.me());
    clocks.hybrid = match sabotage.count_in_time {
        true => clocks.hybrid.next_without_counter(others.hybrid, now),
        false => clocks.hybrid.next(others.hybrid, now),
    };
    let event = &mut node.durable.event;
    event.number = event.number.saturating_add(1);
    event.cause = received.map(|post| post.id);
    let timestamps = *clocks;
    cx.note(|| Note::new(note::STAMPS, &timestamps.values()));
    timestamps
}

impl Timestamps {
    /// What is shown of them, in the order of the fields.
    pub(super) fn values(&self) -> [Value; 4] {
        let wall = self.wall.since(Time::ZERO);
        [wall.into(), self.lamport.into(), self.vector.text().into(), self.hybrid.into()]
    }
}

#[cfg(test)]
mod tests {
    use super::super::test_helpers::TestNode;
    use super::*;

    #[test]
    fn all_clocks_advance_beyond_those_of_the_post_that_is_received() {
        let (mut first, mut second) = (TestNode::new(0, &[]), TestNode::new(1, &[]));
        first.cx.now = Time(500);
        second.cx.now = Time(300);
        let question = first.post("Tea?");
        second.receive(question);
        let answer = second.post("Yes").timestamps;
        assert_eq!(answer.lamport, 3);
        assert_eq!(answer.vector.text().as_str(), "1 2 0");
        assert_eq!(answer.hybrid, HybridTime { time: Time(500), counter: 2 });
        assert_eq!(answer.wall, Time(300), "its wall clock is behind");
    }

    #[test]
    fn with_each_rule_broken_one_clock_misses_what_others_know() {
        let clocks_after = |knob| {
            let [mut first, mut second, mut third] =
                [0, 1, 2].map(|node| TestNode::new(node, &[(knob, 1)]));
            let question = first.post("Tea?");
            second.receive(question);
            let answer = second.post("Yes");
            third.receive(answer);
            third.node.durable.clocks
        };
        let right = clocks_after("sync_ms");
        assert_eq!((right.lamport, right.vector.text().as_str()), (4, "1 2 1"));
        assert_eq!(clocks_after("ignore_timestamps").lamport, 1);
        assert_eq!(clocks_after("merge_sender_only").vector.text().as_str(), "0 2 1");
        let ahead = HybridTime { time: Time(4), counter: 0 };
        assert_eq!(clocks_after("count_in_time").hybrid, ahead, "no wall clock has shown 4 µs");
    }
}
