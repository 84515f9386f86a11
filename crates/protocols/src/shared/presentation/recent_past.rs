//! The questions that pictures ask of a moment again and again.

use super::lane_bars::latest;
use super::service_lanes::arrivals;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Arrival, Illustrated, Noted, PastRequest};
use faultline_kernel::{NodeId, Protocol, Time, Value};

/// When the client of a request stopped waiting: it got an answer, found the node down, or gave up.
pub(crate) fn end_of_wait(request: &PastRequest) -> Option<Time> {
    request.answer.map(|(time, ..)| time).or(request.failed)
}

/// Each list begins with the oldest, and has no more than lanes can show.
pub(crate) trait RecentPast {
    /// The latest notes of these kinds.
    fn latest_notes(&self, kinds: &[u8]) -> Vec<Noted>;

    /// The latest notes of these kinds by one node.
    fn notes_of(&self, node: NodeId, kinds: &[u8]) -> Vec<Noted>;

    /// The latest messages of these kinds that a node has handled.
    fn arrived(&self, node: NodeId, kinds: &[&str]) -> Vec<Arrival>;

    /// A field of the message that a node handled at this time. It is found by a replay.
    fn carried_field(&self, node: NodeId, time: Time, field: &str) -> Value;
}

impl<P: Protocol> RecentPast for Illustrated<'_, P> {
    fn latest_notes(&self, kinds: &[u8]) -> Vec<Noted> {
        latest(self.notes(kinds))
    }

    fn notes_of(&self, node: NodeId, kinds: &[u8]) -> Vec<Noted> {
        latest(self.notes(kinds).into_iter().filter(|note| note.node == node).collect())
    }

    fn arrived(&self, node: NodeId, kinds: &[&str]) -> Vec<Arrival> {
        arrivals(self.past, &P::INFO, node, kinds)
    }

    fn carried_field(&self, node: NodeId, time: Time, field: &str) -> Value {
        let fields = self.past.carried(node, time);
        fields.iter().find(|(id, _)| *id == field).map_or(Value::Nothing, |(_, value)| *value)
    }
}
