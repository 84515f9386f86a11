//! Runs other programs, and explains in one line why one could not be run.

use crate::paths;
use crate::stderr_summary::StderrSummary;
use anyhow::{Context, Result, bail};
use std::ffi::OsString;
use std::io::{BufRead, BufReader, ErrorKind, Read};
use std::process::{Child, Command, ExitStatus, Output, Stdio};
use std::sync::mpsc::{RecvTimeoutError, SyncSender, sync_channel};
use std::time::{Duration, Instant};

/// How often a progress line is printed for a long command.
const PROGRESS_INTERVAL: Duration = Duration::from_secs(30);
/// The longest piece of a line that is read at once, in bytes.
const LINE_BYTES_MAX: u64 = 4_096;
/// How many lines may be buffered.
const LINES_WAITING_MAX: usize = 256;

/// A command that runs in the root of the project and finds the project's own tools first.
pub(crate) fn command(program: &str) -> Command {
    // On Windows npm is a script, which is found only with its extension.
    let mut command =
        Command::new(if cfg!(windows) && program == "npm" { "npm.cmd" } else { program });
    command.current_dir(paths::root()).env("PATH", path_with_tools());
    command
}

/// The same for work that can wait: where `nice` exists, it gets little but the idle time.
pub(crate) fn patient_command(program: &str) -> Command {
    if stdout_of(command("nice").args(["-n", "10", "true"])).is_err() {
        return command(program);
    }
    let mut nice = command("nice");
    nice.args(["-n", "10", program]);
    nice
}

fn path_with_tools() -> OsString {
    let mut folders = vec![paths::tools().join("bin")];
    folders.extend(std::env::split_paths(&std::env::var_os("PATH").unwrap_or_default()));
    // Joining fails only if a folder's name contains the separator; then the old path is used.
    std::env::join_paths(folders).unwrap_or_else(|_| std::env::var_os("PATH").unwrap_or_default())
}

/// Starts a command; the error for a missing program says what to install.
pub(crate) fn spawn(command: &mut Command) -> Result<Child> {
    command.spawn().map_err(|error| start_error(error, &program_name(command)))
}

/// Runs a command to its end with its output in the terminal.
pub(crate) fn run(command: &mut Command) -> Result<ExitStatus> {
    Ok(spawn(command)?.wait()?)
}

/// The same, with all output on standard error: standard output is for results.
pub(crate) fn run_on_stderr(command: &mut Command) -> Result<ExitStatus> {
    run(command.stdout(std::io::stderr()))
}

/// Runs a command and returns its output.
pub(crate) fn capture(command: &mut Command) -> Result<Output> {
    command.output().map_err(|error| start_error(error, &program_name(command)))
}

/// The trimmed standard output of a command; an error if it fails.
pub(crate) fn stdout_of(command: &mut Command) -> Result<String> {
    let output = capture(command)?;
    if !output.status.success() {
        let heard = StderrSummary::of(&String::from_utf8_lossy(&output.stderr));
        bail!("{} failed: {}", program_name(command), heard.summary());
    }
    Ok(String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

/// Runs a long command without showing its output: prints a progress line every half minute, and
/// the reason if it fails.
pub(crate) fn run_quietly(command: &mut Command, name: &str) -> Result<()> {
    run_with_progress(command, name, PROGRESS_INTERVAL, |word| eprintln!("{word}"))
}

fn run_with_progress(
    command: &mut Command,
    name: &str,
    every: Duration,
    mut say: impl FnMut(String),
) -> Result<()> {
    let started = Instant::now();
    let mut due = started + every;
    let mut heard = StderrSummary::default();
    let mut child = spawn(command.stdout(Stdio::null()).stderr(Stdio::piped()))?;
    let errors = child.stderr.take().context("the pipe was asked for")?;
    let (sender, lines) = sync_channel(LINES_WAITING_MAX);
    let listener = std::thread::spawn(move || forward_lines(errors, &sender));
    loop {
        match lines.recv_timeout(due.saturating_duration_since(Instant::now())) {
            Ok(line) => heard.line(&line),
            Err(RecvTimeoutError::Timeout) => {}
            Err(RecvTimeoutError::Disconnected) => break,
        }
        if Instant::now() >= due {
            due = Instant::now() + every;
            let compiled = match heard.compiled() {
                0 => String::new(),
                count => format!(", {count} crates compiled"),
            };
            say(format!("  {name}: {} s{compiled}", started.elapsed().as_secs()));
        }
    }
    // The thread ends when the pipe is closed, and cannot panic.
    let _ = listener.join();
    if child.wait()?.success() {
        return Ok(());
    }
    bail!("{name} failed: {}", heard.summary());
}

/// Sends the output line by line; invalid UTF-8 is replaced, and a line without an
/// end is sent in pieces.
fn forward_lines(pipe: impl Read, lines: &SyncSender<String>) {
    let mut pipe = BufReader::new(pipe);
    let mut line = Vec::new();
    // An error while reading counts as the end.
    while let Ok(1..) = (&mut pipe).take(LINE_BYTES_MAX).read_until(b'\n', &mut line) {
        if lines.send(String::from_utf8_lossy(&line).into_owned()).is_err() {
            break;
        }
        line.clear();
    }
}

fn program_name(command: &Command) -> String {
    command.get_program().to_string_lossy().into_owned()
}

fn start_error(error: std::io::Error, program: &str) -> anyhow::Error {
    if error.kind() != ErrorKind::NotFound {
        return anyhow::Error::new(error).context(format!("{program} could not be started"));
    }
    let cure = match program {
        "rustup" | "cargo" | "rustc" => "install Rust with rustup from https://rustup.rs",
        "node" | "npm" => "install Node 26 or newer, with npm, from https://nodejs.org",
        _ => "install it and try again",
    };
    anyhow::anyhow!("{program} is missing: {cure}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_program_says_what_to_install() {
        let error = run(&mut Command::new("faultline-no-such-program")).unwrap_err();
        assert_eq!(
            error.to_string(),
            "faultline-no-such-program is missing: install it and try again"
        );
    }

    #[cfg(unix)]
    fn shell(script: &str) -> Command {
        let mut shell = Command::new("sh");
        shell.args(["-c", script]);
        shell
    }

    #[test]
    #[cfg(unix)]
    fn a_silent_command_is_told_to_be_at_work() {
        let mut words = Vec::new();
        let every = Duration::from_millis(20);
        run_with_progress(&mut shell("sleep 0.5"), "sleeping", every, |word| words.push(word))
            .expect("sleep succeeds");
        assert!(words.len() > 2, "{words:?}");
        assert_eq!(words[0], "  sleeping: 0 s");
    }

    #[test]
    #[cfg(unix)]
    fn what_comes_after_a_line_that_is_no_text_is_heard() {
        let script = r"printf '\377\376\n' >&2; echo 'error: the disk is full' >&2; exit 1";
        let error = run_quietly(&mut shell(script), "it").expect_err("it exits 1");
        assert_eq!(error.to_string(), "it failed: error: the disk is full");
    }

    #[test]
    fn a_line_without_an_end_is_heard_in_pieces() {
        let (sender, lines) = sync_channel(LINES_WAITING_MAX);
        forward_lines(&*vec![b'x'; 10_000], &sender);
        drop(sender);
        let lengths: Vec<usize> = lines.iter().map(|line| line.len()).collect();
        assert_eq!(lengths, [4_096, 4_096, 1_808]);
    }
}
