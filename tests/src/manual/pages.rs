//! The pages of the manual, and their blocks of code.

use crate::folders::names_in;
use std::fs;
use std::path::{Path, PathBuf};

/// A fenced block of code.
pub(crate) struct Block {
    /// Its page and line, for messages.
    pub(crate) place: String,
    /// What follows the opening fence: a language, and perhaps the file that the block shows.
    pub(crate) info: String,
    pub(crate) text: String,
}

pub(crate) fn in_repo(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(path)
}

pub(crate) fn read(path: &str) -> String {
    fs::read_to_string(in_repo(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// The paths of all that a folder holds, from the root of the repository.
pub(crate) fn paths_in(folder: &str) -> Vec<String> {
    names_in(&in_repo(folder)).iter().map(|name| format!("{folder}/{name}")).collect()
}

/// The README, and the pages of `docs/` that are not generated.
pub(crate) fn pages() -> Vec<String> {
    let paths = [paths_in("docs"), paths_in("docs/guides")].concat();
    let pages = paths.into_iter().filter(|path| path.ends_with(".md"));
    pages.chain(["README.md".to_owned()]).collect()
}

pub(crate) fn blocks(page: &str) -> Vec<Block> {
    let text = read(page);
    let mut lines = text.lines().zip(1..);
    let mut blocks = Vec::new();
    while let Some((line, number)) = lines.next() {
        let Some(info) = line.strip_prefix("```") else { continue };
        let inside = lines.by_ref().take_while(|(line, _)| *line != "```");
        let text = inside.flat_map(|(line, _)| [line, "\n"]).collect();
        blocks.push(Block { place: format!("{page}:{number}"), info: info.to_owned(), text });
    }
    blocks
}
