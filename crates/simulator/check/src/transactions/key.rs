//! The reads and writes of one key. All but the search for cycles looks at one key at a time.

use super::history::{MicroOp, Outcome, Place, Transaction};
use std::collections::BTreeMap;

/// A micro-operation that counts: any write, or a read of a committed transaction.
#[derive(Clone, Copy)]
pub(super) struct Access<'a> {
    pub(super) key: u64,
    pub(super) place: Place,
    pub(super) op: &'a MicroOp,
}

/// What happened to one key. All lists are in the order of the history.
pub(super) struct Key<'a> {
    pub(super) accesses: &'a [Access<'a>],
    pub(super) reads: Vec<Read<'a>>,
    pub(super) writes: Vec<Write>,
    /// For each value, the index of the first write of it.
    writers: BTreeMap<u64, usize>,
    /// The values that were written more than once, with two of their writes.
    repeated: BTreeMap<u64, [Place; 2]>,
}

/// A read of a committed transaction.
pub(super) struct Read<'a> {
    pub(super) place: Place,
    pub(super) values: &'a [u64],
    /// Whether it is its transaction's first access to the key.
    pub(super) is_external: bool,
    /// Whether it shows something else than its transaction's previous access to the key, if any.
    pub(super) is_news: bool,
    /// If it is external, its transaction's last write to the key.
    pub(super) update: Option<Place>,
}

/// A write of any transaction.
pub(super) struct Write {
    pub(super) place: Place,
    pub(super) value: u64,
    pub(super) outcome: Outcome,
    /// Its transaction's next write to the key.
    pub(super) next: Option<Place>,
}

/// All accesses, sorted by key and then by place.
pub(super) fn accesses(history: &[Transaction]) -> Vec<Access<'_>> {
    let mut accesses = Vec::with_capacity(history.iter().map(|it| it.ops.len()).sum());
    for (transaction, Transaction { outcome, ops, .. }) in history.iter().enumerate() {
        for (index, op) in ops.iter().enumerate() {
            if *outcome == Outcome::Committed || matches!(op, MicroOp::Write { .. }) {
                let place = Place { transaction, op: index };
                accesses.push(Access { key: op.key(), place, op });
            }
        }
    }
    accesses.sort_by_key(|access| access.key);
    accesses
}

/// For each transaction, whether it is known to have committed: its client was told so, or it has
/// no reply and a read shows one of its writes.
pub(super) fn known_commits(history: &[Transaction], accesses: &[Access<'_>]) -> Vec<bool> {
    let mut commits: Vec<bool> =
        history.iter().map(|transaction| transaction.outcome == Outcome::Committed).collect();
    let is_unsure =
        |access: &Access<'_>| history[access.place.transaction].outcome == Outcome::Unknown;
    let keys = accesses.chunk_by(|a, b| a.key == b.key);
    for accesses in keys.filter(|accesses| accesses.iter().any(is_unsure)) {
        let key = Key::new(history, accesses);
        let values = key.reads.iter().flat_map(|read| read.values);
        let traceable = values.filter(|value| !key.repeated.contains_key(value));
        for write in traceable.filter_map(|value| key.write_of(*value)) {
            commits[write.place.transaction] |= write.outcome == Outcome::Unknown;
        }
    }
    commits
}

impl Access<'_> {
    /// What it has read, or the one value that it has written.
    fn values(&self) -> &[u64] {
        match self.op {
            MicroOp::Read { values, .. } => values,
            MicroOp::Write { value, .. } => std::slice::from_ref(value),
        }
    }
}

impl<'a> Key<'a> {
    pub(super) fn new(history: &[Transaction], accesses: &'a [Access<'a>]) -> Self {
        let (writers, repeated) = (BTreeMap::new(), BTreeMap::new());
        let mut key = Self { accesses, reads: Vec::new(), writes: Vec::new(), writers, repeated };
        for own in key.by_transaction() {
            let outcome = history[own[0].place.transaction].outcome;
            let last_write = own.iter().rfind(|access| matches!(access.op, MicroOp::Write { .. }));
            for (index, &Access { place, op, .. }) in own.iter().enumerate() {
                match op {
                    MicroOp::Read { values, .. } => {
                        let is_external = index == 0;
                        let update = last_write.filter(|_| is_external).map(|write| write.place);
                        let is_news = is_external || values != own[index - 1].values();
                        key.reads.push(Read { place, values, is_external, is_news, update });
                    }
                    MicroOp::Write { value, .. } => {
                        key.add_write(Write { place, value: *value, outcome, next: None });
                    }
                }
            }
        }
        key
    }

    /// The accesses of each transaction.
    pub(super) fn by_transaction(&self) -> impl Iterator<Item = &'a [Access<'a>]> + use<'a> {
        self.accesses.chunk_by(|a, b| a.place.transaction == b.place.transaction)
    }

    /// The write of this value.
    pub(super) fn write_of(&self, value: u64) -> Option<&Write> {
        self.writers.get(&value).map(|index| &self.writes[*index])
    }

    /// Two writes of the same value, if a read shows it: nothing tells which of them was read.
    pub(super) fn repeated_value(&self) -> Option<[Place; 2]> {
        let mut values = self.reads.iter().flat_map(|read| read.values);
        values.find_map(|value| self.repeated.get(value).copied())
    }

    fn add_write(&mut self, write: Write) {
        if let Some(previous) = self.writes.last_mut()
            && previous.place.transaction == write.place.transaction
        {
            previous.next = Some(write.place);
        }
        let first = *self.writers.entry(write.value).or_insert(self.writes.len());
        if let Some(first) = self.writes.get(first) {
            self.repeated.entry(write.value).or_insert([first.place, write.place]);
        }
        self.writes.push(write);
    }
}
