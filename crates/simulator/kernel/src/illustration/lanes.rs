//! The lanes: a line for each node along the time.

use super::{Cell, Phrase, Tint};
use crate::{NodeId, Span, Time};
use alloc::vec::Vec;

/// A space-time diagram up to the present moment. Messages, crashes and pauses come from the run.
///
/// The axis is to scale where all fits, and else widens the times that are too narrow. It is always
/// linear with `is_to_scale`, with a `window`, or with neither messages nor clients.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Lanes {
    /// What it shows.
    pub title: Option<Phrase>,
    /// The node of each lane, from the top.
    pub nodes: Vec<NodeId>,
    /// As the whole stage, lanes are added for all other nodes. With this, those only stand in a
    /// row below the lanes, if they have space there.
    pub sets_others_aside: bool,
    /// How many clients have a lane above the nodes, from `c1` on. Each request is a bar from its
    /// call to its answer, in the colour of the number that it returns or of its argument `value`.
    pub clients_above: u8,
    /// How many further clients have a lane below the nodes.
    pub clients_below: u8,
    /// Which messages are drawn.
    pub messages: LaneMessages,
    /// Other words and colours for past messages than those that they had in flight.
    pub arrows: Vec<LaneArrow>,
    /// What happened at the nodes, the earliest first.
    pub events: Vec<LaneEvent>,
    /// States that last.
    pub bars: Vec<Bar>,
    /// How much more than the width of its words each filled bar gets of an axis that is not
    /// linear, in pixels.
    pub filled_width: u8,
    /// Whether the cards before the lanes are wide on a stage of middle size, too.
    pub has_wide_cards: bool,
    /// Stretches of time across all lanes, such as phases.
    pub bands: Vec<Band>,
    /// A cut: the time at which it crosses each of some lanes. Its name is `picture-cut`.
    pub cut: Vec<(NodeId, Time)>,
    /// With this, only so much of the latest time is shown. Otherwise as much as can be read.
    pub window: Option<Span>,
    /// With this, what happened earlier is left out.
    pub since: Option<Time>,
    /// Whether equal times have equal widths, even where a step then has little space.
    pub is_to_scale: bool,
    /// Whether each operation of a client says how long it took.
    pub times_operations: bool,
    /// Colours for operations instead of those of their values, each with the time at which a node
    /// got the request. An operation that is not listed has no colour then.
    pub operation_tints: Option<Vec<(Time, NodeId, Tint)>>,
}

impl Lanes {
    /// Empty lanes for these nodes.
    #[must_use]
    pub fn new(nodes: Vec<NodeId>) -> Self {
        Self { nodes, ..Self::default() }
    }
}

/// Which messages lanes show.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum LaneMessages {
    /// Those that are not routine.
    #[default]
    News,
    /// All.
    All,
    /// None, as in a schedule.
    None,
    /// Those of these kinds, routine or not: the ids of [`crate::ProtocolInfo::messages`].
    Only(&'static [&'static str]),
    /// Those to this node.
    To(NodeId),
    /// Those that one of [`Lanes::arrows`] is about.
    Described,
}

/// The words and the colour of the messages that one handler sent, or of the one that it received.
/// A note of that handler may tell more than the messages do, such as that one is a retry.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LaneArrow {
    /// The node of the handler.
    pub node: NodeId,
    /// Its time.
    pub time: Time,
    /// Whether it sent the messages.
    pub is_sent: bool,
    /// The node at the other end; `None` for any.
    pub peer: Option<NodeId>,
    /// What they carried; `None` for no words.
    pub words: Option<Phrase>,
    /// Their colour.
    pub tint: Tint,
    /// Whether they are left out once they have arrived or are lost.
    pub is_hidden: bool,
    /// Whether they are drawn whatever [`Lanes::messages`] says, with these words in flight too.
    pub is_stressed: bool,
}

impl LaneArrow {
    /// The time at which a message in flight is received.
    pub const NOT_YET: Time = Time(u64::MAX);

    /// What a node sent at this time.
    #[must_use]
    pub fn sent(node: NodeId, time: Time, words: Option<Phrase>, tint: Tint) -> Self {
        Self {
            node,
            time,
            is_sent: true,
            peer: None,
            words,
            tint,
            is_hidden: false,
            is_stressed: false,
        }
    }

    /// What a node received at this time.
    #[must_use]
    pub fn received(node: NodeId, time: Time, words: Option<Phrase>, tint: Tint) -> Self {
        Self { is_sent: false, ..Self::sent(node, time, words, tint) }
    }

    /// The same, left out of the past: for messages that add nothing, such as repeats.
    #[must_use]
    pub fn hidden(self) -> Self {
        Self { is_hidden: true, ..self }
    }

    /// What is in flight from one node to another, whenever it was sent. It is stressed.
    #[must_use]
    pub fn in_flight(from: NodeId, to: NodeId, words: Option<Phrase>, tint: Tint) -> Self {
        Self::received(to, Self::NOT_YET, words, tint).with_peer(from).stressed()
    }

    /// The same, drawn in any case and with its words in flight too.
    #[must_use]
    pub fn stressed(self) -> Self {
        Self { is_stressed: true, ..self }
    }

    /// The same, only for messages to or from this node.
    #[must_use]
    pub fn with_peer(self, peer: NodeId) -> Self {
        Self { peer: Some(peer), ..self }
    }
}

/// A dot on a lane.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LaneEvent {
    /// Its lane.
    pub node: NodeId,
    /// Its time.
    pub time: Time,
    /// Its colour.
    pub tint: Tint,
    /// What happened, in a word or two.
    pub words: Option<Phrase>,
    /// Cells side by side, such as the entries of a vector clock.
    pub stamp: Vec<Cell>,
    /// Whether its dot is struck through, as for a message that is refused or ignored.
    pub is_refusal: bool,
}

impl LaneEvent {
    /// A dot with these words.
    #[must_use]
    pub fn new(node: NodeId, time: Time, words: Option<Phrase>, tint: Tint) -> Self {
        Self { node, time, tint, words, stamp: Vec::new(), is_refusal: false }
    }

    /// The same with its dot struck through.
    #[must_use]
    pub fn refusal(mut self) -> Self {
        self.is_refusal = true;
        self
    }
}

/// A state of a node that lasts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Bar {
    /// Its lane.
    pub node: NodeId,
    /// When it began.
    pub from: Time,
    /// When it ended, or is planned to end; `None` if it lasts with no end in sight.
    pub until: Option<Time>,
    /// Its words and its look.
    pub cell: Cell,
    /// Whether it says how long it lasted, and is the wider the longer that was.
    pub is_timed: bool,
}

impl Bar {
    /// A state that still lasts.
    #[must_use]
    pub fn new(node: NodeId, from: Time, cell: Cell) -> Self {
        Self { node, from, until: None, cell, is_timed: false }
    }

    /// The same, with its duration.
    #[must_use]
    pub fn timed(self) -> Self {
        Self { is_timed: true, ..self }
    }
}

/// A stretch of time across all lanes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Band {
    /// When it began.
    pub from: Time,
    /// When it ended; `None` if it still lasts.
    pub until: Option<Time>,
    /// What it is.
    pub words: Phrase,
    /// Its colour.
    pub tint: Tint,
}

impl Band {
    /// A stretch that still lasts.
    #[must_use]
    pub fn new(from: Time, words: Phrase, tint: Tint) -> Self {
        Self { from, until: None, words, tint }
    }
}
