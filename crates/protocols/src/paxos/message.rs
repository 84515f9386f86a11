//! The messages.

use crate::shared::consensus::ballot::{Ballot, Decree, Vote};
use faultline_kernel::{MessageView, ProtocolMessage};

/// The messages between proposers, acceptors and learners.
///
/// ```text
/// phase 1: may I propose in this ballot? (Paxos made simple §2.2)
///
/// proposer                              every acceptor
///  │── Prepare { ballot } ─────────────────────►│  has it promised a higher ballot?
///  │◄──────── Promise { ballot, accepted } ─────│  no: it promises to accept nothing
///  │                                            │      lower, and reports its last vote
///  │◄─── PrepareRefused { ballot, promised } ───│  yes
///  with a quorum of promises it proposes the value reported from the highest ballot,
///  or its own if no value was reported
///
/// phase 2: accept this value
///
/// proposer                              every acceptor            every learner
///  │── Accept { ballot, value } ───────────────►│  has it promised        │
///  │                                            │  a higher ballot?       │
///  │◄─────────── Accepted { ballot, value } ────│  no ── Accepted { … } ─►│
///  │◄──── AcceptRefused { ballot, promised } ───│  yes                    │
///  if a quorum has accepted the value, it is chosen
///
/// learning the chosen value (§2.3)
///
/// learner                               every proposer
///  │── Chosen { ballot, value } ───────────────►│  it stops, and answers its clients
///
/// learner                               every acceptor
///  │── CatchUp ────────────────────────────────►│  has it accepted a value?
///  │◄─────────── Accepted { ballot, value } ────│  yes
/// learner that hears of no quorum       one proposer
///  │── CatchUp ────────────────────────────────►│  does it know the chosen value?
///  │◄───────────── Chosen { ballot, value } ────│  yes; if not, it starts a ballot
///
/// the leader, if there is to be one (§2.4)
///
/// proposer                              every proposer with a higher number
///  │── Heartbeat ──────────────────────────────►│
///  │◄──────────────────────── Forward { value } │  it does not propose the value itself
///  │── Chosen { ballot, value } ───────────────►│
/// ```
///
/// Roles that share a node also communicate through messages.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
#[message(view)]
pub enum Message {
    /// Phase 1a: a proposer asks for a promise.
    #[message(Diamond, 'P', Request)]
    Prepare {
        /// The proposer's ballot.
        ballot: Ballot,
    },
    /// Phase 1b: the acceptor will accept nothing in a lower ballot.
    #[message(Diamond, 'P', Reply, when = { accepted: None, .. })]
    #[message(Triangle, 'R', Reply, id = "report")]
    Promise {
        /// The proposer's ballot.
        ballot: Ballot,
        /// The last value that the acceptor accepted.
        accepted: Option<Vote>,
    },
    /// Answer to `Prepare` if the acceptor has promised a higher ballot.
    #[message(Diamond, 'P', Refusal)]
    PrepareRefused {
        /// The proposer's ballot.
        ballot: Ballot,
        /// The promised ballot.
        promised: Ballot,
    },
    /// Phase 2a: a proposer asks acceptors to accept its value.
    #[message(Square, 'A', Request)]
    Accept(
        /// The proposer's ballot and the value.
        Vote,
    ),
    /// Phase 2b, to the proposer and every learner: the acceptor has accepted the value.
    #[message(Square, 'A', Reply)]
    Accepted(
        /// The proposer's ballot and the value.
        Vote,
    ),
    /// Answer to `Accept` if the acceptor has promised a higher ballot.
    #[message(Square, 'A', Refusal)]
    AcceptRefused {
        /// The proposer's ballot.
        ballot: Ballot,
        /// The promised ballot.
        promised: Ballot,
    },
    /// This value is chosen.
    #[message(Round, 'C', Request)]
    Chosen(
        /// A ballot in which it was chosen, and the value.
        Vote,
    ),
    /// A learner that may have missed messages asks what has been accepted or chosen.
    #[message(Round, 'Q', Request, id = "ask")]
    CatchUp,
    /// The proposer is up.
    #[message(Round, 'L', Request, routine, id = "alive")]
    Heartbeat,
    /// A proposer that is not the leader asks it to propose a value.
    #[message(Triangle, 'V', Request)]
    Forward {
        /// The value.
        value: Decree,
    },
}

impl Message {
    /// The ballot it carries, or [`Ballot::NONE`].
    pub(super) fn ballot(&self) -> Ballot {
        match self {
            Self::Prepare { ballot }
            | Self::Promise { ballot, .. }
            | Self::PrepareRefused { ballot, .. }
            | Self::AcceptRefused { ballot, .. } => *ballot,
            Self::Accept(vote) | Self::Accepted(vote) | Self::Chosen(vote) => vote.ballot,
            Self::CatchUp | Self::Heartbeat | Self::Forward { .. } => Ballot::NONE,
        }
    }

    /// The value it carries.
    pub(super) fn value(&self) -> Option<Decree> {
        match self {
            Self::Promise { accepted, .. } => accepted.map(|vote| vote.value),
            Self::Accept(vote) | Self::Accepted(vote) | Self::Chosen(vote) => Some(vote.value),
            Self::Forward { value } => Some(*value),
            Self::Prepare { .. }
            | Self::PrepareRefused { .. }
            | Self::AcceptRefused { .. }
            | Self::CatchUp
            | Self::Heartbeat => None,
        }
    }
}

fn view(message: &Message) -> MessageView {
    let mut fields = MessageView::new();
    if message.ballot() != Ballot::NONE {
        fields.push(("ballot", message.ballot().into()));
    }
    match message {
        Message::Prepare { .. } | Message::CatchUp | Message::Heartbeat => {}
        Message::Promise { accepted, .. } => {
            fields.push(("accepted-value", message.value().into()));
            fields.push(("accepted-ballot", accepted.map(|vote| vote.ballot).into()));
        }
        Message::PrepareRefused { promised, .. } | Message::AcceptRefused { promised, .. } => {
            fields.push(("promised", (*promised).into()));
        }
        Message::Accept(_)
        | Message::Accepted(_)
        | Message::Chosen(_)
        | Message::Forward { .. } => {
            fields.push(("value", message.value().into()));
        }
    }
    fields
}
