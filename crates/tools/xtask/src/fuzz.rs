//! `cargo xtask fuzz`: coverage-guided fuzzing of every parser.

use crate::{paths, setup, shell, test};
use anyhow::{Result, bail};
use std::process::Command;

/// The parsers, as `tests/fuzz/targets` has them.
const TARGETS: [&str; 16] = [
    "link",
    "scenario",
    "toml",
    "history",
    "message",
    "answer",
    "query",
    "arguments",
    "course",
    "roster",
    "receipt",
    "trace",
    "translation",
    "diagram",
    "situation",
    "script",
];
const DEFAULT_SECONDS: u64 = 60;
/// The limits for one input: seconds, and megabytes.
const TIMEOUT_FLAG: &str = "-timeout=10";
const MEMORY_LIMIT_FLAG: &str = "-rss_limit_mb=1024";

/// Runs one target or all of them, each for the given number of seconds.
pub(crate) fn run(arguments: &[String]) -> Result<()> {
    let (targets, seconds) = parse_arguments(arguments)?;
    setup::install_for_fuzz()?;
    let corpus = paths::target().join("fuzz/corpus");
    // With an example cargo chooses features as it does for the tests, and builds nothing anew.
    let mut build = test::cargo_as_for_tests("build");
    build.args(["--quiet", "--bin", "fuzz_corpus", "--example", "benchmark"]);
    let mut seeds = Command::new(paths::target().join("debug/fuzz_corpus"));
    if !shell::run(&mut build)?.success() || !shell::run(seeds.arg(&corpus))?.success() {
        bail!("the corpus could not be written; the reason is above");
    }
    for target in targets {
        println!("── {target}: {seconds} s");
        fuzz_target(target, seconds)?;
    }
    println!("Nothing was found. The corpus is kept in {}", paths::relative_path(&corpus));
    Ok(())
}

fn fuzz_target(target: &str, seconds: u64) -> Result<()> {
    let folder = paths::target().join("fuzz");
    let found = folder.join("found").join(target);
    std::fs::create_dir_all(&found)?;
    if !shell::run(cargo_fuzz("build").arg(target))?.success() {
        bail!("{target} could not be built; the compiler says why above");
    }
    let mut fuzz = cargo_fuzz("run");
    fuzz.arg(target)
        .arg(folder.join("corpus").join(target))
        .args(["--", TIMEOUT_FLAG, MEMORY_LIMIT_FLAG, "-max_len=40000", "-print_final_stats=1"])
        .arg(format!("-max_total_time={seconds}"))
        .arg(format!("-artifact_prefix={}/", found.display()));
    if shell::run(&mut fuzz)?.success() {
        return Ok(());
    }
    bail!("{target}: the input that failed is the newest in {}", paths::relative_path(&found));
}

/// `cargo fuzz` without a sanitizer, because our code is safe Rust. So the stable compiler does.
fn cargo_fuzz(command: &str) -> Command {
    let mut fuzz = shell::command("cargo-fuzz");
    fuzz.args([command, "--sanitizer", "none", "--fuzz-dir"])
        .arg(paths::in_repo("tests/fuzz"))
        .arg("--target-dir")
        .arg(paths::target().join("fuzz/build"));
    fuzz
}

fn parse_arguments(arguments: &[String]) -> Result<(Vec<&'static str>, u64)> {
    let (mut targets, mut seconds) = (Vec::new(), DEFAULT_SECONDS);
    for word in arguments {
        match (TARGETS.iter().find(|target| *target == word), word.parse()) {
            (Some(target), _) => targets.push(*target),
            (None, Ok(number)) => seconds = number,
            (None, Err(_)) => bail!("there is no target {word:?}: they are {}", TARGETS.join(", ")),
        }
    }
    Ok((if targets.is_empty() { TARGETS.to_vec() } else { targets }, seconds))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn targets_and_seconds_may_be_named() {
        let words = |text: &str| text.split_whitespace().map(str::to_owned).collect::<Vec<_>>();
        assert_eq!(parse_arguments(&words("link 5")).expect("both are known"), (vec!["link"], 5));
        assert_eq!(
            parse_arguments(&[]).expect("no arguments are fine"),
            (TARGETS.to_vec(), DEFAULT_SECONDS)
        );
        let error = parse_arguments(&words("lnik")).expect_err("it is misspelt").to_string();
        assert!(error.contains("link, scenario"), "{error}");
    }

    #[test]
    fn the_targets_are_those_of_the_fuzz_crate() {
        let manifest = std::fs::read_to_string(paths::in_repo("tests/fuzz/Cargo.toml"));
        let manifest = manifest.expect("it is there");
        let named: Vec<&str> = manifest
            .lines()
            .filter_map(|line| line.strip_prefix("path = \"targets/")?.strip_suffix(".rs\""))
            .collect();
        assert_eq!(named, TARGETS);
    }
}
