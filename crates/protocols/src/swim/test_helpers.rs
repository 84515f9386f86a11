//! What the tests of the rules need: a context, and members in a certain state.

use super::node_state::{Node, Timer};
use super::opinion::{Opinion, Update};
use super::{Body, Config, Message, Swim, join_and_leave};
use alloc::vec::Vec;
use faultline_kernel::{NodeId, ProtocolConfig, Span};

/// The default knobs, with these changed.
pub(super) fn config(changes: &[(&str, u64)]) -> Config {
    let mut values = Config::defaults();
    for (id, value) in changes {
        let index = Config::KNOBS.iter().position(|knob| knob.id == *id);
        values[index.expect("tests name knobs that exist")] = *value;
    }
    Config::from_values(&values).expect("tests set values that go together")
}

/// The context of one of five members, unless the knobs say otherwise.
pub(super) type RecordingCx = crate::shared::test_helpers::RecordingCx<Swim>;

impl RecordingCx {
    pub(super) fn new(me: u32, changes: &[(&str, u64)]) -> Self {
        let mut cx = Self::with(me, config(changes));
        cx.longest_spans = true;
        cx
    }

    /// The messages sent since the last call, without their updates.
    pub(super) fn take_sent(&mut self) -> Vec<(u32, Body)> {
        core::mem::take(&mut self.sent).into_iter().map(|(to, sent)| (to.0, sent.body)).collect()
    }

    /// How far ahead a timer was set last; none if it was cancelled since.
    pub(super) fn timer(&self, timer: Timer) -> Option<Span> {
        self.timers.iter().rfind(|(set, _)| *set == timer)?.1
    }
}

/// A founder that has just started; the context has forgotten what it did.
pub(super) fn founder(cx: &mut RecordingCx) -> Node {
    let node = join_and_leave::boot(&super::Disk::default(), cx);
    cx.clear();
    node
}

/// A message from a member in its first generation and incarnation.
pub(super) fn message(body: Body, updates: &[Update]) -> Message {
    Message { body, own: Opinion::alive(1, 0), updates: updates.to_vec() }
}

/// The update that `by` suspects `about` in this incarnation of its first generation.
pub(super) fn suspicion(about: u32, incarnation: u32, by: u32) -> Update {
    let opinion = Opinion::alive(1, incarnation).suspected();
    Update { about: NodeId(about), opinion, by: NodeId(by) }
}
