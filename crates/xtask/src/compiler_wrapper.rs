//! Stands between cargo and the compiler when our crates are built for the tests, and does three
//! things that a profile of cargo cannot.
//!
//! It compiles with clippy, which is the compiler with more lints. One build then serves the tests
//! and the stage `lint`, whereas `cargo clippy` would check every crate and dependency once more.
//! A library that has unit tests is linted with them, and is itself left to the plain compiler:
//! clippy turns off the compiler's own inlining, which spares LLVM much of its work.
//!
//! It also leaves the unit tests of a library unoptimised. A library is compiled twice: for the
//! laws and goldens, which replay millions of events, and with its own unit tests, which take
//! seconds. Optimising the second would take minutes. Build scripts and examples would also get
//! the level of their package, although they run for a moment or not at all.
//!
//! And it gives the crates at level 1 only a few of LLVM's passes. Most of their code is not hot,
//! and only needs the layers of iterators and other small functions to be inlined. The laws
//! themselves stay unoptimised: even these passes take twice as long as they save there.

use crate::shell;
use anyhow::Result;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};
use std::sync::OnceLock;

/// What replaces level 1. A crate then compiles in about half the time. The compiler's own inlining
/// begins at level 2, and after it LLVM need inline only small functions.
const FEW_PASSES: [&str; 4] = [
    "-Copt-level=2",
    "-Cllvm-args=-inline-threshold=75",
    "-Cno-prepopulate-passes",
    "-Cpasses=function(sroa,early-cse,simplifycfg),\
        cgscc(inline,function(sroa,early-cse,simplifycfg)),globaldce",
];

/// Lets this command of cargo compile the crates of the workspace through xtask.
pub(crate) fn put_between(cargo: &mut Command) {
    if let Some(xtask) = xtask() {
        cargo.env("RUSTC_WORKSPACE_WRAPPER", xtask);
    }
}

/// The file of the running program. It is looked up once, because the stage `lint` replaces it.
pub(crate) fn xtask() -> Option<&'static Path> {
    static XTASK: OnceLock<Option<PathBuf>> = OnceLock::new();
    XTASK.get_or_init(|| std::env::current_exe().ok()).as_deref()
}

/// Whether the first argument of xtask is the compiler, as it is when cargo calls it.
pub(crate) fn is_compiler(argument: &str) -> bool {
    Path::new(argument).file_stem().is_some_and(|name| name == "rustc")
}

/// Runs the compiler, or clippy, which takes the compiler as its first argument.
pub(crate) fn compile(rustc: &str, arguments: &[String]) -> Result<ExitCode> {
    let manifest = std::env::var_os("CARGO_MANIFEST_PATH").map(std::fs::read_to_string);
    let mut compiler = Command::new(rustc);
    if !manifest.transpose()?.is_some_and(|it| is_linted_with_tests(arguments, &it)) {
        compiler = Command::new(clippy_beside(rustc));
        compiler.arg(rustc);
    }
    compiler.args(arguments).args(more_options(arguments));
    let code = shell::run(&mut compiler)?.code().and_then(|code| u8::try_from(code).ok());
    Ok(code.map_or(ExitCode::FAILURE, ExitCode::from))
}

/// Whether this is a library that is compiled once more with its unit tests. The manifest is not
/// parsed: if any of its targets goes without tests, the library is linted to be sure.
fn is_linted_with_tests(arguments: &[String], manifest: &str) -> bool {
    let has = |wanted: &str| arguments.iter().any(|argument| argument == wanted);
    let lacks_tests = manifest.lines().any(|line| line.replace(' ', "").starts_with("test=false"));
    has("--crate-type") && has("lib") && !has("--test") && !lacks_tests
}

/// The clippy of the same toolchain. If the compiler is found on the path, so is clippy.
fn clippy_beside(rustc: &str) -> PathBuf {
    let rustc = Path::new(rustc);
    rustc.with_file_name("clippy-driver").with_extension(rustc.extension().unwrap_or_default())
}

/// The options that follow those of cargo. Of two levels the last one counts.
fn more_options(arguments: &[String]) -> &'static [&'static str] {
    if stays_unoptimised(arguments) {
        &["-C", "opt-level=0", "-C", "codegen-units=16"]
    } else if arguments.iter().any(|argument| argument == "opt-level=1") {
        &FEW_PASSES
    } else {
        &[]
    }
}

fn stays_unoptimised(arguments: &[String]) -> bool {
    let has_tests = arguments.iter().any(|argument| argument == "--test");
    let mut sources = arguments.iter().filter(|argument| argument.ends_with(".rs")).map(Path::new);
    sources.any(|source| {
        (has_tests && source.ends_with("src/lib.rs"))
            || source.ends_with("build.rs")
            || source.iter().any(|folder| folder == "examples")
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_unit_tests_build_scripts_and_examples_are_left_unoptimised() {
        let is_left =
            |line: &str| stays_unoptimised(&line.split(' ').map(str::to_owned).collect::<Vec<_>>());
        assert!(is_left("crates/lab/src/lib.rs --test -C opt-level=1"));
        assert!(is_left("crates/lab/build.rs --crate-type bin -C opt-level=1"));
        assert!(is_left("crates/check/examples/benchmark.rs --crate-type bin -C opt-level=2"));
        assert!(!is_left("crates/lab/src/lib.rs --crate-type lib -C opt-level=1"));
        assert!(!is_left("crates/check/tests/oracle.rs --test -C opt-level=2"));
        assert!(is_compiler("/opt/rust/bin/rustc") && is_compiler("rustc.exe"));
        assert!(!is_compiler("test"));
    }

    #[test]
    fn only_a_library_at_level_1_gets_few_passes() {
        let has_few = |line: &str| {
            let arguments: Vec<_> = line.split(' ').map(str::to_owned).collect();
            more_options(&arguments) == FEW_PASSES
        };
        assert!(has_few("crates/lab/src/lib.rs --crate-type lib -C opt-level=1"));
        assert!(!has_few("crates/lab/src/lib.rs --test -C opt-level=1"));
        assert!(!has_few("crates/sim/src/lib.rs --crate-type lib -C opt-level=2"));
    }

    #[test]
    fn clippy_skips_only_a_library_that_it_sees_with_its_unit_tests() {
        let is_skipped = |line: &str, manifest: &str| {
            is_linted_with_tests(&line.split(' ').map(str::to_owned).collect::<Vec<_>>(), manifest)
        };
        assert!(is_skipped("src/lib.rs --crate-type lib", "[lib]\ndoctest = false"));
        assert!(!is_skipped("src/lib.rs --crate-type lib", "[lib]\ntest = false"));
        assert!(!is_skipped("src/lib.rs --test", ""));
        assert!(!is_skipped("src/main.rs --crate-type bin", ""));
    }

    #[test]
    fn clippy_comes_from_the_toolchain_of_the_compiler() {
        assert_eq!(clippy_beside("/opt/rust/bin/rustc"), Path::new("/opt/rust/bin/clippy-driver"));
        assert_eq!(clippy_beside("rustc.exe"), Path::new("clippy-driver.exe"));
    }
}
