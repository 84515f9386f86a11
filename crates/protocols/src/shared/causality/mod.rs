//! Logical time: counters by which nodes order and number what they do.
//! They never know a message or the time of the simulator.

pub(crate) mod incarnation;
pub(crate) mod lamport_clock;
pub(crate) mod version_vector;
