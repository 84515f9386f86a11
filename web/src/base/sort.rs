//! Stable sorting by numbers.

pub(crate) 