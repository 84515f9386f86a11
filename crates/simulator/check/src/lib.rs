//! The linearizability checker. Is there an order of the clients' operations, each at one instant
//! between its call and its response, in which a single copy of the data gives the same responses?
//!
//! The search goes back to Wing and Gong, "Testing and verifying concurrent objects", 1993. Two
//! ideas are from Lowe, "Testing for linearizability", 2017: it remembers the states it has
//! visited, and puts an operation in order only when a response needs it. Each key has a history of
//! its own that is checked alone (Herlihy and Wing, "Linearizability: a correctness condition for
//! concurrent objects", 1990, theorem 1).
//!
//! [`transactions`] checks histories of transactions over several keys.
//!
//! It **never** knows a protocol or a simulator: a history is all it sees.

#![forbid(unsafe_code)]

mod history_line;
mod fixed_hasher;
mod history;
mod operation;
mod value_interner;
mod verdict;
mod visibility;
mod step_budget;
mod local_violation;
mod narrowed;
mod search;
mod timeline;
mod lookahead;
mod slot_set;
pub mod transactions;

pub use history::{History, Model};
pub use history_line::{HistoryError, HistoryLine, LineKind, OpFunction};
pub use verdict::{CheckResult, Verdict, check, check_with_progress};
