//! How a protocol describes itself: tables of its roles, messages, timers, notes, answers and
//! properties. The interface, the log and the links are made from them.
//!
//! Every `id` is a key of the message catalogue, prefixed with the id of the protocol:
//! the role `leader` of `raft` is the message `raft-role-leader`.

use crate::knob_set::is_same;
use crate::{Protocol, ProtocolAnswer, ProtocolMessage, ProtocolRequest, TimerName};

/// The description of a protocol.
#[derive(Debug)]
pub struct ProtocolInfo {
    /// Its name in links and in the message catalogue. It never changes.
    pub id: &'static str,
    /// It rises when older scenarios would run differently. They still open, and run by the present
    /// rules.
    pub version: u32,
    /// The papers that it implements, as full references.
    pub sources: &'static [&'static str],
    /// The roles of nodes.
    pub roles: &'static [RoleKind],
    /// The kinds of messages, in the order of [`crate::ProtocolMessage::kind`].
    pub messages: &'static [MessageKind],
    /// The kinds of timers, in the order of [`crate::TimerName::kind`].
    pub timers: &'static [TimerKind],
    /// The kinds of notes, in the order of [`crate::Note::kind`].
    pub notes: &'static [NoteKind],
    /// The kinds of requests of clients, in the order of [`crate::RequestView::kind`].
    pub requests: &'static [RequestKind],
    /// The kinds of answers to clients, in the order of [`crate::ProtocolAnswer::kind`].
    pub answers: &'static [AnswerKind],
    /// The properties, in the order of [`crate::Violation::property`].
    pub properties: &'static [PropertyKind],
}

/// A role of a node.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RoleKind {
    /// Its name in the message catalogue.
    pub id: &'static str,
    /// The shape of a node in this role, which tells roles apart without colour.
    pub shape: RoleShape,
}

/// The shape of a node.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RoleShape {
    /// A single ring.
    Plain,
    /// A double ring with a crown, for a leader.
    Crowned,
    /// A dashed ring, for a candidate.
    Dashed,
    /// A rounded square, for a client of the group, or for a node that has finished.
    Square,
    /// A hexagon, for a node that stores what others decide, such as an acceptor.
    Hexagon,
    /// A square on its corner, for a node that votes and stores nothing, such as a witness.
    Diamond,
    /// A green disc, for a node that has the information.
    Filled,
}

/// A kind of message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct MessageKind {
    /// Its name in the message catalogue.
    pub id: &'static str,
    /// Its outline.
    pub shape: MessageShape,
    /// The letter drawn on it.
    pub letter: char,
    /// Its part in an exchange of messages.
    pub exchange_role: ExchangeRole,
    /// Whether it is repeated without news, as a heartbeat is. Playback passes over it quickly.
    pub routine: bool,
}

/// The outline of a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MessageShape {
    /// A rounded square.
    Square,
    /// A square on its corner.
    Diamond,
    /// A disc.
    Round,
    /// A triangle.
    Triangle,
}

/// The part of a message in an exchange. It decides how the message is drawn.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ExchangeRole {
    /// A request: filled.
    Request,
    /// A reply: hollow.
    Reply,
    /// A refusal: hollow and crossed out.
    Refusal,
}

/// A kind of timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimerKind {
    /// Its name in the message catalogue.
    pub id: &'static str,
    /// Whether it is shown as a countdown around the node.
    pub shown: bool,
}

/// A kind of note.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NoteKind {
    /// Its sentence in the message catalogue.
    pub id: &'static str,
    /// The names of its arguments in that sentence. There `node` is always the node that added it.
    pub args: &'static [&'static str],
    /// The source of the rule that it explains, such as "Raft §5.2".
    pub source: &'static str,
    /// Its importance.
    pub importance: Importance,
}

/// The importance of a note. From [`Importance::Disturbance`] on it is marked on the timeline.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Importance {
    /// Shown only when the user steps through the run.
    Detail,
    /// Shown during playback.
    Plain,
    /// A node suspects that something is wrong.
    Disturbance,
    /// A decision was made.
    Decision,
    /// A node became leader.
    Leadership,
}

/// A kind of request of a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RequestKind {
    /// Its sentence in the catalogue.
    pub id: &'static str,
    /// The names of its arguments there; `node` is always the node that the client asks.
    pub args: &'static [&'static str],
}

/// A kind of answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct AnswerKind {
    /// Its sentence in the message catalogue.
    pub id: &'static str,
    /// Whether it means that the request is done.
    pub done: bool,
}

/// A property that must always hold.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct PropertyKind {
    /// Its name in the message catalogue; with `-says` at the end, its definition.
    pub id: &'static str,
    /// The source of its definition, such as "Raft, Figure 3".
    pub source: &'static str,
}

impl ProtocolInfo {
    /// The tables of a protocol: these three, and the `KINDS` of its messages, timers, requests and
    /// answers. It completes a description that has its own `id`, `version` and `sources`.
    #[must_use]
    pub const fn tables_of<P: Protocol>(
        roles: &'static [RoleKind],
        notes: &'static [NoteKind],
        properties: &'static [PropertyKind],
    ) -> Self {
        Self {
            id: "",
            version: 1,
            sources: &[],
            roles,
            messages: P::Message::KINDS,
            timers: P::Timer::KINDS,
            notes,
            requests: P::Request::KINDS,
            answers: P::Answer::KINDS,
            properties,
        }
    }

    /// The number of the first kind of message with this id, for a table that refers to it. In a
    /// constant, a wrong id does not compile.
    ///
    /// # Panics
    /// If there is none.
    #[must_use]
    pub const fn message_kind(&self, id: &str) -> u8 {
        let mut kind = 0;
        while (kind as usize) < self.messages.len() {
            if is_same(self.messages[kind as usize].id, id) {
                return kind;
            }
            kind += 1;
        }
        panic!("no message has this id")
    }
}
