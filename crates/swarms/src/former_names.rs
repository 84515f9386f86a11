//! What commit 2356e37d calls the public items, for programs that were written against it.

pub use crate::{SwarmConfig as Start, SwarmFactory as Make};
