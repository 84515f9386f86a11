//! The servers as bins with their keys. Above them stands what decides: the division, the bids for
//! one key, or the bins before the last change. A key keeps the colour of the server that it had.

use super::{Cluster, HOT_KEY, Key, tint};
use crate::partitioning::config::Rule;
use crate::partitioning::node_state::{Node, ServerList};
use crate::partitioning::protocol_info::note;
use crate::partitioning::{Partitioning, owner};
use crate::shared::declare::board::{add_box, add_label, bare, part, struck};
use crate::shared::ring_position::BITS;
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Illustrated, Phrase, Sign, Tint, Tree};
use faultline_kernel::{NodeId, Value};

type Moment<'a> = Illustrated<'a, Partitioning>;

/// How many places of a queue are shown.
const QUEUE_PLACES: usize = 24;
/// With more ways than these, the keys that have moved have no arrows.
const WAYS_MAX: usize = 5;
/// Where the bins begin beside the names of their rows, and their width together.
const BESIDE_NAMES: [usize; 2] = [8, 92];

/// The requests that wait at each server, below the router that has passed them on.
pub(super) fn queues(moment: &Moment<'_>, title: Phrase) -> Tree {
    let (mut board, count) = (Tree::new(title), moment.config.servers as usize);
    let passed = moment.past.notes(&[note::PASSES]);
    let router = Cell::new(Phrase::new("router"), Tint::Quiet, false);
    add_box(&mut board, [0, 0, 100, 13], router, Vec::new(), None);
    let request = |key: u32| {
        let is_hot = key == HOT_KEY && moment.config.hot > 0;
        let mut cell = Cell::new(Phrase::of(key), Tint::Plain, is_hot);
        if is_hot {
            (cell.tint, cell.sign) = (Tint::Warning, Some(Sign::new("Flame")));
        }
        cell
    };
    for (place, server) in moment.config.all_servers().enumerate() {
        let (waiting, chips) = match &moment.storages[server.index()].node {
            Some(Node::Server(it)) => (
                it.queue.len(),
                it.queue.iter().take(QUEUE_PLACES).map(|it| request(it.1)).collect(),
            ),
            Some(Node::Router(_)) | None => (0, Vec::new()),
        };
        let is_hot =
            moment.config.hot > 0 && moment.storages[server.index()].disk.keys.contains(&HOT_KEY);
        let colour = if is_hot { Tint::Warning } else { Tint::Quiet };
        let [left, width] = part([0, 100], place, count, 12);
        let heading = Cell::new(Phrase::of(server), colour, is_hot);
        let line = Phrase::new("waiting").with("count", waiting as u64);
        let bin = add_box(&mut board, [left, 33, width, 67], heading, chips, Some(line));
        let got = passed.iter().filter(|it| it.2.args[1] == server.into()).count();
        let words = Phrase::new("requests").with("count", got as u64);
        board.arrows.push((0, bin, Cell::new(words, colour, true)));
    }
    board
}

