//! What the tests of the rules need: a context, and an infective site.

use super::Rumour;
use super::node_state::{Node, State};

/// The context of one of sixteen sites.
pub(super) type RecordingCx = crate::shared::test_helpers::RecordingCx<Rumour>;

impl RecordingCx {
    pub(super) fn new(me: u32) -> Self {
        Self::with(me, crate::shared::test_helpers::default_config())
    }

    /// Whether the timer is set after what the handlers have done.
    pub(super) fn is_armed(&self) -> bool {
        self.timers.last().is_some_and(|(_, after)| after.is_some())
    }
}

/// A site that became infective earlier.
pub(super) fn infective() -> Node {
    Node::new(State::Infective)
}
