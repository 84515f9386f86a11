//! The protocols: one folder for each, all with the same structure.
//!
//! A protocol is written once: the page, the command line, the tests and the searches all run this
//! code. It **never** knows the simulator, a clock, a file, a thread, a hash order or a page.
//! What several protocols need is in `shared/`: ballots, quorums, logical
//! clocks, the variables of a replicated state machine, tables, and a context for unit tests.

#![no_std]
#![forbid(unsafe_code)]
#![warn(clippy::float_arithmetic, clippy::wildcard_enum_match_arm)]
#![cfg_attr(
    feature = "selection",
    allow(unused, unreachable_pub, reason = "shared code serves protocols that are left out")
)]

extern crate alloc;

// Written by `cargo xtask catalogue` from `catalogue.toml`.
#[cfg(not(left_out = "antientropy"))]
pub mod antientropy;
#[cfg(not(left_out = "balancer"))]
pub mod balancer;
#[cfg(not(left_out = "bittorrent"))]
pub mod bittorrent;
#[cfg(not(left_out = "blockchain"))]
pub mod blockchain;
#[cfg(not(left_out = "broadcast"))]
pub mod broadcast;
#[cfg(not(left_out = "byzantine"))]
pub mod byzantine;
#[cfg(not(left_out = "cache"))]
pub mod cache;
#[cfg(not(left_out = "canbus"))]
pub mod canbus;
#[cfg(not(left_out = "chain"))]
pub mod chain;
#[cfg(not(left_out = "clocks"))]
pub mod clocks;
#[cfg(not(left_out = "commit"))]
pub mod commit;
#[cfg(not(left_out = "crdt"))]
pub mod crdt;
#[cfg(not(left_out = "detector"))]
pub mod detector;
#[cfg(not(left_out = "dht"))]
pub mod dht;
#[cfg(not(left_out = "dns"))]
pub mod dns;
#[cfg(not(left_out = "echo"))]
pub mod echo;
#[cfg(not(left_out = "election"))]
pub mod election;
#[cfg(not(left_out = "fastpaxos"))]
pub mod fastpaxos;
#[cfg(not(left_out = "game"))]
pub mod game;
#[cfg(not(left_out = "generals"))]
pub mod generals;
#[cfg(not(left_out = "globalsnapshot"))]
pub mod globalsnapshot;
#[cfg(not(left_out = "leaderless"))]
pub mod leaderless;
#[cfg(not(left_out = "locks"))]
pub mod locks;
#[cfg(not(left_out = "mail"))]
pub mod mail;
#[cfg(not(left_out = "mapreduce"))]
pub mod mapreduce;
#[cfg(not(left_out = "multicast"))]
pub mod multicast;
#[cfg(not(left_out = "multipaxos"))]
pub mod multipaxos;
#[cfg(not(left_out = "mutex"))]
pub mod mutex;
#[cfg(not(left_out = "onion"))]
pub mod onion;
#[cfg(not(left_out = "partitioning"))]
pub mod partitioning;
#[cfg(not(left_out = "paxos"))]
pub mod paxos;
#[cfg(not(left_out = "pbft"))]
pub mod pbft;
#[cfg(not(left_out = "primarybackup"))]
pub mod primarybackup;
#[cfg(not(left_out = "pubsub"))]
pub mod pubsub;
#[cfg(not(left_out = "queue"))]
pub mod queue;
#[cfg(not(left_out = "raft"))]
pub mod raft;
#[cfg(not(left_out = "rpc"))]
pub mod rpc;
#[cfg(not(left_out = "rumour"))]
pub mod rumour;
#[cfg(not(left_out = "shop"))]
pub mod shop;
#[cfg(not(left_out = "supervision"))]
pub mod supervision;
#[cfg(not(left_out = "swim"))]
pub mod swim;
#[cfg(not(left_out = "telephone"))]
pub mod telephone;
#[cfg(not(left_out = "video"))]
pub mod video;
#[cfg(not(left_out = "websearch"))]
pub mod websearch;
// End of what `cargo xtask catalogue` writes.

mod shared;

/// The logical clocks, for the diagrams that users draw.
pub mod logical_clocks {
    pub use crate::shared::causality::lamport_clock::{
        Timestamp, advance as advance_lamport_clock,
    };
    pub use crate::shared::causality::version_vector::VersionVector;
}
