//! Fingerprints of file contents, to skip work that is up to date. Dates do not help: a checkout
//! changes them all.

use crate::paths;
use anyhow::{Context, Result};
use std::fs;
use std::path::{Path, PathBuf};

/// A 64-bit FNV-1a hash that is fed piece by piece.
struct Fnv1a(u64);

impl Fnv1a {
    fn new() -> Self {
        Self(0xcbf2_9ce4_8422_2325)
    }

    fn add(&mut self, bytes: &[u8]) {
        for byte in bytes {
            self.0 = (self.0 ^ u64::from(*byte)).wrapping_mul(0x0000_0100_0000_01b3);
        }
    }
}

/// A fingerprint of some contents.
pub(crate) fn of_bytes(contents: &[u8]) -> u64 {
    let mut hash = Fnv1a::new();
    hash.add(contents);
    hash.0
}

/// A fingerprint of the names and contents of these files, in this order.
pub(crate) fn of_files(files: &[PathBuf]) -> Result<u64> {
    let mut hash = Fnv1a::new();
    for file in files {
        let contents = fs::read(file).with_context(|| format!("{} is missing", file.display()))?;
        hash.add(paths::relative_path(file).as_bytes());
        hash.add(&(contents.len() as u64).to_le_bytes());
        hash.add(&contents);
    }
    Ok(hash.0)
}

/// Every file under a folder, sorted, without hidden files and build output.
pub(crate) fn files_under(folder: &Path) -> Result<Vec<PathBuf>> {
    let mut found = Vec::new();
    let mut open = vec![folder.to_owned()];
    while let Some(folder) = open.pop() {
        for entry in fs::read_dir(&folder).with_context(|| folder.display().to_string())? {
            let entry = entry?;
            let name = entry.file_name();
            let name = name.to_string_lossy();
            let skipped = ["target", "dist", "node_modules"].contains(&name.as_ref());
            // `.git` is a file in a linked work tree, so hidden entries go by name, not by kind.
            if skipped || name.starts_with('.') {
                continue;
            }
            match entry.file_type()? {
                kind if kind.is_dir() => open.push(entry.path()),
                kind if kind.is_file() => found.push(entry.path()),
                _ => {}
            }
        }
    }
    found.sort();
    Ok(found)
}

/// Reads a fingerprint from a file, if there is one.
pub(crate) fn read(path: &Path) -> Option<u64> {
    u64::from_str_radix(fs::read_to_string(path).ok()?.trim(), 16).ok()
}

/// Writes a fingerprint to a file.
pub(crate) fn write(path: &Path, stamp: u64) -> Result<()> {
    if let Some(folder) = path.parent() {
        fs::create_dir_all(folder)?;
    }
    fs::write(path, format!("{stamp:016x}\n"))?;
    Ok(())
}
