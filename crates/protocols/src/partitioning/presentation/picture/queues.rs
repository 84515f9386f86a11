//! The requests that wait at each server, below the router that has passed them on.

use super::COLUMNS_MAX;
use super::cluster::Cluster;
use crate::partitioning::config::ROUTER;
use crate::partitioning::node_state::Node;
use crate::partitioning::protocol_info::note;
use crate::shared::presentation::board::{add_box, part};
use crate::shared::presentation::service_cards::counted;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Cell, Phrase, Sign, Tint, Tree};

/// The key that `hot_percent` is about.
const HOT_KEY: u32 = 1;
/// How many places of a queue are shown.
const QUEUE_PLACES: usize = 24;

pub(super) fn board(cluster: &Cluster<'_>) -> Tree {
    let (moment, has_hot_key) = (cluster.moment, cluster.config.hot > 0);
    let passed = moment.notes(&[note::PASSES]);
    let hot = passed.iter().filter(|it| it.value("key") == HOT_KEY.into()).count();
    let title = counted("hot", hot).with("all", passed.len() as u64).with("key", HOT_KEY);
    let mut board = Tree::new(if has_hot_key { title } else { cluster.headline() });
    let heading = Cell::new(cluster.router_name(), Tint::Quiet, false);
    let router = add_box(&mut board, [0, 0, 100, 13], heading, Vec::new(), None);
    cluster.mark_if_down(ROUTER, &mut board.branches[router]);
    let request = |key: u32| {
        let is_hot = has_hot_key && key == HOT_KEY;
        let tint = if is_hot { Tint::Warning } else { Tint::Plain };
        let mut cell = Cell::new(Phrase::of(key), tint, is_hot);
        cell.sign = is_hot.then_some(Sign::new("Flame"));
        cell
    };
    let servers: Vec<NodeId> = cluster.config.all_servers().collect();
    let servers = moment.subject.choose(&servers, COLUMNS_MAX as usize);
    for (place, &server) in servers.iter().enumerate() {
        let queue: Vec<u32> = match moment.memory(server) {
            Some(Node::Server(memory)) => memory.queue.iter().map(|&(_, key, _)| key).collect(),
            Some(Node::Router(_)) | None => Vec::new(),
        };
        let is_hot = has_hot_key && cluster.keys_of(server).contains(&HOT_KEY);
        let tint = if is_hot { Tint::Warning } else { Tint::Quiet };
        let [left, width] = part([0, 100], place, servers.len(), 12);
        let chips = queue.iter().copied().take(QUEUE_PLACES).map(request).collect();
        let heading = Cell::new(Phrase::of(server), tint, is_hot);
        let line = Some(counted("waiting", queue.len()));
        let bin = add_box(&mut board, [left, 33, width, 67], heading, chips, line);
        cluster.mark_if_down(server, &mut board.branches[bin]);
        let count = passed.iter().filter(|it| it.node_id("server") == Some(server)).count();
        board.arrows.push((router, bin, Cell::new(counted("requests", count), tint, true)));
    }
    board
}
