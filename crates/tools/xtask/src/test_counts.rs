//! Counts the tests that passed and failed, from the output of cargo and of Node.

use crate::shell;
use anyhow::{Context, Result};
use std::io::{BufRead, BufReader};
use std::process::{Command, ExitCode, Stdio};

/// How many checks of a stage passed, failed and were left out.
#[derive(Clone, Copy, Default, Debug, PartialEq, Eq)]
pub(crate) struct TestCounts {
    pub(crate) passed: u32,
    pub(crate) failed: u32,
    pub(crate) skipped: u32,
}

impl TestCounts {
    /// One check that passed or failed.
    pub(crate) fn one(passed: bool) -> Self {
        Self { passed: u32::from(passed), failed: u32::from(!passed), skipped: 0 }
    }

    /// Reads the numbers in front of " passed", " failed" and the given word for skipped tests.
    pub(crate) fn parse(text: &str, skipped: &str) -> Self {
        let number = |name: &str| {
            let before = text.split_once(name).map_or("", |(before, _)| before);
            before.split_whitespace().next_back().and_then(|word| word.parse().ok()).unwrap_or(0)
        };
        Self { passed: number(" passed"), failed: number(" failed"), skipped: number(skipped) }
    }

    pub(crate) fn add(&mut self, other: Self) {
        self.passed += other.passed;
        self.failed += other.failed;
        self.skipped += other.skipped;
    }

    pub(crate) fn exit_code(self) -> ExitCode {
        if self.failed == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE }
    }

    /// `N passed, N failed`, as the closing line has it.
    pub(crate) fn summary(self) -> String {
        let skipped = match self.skipped {
            0 => String::new(),
            count => format!(", {count} skipped"),
        };
        format!("{} passed, {} failed{skipped}", self.passed, self.failed)
    }
}

/// Runs a command, prints its output, and adds up the counts that `parse` finds in its lines.
/// A command that fails without naming a failed test counts as one failure.
pub(crate) fn run_and_count(
    command: &mut Command,
    read: fn(&str) -> TestCounts,
) -> Result<TestCounts> {
    let mut child = shell::spawn(command.stdout(Stdio::piped()))?;
    let output = child.stdout.take().context("the pipe was asked for")?;
    let mut count = TestCounts::default();
    for line in BufReader::new(output).lines() {
        let line = line?;
        println!("{line}");
        count.add(read(&line));
    }
    if !child.wait()?.success() && count.failed == 0 {
        count.failed = 1;
    }
    Ok(count)
}

/// `test result: ok. 5 passed; 0 failed; 1 ignored; …`
pub(crate) fn parse_cargo_summary(line: &str) -> TestCounts {
    let Some((_, numbers)) = line.trim_start().split_once("test result: ") else {
        return TestCounts::default();
    };
    TestCounts::parse(numbers, " ignored")
}

/// `# pass 5`, one of the last lines of Node's test runner.
pub(crate) fn parse_tap_summary(line: &str) -> TestCounts {
    let number = |name| line.strip_prefix(name).and_then(|n| n.trim().parse().ok()).unwrap_or(0);
    TestCounts {
        passed: number("# pass "),
        failed: number("# fail ") + number("# cancelled "),
        skipped: number("# skipped ") + number("# todo "),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_lines_of_both_runners_are_understood() {
        let cargo = "test result: FAILED. 12 passed; 1 failed; 2 ignored; 0 measured; 3 filtered";
        assert_eq!(parse_cargo_summary(cargo), TestCounts { passed: 12, failed: 1, skipped: 2 });
        assert_eq!(parse_cargo_summary("running 3 tests"), TestCounts::default());
        assert_eq!(parse_tap_summary("# pass 7"), TestCounts { passed: 7, failed: 0, skipped: 0 });
        assert_eq!(
            parse_tap_summary("# cancelled 1"),
            TestCounts { passed: 0, failed: 1, skipped: 0 }
        );
        assert_eq!(parse_tap_summary("ok 1 - # pass 7"), TestCounts::default());
    }

    #[test]
    fn the_closing_line_names_skipped_tests_only_when_there_are_some() {
        let mut count = TestCounts::one(true);
        assert_eq!(count.summary(), "1 passed, 0 failed");
        count.add(TestCounts { skipped: 1, ..TestCounts::default() });
        assert_eq!(count.summary(), "1 passed, 0 failed, 1 skipped");
    }
}
