//! What the tests of the rules need: a context, versions, and sites that have them.

use super::AntiEntropy;
use super::item::{Item, Key, Timestamp};
use super::node_state::Node;
use crate::shared::consensus::ballot::Decree;
use faultline_kernel::{NodeId, Time};

/// The context of one of eight sites.
pub(super) type RecordingCx = crate::shared::test_helpers::RecordingCx<AntiEntropy>;

impl RecordingCx {
    pub(super) fn new(me: u32) -> Self {
        Self::with(me, crate::shared::test_helpers::default_config())
    }
}

/// A version that this site wrote at this time.
pub(super) fn item(time: u64, by: u32, value: &str) -> Item {
    Item { value: Decree::new(value), ..certificate(time, by) }
}

/// A death certificate that this site wrote at this time.
pub(super) fn certificate(time: u64, by: u32) -> Item {
    let timestamp = Timestamp { time: Time(time), by: NodeId(by), activated_at: Time::ZERO };
    Item { timestamp, value: None }
}

pub(super) fn site(items: &[(Key, Item)]) -> Node {
    Node { items: items.iter().copied().collect(), ..Node::default() }
}
