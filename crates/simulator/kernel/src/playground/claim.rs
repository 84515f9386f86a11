//! What a sentence asserts, as data that a test can check without knowing the protocol.

use crate::illustration::{Noted, PastRequest};
use crate::{NodeId, Time, Value};
use alloc::vec::Vec;

/// One assertion of a sentence. Most are about its moment; those that begin with `Will` are
/// predictions, which hold if there is no further intervention.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Claim {
    /// The node is neither down nor paused.
    Running(NodeId),
    /// The node has crashed and has not restarted.
    Down(NodeId),
    /// The node is paused.
    Paused(NodeId),
    /// The node has crashed at some time, whether or not it has restarted.
    HasCrashed(NodeId),
    /// Both nodes run, and the link between them is open in both directions.
    Connected(NodeId, NodeId),
    /// That is not so.
    Disconnected(NodeId, NodeId),
    /// The link from the first node to the second is cut.
    Cut(NodeId, NodeId),
    /// Of these nodes, exactly so many are [`Self::Connected`] to the node. It counts itself.
    Reaches(NodeId, Vec<NodeId>, usize),
    /// The network loses messages by chance.
    LosesMessages,
    /// Messages wait until the reader delivers them.
    HoldsMessages,
    /// The node is not down, and has this role.
    Role(NodeId, u8),
    /// Exactly so many nodes that are not down have one of these roles.
    RoleCount(&'static [u8], usize),
    /// The [`crate::NodeView::badge`] of the node has this number.
    Badge(NodeId, u64),
    /// A [`crate::Field`] of the node with this id has this value.
    Field(NodeId, &'static str, Value),
    /// The same for a field that is about the second node.
    FieldAbout(NodeId, &'static str, NodeId, Value),
    /// The node's log, [`crate::NodeView::strip`], has an entry at this index, counted from 1.
    Entry(NodeId, u64),
    /// The node has the [`crate::StatusWord`] with this id, about this node if one is given.
    Mark(NodeId, &'static str, Option<NodeId>),
    /// The knob with this id has this value.
    Knob(&'static str, u64),
    /// A message of the kind with this id is on its way from the first node to the second.
    InFlight(NodeId, NodeId, &'static str),
    /// The log has this note.
    Noted(Noted),
    /// From this time on, the node, or all nodes together, added exactly so many notes of these
    /// kinds.
    NoteCount(Option<NodeId>, &'static [u8], Time, usize),
    /// A client made this request, last to this node, and has since heard this answer or none.
    Request(PastRequest),
    /// The property with this index has been violated.
    Violated(u8),
    /// No property has been violated.
    NothingViolated,
    /// The node, or some node, will add a note of one of these kinds.
    WillNote(Option<NodeId>, &'static [u8]),
    /// The node, or every node, will add no note of these kinds.
    WillNotNote(Option<NodeId>, &'static [u8]),
    /// The node will give no client an answer which says that its request is done.
    WillNotServe(NodeId),
    /// The node that has this request will not answer it.
    WillNotAnswer(PastRequest),
    /// The node has lost its disk since its last crash.
    LostDisk(NodeId),
}
