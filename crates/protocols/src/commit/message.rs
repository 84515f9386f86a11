//! The messages.

use super::disk::TransactionState;
use super::presentation::show::word;
use crate::shared::consensus::ballot::Ballot;
use alloc::collections::BTreeSet;
use faultline_kernel::{MessageKind, MessageView, NodeId, ProtocolMessage};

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
    const KINDS: &'static [MessageKind] = Content::KINDS;

    fn kind(&self) -> u8 {
        self.content.kind()
    }

    fn view(&self) -> MessageView {
        let transaction = ("transaction", self.transaction.into());
        [transaction].into_iter().chain(self.content.view()).collect()
    }
}

/// What a message says about its transaction.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Content {
    /// The coordinator asks a participant for its vote.
    #[message(Diamond, 'P', Request)]
    Prepare,
    /// The vote.
    #[message(Diamond, 'Y', Reply, id = "vote-yes", when = { yes: true }, fields())]
    #[message(Diamond, 'N', Refusal, id = "vote-no")]
    Vote {
        /// Whether the participant is prepared to commit. If not, it has aborted.
        yes: bool,
    },
    /// All participants have voted yes.
    #[message(Triangle, 'R', Request, id = "precommit")]
    PreCommit,
    /// Answer to `PreCommit`.
    #[message(Triangle, 'R', Reply, id = "precommitted")]
    PreCommitted,
    /// The transaction is committed or aborted.
    #[message(Square, 'C', Request, id = "commit", when = { commit: true }, fields())]
    #[message(Square, 'A', Request, id = "abort")]
    Outcome {
        /// Whether it is committed.
        commit: bool,
    },
    /// The participant has committed.
    #[message(Square, 'C', Reply)]
    Acknowledge,
    /// A node that does not know the outcome asks for it.
    #[message(Round, 'Q', Request, fields())]
    Inquire {
        /// Whether it will decide if no node knows the outcome. The others leave that to it.
        leads: bool,
    },
    /// Answer to `Inquire` of a node that does not know the outcome either.
    #[message(Round, 'Q', Reply, fields(state = word(*state)))]
    Report {
        /// The state of the transaction at this node.
        state: TransactionState,
        /// Whether the node has crashed since it voted.
        recovered: bool,
    },
    /// Phase 1a: a node takes over from the coordinator, or tries again.
    #[message(Round, '1', Request)]
    NewBallot {
        /// Its ballot.
        ballot: Ballot,
    },
    /// Phase 1b: the acceptor will accept nothing in a lower ballot.
    #[message(Round, '1', Reply, fields(ballot, yes = yes.len() as u64))]
    Promise {
        /// The ballot of `NewBallot`.
        ballot: Ballot,
        /// The last ballot in which it has accepted votes.
        accepted: Ballot,
        /// The participants for which it has accepted a yes there.
        yes: BTreeSet<NodeId>,
    },
    /// Phase 2a: the acceptor is to accept these votes.
    #[message(Round, '2', Request, fields(ballot, yes = yes.len() as u64))]
    Accept {
        /// The ballot.
        ballot: Ballot,
        /// The participants that have voted yes. For the others the vote is no.
        yes: BTreeSet<NodeId>,
    },
    /// Phase 2b: the acceptor has accepted the votes of all participants.
    #[message(Round, '2', Reply)]
    Accepted {
        /// The ballot. In ballot 0 participants send their own votes.
        ballot: Ballot,
    },
    /// Answer to `NewBallot` or `Accept` of an acceptor that has promised a higher ballot.
    #[message(Round, 'R', Refusal, fields(ballot = promised))]
    Refuse {
        /// That ballot.
        promised: Ballot,
    },
}
