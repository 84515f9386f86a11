//! The consistency models that can be demanded, under the names that Elle gives them.

/// Declares the models with their names, so that the three lists cannot differ.
macro_rules! models {
    ($($(#[$doc:meta])+ $variant:ident = $name:literal,)+) => {
        /// What the transactions of a database promise. It is defined by the anomalies that it
        /// forbids.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        pub enum ConsistencyModel {
            $($(#[$doc])+ $variant,)+
        }

        impl ConsistencyModel {
            /// All models. Scenarios store a place in this list, so it only grows at its end.
            pub const ALL: &[Self] = &[$(Self::$variant,)+];
            /// Their names, in the same order.
            pub const NAMES: &[&str] = &[$($name,)+];
        }
    };
}

models! {
    /// Transactions appear to run one at a time, in an order that agrees with real time.
    StrictSerializable = "strict-serializable",
    /// Transactions appear to run one at a time, in some order (Adya's PL-3).
    Serializable = "serializable",
    /// A transaction reads from a snapshot, and no two concurrent ones write the same key.
    SnapshotIsolation = "snapshot-isolation",
    /// Serializable for single keys, though not for predicates (PL-2.99).
    RepeatableRead = "repeatable-read",
    /// Transactions read only what others have committed (PL-2).
    ReadCommitted = "read-committed",
    /// The writes of two transactions are in the same order on every key (PL-1).
    ReadUncommitted = "read-uncommitted",
    /// Serializable, in an order that agrees with each client's own order.
    StrongSessionSerializable = "strong-session-serializable",
    /// Snapshot isolation in which a snapshot has everything that has completed.
    StrongSnapshotIsolation = "strong-snapshot-isolation",
    /// Snapshot isolation in which a snapshot has the client's own earlier transactions.
    StrongSessionSnapshotIsolation = "strong-session-snapshot-isolation",
    /// Read committed, in an order that agrees with real time.
    StrongReadCommitted = "strong-read-committed",
    /// Read committed, in an order that agrees with each client's own order.
    StrongSessionReadCommitted = "strong-session-read-committed",
    /// Read uncommitted, in an order that agrees with real time.
    StrongReadUncommitted = "strong-read-uncommitted",
    /// Read uncommitted, in an order that agrees with each client's own order.
    StrongSessionReadUncommitted = "strong-session-read-uncommitted",
    /// Adya's PL-3U.
    UpdateSerializable = "update-serializable",
    /// Adya's PL-FCV.
    ForwardConsistentView = "forward-consistent-view",
    /// Adya's PL-2+, which forbids G-single.
    ConsistentView = "consistent-view",
    /// Adya's PL-CS, which forbids lost updates.
    CursorStability = "cursor-stability",
    /// Adya's PL-2L.
    MonotonicView = "monotonic-view",
    /// Adya's PL-MSR.
    MonotonicSnapshotRead = "monotonic-snapshot-read",
    /// A transaction that has seen one write of another one sees its other writes too.
    MonotonicAtomicView = "monotonic-atomic-view",
    /// Snapshot isolation in which replicas may see independent transactions in different orders.
    ParallelSnapshotIsolation = "parallel-snapshot-isolation",
    /// Every snapshot is a prefix of one order of all transactions.
    Prefix = "prefix",
    /// Causal consistency for transactions, as Cerone, Bernardi and Gotsman define it.
    CausalCerone = "causal-cerone",
    /// Read atomic without lost updates.
    UpdateAtomic = "update-atomic",
    /// A transaction sees all writes of another one, or none.
    ReadAtomic = "read-atomic",
    /// Every read returns what it would in some serial order.
    ViewSerializable = "view-serializable",
    /// One-copy serializable within each session.
    SessionSerializable = "session-serializable",
    /// Replicas appear to be one copy that is serializable.
    OneCopySerializable = "1SR",
    /// For single objects: each operation takes effect between its call and its response.
    Linearizable = "linearizable",
    /// For single objects: one order of all operations agrees with each client's own order.
    Sequential = "sequential",
    /// For single objects: every client sees causes before their effects.
    Causal = "causal",
    /// For single objects: every client sees another client's writes in their order.
    Pram = "PRAM",
    /// A write comes after the writes that its client has read.
    WritesFollowReads = "writes-follow-reads",
    /// A client never reads an older state than it has read before.
    MonotonicReads = "monotonic-reads",
    /// A client's writes take effect in their order.
    MonotonicWrites = "monotonic-writes",
    /// A client reads its own earlier writes.
    ReadYourWrites = "read-your-writes",
}

/// The other names that Elle knows, or knew in the version that Maelstrom 0.2.3 uses.
const ALIASES: &[(&str, ConsistencyModel)] = &[
    ("strong-serializable", ConsistencyModel::StrictSerializable),
    ("conflict-serializable", ConsistencyModel::Serializable),
    ("PL-SS", ConsistencyModel::StrictSerializable),
    ("PL-3", ConsistencyModel::Serializable),
    ("PL-3U", ConsistencyModel::UpdateSerializable),
    ("PL-SI", ConsistencyModel::SnapshotIsolation),
    ("PL-FCV", ConsistencyModel::ForwardConsistentView),
    ("PL-2.99", ConsistencyModel::RepeatableRead),
    ("PL-2+", ConsistencyModel::ConsistentView),
    ("PL-CS", ConsistencyModel::CursorStability),
    ("PL-MSR", ConsistencyModel::MonotonicSnapshotRead),
    ("PL-2L", ConsistencyModel::MonotonicView),
    ("PL-2", ConsistencyModel::ReadCommitted),
    ("PL-1", ConsistencyModel::ReadUncommitted),
    ("strong-PL-2", ConsistencyModel::StrongReadCommitted),
    ("strong-PL-1", ConsistencyModel::StrongReadUncommitted),
    ("strong-session-PL-2", ConsistencyModel::StrongSessionReadCommitted),
    ("strong-session-PL-1", ConsistencyModel::StrongSessionReadUncommitted),
    ("ROLA", ConsistencyModel::UpdateAtomic),
];

/// How many characters of an unknown name an error repeats.
const QUOTED_CHARS_MAX: usize = 40;

impl ConsistencyModel {
    /// The model with this name, or with one of Elle's other names for it, such as `PL-2`. Capitals
    /// and the colon of a Clojure keyword make no difference.
    ///
    /// # Errors
    ///
    /// A sentence that lists the names, if this is none of them.
    pub fn named(name: &str) -> Result<Self, String> {
        let name = name.trim().trim_start_matches(':');
        let own_names = Self::ALL.iter().map(|model| (model.name(), *model));
        let mut known = own_names.chain(ALIASES.iter().copied());
        let found = known.find(|(known, _)| known.eq_ignore_ascii_case(name));
        found.map(|(_, model)| model).ok_or_else(|| {
            let name: String = name.chars().take(QUOTED_CHARS_MAX).collect();
            let names = Self::NAMES.join(", ");
            format!("“{name}” is not a consistency model. Use one of {names}.")
        })
    }

    /// Its usual name, such as `read-committed`.
    #[must_use]
    pub fn name(self) -> &'static str {
        Self::NAMES[self as usize]
    }
}
