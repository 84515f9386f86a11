//! Damage to the state of a node: see [`crate::Protocol::damage`].

use crate::{NodeId, ShortText, StoredIn};
use alloc::string::String;

/// A part of a node's state that can be damaged.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DamageKind {
    /// Its label in the message catalogue, like [`crate::Field::id`].
    pub field: &'static str,
    /// The type of its values.
    pub value: DamageValue,
    /// A node whose disk is damaged restarts, so that its memory agrees with its disk.
    pub stored_in: StoredIn,
    /// Whether a node keeps one for each other node.
    pub is_per_peer: bool,
}

/// The type of the values of a [`DamageKind`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DamageValue {
    /// See [`Damage::number`].
    Number,
    /// See [`Damage::text`].
    Text,
    /// See [`Damage::node`].
    Node,
    /// The node from which the state is copied.
    Source,
}

/// A new value for a part of a node's state.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Damage {
    /// [`DamageKind::field`].
    pub field: String,
    /// The other node, if the field is kept for each.
    pub about: Option<NodeId>,
    /// The value as a scenario writes it. It is empty for no text and for no node.
    pub value: String,
}

/// Why damage has no effect.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DamageRefusal {
    /// The node does not have this field at the moment.
    NoSuchField,
    /// The value must be a number from the first to the second.
    NotBetween(u64, u64),
    /// The text has more than [`ShortText::MAX`] bytes.
    TooLong,
    /// The value does not name a suitable node.
    NoSuchNode,
}

impl DamageKind {
    /// A field in memory.
    #[must_use]
    pub const fn memory(field: &'static str, value: DamageValue) -> Self {
        Self { field, value, stored_in: StoredIn::Memory, is_per_peer: false }
    }

    /// A field on disk.
    #[must_use]
    pub const fn disk(field: &'static str, value: DamageValue) -> Self {
        Self { stored_in: StoredIn::Disk, ..Self::memory(field, value) }
    }

    /// The same field, kept for each other node.
    #[must_use]
    pub const fn per_peer(self) -> Self {
        Self { is_per_peer: true, ..self }
    }
}

impl Damage {
    /// The highest number that damage can set, so that no counter overflows later.
    pub const NUMBER_MAX: u32 = 1_000_000;

    /// Damage that gives a field this value.
    #[must_use]
    pub fn new(field: &str, about: Option<NodeId>, value: &str) -> Self {
        Self { field: field.into(), about, value: value.into() }
    }

    /// The value as a number from `min` to `max`, and at most [`Self::NUMBER_MAX`].
    ///
    /// # Errors
    /// That it is none.
    pub fn number(&self, min: u64, max: u64) -> Result<u32, DamageRefusal> {
        let max = max.min(Self::NUMBER_MAX.into());
        let number = self.value.parse::<u32>().ok();
        let number = number.filter(|number| (min..=max).contains(&u64::from(*number)));
        number.ok_or(DamageRefusal::NotBetween(min, max))
    }

    /// The value as a text that fits into a [`ShortText`].
    ///
    /// # Errors
    /// That it is too long.
    pub fn text(&self) -> Result<&str, DamageRefusal> {
        if self.value.len() > ShortText::MAX {
            return Err(DamageRefusal::TooLong);
        }
        Ok(&self.value)
    }

    /// The value as one of so many nodes, or none.
    ///
    /// # Errors
    /// That there is no such node.
    pub fn node(&self, members: usize) -> Result<Option<NodeId>, DamageRefusal> {
        match NodeId::parse(&self.value).filter(|node| node.index() < members) {
            None if !self.value.is_empty() => Err(DamageRefusal::NoSuchNode),
            node => Ok(node),
        }
    }
}
