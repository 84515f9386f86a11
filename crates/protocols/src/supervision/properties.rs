//! What must hold at every moment, checked whenever a node has changed.

use super::config::TOP;
use super::node_state::{Life, LifeState, Node};
use super::protocol_info::property;
use super::supervisor::{ChildState, Supervisor};
use super::{Config, Supervision};
use crate::shared::declare::progress_deadlines::{is_late, stable_period};
use alloc::vec::Vec;
use faultline_kernel::{
    ClusterState, NodeId, PropertyChecker, Span, StablePeriod, Time, Violations,
};

/// What the checker remembers.
#[derive(Clone, Hash, Debug, Default)]
pub struct CheckerState {
    /// What each actor was when it was checked last.
    lives: Vec<Option<Life>>,
    /// Since when some actor has not been running, or when the last one has failed.
    incomplete_since: Option<Time>,
}

impl PropertyChecker<Supervision> for CheckerState {
    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, Supervision>,
        violations: &mut Violations,
    ) {
        if let Some(Node::Supervisor(supervisor)) = cluster.node(changed) {
            check_supervisor(supervisor, changed, cluster.config, violations);
        }
        self.lives.resize(cluster.storages.len(), None);
        let life = cluster.node(changed).map(Node::life);
        let before = core::mem::replace(&mut self.lives[changed.index()], life);
        let has_failed = life != before && life.is_none_or(|life| life.state == LifeState::Failed);
        let runs = |life: &Option<Life>| life.is_some_and(Life::is_running);
        self.incomplete_since = match self.incomplete_since {
            _ if self.lives.iter().all(runs) => None,
            Some(since) if !has_failed => Some(since),
            _ => Some(cluster.now),
        };
        // If the top supervisor has given up, nothing is promised any more.
        let top_runs = matches!(
            cluster.node(TOP),
            Some(Node::Supervisor(top)) if top.life.is_running() && top.ending.is_none()
        );
        let (Some(since), Some(period)) = (self.incomplete_since, stable_period(cluster)) else {
            return;
        };
        if top_runs && is_late(cluster.now, period, since, deadline(cluster.config, period)) {
            let missing = self.lives.iter().position(|life| !runs(life)).unwrap_or(0);
            let missing = NodeId(u32::try_from(missing).unwrap_or(0));
            violations.report(property::RESTARTED_IN_TIME, since.0, missing, None);
        }
    }
}

/// Checks what a supervisor has done about failures.
fn check_supervisor(
    supervisor: &Supervisor,
    node: NodeId,
    config: &Config,
    violations: &mut Violations,
) {
    if !supervisor.life.is_running() || supervisor.ending.is_some() {
        return;
    }
    let restarts = supervisor.restarts.len();
    if restarts > config.restarts_max as usize {
        violations.report(property::GIVES_UP, restarts as u64, node, None);
    }
    let children = &supervisor.children;
    if children.iter().any(|child| child.state != ChildState::Running) {
        return;
    }
    // Every actor that the strategy names was started after the failure, and no others were.
    for (place, child) in children.iter().enumerate() {
        let concerning = children.iter().enumerate().filter(|(failed, other)| {
            other.failures > 0 && config.strategy.restarts(place, *failed)
        });
        let mut starts_max = 1;
        let mut is_old = false;
        for (_, failed) in concerning {
            starts_max += failed.failures;
            is_old |= child.address <= failed.failed_at;
        }
        if is_old || child.starts > starts_max {
            let starts = child.starts.into();
            violations.report(property::STRATEGY_KEPT, starts, child.node, Some(node));
        }
    }
}

/// In the worst case the supervisor of the workers stops all of them and gives up, and is restarted
/// by the one above. Each step takes a message and its reply. One may have been lost before.
/// Each worker may need its time to stop, before the supervisor gives up and after.
fn deadline(config: &Config, period: StablePeriod) -> Span {
    let steps = 4 * (u64::from(config.workers) + 2);
    let cleanups = 2 * u64::from(config.workers) * config.cleanup.unwrap_or_default().0;
    Span(3 * config.retry.0 + cleanups + steps * 2 * period.max_delay.0)
}
