//! The anomalies, each with the micro-operations that prove it.

use super::history::Place;
use super::stale_reads;

/// Something in a history that a serial execution cannot produce.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Anomaly {
    /// Transactions that each must come before the next, and the last before the first.
    Cycle {
        /// Which dependencies it has.
        kind: CycleKind,
        /// Each one ends where the next begins. No transaction is visited twice.
        dependencies: Vec<Dependency>,
    },
    /// Transactions that each overwrote the value that the one before had written to a register.
    CyclicVersions {
        /// As in a cycle. All are [`Reason::WriteWrite`].
        dependencies: Vec<Dependency>,
    },
    /// A read shows a value of a register that had been replaced before its transaction began. It
    /// counts as a G-single with real time.
    StaleRead {
        /// The read.
        read: Place,
        /// The write of a newer value.
        write: Place,
        /// That write or a read of it, whose transaction ended before that of `read` began.
        shown: Place,
        /// A write or read of the older value, whose transaction ended before that of a write or
        /// read of the newer one began. `None` if `read` shows no value, which is the oldest state.
        order: Option<[Place; 2]>,
    },
    /// G1a: a read shows a write of an aborted transaction.
    AbortedRead {
        /// The read.
        read: Place,
        /// The write.
        write: Place,
    },
    /// G1b: a read ends with a write that was not its transaction's last to that key.
    IntermediateRead {
        /// The read.
        read: Place,
        /// The write that it shows.
        write: Place,
        /// The writer's next write to that key.
        next_write: Place,
    },
    /// A committed transaction appended to a list that had an element of an aborted one.
    DirtyUpdate {
        /// The append of the aborted transaction.
        aborted: Place,
        /// The append of the committed transaction.
        committed: Place,
        /// A read that shows both.
        read: Place,
    },
    /// A read contradicts the earlier reads and writes of its own transaction.
    Internal {
        /// The read.
        read: Place,
        /// The transaction's last read or write of that key before it.
        earlier: Place,
        /// What it had to return.
        expected: Vec<u64>,
        /// Whether it only had to end with `expected`.
        is_suffix: bool,
    },
    /// A read shows a write that its own transaction makes later.
    FutureRead {
        /// The read.
        read: Place,
        /// The write.
        write: Place,
    },
    /// A read shows a value that no transaction wrote to that key.
    GarbageRead {
        /// The read.
        read: Place,
        /// The value.
        value: u64,
    },
    /// A list has an element more than once.
    DuplicateElements {
        /// The read.
        read: Place,
        /// The element.
        value: u64,
    },
    /// Neither of two reads of a list is a prefix of the other.
    IncompatibleOrder {
        /// The reads.
        reads: [Place; 2],
    },
    /// Two committed transactions read the same state of a key, and both wrote to it.
    LostUpdate {
        /// The read of each.
        reads: [Place; 2],
        /// The last write of each.
        writes: [Place; 2],
    },
    /// A transaction sees one write of another one, and misses a second.
    FracturedRead {
        /// A read, and the write that it shows.
        seen: [Place; 2],
        /// A read, and the write that it lacks.
        missed: [Place; 2],
    },
    /// Two transactions wrote the same two registers, and a third read one from each. It counts as
    /// a fractured read of whichever came later.
    MixedRead {
        /// Each read, and the write that it shows.
        seen: [[Place; 2]; 2],
    },
    /// The reads leave the order of some writes open, but each of their orders gives a cycle.
    NoVersionOrder {
        /// Each of the cycles is of this kind, or of a more severe one.
        kind: CycleKind,
        /// The writes whose orders were tried, in rising order.
        writes: Vec<Place>,
        /// The indices of the transactions in those cycles, in rising order.
        transactions: Vec<usize>,
    },
}

/// One transaction must come before another.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Dependency {
    /// The index of the transaction that comes first.
    pub from: usize,
    /// The index of the other one.
    pub to: usize,
    /// Why.
    pub reason: Reason,
}

