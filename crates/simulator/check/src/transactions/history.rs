//! What the clients ran, and what they were told.

/// What a key holds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DataType {
    /// A list, to which a write appends one element.
    List,
    /// One value, which a write replaces.
    Register,
}

/// One transaction of a history.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Transaction {
    /// Who ran it. A process runs one transaction at a time.
    pub process: u64,
    /// When it was requested, in any unit.
    pub start: u64,
    /// When the client learned its outcome. It precedes the transactions with a greater `start`.
    pub end: u64,
    /// How it ended.
    pub outcome: Outcome,
    /// Its reads and writes, in their order. Reads count only if it has committed.
    pub ops: Vec<MicroOp>,
}

/// What a client knows of its transaction.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Outcome {
    /// It took effect.
    Committed,
    /// It did not, and never will.
    Aborted,
    /// It may take effect at any time, or never.
    Unknown,
}

/// A read or a write. Keys and values are only compared, so any numbering of them will do.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum MicroOp {
    /// A read of a whole key.
    Read {
        /// The key.
        key: u64,
        /// The elements of a list, or the one value of a register. A key starts with none.
        values: Vec<u64>,
    },
    /// An append to a list, or a write to a register.
    Write {
        /// The key.
        key: u64,
        /// The element or value.
        value: u64,
    },
}

/// Where a micro-operation is in a history.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Place {
    /// The index of its transaction.
    pub transaction: usize,
    /// Its index in that transaction's `ops`.
    pub op: usize,
}

impl MicroOp {
    /// The key that it reads or writes.
    #[must_use]
    pub fn key(&self) -> u64 {
        match self {
            Self::Read { key, .. } | Self::Write { key, .. } => *key,
        }
    }
}
