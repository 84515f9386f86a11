//! The graph: who holds the lock with which token, and what the store has accepted or refused.

use super::{Moment, cards};
use crate::locks::config::{FIRST_WORKER, LOCK_SERVICE, STORE};
use crate::locks::{TaskPhase, WorkerTask};
use crate::shared::presentation::service_graph::{linked, needing_each};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Illustration, Phrase, Structure, Tint, Trail};

pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let workers = moment.node_ids().split_off(FIRST_WORKER.index());
    let links = workers.iter().flat_map(|worker| links(moment, *worker)).collect();
    let all = [vec![LOCK_SERVICE], vec![STORE], workers.clone()];
    let needed = if moment.config.compare_and_set { &all[1..] } else { &all[..] };
    let tiers = Structure::Tiers(vec![vec![LOCK_SERVICE], workers, vec![STORE]]);
    let mut picture = linked(cards::cards(moment), links, tiers, needing_each(3, needed));
    picture.hue_field = Some("token");
    picture
}

/// A worker's lease, and an arrow to the node that it is waiting for.
fn links(moment: &Moment<'_>, worker: NodeId) -> Vec<Trail> {
    let task = cards::task(moment, worker);
    let waits_for = |node| Trail::arrow(worker, node, Tint::Plain).saying(Phrase::new("waits"));
    let mut store = Trail::line(worker, STORE);
    let mut service = from_service(moment, worker, task.map_or(0, WorkerTask::token));
    match task.map(|task| task.phase) {
        Some(TaskPhase::Reading | TaskPhase::Writing(_)) => store = waits_for(STORE),
        Some(TaskPhase::Asking(_) | TaskPhase::WaitsForLock) => service = waits_for(LOCK_SERVICE),
        Some(TaskPhase::Working(_) | TaskPhase::Checked(_)) | None => {}
    }
    if moment.config.compare_and_set { vec![store] } else { vec![store, service] }
}

fn from_service(moment: &Moment<'_>, worker: NodeId, own_token: u64) -> Trail {
    let lock = &moment.storages[LOCK_SERVICE.index()].disk.lock;
    let arrow = |tint| Trail::arrow(LOCK_SERVICE, worker, tint);
    if lock.holder == Some(worker) {
        arrow(Tint::Hue(lock.token)).saying(Phrase::new("lends").with("token", lock.token))
    } else if own_token > 0 {
        arrow(Tint::Warning).weak().saying(Phrase::new("has-expired"))
    } else {
        Trail::line(LOCK_SERVICE, worker)
    }
}
