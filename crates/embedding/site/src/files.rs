//! The files of a site, by their names.

use std::borrow::Cow;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};

/// The environment variable that names a folder with the built page.
pub const SITE_VARIABLE: &str = "FAULTLINE_SITE";

/// The files of a site. A name is a relative path with `/`, such as `concepts/map.json`.
pub struct Site {
    source: Source,
    added: Vec<(String, Vec<u8>)>,
}

enum Source {
    Embedded(&'static [(&'static str, &'static [u8])]),
    Folder(PathBuf),
}

impl Site {
    /// Files that are compiled into the program.
    #[must_use]
    pub fn embedded(files: &'static [(&'static str, &'static [u8])]) -> Self {
        Self { source: Source::Embedded(files), added: Vec::new() }
    }

    /// The files in a folder, without hidden ones. Each is read when it is asked for.
    #[must_use]
    pub fn in_folder(folder: impl Into<PathBuf>) -> Self {
        Self { source: Source::Folder(folder.into()), added: Vec::new() }
    }

    /// Adds a file, in memory only.
    pub fn add(&mut self, name: String, contents: Vec<u8>) {
        self.added.push((name, contents));
    }

    /// The names of all files, sorted.
    ///
    /// # Errors
    /// The folder cannot be listed.
    pub fn names(&self) -> io::Result<Vec<String>> {
        let mut names: Vec<String> = self.added.iter().map(|(name, _)| name.clone()).collect();
        match &self.source {
            Source::Embedded(files) => names.extend(files.iter().map(|file| file.0.to_owned())),
            Source::Folder(folder) => list(folder, "", &mut names)?,
        }
        names.sort();
        Ok(names)
    }

    /// The contents of a file, if the site has it. The name may come from anywhere.
    #[must_use]
    pub fn read(&self, name: &str) -> Option<Cow<'_, [u8]>> {
        if let Some((_, contents)) = self.added.iter().find(|(known, _)| known == name) {
            return Some(contents.into());
        }
        match &self.source {
            Source::Embedded(files) => Some(files.iter().find(|file| file.0 == name)?.1.into()),
            Source::Folder(folder) => read_inside(folder, name).map(Cow::Owned),
        }
    }
}

fn list(folder: &Path, prefix: &str, names: &mut Vec<String>) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        match entry.file_type()? {
            _ if !is_plain(&name) => {}
            kind if kind.is_dir() => list(&entry.path(), &format!("{prefix}{name}/"), names)?,
            kind if kind.is_file() => names.push(format!("{prefix}{name}")),
            _ => {}
        }
    }
    Ok(())
}

fn read_inside(folder: &Path, name: &str) -> Option<Vec<u8>> {
    if !name.split('/').all(is_plain) {
        return None;
    }
    // A symbolic link must not lead out of the folder either.
    let real = folder.join(name).canonicalize().ok()?;
    let is_inside = real.starts_with(folder.canonicalize().ok()?) && real.is_file();
    is_inside.then(|| fs::read(real).ok())?
}

/// Whether a part of a path is neither hidden nor `..`, nor a root or a drive on any system.
fn is_plain(part: &str) -> bool {
    !part.is_empty() && !part.starts_with('.') && !part.contains(['\0', '\\', ':'])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_folder_lists_the_files_that_it_reads() {
        let mut site = Site::in_folder(env!("CARGO_MANIFEST_DIR"));
        site.add("added.html".into(), b"<p>".into());
        let names = site.names().expect("the folder is there");
        assert_eq!(names[..3], ["Cargo.toml", "added.html", "src/files.rs"]);
        assert!(names.iter().all(|name| site.read(name).is_some()));
        assert_eq!(site.read("src"), None);
    }
}
