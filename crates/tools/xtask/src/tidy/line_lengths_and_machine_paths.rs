//! Rules about lines and file lengths.

use super::RepoFile;
use crate::paths;

const CODE_EXTENSIONS: [&str; 4] = [".rs", ".mjs", ".js", ".css"];
const COLUMNS_MAX: usize = 100;
/// A longer file often has two subjects.
const LINES_MAX: usize = 400;
/// The README is a first screen; the rest belongs into `docs/`.
const README_WORDS_MAX: usize = 899;

pub(super) fn long_lines(sources: &[RepoFile]) -> Vec<String> {
    let mut violations = Vec::new();
    for source in sources.iter().filter(|source| source.ends_with_one_of(&CODE_EXTENSIONS)) {
        for (index, line) in source.text.lines().enumerate() {
            let columns = line.chars().count();
            if columns > COLUMNS_MAX {
                violations.push(format!("{}:{}: {columns} columns", source.path, index + 1));
            }
        }
    }
    violations
}

pub(super) fn long_files(sources: &[RepoFile]) -> Vec<String> {
    too_long(sources, LINES_MAX, |source| source.ends_with_one_of(&CODE_EXTENSIONS))
}

/// Words are counted as `wc -w` counts them.
pub(super) fn long_readme(sources: &[RepoFile]) -> Vec<String> {
    let readme = sources.iter().filter(|source| source.path == "README.md");
    let words = readme.map(|source| source.text.split_whitespace().count());
    words
        .filter(|words| *words > README_WORDS_MAX)
        .map(|it| format!("README.md: {it} words"))
        .collect()
}

fn too_long(sources: &[RepoFile], lines_max: usize, rule: fn(&RepoFile) -> bool) -> Vec<String> {
    let counted = sources
        .iter()
        .filter(|source| rule(source))
        .map(|source| (source, source.text.lines().count()));
    counted
        .filter(|(_, lines)| *lines > lines_max)
        .map(|(source, lines)| format!("{}: {lines} lines", source.path))
        .collect()
}

/// Folders that exist on some machines only.
const PERSONAL_FOLDERS: [&str; 10] = [
    "/home",
    "/root",
    "/Users",
    "/workspace",
    "/workspaces",
    "/mnt",
    "/media",
    "/srv",
    "/Volumes",
    "C:\\Users",
];

/// A file that names a folder of one machine works only there: home folders, the
/// folder of this checkout, and the home of the user who builds it. Folders that every system has
/// are allowed.
pub(super) fn machine_paths(sources: &[RepoFile]) -> Vec<String> {
    let above = paths::root().parent().map(|folder| folder.display().to_string());
    let home = std::env::var("HOME").ok();
    let mut words: Vec<String> = [above, home].into_iter().flatten().collect();
    words.retain(|word| word.len() > 1 && word != "/tmp" && word != "/usr");
    words.extend(PERSONAL_FOLDERS.map(str::to_owned));
    words.sort();
    words.dedup();
    // This list, and the test below.
    let others =
        sources.iter().filter(|source| !source.path.ends_with("line_lengths_and_machine_paths.rs"));
    others.flat_map(|source| path_mentions(source, &words)).collect()
}

fn path_mentions(source: &RepoFile, words: &[String]) -> Vec<String> {
    let mut violations = Vec::new();
    // One search of the whole text is much quicker than one of each line.
    for word in words.iter().filter(|word| names_path(&source.text, word)) {
        for (index, line) in source.text.lines().enumerate() {
            if names_path(line, word) {
                violations.push(format!("{}:{}: names {word}", source.path, index + 1));
            }
        }
    }
    violations
}

/// Whether a line names this folder or one inside it, and not a longer or relative name.
fn names_path(line: &str, folder: &str) -> bool {
    let ends_name = |c: char| !(c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.'));
    line.match_indices(folder).any(|(start, _)| {
        let before = line[..start].chars().next_back();
        let after = line[start + folder.len()..].chars().next();
        before.is_none_or(ends_name) && after.is_none_or(ends_name)
    })
}

/// The address of a mirror in a lock file would not work on other machines.
pub(super) fn foreign_hosts(sources: &[RepoFile]) -> Vec<String> {
    let mut violations = Vec::new();
    for source in sources {
        let foreign: fn(&str) -> bool = match source.path.rsplit('/').next() {
            Some("Cargo.lock") => |line| {
                line.starts_with("source = ") && !line.contains("github.com/rust-lang/crates.io-")
            },
            Some("package-lock.json") => |line| line.contains("\"resolved\":"),
            _ => continue,
        };
        for (index, line) in source.text.lines().enumerate() {
            if foreign(line) {
                violations.push(format!("{}:{}: {}", source.path, index + 1, line.trim()));
            }
        }
    }
    violations
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_readme_of_nine_hundred_words_is_too_long() {
        let readme = |words| [RepoFile { path: "README.md".into(), text: "word ".repeat(words) }];
        assert!(long_readme(&readme(899)).is_empty());
        assert_eq!(long_readme(&readme(900)), ["README.md: 900 words"]);
    }

    #[test]
    fn a_folder_is_named_only_by_its_whole_name() {
        assert!(names_path("see /srv/x/notes.md", "/srv/x"));
        assert!(names_path("/srv/x", "/srv/x"));
        assert!(!names_path("/srv/xylophone", "/srv/x"));
        assert!(!names_path("https://example.org/srv/x", "/srv/x"));
    }

    #[test]
    fn a_folder_of_another_machine_is_found_too() {
        let source = |text: &str| [RepoFile { path: "a.md".to_owned(), text: text.to_owned() }];
        for bad in ["see /home/jane/notes", "`/workspace/a`", "C:\\Users\\me", "(/root)"] {
            assert_eq!(machine_paths(&source(bad)).len(), 1, "{bad}");
        }
        for good in ["https://a.org/home/x", "/etc/passwd", "the /homely/ one", "web/workspace/x"] {
            assert!(machine_paths(&source(good)).is_empty(), "{good}");
        }
    }
}
