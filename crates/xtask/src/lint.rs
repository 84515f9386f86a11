//! The stage `lint`: clippy for all Rust, natively and for the page, and the linters of scripts.
//!
//! Natively, clippy is the compiler of the tests (see [`compiler_wrapper`]). So this stage builds
//! the few programs that the tests have not needed, and cargo repeats the warnings of the rest.

use crate::test::{self, TestCounts};
use crate::{build, compiler_wrapper, script_lint, setup, shell};
use anyhow::{Context, Result};
use faultline_catalogue::SELECTION_VARIABLE;
use serde_json::Value;
use std::collections::BTreeSet;
use std::io::{BufRead, BufReader};
use std::process::{Command, Stdio};
use std::thread;

/// Runs all linters. Those of the scripts use one processor, so they run beside clippy.
pub(crate) fn check() -> Result<TestCounts> {
    thread::scope(|scope| {
        let scripts = scope.spawn(script_lint::check);
        let mut count = TestCounts::one(workspace_is_clean()? & bindgen_is_clean()?);
        count.add(TestCounts::one(shell::run(&mut clippy_for_page())?.success()));
        count.add(scripts.join().expect("it returns errors, and does not panic")?);
        Ok(count)
    })
}

fn workspace_is_clean() -> Result<bool> {
    let mut cargo = test::cargo_as_for_tests("build");
    // `--all-targets` would also compile each library as a benchmark, which none of them has.
    cargo.args(["--lib", "--tests", "--examples", "--keep-going"]);
    for program in native_programs()? {
        cargo.args(["--bin", &program]);
    }
    builds_without_warnings(&mut cargo)
}

/// The programs of the workspace, without wasm-bindgen and the page. The page never runs natively,
/// and is linted with its unit tests and for its own target.
fn native_programs() -> Result<Vec<String>> {
    fn items(list: &Value) -> impl Iterator<Item = &Value> {
        list.as_array().into_iter().flatten()
    }
    let mut cargo = shell::command("cargo");
    cargo.args(["metadata", "--no-deps", "--format-version=1"]);
    let metadata: Value = serde_json::from_str(&shell::stdout_of(&mut cargo)?)?;
    let programs = items(&metadata["packages"])
        .filter(|package| package["name"] != build::PAGE && package["name"] != build::BINDGEN)
        .flat_map(|package| items(&package["targets"]))
        .filter(|target| target["kind"][0] == "bin");
    programs.map(|it| Ok(it["name"].as_str().context("a program has a name")?.to_owned())).collect()
}

/// A command of cargo for our wasm-bindgen alone, with the dependencies that the page's build has
/// compiled for it.
pub(crate) fn cargo_for_bindgen(command: &str) -> Command {
    let mut cargo = build::cargo_for_tools(command);
    compiler_wrapper::put_between(cargo.args([
        "--bin",
        build::BINDGEN,
        "--bin",
        build::QUICK_BINDGEN,
    ]));
    cargo
}

fn bindgen_is_clean() -> Result<bool> {
    let program = builds_without_warnings(&mut cargo_for_bindgen("build"))?;
    Ok(program & builds_without_warnings(cargo_for_bindgen("test").arg("--no-run"))?)
}

/// The command that lints the page for its own target.
pub(crate) fn clippy_for_page() -> Command {
    let mut cargo = shell::command("cargo");
    // In the page's profile, the macros of other crates are compiled already.
    cargo.args(["clippy", "--quiet", "--profile", "web", "--target", setup::WASM_TARGET]);
    cargo.args(["--package", build::PAGE, "--features", "chunks,faultline-lab/selection"]);
    // The protocols are the same for every target, and are linted natively. One that is in the
    // first load and one in a chunk show both kinds of code that is generated for them.
    cargo.env(SELECTION_VARIABLE, "raft,echo");
    cargo.args(["--", "-D", "warnings"]);
    cargo
}

/// Runs cargo, and prints each warning and error once. Warnings are not turned into errors, so that
/// the tests can run in spite of them.
fn builds_without_warnings(cargo: &mut Command) -> Result<bool> {
    cargo.args(["--quiet", "--message-format=json"]).stdout(Stdio::piped());
    let mut child = shell::spawn(cargo)?;
    let messages = child.stdout.take().context("the pipe was asked for")?;
    let mut findings = BTreeSet::new();
    for message in BufReader::new(messages).lines() {
        findings.extend(finding(&message?));
    }
    findings.iter().for_each(|finding| println!("{finding}"));
    Ok(child.wait()?.success() && findings.is_empty())
}

/// The text of a message of cargo, if that is a warning or an error of the compiler.
fn finding(message: &str) -> Option<String> {
    let message: Value = serde_json::from_str(message).ok()?;
    let diagnostic = &message["message"];
    let level = diagnostic["level"].as_str()?;
    let is_finding = level == "warning" || level.starts_with("error");
    is_finding.then(|| diagnostic["rendered"].as_str().unwrap_or(level).to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Whether the stage accepts a cargo that prints this message and ends with this code.
    fn accepts(message: &str, code: u8) -> bool {
        let mut cargo = Command::new("sh");
        cargo.args(["-c", &format!("echo '{message}'; exit {code}")]);
        builds_without_warnings(&mut cargo).expect("sh runs")
    }

    #[test]
    fn programs_without_tests_are_linted_too() {
        let programs = native_programs().expect("cargo lists them");
        let has = |name: &str| programs.iter().any(|program| program == name);
        assert!(has("faultline") && has("growth") && !has(build::PAGE), "{programs:?}");
    }

    #[test]
    fn a_warning_fails_the_stage_although_the_build_succeeds() {
        let built = r#"{"reason":"compiler-artifact"}"#;
        let warned = r#"{"message":{"level":"warning","rendered":"a made-up finding"}}"#;
        assert!(accepts(built, 0));
        assert!(!accepts(warned, 0));
        assert!(!accepts(built, 101));
    }
}
