//! The files of the built page, and a web server for them.
//!
//! `faultline serve` and `cargo xtask serve` are both this server. This crate **never** builds the
//! page, and knows no scenario.

#![forbid(unsafe_code)]

mod files;
mod response;
mod running;
mod server;

pub use files::{SITE_VARIABLE, Site};
pub use running::Running;
pub use server::{Port, Server};
