//! The picture: which server has which key, and which keys the last change has moved. With
//! consistent hashing that is the ring; with the other rules the servers are buckets above a table.

mod handover;
mod ring;

use super::config::{Config, ROUTER, Rule};
use super::node_state::{Disk, Node, Router, ServerList};
use super::protocol_info::note;
use super::{Partitioning, owner};
use crate::shared::ring_position::BITS;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bars, Card, Cell, Column, Content, Figure, FigurePlace, Grid, Illustrated, Illustration,
    Phrase, Row, Sign, Tint, Trace,
};
use faultline_kernel::{NodeId, ShortText, Value};

/// With more keys than these there is no table, and the ring has only those that are news.
const KEYS_SHOWN_MAX: u32 = 40;
/// With more servers than these there is no figure with a row for each.
const ROWS_MAX: u32 = 6;
/// How many bids are computed for a picture at most.
const BIDS_MAX: u32 = 2_000;
/// How many keys have a column of bids.
const BID_COLUMNS: usize = 5;
/// The key that `hot_percent` is about.
const HOT_KEY: u32 = 1;

/// Where a key is.
struct Key {
    number: u32,
    /// The servers that have it.
    holders: Vec<NodeId>,
    /// Its owner before the last change.
    before: Option<NodeId>,
}

impl Key {
    /// Its server; of two, the one that it has come to.
    fn holder(&self) -> Option<NodeId> {
        self.holders.iter().copied().max_by_key(|server| Some(*server) != self.before)
    }

    /// From where to where it has moved.
    fn moved(&self) -> Option<(NodeId, NodeId)> {
        self.before.zip(self.holder()).filter(|(from, to)| from != to)
    }
}

/// The state of all nodes, as far as the picture needs it.
struct Cluster<'a> {
    config: &'a Config,
    router: Option<&'a Router>,
    /// What each node has on disk, or is writing there.
    disks: Vec<&'a Disk>,
    /// The newest list.
    list: ServerList,
    /// The list before the last change.
    before: ServerList,
    keys: Vec<Key>,
}

pub(super) fn illustrate(moment: &Illustrated<'_, Partitioning>) -> Illustration {
    let (config, cluster) = (moment.config, Cluster::of(moment));
    let mut picture = Illustration::default();
    picture.cards.push(cluster.router_card());
    for (member, node, _) in moment.nodes().skip(1) {
        picture.cards.push(cluster.server_card(member.id, node));
    }
    let (summary, tint) = cluster.summary();
    let is_list = moment.focus == "list" && config.servers <= ROWS_MAX;
    picture.has_quiet_clients = is_list;
    if moment.focus == "handover" {
        let keys = config.keys.min(KEYS_SHOWN_MAX);
        picture.figure = Some(Figure::Lanes(handover::lanes(moment, &cluster.disks, keys)));
        (picture.figure_place, picture.stage_needed) = (FigurePlace::Alone, Some([820, 490]));
        return picture;
    } else if config.rule == Rule::Ring && config.work.is_none() && !is_list {
        picture.stage_needed =
            Some(if config.servers <= ROWS_MAX { [780, 470] } else { [860, 510] });
        picture.has_much_traffic = true;
        picture.figure = Some(Figure::KeyRing(cluster.ring(summary)));
        picture.figure_place = FigurePlace::Alone;
        picture.traces = Some(Vec::new());
        return picture;
    }
    let links = cluster.list.servers.iter().map(|server| Trace::line(ROUTER, *server).weak());
    picture.traces = Some(links.collect());
    picture.tally = Some((summary, tint));
    if config.hot > 0 {
        let passed = moment.past.notes(&[note::PASSES]);
        let hot = passed.iter().filter(|(.., note)| note.args[0] == HOT_KEY.into()).count();
        let tally = Phrase::new("hot").with("hot", hot as u64).with("all", passed.len() as u64);
        picture.tally = Some((tally, Tint::Warning));
        picture.has_much_traffic = true;
    }
    let is_small = config.keys <= KEYS_SHOWN_MAX;
    let (figure, percent) = match config.rule {
        _ if is_list => (Some(Figure::Grid(cluster.places())), 48),
        _ if config.work.is_some() => {
            ((config.servers <= ROWS_MAX).then(|| Figure::Bars(load(moment))), 42)
        }
        Rule::Modulo => (is_small.then(|| Figure::Grid(cluster.remainders())), 40),
        Rule::Rendezvous | Rule::Ring => {
            ((is_small && config.servers <= ROWS_MAX).then(|| Figure::Grid(cluster.bids())), 59)
        }
    };
    (picture.figure, picture.figure_place) = (figure, FigurePlace::Below(percent));
    picture
}

