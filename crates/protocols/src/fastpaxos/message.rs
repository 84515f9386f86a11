//! The messages.

use crate::shared::consensus::ballot::{Ballot, Decree, Vote};
use faultline_kernel::ProtocolMessage;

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
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// Phase 1a: a coordinator asks for a promise.
    #[message(Diamond, 'P', Request)]
    Prepare {
        /// The coordinator's round.
        round: Ballot,
    },
    /// Phase 1b: the acceptor will accept nothing in a lower round.
    #[message(
        Diamond, 'P', Reply,
        when = { accepted: None, .. },
        fields(
            round, accepted_value = accepted.map(|vote| vote.value),
            accepted_round = accepted.map(|vote| vote.ballot),
        ),
    )]
    #[message(Triangle, 'R', Reply, id = "report")]
    Promise {
        /// The coordinator's round.
        round: Ballot,
        /// The last value that the acceptor accepted.
        accepted: Option<Vote>,
    },
    /// The acceptor has promised a higher round.
    #[message(Diamond, 'N', Refusal)]
    Refused {
        /// The refused round.
        round: Ballot,
        /// The promised round.
        promised: Ballot,
    },
    /// Phase 2a of a fast round: the acceptor may accept any value that a proposer sends.
    #[message(Triangle, '*', Request)]
    Any {
        /// The coordinator's round.
        round: Ballot,
    },
    /// Phase 2a of a classic round: a coordinator asks acceptors to accept its value.
    #[message(Square, 'A', Request, fields(round = _0.ballot, value = _0.value))]
    Accept(
        /// The coordinator's round and the value.
        Vote,
    ),
    /// A proposer sends its value to acceptors and coordinators.
    #[message(Triangle, 'V', Request)]
    Propose {
        /// The value.
        value: Decree,
    },
    /// Phase 2b: the acceptor has accepted the value.
    #[message(Square, 'A', Reply, fields(round = _0.ballot, value = _0.value))]
    Accepted(
        /// The round and the value.
        Vote,
    ),
    /// This value is chosen.
    #[message(Round, 'C', Request, fields(round = _0.ballot, value = _0.value))]
    Chosen(
        /// A round in which it was chosen, and the value.
        Vote,
    ),
    /// A learner that may have missed messages asks what has been accepted or chosen.
    #[message(Round, 'Q', Request, id = "ask")]
    CatchUp,
}
