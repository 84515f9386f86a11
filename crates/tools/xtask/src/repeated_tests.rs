//! Finds the tests of the stage `full` that plain `cargo test` runs too, with fewer seeds.

use crate::shell;
use anyhow::{Result, ensure};
use std::collections::BTreeMap;
use std::process::{Command, Stdio};

/// The arguments with which a test program skips the tests that `plain` shares with `full`. Both
/// are calls of `cargo test`.
pub(crate) fn skipping_arguments(plain: &mut Command, full: &mut Command) -> Result<Vec<String>> {
    let (plain, full) = (list(plain)?, list(full)?);
    let skips = shared(&plain, &full).into_iter().map(|name| format!("--skip={name}"));
    Ok(skips.chain(["--exact".to_owned()]).collect())
}

fn list(cargo: &mut Command) -> Result<String> {
    let output = shell::capture(cargo.args(["--tests", "--", "--list"]).stderr(Stdio::inherit()))?;
    ensure!(output.status.success(), "the tests did not build");
    Ok(String::from_utf8(output.stdout)?)
}

/// Tests of different crates can have the same name. It is shared only if all of them are.
fn shared<'a>(plain: &'a str, full: &str) -> Vec<&'a str> {
    let (mut plain, full) = (count_names(plain), count_names(full));
    plain.retain(|name, count| full.get(name) == Some(count));
    plain.into_keys().collect()
}

fn count_names(list: &str) -> BTreeMap<&str, usize> {
    let mut counts = BTreeMap::new();
    for name in list.lines().filter_map(|line| line.strip_suffix(": test")) {
        *counts.entry(name).or_default() += 1;
    }
    counts
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_test_is_not_skipped_because_another_has_its_name() {
        let plain = "a::shared: test\nnamesake: test\n\n2 tests, 0 benchmarks\n";
        let full = [plain, "namesake: test\nadded: test\n"].concat();
        assert_eq!(shared(plain, &full), ["a::shared"]);
    }
}
