//! The first addition of a server along the time: who has the keys that move to it, and when.

use super::{Cluster, KEYS_SHOWN_MAX, letter, tint};
use crate::partitioning::Partitioning;
use crate::partitioning::config::ROUTER;
use crate::partitioning::node_state::ServerList;
use crate::partitioning::protocol_info::{INFO, note};
use crate::shared::declare::lane_bars::{latest, switch};
use crate::shared::declare::service_lanes::{arrivals, band, timeline};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Illustrated, LaneArrow, LaneEvent, Lanes, Phrase, Row, Tint,
};
use faultline_kernel::{NodeId, Span, Time};

/// So many keys are listed in a bar.
const LISTED_MAX: usize = 6;

/// The server that is added, and each key that moves to it with the server that gives it.
pub(super) struct Handover<'a> {
    pub(super) moment: &'a Illustrated<'a, Partitioning>,
    pub(super) cluster: &'a Cluster<'a>,
    pub(super) newcomer: Option<NodeId>,
    pub(super) moving: Vec<(u32, NodeId)>,
    /// When the router began the change.
    begin: Option<Time>,
}

impl<'a> Handover<'a> {
    pub(super) fn of(moment: &'a Illustrated<'a, Partitioning>, cluster: &'a Cluster<'a>) -> Self {
        let (config, first) = (moment.config, ServerList::first(moment.config));
        let additions = moment.past.notes(&[note::ADDS]);
        let unused = || config.all_servers().filter(|it| !first.contains(*it));
        let added = additions.iter().find_map(|(time, _, told)| {
            Some((*time, unused().find(|new| told.args[0] == (*new).into())?))
        });
        let newcomer = added.map(|it| it.1).or_else(|| unused().next());
        let moving = newcomer.map(|newcomer| {
            let (next, keys) = (first.with_change(newcomer), 1..=config.keys.min(KEYS_SHOWN_MAX));
            let moving = keys.filter(|it| config.owner(&next, *it) == newcomer);
            moving.map(|key| (key, config.owner(&first, key))).collect()
        });
        Self {
            moment,
            cluster,
            newcomer,
            moving: moving.unwrap_or_default(),
            begin: added.map(|it| it.0),
        }
    }

    pub(super) fn keys(&self, server: NodeId) -> impl Iterator<Item = u32> {
        let own =
            self.moving.iter().filter(move |it| self.newcomer == Some(server) || it.1 == server);
        own.map(|it| it.0)
    }

    pub(super) fn about(&self, id: &'static str, server: NodeId) -> Phrase {
        Phrase::new(id)
            .with_phrase("keys", Phrase::list(self.keys(server).take(LISTED_MAX).map(Phrase::of)))
    }

    pub(super) fn has(&self, server: NodeId, key: u32) -> bool {
        self.cluster.disks[server.index()].keys.contains(&key)
    }

    pub(super) fn arrival(&self, node: NodeId, id: &str) -> Option<Time> {
        let is_it = |kind: u8| INFO.messages[usize::from(kind)].id == id;
        self.moment.past.arrivals(node).iter().find(|it| is_it(it.kind)).map(|it| it.time)
    }

    /// The cards of the servers have only the keys that move.
    pub(super) fn trim(&self, server: NodeId, card: &mut Card) {
        let own = self.keys(server).filter(|key| self.has(server, *key));
        let is_stale = self.newcomer != Some(server) && self.arrival(server, "stored").is_some();
        let colour = if is_stale { Tint::Warning } else { tint(server) };
        let cells = own.map(|key| Cell::new(Phrase::of(key), colour, true)).collect();
        card.rows = [Row::disk("moving", Content::Cells(cells, 0))].into();
        card.status = Some(match self.moment.config.sabotage.send_once {
            true => self.list_of(server),
            false if self.newcomer == Some(server) => Phrase::new("new-owner"),
            false => Phrase::new("old-owner"),
        });
    }

    /// Whether the list that a node has includes the new server.
    pub(super) fn list_of(&self, node: NodeId) -> Phrase {
        let disk = self.cluster.disks[node.index()];
        let list = disk.next.as_ref().unwrap_or(&disk.list);
        let has_it = self.newcomer.is_some_and(|it| list.contains(it));
        let id = if has_it { "list-with" } else { "list-without" };
        Phrase::new(id).with("letter", self.newcomer.map(letter))
    }

