//! The licences that go with every package: ours, and those of all that page and program link.

use crate::{paths, shell};
use anyhow::{Context, Result, ensure};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

/// What is shipped, with its features. A crate counts if any of the systems links it.
const SHIPPED: [&str; 2] = ["faultline-web", "faultline-cli"];
const TARGETS: [&str; 6] = [
    crate::setup::WASM_TARGET,
    "x86_64-unknown-linux-gnu",
    "aarch64-unknown-linux-gnu",
    "x86_64-apple-darwin",
    "aarch64-apple-darwin",
    "x86_64-pc-windows-msvc",
];
/// How the names of files with a licence begin.
const FILE_NAMES: [&str; 4] = ["LICENSE", "LICENCE", "COPYING", "NOTICE"];
/// What is bundled and is no crate.
const OTHERS: &str = "packages/NOTICES.txt";

/// The text of `LICENSES.txt`. A licence that several crates share stands in it once.
pub(super) fn text() -> Result<String> {
    let read = |path: &str| fs::read_to_string(paths::in_repo(path)).context(path.to_owned());
    let (mit, apache) = (read("LICENSE-MIT")?, read("LICENSE-APACHE")?);
    let mit_terms = &mit[mit.find("Permission is").context("LICENSE-MIT has no terms")?..];
    // By their words, since copies differ in how their lines are broken.
    let mut licences: BTreeMap<String, (Vec<String>, String)> = BTreeMap::new();
    let crates = linked_crates()?;
    for package in &crates {
        let field = |name: &str| package[name].as_str().unwrap_or_default();
        let name = format!("{} {} ({})", field("name"), field("version"), field("license"));
        let mut texts = texts_of(package, &crates)?;
        if texts.is_empty() {
            ensure!(field("license").contains("MIT"), "{name} comes without its licence");
            let authors = package["authors"].as_array().into_iter().flatten();
            let mut authors: Vec<&str> = authors.filter_map(Value::as_str).collect();
            authors.push("contributors");
            texts.push(format!("Copyright (c) {}\n\n{mit_terms}", authors.join(", ")));
        }
        for text in texts {
            let words = text.split_whitespace().collect();
            licences.entry(words).or_insert((Vec::new(), text)).0.push(name.clone());
        }
    }
    let mut sections = vec![
        "Faultline is licensed under the MIT licence or the Apache licence 2.0, as you like.\n\
         Both follow, and then the licences of what it contains."
            .to_owned(),
        mit.clone(),
        apache,
        read(OTHERS)?,
    ];
    let section = |(names, text): (Vec<String>, String)| format!("{}\n\n{text}", names.join("\n"));
    sections.extend(licences.into_values().map(section));
    let sections: Vec<&str> = sections.iter().map(|section| section.trim_end()).collect();
    Ok(sections.join(&format!("\n\n{}\n\n", "=".repeat(80))).replace("\r\n", "\n") + "\n")
}

/// Cargo's metadata of the crates of others that are linked, without macros and build scripts.
fn linked_crates() -> Result<Vec<Value>> {
    let mut tree = shell::command("cargo");
    tree.args(["tree", "--locked", "--all-features", "--edges=normal,no-proc-macro"]);
    tree.args(["--prefix=none", "--color=never"]);
    tree.args(SHIPPED.map(|package| format!("--package={package}")));
    let tree = shell::stdout_of(tree.args(TARGETS.map(|target| format!("--target={target}"))))?;
    let linked: BTreeSet<(&str, &str)> = tree.lines().filter_map(name_and_version).collect();
    let mut cargo = shell::command("cargo");
    cargo.args(["metadata", "--locked", "--all-features", "--format-version=1"]);
    cargo.args(TARGETS.map(|target| format!("--filter-platform={target}")));
    let metadata: Value = serde_json::from_str(&shell::stdout_of(&mut cargo)?)?;
    let is_linked = |package: &&Value| {
        let id = package["name"].as_str().zip(package["version"].as_str());
        !package["source"].is_null() && id.is_some_and(|id| linked.contains(&id))
    };
    Ok(metadata["packages"].as_array().into_iter().flatten().filter(is_linked).cloned().collect())
}

/// Reads a line of `cargo tree`, such as `serde v1.0.0 (*)`.
fn name_and_version(line: &str) -> Option<(&str, &str)> {
    let mut words = line.split_whitespace();
    words.next().zip(words.next()?.strip_prefix('v'))
}

/// Some crates of Wasmtime come without a file, and have the licence of the one named `wasmtime`.
fn texts_of(package: &Value, all: &[Value]) -> Result<Vec<String>> {
    let texts = |it: &Value| texts_beside(Path::new(it["manifest_path"].as_str().unwrap_or("")));
    let own = texts(package)?;
    let wasmtime = all.iter().find(|it| it["name"] == "wasmtime");
    match wasmtime.filter(|it| own.is_empty() && it["license"] == package["license"]) {
        Some(wasmtime) => texts(wasmtime),
        None => Ok(own),
    }
}

fn texts_beside(manifest: &Path) -> Result<Vec<String>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(manifest.parent().context("a manifest has a folder")?)? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().to_uppercase();
        if FILE_NAMES.iter().any(|start| name.starts_with(start)) && entry.path().is_file() {
            files.push(entry.path());
        }
    }
    files.sort();
    files.iter().map(|file| Ok(String::from_utf8_lossy(&fs::read(file)?).into_owned())).collect()
}
