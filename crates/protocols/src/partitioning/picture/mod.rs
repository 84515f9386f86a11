//! The picture: which server has which key, and which keys the last change has moved. With
//! consistent hashing that is the ring; with the other rules the servers are bins with keys.

mod bins;
mod handover;
mod parties;
mod ring;

use super::Partitioning;
use super::config::{Config, ROUTER, Rule};
use super::node_state::{Disk, Node, Router, ServerList};
use super::protocol_info::note;
use crate::shared::declare::board::BOARD_STAGE;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bars, Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, Phrase, Row, Sign,
    Tint, Trace,
};
use faultline_kernel::{NodeId, ShortText, Value};

/// With more keys than these there are no bins, and the ring has only those that are news.
const KEYS_SHOWN_MAX: u32 = 40;
/// With more servers than these there is no figure with a place for each.
const ROWS_MAX: u32 = 6;
/// How many bids are computed for a picture at most.
const BIDS_MAX: u32 = 2_000;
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
    let (summary, colour) = cluster.summary();
    let has_rows = config.servers <= ROWS_MAX;
    let has_bins = has_rows && config.keys <= KEYS_SHOWN_MAX;
    let is_list = moment.focus == "list" && has_bins;
    (picture.has_quiet_clients, picture.has_much_traffic) = (true, true);
    if moment.focus == "parties" {
        picture.figure = Some(Figure::Tree(handover::Handover::of(moment, &cluster).board()));
        (picture.figure_place, picture.stage_needed) = (FigurePlace::Alone, Some(BOARD_STAGE));
        picture.traces = Some(Vec::new());
        return picture;
    } else if moment.focus == "handover" {
        let handover = handover::Handover::of(moment, &cluster);
        config.all_servers().for_each(|it| handover.trim(it, &mut picture.cards[it.index()]));
        if config.sabotage.send_once {
            picture.cards[ROUTER.index()].status = Some(handover.list_of(ROUTER));
        }
        picture.figure = Some(Figure::Lanes(handover.lanes()));
        (picture.figure_place, picture.stage_needed) = (FigurePlace::Alone, Some([740, 400]));
        return picture;
    } else if config.rule == Rule::Ring && config.work.is_none() && !is_list {
        picture.stage_needed =
            Some(if config.servers <= ROWS_MAX { [760, 450] } else { [820, 470] });
        picture.figure = Some(Figure::KeyRing(cluster.ring(summary, &mut picture.cards)));
        (picture.figure_place, picture.traces) = (FigurePlace::Alone, Some(Vec::new()));
        return picture;
    }
    let links = cluster.list.servers.iter().map(|server| Trace::line(ROUTER, *server).weak());
    picture.traces = Some(links.collect());
    picture.tally = Some((summary.clone(), colour));
    if config.hot > 0 {
        add_traffic(moment, &mut picture);
    }
    let board = match moment.focus {
        "queues" if has_rows => {
            bins::queues(moment, picture.tally.take().map(|it| it.0).unwrap_or_default())
        }
        _ if is_list || has_bins && config.work.is_none() => {
            picture.tally = None;
            cluster.bins(moment, summary)
        }
        _ => {
            picture.figure =
                (has_rows && config.work.is_some()).then(|| Figure::Bars(load(moment)));
            picture.figure_place = FigurePlace::Below(42);
            return picture;
        }
    };
    (picture.figure, picture.figure_place) = (Some(Figure::Tree(board)), FigurePlace::Alone);
    picture.stage_needed = Some(BOARD_STAGE);
    picture
}

/// The colour of a server. The first five are easy to tell apart.
fn tint(server: NodeId) -> Tint {
    match server.0 % 6 {
        4 => Tint::Hue(5),
        5 => Tint::Of(ShortText::format(format_args!("blue")).into()),
        number => Tint::Hue(number.into()),
    }
}

/// How many requests were for the hot key, and how many went to each server.
fn add_traffic(moment: &Illustrated<'_, Partitioning>, picture: &mut Illustration) {
    let passed = moment.past.notes(&[note::PASSES]);
    let hot: Vec<_> = passed.iter().filter(|(.., note)| note.args[0] == HOT_KEY.into()).collect();
    let tally = Phrase::new("hot").with("hot", hot.len() as u64).with("all", passed.len() as u64);
    picture.tally = Some((tally, Tint::Warning));
    for link in picture.traces.iter_mut().flatten() {
        let count = passed.iter().filter(|(.., note)| note.args[1] == link.to.into()).count();
        if hot.last().is_some_and(|it| it.2.args[1] == link.to.into()) {
            *link = Trace::arrow(ROUTER, link.to, Tint::Warning);
        }
        link.words = Some(Phrase::new("requests").with("count", count as u64));
    }
}

/// How many requests the router has passed to each server.
fn load(moment: &Illustrated<'_, Partitioning>) -> Bars {
    let passed = moment.past.notes(&[note::PASSES]);
    let bar = |server: NodeId| {
        let count = passed.iter().filter(|(.., note)| note.args[1] == server.into()).count();
        (Phrase::of(server), count as u64, tint(server))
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

    /// An arrow for the keys that have gone from one server to another. It warns if both servers
    /// were in the list before and after.
    fn moves(&self) -> Vec<Trace> {
        let mut moves: BTreeMap<(NodeId, NodeId), u32> = BTreeMap::new();
        self.keys.iter().filter_map(Key::moved).for_each(|it| *moves.entry(it).or_default() += 1);
        let arrow = |((from, to), count)| {
            let is_needless = self.list.contains(from) && self.before.contains(to);
            let mut arrow =
                Trace::arrow(from, to, if is_needless { Tint::Warning } else { Tint::Plain });
            arrow.words = Some(Phrase::new("keys").with("count", count));
            arrow
        };
        moves.into_iter().map(arrow).collect()
    }

    fn router_card(&self) -> Card {
        let mut card = Card::new(Sign::new("Split"), Some(Phrase::new("router")));
        card.tint = Some(Tint::Plain);
        let Some(router) = self.router else { return card };
        let servers = router.durable.list.servers.len() as u32;
        // Of many requests, the last one says nothing.
        let open = router.open.values().next_back().filter(|_| self.config.hot == 0);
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
        card.tint = Some(if is_used { tint(server) } else { Tint::Quiet });
        card.status = Some(match (place, is_used) {
            _ if self.before.contains(server) && !self.list.contains(server) => {
                Phrase::new("removed")
            }
            (_, false) => Phrase::new("unused"),
            (Some(place), _) if self.config.rule == Rule::Modulo => {
                Phrase::new("bucket").with("remainder", place as u64)
            }
            _ => Phrase::new("keys").with("count", disk.keys.len() as u64),
        });
        let shown = disk.keys.iter().take(KEYS_SHOWN_MAX as usize);
        let cell = |key: &u32| {
            let is_hot = self.config.hot > 0 && *key == HOT_KEY;
            let is_news = is_hot || self.keys[*key as usize - 1].moved().is_some();
            Cell::new(Phrase::of(*key), if is_hot { Tint::Warning } else { tint(server) }, is_news)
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
}
