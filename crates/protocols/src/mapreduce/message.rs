//! The tasks, and the messages.

use super::presentation::show::words;
use super::word_count::Counts;
use alloc::vec::Vec;
use faultline_kernel::{MessageKind, MessageView, NodeId, ProtocolMessage, Time, Value};

/// A task of a job.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Task {
    /// To count the words of this piece of the text.
    Map(u32),
    /// To add up the counts of the words in this partition.
    Reduce(u32),
}

/// A message about one job.
///
/// ```text
/// coordinator                               worker A
///  │── Assign { Map(0) } ──────────────────────►│  it counts the words, and keeps the result,
///  │◄───────────────────────── Done { Map(0) } ─│  one part for each reduce task
///
/// coordinator             worker B          worker A
///  │── Assign { Reduce(0) } ─►│                 │  when all map tasks are finished
///                             │── Read ────────►│  B reads its part from each worker
///                             │◄────── Output ──│
///  │◄─ Done { Reduce(0) } ────│  it adds up the counts of each word
///
/// coordinator                               every worker
///  │── Ping ───────────────────────────────────►│  is it still there?
///  │◄──────────────────────────────────── Alive │
/// ```
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Message {
    /// When the job began, by the clock of the coordinator. This tells it from all others.
    pub job: Time,
    /// What it says.
    pub content: Content,
}

impl ProtocolMessage for Message {
    const KINDS: &'static [MessageKind] = Content::KINDS;

    fn kind(&self) -> u8 {
        self.content.kind()
    }

    fn view(&self) -> MessageView {
        self.content.view()
    }
}

/// What a message says.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Content {
    /// The worker is to do this task, and no other one any more.
    #[message(
        Square, 'M', Request, id = "map",
        when = { task: Task::Map(_), .. },
        fields(task_number = task.named()[1]),
    )]
    #[message(Diamond, 'R', Request, id = "reduce")]
    Assign {
        /// The task.
        task: Task,
        /// For a reduce task: where the output of each map task is.
        sources: Vec<NodeId>,
    },
    /// Is the worker still there?
    #[message(Round, 'P', Request, routine, row = 6, fields())]
    Ping {
        /// What it should have begun by now. If it has not, a message was lost, or it was down.
        assignment: Option<(Task, Vec<NodeId>)>,
    },
    /// It is.
    #[message(Round, 'P', Reply, routine, row = 7, fields())]
    Alive {
        /// When the worker was last started, by its own clock.
        started_at: Time,
    },
    /// The worker has finished a task.
    #[message(
        Square, 'M', Reply, id = "map-done", row = 1,
        when = { task: Task::Map(_), .. },
        fields(task_number = task.named()[1], ..words(counts)),
    )]
    #[message(Diamond, 'R', Reply, id = "reduce-done")]
    Done {
        /// When the worker was last started, by its own clock.
        started_at: Time,
        /// The task.
        task: Task,
        /// The result of a reduce task. That of a map task stays with the worker.
        counts: Counts,
    },
    /// A reduce task needs its part of what the receiver has counted.
    #[message(Triangle, 'C', Request, fields(partition = partition + 1))]
    Read {
        /// The number of the reduce task.
        partition: u32,
    },
    /// Answer to `Read`.
    #[message(
        Triangle, 'C', Reply,
        fields(
            partition = partition + 1,
            ..words(&super::word_count::reduce(parts.iter().map(|(_, counts)| counts))),
        ),
    )]
    Output {
        /// The number of the reduce task.
        partition: u32,
        /// The counts of its words, for each map task whose output the sender has.
        parts: Vec<(u32, Counts)>,
    },
}

impl Task {
    /// What kind of task it is, as a word of the message catalogue, and its number from 1.
    pub(super) fn named(self) -> [Value; 2] {
        match self {
            Self::Map(piece) => [Value::Word("map"), (piece + 1).into()],
            Self::Reduce(partition) => [Value::Word("reduce"), (partition + 1).into()],
        }
    }
}
