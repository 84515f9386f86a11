//! The exhaustive search: every order of messages, timeouts and crashes within bounds, breadth
//! first, on the unchanged handlers and checker of a protocol.
//!
//! Millions of states are made of a few thousand different parts. So every part gets a number, and
//! a handler runs only once for each state of its node and each trigger:
//!
//! ```text
//! adapter.rs      memories, disks, messages and checkers; the only code compiled per protocol
//! transitions.rs  what one node does in one step
//! clusters.rs     all nodes together, and the checker
//! successors.rs   a state: a cluster, the messages in flight, and the budgets that are left
//! search.rs       all states
//! walks.rs        instead of all states: random runs, which can be much longer
//! ```
//!
//! This crate **never** knows a protocol, the simulator or a text. Its clocks stand still, so the
//! caller must replay a [`Path`] in the simulator before trusting it.

#![no_std]
#![forbid(unsafe_code)]

extern crate alloc;

mod adapter;
mod clusters;
mod handlers;
mod index;
mod path;
mod search;
mod setup;
mod states;
mod successors;
mod transitions;
mod walks;

pub use path::{Action, Path, SentMessage, Step};
pub use search::{Ending, Search};
pub use setup::{Explorer, Limit, Setup};
pub use walks::Walks;
