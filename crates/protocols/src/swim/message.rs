//! The messages between members.

use super::opinion::{Opinion, Update};
use super::presentation::show::{incarnation, word};
use alloc::vec::Vec;
use faultline_kernel::{MessageView, NodeId, ProtocolMessage};

/// A message, with the sender's opinion on itself and some membership updates.
///
/// ```text
/// one protocol period of n1 (SWIM §3.1), which has chosen n2 as its ping target
///
/// n1                       n2
///  │── Ping ────────────────►│
///  │◄──────────────── Ack ───│  in most periods that is all
///
/// no ack within the ping timeout: the link between the two may be at fault
///
/// n1              k others               n2
///  │── PingReq ─────►│── Ping ────────────►│
///  │◄────────── Ack ─│◄────────────── Ack ─│
///  │◄───────── Nack ─│  (Lifeguard) no ack has come, but the helper itself is alive
///
/// no ack by the end of the period: n1 suspects n2
///
/// joining the group, for the first time or again
///
/// n6                       any member
///  │── Join ────────────────►│
///  │◄───────── MemberList ───│  in packets of 32 members
///
/// n3                       n1, to which n3 is faulty
///  │── any message ─────────►│
///  │◄─────── StatusNotice ───│  n3 comes back as a new generation
/// ```
///
/// All other updates are piggybacked on these messages (SWIM §4.1).
///
/// Pings and acks that carry updates have kinds of their own, because they are worth following.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
#[message(
    Round, 'P', Request, routine, id = "ping",
    when = { body: Body::Ping { .. }, updates, .. } if updates.is_empty(),
)]
#[message(Square, 'P', Request, id = "ping-news", when = { body: Body::Ping { .. }, .. })]
#[message(
    Round, 'P', Reply, routine, id = "ack",
    when = { body: Body::Ack { .. }, updates, .. } if updates.is_empty(),
)]
#[message(Square, 'P', Reply, id = "ack-news", when = { body: Body::Ack { .. }, .. })]
#[message(Triangle, 'R', Request, id = "ping-req", when = { body: Body::PingReq { .. }, .. })]
#[message(Triangle, 'R', Refusal, id = "nack", when = { body: Body::Nack { .. }, .. })]
#[message(Diamond, 'J', Request, id = "join", when = { body: Body::Join, .. })]
#[message(Diamond, 'J', Reply, id = "sync", when = { body: Body::MemberList, .. })]
#[message(Square, 'N', Request, id = "notice", when = { body: Body::StatusNotice, .. })]
#[message(view)]
pub struct Message {
    /// The message itself.
    pub body: Body,
    /// The sender's opinion on itself.
    pub own: Opinion,
    /// At most [`super::PIGGYBACK_MAX`], or [`super::MEMBER_LIST_PACKET_MAX`] in a member list.
    pub updates: Vec<Update>,
}

fn view(message: &Message) -> MessageView {
    let mut fields = MessageView::new();
    match message.body {
        Body::Ping { probe_number, origin } => {
            fields.push(("number", probe_number.into()));
            fields.push(("origin", origin.into()));
        }
        Body::PingReq { probe_number, target } => {
            fields.push(("number", probe_number.into()));
            fields.push(("target", target.into()));
        }
        Body::Ack { probe_number, target, origin } => {
            fields.push(("number", probe_number.into()));
            fields.push(("target", target.into()));
            fields.push(("origin", origin.into()));
        }
        Body::Nack { probe_number } => fields.push(("number", probe_number.into())),
        Body::Join | Body::MemberList | Body::StatusNotice => {}
    }
    fields.push(("life", message.own.generation.into()));
    fields.push(("incarnation", incarnation(message.own).into()));
    for update in &message.updates {
        fields.push(("rumour-about", update.about.into()));
        fields.push(("rumour", word(update.opinion)));
        fields.push(("incarnation-of", incarnation(update.opinion).into()));
    }
    fields
}

/// The kinds of message.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Body {
    /// A probe.
    Ping {
        /// The number of the probe, counted by the member that began it.
        probe_number: u32,
        /// That member, if it is not the sender.
        origin: Option<NodeId>,
    },
    /// Asks the receiver to ping the target for the sender: the paper's ping-req.
    PingReq {
        /// The number of the sender's probe.
        probe_number: u32,
        /// The member to ping.
        target: NodeId,
    },
    /// The answer to a probe.
    Ack {
        /// The number of the probe.
        probe_number: u32,
        /// The member that was pinged.
        target: NodeId,
        /// The member that the receiver has to forward this to.
        origin: Option<NodeId>,
    },
    /// The target of a ping-req has not answered the sender either (Lifeguard).
    Nack {
        /// The number of the receiver's probe.
        probe_number: u32,
    },
    /// Asks for the list of members.
    Join,
    /// Members of the group, as updates.
    MemberList,
    /// Tells the receiver that it counts as faulty, or that the sender has left.
    StatusNotice,
}
