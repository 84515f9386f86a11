//! What single protocols and families of them promise, under many seeds of random faults.
//! It takes the simulator for granted, and never knows a session.

mod canbus;
mod consensus_under_faults;
mod detector_quality;
mod game;
mod gossip_under_faults;
mod missed_violations;
mod onion;
mod paxos_family;
mod raft_linearizability;
mod raft_liveness;
mod second_metrics;
mod stale_reads;
mod telephone;
mod video;
mod websearch;
