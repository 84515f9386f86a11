//! The manual is true: what it generates is current, and its examples run.

mod protocol_reference;
