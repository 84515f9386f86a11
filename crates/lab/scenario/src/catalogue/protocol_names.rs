//! The names by which users know a protocol: its id, and its aliases in `catalogue.toml`.
//! Whatever we write or store has the id.

use super::protocol_catalogue::with_guests;
use crate::base::typography::{find_name, is_same_name};

/// A name of a protocol, or of one of its variants.
#[derive(Clone, Copy)]
pub(crate) struct ProtocolName {
    pub(crate) name: &'static str,
    pub(crate) id: &'static str,
    /// The story that shows the variant.
    pub(crate) story: Option<&'static str>,
    /// The knobs that the variant takes from that story, separated by spaces.
    pub(crate) knobs: &'static str,
}

/// All names but the ids.
pub(crate) fn aliases() -> impl Iterator<Item = ProtocolName> {
    include_str!(concat!(env!("OUT_DIR"), "/aliases.txt")).lines().filter_map(|line| {
        let mut words = line.splitn(4, ' ');
        let (name, id, story) = (words.next()?, words.next()?, words.next());
        Some(ProtocolName { name, id, story, knobs: words.next().unwrap_or_default() })
    })
}

/// The name that a user means. Capitals and hyphens make no difference.
pub(crate) fn find(written: &str) -> Option<ProtocolName> {
    let ids: Vec<&str> = with_guests().iter().map(|entry| entry.id).collect();
    match find_name(written, &ids) {
        Some(id) => Some(ProtocolName { name: id, id, story: None, knobs: "" }),
        None => aliases().find(|alias| is_same_name(alias.name, written)),
    }
}

/// The id of the protocol with this name. An unknown name stays as it is.
pub(crate) fn id_of(written: &str) -> &str {
    find(written).map_or(written, |name| name.id)
}
