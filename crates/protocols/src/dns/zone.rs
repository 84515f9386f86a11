//! Names, zones and addresses. The world of a run is small: the root, `org` and `example.org`.

use crate::shared::consensus::ballot::Decree;
use faultline_kernel::{ShortText, Value};
use serde::{Deserialize, Serialize};

/// A domain name of up to 15 letters, such as `www.example.org`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[serde(transparent)]
pub struct DomainName(Decree);

/// The last number of an address: 7 stands for 192.0.2.7. Addresses of this kind are reserved for
/// examples.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Address(pub u8);

/// A zone, from the top down.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Zone {
    /// The root, to which all names belong.
    Root,
    /// All names that end with `org`.
    Org,
    /// All names that end with `example.org`.
    Example,
}

impl Zone {
    /// All zones, from the top down.
    pub(super) const ALL: [Self; 3] = [Self::Root, Self::Org, Self::Example];

    /// What all names of the zone end with.
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Root => "",
            Self::Org => "org",
            Self::Example => "example.org",
        }
    }

    /// Whether a name belongs to the zone, or to a part of it that was handed over.
    pub(super) fn contains(self, name: DomainName) -> bool {
        let name = name.0.label();
        let before = name.as_str().strip_suffix(self.name());
        before
            .is_some_and(|before| self == Self::Root || before.is_empty() || before.ends_with('.'))
    }

    /// Its id in the message catalogue.
    pub(super) fn word(self) -> Value {
        Value::Word(match self {
            Self::Root => "root",
            Self::Org => "org",
            Self::Example => "example",
        })
    }
}

impl DomainName {
    /// The name that ends with `example.org`.
    pub(super) fn in_example(host: &str) -> Self {
        let name = ShortText::format(format_args!("{host}.example.org"));
        Self(Decree::new(name.as_str()).unwrap_or(Decree::sample(0)))
    }

    /// The name as the zone `example.org` lists it: `www` for `www.example.org`.
    pub(super) fn in_zone_file(self) -> ShortText {
        let name = self.0.label();
        name.as_str().strip_suffix(".example.org").map_or(name, ShortText::new)
    }

    /// The names that have an address at the beginning of a run.
    pub(super) fn at_first() -> impl Iterator<Item = Self> {
        let names = ["www.example.org", "ftp.example.org", "example.org"];
        names.into_iter().filter_map(|name| Decree::new(name).map(Self))
    }

    /// The address that it has at the beginning of a run, if it has one.
    pub(super) fn first_address(self) -> Option<Address> {
        match self.0.label().as_str() {
            "example.org" => Some(Address(1)),
            "www.example.org" => Some(Address(7)),
            "ftp.example.org" => Some(Address(8)),
            _ => None,
        }
    }
}

impl From<DomainName> for Value {
    fn from(name: DomainName) -> Self {
        name.0.into()
    }
}

impl From<Address> for Value {
    fn from(address: Address) -> Self {
        Self::Label(ShortText::format(format_args!("192.0.2.{}", address.0)))
    }
}
