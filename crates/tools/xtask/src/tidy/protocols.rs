//! The rules that all protocols have the same files, and that the page names none of them.

use super::RepoFile;
use std::collections::BTreeSet;

const PROTOCOLS_DIR: &str = "crates/protocols/src/";
/// The one folder there that is no protocol.
const SHARED_FOLDER: &str = "shared";
/// The files of every protocol; its rules have further files.
const REQUIRED_FILES: [&str; 8] = [
    "mod.rs",
    "protocol_info.rs",
    "message.rs",
    "node_state.rs",
    "properties.rs",
    "presentation/show.rs",
    "en.ftl",
    "script.toml",
];
/// It quotes the requests of Maelstrom's workloads, two of which are spelled like protocols.
const WORKLOAD_REQUESTS: (&str, [&str; 2]) = ("web/src/code/choice.rs", ["echo", "broadcast"]);

fn ids(sources: &[RepoFile]) -> BTreeSet<&str> {
    let inside = sources.iter().filter_map(|source| source.path.strip_prefix(PROTOCOLS_DIR));
    let folders = inside.filter_map(|path| Some(path.split_once('/')?.0));
    folders.filter(|folder| *folder != SHARED_FOLDER).collect()
}

/// Lines of the page's code with a protocol's id as a string or in a link. Tests may have them.
pub(super) fn named_in_page(sources: &[RepoFile]) -> Vec<String> {
    let (protocols, mut violations) = (ids(sources), Vec::new());
    let code = sources.iter().filter(|source| source.ends_with_one_of(&[".rs", ".js", ".mjs"]));
    for RepoFile { path, text } in code.filter(|source| source.path.starts_with("web/")) {
        let (workloads, requests) = WORKLOAD_REQUESTS;
        let is_protocol = |word: &&str| {
            protocols.contains(word) && !(path == workloads && requests.contains(word))
        };
        let before_tests = text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
        for (number, line) in (1_usize..).zip(before_tests.lines()) {
            let is_comment = line.trim_start().starts_with("//");
            if !is_comment && let Some(id) = line.split(['"', '`', '=', '&']).find(is_protocol) {
                violations.push(format!("{path}:{number} names the protocol {id}"));
            }
        }
    }
    violations
}

/// Protocols that lack one of these files, or have no scenario.
pub(super) fn missing_files(sources: &[RepoFile]) -> Vec<String> {
    let inside = || sources.iter().filter_map(|source| source.path.strip_prefix(PROTOCOLS_DIR));
    let mut violations = Vec::new();
    for protocol in ids(sources) {
        let files = || inside().filter_map(|path| path.strip_prefix(protocol)?.strip_prefix('/'));
        for file in REQUIRED_FILES.iter().filter(|file| files().all(|path| path != **file)) {
            violations.push(format!("{PROTOCOLS_DIR}{protocol} has no {file}"));
        }
        let is_scenario = |path: &str| path.starts_with("scenarios/") && path.ends_with(".toml");
        if !files().any(is_scenario) {
            violations.push(format!("{PROTOCOLS_DIR}{protocol} has no scenario"));
        }
    }
    violations
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_tests_and_comments_of_the_page_may_name_a_protocol() {
        let text = "(\"raft\", 1)\n\"#p=raft&n=3\"\n// \"raft\"\n\"draft\"\n\
                    #[cfg(test)]\nmod tests {\n\"raft\"";
        let sources = ["crates/protocols/src/raft/mod.rs", "web/a.rs"]
            .map(|path| RepoFile { path: path.to_owned(), text: text.to_owned() });
        let expected = [1, 2].map(|line| format!("web/a.rs:{line} names the protocol raft"));
        assert_eq!(named_in_page(&sources), expected);
    }

    #[test]
    fn a_missing_file_is_named() {
        let source =
            |name: &str| RepoFile { path: format!("{PROTOCOLS_DIR}{name}"), text: String::new() };
        let mut sources = vec![source("lib.rs"), source("echo/scenarios/a.toml")];
        sources.push(source("shared/mod.rs"));
        sources.extend(REQUIRED_FILES.map(|file| source(&format!("echo/{file}"))));
        assert!(missing_files(&sources).is_empty());
        sources.retain(|source| {
            !source.path.ends_with("protocol_info.rs") && !source.path.ends_with("a.toml")
        });
        assert_eq!(
            missing_files(&sources),
            [
                "crates/protocols/src/echo has no protocol_info.rs",
                "crates/protocols/src/echo has no scenario",
            ]
        );
    }
}
