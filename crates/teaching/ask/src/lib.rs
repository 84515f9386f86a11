//! Answers a reader's own questions: about a situation, a changed algorithm, or gossip.
//!
//! It **never** knows the DOM, and it never says yes before the simulator has played a run that
//! shows it.

#![forbid(unsafe_code)]

// A folder imports only those before it: see “Layers” in the README.
mod texts;
mod answer;
mod state;
mod player;
mod raft;
mod paxos;
mod paste;
mod situation;
mod cluster_size;
mod inquiry;
pub mod changes;
pub mod spread;

pub use answer::{Answer, Bracket, Column, Place, Question, Remark, Verdict};
pub use inquiry::{Inquiry, StartWarning, start_warning};
pub use situation::{Cell, Edit, Example, Group, Reading, Row, Situation, Table};
