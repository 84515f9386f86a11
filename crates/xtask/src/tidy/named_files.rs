//! The documents for newcomers name only files that exist.

use super::RepoFile;

const DOCUMENTS: [&str; 2] = ["README.md", "docs/architecture.md"];
/// What a document puts between two backticks is the name of a file or a folder if it ends so.
const ENDINGS: [&str; 4] = [".rs", ".toml", ".md", "/"];

/// What the build makes is not in the repository.
const BUILT: [&str; 1] = ["dist/"];

/// The names of files and folders that are not there, with the document.
pub(super) fn missing_files(sources: &[RepoFile]) -> Vec<String> {
    let exists = |name: &str| {
        let (inner, end) = (format!("/{name}"), name.ends_with('/'));
        sources
            .iter()
            .map(|source| format!("/{}", source.path))
            .any(|path| if end { path.contains(&inner) } else { path.ends_with(&inner) })
    };
    let documents = sources.iter().filter(|source| DOCUMENTS.contains(&source.path.as_str()));
    documents
        .flat_map(|document| {
            let names = document.text.split('`').skip(1).step_by(2);
            let names = names.filter(|name| ENDINGS.iter().any(|ending| name.ends_with(ending)));
            let missing = names.filter(|name| {
                !name.contains(['*', ' ']) && !BUILT.contains(name) && !exists(name)
            });
            missing.map(|name| format!("{} names {name}", document.path))
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_that_was_renamed_is_found() {
        let file = |path: &str, text: &str| RepoFile { path: path.into(), text: text.into() };
        let text = "See `sim/src/step.rs`, `sim/src/`, `old.rs` and `*.rs`, or ask `Cx`.";
        let sources = [file("README.md", text), file("crates/sim/src/step.rs", "")];
        assert_eq!(missing_files(&sources), ["README.md names old.rs"]);
    }
}
