//! Teaching with the simulator: problems with variants, exams, courses, receipts and grading.
//!
//! Programs use this crate through `faultline-lab`. It **never** knows the DOM.

#![forbid(unsafe_code)]

pub mod problem;
pub mod tour;
pub mod course;
