//! Lints JavaScript and Python anywhere in the repository, and checks the types of all but tests.
//!
//! | language | linter | type checker |
//! |---|---|---|
//! | JavaScript | ESLint, by `tests/page/eslint.config.mjs` | `tsc --checkJs --strict` |
//! | Python | Ruff | `mypy --strict` |
//!
//! The files in `script_lint/unchecked.txt` are left out.

use crate::test_counts::TestCounts;
use crate::{build_fingerprint, paths, setup, shell, tidy};
use anyhow::{Context, Result, ensure};
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::process::{Command, ExitCode};

const UNCHECKED: &str = include_str!("script_lint/unchecked.txt");
/// The versions of Ruff and mypy, and of what they need.
const PYTHON_TOOLS: &str = "crates/tools/xtask/src/script_lint/requirements.txt";

const JAVASCRIPT: [&str; 3] = [".js", ".mjs", ".cjs"];
const PYTHON: [&str; 2] = [".py", ".pyi"];

/// Every file is a module, for a browser or for the oldest Node that `setup` accepts.
const TSC_OPTIONS: &[&str] = &[
    "--allowJs",
    "--checkJs",
    "--strict",
    "--noEmit",
    "--ignoreConfig",
    "--skipLibCheck",
    "--pretty",
    "false",
    "--target",
    "es2025",
    "--module",
    "preserve",
    "--moduleDetection",
    "force",
    "--types",
    "node",
    "--typeRoots",
    "tests/page/node_modules/@types",
];

/// The command `cargo xtask lint-scripts`.
pub(crate) fn run() -> Result<ExitCode> {
    let count = check()?;
    println!("{}", count.summary());
    Ok(count.exit_code())
}

/// Runs each tool for which there is a file, and installs it first if it is missing.
pub(crate) fn check() -> Result<TestCounts> {
    let files = checked_files(tidy::file_paths()?, UNCHECKED)?;
    let mut count = TestCounts::default();
    let mut apply = |name: &str, tool: fn(&[&str]) -> Result<bool>, files: &[&str]| -> Result<()> {
        if !files.is_empty() {
            let passed = tool(files)?;
            println!("{} {name}, files: {}", if passed { "ok  " } else { "FAIL" }, files.len());
            count.add(TestCounts::one(passed));
        }
        Ok(())
    };
    let (javascript, python) = (ending_with(&files, &JAVASCRIPT), ending_with(&files, &PYTHON));
    apply("ESLint", eslint, &javascript)?;
    apply("tsc", tsc, &without_tests(&javascript))?;
    apply("Ruff", ruff, &python)?;
    apply("mypy", mypy, &without_tests(&python))?;
    Ok(count)
}

fn listed(list: &str) -> impl Iterator<Item = &str> {
    list.lines().filter(|line| !line.is_empty() && !line.starts_with('#'))
}

/// The files that are not listed. A line without a file would exempt the next file of that name.
fn checked_files(mut files: Vec<String>, unchecked: &str) -> Result<Vec<String>> {
    for path in listed(unchecked) {
        let exists = files.iter().any(|file| file == path);
        ensure!(
            exists,
            "crates/tools/xtask/src/script_lint/unchecked.txt names {path}, which is gone"
        );
        files.retain(|file| file != path);
    }
    Ok(files)
}

fn ending_with<'a>(files: &'a [String], endings: &[&str]) -> Vec<&'a str> {
    let fits = |file: &&str| endings.iter().any(|ending| file.ends_with(ending));
    files.iter().map(String::as_str).filter(fits).collect()
}

/// A test is in a folder `tests`, or has a name such as `a.test.mjs` or `test_a.py`.
fn without_tests<'a>(files: &[&'a str]) -> Vec<&'a str> {
    let is_test = |file: &str| {
        let (folder, name) = file.rsplit_once('/').unwrap_or(("", file));
        folder.split('/').any(|part| part == "tests")
            || name.contains(".test.")
            || (name.starts_with("test_") && name.ends_with(".py"))
    };
    files.iter().copied().filter(|file| !is_test(file)).collect()
}

fn node_tool(script: &str) -> Result<Command> {
    setup::install_node_packages()?;
    let mut node = shell::command("node");
    node.arg(paths::page_tests().join("node_modules").join(script));
    Ok(node)
}

fn eslint(files: &[&str]) -> Result<bool> {
    let mut eslint = node_tool("eslint/bin/eslint.js")?;
    eslint.args(["--config", "tests/page/eslint.config.mjs", "--max-warnings=0", "--"]);
    Ok(shell::run(eslint.args(files))?.success())
}

fn tsc(files: &[&str]) -> Result<bool> {
    let output = shell::capture(node_tool("typescript/bin/tsc")?.args(TSC_OPTIONS).args(files))?;
    let report = String::from_utf8_lossy(&output.stdout);
    let errors = errors_in_checked_files(&report, UNCHECKED);
    errors.iter().for_each(|line| println!("{line}"));
    eprint!("{}", String::from_utf8_lossy(&output.stderr));
    let only_unchecked = errors.is_empty() && !report.is_empty() && output.stderr.is_empty();
    Ok(output.status.success() || only_unchecked)
}

