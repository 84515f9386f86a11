//! Stable sorting by numbers. The layout has the one copy of the standard library's sort.

pub use faultline_picture::internal::sorted_by_key;
