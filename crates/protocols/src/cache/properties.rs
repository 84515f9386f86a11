//! What must hold at every moment, checked whenever a node has changed.

use super::config::{Config, ORIGIN};
use super::node_state::{ClientAnswer, Edge};
use super::protocol_info::property;
use super::{Caching, Node};
use crate::shared::collections::ttl_cache::Originals;
use crate::shared::declare::progress_deadlines::{is_late, stable_period, waiting_since};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::{
    ClusterState, NodeId, PropertyChecker, RequestId, Span, StablePeriod, Time, Violations,
};

/// What the checker remembers.
#[derive(Clone, Hash, Debug, Default)]
pub struct CheckerState {
    /// The versions that the pages have had, and until when.
    originals: Originals<u32, u32>,
    edges: Vec<ObservedEdge>,
    /// The last change that a client believes to be stored, and that only the origin has.
    stored: Option<RequestId>,
    /// The longest queue of the origin so far.
    queue_max: u64,
}

/// What the checker remembers of an edge.
#[derive(Clone, Hash, Debug, Default)]
struct ObservedEdge {
    /// How many requests it had answered from its cache.
    hits: u32,
    /// The changes that clients believe to be stored, and that the edge still has to send.
    promised: BTreeSet<RequestId>,
    /// Its first open request, and since when that has been the first.
    first: Option<(RequestId, Time)>,
}

impl PropertyChecker<Caching> for CheckerState {
    const WATCHES_CLIENTS: bool = true;

    fn on_answer(
        &mut self,
        node: NodeId,
        (id, answer): (RequestId, &ClientAnswer),
        cluster: &ClusterState<'_, Caching>,
        violations: &mut Violations,
    ) {
        let is_at_edge =
            matches!(cluster.node(node), Some(Node::Edge(edge)) if edge.writes.contains_key(&id));
        if *answer == ClientAnswer::Written && !is_at_edge {
            self.stored = Some(id);
            check_stored(self, node, cluster, violations);
        }
    }

    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, Caching>,
        violations: &mut Violations,
    ) {
        self.edges.resize(cluster.storages.len(), ObservedEdge::default());
        if changed == ORIGIN {
            check_stored(self, changed, cluster, violations);
            let pages = &cluster.disk(ORIGIN).pages;
            self.originals.observe_disk(pages, |_| 1, cluster.now);
            for page in pages.keys() {
                self.originals.forget(*page, 0, cluster.config.ttl, cluster.now);
            }
            if let Some(Node::Origin(origin)) = cluster.node(ORIGIN) {
                self.queue_max = self.queue_max.max(origin.queue.len() as u64);
            }
            return;
        }
        let edge = match cluster.node(changed) {
            Some(Node::Edge(edge)) => Some(edge),
            Some(Node::Origin(_)) | None => None,
        };
        check_promises(self, changed, edge, cluster, violations);
        if let Some(edge) = edge {
            check_age(self, changed, edge, cluster, violations);
            check_first_request(self, changed, edge, cluster, violations);
        }
    }
}

/// A change that an edge has promised to store is gone: the origin must have it.
fn check_promises(
    state: &mut CheckerState,
    changed: NodeId,
    edge: Option<&Edge>,
    cluster: &ClusterState<'_, Caching>,
    violations: &mut Violations,
) {
    let writes = edge.into_iter().flat_map(|edge| &edge.writes);
    let promised: BTreeSet<RequestId> =
        writes.filter(|(_, write)| write.is_answered).map(|(id, _)| *id).collect();
    let before = core::mem::replace(&mut state.edges[changed.index()].promised, promised);
    for id in &before - &state.edges[changed.index()].promised {
        state.stored = Some(id);
        check_stored(state, changed, cluster, violations);
    }
}

/// The origin has the last change that was left to it. A lost disk takes all changes with it.
fn check_stored(
    state: &CheckerState,
    changed: NodeId,
    cluster: &ClusterState<'_, Caching>,
    violations: &mut Violations,
) {
    if let Some(lost) = state.stored.filter(|id| !cluster.disk(ORIGIN).may_have(*id)) {
        violations.report(property::CHANGES_SURVIVE, lost.0.into(), changed, None);
    }
}

/// A client has got a page from the cache. Its version was replaced less than a time to live ago.
fn check_age(
    state: &mut CheckerState,
    changed: NodeId,
    edge: &Edge,
    cluster: &ClusterState<'_, Caching>,
    violations: &mut Violations,
) {
    let known = core::mem::replace(&mut state.edges[changed.index()].hits, edge.hits);
    let Some((page, version)) = edge.last_hit.filter(|_| edge.hits != known) else { return };
    let wrong_for = state.originals.wrong_for(page, version, 1, cluster.now);
    if wrong_for.is_none_or(|wrong_for| wrong_for > cluster.config.ttl) {
        violations.report(property::NEVER_TOO_OLD, page.into(), changed, Some(ORIGIN));
    }
}

/// If some request is never answered, it becomes the first open one at some time, and remains it.
fn check_first_request(
    state: &mut CheckerState,
    changed: NodeId,
    edge: &Edge,
    cluster: &ClusterState<'_, Caching>,
    violations: &mut Violations,
) {
    let first = edge.reads.keys().chain(edge.writes.keys()).min().copied();
    let observed = &mut state.edges[changed.index()].first;
    *observed = waiting_since(observed.take(), first, cluster.now);
    let (Some((request, since)), Some(period)) = (*observed, stable_period(cluster)) else {
        return;
    };
    if is_late(cluster.now, period, since, deadline(cluster.config, state.queue_max, period)) {
        violations.report(property::ANSWERED_IN_TIME, request.0.into(), changed, None);
    }
}

/// If a fault has destroyed a message, the edge repeats it after its time. Then the question waits
/// behind no more others than there have ever been in the queue.
fn deadline(config: &Config, queue_max: u64, period: StablePeriod) -> Span {
    const RETRIES: u64 = 3;
    const MESSAGES: u64 = 6;
    let queue = (queue_max + 1) * config.work.unwrap_or_default().0;
    Span(RETRIES * config.retry.0 + MESSAGES * period.max_delay.0 + queue)
}
