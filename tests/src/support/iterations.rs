//! How many iterations a test runs: a usual number, or more if the environment says so.

use std::env;
use std::io::{Write, stdout};

/// Whether the tests run at full length, which plain `cargo test` does not.
pub(crate) const IS_FULL: bool = cfg!(any(feature = "full", feature = "selection"));

/// The number in this variable of the environment, or `usual` if it asks for less: a test
/// cannot be made to pass by trying less. Plain `cargo test` runs a tenth of `usual`.
pub(crate) fn iterations(variable: &str, usual: u64) -> u64 {
    all_iterations(variable, if IS_FULL { usual } else { usual.div_ceil(10) })
}

/// Like [`iterations`], but never fewer than `usual`. It is for tests that must find a rare event.
pub(crate) fn all_iterations(variable: &str, usual: u64) -> u64 {
    at_least(env::var(variable).ok().as_deref(), usual)
}

/// All cases of a repeated check. Plain `cargo test` takes only one: the next at each `turn`.
pub(crate) fn in_turn<T>(cases: &[T], turn: usize) -> &[T] {
    if IS_FULL { cases } else { std::slice::from_ref(&cases[turn % cases.len()]) }
}

fn at_least(number: Option<&str>, usual: u64) -> u64 {
    let number = number.map(|number| number.parse::<u64>());
    number.map_or(usual, |number| number.expect("an effort is a number").max(usual))
}

/// Says what came of it, also when the test passes: `println!` would be kept for failures.
pub(crate) fn print_result(line: &str) {
    writeln!(stdout(), "{line}").expect("standard output is open");
}

#[test]
fn an_effort_has_a_floor() {
    assert_eq!(
        [None, Some("0"), Some("7"), Some("70")].map(|asked_for| at_least(asked_for, 10)),
        [10, 10, 10, 70]
    );
}

#[test]
#[should_panic(expected = "an effort is a number")]
fn an_effort_that_is_no_number_is_not_taken_for_nothing() {
    at_least(Some("many"), 10);
}
