//! `cargo xtask test --protocol NAME`: the tests of one protocol, in a build that has no other.
//!
//! These are its unit tests, and the tests of `tests/src` that hold of every protocol: goldens,
//! stories, cases, declarations, injected bugs, crashes, replays and extreme runs. A test there
//! that names a protocol is left out with `cfg(not(feature = "selection"))`.

use crate::test_counts::{parse_cargo_summary, run_and_count};
use crate::{new_protocol, paths, shell};
use anyhow::{Result, bail};
use faultline_catalogue::{Catalogue, SELECTION_VARIABLE};
use std::process::ExitCode;

/// The option of `cargo xtask test` that leads here.
pub(crate) const OPTION: &str = "--protocol";

/// Runs the tests. Unlike the whole of `cargo xtask test`, it accepts `FAULTLINE_UPDATE`.
pub(crate) fn run(arguments: &[String]) -> Result<ExitCode> {
    let (ids, filters) = parse(arguments)?;
    let mut cargo = shell::command("cargo");
    cargo
        .args(["test", "--features", "faultline-tests/selection"])
        .args(["--package", "faultline-protocols", "--package", "faultline-tests", "--lib"])
        .args(["--no-fail-fast", "--"])
        .args(filters)
        .env("CARGO_INCREMENTAL", "1")
        .env(SELECTION_VARIABLE, ids);
    let count = run_and_count(&mut cargo, parse_cargo_summary)?;
    println!("{}", count.summary());
    if count.passed + count.failed == 0 {
        bail!("no test has {} in its name", filters.join(" or "));
    }
    Ok(count.exit_code())
}

/// The ids of the protocols, separated by commas, and the filters for the names of tests.
fn parse(arguments: &[String]) -> Result<(&str, &[String])> {
    match arguments {
        [option, ids, filters @ ..] if option == OPTION => {
            Catalogue::read(&paths::in_repo(new_protocol::PROTOCOLS_CRATE))?.select(ids)?;
            Ok((ids, filters))
        }
        _ => bail!("name the protocol first, then any filters: cargo xtask test {OPTION} raft"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parsed(line: &str) -> Result<String> {
        let arguments: Vec<String> = line.split(' ').map(str::to_owned).collect();
        parse(&arguments).map(|(ids, filters)| format!("{ids} {filters:?}"))
    }

    #[test]
    fn a_wrong_name_is_refused_before_anything_is_built() {
        let good = parsed("--protocol raft,echo goldens").expect("both are there");
        assert_eq!(good, "raft,echo [\"goldens\"]");
        for (line, cause) in [
            ("--protocol rafd", "there is no protocol \"rafd\"; there are raft, "),
            ("--protocol", "name the protocol first"),
            ("unit --protocol raft", "name the protocol first"),
        ] {
            let error = parsed(line).expect_err(line).to_string();
            assert!(error.starts_with(cause), "{error}");
        }
    }
}
