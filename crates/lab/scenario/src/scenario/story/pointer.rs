//! What a step of a story points at in the picture.

use crate::Error;
use crate::base::error::quoted;
use crate::scenario::staging::{check_exists, check_line};
use faultline_picture::{Place, Target};
use serde::{Deserialize, Serialize};

/// How many things a step may point at.
pub(crate) const TARGETS_MAX: usize = 6;
/// How many callouts a step may have.
const CALLOUTS_MAX: usize = 3;
/// How many characters its words have at most, and a text by which it finds a thing.
pub const WORDS_CHARS_MAX: usize = 48;
const TEXT_CHARS_MAX: usize = 80;
/// How many characters a label has at most, with its arguments.
const LABEL_CHARS_MAX: usize = 160;

/// What a step points at: the key `point`.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Pointer {
    /// The things, such as `n1`, `n1#cache` or `n1>n2`.
    pub on: Vec<String>,
    /// A few words, which stand by the first of them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub words: Option<String>,
    /// Further things that have words of their own.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub also: Vec<Pointer>,
}

impl Pointer {
    /// Points at these nodes, unless there are none or too many.
    #[must_use]
    pub(crate) fn at_nodes(nodes: &[faultline_kernel::NodeId]) -> Option<Self> {
        let on = nodes.iter().map(ToString::to_string).collect();
        (1..=TARGETS_MAX).contains(&nodes.len()).then_some(Self {
            on,
            words: None,
            also: Vec::new(),
        })
    }

    /// This one, and then the further ones.
    pub fn parts(&self) -> impl Iterator<Item = &Self> {
        std::iter::once(self).chain(&self.also)
    }

    /// What it points at.
    pub fn targets(&self) -> impl Iterator<Item = Target<'_>> {
        self.parts().flat_map(|part| &part.on).filter_map(|written| Target::parse(written))
    }

    /// The same without what a run with so many nodes does not have. The words go with the first
    /// thing.
    pub(crate) fn among(mut self, members: usize) -> Option<Self> {
        let exists = |written: &String| check_target(written, members).is_ok();
        self.words = self.words.filter(|_| self.on.first().is_some_and(exists));
        self.on.retain(exists);
        self.also.retain(|other| other.on.iter().all(exists));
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
        for (place, other) in self.also.iter().enumerate() {
            let has_words = self.words.is_some() && other.words.is_some();
            let checked = match has_words && other.also.is_empty() && place + 1 < CALLOUTS_MAX {
                true => other.check(members),
                false => Err(Error::new("a callout can have two more beside it, each with words")),
            };
            checked.map_err(|error| error.within(place).within("also"))?;
        }
        let words = self.words.as_ref().map(|words| check_line(words, WORDS_CHARS_MAX));
        words.unwrap_or(Ok(())).map_err(|error| error.within("words"))
    }
}

pub(crate) fn check_target(written: &str, members: usize) -> Result<(), Error> {
    let Target { part, place } = Target::parse(written).ok_or_else(|| {
        Error::new(format!(
            "“{}” is none of n1, n1:TEXT, n1>n2, n1>*, *>n2, n1>n2:TEXT, client, c1, figure, \
             figure:TEXT, figure.n1, figure.n1:TEXT, premise, premise:TEXT; instead of :TEXT you \
             can write #ID or #ID(NAME=VALUE,NAME=VALUE)",
            quoted(written)
        ))
    })?;
    part.nodes().try_for_each(|node| check_exists(node, members))?;
    match place {
        None => Ok(()),
        Some(Place::Text(text)) => check_line(text, TEXT_CHARS_MAX),
        Some(Place::Label(label)) => check_line(label, LABEL_CHARS_MAX),
    }
}
