//! `cargo xtask test`: runs `cargo test`, and then the checks that need more than Rust.

use crate::build::PageBuild;
use crate::test_counts::{TestCounts, parse_cargo_summary, parse_tap_summary, run_and_count};
use crate::{
    bench, browser, build, lint, new_protocol_check, nightly, paths, refused_env_vars,
    repeated_tests, setup, shell, test_groups, tidy,
};
use anyhow::{Context, Result, ensure};
use std::path::PathBuf;
use std::process::{Command, ExitCode};
use std::thread;
use std::time::Instant;

/// A stage: its name, a description, and a function that receives the test filters.
type Stage = (&'static str, &'static str, fn(&[String]) -> Result<TestCounts>);

const STAGES: [Stage; 11] = [
    ("tidy", "rules for the repository", |_| tidy::check()),
    ("format", "cargo fmt", |_| format()),
    ("unit", "cargo test", unit),
    ("full", "the other crates, the engine and the terminal, and at night all seeds", full),
    ("release", "what the releases offered still works", release),
    ("lint", "clippy, at night also for WebAssembly; JavaScript and Python", |_| lint::check()),
    ("no-std", "the kernel, and at night the protocols, on a bare processor", |_| no_std_build()),
    ("protocol", "adding a protocol takes one folder and one entry", |_| {
        new_protocol_check::check()
    }),
    ("wasm", "the same logs in WebAssembly as natively", wasm),
    ("page", "building the page", |_| build_page().map(|()| TestCounts::one(true))),
    ("browser", "the page in Chromium, and at night also in Firefox and WebKit", browser_tests),
];

/// The stages whose tests can be selected by name.
const WITH_NAMED_TESTS: [&str; 5] = ["unit", "full", "release", "wasm", "browser"];

/// If it is set, the tests get the page that `cargo xtask build` makes.
const RELEASE_PAGE_VARIABLE: &str = "FAULTLINE_RELEASE_PAGE";

/// After so many minutes, a file of Node's tests or a group of such files counts as hung.
const FILE_MINUTES_MAX: u32 = 10;
const GROUP_MINUTES_MAX: u32 = 20;

/// The names of the stages.
pub(crate) fn stages() -> Vec<&'static str> {
    STAGES.iter().map(|(name, ..)| *name).collect()
}

/// What the arguments ask for.
#[derive(Debug)]
struct Selection {
    stages: Vec<&'static str>,
    /// Parts of the names of tests.
    filters: Vec<String>,
}

impl Selection {
    fn read(arguments: &[String]) -> Result<Self> {
        let stage = |word: &String| stages().into_iter().find(|name| name == word);
        let (mut named, mut skipped, mut filters) = (Vec::new(), Vec::new(), Vec::new());
        let mut words = arguments.iter();
        while let Some(word) = words.next() {
            if word == "--skip" {
                let usage = || format!("--skip needs one of the stages: {}", stages().join(", "));
                skipped.push(words.next().and_then(stage).with_context(usage)?);
            } else if let Some(name) = stage(word) {
                named.push(name);
            } else {
                filters.push(word.clone());
            }
        }
        if named.is_empty() {
            named = if filters.is_empty() { stages() } else { WITH_NAMED_TESTS.to_vec() };
            // It builds a copy of the whole program, so it is left to the night.
            skipped.push("protocol");
        }
        named.retain(|name| !skipped.contains(name));
        ensure!(!named.is_empty(), "no stage is left to run");
        Ok(Self { stages: named, filters })
    }

    fn has(&self, stage: &str) -> bool {
        self.stages.contains(&stage)
    }

    /// Fails if the filters have selected no test, as happens with a misspelt name.
    fn check_that_tests_ran(&self, results: &[StageResult]) -> Result<()> {
        let ran_tests = |StageResult { name, counts, .. }: &StageResult| {
            WITH_NAMED_TESTS.contains(name) && counts.passed + counts.failed > 0
        };
        let has_tests = self.filters.is_empty() || results.iter().any(ran_tests);
        ensure!(has_tests, "no test has {} in its name", self.filters.join(" or "));
        Ok(())
    }
}

/// A row of the closing table.
struct StageResult {
    name: &'static str,
    seconds: f64,
    counts: TestCounts,
}

