//! Checks that adding a protocol takes one folder and one entry: in a copy of the checkout, a copy
//! of the smallest protocol must build, and its scenarios must produce the logs of the original.
//! The copy also gets the guides' knob, which is off in those, their scenario and their view.

use crate::test_counts::TestCounts;
use crate::{build_fingerprint, new_protocol, paths, protocol_guide, shell};
use anyhow::{Context, Result, bail};
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

/// The name of the copy.
const COPY_NAME: &str = "trial_copy";
/// The scenario that the guide adds.
const GUIDE_SCENARIO: &str = "no-reply";

/// Builds the copy and runs its scenarios.
pub(crate) fn check() -> Result<TestCounts> {
    let copy = paths::target().join("new-protocol/checkout");
    let mut files = BTreeMap::new();
    for folder in ["crates", "web", "tests", "examples"] {
        for file in build_fingerprint::files_under(&paths::in_repo(folder))? {
            let text = fs::read(&file)?;
            files.insert(file, text);
        }
    }
    for file in ["Cargo.toml", "Cargo.lock", "clippy.toml", "rustfmt.toml"].map(paths::in_repo) {
        let text = fs::read(&file)?;
        files.insert(file, text);
    }
    let mut goldens = Vec::new();
    let mut planned = new_protocol::plan_files(paths::root(), COPY_NAME)?;
    let folder = paths::in_repo(new_protocol::PROTOCOLS_CRATE).join("src").join(COPY_NAME);
    protocol_guide::follow_all(COPY_NAME, &folder, &mut planned)?;
    for (file, text) in planned {
        if file.extension().is_some_and(|extension| extension == "log") {
            let scene = file.file_stem().context("a log has a name")?;
            goldens.push((scene.to_string_lossy().into_owned(), text.clone()));
        }
        files.insert(file, text.into_bytes());
    }
    sync_folder(&copy, &files)?;
    build(&copy)?;
    let mut count = TestCounts::one(true);
    for (scene, golden) in &goldens {
        // The last line is a checksum, which the command line does not print.
        let (lines, _check) =
            golden.rsplit_once("check ").context("a golden ends with its check")?;
        let as_golden = run_scenario(scene)? == lines;
        println!(
            "{} {COPY_NAME}/{scene} is as its golden",
            if as_golden { "ok  " } else { "FAIL" }
        );
        count.add(TestCounts::one(as_golden));
    }
    if goldens.is_empty() {
        bail!("the copied protocol has no golden");
    }
    // The program fails if an expectation does not come true, or a property is violated.
    run_scenario(GUIDE_SCENARIO)?;
    println!("ok   {COPY_NAME}/{GUIDE_SCENARIO} ends as the guide expects");
    count.add(TestCounts::one(true));
    Ok(count)
}

/// Makes a folder contain exactly these files. Unchanged ones keep their dates, for cargo.
fn sync_folder(copy: &Path, files: &BTreeMap<PathBuf, Vec<u8>>) -> Result<()> {
    let mut wanted = BTreeMap::new();
    for (file, text) in files {
        wanted.insert(copy.join(file.strip_prefix(paths::root())?), text);
    }
    if copy.is_dir() {
        for file in build_fingerprint::files_under(copy)? {
            if !wanted.contains_key(&file) {
                fs::remove_file(file)?;
            }
        }
    }
    for (file, text) in wanted {
        if fs::read(&file).ok().as_ref() != Some(text) {
            fs::create_dir_all(file.parent().context("a file has a folder")?)?;
            fs::write(&file, text)?;
        }
    }
    Ok(())
}

/// The copy has a target folder of its own, so that it never replaces the checkout's program.
fn target() -> PathBuf {
    paths::target().join("new-protocol/target")
}

/// Builds the command line with only the new protocol.
fn build(copy: &Path) -> Result<()> {
    let mut cargo = shell::command("cargo");
    cargo
        .current_dir(copy)
        .args(["build", "--quiet", "--locked", "--package", "faultline-cli"])
        .args(["--features", "faultline-analysis/selection"])
        .env(faultline_catalogue::SELECTION_VARIABLE, COPY_NAME)
        .env("CARGO_TARGET_DIR", target());
    if shell::run(&mut cargo)?.success() {
        return Ok(());
    }
    bail!("a copy of the protocol echo does not build; the compiler's errors are above")
}

/// Runs a scenario of the copy and returns its log.
fn run_scenario(scene: &str) -> Result<String> {
    let name = format!("{COPY_NAME}/{scene}");
    let program = target().join("debug").join("faultline");
    let mut run = std::process::Command::new(program);
    let output = shell::capture(run.args(["run", &name, "--log", "text"]))?;
    if !output.status.success() {
        bail!("{name} cannot be run: {}", String::from_utf8_lossy(&output.stderr).trim());
    }
    Ok(String::from_utf8(output.stdout)?)
}
