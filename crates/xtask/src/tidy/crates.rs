//! Rules about crates: who may depend on whom, and that architecture.md and `dependencies.md` are
//! complete.

use super::RepoFile;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

const ARCHITECTURE_DOC: &str = "docs/architecture.md";
const DEPENDENCIES_DOC: &str = "docs/dependencies.md";
/// The arrow from a crate to its dependencies.
const ARROW: &str = "──►";
/// Test packages, which may depend on everything.
const TEST_PACKAGES: [&str; 2] = ["tests", "bench"];

/// The allowed dependencies, as drawn in architecture.md.
struct AllowedDependencies<'a>(BTreeMap<&'a str, BTreeSet<&'a str>>);

impl<'a> AllowedDependencies<'a> {
    /// Reads lines such as `wasm, cli ──► lab`; a crate without a line may depend on none.
    fn read(map: &'a str) -> Self {
        let mut drawing: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
        let below = map.lines().skip_while(|line| !line.starts_with("Who may depend on whom"));
        let drawn = below.skip_while(|line| *line != "```").skip(1);
        for line in drawn.take_while(|line| *line != "```") {
            let Some((from, to)) = line.split_once(ARROW) else { continue };
            let names = |text: &'a str| text.split(',').map(str::trim);
            for name in names(from) {
                drawing.entry(name).or_default().extend(names(to));
            }
        }
        Self(drawing)
    }

    fn mentions(&self, name: &str) -> bool {
        self.0.iter().any(|(known, others)| *known == name || others.contains(name))
    }

    fn allows(&self, name: &str, other: &str) -> bool {
        self.0.get(name).is_some_and(|known| known.contains(other))
    }
}

fn text_of<'a>(sources: &'a [RepoFile], path: &str) -> &'a str {
    sources.iter().find(|source| source.path == path).map_or("", |source| &source.text)
}

/// Dependencies without an arrow, and arrows without a dependency.
pub(super) fn dependency_errors(metadata: &Value, sources: &[RepoFile]) -> Vec<String> {
    let drawing = AllowedDependencies::read(text_of(sources, ARCHITECTURE_DOC));
    let mut violations = BTreeSet::new();
    let mut used = BTreeSet::new();
    for (name, dependency) in dependencies(metadata) {
        let name = short(&name).to_owned();
        if TEST_PACKAGES.contains(&&*name) || dependency["path"].is_null() {
            continue;
        }
        let other = short(dependency["name"].as_str().unwrap_or("")).to_owned();
        if !drawing.allows(&name, &other) {
            violations.insert(format!(
                "{name} may not know {other}: {ARCHITECTURE_DOC} has no such arrow"
            ));
        }
        used.insert((name, other));
    }
    for (name, others) in drawing.0.iter().filter(|(name, _)| !TEST_PACKAGES.contains(name)) {
        for other in others.iter().filter(|other| **other != "nothing of ours") {
            if !used.contains(&((*name).to_owned(), (*other).to_owned())) {
                violations.insert(format!(
                    "{ARCHITECTURE_DOC} draws {name} {ARROW} {other}: no such dependency"
                ));
            }
        }
    }
    violations.into_iter().collect()
}

/// Files that a crate includes by path from a crate on which it may not depend.
pub(super) fn forbidden_file_reads(sources: &[RepoFile]) -> Vec<String> {
    let drawing = AllowedDependencies::read(text_of(sources, ARCHITECTURE_DOC));
    let mut violations = Vec::new();
    for source in sources.iter().filter(|source| source.path.ends_with(".rs")) {
        let Some(name) = crate_of(&source.path) else { continue };
        for (index, line) in source.text.lines().enumerate() {
            for other in parent_paths(line).filter(|other| *other != name) {
                if drawing.mentions(other) && !drawing.allows(name, other) {
                    let place = format!("{}:{}", source.path, index + 1);
                    violations.push(format!("{place}: {name} may not read files of {other}"));
                }
            }
        }
    }
    violations
}

/// The crate that a file belongs to, if the drawing has it.
fn crate_of(path: &str) -> Option<&str> {
    match path.strip_prefix("crates/").and_then(|rest| rest.split('/').next()) {
        // xtask builds, copies and checks all of them.
        Some("xtask") => None,
        Some(name) => Some(name),
        None => path.starts_with("web/").then_some("web"),
    }
}

/// The folders that relative paths such as `"../../web/words"` in a line lead to.
fn parent_paths(line: &str) -> impl Iterator<Item = &str> {
    line.split('"').skip(1).step_by(2).filter_map(|text| {
        let rest = text.strip_prefix("../")?.trim_start_matches("../");
        rest.trim_start_matches("crates/").split('/').next()
    })
}

