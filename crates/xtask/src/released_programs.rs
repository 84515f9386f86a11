//! Checks that programs which were written against a release still compile and run.
//!
//! They are in `tests/release/*/programs/`, outside the workspace. `rustc` compiles them against
//! the libraries that the unit tests have built: a package of their own would build all anew.

use crate::test::{self, TestCounts};
use crate::{paths, shell};
use anyhow::{Context, Result};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The crates of others that occur in our public types.
const FOREIGN_CRATES: [&str; 5] = ["anyhow", "lexopt", "serde", "serde_json", "wasm_bindgen"];
/// Together they depend on all of those that may be built twice.
const TOP_CRATES: [&str; 2] = ["faultline_cli", "faultline_concepts"];
/// A program whose name ends so only names things: it is checked, and not run.
const NAMES_ONLY: &str = "_paths";

/// Compiles and runs each program.
pub(crate) fn check() -> Result<TestCounts> {
    let libraries = libraries()?;
    let out = paths::target().join("released-programs");
    fs::create_dir_all(&out)?;
    let mut count = TestCounts::default();
    for source in programs()? {
        let name = source.file_stem().context("a program has a name")?.to_string_lossy();
        let (executable, names_only) = (out.join(&*name), name.ends_with(NAMES_ONLY));
        let mut rustc = rustc(&libraries);
        rustc.arg(if source.is_dir() { source.join("main.rs") } else { source.clone() });
        rustc.arg(if names_only { "--emit=metadata" } else { "--emit=link" });
        let passed = shell::run(rustc.arg("-o").arg(&executable))?.success()
            && (names_only || shell::run(&mut Command::new(&executable))?.success());
        println!("{} {}", if passed { "ok  " } else { "FAIL" }, paths::relative_path(&source));
        count.add(TestCounts::one(passed));
    }
    anyhow::ensure!(count != TestCounts::default(), "there is no program");
    Ok(count)
}

/// A file each, or a folder with a `main.rs`.
fn programs() -> Result<Vec<PathBuf>> {
    let mut programs = Vec::new();
    for release in fs::read_dir(paths::in_repo("tests/release"))? {
        let folder = release?.path().join("programs");
        if folder.is_dir() {
            for entry in fs::read_dir(folder)? {
                programs.push(entry?.path());
            }
        }
    }
    programs.sort();
    Ok(programs)
}

fn rustc(libraries: &BTreeMap<String, PathBuf>) -> Command {
    let mut rustc = shell::command("rustc");
    rustc.args(["--edition=2024", "--cap-lints=allow"]);
    for (name, file) in libraries {
        rustc.arg("--extern").arg(format!("{name}={}", file.display()));
    }
    rustc.arg("-L").arg(format!("dependency={}", paths::target().join("debug/deps").display()));
    rustc
}

/// The files of our libraries and of [`FOREIGN_CRATES`], by their names.
fn libraries() -> Result<BTreeMap<String, PathBuf>> {
    let mut cargo = test::cargo_as_for_tests("test");
    cargo.args(["--quiet", "--no-run", "--message-format=json"]);
    let built: Vec<_> = shell::stdout_of(&mut cargo)?.lines().filter_map(library).collect();
    // Build scripts have a `serde` of their own. A library names the files that it was built with.
    let mut used = String::new();
    for (_, file) in built.iter().filter(|(name, _)| TOP_CRATES.contains(&name.as_str())) {
        used.push_str(&String::from_utf8_lossy(&fs::read(file)?));
    }
    let is_used = |file: &Path| {
        let stem = file.file_stem().unwrap_or_default().to_string_lossy();
        stem.rsplit_once('-').is_some_and(|(_, hash)| used.contains(hash))
    };
    let mut libraries = BTreeMap::new();
    for (name, file) in &built {
        if !libraries.contains_key(name) || is_used(file) {
            libraries.insert(name.clone(), file.clone());
        }
    }
    Ok(libraries)
}

/// The name and the file in a message of cargo, if it is about a library that programs may use.
fn library(message: &str) -> Option<(String, PathBuf)> {
    let message: Value = serde_json::from_str(message).ok()?;
    let name = message["target"]["name"].as_str()?;
    let files = message["filenames"].as_array()?;
    let file = files.iter().filter_map(Value::as_str).find(|file| file.ends_with(".rlib"))?;
    (name.starts_with("faultline_") || FOREIGN_CRATES.contains(&name))
        .then(|| (name.to_owned(), file.into()))
}
