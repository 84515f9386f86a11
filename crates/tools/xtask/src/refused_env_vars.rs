//! Refuses environment variables that would weaken `cargo xtask test`.

use anyhow::{Result, bail};
use std::ffi::OsString;

/// Variables that would make tests pass, and why they are refused.
const FORBIDDEN_VARS: [(&str, &str); 3] = [
    ("FAULTLINE_TOUR", "only one tour would be tested"),
    ("FAULTLINE_UPDATE", "every golden would pass by being written anew"),
    ("FAULTLINE_RECORD", "a release would be recorded instead of being compared"),
];
/// Variables that make the tests run longer. The tests never run less than they
/// usually do (`tests/src/support/iterations.rs`); a value that is not a number would be ignored.
const ITERATION_VARS: [&str; 3] = ["FAULTLINE_SEEDS", "FAULTLINE_MUTATIONS", "FAULTLINE_JOURNEYS"];

/// Refuses an environment that would weaken the tests; the error names the variable.
pub(crate) fn check_test_env(
    environment: impl Iterator<Item = (OsString, OsString)>,
) -> Result<()> {
    for (name, value) in environment {
        if let Some((name, why)) = FORBIDDEN_VARS.iter().find(|(weakening, _)| name == *weakening) {
            bail!("{name} is set: {why}; unset it, or run only the test that needs it");
        }
        let is_number = value.to_str().is_some_and(|value| value.parse::<u64>().is_ok());
        if let Some(name) = ITERATION_VARS.iter().find(|effort| name == **effort && !is_number) {
            bail!("{name} is {value:?}, which is not a number");
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn refused(variables: &[(&str, &str)]) -> Option<String> {
        let variables = variables.iter().map(|(name, value)| (name.into(), value.into()));
        check_test_env(variables).err().map(|error| error.to_string())
    }

    #[test]
    fn the_gate_rewrites_no_golden() {
        assert_eq!(refused(&[("HOME", "/"), ("FAULTLINE_SEEDS", "10000")]), None);
        let update = refused(&[("HOME", "/"), ("FAULTLINE_UPDATE", "1")]).expect("refused");
        assert!(update.starts_with("FAULTLINE_UPDATE is set"), "{update}");
        assert!(refused(&[("FAULTLINE_UPDATE", "")]).is_some(), "set to nothing is set");
        assert!(refused(&[("FAULTLINE_SEEDS", "many")]).is_some());
    }
}
