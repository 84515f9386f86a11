//! What a picture shows as the reason for the sentence beside it.

use super::source::Sending;
use faultline_kernel::{NodeId, Span};
use faultline_sim::{ClientId, MessageId};

/// The causes and effects of what a playground or a playing story says. It is empty at a step,
/// whose author has chosen what to show.
#[derive(Default)]
pub struct Evidence {
    /// The messages that led to it, hop by hop, the last hop first. A hop has several messages if
    /// it is a broadcast, or the replies to one.
    pub hops: Vec<Vec<Sending>>,
    /// The lost messages that still matter, the most important first.
    pub losses: Vec<Sending>,
    /// The messages in flight that belong to it.
    pub in_flight: Vec<MessageId>,
    /// The timeout for which a node is waiting.
    pub deadline: Option<Deadline>,
    /// The client whose request or answer belongs to it.
    pub client: Option<ClientId>,
    /// Whether it is about a fault, and not about something that a node has done since.
    pub is_about_fault: bool,
}

/// A timer that is running out.
pub struct Deadline {
    /// The node that has set it.
    pub node: NodeId,
    /// What happens when it runs out.
    pub label: String,
    /// The time that is left.
    pub left: Span,
    /// The time to which it was set.
    pub whole: Span,
}
