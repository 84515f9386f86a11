//! The PO files of a translation on disk.

use crate::files::Files;
use crate::out::CliError;
use faultline_languages::po::{self, Entry};
use faultline_languages::progress::merge;
use faultline_languages::{charset, compile, english};
use std::collections::BTreeMap;
use std::fs;
use std::io::Read;
use std::path::{Path, PathBuf};

/// All texts of Faultline with their translations take about a quarter of this.
const BYTES_MAX: u64 = 32 << 20;

/// What a PO file says, or all PO files in a folder.
pub(crate) struct Translation {
    /// Empty if no file names a language. A story is translated without one.
    pub(crate) tag: String,
    pub(crate) entries: Vec<Entry>,
    /// The header of each file.
    headers: BTreeMap<PathBuf, Entry>,
}

impl Translation {
    pub(crate) fn read(path: &Path) -> Result<Self, CliError> {
        match files_at(path).is_empty() {
            true => Err(flaw(path, "there is no PO file; faultline translate update writes them")),
            false => Self::read_or_begin(path, None),
        }
    }

    /// Where there are no files yet, an empty translation into the language `tag`.
    pub(crate) fn read_or_begin(path: &Path, tag: Option<&str>) -> Result<Self, CliError> {
        let (mut tag, mut entries) = (tag.unwrap_or_default().to_owned(), Vec::new());
        let (mut headers, mut bytes_left) = (BTreeMap::new(), BYTES_MAX);
        for file in &files_at(path) {
            let mut bytes = Vec::new();
            let read =
                fs::File::open(file).and_then(|it| it.take(bytes_left).read_to_end(&mut bytes));
            bytes_left -= read.map_err(|error| flaw(file, error))? as u64;
            if bytes_left == 0 {
                return Err(flaw(
                    path,
                    format!("a translation has at most {} MiB", BYTES_MAX >> 20),
                ));
            }
            let read = charset::read_po(&bytes).map_err(|error| flaw(file, error))?;
            // Editors rewrite `zh_Hans` as `zh_CN`, and some leave a name such as `French`.
            if compile::plurals(&read.language).is_ok() {
                if tag.is_empty() {
                    tag = read.language;
                } else if read.language.split('-').next() != tag.split('-').next() {
                    let cause = format!("its language is {}, not {tag}", read.language);
                    return Err(flaw(file, cause));
                }
            }
            headers.insert(file.clone(), read.header);
            for mut entry in read.entries {
                entry.part = file.file_stem().unwrap_or_default().to_string_lossy().into_owned();
                entries.push(entry);
            }
        }
        check_repeats(&entries)?;
        Ok(Self { tag, entries, headers })
    }

    /// Notes its files as inputs, for a command that does not update them.
    pub(crate) fn protect(&self, files: &mut Files) {
        self.headers.keys().for_each(|file| files.protect(file));
    }

    /// Refuses a translation whose language is not known.
    pub(crate) fn check_language(&self) -> Result<(), CliError> {
        if self.tag.is_empty() {
            let cause = "no PO file names the language by its tag; give it with update --to TAG";
            return Err(CliError::bad_input(cause));
        }
        compile::plurals(&self.tag).map(drop).map_err(CliError::bad_input)
    }

    /// The text of its pack.
    pub(crate) fn compile(&self) -> Result<String, CliError> {
        self.check_language()?;
        let english = english::all();
        let (mut entries, _) = merge(&english, &self.entries);
        // A site of another release may need the other entries, but a flaw in them is no error.
        entries.extend(self.entries.iter().filter(|it| compile::translation(it).is_ok()).cloned());
        compile::pack(&self.tag, &entries, &english).map_err(CliError::bad_input)
    }

    /// Writes one of its files in UTF-8. The file keeps its header, which names its translators.
    pub(crate) fn write(
        &self,
        file: &Path,
        entries: &[Entry],
        files: &Files,
    ) -> Result<(), CliError> {
        let header = self.headers.get(file).cloned().unwrap_or_default();
        files.update(file, &po::write_with_header(&header, &self.tag, entries))
    }
}

/// The file itself, or the PO files in a folder, without the hidden copies that macOS makes.
fn files_at(path: &Path) -> Vec<PathBuf> {
    if path.is_file() {
        return vec![path.to_owned()];
    }
    let entries = fs::read_dir(path).into_iter().flatten().flatten();
    let entries = entries.filter(|entry| !entry.file_name().to_string_lossy().starts_with('.'));
    let mut files: Vec<PathBuf> = entries.map(|entry| entry.path()).collect();
    files.retain(|file| file.extension().is_some_and(|it| it.eq_ignore_ascii_case("po")));
    files.sort();
    files
}

pub(crate) fn flaw(path: &Path, cause: impl std::fmt::Display) -> CliError {
    CliError::bad_input(format!("{}: {cause}", path.display()))
}

/// Writes a file for each part that has entries or had some, and counts them.
pub(crate) fn write_folder(
    folder: &Path,
    known: &Translation,
    parts: &BTreeMap<String, Vec<Entry>>,
    files: &Files,
) -> Result<usize, CliError> {
    let file_of = |name: &String| folder.join(format!("{name}.po"));
    let is_ours = |file: &&PathBuf| parts.keys().any(|name| file_of(name) == **file);
    if let Some(other) = known.headers.keys().find(|file| !is_ours(file)) {
        return Err(flaw(other, "this is not one of the files that update writes; move it away"));
    }
    fs::create_dir_all(folder).map_err(|error| flaw(folder, format!("is no folder: {error}")))?;
    let mut count = 0;
    for (name, entries) in parts {
        if !entries.is_empty() || file_of(name).exists() {
            known.write(&file_of(name), entries, files)?;
            count += 1;
        }
    }
    Ok(count)
}

/// Refuses two different translations of one text in one context, since only one can be shown.
fn check_repeats(entries: &[Entry]) -> Result<(), CliError> {
    let mut first: BTreeMap<(&str, &str), &Entry> = BTreeMap::new();
    for entry in entries.iter().filter(|entry| entry.is_translated()) {
        let other = first.entry((&entry.context, &entry.english)).or_insert(entry);
        if other.translation != entry.translation {
            let name = if entry.context.is_empty() { &entry.english } else { &entry.context };
            return Err(CliError::bad_input(format!(
                "{name:.80} has two translations, in {}.po and in {}.po; remove one",
                other.part, entry.part
            )));
        }
    }
    Ok(())
}
