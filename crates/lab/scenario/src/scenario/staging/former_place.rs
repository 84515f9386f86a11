//! The place that a node had before it was moved.

use serde::de::{Error as _, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;

/// A place, or none, which files write as an empty list because TOML has no null.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FormerPlace(pub(crate) Option<[u16; 2]>);

impl Serialize for FormerPlace {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.0.as_slice().as_flattened().serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for FormerPlace {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_seq(PlaceVisitor)
    }
}

struct PlaceVisitor;

impl<'de> Visitor<'de> for PlaceVisitor {
    type Value = FormerPlace;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("an array of length 2")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut parts: A) -> Result<FormerPlace, A::Error> {
        let Some(x) = parts.next_element()? else { return Ok(FormerPlace(None)) };
        let y = parts.next_element()?.ok_or_else(|| A::Error::invalid_length(1, &self))?;
        Ok(FormerPlace(Some([x, y])))
    }
}
