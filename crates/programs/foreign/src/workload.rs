//! Maelstrom's workloads.

/// What the nodes have to provide.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Workload {
    /// A node returns what it is sent.
    Echo,
    /// No two replies have the same id.
    UniqueIds,
    /// A message that one node has accepted reaches all.
    Broadcast,
    /// A counter that only grows, on which all nodes agree in the end.
    GCounter,
    /// Linearizable registers.
    LinKv,
    /// A set that only grows, on which all nodes agree in the end.
    GSet,
    /// A counter that goes up and down, on which all nodes agree in the end.
    PnCounter,
    /// Logs to which clients append messages, and which they poll from an offset.
    Kafka,
    /// Transactions that read and write registers.
    TxnRwRegister,
    /// Transactions that read lists and append to them.
    TxnListAppend,
}

impl Workload {
    /// All of them. Scenarios store a place in this list, so it only grows at its end.
    pub const ALL: &[Self] = &[
        Self::Echo,
        Self::UniqueIds,
        Self::Broadcast,
        Self::GCounter,
        Self::LinKv,
        Self::GSet,
        Self::PnCounter,
        Self::Kafka,
        Self::TxnRwRegister,
        Self::TxnListAppend,
    ];
    /// Their names, in the same order.
    pub const NAMES: &[&str] = &[
        "echo",
        "unique-ids",
        "broadcast",
        "g-counter",
        "lin-kv",
        "g-set",
        "pn-counter",
        "kafka",
        "txn-rw-register",
        "txn-list-append",
    ];

    /// The one with this name.
    ///
    /// # Errors
    /// That there is none, with the names that exist.
    pub fn named(name: &str) -> Result<Self, String> {
        match Self::NAMES.iter().position(|known| *known == name) {
            Some(place) => Ok(Self::ALL[place]),
            None => {
                Err(format!("there is no workload “{name}”; there are {}", Self::NAMES.join(", ")))
            }
        }
    }

    /// Its name.
    #[must_use]
    pub fn name(self) -> &'static str {
        Self::NAMES[self as usize]
    }

    /// The types of its requests, after `init`. The reply to `x` is `x_ok` or `error`.
    #[must_use]
    pub fn request_kinds(self) -> &'static [&'static str] {
        match self {
            Self::Echo => &["echo"],
            Self::UniqueIds => &["generate"],
            Self::Broadcast => &["topology", "broadcast", "read"],
            Self::GCounter | Self::GSet | Self::PnCounter => &["add", "read"],
            Self::LinKv => &["read", "write", "cas"],
            Self::Kafka => &["send", "poll", "commit_offsets", "list_committed_offsets"],
            Self::TxnRwRegister | Self::TxnListAppend => &["txn"],
        }
    }

    /// Whether the nodes rest at the end, and each is then read once more.
    #[must_use]
    pub fn has_final_reads(self) -> bool {
        matches!(
            self,
            Self::Broadcast | Self::GCounter | Self::GSet | Self::PnCounter | Self::Kafka
        )
    }

    /// Whether its requests are transactions, which are held to consistency models.
    #[must_use]
    pub fn has_transactions(self) -> bool {
        matches!(self, Self::TxnRwRegister | Self::TxnListAppend)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_and_positions_agree() {
        for (place, kind) in Workload::ALL.iter().enumerate() {
            assert_eq!((*kind as usize, Workload::named(kind.name())), (place, Ok(*kind)));
        }
        let error = Workload::named("kafak").expect_err("it is misspelt");
        assert!(error.contains("“kafak”") && error.contains("kafka"), "{error}");
    }
}
