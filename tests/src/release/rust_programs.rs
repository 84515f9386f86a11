//! The Rust programs of the releases are targets of `tests/release/Cargo.toml`.

use crate::records::{root, text};
use serde_json::Value;
use std::collections::BTreeSet;
use std::fs;

/// The test that starts the programs that are binaries.
const RUNNER: &str = "run_binaries.rs";

#[test]
fn every_released_program_is_built_and_run() {
    let mut programs = BTreeSet::from([root().join(RUNNER)]);
    for release in fs::read_dir(root()).expect("the folder of releases is there") {
        let folder = release.expect("it can be read").path().join("programs");
        if folder.is_dir() {
            for program in fs::read_dir(folder).expect("it can be read") {
                let path = program.expect("it can be read").path();
                programs.insert(if path.is_dir() { path.join("main.rs") } else { path });
            }
        }
    }
    let manifest = fs::read_to_string(root().join("Cargo.toml")).expect("it is there");
    let manifest: Value = toml::from_str(&manifest).expect("it is TOML");
    let mut listed = BTreeSet::new();
    for target in manifest["test"].as_array().expect("it has test targets") {
        let name = text(target, "name");
        assert!(name.starts_with("release_"), "`--test 'release*'` would not select {name}");
        let runs = target["harness"] == false || target["path"] == RUNNER;
        assert!(runs, "the `main` of {name} would not run");
        listed.insert(root().join(text(target, "path")));
    }
    let runner = fs::read_to_string(root().join(RUNNER)).expect("it is there");
    for target in manifest["bin"].as_array().expect("it has binaries") {
        let name = text(target, "name");
        assert!(runner.contains(name), "{RUNNER} does not start {name}");
        listed.insert(root().join(text(target, "path")));
    }
    assert_eq!(listed, programs);
}
