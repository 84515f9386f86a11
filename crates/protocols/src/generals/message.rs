//! The messages, which messengers carry through the valley.

use faultline_kernel::{ProtocolMessage, Time};

/// A message from one general to the other. Each says that all earlier ones have arrived:
///
/// ```text
/// n1                                      n2
///  │── number 1: attack at this time ──────►│
///  │◄── number 2: I know of the plan ───────│  n1 has 1 confirmation
///  │── number 3: I know that you know ─────►│  n2 has 1 confirmation
///  │◄── number 4 … ─────────────────────────│  n1 has 2 confirmations
/// ```
///
/// Each general answers a message once, until both can have as many confirmations as they want. The
/// last message has no answer, so its sender never learns whether it has arrived.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
#[message(
    Diamond, 'A', Request, id = "plan",
    when = { number: 1, .. },
    fields(attack_at = attack_at.since(Time::ZERO), number),
)]
#[message(Diamond, 'C', Reply, id = "confirmation")]
pub struct Message {
    /// When both are to attack. This also tells the plans of different nights apart.
    pub attack_at: Time,
    /// Its place in the exchange, from 1.
    pub number: u32,
}