/// Runs the stages that the arguments name, or all; other words select tests by their names.
pub(crate) fn run(arguments: &[String]) -> Result<ExitCode> {
    let selection = Selection::read(arguments)?;
    refused_env_vars::check_test_env(std::env::vars_os())?;
    setup::install_for_tests()?;
    if selection.has("wasm") || selection.has("browser") {
        browser::find_or_install()?;
    }
    let results = run_stages(&selection);
    let mut total = TestCounts::default();
    println!("──");
    for StageResult { name, seconds, counts } in &results {
        println!("{name:>8} {seconds:7.1} s  {}", counts.summary());
        total.add(*counts);
    }
    println!("\n{}", total.summary());
    selection.check_that_tests_ran(&results)?;
    Ok(total.exit_code())
}

fn run_stages(selection: &Selection) -> Vec<StageResult> {
    let with_module = selection.has("wasm");
    let mut page = selection.has("page").then(|| thread::spawn(move || build_ahead(with_module)));
    let mut results = Vec::new();
    for (name, meaning, work) in STAGES.into_iter().filter(|(name, ..)| selection.has(name)) {
        println!("── {name}: {meaning}");
        let started = Instant::now();
        if let Some(build) = page.take_if(|_| ["wasm", "page"].contains(&name)) {
            // If it has failed, the stage that needs it tries again and reports the error.
            let _ = build.join();
        }
        let counts = work(&selection.filters).unwrap_or_else(|error| {
            println!("error: {error:#}");
            TestCounts::one(false)
        });
        results.push(StageResult { name, seconds: started.elapsed().as_secs_f64(), counts });
    }
    results
}

/// The page that is released is tested at night, and whenever a variable asks for it.
fn page_build() -> PageBuild {
    let is_asked = std::env::var_os(RELEASE_PAGE_VARIABLE).is_some_and(|value| !value.is_empty());
    if is_asked || nightly::is_running() { PageBuild::Release } else { PageBuild::Test }
}

fn build_page() -> Result<()> {
    build::ensure_built(page_build())
}

/// Builds the page, and then the module of the stage `wasm`, beside the earlier stages. These often
/// leave a core idle while one large crate compiles.
fn build_ahead(with_module: bool) -> Result<()> {
    build_page()?;
    if with_module {
        bench::module(page_build())?;
    }
    Ok(())
}

/// Runs a command as one check.
pub(crate) fn run_check(command: &mut Command) -> Result<TestCounts> {
    Ok(TestCounts::one(shell::run(command)?.success()))
}

fn format() -> Result<TestCounts> {
    run_check(shell::command("cargo").args(["fmt", "--all", "--check"]))
}

/// A command of cargo for the packages, features and profile of the stage `full`, whose build it
/// shares. Our wasm-bindgen is left out, because it shares the build of the page instead.
pub(crate) fn cargo_as_for_tests(command: &str) -> Command {
    let mut cargo = shell::command("cargo");
    cargo.args([command, "--profile", "test", "--workspace", "--exclude", build::BINDGEN]);
    cargo.args(["--features", "faultline-tests/full"]);
    cargo
}

fn cargo_tests(cargo: &mut Command, filters: &[String]) -> Result<TestCounts> {
    run_and_count(cargo.args(["--no-fail-fast", "--"]).args(filters), parse_cargo_summary)
}

fn unit(filters: &[String]) -> Result<TestCounts> {
    cargo_tests(shell::command("cargo").arg("test"), filters)
}

/// A test of the stage `unit` runs again, with all its seeds, only at night or when it is named.
fn full(filters: &[String]) -> Result<TestCounts> {
    let (mut cargo, mut arguments) = (cargo_as_for_tests("test"), filters.to_vec());
    if filters.is_empty() && !nightly::is_running() {
        // Without the examples in doc comments, which are in the libraries of the stage `unit`.
        cargo.arg("--tests");
        let (mut plain, mut full) = (shell::command("cargo"), cargo_as_for_tests("test"));
        arguments = repeated_tests::skipping_arguments(plain.arg("test"), &mut full)?;
    }
    let mut counts = cargo_tests(&mut cargo, &arguments)?;
    counts.add(cargo_tests(build::cargo_for_tools("test").arg("--bins"), filters)?);
    Ok(counts)
}

/// The records of the releases.
fn release(filters: &[String]) -> Result<TestCounts> {
    cargo_tests(cargo_as_for_tests("test").args(["--test", "release"]), filters)
}

/// Each crate is checked alone: the features of another could enable the standard library.
/// The protocols have no dependency that the kernel lacks, and every build obeys their `no_std`.
fn no_std_build() -> Result<TestCounts> {
    let mut counts = TestCounts::default();
    let at_night = nightly::is_running().then_some("faultline-protocols");
    for package in std::iter::once("faultline-kernel").chain(at_night) {
        let mut cargo = shell::command("cargo");
        cargo.args(["check", "--quiet", "--target", setup::NO_STD_TARGET, "--package", package]);
        counts.add(run_check(&mut cargo)?);
    }
    Ok(counts)
}

