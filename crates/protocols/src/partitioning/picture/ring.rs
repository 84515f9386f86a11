//! The ring of consistent hashing: the arcs of the servers, the keys, and what a change has moved.

use super::{Cluster, KEYS_SHOWN_MAX, Key};
use crate::partitioning::config::ROUTER;
use crate::partitioning::node_state::ServerList;
use crate::shared::ring_position::{BITS, Position};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Cell, KeyRing, Phrase, RingArc, RingKey, RingPart, Tint, Trace,
};

impl Cluster<'_> {
    /// For each position that a server may have: the next server of this list from there on.
    fn owners(&self, list: &ServerList) -> Vec<Option<NodeId>> {
        let seated = self.config.ring.iter().map(|it| self.config.server_named(list, it.1));
        let mut owners: Vec<Option<NodeId>> = seated.collect();
        let mut next = owners.iter().find_map(|it| *it);
        for owner in owners.iter_mut().rev() {
            next = owner.or(next);
            *owner = next;
        }
        owners
    }

    /// With virtual nodes, only the arcs that the last change is about are drawn.
    fn arcs(&self, list: &ServerList) -> Vec<RingArc> {
        let (ring, mut arcs) = (&self.config.ring, Vec::<RingArc>::new());
        let (before, after) = (self.owners(&self.before), self.owners(&self.list));
        let mut start = ring.last().map_or(0, |it| u64::from(it.0.0));
        for (place, (owner, (position, _))) in self.owners(list).iter().zip(&**ring).enumerate() {
            let is_aside = self.shows_change() && before[place] == after[place];
            let tint = owner.filter(|_| !is_aside).map_or(Tint::Quiet, Tint::node);
            let last = u64::from(position.0);
            match arcs.last_mut() {
                _ if last == start && ring.len() > 1 => {}
                Some(arc) if arc.tint == tint => arc.last = last,
                _ => arcs.push(RingArc::new(start, last, tint)),
            }
            start = last;
        }
        arcs.retain(|arc| arc.tint != Tint::Quiet);
        arcs
    }

    fn shows_change(&self) -> bool {
        self.config.ring.len() > self.config.servers as usize
            && self.before.servers != self.list.servers
    }

    pub(super) fn ring(&self, summary: Phrase) -> KeyRing {
        let config = self.config;
        let mut ring = KeyRing::new(1 << BITS);
        // A server stands at the position that it has even without virtual nodes.
        let numbers = 0..u16::try_from(config.servers).unwrap_or(0);
        let mut firsts: Vec<_> = numbers.map(|it| u64::from(Position::of_number(it).0)).collect();
        firsts.sort_unstable();
        ring.seats = config.all_servers().zip(firsts).collect();
        // The old list holds until all keys have moved.
        let list = if self.is_changing() { &self.disks[ROUTER.index()].list } else { &self.list };
        let seat = |(position, number): &(Position, u32)| {
            Some((config.server_named(list, *number)?, u64::from(position.0)))
        };
        ring.seats.extend(config.ring.iter().filter_map(seat));
        ring.arcs = self.arcs(list);
        ring.keys = self.keys.iter().filter_map(|key| self.ring_key(key)).collect();
        let mut moves: BTreeMap<(NodeId, NodeId), u32> = BTreeMap::new();
        self.keys.iter().filter_map(Key::moved).for_each(|it| *moves.entry(it).or_default() += 1);
        ring.centre.push(summary);
        ring.legend.push((RingPart::Arc, Phrase::new("arc")));
        if config.keys <= KEYS_SHOWN_MAX {
            ring.legend.push((RingPart::Key, Phrase::new("a-key")));
        }
        ring.legend.push((RingPart::HollowKey, Phrase::new("a-moved-key")));
        if self.shows_change() {
            ring.centre.push(Phrase::new("changed-arcs"));
        } else if config.ring.len() > config.servers as usize {
            let each = config.ring.len() as u32 / config.servers;
            ring.centre.push(Phrase::new("virtual-nodes").with("count", each));
        } else if moves.is_empty() && !self.keys.iter().any(|key| self.is_misplaced(key)) {
            ring.centre.push(Phrase::new("clockwise"));
        }
        for ((from, to), count) in moves {
            let words = Phrase::new("keys").with("count", count);
            ring.chords.push(Trace::arrow(from, to, Tint::node(to)).saying(words));
        }
        ring
    }

    /// A key in the colour of its server, and hollow if it has moved there.
    fn ring_key(&self, key: &Key) -> Option<RingKey> {
        let mut open = self.router.iter().flat_map(|router| router.open.values());
        let is_few = self.config.keys <= KEYS_SHOWN_MAX;
        let text = match is_few && open.any(|request| request.key == key.number) {
            true => Phrase::new("key").with("key", key.number),
            false => Phrase::of(key.number),
        };
        let cell = match key.holder().filter(|_| !self.is_misplaced(key)) {
            Some(server) => Cell::new(text, Tint::node(server), key.moved().is_none()),
            None => Cell::new(text, Tint::Warning, !key.holders.is_empty()),
        };
        let position = self.config.positions[key.number as usize - 1].0.into();
        (is_few || !cell.filled || self.is_misplaced(key)).then(|| RingKey::new(position, cell))
    }
}
