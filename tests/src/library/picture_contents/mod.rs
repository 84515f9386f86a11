//! The picture of each protocol shows its subject.

mod copies;
mod figures;
mod gossip;
mod lanes;
mod raft;
mod paxos;
mod order;
mod replicas;
mod rings;
mod services;
mod shares;
mod steps;
