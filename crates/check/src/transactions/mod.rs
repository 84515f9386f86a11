//! The transaction checker.

mod model;

pub use model::ConsistencyModel;
