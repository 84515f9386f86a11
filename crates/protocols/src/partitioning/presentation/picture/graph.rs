//! The graph: the keys of each server, and whom the router waits for.

use super::{Cluster, letter, tint};
use crate::partitioning::config::ROUTER;
use crate::partitioning::protocol_info::note;
use crate::shared::presentation::picture_parts::named;
use crate::shared::presentation::service_cards::{cells, counted};
use crate::shared::presentation::service_graph::{linked, number_row, set_status};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Cell, Graph, Illustration, Participation, Phrase, Row, Sign, Structure, Tint, Trail,
};

pub(super) fn picture(cluster: &Cluster<'_>) -> Illustration {
    let servers: Vec<NodeId> = cluster.config.all_servers().collect();
    // A change of the list makes the last read old news.
    let last = cluster.moment.notes(&[note::PASSES, note::ADDS, note::REMOVES]).pop();
    let read = last.filter(|noted| noted.kind == note::PASSES);
    let read = read.and_then(|read| read.node_id("server").zip(read.number("key")));
    let mut cards = vec![router_card(cluster, read)];
    for &server in &servers {
        let asked = read.filter(|(owner, _)| *owner == server).map(|(_, key)| key);
        cards.push(server_card(cluster, server, asked));
    }
    let links = servers.iter().filter_map(|server| link(cluster, *server)).collect();
    let tiers = Structure::Tiers(vec![vec![ROUTER], servers]);
    let mut picture = linked(cards, links, tiers, Graph::of_boxes(2).needing(1, vec![ROUTER]));
    picture.tally = Some((cluster.headline(), Tint::Plain));
    picture
}

/// `read` is the server and the key of the last read.
fn router_card(cluster: &Cluster<'_>, read: Option<(NodeId, u64)>) -> Card {
    let mut card = Card::new(Sign::new("Split"), Some(Phrase::new("router")));
    let Some(router) = cluster.router else { return card };
    let routes = |server, key: u64| {
        Phrase::new("routes").with("key", key).with("letter", letter(cluster, server))
    };
    let status = match (cluster.open_request(), router.last_missing, read) {
        (Some(open), ..) => match open.server {
            Some(server) => routes(server, open.key.into()),
            None => Phrase::new("holds").with("key", open.key),
        },
        (None, None, Some((server, key))) => routes(server, key),
        _ if cluster.is_changing() => Phrase::new("changes"),
        (None, Some(key), _) => Phrase::new("missed").with("key", key),
        (None, None, None) => counted("lists", cluster.list.servers.len()),
    };
    set_status(&mut card, status, Tint::Plain);
    card.rows.push(number_row("open", router.open.len()).showing(&["open"]));
    card
}

fn server_card(cluster: &Cluster<'_>, server: NodeId, asked: Option<u64>) -> Card {
    let (count, gained) = (cluster.keys_of(server).len(), cluster.gains(server).count());
    let is_listed = cluster.list.contains(server);
    let status = match (is_listed, cluster.before.contains(server)) {
        _ if gained > 0 => counted("with-new", count).with("new", gained as u64),
        (true, _) => counted("key-count", count),
        (false, true) if cluster.is_changing() => Phrase::new("leaves"),
        (false, true) => Phrase::new("removed"),
        (false, false) => Phrase::new("unused"),
    };
    let name = Phrase::new("server").with("letter", letter(cluster, server));
    let colour = if is_listed || count > 0 { tint(server) } else { Tint::Quiet };
    let mut card = named(Sign::SERVER, name, status, Some(colour));
    if !is_listed && count == 0 {
        card.participation = Participation::Outside;
    }
    card.rows.extend(keys(cluster, server, asked));
    card
}

/// The key that was asked for comes first, and then those that have moved here. These keep the
/// colour of their former server.
fn keys(cluster: &Cluster<'_>, server: NodeId, asked: Option<u64>) -> Option<Row> {
    let former = |key: u32| cluster.keys[key as usize - 1].before.unwrap_or(server);
    let mut keys: Vec<u32> = cluster.keys_of(server).iter().copied().collect();
    keys.sort_by_key(|key| (asked != Some(u64::from(*key)), former(*key) == server));
    let shown = keys.iter().map(|key| Cell::new(Phrase::of(*key), tint(former(*key)), true));
    (!keys.is_empty()).then(|| Row::new(Phrase::default(), cells(shown, keys.len())).on_disk())
}

/// The line from the router to a server on its list, with what the router wants from it.
fn link(cluster: &Cluster<'_>, server: NodeId) -> Option<Trail> {
    let arrow = Trail::arrow(ROUTER, server, tint(server));
    if let Some(open) = cluster.open_request().filter(|open| open.server == Some(server)) {
        Some(arrow.weak().saying(Phrase::new("waits-for-key").with("key", open.key)))
    } else if cluster.router.is_some_and(|router| router.change.unfinished.contains(&server)) {
        Some(arrow.weak().saying(Phrase::new("waits-for")))
    } else {
        cluster.list.contains(server).then(|| Trail::line(ROUTER, server))
    }
}
