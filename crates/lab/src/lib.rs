//! The interface to Faultline: scenarios, sessions, commands, scenes, links, courses and problems.
//!
//! This crate only re-exports `faultline-core`, `faultline-ask` and `faultline-teaching`. Programs
//! should depend on it, because its paths stay the same when code moves between those crates.

#![forbid(unsafe_code)]

#[doc(inline)]
pub use faultline_ask as ask;
#[doc(inline)]
pub use faultline_core::*;
pub use faultline_teaching::tour;
#[doc(inline)]
pub use faultline_teaching::{course, problem};
