//! Teaching with the simulator: problems with variants, exams, courses, receipts and grading.
//!
//! It **never** knows the DOM.

#![forbid(unsafe_code)]

pub mod problem;
pub mod tour;
pub mod course;
