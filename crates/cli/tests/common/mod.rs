//! Calls the real program.

use std::io::Write;
use std::process::{Command, Output, Stdio};

/// What a call said.
pub(crate) struct CommandOutput {
    pub(crate) code: i32,
    pub(crate) stdout: String,
    pub(crate) stderr: String,
}

pub(crate) fn faultline(arguments: &[&str]) -> CommandOutput {
    faultline_with(arguments, b"")
}

/// With this on the standard input.
pub(crate) fn faultline_with(arguments: &[&str], input: &[u8]) -> CommandOutput {
    let mut child = Command::new(env!("CARGO_BIN_EXE_faultline"))
        .args(arguments)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the program starts");
    // It may end without reading.
    let _ = child.stdin.take().expect("it is piped").write_all(input);
    let Output { status, stdout, stderr } = child.wait_with_output().expect("the program ends");
    let stderr = String::from_utf8(stderr).expect("it writes text");
    // Whether these reports of progress appear depends on the speed of the machine.
    let stderr = stderr.split_inclusive('\n').filter(|line| !line.ends_with(" s so far\n"));
    CommandOutput {
        code: status.code().expect("no signal ended it"),
        stdout: String::from_utf8(stdout).expect("it writes text"),
        stderr: stderr.collect(),
    }
}
