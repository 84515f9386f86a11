//! What survives a crash.

use crate::shared::consensus::ballot::{Ballot, Vote};
use serde::{Deserialize, Serialize};

/// The disk: "stable storage … is used to maintain the information that the acceptor
/// must remember" (Paxos made simple §2.5), and the last ballot of a proposer. A learner stores
/// nothing.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(try_from = "RawDisk")]
pub struct Disk {
    /// The last ballot that the proposer started.
    #[serde(skip_serializing_if = "is_none")]
    pub tried: Ballot,
    /// The acceptor's promise.
    #[serde(skip_serializing_if = "is_none")]
    pub promised: Ballot,
    /// The last value that the acceptor accepted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub accepted: Option<Vote>,
}

fn is_none(ballot: &Ballot) -> bool {
    *ballot == Ballot::NONE
}

/// The disk with which a scenario lets a node begin, before it is validated.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RawDisk {
    #[serde(default)]
    tried: Ballot,
    promised: Option<Ballot>,
    accepted: Option<Vote>,
}

/// The highest ballot on a disk with which a scenario begins. Higher ones can follow.
const INITIAL_BALLOT_MAX: Ballot = Ballot(1_000_000);

impl TryFrom<RawDisk> for Disk {
    type Error = &'static str;

    fn try_from(raw: RawDisk) -> Result<Self, Self::Error> {
        let RawDisk { tried, promised, accepted } = raw;
        let voted = accepted.map_or(Ballot::NONE, |vote| vote.ballot);
        let promised = promised.unwrap_or(voted);
        if tried.max(promised) > INITIAL_BALLOT_MAX {
            return Err("tried, promised, accepted: the highest ballot to begin with is 1 000 000");
        }
        if accepted.is_some() && voted == Ballot::NONE {
            return Err("accepted: the lowest ballot is 1");
        }
        if promised < voted {
            return Err("promised: it cannot be below the ballot of the accepted value");
        }
        Ok(Self { tried, promised, accepted })
    }
}

/// One change to the disk.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum DiskWrite {
    /// The proposer starts this ballot.
    BeginBallot(Ballot),
    /// The acceptor promises this ballot.
    Promise(Ballot),
    /// The acceptor accepts this value, and with it promises its ballot.
    Accept(Vote),
}

impl Disk {
    /// Applies a change.
    pub(super) fn write(&mut self, write: &DiskWrite) {
        match write {
            DiskWrite::BeginBallot(ballot) => self.tried = *ballot,
            DiskWrite::Promise(ballot) => self.promised = *ballot,
            DiskWrite::Accept(vote) => {
                self.promised = vote.ballot;
                self.accepted = Some(*vote);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::test_helpers::vote;
    use super::*;

    fn initial_disk(
        promised: Option<u64>,
        accepted: Option<(u64, &str)>,
    ) -> Result<Disk, &'static str> {
        Disk::try_from(RawDisk {
            tried: Ballot::NONE,
            promised: promised.map(Ballot),
            accepted: accepted.map(|(ballot, value)| vote(ballot, value)),
        })
    }

    #[test]
    fn an_accepted_value_on_an_initial_disk_implies_a_promise() {
        assert_eq!(initial_disk(None, Some((3, "red"))).map(|disk| disk.promised), Ok(Ballot(3)));
        assert_eq!(
            initial_disk(Some(5), Some((3, "red"))).map(|disk| disk.promised),
            Ok(Ballot(5))
        );
        assert_eq!(initial_disk(None, None), Ok(Disk::default()));
    }

    #[test]
    fn an_initial_disk_that_no_run_could_produce_is_refused() {
        for bad in [
            initial_disk(Some(2), Some((3, "red"))),
            initial_disk(None, Some((0, "red"))),
            initial_disk(Some(1_000_001), None),
        ] {
            assert!(bad.is_err(), "{bad:?}");
        }
    }
}
