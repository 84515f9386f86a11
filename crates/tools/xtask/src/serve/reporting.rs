//! Runs a step of the build so that its errors reach both the terminal and the page.

use crate::shell;
use anyhow::{Context, Result, anyhow};
use std::io::{BufRead, BufReader};
use std::process::{Command, Stdio};

/// How many lines of a failure the page shows. The terminal has all of them.
const LINES_MAX: usize = 200;

/// Runs a command with its output in the terminal. The error names the step, and its cause has what
/// the command has printed.
pub(super) fn run(command: &mut Command, name: &str) -> Result<()> {
    let mut child = shell::spawn(command.stdout(Stdio::null()).stderr(Stdio::piped()))?;
    let output = child.stderr.take().context("the pipe was asked for")?;
    let mut report = Report::default();
    for line in BufReader::new(output).split(b'\n') {
        let line = String::from_utf8_lossy(&line?).into_owned();
        eprintln!("{line}");
        report.add(line);
    }
    if child.wait()?.success() {
        return Ok(());
    }
    Err(anyhow!(report.lines.join("\n")).context(format!("{name} failed")))
}

/// The lines from the first error on, without cargo's progress and the warnings before it. If no
/// line begins an error, all lines.
#[derive(Default)]
struct Report {
    lines: Vec<String>,
    has_error: bool,
}

impl Report {
    fn add(&mut self, line: String) {
        if line.starts_with("error") && !self.has_error {
            self.has_error = true;
            self.lines.clear();
        }
        if self.lines.len() < LINES_MAX {
            self.lines.push(line);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[cfg(unix)]
    fn failure(script: &str) -> String {
        let mut shell = Command::new("sh");
        shell.args(["-c", &format!("({script}) >&2; exit 1")]);
        format!("{:#}", run(&mut shell, "a made-up step").expect_err("it exits with 1"))
    }

    #[test]
    #[cfg(unix)]
    fn a_failure_is_reported_from_its_first_error_on() {
        let compiler =
            "echo 'warning: unused'; echo 'error: one'; echo ' --> a.rs'; echo 'error: 2'";
        assert_eq!(failure(compiler), "a made-up step failed: error: one\n --> a.rs\nerror: 2");
        assert_eq!(failure("echo 'no such file'"), "a made-up step failed: no such file");
    }

    #[test]
    fn a_long_report_keeps_its_beginning() {
        let mut report = Report::default();
        (0..1_000).for_each(|number| report.add(format!("error {number}")));
        assert_eq!((report.lines.len(), report.lines[0].as_str()), (LINES_MAX, "error 0"));
    }
}
