//! The stage `lint`: clippy, and the linters of scripts.
//!
//! What would check the same code or its dependencies a second time is left to the night: the page
//! for its own target, our wasm-bindgen, and the unit tests of the largest libraries.

use crate::test_counts::TestCounts;
use crate::{build, nightly, script_lint, setup, shell, test};
use anyhow::Result;
use faultline_catalogue::SELECTION_VARIABLE;
use std::process::Command;

/// Clippy lints these even when they are excluded, as dependencies, but not their unit tests.
const LARGEST_LIBRARIES: [&str; 5] = ["protocols", "core", "picture", "sim", "teaching"];

/// Runs all linters.
pub(crate) fn check() -> Result<TestCounts> {
    let mut workspace = test::cargo_as_for_tests("clippy");
    workspace.args(["--all-targets", "--exclude", "faultline-released-programs"]);
    if !nightly::is_running() {
        workspace.args(LARGEST_LIBRARIES.map(|name| format!("--exclude=faultline-{name}")));
    }
    // `--all-targets` leaves out a test which runs only when it is named.
    let mut records = test::cargo_as_for_tests("clippy");
    records.args(["--test", "release"]);
    let mut commands = vec![workspace, records];
    if nightly::is_running() {
        let mut tools = build::cargo_for_tools("clippy");
        tools.arg("--all-targets");
        commands.extend([tools, clippy_for_page()]);
    }
    // A newer Clippy brings new lints, which must not fail code that has not changed.
    let only_warns = setup::has_newer_compiler()?;
    if only_warns {
        println!("This Clippy is newer than `rust-version` in Cargo.toml, so its lints only warn.");
    }
    let level = if only_warns { "--cap-lints=warn" } else { "--deny=warnings" };
    let mut counts = script_lint::check()?;
    for mut clippy in commands {
        counts.add(test::run_check(clippy.args(["--quiet", "--keep-going", "--", level]))?);
    }
    Ok(counts)
}

fn clippy_for_page() -> Command {
    let mut cargo = shell::command("cargo");
    // In the page's profile, the macros of other crates are compiled already.
    cargo.args(["clippy", "--profile", "web", "--target", setup::WASM_TARGET]);
    cargo.args(["--package", build::PAGE, "--features", "chunks,faultline-lab/selection"]);
    // The protocols are the same for every target, and are linted natively. One that is in the
    // first load and one in a chunk show both kinds of code that is generated for them.
    cargo.env(SELECTION_VARIABLE, "raft,echo");
    cargo
}
