//! `cargo xtask test`: runs every check and counts what passed.

use crate::{
    background_stages, bench, browser, build, compiler_wrapper, lint, new_protocol_check, paths,
    refused_env_vars, released_programs, setup, shell, test_groups, tidy,
};
use anyhow::{Context, Result};
use std::io::{BufRead, BufReader};
use std::path::PathBuf;
use std::process::{Command, ExitCode, Stdio};
use std::thread::{self, JoinHandle};
use std::time::Instant;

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

/// The line above the table of results.
pub(crate) const TABLE_RULE: &str = "──\n";

/// A row of that table.
pub(crate) struct StageResult {
    name: &'static str,
    seconds: f64,
    counts: TestCounts,
}

impl StageResult {
    /// Runs a stage and times it. An error counts as one failed check.
    pub(crate) fn of(name: &'static str, work: impl FnOnce() -> Result<TestCounts>) -> Self {
        let started = Instant::now();
        let counts = work().unwrap_or_else(|error| {
            println!("error: {error:#}");
            TestCounts::one(false)
        });
        Self { name, seconds: started.elapsed().as_secs_f64(), counts }
    }
}

/// A stage: its name, a description, and a function that receives the test filters.
type Stage = (&'static str, &'static str, fn(&[String]) -> Result<TestCounts>);

/// The quickest stages come first. `unit` is built beside the page, and the next four stages reuse
/// what these two builds have compiled. They run beside the last three: see [`background_stages`].
const STAGES: [Stage; 10] = [
    ("tidy", "rules for the repository", |_| tidy::check()),
    ("format", "cargo fmt", |_| format()),
    ("unit", "unit tests, goldens and laws", unit),
    ("release", "programs that were written against a release", |_| released_programs::check()),
    ("lint", "clippy, natively and for the page; JavaScript and Python", |_| lint::check()),
    ("no-std", "kernel and protocols without an operating system", |_| no_std_build()),
    ("protocol", "adding a protocol takes one folder and one entry", |_| {
        new_protocol_check::check()
    }),
    ("wasm", "the same logs in WebAssembly as natively", wasm),
    ("page", "the release page", |_| page()),
    ("browser", "the page in Chromium, and a journey in Firefox and WebKit", browser_tests),
];

/// The names of the stages.
#[cfg(test)]
pub(crate) fn stages() -> Vec<&'static str> {
    STAGES.iter().map(|(name, ..)| *name).collect()
}

/// The stages that need a browser.
const NEED_CHROMIUM: [&str; 2] = ["wasm", "browser"];

/// These stages run what [`build_early`] builds.
const NEED_EARLY_BUILDS: [&str; 3] = ["wasm", "page", "browser"];

/// After so many minutes, a file of Node's tests or a group of such files counts as hung.
const FILE_MINUTES_MAX: u32 = 10;
const GROUP_MINUTES_MAX: u32 = 20;

/// Set while [`at_full_length`] runs the tests.
const NIGHTLY_VARIABLE: &str = "FAULTLINE_NIGHTLY";

/// Whether what takes long is done, too.
pub(crate) fn is_nightly() -> bool {
    std::env::var_os(NIGHTLY_VARIABLE).is_some()
}

/// Runs the stages that have long tests, and cuts none of them short.
pub(crate) fn at_full_length() -> Result<bool> {
    let mut xtask = Command::new(std::env::current_exe()?);
    xtask.args(["test", "unit", "wasm", "page", "browser"]).env(NIGHTLY_VARIABLE, "1");
    for (variable, count) in [("FAULTLINE_MUTATIONS", "100000"), ("FAULTLINE_JOURNEYS", "40")] {
        if std::env::var_os(variable).is_none() {
            xtask.env(variable, count);
        }
    }
    Ok(shell::run(&mut xtask)?.success())
}

/// Begins to build the page, while the tests are built and run. What fails here fails again in its
/// stage, which says so.
///
/// The `checks` of later stages follow, and nobody waits for them: cargo keeps their results. Each
/// mostly uses one core, so it is best run while the unit tests fill the other.
fn build_early(checks: Vec<Command>) -> JoinHandle<()> {
    thread::spawn(move || {
        if build::ensure_built(false).is_ok() {
            let _ = bench::module(is_nightly());
        }
        thread::spawn(move || checks.into_iter().for_each(|mut it| drop(shell::capture(&mut it))));
    })
}

/// The commands of these stages that need nothing from the build of the tests.
fn early_checks(wanted: impl Fn(&str) -> bool) -> Vec<Command> {
    let mut checks = Vec::from_iter(wanted("lint").then(lint::clippy_for_page));
    if wanted("no-std") {
        checks.extend(NO_STD_PACKAGES.map(no_std_check));
    }
    checks
}

