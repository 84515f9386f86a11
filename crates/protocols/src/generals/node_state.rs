//! The knobs, what a general remembers, his timer, and what clients can ask.

use super::Generals;
use super::protocol_info::{answer, request, timer};
use crate::shared::declare::knob_values::KnobValues;
use alloc::vec::Vec;
use faultline_kernel::{
    Cx, Knob, NodeId, NodeSpec, ProtocolAnswer, ProtocolConfig, ProtocolRequest, RequestId,
    RequestView, Span, Time, TimerName,
};
use serde::{Deserialize, Serialize};

/// The general who makes the plan.
pub(super) const FIRST: NodeId = NodeId(0);

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// How many confirmations each general wants before he attacks.
    pub wanted: [u32; 2],
    /// How many messengers carry each message.
    pub messengers: u32,
    /// How long after the plan is made they attack.
    pub attack_after: Span,
}

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] = &[
        Knob::count("first_wants", 0, 1, 50),
        Knob::count("second_wants", 0, 0, 50),
        Knob::count("messengers", 1, 1, 100),
        Knob::millis("attack_ms", 1, 200, 60_000),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] =
        &[("first_wants", &[1, 0, 2, 3]), ("second_wants", &[0, 1, 3]), ("messengers", &[1, 3])];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("first_wants", &[0, 6]),
        ("second_wants", &[0, 5]),
        ("messengers", &[10]),
        ("attack_ms", &[190, 1000]),
    ];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        Ok(Self {
            wanted: ["first_wants", "second_wants"].map(|id| knobs.count(id)),
            messengers: knobs.count("messengers"),
            attack_after: knobs.millis("attack_ms"),
        })
    }

    fn members(&self) -> Vec<NodeSpec> {
        // Groups of their own stand side by side, as on two hills.
        let general =
            |index| NodeSpec { group: index, rank: 0, ..NodeSpec::peer(index, "general") };
        (0..2).map(general).collect()
    }

    fn needs_synchrony(&self) -> bool {
        true
    }
}

impl Config {
    /// The number of the message after which both have all confirmations that they want.
    pub(super) fn last_message(&self) -> u32 {
        let [first, second] = self.wanted;
        (2 * first).max(2 * second + 1)
    }
}

/// What a general remembers. He writes nothing down: after a crash he knows of no plan.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Node {
    /// When he was last started.
    pub started_at: Time,
    /// The last plan that he knows of.
    pub plan: Option<KnownPlan>,
    /// How often he has attacked.
    pub attacks: u32,
    /// The client that waits for the attack.
    pub client: Option<RequestId>,
}

/// What a general knows of a plan.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct KnownPlan {
    /// When both are to attack.
    pub attack_at: Time,
    /// The number of the last message about it that has reached him; 0 if it is his own plan, and
    /// it has not been confirmed.
    pub received: u32,
    /// Whether he has attacked; `None` before the time of the attack.
    pub attacked: Option<bool>,
}

impl KnownPlan {
    /// How many confirmations he has. Of the messages that reach the second general, the first one
    /// is the plan itself.
    pub(super) fn confirmations(self) -> u32 {
        self.received / 2
    }

    /// Whether these are enough for this general.
    pub(super) fn is_confirmed_for(self, general: NodeId, config: &Config) -> bool {
        self.confirmations() >= config.wanted[general.index()]
    }
}

/// Starts a general.
pub(super) fn boot(cx: &mut impl Cx<Generals>) -> Node {
    Node { started_at: cx.now(), plan: None, attacks: 0, client: None }
}

/// The only timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Timer {
    /// Runs out at the time of the attack.
    Attack,
}

impl TimerName for Timer {
    fn from_key(_key: u32) -> Self {
        Self::Attack
    }

    fn kind(self) -> u8 {
        timer::ATTACK
    }
}

/// A client asks the first general to take the city.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Request {}

impl ProtocolRequest for Request {
    fn sample(_: u32) -> Self {
        Self {}
    }

    fn view(&self) -> RequestView {
        RequestView::new(request::TAKE_CITY, &[])
    }
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ClientAnswer {
    /// The first general attacks. He does not know whether the second one does.
    Attacks,
    /// The first general does not attack.
    Stays,
    /// There is a plan already, and its time has not come.
    Busy,
    /// Only the first general makes plans.
    NotFirst,
}

impl ProtocolAnswer for ClientAnswer {
    fn kind(&self) -> u8 {
        match self {
            Self::Attacks => answer::ATTACKS,
            Self::Stays => answer::STAYS,
            Self::Busy => answer::BUSY,
            Self::NotFirst => answer::NOT_FIRST,
        }
    }

    fn redirect(&self) -> Option<NodeId> {
        (*self == Self::NotFirst).then_some(FIRST)
    }
}
