//! The runs of `cargo xtask nightly`: those of the tests, under many more seeds.
//! It never knows the other groups, which are compiled only as tests.

pub mod extreme_runs;
pub mod nightly_runs;
#[cfg(not(feature = "selection"))]
pub mod second_checker;
