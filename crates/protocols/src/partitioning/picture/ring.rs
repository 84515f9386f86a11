//! The ring of consistent hashing: the arcs of the servers, the keys, and what a change has moved.

use super::{Cluster, KEYS_SHOWN_MAX, Key, ROWS_MAX, letter, tint};
use crate::partitioning::config::ROUTER;
use crate::partitioning::node_state::ServerList;
use crate::shared::ring_position::{BITS, Position};
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Bars, Card, Cell, KeyRing, Phrase, RingArc, RingKey, Tint};

/// So many servers can have a bar each.
const BARS_MAX: u32 = 12;
/// How many arcs in a row are listed among virtual nodes.
const STRETCH: usize = 5;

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

    fn has_virtual_nodes(&self) -> bool {
        self.config.ring.len() > self.config.servers as usize
    }

    fn load(&self, server: NodeId) -> u64 {
        self.disks[server.index()].keys.len() as u64
    }

    /// The server that is added or removed, or else the one with the most keys.
    fn subject(&self) -> Option<NodeId> {
        let has_changed = |it: &NodeId| self.list.contains(*it) != self.before.contains(*it);
        let fullest = || self.config.all_servers().max_by_key(|it| self.load(*it));
        self.config.all_servers().find(has_changed).or_else(fullest)
    }

    /// Many servers would repeat their colours. So only one stands out: the subject among virtual
    /// nodes, and else one that has twice its share.
    fn colour(&self, server: NodeId) -> Tint {
        match self.has_virtual_nodes() {
            true if self.subject() == Some(server) => Tint::Hue(2),
            _ if !self.list.contains(server) && self.load(server) == 0 => Tint::Quiet,
            true => Tint::Hue(1),
            false if self.config.servers <= ROWS_MAX => tint(server),
            false if self.load(server) > 2 * self.share() => Tint::Warning,
            false => Tint::Hue(if server.0.is_multiple_of(2) { 1 } else { 4 }),
        }
    }

    fn share(&self) -> u64 {
        let list = if self.is_changing() { &self.before } else { &self.list };
        u64::from(self.config.keys) / list.servers.len().max(1) as u64
    }

    /// The arcs of the owners. Those of virtual nodes are too short, so they are one band.
    fn arcs(&self, list: &ServerList) -> Vec<RingArc> {
        let (ring, mut arcs) = (&self.config.ring, Vec::<RingArc>::new());
        if self.has_virtual_nodes() {
            return Vec::from([RingArc::new(0, 0, Tint::Hue(1))]);
        }
        let colours: Vec<Tint> = self.config.all_servers().map(|it| self.colour(it)).collect();
        let mut start = ring.last().map_or(0, |it| u64::from(it.0.0));
        for (owner, (position, _)) in self.owners(list).iter().zip(&**ring) {
            let tint = owner.map_or(Tint::Quiet, |it| colours[it.index() - 1]);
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

    /// The owners of some arcs in a row. Those that the subject has or had are many, and filled.
    fn stretch(&self, list: &ServerList) -> Vec<Cell> {
        let (before, owners, subject) =
            (self.owners(&self.before), self.owners(list), self.subject());
        let seated = self.config.ring.iter().map(|it| self.config.server_named(&self.before, it.1));
        let arcs =
            seated.zip(before.iter().zip(&owners)).filter(|it| it.0.is_some() || it.1.0 != it.1.1);
        let arcs: Vec<(bool, [Option<NodeId>; 2])> =
            arcs.map(|(_, (old, new))| ([*old, *new].contains(&subject), [*old, *new])).collect();
        let best = arcs.windows(STRETCH).max_by_key(|it| {
            let ends = it.windows(2).filter(|pair| pair[0].0 && !pair[1].0).count();
            (ends, it.iter().filter(|arc| !arc.0).count())
        });
        let cell = |&(is_its, [old, new]): &(bool, [Option<NodeId>; 2])| {
            let words = match old == new {
                true => Phrase::of(new.map(letter)),
                false => {
                    Phrase::new("passed").with("from", old.map(letter)).with("to", new.map(letter))
                }
            };
            Cell::new(words, Tint::Hue(if new == subject { 2 } else { 1 }), is_its)
        };
        best.unwrap_or(&arcs).iter().map(cell).collect()
    }

    /// The keys of each server, and how many of them have come with the last change.
    fn loads(&self) -> Bars {
        let bar = |server: NodeId| {
            let gains = self.keys.iter().filter_map(Key::moved).filter(|it| it.1 == server).count();
            let name =
                Phrase::new("gains").with("letter", letter(server)).with("count", gains as u64);
            (name, self.load(server), self.colour(server))
        };
        let mut bars =
            Bars::new(Phrase::new("loads"), self.config.all_servers().map(bar).collect());
        bars.axis_min = if self.has_virtual_nodes() { 0 } else { u64::from(self.config.keys) / 2 };
        bars.level =
            (self.config.keys > KEYS_SHOWN_MAX).then(|| (self.share(), Phrase::new("equal-share")));
        bars
    }

    /// The cards get the colours that their servers have on the ring.
    pub(super) fn ring(&self, summary: Phrase, cards: &mut [Card]) -> KeyRing {
        let (config, subject) = (self.config, self.subject());
        let (mut ring, is_few) = (KeyRing::new(1 << BITS), config.keys <= KEYS_SHOWN_MAX);
        // A server stands at the position that it has even without virtual nodes.
        let numbers = 0..u16::try_from(config.servers).unwrap_or(0);
        let mut firsts: Vec<_> = numbers.map(|it| u64::from(Position::of_number(it).0)).collect();
        firsts.sort_unstable();
        ring.seats = config.all_servers().zip(firsts).collect();
        ring.has_nodes_within = self.has_virtual_nodes() && config.servers <= BARS_MAX;
        // The old list holds until all keys have moved.
        let list = if self.is_changing() { &self.disks[ROUTER.index()].list } else { &self.list };
        ring.arcs = self.arcs(list);
        ring.centre.push(summary);
        if is_few {
            ring.keys = self.keys.iter().map(|key| self.ring_key(key)).collect();
        }
        ring.bars = (config.servers <= BARS_MAX).then(|| self.loads());
        if self.has_virtual_nodes() {
            ring.lists.push((Phrase::new("stretch"), self.stretch(list)));
            let marked =
                if subject.is_some_and(|it| list.contains(it)) { list } else { &self.before };
            let own = config.ring.iter().filter(|it| config.server_named(marked, it.1) == subject);
            ring.seats.extend(own.filter_map(|it| Some((subject?, u64::from(it.0.0)))));
            let each = config.ring.len() as u32 / config.servers;
            ring.centre.push(
                Phrase::new(if subject.is_some_and(|it| list.contains(it)) {
                    "virtual-nodes"
                } else {
                    "former-arcs"
                })
                .with("count", each)
                .with("server", subject),
            );
        } else if is_few {
            let seats = ring.seats.iter().map(|it| it.1);
            ring.landmarks = seats.chain(ring.keys.iter().map(|it| it.position)).collect();
            ring.sweeps.extend(self.sweep(&ring));
        }
        ring.chords = self.moves();
        for server in config.all_servers() {
            let card = &mut cards[server.index()];
            card.tint = Some(self.colour(server));
            if self.is_changing() && !self.list.contains(server) && self.before.contains(server) {
                card.status = Some(Phrase::new("leaves"));
            }
            card.status.take_if(|_| ring.bars.is_some() && self.list.contains(server));
        }
        // Many arrows fan out from one place, so their numbers stand where they end.
        for chord in ring.chords.iter_mut().filter(|_| self.has_virtual_nodes()) {
            let come = self.keys.iter().filter_map(Key::moved).filter(|it| it.1 == chord.to);
            let words = Phrase::new("more").with("count", come.count() as u64);
            (chord.words, cards[chord.to.index()].status) = (None, Some(words));
        }
        cards[ROUTER.index()].status = None;
        ring
    }

    /// The way from the key that was asked for last to its server.
    fn sweep(&self, ring: &KeyRing) -> Option<RingArc> {
        let open = self.router?.open.values().next_back()?;
        let seat = ring.seats.iter().find(|it| Some(it.0) == open.server)?;
        let key = ring.keys.get(open.key.checked_sub(1)? as usize)?;
        Some(RingArc::new(key.position, seat.1, Tint::Plain))
    }

    /// A key in the colour of its server, and filled if it is asked for or has moved there.
    fn ring_key(&self, key: &Key) -> RingKey {
        let mut open = self.router.iter().flat_map(|router| router.open.values());
        let is_wanted = open.any(|request| request.key == key.number);
        let text = if is_wanted {
            Phrase::new("key").with("key", key.number)
        } else {
            Phrase::of(key.number)
        };
        let cell = match key.holder().filter(|_| !self.is_misplaced(key)) {
            Some(server) => {
                Cell::new(text, self.colour(server), is_wanted || key.moved().is_some())
            }
            None => Cell::new(text, Tint::Warning, !key.holders.is_empty()),
        };
        RingKey::new(self.config.positions[key.number as usize - 1].0.into(), cell)
    }
}
