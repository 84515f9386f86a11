//! The stage `lint`: clippy for all Rust, at night also as WebAssembly, and the linters of scripts.

use crate::test_counts::TestCounts;
use crate::{build, nightly, script_lint, setup, shell, test};
use anyhow::Result;
use faultline_catalogue::SELECTION_VARIABLE;
use std::process::Command;
use std::thread;

/// Runs all linters. Those of scripts use one core, so they run beside Clippy.
pub(crate) fn check() -> Result<TestCounts> {
    let scripts = thread::spawn(script_lint::check);
    let of_rust = check_rust();
    let mut counts = scripts.join().expect("it does not panic")?;
    counts.add(of_rust?);
    Ok(counts)
}

fn check_rust() -> Result<TestCounts> {
    let mut workspace = test::cargo_as_for_tests("clippy");
    workspace.arg("--all-targets");
    // That leaves out a test which runs only when it is named.
    let mut records = test::cargo_as_for_tests("clippy");
    records.args(["--test", "release"]);
    let mut tools = build::cargo_for_tools("clippy");
    tools.arg("--all-targets");
    // A newer Clippy brings new lints, which must not fail code that has not changed.
    let only_warns = setup::has_newer_compiler()?;
    if only_warns {
        println!("This Clippy is newer than `rust-version` in Cargo.toml, so its lints only warn.");
    }
    let level = if only_warns { "--cap-lints=warn" } else { "--deny=warnings" };
    let mut counts = TestCounts::default();
    let at_night = nightly::is_running().then(clippy_for_page);
    for mut clippy in [workspace, records, tools].into_iter().chain(at_night) {
        counts.add(test::run_check(clippy.args(["--quiet", "--keep-going", "--", level]))?);
    }
    Ok(counts)
}

fn clippy_for_page() -> Command {
    let mut cargo = shell::command("cargo");
    // In the page's profile, the macros of other crates are compiled already.
    cargo.args(["clippy", "--profile", "web", "--target", setup::WASM_TARGET]);
    cargo.args(["--package", build::PAGE, "--features", "chunks,faultline-analysis/selection"]);
    // The protocols are the same for every target, and are linted natively. One that is in the
    // first load and one in a chunk show both kinds of code that is generated for them.
    cargo.env(SELECTION_VARIABLE, "raft,echo");
    cargo
}
