//! The servers as bins with their keys. Above them stands what decides: the division, the bids for
//! one key, or the bins before the last change. A key keeps the colour of the server that it had.

use super::cluster::{Cluster, Key, Move};
use super::tint;
use crate::partitioning::config::{ROUTER, Rule};
use crate::partitioning::node_state::ServerList;
use crate::partitioning::owner;
use crate::partitioning::protocol_info::note;
use crate::shared::presentation::board::{add_box, add_label, bare, part, struck};
use crate::shared::presentation::service_cards::counted;
use crate::shared::ring_position::BITS;
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Cell, Phrase, Tint, Tree};

/// With more ways than these, the keys that have moved have no arrows.
const WAYS_MAX: usize = 5;
/// The names of the upper and the lower row, and where the columns lie beside them.
const UPPER_NAME: [usize; 4] = [0, 12, 8, 22];
const LOWER_NAME: [usize; 4] = [0, 70, 7, 12];
const BESIDE_NAMES: [usize; 2] = [8, 92];
/// Where the lower row begins, and its height.
const LOWER_ROW: [usize; 2] = [55, 45];

/// The bins below the bid of each server for a key, in thousandths of the highest possible one.
pub(super) fn with_bids(cluster: &Cluster<'_>) -> Tree {
    let Cluster { config, list, .. } = cluster;
    let (mut board, servers) = bins(cluster, BESIDE_NAMES, LOWER_ROW);
    let key = wanted(cluster).map_or(1, |key| key.number);
    for (place, &server) in servers.iter().enumerate() {
        let is_its = |name: &u32| config.server_named(list, *name) == Some(server);
        // The keys that it has lost to a higher bid stay in sight, struck out.
        let lost =
            cluster.keys.iter().filter(|key| key.moved().is_some_and(|way| way.from == server));
        let chip = |key: &Key| struck(Cell::new(Phrase::of(key.number), tint(server), false));
        board.branches[place].chips.extend(lost.map(chip));
        let Some(name) = (0..config.servers).find(is_its) else { continue };
        let bid = (u32::from(owner::bid(key, name).0) * 1_000) >> BITS;
        let [left, width] = part(BESIDE_NAMES, place, servers.len(), 12);
        let look = Cell::new(Phrase::of(bid), tint(server), server == config.owner(list, key));
        let column = add_box(&mut board, [left, 0, width, 53], look, Vec::new(), None);
        board.branches[column].column = u8::try_from(bid / 10).ok();
    }
    add_label(&mut board, UPPER_NAME, Phrase::new("bids").with("key", key));
    add_label(&mut board, LOWER_NAME, Phrase::new("keys"));
    board
}

/// The bins below those before the last change; without a change, below the router.
pub(super) fn with_list(cluster: &Cluster<'_>) -> Tree {
    if cluster.changed.is_none() {
        return with_router(cluster);
    }
    let (mut board, servers) = bins(cluster, BESIDE_NAMES, LOWER_ROW);
    let ways = ways(cluster);
    for (place, &server) in servers.iter().enumerate() {
        if !cluster.before.contains(server) {
            continue;
        }
        let [left, width] = part(BESIDE_NAMES, place, servers.len(), 12);
        let own = cluster.keys.iter().filter(|key| key.before == Some(server));
        let chips = own.map(|key| Cell::new(Phrase::of(key.number), tint(server), false)).collect();
        let heading = Cell::new(Phrase::of(server), tint(server), false);
        let line = claim(cluster, &cluster.before, server);
        let old = add_box(&mut board, [left, 0, width, 37], heading, chips, line);
        for (way, look) in ways.iter().filter(|(way, _)| way.from == server) {
            let new = servers.iter().position(|server| *server == way.to);
            board.arrows.extend(new.map(|new| (old, new, look.clone())));
        }
    }
    add_label(&mut board, UPPER_NAME, Phrase::new("before"));
    add_label(&mut board, LOWER_NAME, Phrase::new("after"));
    board
}

fn with_router(cluster: &Cluster<'_>) -> Tree {
    let (mut board, servers) = bins(cluster, [0, 100], [42, 58]);
    let heading = Cell::new(cluster.router_name(), Tint::Plain, false);
    let line = wanted(cluster).is_none().then(|| counted("lists", servers.len()));
    let router = add_box(&mut board, [30, 0, 40, 24], heading, Vec::new(), line);
    if let Some(key) = wanted(cluster)
        && let Some(bin) = servers.iter().position(|server| Some(*server) == key.before)
    {
        let cell = |id| {
            let words = Phrase::new(id).with("key", key.number).with("remainder", bin as u64);
            Cell::new(words.with("servers", servers.len() as u64), tint(servers[bin]), true)
        };
        let rule = if cluster.config.rule == Rule::Modulo { "divides" } else { "key" };
        board.branches[router].chips.push(cell(rule));
        board.arrows.push((router, bin, cell("key")));
    }
    cluster.mark_if_down(ROUTER, &mut board.branches[router]);
    board
}

