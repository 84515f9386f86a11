//! The documents name only files that exist, and their links lead somewhere.

use super::RepoFile;
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

/// What a document puts between two backticks is the name of a file or a folder if it ends so.
const ENDINGS: [&str; 7] = [".rs", ".toml", ".md", ".ftl", ".mjs", ".css", "/"];
/// Code with one of these is a pattern, a command, a placeholder or an address, and not a name.
const NOT_IN_A_NAME: [char; 5] = ['*', ' ', '<', ':', '='];
/// What the build makes is not in the repository.
const BUILT: [&str; 4] = ["dist/", "target/", ".tools/", "node_modules/"];

fn documents(sources: &[RepoFile]) -> impl Iterator<Item = &RepoFile> {
    sources.iter().filter(|source| source.path.ends_with(".md"))
}

fn events(document: &RepoFile) -> Parser<'_> {
    Parser::new_ext(&document.text, Options::ENABLE_TABLES)
}

/// The names of files and folders that are not there, with the document. A name may leave out the
/// start of its path.
pub(super) fn missing_files(documents_in: &[RepoFile], sources: &[RepoFile]) -> Vec<String> {
    let paths: Vec<String> = sources.iter().map(|source| format!("/{}", source.path)).collect();
    let exists = |name: &str| {
        let inner = format!("/{}", name.trim_start_matches("../").trim_start_matches("./"));
        let is_folder = name.ends_with('/');
        paths.iter().any(|it| if is_folder { it.contains(&inner) } else { it.ends_with(&inner) })
    };
    let mut violations = Vec::new();
    for document in documents(documents_in) {
        for event in events(document) {
            if let Event::Code(name) = event
                && is_name(&name)
                && !exists(&name)
            {
                violations.push(format!("{} names {name}", document.path));
            }
        }
    }
    violations
}

fn is_name(code: &str) -> bool {
    ENDINGS.iter().any(|ending| code.ends_with(ending) && code != *ending)
        && !code.starts_with('/')
        && !code.contains(NOT_IN_A_NAME)
        && !BUILT.iter().any(|folder| code.contains(folder))
}

/// Relative links and pictures whose file or heading is not there. `exists` is asked for a path
/// from the root.
pub(super) fn broken_links(sources: &[RepoFile], exists: impl Fn(&str) -> bool) -> Vec<String> {
    let mut violations = Vec::new();
    for document in documents(sources) {
        let targets = events(document).filter_map(|event| match event {
            Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
                Some(dest_url).filter(|target| !target.contains(':'))
            }
            _ => None,
        });
        for target in targets {
            let (file, anchor) = target.split_once('#').unwrap_or((&target, ""));
            let has_anchor = |path: &str| {
                let page = documents(sources).find(|page| page.path == path);
                page.is_some_and(|page| anchors(page).iter().any(|known| known == anchor))
            };
            let path = resolve(&document.path, file);
            if !path.is_some_and(|path| exists(&path) && (anchor.is_empty() || has_anchor(&path))) {
                violations.push(format!("{} links to {target}", document.path));
            }
        }
    }
    violations
}

/// The path from the root to which a link in a document leads; `None` above the root.
pub(super) fn resolve(document: &str, link: &str) -> Option<String> {
    let mut parts: Vec<&str> = document.split('/').collect();
    if !link.is_empty() {
        parts.pop();
    }
    for part in link.split('/') {
        match part {
            "" | "." => {}
            ".." => drop(parts.pop()?),
            name => parts.push(name),
        }
    }
    Some(parts.join("/"))
}

/// The anchors of the headings, as GitHub makes them.
fn anchors(document: &RepoFile) -> Vec<String> {
    let (mut anchors, mut heading) = (Vec::new(), String::new());
    for event in events(document) {
        match event {
            Event::Start(Tag::Heading { .. }) => heading.clear(),
            Event::Text(text) | Event::Code(text) => heading.push_str(&text),
            Event::End(TagEnd::Heading(_)) => {
                let mut anchor = heading.to_lowercase().replace(' ', "-");
                anchor.retain(|letter| letter.is_alphanumeric() || matches!(letter, '-' | '_'));
                anchors.push(anchor);
            }
            _ => {}
        }
    }
    anchors
}

#[cfg(test)]
mod tests {
    use super::*;

    fn file(path: &str, text: &str) -> RepoFile {
        RepoFile { path: path.into(), text: text.into() }
    }

    #[test]
    fn a_file_that_was_renamed_is_found() {
        let text = "```\n`mine.rs`\n```\n\
                    See `sim/src/step.rs`, `sim/src/`, `old.rs` and `*.rs`, or ask `Cx`.";
        let sources = [file("docs/page.md", text), file("crates/simulator/sim/src/step.rs", "")];
        assert_eq!(missing_files(&sources, &sources), ["docs/page.md names old.rs"]);
    }

    #[test]
    fn a_link_needs_its_file_and_its_heading() {
        let good =
            "# Top\n[a](b.md#the-load-message) [b](#top) [c](../README.md) [d](https://a.org)";
        let bad = "[a](docs/b.md#load) ![b](gone.png) [c](../README.md) [d](#top)";
        let pages = [
            file("docs/a.md", good),
            file("docs/b.md", "## The `load` message!"),
            file("README.md", bad),
        ];
        let found = broken_links(&pages, |path| pages.iter().any(|page| page.path == path));
        let wanted = ["docs/b.md#load", "gone.png", "../README.md", "#top"];
        assert_eq!(found, wanted.map(|target| format!("README.md links to {target}")));
    }
}
