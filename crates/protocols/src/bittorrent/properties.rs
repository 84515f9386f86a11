//! What must hold: every piece is right, and all pieces come.

use super::protocol_info::property;
use super::{BitTorrent, Config};
use crate::shared::declare::progress_deadlines::{is_late, stable_period, waiting_since};
use alloc::vec::Vec;
use faultline_kernel::{
    ClusterState, NodeId, PropertyChecker, Span, StablePeriod, Time, Violations,
};

/// What the checker remembers.
#[derive(Clone, Hash, Debug, Default)]
pub struct CheckerState {
    /// For each peer that lacks a piece that it can get: how many it has, and since when.
    waiting: Vec<Option<(usize, Time)>>,
}

impl PropertyChecker<BitTorrent> for CheckerState {
    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, BitTorrent>,
        violations: &mut Violations,
    ) {
        self.waiting.resize(cluster.storages.len(), None);
        let waiting = &mut self.waiting[changed.index()];
        let Some(node) = cluster.node(changed) else {
            *waiting = None;
            return;
        };
        if let Some(piece) = node.file.damaged.first() {
            violations.report(property::RIGHT_PIECES, u64::from(*piece), changed, None);
        }
        let config = cluster.config;
        let gives = |id: &NodeId| ![config.free_rider, config.damages].contains(&Some(*id));
        let mut givers = config.neighbours(changed).filter(gives).filter_map(|id| cluster.node(id));
        let lacks = givers.any(|giver| !giver.file.pieces.is_subset(&node.file.pieces));
        let count = node.file.pieces.len();
        *waiting = waiting_since(*waiting, lacks.then_some(count), cluster.now);
        let (Some((_, since)), Some(period)) = (*waiting, stable_period(cluster)) else { return };
        if is_late(cluster.now, period, since, deadline(config, period)) {
            violations.report(property::GETS_FILE, count as u64, changed, None);
        }
    }
}

/// Messages may have been lost, so the peer first has to begin anew. Then all other leechers may
/// have their turns before it.
fn deadline(config: &Config, period: StablePeriod) -> Span {
    let messages = 4 * period.max_delay.0;
    let turn = config.round().0 + config.patience().0 + messages;
    Span((u64::from(config.leechers) + 2) * turn)
}
