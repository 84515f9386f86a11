//! The part of a world that depends on its protocol, behind a trait object: the states of nodes,
//! disks, and the contents of messages.
//!
//! The rest of the simulator is not generic, so another protocol adds little code to the page.

use crate::erased_cx::{ErasedCx, Recorder};
use crate::messages_in_flight::FlightView;
use crate::world::Environment;
use faultline_kernel::illustration::{Illustration, Surroundings};
use faultline_kernel::inspection::{LogEntry, WholeValue};
use faultline_kernel::{
    Damage, DamageRefusal, Detail, MessageView, NodeId, NodeSpec, NodeView, Operation,
    ProtocolInfo, RequestId, RequestView, StoredIn, StripCell, Violations,
};
use std::any::Any;
use std::ops::Range;
use std::rc::Rc;

/// A request or a disk whose type only its protocol knows.
pub type ErasedValue = Rc<dyn Any>;

/// All nodes of a protocol, and the contents of messages, writes and requests that are under way.
///
/// The simulator decides what happens next. This runs the handlers, which act through [`ErasedCx`].
pub(crate) trait DynProtocol: Any {
    /// Itself, for a caller that knows the protocol.
    fn any(&self) -> &dyn Any;
    /// A clone for a snapshot.
    fn copy(&self) -> Box<dyn DynProtocol>;
    /// The description of the protocol.
    fn about(&self) -> &'static ProtocolInfo;

    /// Starts the node of `effects` from its disk.
    fn boot(&mut self, effects: &mut ErasedCx<'_, '_>);
    /// Asks it to list so many members.
    fn change_members(&mut self, count: u32, effects: &mut ErasedCx<'_, '_>);
    /// Lets it receive the message in this slot.
    fn deliver(&mut self, slot: u32, from: NodeId, effects: &mut ErasedCx<'_, '_>);
    /// Lets its timer with this key run out.
    fn fire_timer(&mut self, key: u32, effects: &mut ErasedCx<'_, '_>);
    /// Lets it receive the open request with this index.
    fn deliver_request(&mut self, place: usize, id: RequestId, effects: &mut ErasedCx<'_, '_>);
    /// Applies its first `writes` writes, and sends what waited for them, up to the next write.
    fn complete_writes(&mut self, writes: usize, effects: &mut ErasedCx<'_, '_>);
    /// Removes the memory of a node and its unfinished writes.
    fn crash(&mut self, node: NodeId, event: u32, recorder: &mut Recorder<'_>);
    /// Whether this timer has a [`faultline_kernel::Protocol::skipped_wait`].
    fn depends_on_wait(&self, key: u32) -> bool;
    /// Changes the memory of a node as if it had waited for this timer.
    fn skip_wait(&mut self, node: NodeId, key: u32);
    /// Empties the disk of a node.
    fn lose_disk(&mut self, node: NodeId);
    /// Damages the state of a node, and returns where that part of it is stored.
    fn damage(&mut self, node: NodeId, damage: &Damage) -> Result<StoredIn, DamageRefusal>;
    /// Lets the node of `effects` act on its damaged memory.
    fn on_damaged(&mut self, effects: &mut ErasedCx<'_, '_>);
    /// Checks the properties after an event at the node `changed`.
    fn check_properties(
        &mut self,
        changed: NodeId,
        state: &Environment,
        violations: &mut Violations,
    );
    /// What is wrong, for a property that was just violated.
    fn explain(&self, property: u8) -> Option<Rc<dyn Detail>>;

    /// Removes the contents of a lost message.
    fn forget_message(&mut self, slot: u32);
    /// Copies the contents of a message that the network has duplicated.
    fn copy_message(&mut self, slot: u32, copy: u32);
    /// Adds an open request: this one, or the default request of this number; or, if that has to
    /// read or to write, one that does so in every protocol alike.
    fn open_request(&mut self, request: Option<&ErasedValue>, count: u32, reads: Option<bool>);
    /// Adds the open request with this index once more.
    fn repeat_request(&mut self, place: usize);
    /// Removes the open request with this index.
    fn close_request(&mut self, place: usize);

    /// What the open request with this index asks for.
    fn request_view(&self, place: usize) -> RequestView;
    /// What that request does to shared data.
    fn operation(&self, place: usize) -> Option<Operation>;
    /// How a node is shown.
    fn node_view(&self, member: &NodeSpec) -> NodeView;
    /// What the picture of this moment shows; in the page's chunks, what the usual one shows.
    fn illustrate(&self, around: Surroundings<'_>, flights: &[FlightView]) -> Illustration;
    /// The nodes that are not part of the system now.
    fn absent_nodes(&self, around: Surroundings<'_>) -> Vec<NodeId>;
    /// Whether a running leader can decide with the nodes that it reaches.
    fn is_quorum(&self, leader: NodeId, reaches: &dyn Fn(NodeId) -> bool) -> bool;
    /// Whether a node runs, and has yet to get what the protocol spreads.
    fn lacks_news(&self, node: NodeId) -> bool;
    /// The values of a field, if its view does not have them whole.
    fn whole_field(&self, member: &NodeSpec, id: &str) -> Option<Vec<WholeValue>>;
    /// The roles that it has beside the one in its view.
    fn hidden_roles(&self, member: &NodeSpec) -> Vec<u8>;
    /// The indexes of its replicated log.
    fn log_indexes(&self, node: NodeId) -> Range<u64>;
    /// An entry of that log.
    fn log_entry(&self, node: NodeId, index: u64) -> Option<LogEntry>;
    /// All cells of its strip.
    fn full_strip(&self, node: NodeId) -> Vec<StripCell>;
    /// The contents of the message in this slot.
    fn message(&self, slot: u32) -> MessageView;
    /// The kind of the timer with this key, and the other node that it is about.
    fn timer(&self, key: u32) -> (u8, Option<NodeId>);
    /// The approximate memory that a clone takes, in bytes.
    fn heap_bytes(&self) -> usize;
}

impl Clone for Box<dyn DynProtocol> {
    fn clone(&self) -> Self {
        (**self).copy()
    }
}
