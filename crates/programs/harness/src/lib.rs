//! `faultline test`: starts a program once for each node, carries their messages, plays the
//! clients and the faults, and has the history checked.
//!
//! It **never** knows the simulator or the lab: all of it happens in real time, and what happened
//! is left as a recording. One thread decides everything; others only wait at pipes.

#![forbid(unsafe_code)]

mod options;
mod clock;
mod guard;
mod launch;
mod process;
mod program_file;
mod address;
mod node_log;
mod test_log;
mod node;
mod recorder;
mod nemesis;
mod clients;
mod test;
mod edn;
mod report;
mod store;

pub use guard::Guard;
pub use options::Options;
pub use report::Report;
pub use test::{Console, run};
