//! The manual as a part of the site, and `cargo xtask pictures`, which renews its pictures.
//!
//! The manual has a fingerprint of its own, so a change to a document does not build the page.

use crate::{browser, build, build_fingerprint, paths, setup, shell, test};
use anyhow::{Result, ensure};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The folder of the manual in a site.
pub(crate) const FOLDER: &str = "manual";
const FINGERPRINT: &str = ".built-from";

/// What the manual is built from.
pub(crate) fn sources() -> Result<Vec<PathBuf>> {
    let single = [
        "LICENSE-APACHE",
        "LICENSE-MIT",
        "README.md",
        "packages/npm/README.md",
        "tests/release/README.md",
        "web/static/icon.svg",
        "web/styles/tokens.css",
    ];
    let mut files = single.map(paths::in_repo).to_vec();
    for folder in ["docs", "examples", "packages/manual"] {
        files.extend(build_fingerprint::files_under(&paths::in_repo(folder))?);
    }
    Ok(files)
}

/// Makes `node` write the manual into a site.
pub(crate) fn writer(mut node: Command, site: &Path) -> Command {
    node.arg(paths::in_repo("packages/manual/build.mjs")).arg(site.join(FOLDER));
    node
}

/// Builds the manual in `dist/` unless it was built from exactly these sources.
pub(crate) fn ensure_built() -> Result<()> {
    let folder = paths::dist().join(FOLDER);
    let mut files = sources()?;
    files.push(paths::page_tests().join("package-lock.json"));
    let fingerprint = build_fingerprint::of_files(&files)?;
    if build_fingerprint::read(&folder.join(FINGERPRINT)) == Some(fingerprint) {
        return Ok(());
    }
    setup::install_node_packages()?;
    if folder.exists() {
        fs::remove_dir_all(&folder)?;
    }
    shell::run_quietly(&mut writer(shell::command("node"), &paths::dist()), "building the manual")?;
    build_fingerprint::write(&folder.join(FINGERPRINT), fingerprint)
}

/// The command `cargo xtask pictures`: renews the pictures of the guides and of the gallery.
pub(crate) fn renew_pictures() -> Result<()> {
    ensure!(follow_guides(true)?, "a guide no longer fits the page");
    let mut cargo = test::cargo_as_for_tests("test");
    cargo.args(["--test", "manual-commands", "gallery"]).env("FAULTLINE_UPDATE", "1");
    ensure!(shell::run(&mut cargo)?.success(), "the gallery no longer fits the code");
    ensure_built()
}

/// Whether the steps of all guides can be done in the page.
pub(crate) fn follow_guides(saves_pictures: bool) -> Result<bool> {
    build::ensure_built(build::PageBuild::Release)?;
    let mut node = shell::command("node");
    node.args(["--test", "tests/page/guides/guides.test.mjs"]);
    node.env("CHROMIUM", browser::find_or_install()?);
    if saves_pictures {
        node.env("FAULTLINE_UPDATE", "1");
    }
    Ok(shell::run(&mut node)?.success())
}
