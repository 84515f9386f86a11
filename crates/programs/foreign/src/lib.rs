//! What page and terminal share when they run code that is not ours: Maelstrom's node protocol,
//! the requests of its workloads, its services, the checkers, and recordings.
//!
//! It **never** knows the simulator, a process or a clock. Time and random draws are arguments, so
//! the same code serves a run in virtual time and a test in real time.

#![forbid(unsafe_code)]

pub mod host;
mod message;
mod operation;
mod time_scale;
mod topology;
mod workload;
mod plan;
mod service;
mod verdict;
pub mod evidence;
mod check;
pub mod recording;

pub use check::{Demands, check_history, remarks_on_replies, without_omissions};
pub use evidence::Evidence;
pub use faultline_check::transactions::ConsistencyModel;
pub use message::{LINE_BYTES_MAX, Message, error_body, error_code, excerpt};
pub use operation::{Operation, Outcome};
pub use plan::{ClientState, FollowUp, Plan, PlannedRequests};
pub use service::{Service, ServiceKind};
pub use time_scale::{STEP_US, TimeScale};
pub use topology::Topology;
pub use verdict::{FINDINGS_MAX, Fault, Finding, Validity, Verdict};
pub use workload::Workload;
