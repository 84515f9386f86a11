//! What survives a crash: the promise, the log, and a snapshot of the variables.

use super::log::{ConsecutiveVotes, Log, OPEN_SLOTS_MAX, Vote};
use crate::shared::consensus::ballot::Ballot;
use crate::shared::kv::kv_store::{Command, Key, KvStore, Operation};
use alloc::rc::Rc;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

/// The disk. The promise and the votes of an acceptor must survive (Paxos made simple §2.5). The
/// chosen commands are stored too, so that a server need not ask for them after a restart.
///
/// A scenario may begin with `promised = 3` and
/// `accepted = [{ slot = 1, ballot = 2, put = "x", value = 9 }]`.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(try_from = "RawDisk")]
pub struct Disk {
    /// The highest promised ballot. It may be the server's own.
    pub promised: Ballot,
    /// What the server has accepted, and what it knows to be chosen.
    #[serde(skip)]
    pub log: Log,
    /// The variables after the slots that are no longer in the log.
    #[serde(skip)]
    pub store: Rc<KvStore>,
}

/// One change to the disk.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum DiskWrite {
    /// The server promises this ballot.
    Promise(Ballot),
    /// The server accepts a command.
    Accept {
        /// The slot.
        slot: u64,
        /// The ballot and the command.
        vote: Vote,
    },
    /// These commands are chosen.
    AppendChosen {
        /// The slot of the first command.
        first: u64,
        /// The commands.
        votes: ConsecutiveVotes,
    },
    /// A snapshot of the variables replaces all slots up to this one.
    Snapshot {
        /// The last slot that the variables include.
        upto: u64,
        /// The variables.
        store: Rc<KvStore>,
    },
}

impl Disk {
    /// Applies a change.
    pub(super) fn write(&mut self, write: &DiskWrite) {
        match write {
            DiskWrite::Promise(ballot) => self.promised = *ballot,
            DiskWrite::Accept { slot, vote } => {
                self.log.accept(*slot, *vote);
            }
            DiskWrite::AppendChosen { first, votes } => self.log.append_chosen(*first, votes),
            DiskWrite::Snapshot { upto, store } => {
                self.log.collect(*upto);
                self.store = Rc::clone(store);
            }
        }
    }
}

/// The disk with which a scenario lets a server begin, before it is validated.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RawDisk {
    promised: Option<Ballot>,
    #[serde(default)]
    accepted: Vec<RawVote>,
}

/// A vote on that disk; a no-op if there is no `put`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RawVote {
    slot: u64,
    ballot: Ballot,
    put: Option<Key>,
    #[serde(default)]
    value: u32,
}

/// The highest ballot on a disk with which a scenario begins. Higher ones can follow.
const INITIAL_BALLOT_MAX: Ballot = Ballot(1_000_000);

impl TryFrom<RawDisk> for Disk {
    type Error = &'static str;

    fn try_from(raw: RawDisk) -> Result<Self, Self::Error> {
        let mut log = Log::default();
        for RawVote { slot, ballot, put, value } in &raw.accepted {
            let operation =
                put.map_or(Operation::NoOp, |key| Operation::Put { key, value: *value });
            let command = Command { operation, command_id: None };
            if *ballot == Ballot::NONE {
                return Err("accepted: the lowest ballot is 1");
            }
            if !(1..=OPEN_SLOTS_MAX).contains(slot) {
                return Err("accepted: slots go from 1 to 64");
            }
            log.accept(*slot, Vote { ballot: *ballot, command });
        }
        let voted = log.accepted().map(|(_, vote)| vote.ballot).max().unwrap_or_default();
        let promised = raw.promised.unwrap_or(voted);
        if promised > INITIAL_BALLOT_MAX {
            return Err("promised, accepted: the highest ballot to begin with is 1 000 000");
        }
        if promised < voted {
            return Err("promised: it cannot be below the ballot of an accepted command");
        }
        Ok(Self { promised, log, store: Rc::default() })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn initial_disk(promised: Option<u64>, accepted: &[(u64, u64)]) -> Result<Disk, &'static str> {
        let vote = |(slot, ballot): &(u64, u64)| RawVote {
            slot: *slot,
            ballot: Ballot(*ballot),
            put: None,
            value: 0,
        };
        let accepted = accepted.iter().map(vote).collect();
        Disk::try_from(RawDisk { promised: promised.map(Ballot), accepted })
    }

    #[test]
    fn accepted_commands_on_an_initial_disk_imply_a_promise() {
        let disk = initial_disk(None, &[(3, 2), (1, 1)]).expect("the disk is valid");
        assert_eq!((disk.promised, disk.log.chosen(), disk.log.last()), (Ballot(2), 0, 3));
        assert_eq!(initial_disk(Some(5), &[(1, 3)]).map(|disk| disk.promised), Ok(Ballot(5)));
        assert_eq!(initial_disk(None, &[]), Ok(Disk::default()));
    }

    #[test]
    fn an_initial_disk_that_no_run_could_produce_is_refused() {
        for bad in [
            initial_disk(Some(2), &[(1, 3)]),
            initial_disk(None, &[(1, 0)]),
            initial_disk(None, &[(0, 1)]),
            initial_disk(None, &[(65, 1)]),
            initial_disk(Some(1_000_001), &[]),
        ] {
            assert!(bad.is_err(), "{bad:?}");
        }
    }
}
