//! The tests build some crates without debug assertions, so those crates must have none.

use super::RepoFile;
use toml::{Table, Value};

/// The files with a debug assertion that no test would check.
pub(super) fn never_checked(sources: &[RepoFile]) -> Vec<String> {
    let Some(folders) = folders_without_assertions(sources) else {
        return vec!["Cargo.toml has no table `profile.test.package`".to_owned()];
    };
    sources
        .iter()
        .filter(|file| folders.iter().any(|folder| file.path.starts_with(folder)))
        .filter(|file| file.text.contains("debug_assert"))
        .map(|file| format!("{}: turn on its crate's `debug-assertions` in Cargo.toml", file.path))
        .collect()
}

fn folders_without_assertions(sources: &[RepoFile]) -> Option<Vec<String>> {
    let manifest: Table =
        sources.iter().find(|file| file.path == "Cargo.toml")?.text.parse().ok()?;
    let packages = manifest.get("profile")?.get("test")?.get("package")?.as_table()?;
    let folders = packages
        .iter()
        .filter(|(_, profile)| profile.get("debug-assertions") == Some(&Value::Boolean(false)))
        .map(|(name, _)| name.replace("faultline-", "crates/") + "/");
    Some(folders.collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_assertion_is_reported_only_where_it_is_turned_off() {
        let files = [
            ("Cargo.toml", "[profile.test.package]\nfaultline-core.debug-assertions = false"),
            ("crates/core/src/lib.rs", "debug_assert!(true);"),
            ("crates/sim/src/lib.rs", "debug_assert!(true);"),
        ];
        let files = files.map(|(path, text)| RepoFile { path: path.into(), text: text.into() });
        let found = never_checked(&files);
        assert!(matches!(&found[..], [only] if only.starts_with("crates/core/")), "{found:?}");
    }
}