/// Why one transaction must come before another.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Reason {
    /// The second overwrote the first one's value, or appended after it.
    WriteWrite {
        /// The write of the first.
        earlier: Place,
        /// The write of the second.
        later: Place,
        /// A read that proves this order. In a list it has the earlier element, and the later one
        /// after it or not at all. In a register it is the second transaction's read.
        read: Place,
    },
    /// The second read what the first wrote.
    WriteRead {
        /// The write of the first.
        write: Place,
        /// The read of the second.
        read: Place,
    },
    /// An anti-dependency: the first read a state from before the second one's write.
    ReadWrite {
        /// The read of the first.
        read: Place,
        /// The write of the second.
        write: Place,
    },
    /// One process ran them in this order.
    Process,
    /// The first ended before the second began.
    RealTime,
}

/// The kind of an [`Anomaly`], without its proof.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum AnomalyKind {
    /// See [`Anomaly::GarbageRead`].
    GarbageRead,
    /// See [`Anomaly::DuplicateElements`].
    DuplicateElements,
    /// See [`Anomaly::Internal`].
    Internal,
    /// See [`Anomaly::FutureRead`].
    FutureRead,
    /// See [`Anomaly::AbortedRead`].
    AbortedRead,
    /// See [`Anomaly::IntermediateRead`].
    IntermediateRead,
    /// See [`Anomaly::DirtyUpdate`].
    DirtyUpdate,
    /// See [`Anomaly::IncompatibleOrder`].
    IncompatibleOrder,
    /// See [`Anomaly::CyclicVersions`].
    CyclicVersions,
    /// See [`Anomaly::LostUpdate`].
    LostUpdate,
    /// See [`Anomaly::FracturedRead`] and [`Anomaly::MixedRead`].
    FracturedRead {
        /// Whether the reader is known to have seen the writer before it missed a write.
        is_seen_first: bool,
    },
    /// See [`Anomaly::Cycle`].
    Cycle(CycleKind),
    /// See [`Anomaly::NoVersionOrder`].
    NoVersionOrder(CycleKind),
}

/// Which dependencies a cycle has.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct CycleKind {
    /// Which order it needs beside reads and writes.
    pub order: Order,
    /// Which dependencies between reads and writes it has.
    pub shape: Shape,
}

/// The classes of cycles, the most severe first. A model that forbids one forbids those before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Shape {
    /// Only write-write dependencies.
    G0,
    /// Write-read dependencies too, but no anti-dependency.
    G1c,
    /// Exactly one anti-dependency.
    GSingle,
    /// Several anti-dependencies, of which none follows another directly.
    GNonadjacent,
    /// Two anti-dependencies in a row.
    G2,
}

/// An order between transactions that does not come from their reads and writes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Order {
    /// None is needed.
    None,
    /// The order in which each process ran its transactions.
    Process,
    /// The order of transactions that do not overlap in time, which includes that of processes.
    RealTime,
}

impl Anomaly {
    /// Its kind.
    #[must_use]
    pub fn kind(&self) -> AnomalyKind {
        match self {
            Self::Cycle { kind, .. } => AnomalyKind::Cycle(*kind),
            Self::StaleRead { .. } => AnomalyKind::Cycle(stale_reads::KIND),
            Self::CyclicVersions { .. } => AnomalyKind::CyclicVersions,
            Self::AbortedRead { .. } => AnomalyKind::AbortedRead,
            Self::IntermediateRead { .. } => AnomalyKind::IntermediateRead,
            Self::DirtyUpdate { .. } => AnomalyKind::DirtyUpdate,
            Self::Internal { .. } => AnomalyKind::Internal,
            Self::FutureRead { .. } => AnomalyKind::FutureRead,
            Self::GarbageRead { .. } => AnomalyKind::GarbageRead,
            Self::DuplicateElements { .. } => AnomalyKind::DuplicateElements,
            Self::IncompatibleOrder { .. } => AnomalyKind::IncompatibleOrder,
            Self::LostUpdate { .. } => AnomalyKind::LostUpdate,
            Self::FracturedRead { seen, missed } => {
                AnomalyKind::FracturedRead { is_seen_first: seen[0] < missed[0] }
            }
            Self::MixedRead { .. } => AnomalyKind::FracturedRead { is_seen_first: false },
            Self::NoVersionOrder { kind, .. } => AnomalyKind::NoVersionOrder(*kind),
        }
    }

