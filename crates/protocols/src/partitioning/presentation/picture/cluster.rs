//! Where each key is, and where it was before the last change of the list.

use super::Moment;
use crate::partitioning::config::{Config, ROUTER, Rule};
use crate::partitioning::node_state::{Disk, Node, OpenRequest, Router, ServerList};
use crate::partitioning::protocol_info::note;
use crate::shared::presentation::board::struck;
use crate::shared::presentation::service_cards::counted;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Branch, Cell, Phrase, Tint, Trail};

/// How many bids are computed for a picture at most.
const BIDS_MAX: u32 = 2_000;

pub(super) struct Cluster<'a> {
    pub(super) moment: &'a Moment<'a>,
    pub(super) config: &'a Config,
    pub(super) router: Option<&'a Router>,
    /// What each node has on disk, or is writing there.
    pub(super) disks: Vec<&'a Disk>,
    /// The newest list, and the one before the last change.
    pub(super) list: ServerList,
    pub(super) before: ServerList,
    /// The server that this change adds or removes.
    pub(super) changed: Option<NodeId>,
    pub(super) keys: Vec<Key>,
}

pub(super) struct Key {
    pub(super) number: u32,
    /// The servers that have it.
    pub(super) holders: Vec<NodeId>,
    /// Its owner before the last change.
    pub(super) before: Option<NodeId>,
}

/// The way of a key from one server to another.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Move {
    pub(super) from: NodeId,
    pub(super) to: NodeId,
}

impl Key {
    /// Its server; of two, the one that it has come to.
    pub(super) fn holder(&self) -> Option<NodeId> {
        self.holders.iter().copied().max_by_key(|server| Some(*server) != self.before)
    }

    pub(super) fn moved(&self) -> Option<Move> {
        Some(Move { from: self.before?, to: self.holder()? }).filter(|way| way.from != way.to)
    }
}

impl<'a> Cluster<'a> {
    pub(super) fn of(moment: &'a Moment<'a>) -> Self {
        let (config, mut router, mut disks) = (moment.config, None, Vec::new());
        for (_, node, disk) in moment.nodes() {
            disks.push(match node {
                Some(Node::Router(memory)) => &router.insert(memory).durable,
                Some(Node::Server(server)) => &server.durable,
                None => disk,
            });
        }
        let lists = disks.iter().map(|disk| &disk.list).chain(&disks[ROUTER.index()].next);
        let list = lists.max_by_key(|list| list.version).filter(|list| list.version > 0);
        let list = list.cloned().unwrap_or_else(|| ServerList::first(config));
        let changed = moment.notes(&[note::ADDS, note::REMOVES]).pop().and_then(|change| {
            change.node_id("server").filter(|it| list.contains(*it) == (change.kind == note::ADDS))
        });
        let before = changed.map_or_else(|| list.clone(), |server| list.with_change(server));
        let is_cheap = config.rule != Rule::Rendezvous || config.keys * config.servers <= BIDS_MAX;
        let key = |number| {
            let before = is_cheap.then(|| config.owner(&before, number));
            Key { number, holders: Vec::new(), before }
        };
        let mut keys: Vec<Key> = (1..=config.keys).map(key).collect();
        for server in config.all_servers() {
            for key in &disks[server.index()].keys {
                keys[*key as usize - 1].holders.push(server);
            }
        }
        Self { moment, config, router, disks, list, before, changed, keys }
    }

    pub(super) fn is_changing(&self) -> bool {
        self.disks[ROUTER.index()].next.is_some()
    }

    pub(super) fn keys_of(&self, server: NodeId) -> &BTreeSet<u32> {
        &self.disks[server.index()].keys
    }

    /// The latest request that the router has not answered.
    pub(super) fn open_request(&self) -> Option<&OpenRequest> {
        self.router?.open.values().next_back()
    }

    /// Whether a key is on no server, or still on two after a change.
    pub(super) fn is_misplaced(&self, key: &Key) -> bool {
        key.holders.is_empty() || key.holders.len() > 1 && !self.is_changing()
    }

    /// Whether both servers were in the list before and after.
    pub(super) fn is_needless(&self, way: Move) -> bool {
        self.list.contains(way.from) && self.before.contains(way.to)
    }

    /// A move for each key that has come to this server.
    pub(super) fn gains(&self, server: NodeId) -> impl Iterator<Item = Move> {
        self.keys.iter().filter_map(Key::moved).filter(move |way| way.to == server)
    }

    /// Stored steps point at the label `router`, so only a name from the scenario replaces it.
    pub(super) fn router_name(&self) -> Phrase {
        if self.moment.past.is_named(ROUTER) { Phrase::of(ROUTER) } else { Phrase::new("router") }
    }

    /// The box of a node that has crashed is dashed, and says so.
    pub(super) fn mark_if_down(&self, node: NodeId, branch: &mut Branch) {
        if self.moment.memory(node).is_none() {
            branch.cell = struck(Cell::new(Phrase::of(node), Tint::Warning, false));
            branch.lines = Vec::from([Phrase::new("is-down")]);
        }
    }

    /// The change that is under way, or else what has become of the keys.
    pub(super) fn headline(&self) -> Phrase {
        let Some(server) = self.changed.filter(|_| self.is_changing()) else {
            return self.summary();
        };
        let id = if self.list.contains(server) { "is-added" } else { "is-removed" };
        Phrase::new(id).with("server", server)
    }

    pub(super) fn summary(&self) -> Phrase {
        let lost = self.keys.iter().filter(|key| key.holders.is_empty()).count();
        let doubled = self.keys.iter().filter(|key| self.is_misplaced(key)).count();
        let phrase = match (lost, doubled, self.keys.iter().filter_map(Key::moved).count()) {
            (1.., ..) => counted("lost", lost),
            (_, 1.., _) => counted("doubled", doubled),
            (.., moved @ 1..) => counted("moved", moved),
            _ => counted("shared", self.disks[ROUTER.index()].list.servers.len()),
        };
        phrase.with("keys", self.config.keys)
    }

    /// An arrow for the keys that have gone from one server to another.
    pub(super) fn arrows(&self) -> Vec<Trail> {
        let mut counts: BTreeMap<Move, usize> = BTreeMap::new();
        for way in self.keys.iter().filter_map(Key::moved) {
            *counts.entry(way).or_default() += 1;
        }
        let arrow = |(way, count): (Move, usize)| {
            let tint = if self.is_needless(way) { Tint::Warning } else { Tint::Plain };
            Trail::arrow(way.from, way.to, tint).saying(counted("key-count", count))
        };
        counts.into_iter().map(arrow).collect()
    }
}
