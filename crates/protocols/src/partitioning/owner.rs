//! Which server keeps a key? That follows from the key and the list of servers, by one of three
//! rules.

use super::config::{Config, Rule};
use super::node_state::ServerList;
use crate::shared::ring_position::Position;
use alloc::collections::BTreeSet;
use faultline_kernel::{NodeId, ShortText};

impl Config {
    /// The server that keeps a key, which is one from 1 to [`Config::keys`].
    pub(super) fn owner(&self, list: &ServerList, key: u32) -> NodeId {
        let servers = &list.servers;
        let owner = match self.rule {
            // The remainder says which place in the list it is.
            Rule::Modulo => servers.get(key as usize % servers.len().max(1)).copied(),
            // The next server clockwise: a server that joins takes keys only from its successor.
            Rule::Ring => {
                let place = self.positions[key as usize - 1];
                let start = self.ring.partition_point(|(position, _)| *position < place);
                let (before, after) = self.ring.split_at(start);
                let clockwise = after.iter().chain(before);
                clockwise.filter_map(|(_, name)| self.server_named(list, *name)).next()
            }
            // The server that bids highest for it: others do not change their bids if one joins.
            Rule::Rendezvous => {
                let bid = |name: &u32| (bid(key, *name), *name);
                let names =
                    (0..self.servers).filter(|name| self.server_named(list, *name).is_some());
                names.max_by_key(bid).and_then(|name| self.server_named(list, name))
            }
        };
        owner.unwrap_or(NodeId(1))
    }

    /// The server with this number, if it is in the list. If places are used instead of names, the
    /// number is a place in the list.
    pub(super) fn server_named(&self, list: &ServerList, number: u32) -> Option<NodeId> {
        match self.sabotage.hash_places {
            true => list.servers.get(number as usize).copied(),
            false => Some(NodeId(number + 1)).filter(|server| list.contains(*server)),
        }
    }

    /// The keys of a server.
    pub(super) fn keys_of(&self, list: &ServerList, server: NodeId) -> BTreeSet<u32> {
        (1..=self.keys).filter(|key| self.owner(list, *key) == server).collect()
    }
}

/// The position of a key on the ring. In the stories keys are the numbers of images.
pub(super) fn position(key: u32) -> Position {
    Position::of_text(ShortText::format(format_args!("image {key}")).as_str())
}

/// What a server bids for a key: a number that looks random, but is always the same.
pub(super) fn bid(key: u32, server: u32) -> Position {
    Position::of_text(ShortText::format(format_args!("{key} at {server}")).as_str())
}
