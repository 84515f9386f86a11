//! The messages.

use super::protocol_info::message;
use crate::shared::consensus::ballot::{Ballot, Decree, Vote};
use alloc::vec::Vec;
use faultline_kernel::{MessageView, ProtocolMessage};

/// The messages between coordinators, proposers, acceptors and learners.
///
/// ```text
/// a fast round (Fast Paxos §3.1); the coordinator starts it before any client has a value
///
/// coordinator                           every acceptor
///  │── Prepare { round } ──────────────────────►│  has it promised a higher round?
///  │◄───────── Promise { round, accepted } ─────│  no
///  │── Any { round } ──────────────────────────►│  it may accept what a proposer sends
///
/// proposer                              every acceptor            coordinator, every learner
///  │── Propose { value } ──────────────────────►│  is it the first   │
///  │                                            │  value to arrive?  │
///  │                                            │  yes ─ Accepted ──►│
///  if a fast quorum has accepted the value, it is chosen, two message delays after the proposal
///
/// a classic round, after a collision or if messages were lost
///
/// coordinator                           every acceptor            every learner
///  │── Prepare, Promise as above ───────────────│                    │   (not after a collision)
///  │── Accept { round, value } ────────────────►│  has it promised   │
///  │                                            │  a higher round?   │
///  │◄─────────── Accepted { round, value } ─────│  no ── Accepted ──►│
///  │◄────────── Refused { round, promised } ────│  yes
///
/// learning the chosen value
///
/// learner                               every proposer and coordinator
///  │── Chosen { round, value } ────────────────►│
/// coordinator that has learned it       proposer that sends its value again
///  │── Chosen { round, value } ────────────────►│
/// learner                               every acceptor
///  │── CatchUp ────────────────────────────────►│
///  │◄─────────── Accepted { round, value } ─────│  if it has accepted a value
/// learner that hears of no quorum       one coordinator
///  │── CatchUp ────────────────────────────────►│  does it know the chosen value?
///  │◄───────────── Chosen { round, value } ─────│  yes; if not, it starts a round
/// ```
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Message {
    /// Phase 1a: a coordinator asks for a promise.
    Prepare {
        /// The coordinator's round.
        round: Ballot,
    },
    /// Phase 1b: the acceptor will accept nothing in a lower round.
    Promise {
        /// The coordinator's round.
        round: Ballot,
        /// The last value that the acceptor accepted.
        accepted: Option<Vote>,
    },
    /// The acceptor has promised a higher round.
    Refused {
        /// The refused round.
        round: Ballot,
        /// The promised round.
        promised: Ballot,
    },
    /// Phase 2a of a fast round: the acceptor may accept any value that a proposer sends.
    Any {
        /// The coordinator's round.
        round: Ballot,
    },
    /// Phase 2a of a classic round: a coordinator asks acceptors to accept its value.
    Accept(
        /// The coordinator's round and the value.
        Vote,
    ),
    /// A proposer sends its value to acceptors and coordinators.
    Propose {
        /// The value.
        value: Decree,
    },
    /// Phase 2b: the acceptor has accepted the value.
    Accepted(
        /// The round and the value.
        Vote,
    ),
    /// This value is chosen.
    Chosen(
        /// A round in which it was chosen, and the value.
        Vote,
    ),
    /// A learner that may have missed messages asks what has been accepted or chosen.
    CatchUp,
}

impl ProtocolMessage for Message {
    fn kind(&self) -> u8 {
        match self {
            Self::Prepare { .. } => message::PREPARE,
            Self::Promise { accepted: None, .. } => message::PROMISE,
            Self::Promise { accepted: Some(_), .. } => message::PROMISE_WITH_VOTE,
            Self::Refused { .. } => message::REFUSED,
            Self::Any { .. } => message::ANY,
            Self::Accept(_) => message::ACCEPT,
            Self::Propose { .. } => message::PROPOSE,
            Self::Accepted(_) => message::ACCEPTED,
            Self::Chosen(_) => message::CHOSEN,
            Self::CatchUp => message::CATCH_UP,
        }
    }

    fn view(&self) -> MessageView {
        let vote_fields =
            |vote: &Vote| [("round", vote.ballot.into()), ("value", vote.value.into())];
        match self {
            Self::Prepare { round } | Self::Any { round } => [("round", (*round).into())].into(),
            Self::Promise { round, accepted } => [
                ("round", (*round).into()),
                ("accepted-value", accepted.map(|vote| vote.value).into()),
                ("accepted-round", accepted.map(|vote| vote.ballot).into()),
            ]
            .into(),
            Self::Refused { round, promised } => {
                [("round", (*round).into()), ("promised", (*promised).into())].into()
            }
            Self::Propose { value } => [("value", (*value).into())].into(),
            Self::Accept(vote) | Self::Accepted(vote) | Self::Chosen(vote) => {
                vote_fields(vote).into()
            }
            Self::CatchUp => Vec::new(),
        }
    }
}
