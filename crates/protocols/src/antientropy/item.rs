//! Keys, timestamps, and the versions of what is stored.

use crate::shared::consensus::ballot::Decree;
use alloc::collections::BTreeMap;
use core::fmt;
use faultline_kernel::{Digest, NodeId, ShortText, Span, Time, Value};
use serde::{Deserialize, Serialize, Serializer};

/// The limit on keys.
pub(super) const KEYS_MAX: u16 = 1_024;

/// A key. The first 26 are named a to z, the others k26, k27, …
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Deserialize)]
#[serde(try_from = "Decree")]
pub struct Key(pub u16);

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match u8::try_from(self.0) {
            Ok(letter) if letter < 26 => write!(f, "{}", char::from(b'a' + letter)),
            _ => write!(f, "k{}", self.0),
        }
    }
}

impl Key {
    /// Its name.
    #[must_use]
    pub fn label(self) -> ShortText {
        ShortText::format(format_args!("{self}"))
    }
}

impl From<Key> for Value {
    fn from(key: Key) -> Self {
        Self::Label(key.label())
    }
}

impl Serialize for Key {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl TryFrom<Decree> for Key {
    type Error = &'static str;

    fn try_from(name: Decree) -> Result<Self, Self::Error> {
        let label = name.label();
        let key = match label.as_str().as_bytes() {
            [letter @ b'a'..=b'z'] => Some(Self(u16::from(letter - b'a'))),
            _ => {
                label.as_str().strip_prefix('k').and_then(|digits| Some(Self(digits.parse().ok()?)))
            }
        };
        let is_valid = |key: &Self| key.0 < KEYS_MAX && key.label() == label;
        key.filter(is_valid).ok_or("a key is a letter, a to z, or k26, k27, … up to k1023")
    }
}

/// When and where a version was written: "a globally unique timestamp" (§1.1).
///
/// Timestamps are ordered by time first and then by site. No two are equal, so all sites agree
/// which one is later. If the clocks differ, the later timestamp may belong to the version written
/// first.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
#[serde(deny_unknown_fields)]
pub struct Timestamp {
    /// The time, by the clock of the site that wrote the version.
    #[serde(rename = "at_us")]
    pub time: Time,
    /// That site.
    pub by: NodeId,
    /// The activation timestamp of a death certificate that was dormant; otherwise zero (§2.2).
    #[serde(rename = "awake_us", default, skip_serializing_if = "is_zero")]
    pub activated_at: Time,
}

fn is_zero(time: &Time) -> bool {
    *time == Time::ZERO
}

impl Timestamp {
    /// Earlier than every other: the timestamp of a key that has no version.
    pub const NONE: Self = Self { time: Time::ZERO, by: NodeId(0), activated_at: Time::ZERO };

    /// Whether its version is earlier; activation timestamps do not count.
    pub(super) fn is_before(self, other: Self) -> bool {
        (self.time, self.by) < (other.time, other.by)
    }
}

/// A version of a key.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Item {
    /// When and where it was written.
    #[serde(rename = "stamp")]
    pub timestamp: Timestamp,
    /// The value; none in a death certificate.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub value: Option<Decree>,
}

/// The database of a site.
pub type Store = BTreeMap<Key, Item>;

impl Item {
    /// Whether it is a death certificate.
    #[must_use]
    pub fn is_certificate(&self) -> bool {
        self.value.is_none()
    }

    /// How long a death certificate has been active, by a clock that shows `now`.
    pub(super) fn age(&self, now: Time) -> Span {
        now.since(self.timestamp.time.max(self.timestamp.activated_at))
    }

    /// Adds it to a digest. The timestamp identifies the version, so the value is left out.
    pub(super) fn digest(&self, key: Key, digest: &mut Digest) {
        let Timestamp { time, by, activated_at } = self.timestamp;
        let words = [u64::from(key.0), time.0, u64::from(by.0), activated_at.0];
        words.into_iter().for_each(|word| digest.word(word));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_is_parsed_from_its_name() {
        let read = |name: &str| Key::try_from(Decree::new(name).expect("short")).ok();
        for key in [0, 25, 26, 1_023].map(Key) {
            assert_eq!(read(key.label().as_str()), Some(key));
        }
        assert_eq!([Key(2).label(), Key(26).label()], [ShortText::new("c"), ShortText::new("k26")]);
        for bad in ["A", "k25", "k026", "k1024", "kk", "ab"] {
            assert_eq!(read(bad), None, "{bad}");
        }
    }
}