/// Writes the log of every scenario, and of long runs with faults, in WebAssembly, compiled like
/// the page, in Chromium and at night in Node, and compares each byte for byte with the native one.
fn wasm(filters: &[String]) -> Result<TestCounts> {
    setup::install_for_page()?;
    let logs = bench::native_logs()?;
    let mut node = node_tests(&test_files("tests/bench")?, FILE_MINUTES_MAX, filters)?;
    node.env("FAULTLINE_LOGS", logs).env("FAULTLINE_MODULE", bench::module(page_build())?);
    run_and_count(&mut node, parse_tap_summary)
}

fn browser_tests(filters: &[String]) -> Result<TestCounts> {
    build_page()?;
    // Some tests also call the terminal. Together with a test, it shares the build of `full`.
    let mut terminal = cargo_as_for_tests("build");
    shell::run_quietly(
        terminal.args(["--bin", "faultline", "--test", "release"]),
        "building the terminal",
    )?;
    let files = test_files("tests/page")?;
    // At night every file runs alone, which shows that none depends on another. With all its
    // sizes and languages, it may take as long as a group does by day.
    let mut node = match nightly::is_running() {
        true => node_tests(&files, GROUP_MINUTES_MAX, filters)?,
        false => node_tests(&test_groups::write(&files)?, GROUP_MINUTES_MAX, filters)?,
    };
    node.env("FAULTLINE_PROGRAM", paths::target().join("debug/faultline"));
    if nightly::is_running() {
        node.envs(browser::others::variables()?);
    }
    run_and_count(&mut node, parse_tap_summary)
}

/// The `*.test.mjs` of a folder.
fn test_files(folder: &str) -> Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for entry in std::fs::read_dir(paths::in_repo(folder))? {
        let file = entry?.path();
        if file.to_string_lossy().ends_with(".test.mjs") {
            files.push(file);
        }
    }
    files.sort();
    Ok(files)
}

/// Node's test runner, three files at a time: a test of the page waits for much of its time.
fn node_tests(files: &[PathBuf], minutes_max: u32, filters: &[String]) -> Result<Command> {
    let mut node = shell::command("node");
    node.args(["--test", "--test-reporter=tap", "--test-concurrency=3"])
        .arg(format!("--test-timeout={}", minutes_max * 60_000))
        .args(filters.iter().map(|filter| format!("--test-name-pattern={filter}")))
        .args(files)
        .env("CHROMIUM", browser::find_or_install()?);
    Ok(node)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(line: &str) -> Result<Selection> {
        Selection::read(&line.split_whitespace().map(str::to_owned).collect::<Vec<_>>())
    }

    #[test]
    fn skipping_a_stage_leaves_all_others_but_the_nightly_one() {
        let selection = read("--skip unit").expect("it is a stage");
        let left_out: Vec<_> = stages().into_iter().filter(|name| !selection.has(name)).collect();
        assert_eq!(left_out, ["unit", "protocol"]);
        assert_eq!(read("protocol").expect("it is a stage").stages, ["protocol"]);
        for wrong in ["--skip", "--skip typo", "unit --skip unit"] {
            assert!(read(wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn the_jobs_of_the_workflow_run_every_stage_of_the_day_once() {
        let workflow = std::fs::read_to_string(paths::in_repo(".github/workflows/main.yml"));
        let workflow = workflow.expect("it is there");
        let jobs = workflow.lines().find_map(|line| line.trim().strip_prefix("stages: "));
        let in_jobs = read(&jobs.expect("they are listed").replace(['[', ',', ']'], " "));
        let [mut in_jobs, mut by_day] = [in_jobs, read("")].map(|it| it.expect("valid").stages);
        in_jobs.sort_unstable();
        by_day.sort_unstable();
        assert_eq!(in_jobs, by_day);
    }

    #[test]
    fn a_filter_that_selects_no_test_is_an_error() {
        let selection = read("tidy unit typo").expect("any word is a filter");
        let outcome = |unit| {
            let results = [("tidy", TestCounts::one(true)), ("unit", unit)];
            let results = results.map(|(name, counts)| StageResult { name, seconds: 0.0, counts });
            selection.check_that_tests_ran(&results).map_err(|error| error.to_string())
        };
        assert_eq!(outcome(TestCounts::default()), Err("no test has typo in its name".to_owned()));
        assert_eq!(outcome(TestCounts::one(true)), Ok(()));
    }
}
