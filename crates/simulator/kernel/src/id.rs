//! The ids of nodes and requests.

use core::fmt;
use serde::de::{Error, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// A node, by its index among the members of its cluster, from 0.
///
/// Scenarios and the interface count from 1: `n1`, `n2`, …
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct NodeId(pub u32);

impl NodeId {
    /// The node with this index among all nodes but this one.
    #[must_use]
    #[inline(always)]
    pub fn other(self, index: u32) -> Self {
        Self(index + u32::from(index >= self.0))
    }

    /// Its index in a list of all members.
    #[must_use]
    pub fn index(self) -> usize {
        self.0 as usize
    }

    /// Reads a name such as `n3`. Other spellings of the same number, such as `n03`, are refused.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let digits = text.strip_prefix('n')?;
        let canonical = !digits.starts_with(['0', '+']);
        let number: u32 = digits.parse().ok()?;
        canonical.then_some(Self(number.checked_sub(1)?))
    }
}

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "n{}", u64::from(self.0) + 1)
    }
}

impl Serialize for NodeId {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for NodeId {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_str(NodeIdVisitor)
    }
}

/// Reads the name of a node in a scenario.
struct NodeIdVisitor;

impl Visitor<'_> for NodeIdVisitor {
    type Value = NodeId;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("the name of a node, such as n3")
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<NodeId, E> {
        NodeId::parse(text).ok_or_else(|| E::custom("a node is named n1, n2, …"))
    }
}

/// A request of a client, by its number in the run.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct RequestId(pub u32);

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::string::ToString;

    #[test]
    fn only_the_canonical_name_of_a_node_is_read() {
        assert_eq!(NodeId(2).to_string(), "n3");
        assert_eq!(NodeId::parse("n3"), Some(NodeId(2)));
        for bad in ["", "n", "n0", "3", "n03", "n+3", "n-1", "n4294967297"] {
            assert_eq!(NodeId::parse(bad), None, "{bad}");
        }
    }
}
