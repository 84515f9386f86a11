//! Rules about crates: who may depend on whom, how large one may be, and that architecture.md and
//! `dependencies.md` are complete. A crate is called by the name of its folder.

use super::RepoFile;
use super::named_files::resolve;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

const ARCHITECTURE_DOC: &str = "docs/architecture.md";
const DEPENDENCIES_DOC: &str = "docs/dependencies.md";
/// The arrow from a crate to its dependencies.
const ARROW: &str = "──►";
/// Test packages, which may depend on everything.
const TEST_PACKAGES: [&str; 2] = ["tests", "bench"];
/// The crate whose code only its own arrows open, so that others see protocols as data. It has a
/// folder for each protocol, and no limit on its size.
const PROTOCOLS: &str = "protocols";
/// How many lines of Rust a crate under `crates/` may have, with its tests.
const LINES_MAX: usize = 30_000;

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

    /// Whether an arrow or a chain of them leads from one crate to the other.
    fn leads(&self, name: &str, other: &str) -> bool {
        let (mut pending, mut reached) = (vec![name], BTreeSet::new());
        while let Some(known) = pending.pop() {
            let next = self.0.get(known).into_iter().flatten().copied();
            pending.extend(next.filter(|it| reached.insert(*it)));
        }
        reached.contains(other)
    }

    /// Whether one crate may use the code of the other.
    fn allows(&self, name: &str, other: &str) -> bool {
        if other == PROTOCOLS {
            return self.0.get(name).is_some_and(|known| known.contains(other));
        }
        self.leads(name, other)
    }
}

fn text_of<'a>(sources: &'a [RepoFile], path: &str) -> &'a str {
    sources.iter().find(|source| source.path == path).map_or("", |source| &source.text)
}

/// Dependencies to which no arrows lead, and arrows without a dependency.
pub(super) fn dependency_errors(metadata: &Value, sources: &[RepoFile]) -> Vec<String> {
    let drawing = AllowedDependencies::read(text_of(sources, ARCHITECTURE_DOC));
    let mut violations = BTreeSet::new();
    let mut used = BTreeSet::new();
    for (name, dependency) in dependencies(metadata) {
        let Some(other) = dependency["path"].as_str().map(folder_name) else { continue };
        if TEST_PACKAGES.contains(&&*name) {
            continue;
        }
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
    let folders: Vec<&str> = crate_folders(sources).collect();
    let mut violations = Vec::new();
    for source in sources.iter().filter(|source| source.path.ends_with(".rs")) {
        // xtask builds, copies and checks all of them.
        let Some(name) = crate_of(&source.path, &folders).filter(|it| *it != "xtask") else {
            continue;
        };
        for (index, line) in source.text.lines().enumerate() {
            let paths = paths_named(&source.path, line);
            let others: BTreeSet<&str> =
                paths.iter().filter_map(|it| crate_of(it, &folders)).collect();
            for other in others {
                if other != name && !drawing.leads(name, other) {
                    let place = format!("{}:{}", source.path, index + 1);
                    violations.push(format!("{place}: {name} may not read files of {other}"));
                }
            }
        }
    }
    violations
}

/// The folders of the crates under `crates/`, from there: `cli`, `lab/session`.
fn crate_folders(sources: &[RepoFile]) -> impl Iterator<Item = &str> {
    sources.iter().filter_map(|it| it.path.strip_prefix("crates/")?.strip_suffix("/Cargo.toml"))
}

/// The name of the crate that a path from the root lies in.
fn crate_of<'a>(path: &str, folders: &[&'a str]) -> Option<&'a str> {
    let Some(inner) = path.strip_prefix("crates/") else {
        return Path::new(path).starts_with("web").then_some("web");
    };
    folders.iter().find(|folder| Path::new(inner).starts_with(folder))?.rsplit('/').next()
}

/// Where the relative paths in a line, such as `"../../web/words"`, may lead: from the file's own
/// folder or from any above it, such as that of its crate.
fn paths_named(file: &str, line: &str) -> Vec<String> {
    let relative = line.split('"').skip(1).step_by(2).filter(|text| text.starts_with("../"));
    let from_above = |text| {
        let starts = Path::new(file).ancestors().filter_map(Path::to_str);
        starts.filter_map(move |start| resolve(start, text))
    };
    relative.flat_map(from_above).collect()
}

/// The crates that have too many lines.
pub(super) fn too_large(sources: &[RepoFile]) -> Vec<String> {
    let folders: Vec<&str> = crate_folders(sources).collect();
    let mut lines: BTreeMap<&str, usize> = BTreeMap::new();
    for source in sources.iter().filter(|it| it.path.starts_with("crates/")) {
        if let Some(name) =
            crate_of(&source.path, &folders).filter(|_| source.path.ends_with(".rs"))
        {
            *lines.entry(name).or_default() += source.text.lines().count();
        }
    }
    lines.retain(|name, count| *name != PROTOCOLS && *count > LINES_MAX);
    lines.iter().map(|(name, count)| format!("{name} has {count} lines")).collect()
}

/// The folders in the drawing of `crates/` must be those with a manifest.
pub(super) fn crate_list_errors(sources: &[RepoFile]) -> Vec<String> {
    let Some(map) = sources.iter().find(|source| source.path == ARCHITECTURE_DOC) else {
        return vec![format!("{ARCHITECTURE_DOC} is missing")];
    };
    let drawn = documented_crates(&map.text);
    let real: BTreeSet<String> = crate_folders(sources).map(str::to_owned).collect();
    let missing =
        real.difference(&drawn).map(|name| format!("{ARCHITECTURE_DOC} does not name {name}/"));
    let invented =
        drawn.difference(&real).map(|name| format!("{ARCHITECTURE_DOC} names {name}/: no crate"));
    missing.chain(invented).collect()
}

