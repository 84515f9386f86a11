//! “Can this break?”: the exhaustive search with its texts, and its counter-examples as scenarios.
//!
//! Nothing else in the lab refers to this folder, so the page loads it with the chunk that calls
//! it. A protocol must be loaded before it is searched.

mod counter_example;
mod outcome;
mod question;
mod replay;
mod search;
mod texts;
pub mod trial;

pub use counter_example::{CounterExample, CounterStep};
pub use outcome::{Answer, Outcome};
pub use question::{Bound, Question, Rule, has_questions, network_label, questions};
pub use search::{Progress, Search};

/// The memory that a search may take in the page. WebAssembly never gives memory back.
pub const PAGE_BYTES_MAX: usize = 128_000_000;