    /// The router has a lane next to the server with which it has most to do, or none.
    pub(super) fn lanes(&self) -> Lanes {
        let (config, past) = (self.moment.config, self.moment.past);
        let givers = config.all_servers().filter(|it| self.moving.iter().any(|key| key.1 == *it));
        let givers: Vec<NodeId> = givers.collect();
        let mut lanes = timeline(
            givers.iter().copied().chain(self.newcomer).collect(),
            &["keys", "stored", "read", "reply"],
        );
        if config.sabotage.send_once {
            // Between the two, so that the list that arrives and the lost one part ways.
            lanes.nodes = self.newcomer.into_iter().chain([ROUTER]).chain(givers.clone()).collect();
        } else if !config.sabotage.keep_copies || self.newcomer.is_none() {
            lanes.nodes.push(ROUTER);
        }
        let (Some(newcomer), begin) = (self.newcomer, self.begin.unwrap_or(Time::ZERO)) else {
            return lanes;
        };
        let arrived = self.arrival(newcomer, "keys");
        let is_once = config.sabotage.send_once;
        let quiet = |words| Some(Cell::new(words, Tint::Quiet, false));
        let lacks = Phrase::new(if is_once { "is-untold" } else { "lacks-keys" });
        switch(&mut lanes.bars, newcomer, begin, quiet(lacks));
        let told = self.arrival(newcomer, "change").filter(|_| is_once);
        if let Some(time) = told.filter(|it| arrived.is_none_or(|keys| *it < keys)) {
            switch(&mut lanes.bars, newcomer, time, quiet(self.about("awaits-keys", newcomer)));
        }
        if let Some(time) = arrived {
            let has = Cell::new(self.about("has-keys", newcomer), tint(newcomer), true);
            switch(&mut lanes.bars, newcomer, time, Some(has));
        }
        for &giver in &givers {
            self.add_giver(giver, begin, arrived, &mut lanes);
        }
        self.add_router(&givers, &mut lanes);
        for (time, server, _) in latest(past.notes(&[note::GIVES])) {
            let words = Some(self.about("sends-keys", server));
            lanes
                .arrows
                .push(LaneArrow::sent(server, time, words, tint(server)).with_peer(newcomer));
        }
        lanes.events.sort_by_key(|it| it.time);
        lanes
    }

    /// A server has its keys until it deletes them. Once they are confirmed, they are old copies.
    fn add_giver(&self, giver: NodeId, begin: Time, arrived: Option<Time>, lanes: &mut Lanes) {
        let has = Cell::new(self.about("has-keys", giver), tint(giver), true);
        switch(&mut lanes.bars, giver, begin, Some(has));
        let deletions = self.moment.past.notes(&[note::DELETES_EARLY]);
        let early = deletions.iter().find(|it| it.1 == giver).map(|it| it.0);
        let Some(end) = early.or_else(|| self.arrival(giver, "stored")) else { return };
        let keeps = early.is_none() && self.moment.config.sabotage.keep_copies;
        let stale = keeps.then(|| Cell::new(self.about("stale-keys", giver), Tint::Warning, true));
        switch(&mut lanes.bars, giver, end, stale);
        if keeps {
            let omits = LaneEvent::new(giver, end, Some(Phrase::new("omits")), Tint::Warning);
            lanes.events.push(omits);
            lanes.bands.push(band(
                end,
                None,
                Phrase::new("only-owner").with("server", self.newcomer),
            ));
        }
        if let Some(time) = early {
            lanes.events.push(LaneEvent::new(
                giver,
                time,
                Some(Phrase::new("deletes")),
                Tint::Warning,
            ));
            if arrived.is_none() {
                lanes.bands.push(band(time, None, self.about("nowhere", giver)));
            }
        }
    }

    /// What the router tells readers, and for how long it has waited for a list that it sent once.
    fn add_router(&self, givers: &[NodeId], lanes: &mut Lanes) {
        let past = self.moment.past;
        let told = latest(past.notes(&[note::HOLDS, note::MISSES]));
        for (time, _, told) in told {
            let is_stuck = self.moment.config.sabotage.send_once && self.cluster.is_changing();
            if is_stuck && told.kind == note::HOLDS {
                let waited = Span::millis(self.moment.now.since(time).0 / 1_000);
                let words = Phrase::new("reader-has-waited").with("key", told.args[0]);
                let words = words.with("time", waited);
                let first = lanes.bands.is_empty().then(|| band(time, None, words));
                lanes.bands.extend(first);
                continue;
            }
            let (id, key) =
                if told.kind == note::HOLDS { ("reader-waits", 0) } else { ("tells-none", 1) };
            let words = Phrase::new(id).with("key", told.args[key]);
            lanes.events.push(LaneEvent::new(ROUTER, time, Some(words), Tint::Warning));
        }
        if let Some(begin) = self.begin.filter(|_| self.moment.config.sabotage.switch_early) {
            let uses = Cell::new(Phrase::new("uses-new-list"), Tint::Warning, false);
            switch(&mut lanes.bars, ROUTER, begin, Some(uses));
        }
        let Some(begin) = self.begin.filter(|_| self.moment.config.sabotage.send_once) else {
            return;
        };
        for server in givers.iter().copied().chain(self.newcomer) {
            let list = LaneArrow::sent(ROUTER, begin, Some(Phrase::new("new-list")), Tint::Plain);
            lanes.arrows.push(list.with_peer(server).stressed());
        }
        let untold = givers.iter().find(|it| arrivals(past, &INFO, **it, &["change"]).is_empty());
        if let Some(giver) = untold.filter(|_| self.cluster.is_changing()) {
            let words = Phrase::new("asks-once").with("server", *giver);
            let unaware = Cell::new(self.about("is-unaware", *giver), tint(*giver), false);
            lanes
                .bars
                .iter_mut()
                .filter(|it| it.node == *giver)
                .for_each(|it| it.cell = unaware.clone());
            switch(&mut lanes.bars, ROUTER, begin, Some(Cell::new(words, Tint::Warning, false)));
        }
    }
}
