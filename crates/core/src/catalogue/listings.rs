//! What the page shows of protocols that are not loaded. This module is not part of the
//! compatibility promise: any release may change it.

/// The protocols that the catalogue puts into the header.
pub const FEATURED: &[&str] = include!(concat!(env!("OUT_DIR"), "/featured.rs"));
/// A line for each protocol of the catalogue, with its id and its group.
pub const GROUPS: &str = include_str!(concat!(env!("OUT_DIR"), "/groups.txt"));
/// The compiled messages that describe the protocols.
pub const DESCRIPTIONS: &str = include_str!(concat!(env!("OUT_DIR"), "/descriptions.txt"));
