//! The calls of `faultline` in the README and in `docs/` work as shown.
//!
//! In a `console` block a call follows `$ `, and its output follows it; `…` stands for any text,
//! and alone in a line for any lines. In an `sh` block a call is a line. A call exits with 0,
//! unless `$ echo $?` shows another code or its comment says `exits with 1`.
//!
//! This is a target of its own because cargo tells only those where the program is.

// The calls are written for a POSIX shell.
#![cfg(unix)]

mod gallery;
mod generated;
mod pages;

use faultline_tests::folders;
use pages::{Block, blocks, in_repo, pages, paths_in, read};
use std::fs;
use std::path::Path;
use std::process::Command;

/// How a checkout calls the program without installing it.
const THROUGH_CARGO: &str = "cargo run --release -p faultline-cli --";

struct Call {
    line: String,
    /// Both streams; `None` if they are not shown.
    output: Option<Vec<String>>,
    exit: i32,
}

fn calls(block: &Block) -> Vec<Call> {
    let mut calls: Vec<Call> = Vec::new();
    let text = block.text.replace(THROUGH_CARGO, "faultline");
    let mut lines = text.lines();
    while let Some(line) = lines.next() {
        let call = |line: &str, output| {
            let said = line.split_once("exits with ").and_then(|(_, it)| it.get(..1)?.parse().ok());
            Call { line: line.to_owned(), output, exit: said.unwrap_or(0) }
        };
        match (&*block.info, line.strip_prefix("$ "), calls.last_mut()) {
            ("sh", ..) => calls.push(call(line, None)),
            ("console", Some("echo $?"), Some(last)) => {
                last.exit = lines.next().and_then(|it| it.parse().ok()).expect(&block.place);
            }
            ("console", Some(line), _) => calls.push(call(line, Some(Vec::new()))),
            ("console", None, Some(last)) => last.output.get_or_insert_default().push(line.into()),
            _ => {}
        }
    }
    calls.retain(|call| call.line.starts_with("faultline "));
    calls
}

fn lines_match(shown: &[String], printed: &[&str]) -> bool {
    match (shown, printed) {
        ([], _) => printed.is_empty(),
        ([gap, shown @ ..], _) if gap == "…" => {
            (0..=printed.len()).any(|skipped| lines_match(shown, &printed[skipped..]))
        }
        ([first, shown @ ..], [line, printed @ ..]) => {
            line_matches(first, line) && lines_match(shown, printed)
        }
        (_, []) => false,
    }
}

fn line_matches(shown: &str, printed: &str) -> bool {
    let Some((start, shown)) = shown.split_once('…') else { return shown == printed };
    printed.strip_prefix(start).is_some_and(|rest| {
        (0..=rest.len()).filter_map(|skipped| rest.get(skipped..)).any(|it| line_matches(shown, it))
    })
}

/// What is wrong with a call, which a shell runs in this folder.
fn fault(call: &Call, folder: &Path) -> Option<String> {
    let script = format!("exec 2>&1\nfaultline() {{ \"$PROGRAM\" \"$@\"; }}\n{}", call.line);
    let mut shell = Command::new("sh");
    shell.env("PROGRAM", env!("CARGO_BIN_EXE_faultline-for-tests")).current_dir(folder);
    let ended = shell.args(["-c", &script]).output().expect("there is a shell");
    let printed = String::from_utf8_lossy(&ended.stdout);
    // Whether these reports of progress appear depends on the speed of the machine.
    let printed: Vec<&str> = printed.lines().filter(|line| !line.ends_with(" s so far")).collect();
    let is_right = ended.status.code() == Some(call.exit)
        && call.output.as_ref().is_none_or(|shown| lines_match(shown, &printed));
    let start = printed[..printed.len().min(20)].join("\n");
    (!is_right).then(|| format!("{}\n{}, and it printed:\n{start}", call.line, ended.status))
}

#[test]
fn every_call_in_the_manual_works_as_shown() {
    // Calls write files, so they run beside a copy of the examples.
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("manual");
    if folder.exists() {
        fs::remove_dir_all(&folder).expect("an earlier run made it");
    }
    fs::create_dir_all(folder.join("examples")).expect("the folder is writable");
    for path in paths_in("examples").into_iter().filter(|path| in_repo(path).is_file()) {
        fs::write(folder.join(&path), read(&path)).expect("the folder is writable");
    }
    let (mut count, mut faults) = (0, Vec::new());
    for block in pages().iter().flat_map(|page| blocks(page)) {
        for call in calls(&block) {
            count += 1;
            faults.extend(fault(&call, &folder).map(|fault| format!("{}: {fault}", block.place)));
        }
    }
    assert!(count >= 15, "only {count} calls were found");
    assert!(faults.is_empty(), "{}", faults.join("\n\n"));
}

#[test]
fn another_output_or_exit_code_is_noticed() {
    let is_right = |text: &str| {
        let block = Block { place: String::new(), info: "console".into(), text: text.into() };
        fault(&calls(&block)[0], Path::new(env!("CARGO_TARGET_TMPDIR"))).is_none()
    };
    assert!(is_right("$ faultline --version\nfaultline …"));
    assert!(is_right("$ faultline sail\n…\n$ echo $?\n2"));
    assert!(!is_right("$ faultline sail\n…"));
    assert!(!is_right("$ faultline --version"));
    assert!(!is_right("$ faultline --version\nfaultline …x"));
    assert!(!is_right("$ faultline --version\n…\nanother line"));
}
