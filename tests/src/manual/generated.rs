//! Files of the manual that are generated. `FAULTLINE_UPDATE=1` writes them anew.

use super::pages::in_repo;
use std::{env, fs};

/// Compares a file with what it should be, or rewrites it.
pub(super) fn assert_current(file: &str, wanted: &str) {
    if env::var_os("FAULTLINE_UPDATE").is_some() {
        assert!(env::var_os("CI").is_none(), "a test cannot check what it rewrites");
        return fs::write(in_repo(file), wanted).expect("the folder is there");
    }
    let found = fs::read_to_string(in_repo(file)).unwrap_or_default();
    let first = found.lines().zip(wanted.lines()).find(|(found, wanted)| found != wanted);
    assert!(found == wanted, "{file} is stale (FAULTLINE_UPDATE=1 rewrites it): {first:#?}");
}
