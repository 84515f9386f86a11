//! Snapshots in chunks (Figure 13; diss. Figure 5.3).
//!
//! The paper divides a file and counts bytes. Here a snapshot is a list of records, which is the
//! same on all servers that have applied the same entries, and offsets count records.

use crate::raft::clients::state_machine::Session;
use crate::raft::log::EntryId;
use crate::raft::{Configuration, Key, Snapshot, StateMachine};
use alloc::vec::Vec;
use core::num::NonZeroU32;
use faultline_kernel::{CowVec, ShortText};

/// One part of a state machine.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum SnapshotRecord {
    /// The counters; the first record of every snapshot.
    Totals {
        /// [`StateMachine::highest_closed_client`].
        highest_closed_client: u32,
        /// [`StateMachine::changes`].
        changes: u64,
    },
    /// A variable.
    Variable {
        /// Its name.
        key: Key,
        /// Its value.
        value: u32,
    },
    /// A session.
    Session {
        /// The client.
        client: NonZeroU32,
        /// Its session.
        session: Session,
    },
}

/// Some records of a snapshot, one after the other.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Chunk {
    /// The last entry that the snapshot includes.
    pub last: EntryId,
    /// The configuration in force at that entry.
    pub configuration: Configuration,
    /// How many records come before these.
    pub offset: u32,
    /// The records: at least one, and at most as many as the knob `chunk` says.
    pub records: Vec<SnapshotRecord>,
    /// Whether these are the last records.
    pub done: bool,
}

/// A snapshot of which a follower does not have all chunks yet.
///
/// It is kept in memory. The paper writes the chunks to a file, but nothing depends on that file
/// before it is complete, and to wait for the disk at each chunk would only save a few messages
/// after a crash. Here a follower that crashes tells the leader that it has nothing, and gets the
/// snapshot from its first record.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct PartialSnapshot {
    /// The term of the leader that sends it: another leader may divide its snapshot differently.
    pub term: u32,
    /// The last entry that the snapshot includes.
    pub last: EntryId,
    /// The records that have arrived.
    pub records: CowVec<SnapshotRecord>,
}

impl Chunk {
    /// Whether it is the complete snapshot.
    #[must_use]
    pub fn is_whole(&self) -> bool {
        self.offset == 0 && self.done
    }

    /// How many records a follower has once it has added this chunk.
    #[must_use]
    pub fn end(&self) -> u32 {
        self.offset + count(self.records.len())
    }
}

impl PartialSnapshot {
    /// How many records have arrived.
    #[must_use]
    pub fn stored(&self) -> u32 {
        count(self.records.len())
    }

    /// Adds the new records of a chunk, which may overlap with those that have arrived.
    pub(crate) fn add(&mut self, chunk: &Chunk) {
        let known = (self.stored() - chunk.offset) as usize;
        chunk.records.iter().skip(known).for_each(|record| self.records.push(*record));
    }

    /// The snapshot, once all records have arrived.
    pub(crate) fn to_snapshot(&self, configuration: Configuration) -> Snapshot {
        let EntryId { index, term } = self.last;
        let machine = machine_of(self.records.iter());
        Snapshot { index, term, machine, configuration }
    }
}

impl Snapshot {
    /// The chunk after `offset` records, with at most `most` records; 0: all.
    pub(crate) fn chunk(&self, offset: u32, most: u32) -> Chunk {
        let mut records = records_of(&self.machine);
        let count = match most {
            0 => usize::MAX,
            most => most as usize,
        };
        let rest = records.split_off(records.len().min(offset as usize));
        let done = rest.len() <= count;
        let records = rest.into_iter().take(count).collect();
        Chunk { last: self.last(), configuration: self.configuration, offset, records, done }
    }
}

fn records_of(machine: &StateMachine) -> Vec<SnapshotRecord> {
    let totals = SnapshotRecord::Totals {
        highest_closed_client: machine.highest_closed_client,
        changes: machine.changes,
    };
    let variables = machine
        .variables
        .iter()
        .map(|(key, value)| SnapshotRecord::Variable { key: *key, value: *value });
    let sessions = machine
        .sessions
        .iter()
        .map(|(client, session)| SnapshotRecord::Session { client: *client, session: *session });
    core::iter::once(totals).chain(variables).chain(sessions).collect()
}

