//! What single protocols and families of them promise, under many seeds of random faults.
//! It takes the simulator for granted, and never knows a session.

mod consensus_under_faults;
mod detector_quality;
mod gossip_under_faults;
mod paxos_family;
mod raft_linearizability;
mod raft_liveness;
