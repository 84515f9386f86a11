//! Which knobs single out a node.

/// The entries of all protocols.
pub const NODE_KNOBS: &[NodeKnob] = include!(concat!(env!("OUT_DIR"), "/node_knobs.rs"));

/// An entry of `[[node_knobs]]` in a protocol's `listing.toml`.
pub struct NodeKnob {
    /// The id of the protocol.
    pub protocol: &'static str,
    /// Its label is the message `at-node-ID`.
    pub id: &'static str,
    /// Unless they are about the `last` node, each holds the number of a node, or 0 for none.
    pub knobs: &'static [&'static str],
    /// The group, if the knobs are about its last node.
    pub last: Option<Last>,
}

/// A knob applies to the last node of a group.
pub struct Last {
    /// The knob with the size of the group.
    pub count: &'static str,
    /// How many nodes come before the group.
    pub after: u64,
    /// The value that is offered. The way back is the knob's smallest value.
    pub value: u64,
}

/// The entry of a knob that holds the number of a node.
pub fn holding_node(protocol: &str, knob: &str) -> Option<&'static NodeKnob> {
    NODE_KNOBS
        .iter()
        .find(|it| it.protocol == protocol && it.last.is_none() && it.knobs.contains(&knob))
}