fn machine_of<'a>(records: impl Iterator<Item = &'a SnapshotRecord>) -> StateMachine {
    let mut machine = StateMachine::default();
    for record in records {
        match *record {
            SnapshotRecord::Totals { highest_closed_client, changes } => {
                (machine.highest_closed_client, machine.changes) = (highest_closed_client, changes);
            }
            SnapshotRecord::Variable { key, value } => {
                machine.variables.insert(key, value);
            }
            SnapshotRecord::Session { client, session } => {
                machine.sessions.insert(client, session);
            }
        }
    }
    machine
}

impl SnapshotRecord {
    /// A short form: `x=9`, `7 #2` for client 7 with its last command, `Σ 5` for the writes
    /// applied.
    pub(crate) fn label(self) -> ShortText {
        match self {
            Self::Totals { changes, .. } => ShortText::format(format_args!("Σ {changes}")),
            Self::Variable { key, value } => ShortText::format(format_args!("{key}={value}")),
            Self::Session { client, session } => {
                ShortText::format(format_args!("{client} #{}", session.sequence))
            }
        }
    }
}

/// The length of a list of records, of which there are a few dozen at most.
fn count(records: usize) -> u32 {
    u32::try_from(records).unwrap_or(u32::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::tests::helpers::{client, put};
    use crate::raft::{Command, Entry};

    /// A snapshot of four records: the totals, two variables and a session.
    fn snapshot() -> Snapshot {
        let mut machine = StateMachine::default();
        let register = Entry::new(1, Command::Register { client: client(7) });
        let other = Entry::new(1, Command::Put { key: Key::sample(1), value: 8 });
        for (index, entry) in (1..).zip([register, put(1, 5), other]) {
            machine.apply(index, &entry);
        }
        let configuration = Configuration::of_first(3);
        Snapshot { index: 3, term: 1, machine, configuration }
    }

    /// The snapshot that a follower puts together from chunks of this size, and their number.
    fn sent_in_chunks(snapshot: &Snapshot, most: u32) -> (Snapshot, u32) {
        let records = CowVec::default();
        let mut partial_snapshot = PartialSnapshot { term: 1, last: snapshot.last(), records };
        for number in 1.. {
            let chunk = snapshot.chunk(partial_snapshot.stored(), most);
            partial_snapshot.add(&chunk);
            assert_eq!(chunk.end(), partial_snapshot.stored());
            if chunk.done {
                return (partial_snapshot.to_snapshot(chunk.configuration), number);
            }
        }
        unreachable!("every chunk has a record");
    }

    #[test]
    fn a_snapshot_arrives_unchanged_whatever_the_size_of_its_chunks() {
        let whole = snapshot();
        assert_eq!(whole.machine.record_count(), 4);
        for (most, chunks) in [(0, 1), (1, 4), (2, 2), (3, 2), (4, 1), (64, 1)] {
            assert_eq!(sent_in_chunks(&whole, most), (whole.clone(), chunks), "{most} at a time");
        }
        assert!(whole.chunk(0, 0).is_whole() && !whole.chunk(2, 0).is_whole());
        let empty = Snapshot::default();
        assert_eq!(sent_in_chunks(&empty, 1), (empty.clone(), 1));
    }

    #[test]
    fn of_a_chunk_that_overlaps_only_new_records_are_added() {
        let whole = snapshot();
        let mut partial_snapshot =
            PartialSnapshot { term: 1, last: whole.last(), records: CowVec::default() };
        partial_snapshot.add(&whole.chunk(0, 2));
        partial_snapshot.add(&whole.chunk(1, 2));
        partial_snapshot.add(&whole.chunk(0, 2));
        assert_eq!(partial_snapshot.stored(), 3);
        partial_snapshot.add(&whole.chunk(3, 2));
        assert_eq!(partial_snapshot.to_snapshot(whole.configuration), whole);
    }
}