/// Runs the stages that the filters name, or all; other filters select tests by their names.
pub(crate) fn run(filters: &[String]) -> Result<ExitCode> {
    let is_stage = |word: &String| STAGES.iter().any(|(name, ..)| name == word);
    let (named, tests): (Vec<String>, Vec<String>) = filters.iter().cloned().partition(is_stage);
    let with_tests = ["unit", "wasm", "page", "browser"];
    let wanted = |name: &str| match (named.is_empty(), tests.is_empty()) {
        (false, _) => named.iter().any(|word| word == name),
        (true, true) => true,
        (true, false) => with_tests.contains(&name),
    };
    refused_env_vars::check_test_env(std::env::vars_os())?;
    // The tests only take longer without it.
    #[cfg(target_os = "linux")]
    let _ = crate::time_slice::lengthen();
    setup::install_for_tests()?;
    // Checked now, so that a missing browser is reported before ten minutes of other tests.
    if NEED_CHROMIUM.iter().any(|name| wanted(name)) {
        browser::find_or_check_installable()?;
        // They are installed while the other stages run, one after the other, as apt-get wants.
        let wants_others = wanted("browser");
        thread::spawn(move || {
            if browser::find_or_install().is_ok() && wants_others {
                // What fails here is reported by the stage.
                let _ = browser::others::variables();
            }
        });
    }
    let results = run_stages(wanted, &tests);
    let mut total = TestCounts::default();
    print!("{TABLE_RULE}");
    for StageResult { name, seconds, counts } in results {
        println!("{name:>8} {seconds:7.1} s  {}", counts.summary());
        total.add(counts);
    }
    println!("\n{}", total.summary());
    Ok(total.exit_code())
}

fn run_stages(wanted: impl Fn(&str) -> bool, tests: &[String]) -> Vec<StageResult> {
    let wants_early_builds = NEED_EARLY_BUILDS.iter().all(|name| wanted(name));
    let mut early = wants_early_builds.then(|| build_early(early_checks(&wanted)));
    let mut in_background = background_stages::STAGES.to_vec();
    in_background.retain(|name| wanted(name) && wanted("browser"));
    let (mut results, mut background) = (Vec::new(), None);
    for (name, meaning, work) in STAGES.iter().filter(|(name, ..)| wanted(name)) {
        if in_background.contains(name) {
            background.get_or_insert_with(|| background_stages::start(in_background.clone()));
            continue;
        }
        if NEED_EARLY_BUILDS.contains(name)
            && let Some(builds) = early.take()
        {
            // A panic has been printed.
            let _ = builds.join();
        }
        println!("── {name}: {meaning}");
        results.push(StageResult::of(name, || work(tests)));
    }
    if let Some(stages) = background {
        let (output, more) = stages.join().expect("it returns errors, and does not panic");
        print!("{output}");
        results.extend(more);
    }
    results
}

fn run_check(command: &mut Command) -> Result<TestCounts> {
    Ok(TestCounts::one(shell::run(command)?.success()))
}

fn format() -> Result<TestCounts> {
    run_check(shell::command("cargo").args(["fmt", "--all", "--check"]))
}

/// A command of cargo for the packages and the profile of the unit tests. With other packages cargo
/// would choose other features of the dependencies, and compile everything again.
pub(crate) fn cargo_as_for_tests(command: &str) -> Command {
    let mut cargo = shell::command("cargo");
    cargo.args([command, "--profile", "test", "--workspace", "--exclude", build::BINDGEN]);
    compiler_wrapper::put_between(&mut cargo);
    cargo
}

fn unit(filters: &[String]) -> Result<TestCounts> {
    let mut count = TestCounts::default();
    for mut cargo in [cargo_as_for_tests("test"), lint::cargo_for_bindgen("test")] {
        cargo.args(["--no-fail-fast", "--"]).args(filters);
        // The laws allocate many small blocks, and are 3 % faster if glibc keeps more free ones.
        if std::env::var_os("GLIBC_TUNABLES").is_none() {
            cargo.env("GLIBC_TUNABLES", "glibc.malloc.tcache_count=4000:glibc.malloc.hugetlb=1");
        }
        count.add(run_and_count(&mut cargo, parse_cargo_summary)?);
    }
    Ok(count)
}

/// They are checked separately: the features of another crate could enable the standard library.
const NO_STD_PACKAGES: [&str; 2] = ["faultline-kernel", "faultline-protocols"];

fn no_std_build() -> Result<TestCounts> {
    let mut count = TestCounts::default();
    for package in NO_STD_PACKAGES {
        count.add(run_check(&mut no_std_check(package))?);
    }
    Ok(count)
}

/// It uses the folder of the page's profile, where the build of the tests never waits for it.
fn no_std_check(package: &str) -> Command {
    let mut cargo = shell::command("cargo");
    cargo.args(["check", "--quiet", "--profile", "web", "--target", setup::NO_STD_TARGET]);
    cargo.args(["--package", package]);
    cargo
}

/// Writes the log of every scenario, and of long runs with faults, in WebAssembly, compiled like
/// the page, in Node and in Chromium, and compares each byte for byte with the native one.
fn wasm(filters: &[String]) -> Result<TestCounts> {
    setup::install_for_page()?;
    let logs = bench::native_logs()?;
    let mut node = node_tests(&test_files("tests/bench")?, FILE_MINUTES_MAX, filters)?;
    node.env("FAULTLINE_LOGS", logs).env("FAULTLINE_MODULE", bench::module(is_nightly())?);
    run_and_count(&mut node, parse_tap_summary)
}

fn page() -> Result<TestCounts> {
    build::ensure_built(false)?;
    Ok(TestCounts::one(true))
}

fn browser_tests(filters: &[String]) -> Result<TestCounts> {
    let files = test_files("tests/page")?;
    // At night every file runs alone, which shows that none depends on another.
    let mut node = match is_nightly() {
        true => node_tests(&files, FILE_MINUTES_MAX, filters)?,
        false => node_tests(&test_groups::write(&files)?, GROUP_MINUTES_MAX, filters)?,
    };
    node.envs(browser::others::variables()?);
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
