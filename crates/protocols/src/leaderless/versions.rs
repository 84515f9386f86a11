//! Which of two copies is newer, and what to do if neither is.

use crate::shared::kv::kv_store::Key;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::{NodeId, ShortText};

/// The number of a version. Two nodes may choose the same counter, so the node decides between
/// equal ones.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Stamp {
    /// Higher than those that the writer has found, or the time on its clock in microseconds.
    pub counter: u64,
    /// The node that coordinated the write.
    pub by: NodeId,
}

/// A value that was written, and what its writer knew.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Version {
    /// Its number.
    pub stamp: Stamp,
    /// The value.
    pub value: u32,
    /// With siblings, its vector clock: for each node the last of its versions that the writer
    /// knew. The version itself is not in it, because its node may have coordinated others of
    /// which the writer knew nothing (Preguiça and others 2010, dotted version vectors). Without
    /// siblings it is empty.
    pub clock: BTreeMap<NodeId, u64>,
}

impl Version {
    /// Whether the other version makes this one superfluous.
    ///
    /// Without vector clocks the higher number wins, even if its writer did not know of the other
    /// version. With them it has to be part of the history of the other one.
    fn is_replaced_by(&self, other: &Self) -> bool {
        if self.clock.is_empty() && other.clock.is_empty() {
            return (self.stamp, self.value) < (other.stamp, other.value);
        }
        let known = |(node, counter)| other.clock.get(&node).is_some_and(|seen| *seen >= counter);
        self != other && self.history().all(known)
    }

    /// For some nodes the last of their versions that is this one, or was known to its writer.
    fn history(&self) -> impl Iterator<Item = (NodeId, u64)> {
        let known = self.clock.iter().map(|(node, counter)| (*node, *counter));
        known.chain([(self.stamp.by, self.stamp.counter)]).filter(|(_, counter)| *counter > 0)
    }
}

/// What a copy of a variable consists of: the versions of which none replaces another. There is
/// more than one only if there are siblings, and none if the variable was never written.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Versions(Vec<Version>);

impl Versions {
    /// A copy with a single version.
    pub(super) fn of(version: Version) -> Self {
        Self([version].into())
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &Version> {
        self.0.iter()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn has_siblings(&self) -> bool {
        self.0.len() > 1
    }

    /// The highest counter.
    pub(super) fn counter(&self) -> u64 {
        self.iter().map(|version| version.stamp.counter).max().unwrap_or(0)
    }

    /// Takes from another copy what is new. In whatever order copies are merged, and however often,
    /// the result is the same.
    pub(super) fn merge(&mut self, other: &Self) {
        for version in other.iter() {
            if !self.has(version) {
                self.0.retain(|own| !own.is_replaced_by(version));
                self.0.push(version.clone());
            }
        }
        self.0.sort_unstable();
    }

    pub(super) fn has(&self, version: &Version) -> bool {
        self.iter().any(|own| own == version || version.is_replaced_by(own))
    }

    /// Whether nothing in the other copy is new to this one.
    pub(super) fn covers(&self, other: &Self) -> bool {
        other.iter().all(|version| self.has(version))
    }

    /// The vector clock of a write that has found these versions.
    pub(super) fn joined_clock(&self) -> BTreeMap<NodeId, u64> {
        let mut joined = BTreeMap::new();
        for (node, counter) in self.iter().flat_map(Version::history) {
            let known: &mut u64 = joined.entry(node).or_default();
            *known = (*known).max(counter);
        }
        joined
    }

    /// The versions that hold a write of this node which came after the one with this counter.
    pub(super) fn after(&self, node: NodeId, counter: u64) -> Self {
        let is_after = |it: &&Version| it.history().any(|(by, own)| by == node && own > counter);
        Self(self.iter().filter(is_after).cloned().collect())
    }

    /// The values: `2`, or `2|3` if there are siblings. `None` if there is none.
    pub(super) fn values(&self) -> Option<ShortText> {
        self.values_after(ShortText::default())
    }

    /// The variable with its values, such as `x=2`.
    pub(super) fn label(&self, key: Key) -> Option<ShortText> {
        self.values_after(ShortText::format(format_args!("{key}=")))
    }

    /// No value is cut: `…` stands for those that do not fit.
    fn values_after(&self, mut label: ShortText) -> Option<ShortText> {
        let mut shortened = ShortText::format(format_args!("{label}…"));
        for (place, version) in self.iter().enumerate() {
            let separator = if place > 0 { "|" } else { "" };
            let value = ShortText::format(format_args!("{separator}{}", version.value));
            if label.as_str().len() + value.as_str().len() > ShortText::MAX {
                return Some(shortened);
            }
            label = ShortText::format(format_args!("{label}{value}"));
            if label.as_str().len() + "…".len() <= ShortText::MAX {
                shortened = ShortText::format(format_args!("{label}…"));
            }
        }
        (!self.is_empty()).then_some(label)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn version(counter: u64, by: u32, value: u32) -> Version {
        Version { stamp: Stamp { counter, by: NodeId(by) }, value, clock: BTreeMap::new() }
    }

    /// A version with a vector clock: the counters of nodes 0, 1 and 2.
    fn sibling(by: u32, value: u32, clock: [u64; 3]) -> Version {
        let counters = (0..).map(NodeId).zip(clock).filter(|(_, counter)| *counter > 0);
        Version { clock: counters.collect(), ..version(clock[by as usize], by, value) }
    }

    /// The values that are left of these versions, which must not depend on their order.
    fn merged(versions: &[Version]) -> Option<ShortText> {
        let merge = |all: &mut dyn Iterator<Item = &Version>| {
            let mut copy = Versions::default();
            all.for_each(|version| copy.merge(&Versions::of(version.clone())));
            copy
        };
        let forwards = merge(&mut versions.iter());
        assert_eq!(forwards, merge(&mut versions.iter().rev()));
        assert!(versions.iter().all(|one| forwards.covers(&Versions::of(one.clone()))));
        forwards.values()
    }

    #[test]
    fn without_vector_clocks_the_higher_number_wins() {
        assert_eq!(merged(&[]), None);
        assert_eq!(
            merged(&[version(1, 0, 7), version(3, 0, 8), version(2, 2, 9)]),
            Some(ShortText::new("8"))
        );
        assert_eq!(merged(&[version(2, 1, 7), version(2, 0, 8)]), Some(ShortText::new("7")));
    }

    #[test]
    fn with_vector_clocks_only_what_the_writer_knew_is_replaced() {
        let first = sibling(0, 1, [1, 0, 0]);
        let here = sibling(0, 2, [2, 0, 0]);
        let there = sibling(2, 3, [1, 0, 2]);
        let both = [first, here, there];
        assert_eq!(merged(&both), Some(ShortText::new("2|3")));
        let after = sibling(1, 5, [2, 3, 2]);
        assert_eq!(merged(&[&both[..], &[after]].concat()), Some(ShortText::new("5")));
    }

    #[test]
    fn values_that_do_not_fit_into_a_label_are_left_out_whole() {
        let of_node =
            |by: u32| Version { clock: [(NodeId(by), 0)].into(), ..version(1, by, 10_000 + by) };
        assert_eq!(merged(&[0, 1].map(of_node)), Some(ShortText::new("10000|10001")));
        assert_eq!(merged(&[0, 1, 2].map(of_node)), Some(ShortText::new("10000|10001…")));
    }
}
