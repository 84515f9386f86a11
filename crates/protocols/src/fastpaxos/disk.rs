//! What survives a crash.

use crate::shared::consensus::ballot::{Ballot, Vote};
use serde::{Deserialize, Serialize};

/// The disk. A scenario cannot set what it begins with.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Disk {
    /// The last round that the coordinator started.
    #[serde(skip)]
    pub tried: Ballot,
    /// The acceptor's promise.
    #[serde(skip)]
    pub promised: Ballot,
    /// The last value that the acceptor accepted.
    #[serde(skip)]
    pub accepted: Option<Vote>,
}

/// One change to the disk.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum DiskWrite {
    /// The coordinator starts this round.
    BeginRound(Ballot),
    /// The acceptor promises this round.
    Promise(Ballot),
    /// The acceptor accepts this value, and with it promises its round.
    Accept(Vote),
}

impl Disk {
    /// Applies a change.
    pub(super) fn write(&mut self, write: &DiskWrite) {
        match write {
            DiskWrite::BeginRound(round) => self.tried = *round,
            DiskWrite::Promise(round) => self.promised = *round,
            DiskWrite::Accept(vote) => {
                self.promised = vote.ballot;
                self.accepted = Some(*vote);
            }
        }
    }
}