/// `tsc` also checks what a file imports. An error is a line such as `a.js(1,2): error …`, and the
/// indented lines below it.
fn errors_in_checked_files<'a>(report: &'a str, unchecked: &str) -> Vec<&'a str> {
    let mut is_checked = true;
    let counts = |line: &&str| {
        if !line.starts_with(' ') {
            let file = line.split_once('(').map(|(file, _)| file);
            is_checked = listed(unchecked).all(|path| Some(path) != file);
        }
        is_checked
    };
    report.lines().filter(counts).collect()
}

fn ruff(files: &[&str]) -> Result<bool> {
    let mut ruff = python_tool("ruff")?;
    ruff.args(["check", "--quiet", "--isolated", "--no-cache"]);
    ruff.args(["--line-length=100", "--extend-select=E501", "--"]);
    Ok(shell::run(ruff.args(files))?.success())
}

/// Folder by folder: mypy refuses two modules of the same name in one run.
fn mypy(files: &[&str]) -> Result<bool> {
    let mut folders: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for file in files {
        folders.entry(file.rsplit_once('/').unwrap_or_default().0).or_default().push(file);
    }
    let mut passed = true;
    for files in folders.into_values() {
        let mut mypy = python_tool("mypy")?;
        mypy.args(["--strict", "--no-error-summary", "--config-file=", "--cache-dir"]);
        passed &= shell::run(mypy.arg(paths::target().join("mypy")).args(files))?.success();
    }
    Ok(passed)
}

fn python_tool(module: &str) -> Result<Command> {
    let mut python = Command::new(install_python_tools()?);
    python.current_dir(paths::root()).args(["-m", module]);
    Ok(python)
}

/// Makes a virtual environment with the tools, unless that was done. Returns its Python.
fn install_python_tools() -> Result<PathBuf> {
    let folder = paths::tools().join("python");
    let python = folder.join(if cfg!(windows) { "Scripts/python" } else { "bin/python" });
    let requirements = paths::in_repo(PYTHON_TOOLS);
    let want = build_fingerprint::of_files(std::slice::from_ref(&requirements))?;
    let done = folder.join(".faultline");
    if build_fingerprint::read(&done) != Some(want) {
        eprintln!("Installing Ruff and mypy into {}", paths::relative_path(&folder));
        let mut venv = shell::command(recent_python()?);
        shell::run_quietly(venv.args(["-m", "venv", "--clear"]).arg(&folder), "python3 -m venv")?;
        let mut pip = Command::new(&python);
        pip.args(["-m", "pip", "install", "--quiet", "--only-binary=:all:", "--requirement"]);
        shell::run_quietly(pip.arg(requirements), "pip install")?;
        build_fingerprint::write(&done, want)?;
    }
    Ok(python)
}

/// A Python on the path that is new enough for mypy. The `python3` of macOS is not.
fn recent_python() -> Result<&'static str> {
    let names =
        ["python3", "python", "python3.14", "python3.13", "python3.12", "python3.11", "python3.10"];
    let probe = "import sys; sys.exit(sys.version_info < (3, 10))";
    let is_recent =
        |name: &&str| shell::stdout_of(shell::command(name).args(["-c", probe])).is_ok();
    names.into_iter().find(is_recent).context("mypy needs Python 3.10 or newer on the path")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_list_of_unchecked_files_only_shrinks() {
        assert_eq!(listed(UNCHECKED).count(), 41, "lower this number, and never raise it");
    }

    #[test]
    fn every_file_is_checked_unless_it_is_listed() {
        let files = || ["web/old.js", "web/new.js", "a/b.py", "a/b.json"].map(String::from).into();
        let checked = checked_files(files(), "# Old.\nweb/old.js\n").expect("it is there");
        assert_eq!(ending_with(&checked, &JAVASCRIPT), ["web/new.js"]);
        assert_eq!(ending_with(&checked, &PYTHON), ["a/b.py"]);
        let error = checked_files(files(), "web/moved.js").expect_err("it is not there");
        assert!(error.to_string().ends_with("names web/moved.js, which is gone"), "{error}");
    }

    #[test]
    fn tests_need_no_types() {
        let tests = ["tests/page/a.mjs", "packages/a/tests/b.py", "a.test.mjs", "a/test_b.py"];
        let sources = ["examples/host.js", "contests/a.js", "web/test_page.js", "a.py"];
        assert_eq!(without_tests(&[tests, sources].concat()), sources);
    }

    #[test]
    fn only_errors_in_an_unchecked_file_are_dropped() {
        let report = "old.js(1,2): error A\n  more of A\nnew.js(3,4): error B\n  more\nerror C";
        let wanted = ["new.js(3,4): error B", "  more", "error C"];
        assert_eq!(errors_in_checked_files(report, "old.js"), wanted);
    }
}
