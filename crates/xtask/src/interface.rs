//! `cargo xtask nightly interface`: compares the Rust interface of every library with that of the
//! latest release, with cargo-semver-checks.
//!
//! The tool gets rustdoc's JSON from us. On its own it would compile the dependencies of each crate
//! separately, which takes several times as long.

use crate::{build, paths, setup, shell};
use anyhow::{Context, Result, ensure};
use std::fs;
use std::path::{Path, PathBuf};

/// The packages whose interface is no promise, or which rustdoc cannot describe. The facade only
/// re-exports other crates, which the tool does not follow: the released programs check it instead.
const UNCHECKED_PACKAGES: [&str; 8] = [
    "faultline-bench",
    "faultline-derive",
    "faultline-lab",
    "faultline-released-programs",
    "faultline-tests",
    "xtask",
    build::BINDGEN,
    build::PAGE,
];
/// The tool needs the private and hidden items, to tell which types a program can construct.
const RUSTDOC_FLAGS: &str = "-Z unstable-options --output-format json --cap-lints allow \
    --document-private-items --document-hidden-items";

/// Whether every library still has the interface of the latest release.
pub(crate) fn is_kept() -> Result<bool> {
    let release = latest_release()?;
    setup::install_for_interface()?;
    let released = released_descriptions(&release)?;
    let current = home().join("current");
    describe(paths::root(), &current)?;
    let libraries = file_names(&released)?;
    ensure!(!libraries.is_empty(), "{} describes no library", paths::relative_path(&released));
    let mut broken = Vec::new();
    for library in &libraries {
        let name = library.trim_end_matches(".json");
        println!("── {name}");
        if !is_compatible(&released.join(library), &current.join(library))? {
            broken.push(name);
        }
    }
    if broken.is_empty() {
        println!("All {} libraries keep the interface of {release}.", libraries.len());
    } else {
        println!("Programs written against {release} would break in {}.", broken.join(", "));
    }
    Ok(broken.is_empty())
}

fn home() -> PathBuf {
    paths::target().join("interface")
}

fn file_names(folder: &Path) -> Result<Vec<String>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(folder).with_context(|| paths::relative_path(folder))? {
        names.push(entry?.file_name().to_string_lossy().into_owned());
    }
    names.sort();
    Ok(names)
}

/// The newest of the commits that have a folder in `tests/release/`.
fn latest_release() -> Result<String> {
    let mut commits = file_names(&paths::in_repo("tests/release"))?;
    commits.retain(|name| name.chars().all(|letter| letter.is_ascii_hexdigit()));
    let mut git = shell::command("git");
    git.args(["rev-list", "--no-walk"]).args(&commits).arg("--");
    let newest_first = shell::stdout_of(&mut git)
        .context("the check needs the whole history: run `git fetch --unshallow`")?;
    let latest = commits.into_iter().find(|commit| newest_first.starts_with(commit));
    latest.context("no release is recorded")
}

/// The folder that describes the libraries of a release. It is kept for each version of Rust,
/// because the format of the descriptions changes.
fn released_descriptions(release: &str) -> Result<PathBuf> {
    let (rust, _) = setup::compiler_versions()?;
    let folder = home().join(format!("{release}-rust-{rust}"));
    if folder.exists() {
        return Ok(folder);
    }
    let checkout = home().join("checkout");
    let archive = shell::capture(shell::command("git").args(["archive", release, "--"]))?;
    ensure!(archive.status.success(), "git cannot export {release}");
    remove_folder(&checkout)?;
    fs::create_dir_all(&checkout)?;
    tar::Archive::new(archive.stdout.as_slice()).unpack(&checkout)?;
    describe(&checkout, &folder)?;
    remove_folder(&checkout)?;
    Ok(folder)
}

/// Replaces `folder` by one with rustdoc's JSON for each library of a checkout.
fn describe(checkout: &Path, folder: &Path) -> Result<()> {
    let build = home().join("build");
    let cargo = |command: &str| {
        let mut cargo = shell::command("cargo");
        cargo.current_dir(checkout).args([command, "--workspace", "--target-dir"]).arg(&build);
        cargo
    };
    // Both checkouts share the compiled dependencies. Cargo goes by dates, and so could take the
    // crates of one checkout for those of the other.
    if build.exists() {
        shell::run_quietly(&mut cargo("clean"), "cargo clean")?;
    }
    remove_folder(&build.join("doc"))?;
    let mut doc = cargo("doc");
    doc.args(["--lib", "--no-deps", "--features", "faultline-concepts/files"]);
    doc.args(UNCHECKED_PACKAGES.iter().flat_map(|package| ["--exclude", package]));
    doc.env("RUSTC_BOOTSTRAP", "1").env("RUSTDOCFLAGS", RUSTDOC_FLAGS);
    // As under Clippy, the engine need not compile QuickJS, since no program is linked.
    doc.env("CLIPPY_ARGS", "").env("CARGO_INCREMENTAL", "0");
    shell::run_quietly(&mut doc, "describing the libraries")?;
    remove_folder(folder)?;
    Ok(fs::rename(build.join("doc"), folder)?)
}

fn remove_folder(folder: &Path) -> Result<()> {
    if folder.exists() {
        fs::remove_dir_all(folder).with_context(|| paths::relative_path(folder))?;
    }
    Ok(())
}

/// The release type `patch` allows no break, whatever the version numbers say.
fn is_compatible(released: &Path, current: &Path) -> Result<bool> {
    if !current.exists() {
        println!("The library is gone.");
        return Ok(false);
    }
    let mut tool = shell::command("cargo");
    tool.args(["semver-checks", "--release-type", "patch"]);
    tool.arg("--baseline-rustdoc").arg(released).arg("--current-rustdoc").arg(current);
    Ok(shell::run(&mut tool)?.success())
}
