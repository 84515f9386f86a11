//! The Rust programs of the releases are test targets of `tests/release/Cargo.toml`.

use crate::records::{root, text};
use serde_json::Value;
use std::collections::BTreeSet;
use std::fs;

#[test]
fn every_released_program_is_a_test_target() {
    let mut programs = BTreeSet::new();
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
        assert_eq!(target["harness"], false, "the `main` of {name} would not run");
        listed.insert(root().join(text(target, "path")));
    }
    assert_eq!(listed, programs);
}
