//! How nodes and messages are shown, as plain data from which pictures and tables are made.

use crate::{NodeId, ShortText, Value};
use alloc::vec::Vec;

/// How a node is shown at one moment.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct NodeView {
    /// Its role: an index into [`crate::ProtocolInfo::roles`].
    pub role: u8,
    /// The number beside the node, such as its term or ballot.
    pub badge: Option<NumberBadge>,
    /// The votes that it has received.
    pub vote_count: Option<VoteCount>,
    /// A row of cells, such as a replicated log. If there are many, only the last of them.
    pub strip: Vec<StripCell>,
    /// Whether the strip is a queue: its first cell is next. Where there is no space for all cells,
    /// the first ones are drawn, and the number of those behind them.
    pub strip_is_queue: bool,
    /// The number of cells before the first one in `strip`.
    pub strip_before: u64,
    /// Marks beside the node.
    pub marks: Vec<StatusWord>,
    /// Its links, in a protocol where a node talks only to some of the others. `None` means that it
    /// talks to all, and no links are drawn.
    pub overlay_links: Option<Vec<OverlayLink>>,
    /// The fields that the panel of the node lists.
    pub fields: Vec<Field>,
}

/// A number that is drawn in a colour of its own.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NumberBadge {
    /// The number.
    pub number: u64,
}

/// Votes, such as those for a candidate.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct VoteCount {
    /// The nodes that voted yes, in the order of members.
    pub yes: Vec<NodeId>,
    /// The nodes that voted no.
    pub no: Vec<NodeId>,
    /// The number of nodes that may vote.
    pub of: u32,
    /// The number of votes that are enough.
    pub enough: u32,
}

/// A cell of [`NodeView::strip`], such as a log entry.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct StripCell {
    /// The number that chooses its colour, such as its term.
    pub hue: u64,
    /// Its text.
    pub text: ShortText,
    /// Whether it can still change.
    pub state: CellState,
}

/// Whether a cell can still change.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CellState {
    /// It may still be removed or replaced.
    Tentative,
    /// It is final, such as a committed entry.
    Settled,
}

/// A word beside a node, such as `suspects n3`. Some marks are drawn as well: those in
/// [`StatusWord::SETTLED`] as a green ring around the node, those in [`StatusWord::SUSPICIONS`] as
/// a dashed ring around the other node.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct StatusWord {
    /// Its name in the message catalogue.
    pub id: &'static str,
    /// The other node that it is about, if there is one.
    pub about: Option<NodeId>,
}

/// A link to another node.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct OverlayLink {
    /// The other node.
    pub to: NodeId,
    /// Whether new information is sent along it at once.
    pub strong: bool,
}

/// A line in the panel of a node.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Field {
    /// Its label in the message catalogue.
    pub id: &'static str,
    /// The other node that it is about, as in "next index for n3".
    pub of: Option<NodeId>,
    /// Its value.
    pub value: Value,
    /// Where it is stored.
    pub stored_in: StoredIn,
}

/// Where a value is stored.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StoredIn {
    /// Lost in a crash.
    Memory,
    /// Survives a crash.
    Disk,
}

/// How many arguments the sentence of a request has at most. With the number of the request they
/// fill a [`crate::Note`].
pub const REQUEST_ARGS: usize = crate::NOTE_ARGS - 1;

/// What a client asks for. The event list makes a sentence of it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RequestView {
    /// An index into [`crate::ProtocolInfo::requests`], where its arguments have names.
    pub kind: u8,
    /// Its arguments, in the order of the names.
    pub args: [Value; REQUEST_ARGS],
}

/// The fields of a message: the id of each label, and the value.
pub type MessageView = Vec<(&'static str, Value)>;

impl Field {
    /// A field that is stored in memory.
    #[must_use]
    pub fn memory(id: &'static str, value: impl Into<Value>) -> Self {
        Self { id, of: None, value: value.into(), stored_in: StoredIn::Memory }
    }

    /// A field that is stored on disk.
    #[must_use]
    pub fn disk(id: &'static str, value: impl Into<Value>) -> Self {
        Self { id, of: None, value: value.into(), stored_in: StoredIn::Disk }
    }

    /// The same field, about another node.
    #[must_use]
    pub fn about(self, node: NodeId) -> Self {
        Self { of: Some(node), ..self }
    }
}

impl StatusWord {
    /// Marks of nodes that have learned a final decision.
    pub const SETTLED: [&str; 4] = ["chosen", "committed", "decided", "informed"];
    /// Marks of nodes that believe that another node may have failed.
    pub const SUSPICIONS: [&str; 3] = ["suspects", "thinks-dead", "cannot-reach"];
}

impl RequestView {
    /// A request of this kind with these arguments; more than [`REQUEST_ARGS`] are a mistake.
    #[must_use]
    pub fn new(kind: u8, arguments: &[Value]) -> Self {
        let mut args = [Value::Nothing; REQUEST_ARGS];
        args[..arguments.len()].copy_from_slice(arguments);
        Self { kind, args }
    }
}