    /// The indices of the transactions that prove it, each once, in rising order.
    #[must_use]
    pub fn transactions(&self) -> Vec<usize> {
        let of = |places: &[Place]| places.iter().map(|place| place.transaction).collect();
        let mut transactions: Vec<usize> = match self {
            Self::Cycle { dependencies, .. } | Self::CyclicVersions { dependencies } => {
                dependencies.iter().map(|dependency| dependency.from).collect()
            }
            Self::AbortedRead { read, write } | Self::IntermediateRead { read, write, .. } => {
                of(&[*read, *write])
            }
            Self::StaleRead { read, write, shown, order } => {
                of(&[&[*read, *write, *shown], order.as_slice().as_flattened()].concat())
            }
            Self::DirtyUpdate { aborted, committed, read } => of(&[*aborted, *committed, *read]),
            Self::Internal { read, .. }
            | Self::FutureRead { read, .. }
            | Self::GarbageRead { read, .. }
            | Self::DuplicateElements { read, .. } => of(&[*read]),
            Self::IncompatibleOrder { reads } | Self::LostUpdate { reads, .. } => of(reads),
            Self::FracturedRead { seen, .. } => of(seen),
            Self::MixedRead { seen } => of(seen.as_flattened()),
            Self::NoVersionOrder { transactions, .. } => transactions.clone(),
        };
        transactions.sort_unstable();
        transactions.dedup();
        transactions
    }
}

impl AnomalyKind {
    /// All kinds, in their order.
    pub fn all() -> impl Iterator<Item = Self> {
        let others = [
            Self::GarbageRead,
            Self::DuplicateElements,
            Self::Internal,
            Self::FutureRead,
            Self::AbortedRead,
            Self::IntermediateRead,
            Self::DirtyUpdate,
            Self::IncompatibleOrder,
            Self::CyclicVersions,
            Self::LostUpdate,
            Self::FracturedRead { is_seen_first: false },
            Self::FracturedRead { is_seen_first: true },
        ];
        // Only for these can the search prove that there is no order.
        let searched = CycleKind::all().filter(|kind| kind.shape >= Shape::GNonadjacent);
        let cycles = CycleKind::all().map(Self::Cycle).chain(searched.map(Self::NoVersionOrder));
        others.into_iter().chain(cycles)
    }

    /// Its name in Maelstrom's results, such as `G1a` or `G-single-realtime`.
    #[must_use]
    pub fn name(self) -> String {
        let name = match self {
            Self::GarbageRead => "garbage-read",
            Self::DuplicateElements => "duplicate-elements",
            Self::Internal => "internal",
            Self::FutureRead => "future-read",
            Self::AbortedRead => "G1a",
            Self::IntermediateRead => "G1b",
            Self::DirtyUpdate => "dirty-update",
            Self::IncompatibleOrder => "incompatible-order",
            Self::CyclicVersions => "cyclic-versions",
            Self::LostUpdate => "lost-update",
            Self::FracturedRead { .. } => "fractured-read",
            Self::NoVersionOrder(_) => "no-version-order",
            Self::Cycle(kind) => return kind.name(),
        };
        name.to_owned()
    }
}

impl CycleKind {
    /// All kinds. Each comes after those that it includes.
    pub(super) fn all() -> impl Iterator<Item = Self> {
        let shapes = [Shape::G0, Shape::G1c, Shape::GSingle, Shape::GNonadjacent, Shape::G2];
        let orders = [Order::None, Order::Process, Order::RealTime];
        orders.into_iter().flat_map(move |order| shapes.map(|shape| Self { order, shape }))
    }

    /// Whether a model that forbids this kind forbids the other one too.
    pub(super) fn includes(self, other: Self) -> bool {
        other.shape <= self.shape && other.order <= self.order
    }

    fn name(self) -> String {
        let shape = match self.shape {
            Shape::G0 => "G0",
            Shape::G1c => "G1c",
            Shape::GSingle => "G-single",
            Shape::GNonadjacent => "G-nonadjacent",
            // Adya's G2 also covers reads by a predicate, which these workloads do not have.
            Shape::G2 => "G2-item",
        };
        let order = match self.order {
            Order::None => "",
            Order::Process => "-process",
            Order::RealTime => "-realtime",
        };
        format!("{shape}{order}")
    }
}