/// The folders in the drawing below the line `crates/`. One that has indented folders below it is
/// their group, and no crate.
fn documented_crates(map: &str) -> BTreeSet<String> {
    let below = map.lines().skip_while(|line| line.trim_end() != "crates/").skip(1);
    let (mut crates, mut group) = (BTreeSet::new(), "");
    for line in below.take_while(|line| line.starts_with("  ")) {
        let Some(name) = line.split_whitespace().next().and_then(|it| it.strip_suffix('/')) else {
            continue;
        };
        if line.starts_with("    ") {
            crates.remove(group);
            crates.insert(format!("{group}/{name}"));
        } else {
            group = name;
            crates.insert(name.to_owned());
        }
    }
    crates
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
            let manifest = package["manifest_path"].as_str().unwrap_or("");
            let name = folder_name(manifest.trim_end_matches("Cargo.toml"));
            let list = package["dependencies"].as_array().cloned().unwrap_or_default();
            list.into_iter().map(move |dependency| (name.clone(), dependency))
        })
        .collect()
}

fn folder_name(path: &str) -> String {
    Path::new(path).file_name().unwrap_or_default().to_string_lossy().into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// An architecture.md with these arrows.
    fn map_with(arrows: &str) -> RepoFile {
        let text = format!("Who may depend on whom:\n\n```\n{arrows}\n```\n");
        RepoFile { path: ARCHITECTURE_DOC.to_owned(), text }
    }

    fn file(path: &str, text: &str) -> RepoFile {
        RepoFile { path: path.to_owned(), text: text.to_owned() }
    }

    fn metadata_of_sim(other: &str) -> Value {
        serde_json::json!({ "packages": [
            { "manifest_path": "a/sim/Cargo.toml", "dependencies": [
                { "path": "a/kernel" },
                { "path": format!("a/{other}") },
                { "name": "serde" },
            ] },
            { "manifest_path": "tests/Cargo.toml", "dependencies": [{ "path": "a/xtask" }] },
        ] })
    }

    #[test]
    fn a_crate_knows_whom_the_arrows_name_and_nobody_else() {
        let arrows = "protocols, sim  ──► kernel\ntests ──► everything\nxtask ──► nothing of ours";
        let map = [map_with(arrows)];
        assert_eq!(
            dependency_errors(&metadata_of_sim("protocols"), &map),
            [
                "docs/architecture.md draws protocols ──► kernel: no such dependency",
                "sim may not know protocols: docs/architecture.md has no such arrow",
            ]
        );
        let map = [map_with("sim ──► kernel, check")];
        assert!(dependency_errors(&metadata_of_sim("check"), &map).is_empty());
        assert_eq!(dependency_errors(&metadata_of_sim("check"), &[]).len(), 2, "no map, no leave");
    }

    #[test]
    fn a_chain_of_arrows_leads_to_any_crate_but_the_protocols() {
        let map = map_with("web ──► lab\nlab ──► sim, protocols\nsim ──► kernel");
        let drawing = AllowedDependencies::read(&map.text);
        assert!(drawing.allows("web", "kernel") && drawing.allows("lab", "protocols"));
        assert!(!drawing.allows("web", "protocols") && !drawing.allows("sim", "lab"));
    }

    #[test]
    fn a_crate_reads_no_file_of_one_that_it_may_not_know() {
        let found = forbidden_file_reads(&[
            map_with("low ──► protocols\nweb ──► low"),
            file("crates/a/low/Cargo.toml", ""),
            file("crates/a/top/Cargo.toml", ""),
            file("crates/protocols/Cargo.toml", ""),
            file("crates/a/low/build.rs", r#"here.join("../../../web/words/en.ftl"); // "../x""#),
            file("crates/a/low/build/b.rs", r#"here.join("../top/en.ftl")"#),
            file("crates/a/low/src/a.rs", r#"include_str!("../../../protocols/src/lib.rs")"#),
            file("web/build.rs", r#"#[path = "../crates/a/low/build/words.rs"]"#),
            file("tests/src/a.rs", r#"#[path = "../../crates/a/top/src/out.rs"]"#),
        ]);
        let wanted = [
            "crates/a/low/build.rs:1: low may not read files of web",
            "crates/a/low/build/b.rs:1: low may not read files of top",
        ];
        assert_eq!(found, wanted);
    }

    #[test]
    fn only_the_protocols_may_have_more_lines_than_the_limit() {
        let (half, mut files) = ("\n".repeat(LINES_MAX / 2), Vec::new());
        for (folder, more) in [("a/full", ""), ("a/large", "\n"), ("protocols", "\n")] {
            files.push(file(&format!("crates/{folder}/Cargo.toml"), &half));
            files.push(file(&format!("crates/{folder}/src/lib.rs"), &half));
            files.push(file(&format!("crates/{folder}/tests/a.rs"), &(half.clone() + more)));
        }
        assert_eq!(too_large(&files), ["large has 30001 lines"]);
    }

    #[test]
    fn the_drawing_lists_crates_by_folder() {
        let map = "crates/\n  cli/  words\n  lab/\n    script/\n    session/\nweb/  page\n";
        assert_eq!(Vec::from_iter(documented_crates(map)), ["cli", "lab/script", "lab/session"]);
    }
}
