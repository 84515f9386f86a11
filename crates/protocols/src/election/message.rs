//! The messages.

use faultline_kernel::{NodeId, ProtocolMessage, Value};

/// A message that goes round the ring.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum RingMessage {
    /// This server may be the one with the highest number.
    Candidate(NodeId),
    /// This server leads.
    Elected(NodeId),
}

/// A message between servers.
///
/// ```text
/// server                                next server on the ring
///  │── Ring(Candidate(n4)) ──────────────►│  passes it on, unless its own number is higher
///  │◄──────────────────────── Received ───│
///  │── Ring(Elected(n4)) ────────────────►│  the candidate has come round
///
/// server                                servers with higher numbers (the bully algorithm)
///  │── Election ─────────────────────────►│
///  │◄──────────────────────────── Alive ──│  wait: I am higher
///
/// leader                                all others
///  │── Leader ───────────────────────────►│  no higher server has answered
///
/// server                                its leader
///  │── AreYouThere ──────────────────────►│
///  │◄──────────────────────────── Alive ──│
/// ```
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// It goes round the ring.
    #[message(
        Diamond, 'C', Request, id = "candidate",
        when = { content: RingMessage::Candidate(_), .. },
        fields(..ring_fields(*content)),
    )]
    #[message(Square, 'L', Request, id = "elected")]
    Ring {
        /// What it says.
        content: RingMessage,
        /// How many servers have passed it on.
        steps: u32,
    },
    /// This message of the ring has arrived.
    #[message(Round, 'R', Reply, routine, fields(..ring_fields(*content)))]
    Received {
        /// What it said.
        content: RingMessage,
    },
    /// The sender wants to know whether a higher server is up.
    #[message(Diamond, 'E', Request)]
    Election,
    /// The sender leads.
    #[message(Square, 'L', Request)]
    Leader,
    /// The sender takes the receiver for the leader.
    #[message(Round, 'Q', Request, routine, id = "check")]
    AreYouThere,
    /// The sender is up.
    #[message(Diamond, 'A', Reply)]
    Alive,
}

fn ring_fields(content: RingMessage) -> [(&'static str, Value); 1] {
    match content {
        RingMessage::Candidate(candidate) => [("candidate", candidate.into())],
        RingMessage::Elected(leader) => [("leader", leader.into())],
    }
}
