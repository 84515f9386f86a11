//! What a replica has: the data, and which updates are in it.

use super::Config;
use super::VersionVector;
use super::lww_register::LwwRegister;
use super::or_set::OrSet;
use super::pn_counter::PnCounter;
use super::rga_text::RgaText;
use super::update::{Change, Update};

/// A replica.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Replica {
    /// The updates that are in it.
    pub seen: VersionVector,
    /// The highest clock among them.
    pub clock: u64,
    /// The data.
    pub data: Data,
}

/// One of each data type. Each is changed and merged on its own, so together they are a replicated
/// data type again.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Data {
    /// The counter.
    pub counter: PnCounter,
    /// The register.
    pub register: LwwRegister,
    /// The set.
    pub set: OrSet,
    /// The text.
    pub text: RgaText,
}

impl Replica {
    /// Applies an update.
    pub(super) fn apply(&mut self, update: &Update) {
        let Update { stamp, number, change, .. } = update;
        let mut clock = stamp.clock;
        let Data { counter, register, set, text } = &mut self.data;
        match change {
            Change::Increment { amount } => counter.increment(stamp.by, *amount),
            Change::Decrement { amount } => counter.decrement(stamp.by, *amount),
            Change::Write { value } => register.write(*stamp, *value),
            Change::Add { item } => set.add(*stamp, *item),
            Change::Remove { item, entries } => set.remove(*item, entries),
            Change::Insert { behind, text: typed } => {
                let label = typed.label();
                clock += label.as_str().chars().count() as u64 - 1;
                text.insert(*stamp, *behind, label.as_str());
            }
            Change::Delete { characters } => text.delete(characters),
        }
        self.seen.add(stamp.by, *number);
        self.clock = self.clock.max(clock);
    }

    /// Merges another replica into this one. It makes no difference in which order replicas are
    /// merged, and how often: the paper calls that a join of a semilattice.
    pub(super) fn merge(&mut self, other: &Self, config: &Config) {
        if config.overwrite {
            if other.clock > self.clock {
                self.data = other.data.clone();
            }
        } else {
            let Data { counter, register, set, text } = &mut self.data;
            counter.merge(&other.data.counter);
            register.merge(other.data.register);
            text.merge(&other.data.text);
            match config.unite_sets {
                true => set.unite(&other.data.set),
                false => set.merge(&other.data.set),
            }
        }
        self.seen.merge(&other.seen);
        self.clock = self.clock.max(other.clock);
    }
}
