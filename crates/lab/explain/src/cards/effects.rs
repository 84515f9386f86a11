//! Finds in a log what a node did because of one event.
//!
//! It does not use the index of the log, which a copy of the run would have to build first.

use faultline_kernel::NodeId;
use faultline_session::picture::sequence::past::{Past, SEARCHED_EVENTS_MAX};
use faultline_sim::EventKind;

/// The effects of a handler, with those that waited for the disk, and those of the messages that
/// the node has sent to itself.
pub(super) struct Effects<'a> {
    pub(super) past: &'a Past<'a>,
    pub(super) node: NodeId,
    pub(super) handler: u32,
    /// The handler and its effects, in the order of the log.
    pub(super) events: Vec<u32>,
}

impl<'a> Effects<'a> {
    pub(super) fn of(past: &'a Past<'a>, handler: u32) -> Self {
        use faultline_sim::EventKind::{Answer, Broken, Deliver, Note, Saved, Send};
        let node = past.record(handler).node;
        let mut events = vec![handler];
        let later = (handler + 1..past.end).zip(past.log.iter_from(handler + 1));
        for (event, record) in later.take(SEARCHED_EVENTS_MAX) {
            let is_effect = match record.kind() {
                Note | Send | Answer | Saved | Deliver => record.node == node,
                kind => kind == Broken,
            };
            if is_effect && events.binary_search(&record.cause).is_ok() {
                events.push(event);
            }
        }
        Self { past, node: NodeId(node), handler, events }
    }

    pub(super) fn of_kind(&self, kind: EventKind) -> impl Iterator<Item = u32> {
        self.events.iter().copied().filter(move |event| self.past.is(*event, kind))
    }

    /// The messages to other nodes.
    pub(super) fn sends(&self) -> impl Iterator<Item = u32> {
        self.of_kind(EventKind::Send).filter(|send| self.past.record(*send).other != self.node.0)
    }

    /// The sentences of the event list about the effects of one kind.
    pub(super) fn sentences(&self, kind: EventKind) -> Vec<String> {
        let rows = self.of_kind(kind).filter_map(|event| self.past.formatter().row(event));
        let mut sentences: Vec<String> = rows.map(|row| row.text).collect();
        sentences.dedup();
        sentences
    }
}