/// How many requests the router has passed to each server.
fn load(moment: &Illustrated<'_, Partitioning>) -> Bars {
    let passed = moment.past.notes(&[note::PASSES]);
    let bar = |server: NodeId| {
        let count = passed.iter().filter(|(.., note)| note.args[1] == server.into()).count();
        (Phrase::of(server), count as u64, Tint::node(server))
    };
    let mut bars = Bars::new(Phrase::new("load"), moment.config.all_servers().map(bar).collect());
    let share = passed.len() as u64 / u64::from(moment.config.servers);
    (bars.unit, bars.level) = (Some("requests"), Some((share, Phrase::new("equal-share"))));
    bars
}

/// A, B, C and so on; after Z the number of the server.
fn letter(server: NodeId) -> ShortText {
    match char::from_u32(u32::from('A') + server.0 - 1).filter(char::is_ascii_uppercase) {
        Some(letter) => ShortText::format(format_args!("{letter}")),
        None => ShortText::format(format_args!("{}", server.0)),
    }
}

impl<'a> Cluster<'a> {
    fn of(moment: &Illustrated<'a, Partitioning>) -> Self {
        let (config, mut router, mut disks) = (moment.config, None, Vec::new());
        for (_, node, disk) in moment.nodes() {
            disks.push(match node {
                Some(Node::Router(it)) => &router.insert(it).durable,
                Some(Node::Server(server)) => &server.durable,
                None => disk,
            });
        }
        let lists = disks.iter().map(|disk| &disk.list).chain(&disks[ROUTER.index()].next);
        let list = lists.max_by_key(|list| list.version).filter(|list| list.version > 0);
        let list = list.cloned().unwrap_or_else(|| ServerList::first(config));
        let change = moment.past.notes(&[note::ADDS, note::REMOVES]).pop();
        let before = match change.map(|(.., note)| (note.args[0], note.kind == note::ADDS)) {
            Some((Value::Node(server), adds)) if list.contains(server) == adds => {
                list.with_change(server)
            }
            Some(_) | None => list.clone(),
        };
        let is_cheap = config.rule != Rule::Rendezvous || config.keys * config.servers <= BIDS_MAX;
        let known = Some(&before).filter(|list| is_cheap && !list.servers.is_empty());
        let key = |number| Key {
            number,
            holders: Vec::new(),
            before: known.map(|it| config.owner(it, number)),
        };
        let mut keys: Vec<Key> = (1..=config.keys).map(key).collect();
        for server in config.all_servers() {
            for key in &disks[server.index()].keys {
                keys[*key as usize - 1].holders.push(server);
            }
        }
        Self { config, router, disks, list, before, keys }
    }

    fn is_changing(&self) -> bool {
        self.disks[ROUTER.index()].next.is_some()
    }

    /// Whether a key is on no server, or still on two after a change.
    fn is_misplaced(&self, key: &Key) -> bool {
        key.holders.is_empty() || key.holders.len() > 1 && !self.is_changing()
    }

