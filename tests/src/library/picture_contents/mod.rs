//! The picture of each protocol shows its subject.

mod gossip;
mod lanes;
mod replicas;
mod rings;
mod services;
mod steps;
