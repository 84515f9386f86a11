//! Runs stages of the tests in the processor time that the browser tests leave unused.
//!
//! Each stage is an `xtask test` of its own with a low priority. Its output is held back, so that
//! it does not mix with that of the stage in the foreground.

use crate::test::{StageResult, TABLE_RULE, TestCounts};
use crate::{compiler_wrapper, shell};
use anyhow::{Context, Result};
use std::process::Command;
use std::thread::{self, JoinHandle};

/// These stages mostly compile, often on one core. None of them fails because it is kept waiting.
pub(crate) const STAGES: [&str; 4] = ["release", "lint", "no-std", "protocol"];

/// Runs the stages one after the other. The thread returns their output and their results.
pub(crate) fn start(names: Vec<&'static str>) -> JoinHandle<(String, Vec<StageResult>)> {
    println!("── in the background, and reported at the end: {}", names.join(", "));
    thread::spawn(move || {
        let mut output = String::new();
        let run_stage = |name| StageResult::of(name, || run(&mut command(name)?, &mut output));
        let results = names.into_iter().map(run_stage).collect();
        (output, results)
    })
}

fn command(stage: &str) -> Result<Command> {
    let xtask = compiler_wrapper::xtask().context("xtask cannot find its own program")?;
    let mut command = shell::patient_command(&xtask.to_string_lossy());
    // It adds our tools to the path itself. With a different path, cargo might build again.
    command.args(["test", stage]).env("PATH", std::env::var_os("PATH").unwrap_or_default());
    Ok(command)
}

/// Adds what the command prints to `output`, without its closing table, and returns its counts.
fn run(command: &mut Command, output: &mut String) -> Result<TestCounts> {
    let ended = shell::capture(command)?;
    let printed = String::from_utf8_lossy(&ended.stdout);
    let (body, table) = printed.rsplit_once(TABLE_RULE).unwrap_or((&printed, ""));
    output.push_str(body);
    output.push_str(&String::from_utf8_lossy(&ended.stderr));
    let mut counts = TestCounts::parse(table, " skipped");
    if !ended.status.success() || counts.passed == 0 {
        counts.failed = counts.failed.max(1);
    }
    Ok(counts)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn outcome(script: &str) -> (String, String) {
        let mut output = String::new();
        let counts = run(Command::new("sh").args(["-c", script]), &mut output).expect("sh runs");
        (output, counts.summary())
    }

    #[test]
    fn a_stage_keeps_its_counts_and_both_of_its_streams() {
        let table = format!("{TABLE_RULE}lint 1.0 s  3 passed, 2 failed, 1 skipped");
        let (output, summary) = outcome(&format!("echo '9 passed\n{table}'; echo why >&2; exit 1"));
        assert_eq!((&*output, &*summary), ("9 passed\nwhy\n", "3 passed, 2 failed, 1 skipped"));
    }

    #[test]
    fn a_stage_passes_only_if_it_reports_checks_and_ends_well() {
        let report = format!("echo '{TABLE_RULE}3 passed, 0 failed'");
        assert_eq!(outcome(&report).1, "3 passed, 0 failed");
        assert_eq!(outcome(&format!("{report}; exit 101")).1, "3 passed, 1 failed");
        assert_eq!(outcome("true").1, "0 passed, 1 failed");
    }
}