    /// What has become of the keys.
    fn summary(&self) -> (Phrase, Tint) {
        let count =
            |is: &dyn Fn(&Key) -> bool| self.keys.iter().filter(|key| is(key)).count() as u64;
        let lost = count(&|key| key.holders.is_empty());
        let doubled = count(&|key| self.is_misplaced(key));
        let (id, count, tint) = match (lost, doubled, count(&|key| key.moved().is_some())) {
            (1.., ..) => ("lost", lost, Tint::Warning),
            (_, 1.., _) => ("doubled", doubled, Tint::Warning),
            (.., moved @ 1..) => ("moved", moved, Tint::Plain),
            _ => ("shared", self.disks[ROUTER.index()].list.servers.len() as u64, Tint::Plain),
        };
        (Phrase::new(id).with("count", count).with("keys", self.config.keys), tint)
    }

    fn router_card(&self) -> Card {
        let mut card = Card::new(Sign::new("Split"), Some(Phrase::new("router")));
        card.tint = Some(Tint::Plain);
        let Some(router) = self.router else { return card };
        let servers = router.durable.list.servers.len() as u32;
        let open = router.open.values().next_back();
        card.status = Some(match (open.and_then(|it| Some((it.key, it.server?))), open) {
            (Some((key, _)), _) if self.config.rule == Rule::Modulo && servers > 0 => {
                let sum = Phrase::new("divides").with("key", key).with("servers", servers);
                sum.with("remainder", key % servers)
            }
            (Some((key, to)), _) => Phrase::new("routes").with("key", key).with("to", letter(to)),
            (None, Some(open)) => Phrase::new("holds").with("key", open.key),
            (None, None) if self.is_changing() => Phrase::new("changes"),
            (None, None) => match router.last_missing {
                Some(key) => Phrase::new("missed").with("key", key),
                None => Phrase::new("lists").with("count", servers),
            },
        });
        card
    }

    fn server_card(&self, server: NodeId, node: Option<&Node>) -> Card {
        let name = Phrase::new("server").with("letter", letter(server));
        let (mut card, disk) = (Card::new(Sign::SERVER, Some(name)), self.disks[server.index()]);
        let place = disk.list.servers.iter().position(|other| *other == server);
        let is_used = self.list.contains(server) || !disk.keys.is_empty();
        card.tint = Some(if is_used { Tint::node(server) } else { Tint::Quiet });
        card.status = Some(match (place, is_used) {
            (_, false) => Phrase::new("unused"),
            (Some(place), _) if self.config.rule == Rule::Modulo => {
                Phrase::new("bucket").with("remainder", place as u64)
            }
            _ => Phrase::new("keys").with("count", disk.keys.len() as u64),
        });
        let shown = disk.keys.iter().take(KEYS_SHOWN_MAX as usize);
        let cell = |key: &u32| {
            let from = self.keys[*key as usize - 1].before.unwrap_or(server);
            Cell::new(Phrase::of(*key), Tint::node(from), from == server)
        };
        let more = disk.keys.len().saturating_sub(KEYS_SHOWN_MAX as usize) as u64;
        let keys = Content::Cells(shown.map(cell).collect(), more);
        card.rows.push(Row::new(Phrase::default(), keys).on_disk());
        if self.config.work.is_some() {
            card.rows.insert(0, Row::memory("queue", self.queue(node)));
            card.is_filled = self.config.hot > 0 && disk.keys.contains(&HOT_KEY);
            card.status = card.is_filled.then(|| Phrase::new("has-hot-key")).or(card.status);
        }
        card
    }

    fn queue(&self, node: Option<&Node>) -> Content {
        let Some(Node::Server(server)) = node else { return Content::Nothing };
        let is_hot = |key: u32| key == HOT_KEY && self.config.hot > 0;
        let shown = server.queue.iter().take(KEYS_SHOWN_MAX as usize);
        let dots = shown.map(|(_, key, _)| if is_hot(*key) { Tint::Warning } else { Tint::Quiet });
        let more = server.queue.len().saturating_sub(KEYS_SHOWN_MAX as usize);
        Content::Dots(dots.collect(), more as u64)
    }

