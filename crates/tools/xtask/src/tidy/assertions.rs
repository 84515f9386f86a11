//! The tests build some crates without debug assertions, so those crates must have none.

use super::RepoFile;
use toml::{Table, Value};

/// The files with a debug assertion that no test would check.
pub(super) fn never_checked(sources: &[RepoFile]) -> Vec<String> {
    let Some(folders) = folders_without_assertions(sources) else {
        return vec!["Cargo.toml lacks `profile.test.package`, or the path of a crate".to_owned()];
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
    let libraries = manifest.get("workspace")?.get("dependencies")?;
    packages
        .iter()
        .filter(|(_, profile)| profile.get("debug-assertions") == Some(&Value::Boolean(false)))
        .map(|(name, _)| Some(format!("{}/", libraries.get(name)?.get("path")?.as_str()?)))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_assertion_is_reported_only_where_it_is_turned_off() {
        let manifest = "workspace.dependencies.faultline-scenario.path = 'crates/lab/scenario'
            profile.test.package.faultline-scenario.debug-assertions = false";
        let files = [
            ("Cargo.toml", manifest),
            ("crates/lab/scenario/src/lib.rs", "debug_assert!(true);"),
            ("crates/simulator/sim/src/lib.rs", "debug_assert!(true);"),
        ];
        let files = files.map(|(path, text)| RepoFile { path: path.into(), text: text.into() });
        let found = never_checked(&files);
        assert!(matches!(&found[..], [only] if only.starts_with("crates/lab/")), "{found:?}");
    }
}
