//! The messages.

use super::disk::TransactionState;
use super::protocol_info::message;
use super::show::word;
use crate::shared::consensus::ballot::Ballot;
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::{MessageView, NodeId, ProtocolMessage};

/// A message between nodes, about one transaction.
///
/// ```text
/// two phases (Gray and Lamport 2006 §3.1)
///
/// coordinator                       every participant
///  │── Prepare ─────────────────────────►│  can it do its part?
///  │◄────────────────────── Vote { yes } │  if so, it cannot abort on its own any more
///  if all have voted yes it commits, else it aborts
///  │── Outcome { commit } ──────────────►│
///  │◄─────────────────────── Acknowledge │  of a commit only
///
/// a third phase between the two (Skeen 1981)
///
/// coordinator                       every participant
///  │── PreCommit ───────────────────────►│  all have voted yes
///  │◄────────────────────── PreCommitted │
///
/// the termination protocol, if a participant does not learn the outcome
///
/// participant                       every other node
///  │── Inquire { leads } ───────────────►│  does it know the outcome?
///  │◄──────────────── Outcome { commit } │  yes, or it has not voted: then it aborts
///  │◄─────── Report { state, recovered } │  no
///
/// Paxos Commit (Gray and Lamport 2006 §4.2)
///
/// participant       every acceptor                 coordinator
///  │── Vote { yes } ──────►│  with the votes of all      │
///  │                       │── Accepted { ballot: 0 } ──►│  from a majority: it commits
///
/// node that takes over              every acceptor
///  │── NewBallot { ballot } ────────────►│  has it promised a higher ballot?
///  │◄────── Promise { accepted, yes, … } │  no
///  │── Accept { ballot, yes } ──────────►│  has it promised a higher ballot?
///  │◄─────────────── Accepted { ballot } │  no: with a majority the outcome is decided
///  │◄─────────────── Refuse { promised } │  yes, to either of them
/// ```
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Message {
    /// The number of the transaction.
    pub transaction: u32,
    /// What it says about it.
    pub content: Content,
}

impl ProtocolMessage for Message {
    fn kind(&self) -> u8 {
        match self.content {
            Content::Prepare => message::PREPARE,
            Content::Vote { yes: true } => message::VOTE_YES,
            Content::Vote { yes: false } => message::VOTE_NO,
            Content::PreCommit => message::PRE_COMMIT,
            Content::PreCommitted => message::PRE_COMMITTED,
            Content::Outcome { commit: true } => message::COMMIT,
            Content::Outcome { commit: false } => message::ABORT,
            Content::Acknowledge => message::ACKNOWLEDGE,
            Content::Inquire { .. } => message::INQUIRE,
            Content::Report { .. } => message::REPORT,
            Content::NewBallot { .. } => message::NEW_BALLOT,
            Content::Promise { .. } => message::PROMISE,
            Content::Accept { .. } => message::ACCEPT,
            Content::Accepted { .. } => message::ACCEPTED,
            Content::Refuse { .. } => message::REFUSE,
        }
    }

    fn view(&self) -> MessageView {
        let mut fields = Vec::from([("transaction", self.transaction.into())]);
        match &self.content {
            Content::Report { state, .. } => fields.push(("state", word(*state))),
            Content::NewBallot { ballot }
            | Content::Promise { ballot, .. }
            | Content::Accept { ballot, .. }
            | Content::Accepted { ballot }
            | Content::Refuse { promised: ballot } => fields.push(("ballot", (*ballot).into())),
            Content::Prepare
            | Content::Vote { .. }
            | Content::PreCommit
            | Content::PreCommitted
            | Content::Outcome { .. }
            | Content::Acknowledge
            | Content::Inquire { .. } => {}
        }
        if let Content::Promise { yes, .. } | Content::Accept { yes, .. } = &self.content {
            fields.push(("yes", u32::try_from(yes.len()).unwrap_or(u32::MAX).into()));
        }
        fields
    }
}

/// What a message says about its transaction.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Content {
    /// The coordinator asks a participant for its vote.
    Prepare,
    /// The vote.
    Vote {
        /// Whether the participant is prepared to commit. If not, it has aborted.
        yes: bool,
    },
    /// All participants have voted yes.
    PreCommit,
    /// Answer to `PreCommit`.
    PreCommitted,
    /// The transaction is committed or aborted.
    Outcome {
        /// Whether it is committed.
        commit: bool,
    },
    /// The participant has committed.
    Acknowledge,
    /// A node that does not know the outcome asks for it.
    Inquire {
        /// Whether it will decide if no node knows the outcome. The others leave that to it.
        leads: bool,
    },
    /// Answer to `Inquire` of a node that does not know the outcome either.
    Report {
        /// The state of the transaction at this node.
        state: TransactionState,
        /// Whether the node has crashed since it voted.
        recovered: bool,
    },
    /// Phase 1a: a node takes over from the coordinator, or tries again.
    NewBallot {
        /// Its ballot.
        ballot: Ballot,
    },
    /// Phase 1b: the acceptor will accept nothing in a lower ballot.
    Promise {
        /// The ballot of `NewBallot`.
        ballot: Ballot,
        /// The last ballot in which it has accepted votes.
        accepted: Ballot,
        /// The participants for which it has accepted a yes there.
        yes: BTreeSet<NodeId>,
    },
    /// Phase 2a: the acceptor is to accept these votes.
    Accept {
        /// The ballot.
        ballot: Ballot,
        /// The participants that have voted yes. For the others the vote is no.
        yes: BTreeSet<NodeId>,
    },
    /// Phase 2b: the acceptor has accepted the votes of all participants.
    Accepted {
        /// The ballot. In ballot 0 participants send their own votes.
        ballot: Ballot,
    },
    /// Answer to `NewBallot` or `Accept` of an acceptor that has promised a higher ballot.
    Refuse {
        /// That ballot.
        promised: Ballot,
    },
}