impl Cluster<'_> {
    fn has_changed(&self) -> bool {
        self.before.servers != self.list.servers
    }

    /// The servers that have a column.
    fn columns(&self) -> Vec<NodeId> {
        let has_keys = |it: NodeId| !self.disks[it.index()].keys.is_empty();
        let is_used = |it: &NodeId| self.list.contains(*it) || self.before.contains(*it);
        self.config.all_servers().filter(|it| is_used(it) || has_keys(*it)).collect()
    }

    fn is_needless(&self, (from, to): (NodeId, NodeId)) -> bool {
        self.list.contains(from) && self.before.contains(to)
    }

    /// What makes keys belong to a server of this list.
    fn claim(&self, list: &ServerList, server: NodeId) -> Option<Phrase> {
        let place = list.servers.iter().position(|it| *it == server)? as u64;
        match self.config.rule {
            Rule::Modulo => {
                let words = Phrase::new("modulo").with("servers", list.servers.len() as u64);
                Some(words.with("remainder", place))
            }
            Rule::Ring | Rule::Rendezvous if self.config.sabotage.hash_places => {
                Some(Phrase::new("at-place").with("number", place + 1))
            }
            Rule::Ring | Rule::Rendezvous => None,
        }
    }

    /// The same for the newest list. It says if the keys have yet to follow, or if a place is new.
    fn new_claim(&self, server: NodeId) -> Option<Phrase> {
        let claim = self.claim(&self.list, server)?;
        let place = |list: &ServerList| list.servers.iter().position(|it| *it == server);
        Some(match place(&self.before).zip(place(&self.list)) {
            _ if self.config.rule == Rule::Modulo && self.is_changing() => {
                Phrase::new("soon").with_phrase("claim", claim)
            }
            Some((old, new)) if self.config.rule != Rule::Modulo && old != new => {
                Phrase::new("new-place").with("old", old as u64 + 1).with("new", new as u64 + 1)
            }
            Some(_) | None => claim,
        })
    }

    /// The key that is asked for, or else that was asked for last.
    fn wanted(&self, moment: &Moment<'_>) -> Option<&Key> {
        let open = self.router.and_then(|it| it.open.values().next_back()).map(|it| it.key.into());
        let number: Value =
            open.or_else(|| Some(moment.past.notes(&[note::PASSES]).pop()?.2.args[0]))?;
        self.keys.iter().find(|it| number == it.number.into())
    }

    pub(super) fn bins(&self, moment: &Moment<'_>, title: Phrase) -> Tree {
        let (mut board, servers) = (Tree::new(title), self.columns());
        let changed =
            servers.iter().find(|it| self.list.contains(**it) != self.before.contains(**it));
        if let Some(&server) = changed.filter(|_| self.is_changing()) {
            let id = if self.list.contains(server) { "is-added" } else { "is-removed" };
            board.title = Phrase::new(id).with("server", server);
        }
        let has_bids = self.config.rule == Rule::Rendezvous && moment.focus != "list";
        let is_early = !self.has_changed() || self.is_changing();
        let wanted = self.wanted(moment).filter(|_| has_bids || is_early);
        let across = if has_bids || self.has_changed() { BESIDE_NAMES } else { [0, 100] };
        let column = |place: usize| part(across, place, servers.len(), 12);
        let top = if has_bids {
            54
        } else if self.has_changed() {
            56
        } else {
            42
        };
        for (place, &server) in servers.iter().enumerate() {
            let [left, width] = column(place);
            self.add_bin(&mut board, server, [left, top, width, 100 - top], (wanted, has_bids));
        }
        if has_bids {
            self.add_bids(&mut board, &servers, wanted.or(self.keys.first()));
        } else if self.has_changed() {
            self.add_before(&mut board, &servers);
        } else {
            self.add_router(&mut board, &servers, wanted);
        }
        board
    }

    /// Keys that have come are filled. Without the bins from before, those that have gone stay as a
    /// trace.
    fn add_bin(
        &self,
        board: &mut Tree,
        server: NodeId,
        area: [usize; 4],
        (wanted, has_traces): (Option<&Key>, bool),
    ) {
        let chip = |key: &Key| {
            let is_early = !self.has_changed() || self.is_changing();
            let is_wanted = is_early && wanted.is_some_and(|it| it.number == key.number);
            let is_news = is_wanted || key.moved().is_some_and(|it| it.1 == server);
            let cell =
                Cell::new(Phrase::of(key.number), tint(key.before.unwrap_or(server)), is_news);
            match key.holders.contains(&server) {
                true => Some(cell),
                false => (has_traces && key.before == Some(server)).then(|| struck(cell)),
            }
        };
        let is_listed = self.list.contains(server);
        let heading = Cell::new(Phrase::of(server), tint(server), is_listed);
        let heading = if is_listed { heading } else { struck(heading) };
        let line = if is_listed { self.new_claim(server) } else { Some(Phrase::new("removed")) };
        let chips: Vec<Cell> = self.keys.iter().filter_map(chip).collect();
        let line = line.or(chips.is_empty().then(|| Phrase::new("keys").with("count", 0_u32)));
        let bin = add_box(board, area, heading, chips, line);
        let come = || self.keys.iter().filter_map(Key::moved).filter(|it| it.1 == server);
        let (id, count) = match come().filter(|it| self.is_needless(*it)).count() {
            0 => ("had-to-move", come().count()),
            needless => ("moved-needlessly", needless),
        };
        let words = Phrase::new(id).with("count", count as u64);
        board.branches[bin].remark = (count > 0 && !self.is_changing()).then_some(words);
    }

    fn add_router(&self, board: &mut Tree, servers: &[NodeId], wanted: Option<&Key>) {
        let count = self.list.servers.len() as u32;
        let chip = wanted.map(|key| {
            let words = match key.number.checked_rem(count) {
                Some(rest) if self.config.rule == Rule::Modulo => {
                    Phrase::new("divides").with("servers", count).with("remainder", rest)
                }
                Some(_) | None => Phrase::new("key"),
            };
            Cell::new(words.with("key", key.number), key.before.map_or(Tint::Plain, tint), true)
        });
        let heading = Cell::new(Phrase::new("router"), Tint::Plain, false);
        let line = chip.is_none().then(|| Phrase::new("lists").with("count", count));
        let router = add_box(board, [30, 0, 40, 24], heading, chip.into_iter().collect(), line);
        let Some(key) = wanted else { return };
        let Some(bin) = servers.iter().position(|it| Some(*it) == key.before) else { return };
        let words = Phrase::new("key").with("key", key.number);
        board.arrows.push((router, bin, Cell::new(words, tint(servers[bin]), true)));
    }

    /// The bins before the change, and the ways of the keys if they are few. During the change
    /// those are only the way of a key that is asked for, or else the ways that cannot be avoided.
    fn add_before(&self, board: &mut Tree, servers: &[NodeId]) {
        let mut olds = Vec::new();
        for (place, &server) in servers.iter().enumerate() {
            let [left, width] = part(BESIDE_NAMES, place, servers.len(), 12);
            let own = self.keys.iter().filter(|it| it.before == Some(server));
            let chips =
                own.map(|it| Cell::new(Phrase::of(it.number), tint(server), false)).collect();
            let heading = Cell::new(Phrase::of(server), tint(server), false);
            let line = self.claim(&self.before, server);
            let add = || add_box(board, [left, 0, width, 37], heading, chips, line);
            olds.push(self.before.contains(server).then(add));
        }
        add_label(board, [0, 12, 7, 12], Phrase::new("before"));
        add_label(board, [0, 70, 7, 12], Phrase::new("after"));
        let mut add = |(from, to): (NodeId, NodeId), look: Cell| {
            let place = |server| servers.iter().position(|it| *it == server);
            let ends = place(from).and_then(|it| olds[it]).zip(place(to));
            board.arrows.extend(ends.map(|(from, to)| (from, to, look)));
        };
        let way = |key: &Key| {
            let from = key.before.filter(|_| !self.list.servers.is_empty())?;
            Some((from, self.config.owner(&self.list, key.number))).filter(|it| it.0 != it.1)
        };
        let open = self.router.and_then(|it| it.open.values().next_back());
        let held = open.and_then(|it| self.keys.get(it.key.checked_sub(1)? as usize));
        if let Some((key, way)) = held.and_then(|it| Some((it, way(it)?))) {
            let words = Phrase::new("key").with("key", key.number);
            return add(way, Cell::new(words, tint(way.0), key.moved().is_some()));
        }
        let ways: BTreeSet<(NodeId, NodeId)> = self.keys.iter().filter_map(way).collect();
        for &way in ways.iter().filter(|_| ways.len() <= WAYS_MAX) {
            let mut look = bare(if self.is_needless(way) { Tint::Warning } else { Tint::Good });
            look.filled = !self.is_changing();
            let count = self.keys.iter().filter(|it| it.moved() == Some(way)).count() as u64;
            if look.filled && count > 0 {
                look.text = Phrase::new("keys").with("count", count);
            }
            if look.filled || !self.is_needless(way) {
                add(way, look);
            }
        }
    }

    /// The bid of each server for a key, in thousandths of the highest possible one.
    fn add_bids(&self, board: &mut Tree, servers: &[NodeId], key: Option<&Key>) {
        let Some(key) = key.filter(|_| !self.list.servers.is_empty()) else { return };
        let winner = self.config.owner(&self.list, key.number);
        for (place, &server) in servers.iter().enumerate() {
            let is_its = |it: &u32| self.config.server_named(&self.list, *it) == Some(server);
            let Some(name) = (0..self.config.servers).find(is_its) else { continue };
            let bid = (u32::from(owner::bid(key.number, name).0) * 1_000) >> BITS;
            let [left, width] = part(BESIDE_NAMES, place, servers.len(), 12);
            let look = Cell::new(Phrase::of(bid), tint(server), server == winner);
            let column = add_box(board, [left, 0, width, 52], look, Vec::new(), None);
            board.branches[column].column = u8::try_from(bid / 10).ok();
        }
        add_label(board, [0, 26, 8, 22], Phrase::new("bids").with("key", key.number));
        add_label(board, [0, 70, 7, 12], Phrase::new("some-keys"));
    }
}
