//! The knobs, what a general remembers, his timer, and what clients can ask.

use super::Generals;
use alloc::vec::Vec;
use faultline_kernel::{
    Cx, KnobSet, NodeId, NodeSpec, ProtocolAnswer, ProtocolConfig, ProtocolRequest, RequestId,
    Span, Time, TimerName, derived_knobs,
};
use serde::{Deserialize, Serialize};

/// The general who makes the plan.
pub(super) const FIRST: NodeId = NodeId(0);

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
pub struct Config {
    /// How many confirmations each general wants before he attacks.
    #[knob(count, id = "first_wants", 0..=50, default = 1, random = [1, 0, 2, 3], extreme = [0, 6])]
    #[knob(count, id = "second_wants", 0..=50, default = 0, random = [0, 1, 3], extreme = [0, 5])]
    #[computed([first_wants, second_wants])]
    pub wanted: [u32; 2],
    /// How many messengers carry each message.
    #[knob(count, 1..=100, default = 1, random = [1, 3], extreme = [10])]
    pub messengers: u32,
    /// How long after the plan is made they attack.
    #[knob(millis, id = "attack_ms", 1..=60_000, default = 200, extreme = [190, 1000])]
    pub attack_after: Span,
}

impl ProtocolConfig for Config {
    derived_knobs!();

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
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// Runs out at the time of the attack.
    #[timer(shown)]
    Attack,
}

/// A client asks the first general to take the city.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(deny_unknown_fields)]
#[request(id = "take-city")]
pub struct Request {}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The first general attacks. He does not know whether the second one does.
    #[answer(done)]
    Attacks,
    /// The first general does not attack.
    Stays,
    /// There is a plan already, and its time has not come.
    Busy,
    /// Only the first general makes plans.
    #[answer(redirect = FIRST)]
    NotFirst,
}
