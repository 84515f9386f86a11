//! What a traitor sends instead of what it should.
//!
//! A traitor may do anything except forge the signature of another node. This one is out to make
//! the others contradict each other. As the primary it gives some replicas another number for a
//! request than others, or none. As a backup it confirms to each replica whatever that replica
//! says. To clients it gives wrong values. It keeps to itself what it has prepared.

use super::Pbft;
use super::message::{Assignment, Message, ViewChange};
use super::protocol_info::note;
use crate::shared::kv::kv_store::Outcome;
use faultline_kernel::{Cx, NodeId, Note};

/// Adds a note of the protocol's rules. A traitor follows them only in its own memory, so that it
/// knows what the others expect; what it does is said by the notes of this file.
pub(super) fn note_if_correct<C: Cx<Pbft>>(cx: &mut C, note: impl FnOnce() -> Note) {
    if !cx.config().is_traitor(cx.me()) {
        cx.note(note);
    }
}

/// What a traitor sends to a node in place of this message; `None` if it sends nothing.
pub(super) fn distort(to: NodeId, message: Message, cx: &mut impl Cx<Pbft>) -> Option<Message> {
    match message {
        Message::PrePrepare(assignment) => tell_other_number(to, assignment, cx),
        Message::Reply { view, command_id, outcome: Outcome::Read(value) } => {
            let wrong = if value == Some(0) { None } else { Some(0) };
            cx.note(|| Note::new(note::LIES_TO_CLIENT, &[to.into(), wrong.into()]));
            Some(Message::Reply { view, command_id, outcome: Outcome::Read(wrong) })
        }
        Message::ViewChange(change) => {
            Some(Message::ViewChange(ViewChange { prepared: [].into(), ..change }))
        }
        Message::NewView { .. } if cx.choose(2) == 0 => None,
        // It votes in `confirm`, and has no wish to help.
        Message::Prepare(_) | Message::Commit(_) | Message::Request(_) => None,
        Message::Reply { .. }
        | Message::Checkpoint(_)
        | Message::NewView { .. }
        | Message::Status { .. }
        | Message::Committed(_)
        | Message::StableCheckpoint(_) => Some(message),
    }
}

/// A request has one number for some replicas, and another one, or none, for others.
fn tell_other_number(
    to: NodeId,
    assignment: Assignment,
    cx: &mut impl Cx<Pbft>,
) -> Option<Message> {
    let number = match cx.choose(3) {
        0 => Some(assignment.number),
        1 => Some(assignment.number - 1).filter(|number| *number > 0),
        _ => None,
    };
    let args = [to.into(), assignment.command.value(), number.into()];
    cx.note(|| Note::new(note::LIES_ABOUT_NUMBER, &args));
    Some(Message::PrePrepare(Assignment { number: number?, ..assignment }))
}

/// A traitor votes for whatever a replica has told it, but only to that replica.
pub(super) fn confirm(from: NodeId, message: &Message, cx: &mut impl Cx<Pbft>) {
    if let Message::PrePrepare(assignment) | Message::Prepare(assignment) = message
        && !cx.config().is_traitor(from)
        && cx.choose(4) > 0
    {
        let args = [from.into(), assignment.command.value(), assignment.number.into()];
        cx.note(|| Note::new(note::CONFIRMS, &args));
        cx.send(from, Message::Prepare(*assignment));
        cx.send(from, Message::Commit(*assignment));
    }
}
