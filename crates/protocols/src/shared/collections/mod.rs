//! Sets, maps and caches for the state of a node, and sorting.
//! They never know a protocol, a message or a knob.

pub(crate) mod number_set;
pub(crate) mod shared_map;
pub(crate) mod ttl_cache;
