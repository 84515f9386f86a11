//! The knobs.

use crate::shared::causality::incarnation::NODES_MAX;
use crate::shared::declare::knob_values::KnobValues;
use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// How many servers are in the group.
    pub servers: u32,
    /// In which order they deliver messages.
    pub order: Order,
    /// How long a server waits until it asks the next one whether it has missed anything.
    pub compare: Span,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
}

/// The orders, in the order of the knob. Each of them also keeps the promises of those before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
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
    AgreedTimestamps,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// A server delivers a message again if it receives it again.
    pub deliver_copies: bool,
    /// In FIFO order, a server does not wait for earlier messages of the same sender.
    pub skip_missing: bool,
    /// In causal order, a server waits only for earlier messages of the same sender.
    pub ignore_causes: bool,
    /// With a sequencer, a server does not wait for messages with lower numbers.
    pub skip_numbers: bool,
    /// With agreed timestamps, a sender does not wait for the proposals of the others.
    pub ignore_proposals: bool,
}

/// The server that numbers the messages.
pub(super) const SEQUENCER: NodeId = NodeId(0);

impl ProtocolConfig for Config {
    const CHOICES: &'static [(&'static str, &'static [&'static str])] =
        &[("order", &["arrival", "fifo", "causal", "sequencer", "timestamps"])];

    const KNOBS: &'static [Knob] = &[
        Knob::count("servers", 2, 3, NODES_MAX as u64),
        Knob::count("order", 0, 0, 4),
        Knob::millis("compare_ms", 1, 200, 60_000),
        Knob::sabotage("deliver_copies", "once"),
        Knob::sabotage("skip_missing", "fifo-order"),
        Knob::sabotage("ignore_causes", "causal-order"),
        Knob::sabotage("skip_numbers", "total-order"),
        Knob::sabotage("ignore_proposals", "total-order"),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] =
        &[("servers", &[3, 4, 5]), ("order", &[0, 1, 2, 3, 4])];

    const EXTREMES: &'static [(&'static str, &'static [u64])] =
        &[("servers", &[2, 2, 6]), ("compare_ms", &[40, 400])];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        Ok(Self {
            servers: knobs.count("servers"),
            order: match knobs.number("order") {
                0 => Order::Arrival,
                1 => Order::Fifo,
                2 => Order::Causal,
                3 => Order::Sequencer,
                _ => Order::AgreedTimestamps,
            },
            compare: knobs.millis("compare_ms"),
            sabotage: Sabotage {
                deliver_copies: knobs.is_on("deliver_copies"),
                skip_missing: knobs.is_on("skip_missing"),
                ignore_causes: knobs.is_on("ignore_causes"),
                skip_numbers: knobs.is_on("skip_numbers"),
                ignore_proposals: knobs.is_on("ignore_proposals"),
            },
        })
    }

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.servers, "server")
    }

    /// A server that gives messages their places has to remember which it has given.
    fn needs_disk(&self, node: NodeId) -> &'static [&'static str] {
        let gives_places = self.order == Order::AgreedTimestamps
            || (self.order == Order::Sequencer && node == SEQUENCER);
        match gives_places {
            true => &["fifo-order", "causal-order", "total-order", "all-deliver"],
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