/// The key that is asked for, or else that was asked for last.
fn wanted<'a>(cluster: &'a Cluster<'_>) -> Option<&'a Key> {
    let last = || cluster.moment.notes(&[note::PASSES]).pop()?.number("key");
    let number = cluster.open_request().map(|open| open.key.into()).or_else(last)?;
    cluster.keys.iter().find(|key| number == key.number.into())
}

/// A board with a bin for each server that is or was in use, and these servers. The keys that have
/// come with the last change are filled; until then, the wanted one is.
fn bins(cluster: &Cluster<'_>, across: [usize; 2], row: [usize; 2]) -> (Tree, Vec<NodeId>) {
    let Cluster { list, before, .. } = cluster;
    let is_used = |it: &NodeId| list.contains(*it) || before.contains(*it);
    let servers: Vec<NodeId> = cluster.config.all_servers().filter(is_used).collect();
    let is_settled = cluster.changed.is_some() && !cluster.is_changing();
    let wanted = wanted(cluster).filter(|_| !is_settled).map(|key| key.number);
    let mut board = Tree::new(cluster.headline());
    for (place, &server) in servers.iter().enumerate() {
        let chip = |key: &Key| {
            let is_news = wanted == Some(key.number) || key.before != Some(server);
            Cell::new(Phrase::of(key.number), tint(key.before.unwrap_or(server)), is_news)
        };
        let own = cluster.keys.iter().filter(|key| key.holders.contains(&server));
        let mut heading = Cell::new(Phrase::of(server), tint(server), list.contains(server));
        let mut line = new_claim(cluster, server);
        if line.is_none() && cluster.keys_of(server).is_empty() {
            line = Some(counted("key-count", 0));
        }
        if !list.contains(server) {
            heading = struck(heading);
            line = Some(Phrase::new("removed"));
        }
        let ([left, width], [top, height]) = (part(across, place, servers.len(), 12), row);
        add_box(&mut board, [left, top, width, height], heading, own.map(chip).collect(), line);
        let gains = cluster.gains(server).count();
        let remark = match cluster.gains(server).filter(|way| cluster.is_needless(*way)).count() {
            0 => counted("had-to-move", gains),
            needless => counted("moved-needlessly", needless),
        };
        board.branches[place].remark = (is_settled && gains > 0).then_some(remark);
        cluster.mark_if_down(server, &mut board.branches[place]);
    }
    (board, servers)
}

/// What makes keys belong to a server of this list, if its place there does.
fn claim(cluster: &Cluster<'_>, list: &ServerList, server: NodeId) -> Option<Phrase> {
    let place = list.servers.iter().position(|it| *it == server)? as u64;
    if cluster.config.rule == Rule::Modulo {
        let words = Phrase::new("modulo").with("servers", list.servers.len() as u64);
        return Some(words.with("remainder", place));
    }
    cluster.config.sabotage.hash_places.then(|| Phrase::new("at-place").with("place", place + 1))
}

/// The same for the newest list. It says if the keys have yet to follow, or if a place is new.
fn new_claim(cluster: &Cluster<'_>, server: NodeId) -> Option<Phrase> {
    let mut claim = claim(cluster, &cluster.list, server)?;
    let place = |list: &ServerList| list.servers.iter().position(|it| *it == server);
    if cluster.config.rule == Rule::Modulo {
        claim.id = Some(if cluster.is_changing() { "modulo-soon" } else { "modulo" });
    } else if let Some(old) = place(&cluster.before).filter(|it| Some(*it) != place(&cluster.list))
    {
        claim.id = Some("new-place");
        claim = claim.with("old", old as u64 + 1);
    }
    Some(claim)
}

/// The way of a key that is asked for while it moves. Else the ways of all keys if they are few,
/// and during the change only those that cannot be avoided.
fn ways(cluster: &Cluster<'_>) -> Vec<(Move, Cell)> {
    let way_of = |key: &Key| {
        let to = cluster.config.owner(&cluster.list, key.number);
        key.before.filter(|from| *from != to).map(|from| Move { from, to })
    };
    if let Some(key) = cluster.open_request().and(wanted(cluster))
        && let Some(way) = way_of(key)
    {
        let words = Phrase::new("key").with("key", key.number);
        return Vec::from([(way, Cell::new(words, tint(way.from), key.moved().is_some()))]);
    }
    let mut ways: BTreeSet<Move> = cluster.keys.iter().filter_map(way_of).collect();
    let is_few = ways.len() <= WAYS_MAX;
    ways.retain(|way| is_few && !(cluster.is_changing() && cluster.is_needless(*way)));
    let look = |way: Move| {
        let mut look = bare(if cluster.is_needless(way) { Tint::Warning } else { Tint::Good });
        look.filled = !cluster.is_changing();
        if look.filled {
            look.text = counted("key-count", cluster.gains(way.to).filter(|it| *it == way).count());
        }
        (way, look)
    };
    ways.into_iter().map(look).collect()
}
