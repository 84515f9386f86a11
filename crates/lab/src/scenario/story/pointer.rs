//! What a step of a story points at in the picture.

use crate::Error;
use crate::base::error::quoted;
use crate::scenario::staging::{check_exists, check_line};
use faultline_kernel::NodeId;
use faultline_sim::ClientId;
use serde::{Deserialize, Serialize};
use std::fmt;

/// How many things a step may point at.
const TARGETS_MAX: usize = 6;
/// How many characters its words have at most, and a text by which it finds a thing.
const WORDS_CHARS_MAX: usize = 48;
const TEXT_CHARS_MAX: usize = 80;

/// What a step points at: the key `point`.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Pointer {
    /// The things, such as `n1`, `n1:cache` or `n1>n2`.
    pub on: Vec<String>,
    /// A few words, which stand by the first of them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub words: Option<String>,
}

/// A part of the picture.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Part {
    Node(NodeId),
    /// The messages from one node to another; `None` is any node.
    Way([Option<NodeId>; 2]),
    Clients,
    Client(ClientId),
    /// The figure, or what belongs to one node in it.
    Figure(Option<NodeId>),
    Premise,
}

/// A part, and the text of the place within it.
pub(crate) type Target<'a> = (Part, Option<&'a str>);

impl Part {
    /// The nodes that it names.
    pub(crate) fn nodes(self) -> impl Iterator<Item = NodeId> {
        let nodes = match self {
            Self::Node(node) => [Some(node), None],
            Self::Way(ends) => ends,
            Self::Clients | Self::Client(_) | Self::Premise => [None; 2],
            Self::Figure(node) => [node, None],
        };
        nodes.into_iter().flatten()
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

fn parse(written: &str) -> Option<Target<'_>> {
    let (part, text) = written.split_once(':').map_or((written, None), |it| (it.0, Some(it.1)));
    let end = |id| if id == "*" { Some(None) } else { NodeId::parse(id).map(Some) };
    let part = match (part, part.split_once('>'), part.strip_prefix("figure.")) {
        ("client", ..) if text.is_none() => Part::Clients,
        ("premise", ..) => Part::Premise,
        ("figure", ..) => Part::Figure(None),
        (_, Some((from, to)), _) => Part::Way([end(from)?, end(to)?]),
        (.., Some(node)) => Part::Figure(Some(NodeId::parse(node)?)),
        _ if part.starts_with('c') && text.is_none() => Part::Client(ClientId::parse(part)?),
        _ => Part::Node(NodeId::parse(part)?),
    };
    Some((part, text))
}

impl Pointer {
    pub(crate) fn targets(&self) -> impl Iterator<Item = Target<'_>> {
        self.on.iter().filter_map(|written| parse(written))
    }

    /// The same without what a run with so many nodes does not have. The words go with the first
    /// thing.
    pub(crate) fn among(mut self, members: usize) -> Option<Self> {
        let exists = |written: &String| check_target(written, members).is_ok();
        self.words = self.words.filter(|_| self.on.first().is_some_and(exists));
        self.on.retain(exists);
        (!self.on.is_empty()).then_some(self)
    }

    pub(crate) fn check(&self, members: usize) -> Result<(), Error> {
        if !(1..=TARGETS_MAX).contains(&self.on.len()) {
            let message = format!("a step points at one to {TARGETS_MAX} things");
            return Err(Error::new(message).within("on"));
        }
        for (place, written) in self.on.iter().enumerate() {
            check_target(written, members).map_err(|error| error.within(place).within("on"))?;
        }
        let words = self.words.as_ref().map(|words| check_line(words, WORDS_CHARS_MAX));
        words.unwrap_or(Ok(())).map_err(|error| error.within("words"))
    }
}

fn check_target(written: &str, members: usize) -> Result<(), Error> {
    let (part, text) = parse(written).ok_or_else(|| {
        Error::new(format!(
            "“{}” is none of n1, n1:TEXT, n1>n2, n1>*, *>n2, n1>n2:TEXT, client, c1, figure, \
             figure:TEXT, figure.n1, figure.n1:TEXT, premise, premise:TEXT",
            quoted(written)
        ))
    })?;
    part.nodes().try_for_each(|node| check_exists(node, members))?;
    text.map_or(Ok(()), |text| check_line(text, TEXT_CHARS_MAX))
}