/// The folders in the drawing of `crates/` must be those with a manifest.
pub(super) fn crate_list_errors(sources: &[RepoFile]) -> Vec<String> {
    let Some(map) = sources.iter().find(|source| source.path == ARCHITECTURE_DOC) else {
        return vec![format!("{ARCHITECTURE_DOC} is missing")];
    };
    let drawn = documented_crates(&map.text);
    let real: BTreeSet<&str> = sources
        .iter()
        .filter_map(|source| source.path.strip_prefix("crates/")?.strip_suffix("/Cargo.toml"))
        .filter(|name| !name.contains('/'))
        .collect();
    let missing =
        real.difference(&drawn).map(|name| format!("{ARCHITECTURE_DOC} does not name {name}/"));
    let invented =
        drawn.difference(&real).map(|name| format!("{ARCHITECTURE_DOC} names {name}/: no crate"));
    missing.chain(invented).collect()
}

/// The folders in the drawing: indented lines below the line `crates/` that begin with a name.
fn documented_crates(map: &str) -> BTreeSet<&str> {
    map.lines()
        .skip_while(|line| line.trim_end() != "crates/")
        .skip(1)
        .take_while(|line| line.starts_with("  "))
        .filter_map(|line| line.split_whitespace().next()?.strip_suffix('/'))
        .collect()
}

/// Every external dependency has a line in `dependencies.md` that names it in bold.
pub(super) fn unexplained_dependencies(metadata: &Value, sources: &[RepoFile]) -> Vec<String> {
    let Some(reasons) = sources.iter().find(|source| source.path == DEPENDENCIES_DOC) else {
        return vec![format!("{DEPENDENCIES_DOC} is missing")];
    };
    let used: BTreeSet<String> = dependencies(metadata)
        .into_iter()
        .filter(|(_, dependency)| dependency["path"].is_null())
        .filter_map(|(_, dependency)| dependency["name"].as_str().map(str::to_owned))
        .collect();
    let lines: Vec<&str> = reasons.text.lines().filter(|line| line.starts_with("- ")).collect();
    let given = |name: &String| lines.iter().any(|line| line.contains(&format!("**{name}**")));
    used.iter()
        .filter(|name| !given(name))
        .map(|name| format!("{DEPENDENCIES_DOC} has no line for {name}"))
        .collect()
}

/// Every pair of one of our crates and one of its dependencies.
fn dependencies(metadata: &Value) -> Vec<(String, Value)> {
    let packages = metadata["packages"].as_array().into_iter().flatten();
    packages
        .flat_map(|package| {
            let name = package["name"].as_str().unwrap_or("").to_owned();
            let list = package["dependencies"].as_array().cloned().unwrap_or_default();
            list.into_iter().map(move |dependency| (name.clone(), dependency))
        })
        .collect()
}

fn short(package: &str) -> &str {
    package.strip_prefix("faultline-").unwrap_or(package)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// An architecture.md with these arrows.
    fn map_with(arrows: &str) -> RepoFile {
        let text = format!("Who may depend on whom:\n\n```\n{arrows}\n```\n");
        RepoFile { path: ARCHITECTURE_DOC.to_owned(), text }
    }

    fn metadata_of_sim(other: &str) -> Value {
        serde_json::json!({ "packages": [
            { "name": "faultline-sim", "dependencies": [
                { "name": "faultline-kernel", "path": "x" },
                { "name": other, "path": "x" },
                { "name": "serde" },
            ] },
            { "name": "faultline-tests", "dependencies": [{ "name": "xtask", "path": "x" }] },
        ] })
    }

    #[test]
    fn a_crate_knows_whom_the_arrows_name_and_nobody_else() {
        let arrows = "protocols, sim  ──► kernel\ntests ──► everything\nxtask ──► nothing of ours";
        let map = [map_with(arrows)];
        assert_eq!(
            dependency_errors(&metadata_of_sim("faultline-protocols"), &map),
            [
                "docs/architecture.md draws protocols ──► kernel: no such dependency",
                "sim may not know protocols: docs/architecture.md has no such arrow",
            ]
        );
        let map = [map_with("sim ──► kernel, check")];
        assert!(dependency_errors(&metadata_of_sim("faultline-check"), &map).is_empty());
        assert_eq!(
            dependency_errors(&metadata_of_sim("faultline-check"), &[]).len(),
            2,
            "no map, no leave"
        );
    }

    #[test]
    fn a_crate_reads_no_file_of_one_that_it_may_not_know() {
        let file =
            |path: &str, line: &str| RepoFile { path: path.to_owned(), text: line.to_owned() };
        let found = forbidden_file_reads(&[
            map_with("lab ──► protocols\nweb ──► lab"),
            file("crates/lab/build.rs", r#"here.join("../../web/words/en.ftl"); // "../x""#),
            file("crates/lab/src/a.rs", r#"include_str!("../../protocols/src/lib.rs")"#),
            file("web/build.rs", r#"#[path = "../crates/lab/build/words.rs"]"#),
            file("tests/src/a.rs", r#"#[path = "../../crates/cli/src/out.rs"]"#),
        ]);
        assert_eq!(found, ["crates/lab/build.rs:1: lab may not read files of web"]);
    }

    #[test]
    fn the_drawing_lists_crates_by_folder() {
        let map = "crates/\n  kernel/      words\n  sim/\nweb/  page\n";
        assert_eq!(documented_crates(map).into_iter().collect::<Vec<_>>(), ["kernel", "sim"]);
    }
}
