//! The orders, and the messages that carry them.

use super::config::COMMANDER;
use alloc::string::ToString;
use alloc::vec::Vec;
use faultline_kernel::{
    MessageView, NodeId, ProtocolMessage, ProtocolRequest, ShortText, Time, Value,
};
use serde::{Deserialize, Serialize};

/// An order. A general who hears of none retreats.
#[derive(
    Clone,
    Copy,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Debug,
    Serialize,
    Deserialize,
    ProtocolRequest,
)]
#[serde(rename_all = "kebab-case")]
pub enum Order {
    /// Attack.
    Attack,
    /// Retreat.
    Retreat,
}

/// An order on its way.
///
/// ```text
/// commander n1          lieutenant n2            lieutenant n3
///  │── attack, path n1 ────►│                         │
///  │── attack, path n1 ─────┼────────────────────────►│
///                           │── attack, path n1 n2 ──►│  n2 says that n1 said: attack
///                           │◄─ attack, path n1 n3 ───│  n3 says that n1 said: attack
/// ```
///
/// In OM(m) and SM(m) a message is passed on up to m times. The path says by whom. In SM(m) all on
/// the path have signed the order, which the paper writes as v : 0 : 1 : 2.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
#[message(Round, 'F', Refusal, id = "forgery", row = 4, when = { forged: true, .. })]
#[message(
    Diamond, 'A', Request, id = "order-attack",
    when = { order: Order::Attack, path, .. } if *path == [COMMANDER],
)]
#[message(
    Square, 'R', Request, id = "order-retreat",
    when = { order: Order::Retreat, path, .. } if *path == [COMMANDER],
)]
#[message(Diamond, 'A', Reply, id = "report-attack", when = { order: Order::Attack, .. })]
#[message(Square, 'R', Reply, id = "report-retreat")]
#[message(view)]
pub struct Message {
    /// When the commander first sent the order. This also tells one order from the next.
    pub began_at: Time,
    /// What it says.
    pub order: Order,
    /// The commander, and all who have passed it on. The last one is the sender.
    pub path: Vec<NodeId>,
    /// Whether the order is signed, and one of the signatures is forged.
    pub forged: bool,
}

fn view(message: &Message) -> MessageView {
    let path: Vec<_> = message.path.iter().map(ToString::to_string).collect();
    let path = ShortText::new(&path.join(" "));
    Vec::from([("order", message.order.word()), ("path", Value::Label(path))])
}

impl Order {
    /// The order as a word of the message catalogue.
    pub(super) fn word(self) -> Value {
        Value::Word(match self {
            Self::Attack => "attack",
            Self::Retreat => "retreat",
        })
    }
}
