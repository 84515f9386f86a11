//! The pictures of time, order and exclusion.
