//! The Rust programs of the releases are targets of `tests/release/Cargo.toml`.

use crate::folders::paths_in;
use crate::records::{root, text};
use serde_json::Value;
use std::collections::BTreeSet;
use std::fs;

/// The test that starts the programs that are binaries.
const RUNNER: &str = "run_binaries.rs";

#[test]
fn every_released_program_is_built_and_run() {
    let mut programs = BTreeSet::from([root().join(RUNNER)]);
    for release in paths_in(&root()) {
        let folder = release.join("programs");
        if folder.is_dir() {
            for path in paths_in(&folder) {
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
