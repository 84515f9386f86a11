//! What starting the nodes needs of the system, and why a program may not start.

use faultline_foreign::excerpt;
use std::fs::File;
use std::io::{self, ErrorKind, Read};
use std::path::Path;

/// How many bytes of a file are read to tell what it is.
const HEAD_BYTES: u64 = 256;

/// The extensions of scripts, each with the command that runs one.
const INTERPRETERS: [(&str, &str); 12] = [
    ("py", if cfg!(windows) { "python" } else { "python3" }),
    ("js", "node"),
    ("mjs", "node"),
    ("cjs", "node"),
    ("ts", "deno run"),
    ("rb", "ruby"),
    ("sh", "sh"),
    ("pl", "perl"),
    ("php", "php"),
    ("lua", "lua"),
    ("clj", "bb"),
    ("exs", "elixir"),
];
/// The extensions of source files that must be compiled.
const COMPILED: [&str; 10] = ["go", "rs", "c", "cc", "cpp", "java", "kt", "cs", "hs", "zig"];
/// How the programs of Linux, Windows and macOS begin.
const BINARY_HEADS: [&[u8]; 4] = [b"\x7fELF", b"MZ", b"\xcf\xfa\xed\xfe", b"\xca\xfe\xba\xbe"];

/// Why a program has not started, and what to do about it.
pub(crate) fn explain(program: &Path, error: &io::Error) -> String {
    let name = program.to_string_lossy();
    if program.is_dir() {
        return "it is a folder".to_owned();
    }
    if program.is_file() {
        return explain_file(program, error);
    }
    match error.kind() {
        ErrorKind::NotFound if name.starts_with('~') => {
            "the shell has not replaced the ~; write it without quotes, and with a space after \
             --bin"
                .to_owned()
        }
        ErrorKind::NotFound if name.trim().contains(' ') => format!(
            "there is no such file; if this is a command with arguments, leave out the quotes: \
             --bin {}",
            with_separator(name.trim())
        ),
        ErrorKind::NotFound if program.components().count() == 1 => {
            "it is neither in this folder nor on the path; there is no such file".to_owned()
        }
        ErrorKind::NotFound => "there is no such file".to_owned(),
        _ => error.to_string(),
    }
}

fn explain_file(program: &Path, error: &io::Error) -> String {
    let (name, head) = (program.display(), head_of(program));
    let extension = program.extension().unwrap_or_default().to_string_lossy();
    let is_binary = BINARY_HEADS.iter().any(|start| head.starts_with(start));
    let interpreter = INTERPRETERS.iter().find(|(known, _)| *known == extension);
    let command = interpreter.map_or("INTERPRETER", |(_, command)| command);
    let has_shebang = cfg!(unix) && head.starts_with(b"#!");
    match error.kind() {
        _ if extension == "jar" => format!("Java runs it; write --bin java -- -jar {name}"),
        _ if !has_shebang && COMPILED.contains(&&*extension) => {
            "it is source code; compile it, and name the result after --bin".to_owned()
        }
        ErrorKind::PermissionDenied if has_shebang || is_binary || head.is_empty() => {
            format!("it is not executable; run chmod +x {name}")
        }
        ErrorKind::NotFound if has_shebang => line_end_hint(program).unwrap_or_else(|| {
            let line = String::from_utf8_lossy(&head[2..]);
            let missing = excerpt(line.split_whitespace().next().unwrap_or_default());
            format!(
                "its first line names the interpreter {missing}, which is not there; correct \
                 that line, or write --bin {command} {name}"
            )
        }),
        _ if is_binary && (error.kind() == ErrorKind::NotFound || is_wrong_format(error)) => {
            "it was compiled for another system or processor; compile it on this machine".to_owned()
        }
        _ if has_shebang || is_binary => error.to_string(),
        _ if cfg!(windows) => format!("it is a script; write --bin {command} {name}"),
        _ if head.starts_with("\u{feff}#!".as_bytes()) => format!(
            "a byte order mark comes before its #! line; save it as UTF-8 without one, or write \
             --bin {command} {name}"
        ),
        _ => {
            let flag = if command.contains(' ') { "-S " } else { "" };
            format!(
                "its first line names no interpreter; write --bin {command} {name}, or begin the \
                 file with the line #!/usr/bin/env {flag}{command} and make it executable"
            )
        }
    }
}

/// That the `#!` line of a script ends as on Windows, so that its interpreter is not found.
pub(crate) fn line_end_hint(program: &Path) -> Option<String> {
    let head = head_of(program);
    let line = head.split(|byte| *byte == b'\n').next()?;
    (cfg!(unix) && line.starts_with(b"#!") && line.ends_with(b"\r")).then(|| {
        "its #! line has a Windows line end (CRLF), which becomes part of the interpreter's name; \
         save the file with LF line ends"
            .to_owned()
    })
}

fn head_of(program: &Path) -> Vec<u8> {
    let mut head = Vec::new();
    // A file that cannot be read gets the general advice.
    let _ = File::open(program).and_then(|file| file.take(HEAD_BYTES).read_to_end(&mut head));
    head
}

/// ENOEXEC, EBADARCH of macOS, or their relatives on Windows.
fn is_wrong_format(error: &io::Error) -> bool {
    let codes = if cfg!(windows) { [193, 216] } else { [8, 86] };
    error.raw_os_error().is_some_and(|code| codes.contains(&code))
}

/// A command line with `--` before its arguments, if one of them would be taken for our flag.
fn with_separator(command: &str) -> String {
    if command.contains(" -") { command.replacen(' ', " -- ", 1) } else { command.to_owned() }
}

/// Raises the limit of open files as far as so many nodes need. On macOS it is 256 at first.
#[cfg(unix)]
pub(crate) fn allow_open_files(node_count: usize) -> Result<(), String> {
    use nix::sys::resource::{Resource, getrlimit, rlim_t, setrlimit};
    /// Three pipes and a log, and the pipes of a killed process that are not closed yet.
    const FILES_PER_NODE: rlim_t = 7;
    /// Of those, what a test without kills needs.
    const FILES_PER_NODE_MIN: rlim_t = 4;
    const OTHER_FILES: rlim_t = 16;
    let Ok((soft, hard)) = getrlimit(Resource::RLIMIT_NOFILE) else { return Ok(()) };
    let files = |per_node: rlim_t| per_node * node_count as rlim_t + OTHER_FILES;
    let wanted = (files(FILES_PER_NODE) + OTHER_FILES).min(hard);
    let is_raised = soft < wanted && setrlimit(Resource::RLIMIT_NOFILE, wanted, hard).is_ok();
    let (limit, needed) = (if is_raised { wanted } else { soft }, files(FILES_PER_NODE_MIN));
    if limit >= needed {
        return Ok(());
    }
    Err(format!(
        "{node_count} nodes need {needed} open files, and the system allows {limit}; use fewer \
         nodes, or raise the hard limit (ulimit -Hn)"
    ))
}

/// Windows has no such limit.
#[cfg(not(unix))]
pub(crate) fn allow_open_files(_: usize) -> Result<(), String> {
    Ok(())
}
