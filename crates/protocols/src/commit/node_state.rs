//! What a node keeps in memory, how it starts, its timer, and what clients can ask.

use super::config::COORDINATOR;
use super::disk::{Disk, DiskWrite, PaxosCommitState, TransactionState};
use super::protocol_info::note;
use super::{Commit, Content, Message, coordinator, termination};
use crate::shared::consensus::ballot::Ballot;
use alloc::collections::{BTreeMap, BTreeSet};
use faultline_kernel::{
    Cx, NodeId, Note, ProtocolAnswer, ProtocolRequest, RequestId, Span, Time, TimerName,
};
use serde::{Deserialize, Serialize};

/// The memory of a node.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Node {
    /// What is on its disk, or on the way there.
    pub record: Disk,
    /// Whether the node has crashed since it voted.
    pub recovered: bool,
    /// Whether it has tried in vain to learn the outcome.
    pub blocked: bool,
    /// What it waits for.
    pub waiting: Waiting,
    /// The client of the coordinator.
    pub client: Option<RequestId>,
    /// When it last began to wait.
    pub waits_since: Time,
}

/// What a node waits for until its timer runs out.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Waiting {
    /// Nothing.
    Idle,
    /// The votes of these participants.
    Votes(BTreeSet<NodeId>),
    /// These nodes have yet to confirm that they know that all have voted yes.
    PreCommits(BTreeSet<NodeId>),
    /// These participants have yet to acknowledge that the transaction is committed.
    Acknowledgements(BTreeSet<NodeId>),
    /// The outcome.
    Outcome,
    /// Reports of other nodes. These do not know the outcome either.
    Reports(BTreeMap<NodeId, InDoubtReport>),
    /// Promises of a majority of acceptors. These have promised, and have accepted a yes of these
    /// participants in this ballot.
    Promises(BTreeMap<NodeId, (Ballot, BTreeSet<NodeId>)>),
    /// A majority of acceptors.
    Acceptances {
        /// Whether that means that the transaction is committed.
        commit: bool,
        /// The acceptors that have accepted the votes.
        by: BTreeSet<NodeId>,
    },
}

/// What a node reports that does not know the outcome.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct InDoubtReport {
    /// The state of the transaction there.
    pub state: TransactionState,
    /// Whether that node has crashed since it voted.
    pub recovered: bool,
}

/// Starts a node with what is on its disk.
pub(super) fn start(disk: &Disk, cx: &mut impl Cx<Commit>) -> Node {
    let mut node = Node {
        record: disk.clone(),
        recovered: disk.state.is_in_doubt(),
        blocked: false,
        waiting: Waiting::Idle,
        client: None,
        waits_since: cx.now(),
    };
    if cx.me() == COORDINATOR {
        coordinator::restart(&mut node, cx);
    } else if node.recovered {
        termination::recover(&mut node, cx);
    }
    node
}

impl Node {
    /// The number of the last transaction.
    pub(super) fn transaction(&self) -> u32 {
        self.record.transaction
    }

    /// Its state.
    pub(super) fn state(&self) -> TransactionState {
        self.record.state
    }

    /// Changes the disk. Messages after this wait until the change is there.
    fn save(&mut self, write: DiskWrite, cx: &mut impl Cx<Commit>) {
        self.record.write(write.clone());
        cx.save(write);
    }

    /// A transaction has a new state.
    pub(super) fn set_state(
        &mut self,
        transaction: u32,
        state: TransactionState,
        cx: &mut impl Cx<Commit>,
    ) {
        self.recovered &= transaction == self.transaction();
        self.save(DiskWrite::TransactionState(transaction, state), cx);
    }

    /// A transaction has new ballots.
    pub(super) fn set_ballots(
        &mut self,
        transaction: u32,
        ballots: PaxosCommitState,
        cx: &mut impl Cx<Commit>,
    ) {
        self.save(DiskWrite::Ballots(transaction, ballots), cx);
    }

    /// Commits or aborts.
    pub(super) fn conclude(&mut self, transaction: u32, commit: bool, cx: &mut impl Cx<Commit>) {
        self.stop_waiting(cx);
        let (state, kind) = match commit {
            true => (TransactionState::Committed, note::COMMITS),
            false => (TransactionState::Aborted, note::ABORTS),
        };
        self.set_state(transaction, state, cx);
        cx.note(|| Note::new(kind, &[transaction.into()]));
    }

    /// Sends a message about the last transaction.
    pub(super) fn send(
        &self,
        to: impl IntoIterator<Item = NodeId>,
        content: &Content,
        cx: &mut impl Cx<Commit>,
    ) {
        let message = Message { transaction: self.transaction(), content: content.clone() };
        to.into_iter().for_each(|node| cx.send(node, message.clone()));
    }

    /// Begins to wait for something, for so long.
    pub(super) fn wait(&mut self, waiting: Waiting, timeout: Span, cx: &mut impl Cx<Commit>) {
        self.waiting = waiting;
        self.waits_since = cx.now();
        cx.set_timer(Timer::Answer, timeout);
    }

    /// It has what it waited for.
    pub(super) fn stop_waiting(&mut self, cx: &mut impl Cx<Commit>) {
        self.waiting = Waiting::Idle;
        self.blocked = false;
        cx.cancel_timer(Timer::Answer);
    }
}

/// The only timer: a node waits for one thing at a time.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// It has waited for long enough.
    #[timer(shown)]
    Answer,
}

/// A client asks the coordinator for a transaction in which every participant gives one place.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(deny_unknown_fields)]
#[request(id = "book")]
pub struct Request {}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The transaction is committed.
    #[answer(done, outcome = Done)]
    Committed,
    /// The transaction is aborted.
    #[answer(outcome = Refused)]
    Aborted,
    /// The last transaction is not finished at every participant.
    #[answer(outcome = Refused)]
    Busy,
    /// Only the coordinator begins transactions.
    #[answer(redirect = COORDINATOR, outcome = Refused)]
    NotCoordinator,
}
