//! How nodes are drawn. The ids used here have their texts in `en.ftl`.

use crate::mapreduce::coordinator::{Coordinator, Job};
use crate::mapreduce::node_state::Node;
use crate::mapreduce::protocol_info::role;
use crate::mapreduce::worker::{TaskPhase, Worker};
use crate::mapreduce::{Counts, Task, reduce_task};
use alloc::vec::Vec;
use faultline_kernel::{CellState, Field, NodeId, NodeSpec, NodeView, ShortText, StripCell, Value};

/// A node; `node` is `None` while it is down.
pub(crate) fn node_view(
    config: &crate::mapreduce::Config,
    node: Option<&Node>,
    member: &NodeSpec,
) -> NodeView {
    match node {
        Some(Node::Coordinator(coordinator)) => coordinator_view(coordinator),
        Some(Node::Worker(worker)) => worker_view(config, worker, member),
        None if member.class == "coordinator" => {
            NodeView { role: role::COORDINATOR, ..NodeView::default() }
        }
        None => NodeView { role: role::IDLE, ..NodeView::default() },
    }
}

fn count(length: usize) -> u32 {
    u32::try_from(length).unwrap_or(u32::MAX)
}

/// The coordinator, with the tasks that it has given out, each in the colour of its worker.
fn coordinator_view(coordinator: &Coordinator) -> NodeView {
    let Job { map_output, results, .. } = &coordinator.job;
    let maps = (0..).zip(map_output).filter_map(|(piece, at)| {
        let doing = || coordinator.assignments(Task::Map(piece)).next().map(|(worker, _)| worker);
        let state = if at.is_some() { CellState::Settled } else { CellState::Tentative };
        Some(task_cell(Task::Map(piece), at.or_else(doing)?, state))
    });
    let reduces = (0..).zip(results).filter_map(|(partition, result)| {
        let task = Task::Reduce(partition);
        match result {
            Some(_) => {
                Some(task_cell(task, crate::mapreduce::config::COORDINATOR, CellState::Settled))
            }
            None => {
                let (worker, _) = coordinator.assignments(task).next()?;
                Some(task_cell(task, worker, CellState::Tentative))
            }
        }
    });
    let mut fields = Vec::from([
        Field::memory("maps-done", count(map_output.iter().flatten().count())),
        Field::memory("reduces-done", count(results.iter().flatten().count())),
    ]);
    fields.extend(results.iter().flatten().flat_map(word_fields));
    NodeView {
        role: role::COORDINATOR,
        strip: maps.chain(reduces).collect(),
        fields,
        ..NodeView::default()
    }
}

fn task_cell(task: Task, worker: NodeId, state: CellState) -> StripCell {
    let text = match task {
        Task::Map(piece) => ShortText::format(format_args!("M{}", piece + 1)),
        Task::Reduce(partition) => ShortText::format(format_args!("R{}", partition + 1)),
    };
    StripCell { hue: u64::from(worker.0) + 1, text, state }
}

/// A worker, with the map tasks whose output it has.
fn worker_view(config: &crate::mapreduce::Config, worker: &Worker, member: &NodeSpec) -> NodeView {
    let task = worker.task.as_ref().filter(|task| task.phase != TaskPhase::Finished);
    let [kind, number] = task.map_or([Value::Nothing; 2], |task| task.task.named());
    let mut fields = Vec::from([Field::memory("task", kind), Field::memory("task-number", number)]);
    if config.slow_worker == Some(member.id) {
        fields.push(Field::memory("slow", config.work_of(member.id)));
    }
    if let Some(task) = worker.task.as_ref().filter(|task| matches!(task.task, Task::Reduce(_))) {
        fields.push(Field::memory("parts-read", task.pieces_read()));
        fields.extend(word_fields(&reduce_task::result(task)));
    }
    NodeView {
        role: task.map_or(role::IDLE, |task| match (task.task, task.phase) {
            (Task::Map(_), _) => role::MAPS,
            (Task::Reduce(_), TaskPhase::Reading) => role::READS,
            (Task::Reduce(_), _) => role::REDUCES,
        }),
        strip: map_cells(worker, member.id),
        fields,
        ..NodeView::default()
    }
}

fn map_cells(worker: &Worker, me: NodeId) -> Vec<StripCell> {
    let cell = |piece: &u32| task_cell(Task::Map(*piece), me, CellState::Settled);
    worker.map_output.keys().map(cell).collect()
}

/// A line for each word, such as `wood: 4`.
fn word_fields(counts: &Counts) -> Vec<Field> {
    let field = |(word, count): (&&str, &u32)| {
        Field::memory("word", ShortText::format(format_args!("{word}: {count}")))
    };
    counts.iter().map(field).collect()
}

/// Words and how often they occur, as fields of a message.
pub(crate) fn words(counts: &Counts) -> impl Iterator<Item = (&'static str, Value)> {
    word_fields(counts).into_iter().map(|field| (field.id, field.value))
}
