//! The steps that lead to a violation, in terms that a simulator can follow.

use crate::handlers::Trigger;
use crate::successors::Successor;
use crate::transitions::{Transition, Transitions};
use alloc::vec::Vec;
use faultline_kernel::NodeId;

/// A run that violates a property.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Path {
    /// The property: an index into [`faultline_kernel::ProtocolInfo::properties`].
    pub property: u8,
    /// What happens after all nodes have started.
    pub steps: Vec<Step>,
}

/// One step of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Step {
    /// Its number in the path, from 1.
    pub depth: usize,
    /// The node that acts.
    pub node: NodeId,
    /// What happens to the node.
    pub action: Action,
    /// If the node then crashes while it writes, and restarts: how many batches of consecutive
    /// writes are durable by then.
    pub crash_after: Option<u8>,
}

/// What happens to a node.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Action {
    /// It receives this message.
    Deliver(SentMessage),
    /// It receives a copy of this message, which stays in flight.
    DeliverCopy(SentMessage),
    /// Its timer of this kind runs out, which may be about another node.
    Timeout(u8, Option<NodeId>),
    /// It receives the request with this index in the question.
    Request(usize),
    /// It crashes and restarts.
    Restart,
}

/// A message, by where it comes from.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SentMessage {
    /// The step that sent it; 0 is the start.
    pub depth: usize,
    /// Its sender.
    pub from: NodeId,
    /// How many messages the sender sent to the same node earlier in that step.
    pub ordinal: usize,
}

impl Path {
    /// The path that starts the nodes with the transitions `boots`, and then takes these steps.
    pub(crate) fn new(
        property: u8,
        boots: &[u32],
        taken: &[Successor],
        transitions: &Transitions,
    ) -> Self {
        let handlers = &*transitions.handlers;
        let send = |in_flight: &mut Vec<(u16, SentMessage)>, transition: u32, depth| {
            let Transition { node, sent, .. } = &transitions.all[transition as usize];
            for (place, message) in sent.iter().enumerate() {
                let to = handlers.receiver(*message);
                let ordinal =
                    sent[..place].iter().filter(|it| handlers.receiver(**it) == to).count();
                in_flight.push((*message, SentMessage { depth, from: *node, ordinal }));
            }
        };
        let (mut in_flight, mut steps) = (Vec::new(), Vec::new());
        boots.iter().for_each(|boot| send(&mut in_flight, *boot, 0));
        for (depth, successor) in (1..).zip(taken) {
            let Transition { node, trigger, crash_after, .. } =
                transitions.all[successor.transition as usize];
            let action = match trigger {
                Trigger::Boot => Action::Restart,
                Trigger::Request(index) => Action::Request(index),
                Trigger::Timer(key) => {
                    let (kind, about) = handlers.timer(key);
                    Action::Timeout(kind, about)
                }
                Trigger::Message(message) => {
                    let place = in_flight.iter().position(|(sent, _)| *sent == message);
                    let place = place.expect("an earlier step has sent it");
                    match successor.is_duplicate {
                        true => Action::DeliverCopy(in_flight[place].1),
                        false => Action::Deliver(in_flight.remove(place).1),
                    }
                }
            };
            send(&mut in_flight, successor.transition, depth);
            steps.push(Step { depth, node, action, crash_after });
        }
        Self { property, steps }
    }
}
