//! The tests build the whole workspace at once, so cargo gives a dependency every feature that any
//! crate asks for. A release builds the program alone, and must not miss one that its code uses.

use crate::shell;
use anyhow::Result;
use serde_json::Value;
use std::collections::BTreeSet;

/// The crates that no build but the program's compiles without the rest of the workspace.
const ONLY_IN_THE_PROGRAM: [&str; 3] = ["faultline-cli", "faultline-harness", "faultline-site"];

/// The dependencies of those crates that have the standard library only in the tests.
pub(super) fn missing_std(metadata: &Value) -> Vec<String> {
    let trees = tree(&["--workspace"]).and_then(|all| Ok((all, tree(&["-p", "faultline-cli"])?)));
    let (in_tests, in_program) = match trees {
        Ok(trees) => trees,
        Err(error) => return vec![format!("{error:#}")],
    };
    let used = direct_dependencies(metadata);
    let in_program = with_std(&in_program);
    with_std(&in_tests)
        .into_iter()
        .filter(|name| used.contains(name) && !in_program.contains(name))
        .map(|name| format!("{name} has the feature `std` in the tests, and not in the program"))
        .collect()
}

/// A line for each package: its name, its version and its features.
fn tree(selection: &[&str]) -> Result<String> {
    let mut cargo = shell::command("cargo");
    cargo.args(["tree", "--quiet", "--edges=no-build,no-proc-macro", "--prefix=none"]);
    shell::stdout_of(cargo.arg("--format={p} {f}").args(selection))
}

fn with_std(tree: &str) -> BTreeSet<&str> {
    let lines = tree.lines().filter(|line| line.split([' ', ',']).any(|word| word == "std"));
    lines.filter_map(|line| line.split(' ').next()).collect()
}

fn direct_dependencies(metadata: &Value) -> BTreeSet<&str> {
    let packages = metadata["packages"].as_array().into_iter().flatten();
    packages
        .filter(|package| ONLY_IN_THE_PROGRAM.iter().any(|name| package["name"] == *name))
        .flat_map(|package| package["dependencies"].as_array().into_iter().flatten())
        .filter_map(|dependency| dependency["name"].as_str())
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_feature_is_found_among_others_and_not_in_a_name() {
        let tree = "serde v1.0.1 alloc,derive,std (*)\nrand v0.9.5 std_rng\nstd-like v1.0.0 \n";
        assert_eq!(with_std(tree), BTreeSet::from(["serde"]));
    }
}
