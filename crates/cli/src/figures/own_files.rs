//! Our folder inside a site. A list in it has the name and the hash of each file that we have
//! written, and no other file is replaced or removed.

use super::block::hash;
use super::pages::read;
use crate::files::{cannot_write, replace_through};
use crate::out::CliError;
use crate::po_files::flaw;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

const LIST: &str = "written-files.txt";
const HEADING: &str = "# faultline figures wrote these files, and replaces or removes only these.";
/// A file has this name until it is complete.
const UNFINISHED: &str = ".faultline-unfinished";

/// The contents of files, by their names inside the folder.
pub(super) type Files = BTreeMap<String, Vec<u8>>;
/// The name and the hash of a file.
type Entry = (String, String);

pub(super) struct OwnFolder {
    path: PathBuf,
    /// What earlier runs wrote, or were about to write when they were interrupted.
    listed: BTreeSet<Entry>,
}

impl OwnFolder {
    pub(super) fn open(path: PathBuf) -> Result<Self, CliError> {
        let mut folder = Self { path, listed: BTreeSet::new() };
        if let Some(list) = folder.contents(LIST)? {
            let list = String::from_utf8_lossy(&list);
            let list = list.strip_prefix(HEADING).ok_or_else(|| taken(&folder.path.join(LIST)))?;
            let entries = list.lines().filter_map(|line| line.split_once(' '));
            let entries = entries.filter(|(_, name)| name.split('/').all(is_plain));
            folder.listed = entries.map(|(hash, name)| (name.into(), hash.into())).collect();
        }
        Ok(folder)
    }

    /// Writes the files that have changed. If another's file is in the way, it writes nothing.
    pub(super) fn add(&self, files: &Files) -> Result<(), CliError> {
        let mut changed = Vec::new();
        for (name, bytes) in files {
            match self.contents(name)? {
                Some(present) if !self.listed.contains(&entry(name, &present)) => {
                    return Err(taken(&self.path.join(name)));
                }
                Some(present) if present == *bytes => {}
                _ => changed.push((name, bytes)),
            }
        }
        // An interrupted run may have left it.
        let _ = fs::remove_file(self.path.join(UNFINISHED));
        // The list comes first, so that the run after an interrupted one recognises its files.
        let coming = changed.iter().map(|(name, bytes)| entry(name, bytes));
        self.write_list(&coming.chain(self.listed.clone()).collect())?;
        changed.sort_by_key(|(name, _)| *name == "index.html");
        changed.iter().try_for_each(|(name, bytes)| self.replace(&self.path.join(name), bytes))
    }

    /// Removes the files of earlier runs that are no longer needed.
    pub(super) fn keep_only(&self, files: &Files) -> Result<(), CliError> {
        self.remove(self.listed.iter().filter(|(name, _)| !files.contains_key(name)))?;
        self.write_list(&files.iter().map(|(name, bytes)| entry(name, bytes)).collect())
    }

    /// Removes the files of earlier runs in this subfolder, and returns whether there were any.
    pub(super) fn clear(&self, subfolder: &str) -> Result<bool, CliError> {
        let (inside, others): (BTreeSet<_>, _) =
            self.listed.iter().cloned().partition(|(name, _)| name.starts_with(subfolder));
        if !inside.is_empty() {
            self.remove(inside.iter())?;
            self.write_list(&others)?;
        }
        Ok(!inside.is_empty())
    }

    fn remove<'a>(&self, entries: impl Iterator<Item = &'a Entry>) -> Result<(), CliError> {
        for listed @ (name, _) in entries {
            if matches!(self.contents(name), Ok(Some(bytes)) if entry(name, &bytes) == *listed) {
                let path = self.path.join(name);
                fs::remove_file(&path)
                    .map_err(|error| flaw(&path, format!("cannot be removed: {error}")))?;
                // This ends at the first folder that is not empty.
                let mut folders = path.ancestors().skip(1).take_while(|it| *it != self.path);
                let _ = folders.try_for_each(fs::remove_dir);
            }
        }
        Ok(())
    }

    /// Writes a file of the site completely or not at all. It keeps its permissions.
    pub(super) fn replace(&self, path: &Path, bytes: &[u8]) -> Result<(), CliError> {
        let created = path.parent().map_or(Ok(()), fs::create_dir_all);
        created.map_err(|error| cannot_write(path, &error))?;
        replace_through(&self.path.join(UNFINISHED), path, bytes)
    }

    fn write_list(&self, entries: &BTreeSet<Entry>) -> Result<(), CliError> {
        let lines = entries.iter().flat_map(|(name, hash)| [hash, " ", name, "\n"]);
        let list = format!("{HEADING}\n{}", String::from_iter(lines)).into_bytes();
        if self.contents(LIST)?.as_ref() == Some(&list) {
            return Ok(());
        }
        self.replace(&self.path.join(LIST), &list)
    }

    /// The contents of a file, if it exists. No part of its path may be a symbolic link.
    fn contents(&self, name: &str) -> Result<Option<Vec<u8>>, CliError> {
        let path = self.path.join(name);
        for part in path.ancestors().take_while(|part| part.starts_with(&self.path)) {
            let Ok(kind) = fs::symlink_metadata(part) else { continue };
            if !(if part == path { kind.is_file() } else { kind.is_dir() }) {
                return Err(taken(part));
            }
        }
        path.exists().then(|| read(&path)).transpose()
    }
}

/// Git may change the line ends of a site that is committed.
fn entry(name: &str, bytes: &[u8]) -> Entry {
    (name.to_owned(), hash(bytes.iter().copied().filter(|byte| *byte != b'\r')))
}

fn taken(path: &Path) -> CliError {
    let what = if path.is_symlink() { "symbolic link" } else { "file" };
    let cause = format!(
        "this {what} is in the way, and is not ours to replace. Move it, or choose another folder \
         with --into NAME. Nothing was written."
    );
    flaw(path, cause)
}

/// Reads the value of `--into`.
pub(super) fn read_name(text: &str) -> Result<String, CliError> {
    let name = text.trim_end_matches('/');
    is_plain(name).then(|| name.to_owned()).ok_or_else(|| {
        CliError::bad_input(format!("--into: “{text}” is not a name of letters, digits, - and _"))
    })
}

fn is_plain(name: &str) -> bool {
    let is_allowed = |letter: char| letter.is_ascii_alphanumeric() || "-_.".contains(letter);
    !name.is_empty() && !name.starts_with('.') && name.chars().all(is_allowed)
}
