//! What survives a crash: the record of the last transaction.

use crate::shared::consensus::ballot::Ballot;
use alloc::collections::BTreeSet;
use faultline_kernel::NodeId;
use serde::{Deserialize, Serialize};

/// The state of a transaction at one node.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
#[serde(rename_all = "kebab-case")]
pub enum TransactionState {
    /// The node has not voted.
    #[default]
    Working,
    /// A participant has voted yes; the coordinator has asked for the votes.
    Prepared,
    /// The node knows that all have voted yes. Only three-phase commit has this state.
    PreCommitted,
    /// Final: the changes are made.
    Committed,
    /// Final: nothing is changed.
    Aborted,
}

impl TransactionState {
    /// Whether the node may neither commit nor abort on its own.
    pub(super) fn is_in_doubt(self) -> bool {
        matches!(self, Self::Prepared | Self::PreCommitted)
    }

    /// Whether it is committed; `None` if that is not decided.
    pub(super) fn outcome(self) -> Option<bool> {
        match self {
            Self::Committed => Some(true),
            Self::Aborted => Some(false),
            Self::Working | Self::Prepared | Self::PreCommitted => None,
        }
    }
}

/// What Paxos Commit needs on disk, for one transaction.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct PaxosCommitState {
    /// The highest ballot that an acceptor has promised, or that another node has started.
    pub promised: Ballot,
    /// The last ballot in which an acceptor has accepted votes.
    pub accepted: Ballot,
    /// The participants for which it has accepted a yes there.
    pub yes: BTreeSet<NodeId>,
}

/// The disk.
///
/// The record of one transaction is enough. The coordinator begins the next one only when the last
/// one is aborted, or when every participant has acknowledged that it is committed. So a node
/// that is in doubt about an earlier transaction knows that it was aborted.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(try_from = "RawDisk")]
pub struct Disk {
    /// The number of the last transaction.
    pub transaction: u32,
    /// Its state.
    pub state: TransactionState,
    /// How many transactions the node has committed. Each has taken one of its places.
    pub booked: u32,
    /// Its ballots. A run begins without any.
    #[serde(skip)]
    pub ballots: PaxosCommitState,
}

/// The disk with which a scenario lets a node begin, before it is validated.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RawDisk {
    #[serde(default)]
    transaction: u32,
    #[serde(default)]
    state: TransactionState,
    #[serde(default)]
    booked: u32,
}

/// The highest numbers on a disk with which a scenario begins. Higher ones can follow.
const INITIAL_MAX: u32 = 1_000_000;

impl TryFrom<RawDisk> for Disk {
    type Error = &'static str;

    fn try_from(raw: RawDisk) -> Result<Self, Self::Error> {
        let RawDisk { transaction, state, booked } = raw;
        if transaction.max(booked) > INITIAL_MAX {
            return Err("transaction, booked: the highest number to begin with is 1 000 000");
        }
        if (transaction == 0) != (state == TransactionState::Working) {
            return Err("state: a transaction needs one, and without a transaction there is none");
        }
        Ok(Self { transaction, state, booked, ballots: PaxosCommitState::default() })
    }
}

/// One change to the disk, made before any message tells of it: the write ahead log protocol (Gray
/// 1978).
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum DiskWrite {
    /// The transaction with this number has a new state.
    TransactionState(u32, TransactionState),
    /// It has new ballots.
    Ballots(u32, PaxosCommitState),
}

impl Disk {
    /// Applies a change.
    pub(super) fn write(&mut self, write: DiskWrite) {
        let (DiskWrite::TransactionState(transaction, _) | DiskWrite::Ballots(transaction, _)) =
            write;
        if transaction != self.transaction {
            *self = Self { transaction, booked: self.booked, ..Self::default() };
        }
        match write {
            DiskWrite::TransactionState(_, state) => {
                self.state = state;
                self.booked += u32::from(state == TransactionState::Committed);
            }
            DiskWrite::Ballots(_, ballots) => self.ballots = ballots,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_committed_transaction_takes_a_place_and_the_next_one_begins_without_ballots() {
        let mut disk = Disk::default();
        disk.write(DiskWrite::TransactionState(1, TransactionState::Prepared));
        disk.write(DiskWrite::Ballots(
            1,
            PaxosCommitState { promised: Ballot(3), ..PaxosCommitState::default() },
        ));
        assert_eq!((disk.state, disk.ballots.promised), (TransactionState::Prepared, Ballot(3)));
        disk.write(DiskWrite::TransactionState(1, TransactionState::Committed));
        disk.write(DiskWrite::TransactionState(2, TransactionState::Aborted));
        let after =
            Disk { transaction: 2, state: TransactionState::Aborted, booked: 1, ..Disk::default() };
        assert_eq!(disk, after);
    }

    #[test]
    fn an_initial_disk_that_no_run_could_produce_is_refused() {
        let disk = |transaction, state, booked| {
            Disk::try_from(RawDisk { transaction, state, booked }).is_ok()
        };
        assert!(disk(0, TransactionState::Working, 9) && disk(3, TransactionState::Prepared, 2));
        assert!(!disk(0, TransactionState::Prepared, 0) && !disk(3, TransactionState::Working, 0));
        assert!(
            !disk(1_000_001, TransactionState::Aborted, 0)
                && !disk(0, TransactionState::Working, 1_000_001)
        );
    }
}
