//! The protocols: one folder for each, all with the same structure.
//!
//! A protocol is written once: the page, the command line, the tests and the searches all run this
//! code. It **never** knows the simulator, a clock, a file, a thread, a hash order or a page.
//! What several protocols need is in `shared/`: ballots, quorums, logical
//! clocks, the variables of a replicated state machine, tables, and a context for unit tests.

#![no_std]
#![forbid(unsafe_code)]
#![warn(clippy::float_arithmetic, clippy::wildcard_enum_match_arm)]

extern crate alloc;

// One line for each protocol, in the order of the library; the page opens the first one if the link
// names none. `lab/build.rs` reads these lines: to add a protocol, add its folder and its line.
// Behind the line stands the problem that it solves, if others in the list solve the same: the page
// offers to compare them.
pub mod raft; // replication
pub mod paxos; // consensus
pub mod multipaxos; // replication
pub mod fastpaxos; // consensus
pub mod commit;
pub mod rumour; // broadcast
pub mod primarybackup; // replication
pub mod chain; // replication
pub mod leaderless; // replication
pub mod dht;
pub mod bittorrent;
pub mod partitioning;
pub mod antientropy;
pub mod crdt;
pub mod broadcast; // broadcast
pub mod swim; // failure detection
pub mod detector; // failure detection
pub mod mutex;
pub mod election;
pub mod clocks;
pub mod multicast;
pub mod globalsnapshot;
pub mod locks;
pub mod generals;
pub mod byzantine;
pub mod pbft; // replication
pub mod balancer;
pub mod cache;
pub mod dns;
pub mod shop;
pub mod mapreduce;
pub mod blockchain;
pub mod rpc;
pub mod mail;
pub mod queue;
pub mod pubsub;
pub mod supervision;
pub mod echo;

mod shared;
