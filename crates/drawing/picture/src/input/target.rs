//! What a step of a story points at.

use crate::input::selector::Selector;
use faultline_kernel::NodeId;
use faultline_sim::ClientId;
use std::fmt;

/// A part of the picture.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Part {
    /// A node.
    Node(NodeId),
    /// The messages from one node to another; `None` is any node.
    Way([Option<NodeId>; 2]),
    /// All clients.
    Clients,
    /// One client.
    Client(ClientId),
    /// The figure, or what belongs to one node in it.
    Figure(Option<NodeId>),
    /// The line that states the premise.
    Premise,
}

/// A part of the picture, or a place within it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Target<'a> {
    /// The part.
    pub part: Part,
    /// The place.
    pub place: Option<Place<'a>>,
}

/// How a target names a place within its part.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Place<'a> {
    /// By the id and the arguments of its label: `PART#ID`.
    Label(&'a str),
    /// By its words: `PART:TEXT`.
    Text(&'a str),
}

impl fmt::Display for Target<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.place {
            None => self.part.fmt(f),
            Some(Place::Label(label)) => write!(f, "{}#{label}", self.part),
            Some(Place::Text(text)) => write!(f, "{}:{text}", self.part),
        }
    }
}

impl Part {
    /// The nodes that it names.
    pub fn nodes(self) -> impl Iterator<Item = NodeId> {
        let nodes = match self {
            Self::Node(node) => [Some(node), None],
            Self::Way(ends) => ends,
            Self::Clients | Self::Client(_) | Self::Premise => [None; 2],
            Self::Figure(node) => [node, None],
        };
        nodes.into_iter().flatten()
    }

    /// Whether it names the messages from one node to another.
    pub(crate) fn has_way(self, (from, to): (NodeId, NodeId)) -> bool {
        let Self::Way([sender, receiver]) = self else { return false };
        sender.is_none_or(|it| it == from) && receiver.is_none_or(|it| it == to)
    }
}

impl fmt::Display for Part {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let end = |node: Option<NodeId>| node.map_or_else(|| "*".into(), |node| node.to_string());
        match *self {
            Self::Node(node) => node.fmt(f),
            Self::Way([from, to]) => write!(f, "{}>{}", end(from), end(to)),
            Self::Clients => f.write_str("client"),
            Self::Premise => f.write_str("premise"),
            Self::Client(id) => id.fmt(f),
            Self::Figure(None) => f.write_str("figure"),
            Self::Figure(Some(node)) => write!(f, "figure.{node}"),
        }
    }
}

impl<'a> Target<'a> {
    /// Reads a target as a story writes it.
    #[must_use]
    pub fn parse(written: &'a str) -> Option<Self> {
        let (part, rest) = written.split_at(written.find([':', '#']).unwrap_or(written.len()));
        let place = match rest.strip_prefix('#') {
            Some(label) => Some(Selector::parse(label).map(|_| Place::Label(label))?),
            None => rest.strip_prefix(':').map(Place::Text),
        };
        let end = |id| if id == "*" { Some(None) } else { NodeId::parse(id).map(Some) };
        let part = match (part, part.split_once('>'), part.strip_prefix("figure.")) {
            ("client", ..) if place.is_none() => Part::Clients,
            ("premise", ..) => Part::Premise,
            ("figure", ..) => Part::Figure(None),
            (_, Some((from, to)), _) => Part::Way([end(from)?, end(to)?]),
            (.., Some(node)) => Part::Figure(Some(NodeId::parse(node)?)),
            _ if part.starts_with('c') && place.is_none() => Part::Client(ClientId::parse(part)?),
            _ => Part::Node(NodeId::parse(part)?),
        };
        Some(Self { part, place })
    }
}