    /// The server at each place of the list before the last change and after it, and the keys that
    /// the later one has got from others.
    fn places(&self) -> Grid {
        let rows = ["before", "after", "gets"].map(|id| (Phrase::new(id), None));
        let mut grid = Grid::with_rows(Phrase::new("list"), rows.into());
        let has_changed = self.before.servers != self.list.servers;
        let cell = |it: &NodeId| Cell::new(Phrase::of(*it), Tint::node(*it), true);
        for place in 0..self.config.servers as usize {
            let after = self.list.servers.get(place).filter(|_| has_changed);
            let moves = self.keys.iter().filter_map(Key::moved);
            let givers: Vec<NodeId> =
                moves.filter(|it| Some(&it.1) == after).map(|it| it.0).collect();
            let gets = givers.first().map(|first| {
                let is_one = givers.iter().all(|it| it == first);
                let words = Phrase::new(if is_one { "keys-from" } else { "keys" });
                let words = words.with("count", givers.len() as u64).with("from", letter(*first));
                Cell::new(words, if is_one { Tint::node(*first) } else { Tint::Plain }, false)
            });
            let cells = [self.before.servers.get(place).map(cell), after.map(cell), gets];
            let heading = Phrase::new("place").with("number", place as u64 + 1);
            grid.columns.push(Column::new(heading, cells.into()));
        }
        grid
    }

    /// The server of each key before the last change, and its server after it. Until a key has
    /// moved, its remainder and its server.
    fn remainders(&self) -> Grid {
        let has_moved = self.keys.iter().any(|key| key.moved().is_some());
        let servers = self.before.servers.len().max(1) as u32;
        let rows = if has_moved { ["before", "after"] } else { ["modulo", "holder"] };
        let rows = rows.map(|id| (Phrase::new(id).with("servers", servers), None));
        let mut grid = Grid::with_rows(Phrase::new("remainders"), rows.into());
        if has_moved {
            grid = grid.with_key("has-stayed", "has-moved");
        }
        let cell =
            |server, filled| Cell::new(Phrase::of(letter(server)), Tint::node(server), filled);
        for key in &self.keys {
            let now = key.holder().map(|server| cell(server, key.moved().is_none()));
            let before = key.before.map(|server| cell(server, true));
            let remainder = |it| Cell::new(Phrase::of(key.number % servers), Tint::node(it), false);
            let cells = if has_moved { [before, now] } else { [key.before.map(remainder), before] };
            grid.columns.push(Column::new(Phrase::of(key.number), cells.into()));
        }
        grid
    }

    /// The bid of each server in the list for some keys, in thousandths of the highest possible
    /// one. The owner before the last change keeps its colour.
    fn bids(&self) -> Grid {
        let servers: Vec<NodeId> = self.config.all_servers().collect();
        let mut grid = Grid::new(Phrase::new("bids"), &servers).with_key("highest", "lower");
        let stride = self.keys.len().div_ceil(BID_COLUMNS).max(1);
        for key in self.keys.iter().skip(stride - 1).step_by(stride) {
            let winner = self.config.owner(&self.list, key.number);
            let cell = |server: &NodeId| {
                let is_its = |it: &u32| self.config.server_named(&self.list, *it) == Some(*server);
                let bid = owner::bid(key.number, (0..self.config.servers).find(is_its)?);
                let has_won = *server == winner || Some(*server) == key.before;
                let tint = if has_won { Tint::node(*server) } else { Tint::Quiet };
                Some(Cell::new(
                    Phrase::of((u32::from(bid.0) * 1_000) >> BITS),
                    tint,
                    *server == winner,
                ))
            };
            grid.columns.push(Column::new(
                Phrase::new("key").with("key", key.number),
                servers.iter().map(cell).collect(),
            ));
        }
        grid
    }
}
