//! How fast gossip spreads: many runs of the real protocol, beside the textbook's formula.
//!
//! The runs are swarms in synchronous rounds whose sites never lose interest, because that is what
//! the formula describes.

mod finding;
mod formula;
mod gossip;
mod inquiry;

pub use finding::Finding;
pub use gossip::{Direction, Gossip, is_offered};
pub use inquiry::Inquiry;
