//! What must hold: the result is right, and it comes.

use super::config::COORDINATOR;
use super::coordinator::{Coordinator, Job};
use super::protocol_info::property;
use super::word_count::{self, Counts};
use super::{Config, MapReduce, Node};
use crate::shared::declare::progress_deadlines::is_late;
use alloc::vec::Vec;
use faultline_kernel::{
    ClusterState, NodeId, PropertyChecker, Span, StablePeriod, Time, Violations,
};

/// What the checker remembers.
#[derive(Clone, Hash, Debug, Default)]
pub struct CheckerState {
    /// The last job whose result was checked.
    checked: Option<Time>,
    /// The job that runs, and since when it could get on: since it began, or since the last node
    /// crashed or restarted.
    running: Option<(Time, Time)>,
    /// The nodes that are up.
    up: Vec<bool>,
}

impl PropertyChecker<MapReduce> for CheckerState {
    fn check(
        &mut self,
        changed: NodeId,
        cluster: &ClusterState<'_, MapReduce>,
        violations: &mut Violations,
    ) {
        self.up.resize(cluster.storages.len(), false);
        let is_up = cluster.node(changed).is_some();
        if core::mem::replace(&mut self.up[changed.index()], is_up) != is_up {
            self.running = self.running.map(|(job, _)| (job, cluster.now));
        }
        let Some(Node::Coordinator(coordinator)) = cluster.node(COORDINATOR) else {
            self.running = None;
            return;
        };
        let job = &coordinator.job;
        if job.client.is_some() {
            let known = self.running.filter(|(began_at, _)| *began_at == job.began_at);
            let (_, since) = *self.running.insert(known.unwrap_or((job.began_at, cluster.now)));
            check_deadline(coordinator, since, cluster, violations);
            return;
        }
        self.running = None;
        if !job.results.is_empty() && Some(job.began_at) != self.checked {
            self.checked = Some(job.began_at);
            check_result(job, cluster.config, violations);
        }
    }
}

/// The result is that of one machine, and each word stands in the result of one reduce task.
fn check_result(job: &Job, config: &Config, violations: &mut Violations) {
    let results: Vec<&Counts> = job.results.iter().flatten().collect();
    let sums = word_count::reduce(results.iter().copied());
    if sums != word_count::count_alone(config) {
        violations.report(property::SAME_RESULT, job.began_at.0, COORDINATOR, None);
    }
    if results.iter().map(|counts| counts.len()).sum::<usize>() != sums.len() {
        violations.report(property::ONE_PLACE, job.began_at.0, COORDINATOR, None);
    }
}

/// The job is done in time if the coordinator and one worker are up, whatever was lost before.
fn check_deadline(
    coordinator: &Coordinator,
    since: Time,
    cluster: &ClusterState<'_, MapReduce>,
    violations: &mut Violations,
) {
    let Some(period) = cluster.stable_period else { return };
    let running = cluster.config.workers().filter(|worker| cluster.node(*worker).is_some());
    let workers = running.count() as u64;
    let silences = coordinator.workers.values().map(|worker| worker.silence_max(cluster.config));
    let within =
        deadline(cluster.config, workers.max(1), silences.max().unwrap_or_default(), period);
    if workers > 0 && is_late(cluster.now, period, since, within) {
        violations.report(property::DONE_IN_TIME, coordinator.job.began_at.0, COORDINATOR, None);
    }
}

/// In the worst case all map tasks are done twice, and all of that again for each false suspicion.
fn deadline(config: &Config, workers: u64, silence_max: Span, period: StablePeriod) -> Span {
    const MESSAGES_PER_TASK: u64 = 4;
    let slowest = config.workers().map(|worker| config.work_of(worker)).max().unwrap_or_default();
    let tasks_in_a_row = |tasks: u32| {
        u64::from(tasks).div_ceil(workers) * (slowest.0 + MESSAGES_PER_TASK * period.max_delay.0)
    };
    let until_noticed = 2 * silence_max.0;
    let tasks = 2 * tasks_in_a_row(config.map_tasks) + tasks_in_a_row(config.reduce_tasks);
    let attempts = 1 + workers * false_suspicions_max(config, period);
    Span((until_noticed + tasks).saturating_mul(attempts))
}

/// How often a running worker can be taken to have failed, until the coordinator allows it two
/// intervals of pings and a round trip.
fn false_suspicions_max(config: &Config, period: StablePeriod) -> u64 {
    if config.ping > period.max_delay {
        return 0;
    }
    let silence = 2 * (config.ping.0 + period.max_delay.0);
    2 + u64::from(silence.div_ceil(config.silence_max().0).ilog2())
}
