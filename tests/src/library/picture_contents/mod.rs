//! The picture of each protocol shows its subject.

mod causes;
mod clarity;
mod copies;
mod deciding_facts;
mod decisive_events;
mod epidemics;
mod figures;
mod graphs;
mod lane_arrows;
mod lanes;
mod marks;
mod order;
mod other_runs;
mod outcomes;
mod paxos;
mod premises;
mod raft;
mod replicas;
mod rings;
mod services;
mod shares;
mod silence_and_waiting;
mod steps;
mod time_axis;
mod traitors;
mod ways_and_gaps;
