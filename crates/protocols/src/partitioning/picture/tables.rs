//! The tables: remainders, bids, places in the list, and queues.

use super::{Cluster, HOT_KEY, letter, tint};
use crate::partitioning::node_state::Node;
use crate::partitioning::{Partitioning, owner};
use crate::shared::ring_position::BITS;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Cell, Column, Grid, Illustrated, Phrase, Tint};

/// How many keys have a column of bids.
const BID_COLUMNS: usize = 5;
/// How many places of a queue are shown.
const QUEUE_PLACES: usize = 20;

/// The requests that wait at each server, each as its key.
pub(super) fn queues(moment: &Illustrated<'_, Partitioning>) -> Grid {
    let servers: Vec<NodeId> = moment.config.all_servers().collect();
    let mut grid = Grid::new(Phrase::new("queues"), &servers);
    let look =
        |words, is_hot| Cell::new(words, if is_hot { Tint::Warning } else { Tint::Plain }, is_hot);
    for place in 0..QUEUE_PLACES {
        let cell = |server: &NodeId| {
            let Some(Node::Server(it)) = &moment.storages[server.index()].node else { return None };
            let key = it.queue.get(place)?.1;
            Some(match it.queue.len() - place {
                more @ 2.. if place + 1 == QUEUE_PLACES => {
                    look(Phrase::new("more").with("count", more as u64), false)
                }
                _ => look(Phrase::of(key), key == HOT_KEY && moment.config.hot > 0),
            })
        };
        let cells: Vec<_> = servers.iter().map(cell).collect();
        if cells.iter().any(Option::is_some) {
            grid.columns.push(Column::new(Phrase::default(), cells));
        }
    }
    grid.key =
        [look(Phrase::new("for-hot-key"), true), look(Phrase::new("for-other-key"), false)].into();
    grid.slots = QUEUE_PLACES;
    grid
}

impl Cluster<'_> {
    /// The server of each key before the last change, and after it once keys have moved.
    pub(super) fn remainders(&self) -> Grid {
        let has_changed = self.before.servers != self.list.servers;
        let has_moved = self.keys.iter().any(|key| key.moved().is_some());
        let counts = [&self.before, &self.list].map(|list| list.servers.len().max(1) as u32);
        let name = |count: u32| Phrase::new("modulo").with("servers", count);
        let second = if has_changed { name(counts[1]) } else { Phrase::default() };
        let mut grid = Grid::with_rows(
            Phrase::new("remainders"),
            [(name(counts[0]), None), (second, None)].into(),
        );
        if has_moved {
            grid = grid.with_key("has-moved", "has-stayed");
        }
        for key in &self.keys {
            let cell = |server, count: u32| {
                let mut cell = Cell::new(
                    Phrase::of(letter(server)),
                    tint(server),
                    key.moved().is_some() || !has_moved,
                );
                cell.above = Some(Phrase::of(key.number % count));
                cell
            };
            let after = match has_moved {
                true => key.holder().map(|it| cell(it, counts[1])),
                false => has_changed.then(unknown),
            };
            let cells = [key.before.map(|it| cell(it, counts[0])), after];
            grid.columns.push(Column::new(Phrase::of(key.number), cells.into()));
        }
        grid
    }

    /// The bid of each server in the list for some keys, in thousandths of the highest possible
    /// one. The owner before the last change keeps its colour.
    pub(super) fn bids(&self) -> Grid {
        let servers: Vec<NodeId> = self.config.all_servers().collect();
        let mut grid = Grid::new(Phrase::new("bids"), &servers).with_key("highest", "lower");
        let stride = self.keys.len().div_ceil(BID_COLUMNS).max(1);
        for key in self.keys.iter().skip(stride - 1).step_by(stride) {
            let winner = self.config.owner(&self.list, key.number);
            let cell = |server: &NodeId| {
                let is_its = |it: &u32| self.config.server_named(&self.list, *it) == Some(*server);
                let bid = owner::bid(key.number, (0..self.config.servers).find(is_its)?);
                let has_won = *server == winner || Some(*server) == key.before;
                let colour = if has_won { tint(*server) } else { Tint::Quiet };
                let bid = Phrase::of((u32::from(bid.0) * 1_000) >> BITS);
                let words = match has_won && *server != winner {
                    true => Phrase::new("outbid").with_phrase("bid", bid),
                    false => bid,
                };
                Some(Cell::new(words, colour, *server == winner))
            };
            grid.columns.push(Column::new(
                Phrase::new("key").with("key", key.number),
                servers.iter().map(|it| cell(it).or_else(|| Some(unknown()))).collect(),
            ));
        }
        grid
    }
}

fn unknown() -> Cell {
    Cell::new(Phrase::new("unknown"), Tint::Quiet, false)
}
