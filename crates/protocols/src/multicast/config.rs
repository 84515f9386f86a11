//! The knobs.

use super::protocol_info::property;
use crate::shared::causality::incarnation::NODES_MAX;
use alloc::vec::Vec;
use faultline_kernel::{Choice, KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs};

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
pub struct Config {
    /// How many servers are in the group.
    #[knob(count, 2..=NODES_MAX, default = 3, random = [3, 4, 5], extreme = [2, 2, 6])]
    pub servers: u32,
    /// In which order they deliver messages.
    #[knob(
        choice, default = Arrival, random = [Arrival, Fifo, Causal, Sequencer, AgreedTimestamps],
    )]
    pub order: Order,
    /// How long a server waits until it asks the next one whether it has missed anything.
    #[knob(millis, 1..=60_000, default = 200, extreme = [40, 400])]
    pub compare: Span,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
}

/// The orders, in the order of the knob. Each of them also keeps the promises of those before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Choice)]
pub enum Order {
    /// As messages arrive.
    Arrival,
    /// Those of one sender in the order in which it sent them.
    Fifo,
    /// Each message after those that its sender had delivered before it sent it.
    Causal,
    /// The same order everywhere: one server numbers all messages.
    Sequencer,
    /// The same order everywhere: all servers agree on a timestamp for each message.
    #[choice(name = "timestamps")]
    AgreedTimestamps,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// A server delivers a message again if it receives it again.
    #[knob(breaks = property::id::ONCE)]
    pub deliver_copies: bool,
    /// In FIFO order, a server does not wait for earlier messages of the same sender.
    #[knob(breaks = property::id::FIFO_ORDER)]
    pub skip_missing: bool,
    /// In causal order, a server waits only for earlier messages of the same sender.
    #[knob(breaks = property::id::CAUSAL_ORDER)]
    pub ignore_causes: bool,
    /// With a sequencer, a server does not wait for messages with lower numbers.
    #[knob(breaks = property::id::TOTAL_ORDER)]
    pub skip_numbers: bool,
    /// With agreed timestamps, a sender does not wait for the proposals of the others.
    #[knob(breaks = property::id::TOTAL_ORDER)]
    pub ignore_proposals: bool,
}

/// The server that numbers the messages.
pub(super) const SEQUENCER: NodeId = NodeId(0);

impl ProtocolConfig for Config {
    derived_knobs!();

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.servers, "server")
    }

    /// A server that gives messages their places has to remember which it has given.
    fn needs_disk(&self, node: NodeId) -> &'static [&'static str] {
        let gives_places = self.order == Order::AgreedTimestamps
            || (self.order == Order::Sequencer && node == SEQUENCER);
        match gives_places {
            true => &[
                property::id::FIFO_ORDER,
                property::id::CAUSAL_ORDER,
                property::id::TOTAL_ORDER,
                property::id::ALL_DELIVER,
            ],
            false => &[],
        }
    }
}

impl Config {
    /// All servers except this one, from the next one on.
    pub(super) fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        let count = self.servers;
        (1..count).map(move |distance| NodeId((me.0 + distance) % count))
    }

    /// Whether all servers deliver the same messages in the same order.
    pub(super) fn is_total(&self) -> bool {
        self.order >= Order::Sequencer
    }
}
