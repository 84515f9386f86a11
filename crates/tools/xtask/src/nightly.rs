//! `cargo xtask nightly`: the checks that take too long for every change.

use crate::{development_check, fuzz, manual, package, shell, test};
use anyhow::Result;
use std::env;
use std::process::{Command, ExitCode};

/// Set while the tests run at full length.
const VARIABLE: &str = "FAULTLINE_NIGHTLY";

/// A part: its name, and a function that returns whether it has passed.
type Part = (&'static str, fn() -> Result<bool>);

/// All parts but the random runs, which take arguments.
const PARTS: [Part; 6] = [
    ("tests", tests_at_full_length),
    ("packages", || Ok(package::check::run(&[])?.failed == 0)),
    ("guides", || manual::follow_guides(false)),
    ("serve", || development_check::passes("serve")),
    ("trunk", || development_check::passes("trunk")),
    ("fuzz", || fuzz::run(&[]).map(|()| true)),
];

/// Runs the part that the arguments name, or all of them.
pub(crate) fn run(arguments: &[String]) -> Result<ExitCode> {
    let mut passed = match PARTS.iter().find(|(name, _)| arguments == [*name]) {
        Some((_, part)) => part()?,
        // A whole night runs these among the packages.
        None if arguments == ["generators"] => package::check::run(arguments)?.failed == 0,
        None => random_runs(arguments)?,
    };
    if arguments.is_empty() {
        for (_, part) in PARTS {
            passed &= part()?;
        }
    }
    Ok(if passed { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Whether the tests are to run at full length.
pub(crate) fn is_running() -> bool {
    env::var_os(VARIABLE).is_some()
}

fn tests_at_full_length() -> Result<bool> {
    let mut xtask = Command::new(env::current_exe()?);
    // At night the stage `full` includes the tests of `unit`.
    xtask.arg("test").args(test::stages()).args(["--skip", "unit"]).env(VARIABLE, "1");
    for (variable, count) in [
        ("FAULTLINE_MUTATIONS", "100000"),
        ("FAULTLINE_JOURNEYS", "40"),
        ("FAULTLINE_SITUATIONS", "10000"),
    ] {
        if env::var_os(variable).is_none() {
            xtask.env(variable, count);
        }
    }
    Ok(shell::run(&mut xtask)?.success())
}

/// Random faults under many seeds, optimised but with assertions.
fn random_runs(arguments: &[String]) -> Result<bool> {
    let mut cargo = shell::command("cargo");
    cargo.args(["run", "--quiet", "--profile", "nightly", "--package", "faultline-tests"]);
    cargo.args(["--bin", "nightly", "--"]).args(arguments);
    Ok(shell::run(&mut cargo)?.success())
}
