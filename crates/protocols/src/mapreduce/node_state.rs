//! What nodes keep in memory, their timers, and what clients may ask.

use super::config::COORDINATOR;
use super::coordinator::Coordinator;
use super::worker::Worker;
use faultline_kernel::{ProtocolAnswer, ProtocolRequest, TimerName};
use serde::{Deserialize, Serialize};

/// Memory. Nothing is on disk.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// The coordinator.
    Coordinator(Coordinator),
    /// A worker.
    Worker(Worker),
}

/// The timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// The worker has done its task.
    #[timer(shown)]
    Work,
    /// Part of what a reduce task reads may be lost.
    Retry,
    /// The coordinator asks whether the workers are still there.
    Ping,
}

/// What a client may ask.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(rename_all = "kebab-case")]
pub enum Request {
    /// How often does each word occur in the text?
    CountWords,
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// All words are counted.
    #[answer(done)]
    Counted,
    /// Another job is not finished yet.
    Busy,
    /// Only the coordinator begins a job.
    #[answer(redirect = COORDINATOR)]
    NotCoordinator,
}
