//! Stable sorting by numbers.

pub(crate) use faultline_lab::sorted_by_key;
