//! The last two jobs, and each time that a worker was given one of their tasks.

use super::Moment;
use crate::mapreduce::Task;
use crate::mapreduce::config::COORDINATOR;
use crate::mapreduce::protocol_info::note;
use crate::shared::presentation::service_lanes::next_crash;
use alloc::vec::Vec;
use faultline_kernel::illustration::Noted;
use faultline_kernel::{NodeId, Time};

/// The work of a node on a task; or, without a task, that of the coordinator on a job.
#[derive(Default)]
pub(super) struct Attempt {
    pub(super) node: NodeId,
    pub(super) task: Option<Task>,
    /// When its job began.
    pub(super) job: Time,
    pub(super) from: Time,
    pub(super) until: Option<Time>,
    pub(super) is_backup: bool,
    /// Whether it is a map task that another worker has had before.
    pub(super) is_repeated: bool,
    pub(super) is_finished: bool,
    /// Whether a crash has ended it, or has taken the counts that it made.
    pub(super) is_lost: bool,
}

impl Attempt {
    pub(super) fn is_map(&self) -> bool {
        matches!(self.task, Some(Task::Map(_)))
    }

    pub(super) fn is_reduce(&self) -> bool {
        matches!(self.task, Some(Task::Reduce(_)))
    }
}

fn task_of(told: &Noted) -> Option<Task> {
    let index = u32::try_from(told.number("number")?.checked_sub(1)?).ok()?;
    let [map_kind, _] = Task::Map(index).named();
    Some(if told.value("kind") == map_kind { Task::Map(index) } else { Task::Reduce(index) })
}

/// The earliest comes first.
pub(super) fn all(moment: &Moment<'_>) -> Vec<Attempt> {
    let endings = [note::FINISHES, note::IS_DONE];
    let notes =
        moment.notes(&[&endings[..], &[note::BEGINS, note::ASSIGNS, note::BACKS_UP]].concat());
    let mut begins = (0..notes.len()).filter(|place| notes[*place].kind == note::BEGINS);
    let (mut all, mut job) = (Vec::<Attempt>::new(), Time::ZERO);
    for told in &notes[begins.nth_back(1).unwrap_or(0)..] {
        let node = told.node_id("worker").unwrap_or(told.node);
        let is_ending = endings.contains(&told.kind);
        if let Some(open) = all.iter_mut().rfind(|it| it.node == node && it.until.is_none()) {
            open.until = Some(told.time);
            open.is_finished = is_ending;
        }
        if is_ending {
            continue;
        }
        if node == COORDINATOR {
            job = told.time;
        }
        let task = task_of(told);
        let is_repeated = all.iter().any(|it| it.is_map() && it.job == job && it.task == task);
        let is_backup = told.kind == note::BACKS_UP;
        let begun = Attempt { node, task, job, from: told.time, ..Attempt::default() };
        all.push(Attempt { is_backup, is_repeated, ..begun });
    }
    let crashes = moment.past.crashes();
    for attempt in &mut all {
        let Some(crash) = next_crash(&crashes, attempt.node, attempt.from) else { continue };
        // The counts of a map task are in the memory of its worker alone.
        attempt.is_lost = attempt.is_map() || attempt.until.is_none_or(|until| crash < until);
        attempt.until = attempt.until.into_iter().chain([crash]).min();
    }
    all
}
