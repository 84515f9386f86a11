//! Random faults, the search for a run that breaks a property, and its shrinking.
//! It never knows how a result is shown or exported.

pub mod chaos;
pub mod random_question;
pub(crate) mod shrink;
pub mod violation_search;

#[cfg(test)]
mod broken_rule_tests;
