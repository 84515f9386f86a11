//! Lists the repository's folders, in which a file manager or an editor may have left files.

use std::fs;
use std::path::{Path, PathBuf};

/// The names in a folder, sorted, without hidden files such as `.DS_Store` and without backups.
///
/// # Panics
/// If the folder cannot be read.
#[must_use]
pub fn names_in(folder: &Path) -> Vec<String> {
    let entries = fs::read_dir(folder).unwrap_or_else(|error| panic!("{folder:?}: {error}"));
    let names = entries.map(|entry| entry.expect("it is listed").file_name());
    let mut names = Vec::from_iter(names.map(|name| name.to_string_lossy().into_owned()));
    names.retain(|name| !name.starts_with('.') && !name.ends_with('~'));
    names.sort();
    names
}

/// The paths of the entries that [`names_in`] lists.
#[must_use]
pub fn paths_in(folder: &Path) -> Vec<PathBuf> {
    names_in(folder).iter().map(|name| folder.join(name)).collect()
}

#[test]
fn hidden_files_and_backups_are_not_listed() {
    let folder = std::env::temp_dir().join(format!("faultline-listing-{}", std::process::id()));
    fs::create_dir_all(&folder).unwrap();
    for name in ["b.txt", ".DS_Store", "._a.txt", "a.txt~", "a.txt"] {
        fs::write(folder.join(name), [0xff]).unwrap();
    }
    let names = names_in(&folder);
    fs::remove_dir_all(folder).unwrap();
    assert_eq!(names, ["a.txt", "b.txt"]);
}
