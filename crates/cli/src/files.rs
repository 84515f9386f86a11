//! Writes the files of every command. **No command replaces a file that it has been given.**
//!
//! A command [protects](Files::protect) its inputs before it writes. Files are compared by their
//! identity on the disk, so neither a link nor another spelling of the path hides an input.

use crate::out::{CliError, print_to_stderr};
use same_file::Handle;
use std::ffi::OsStr;
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use walkdir::WalkDir;

/// Marks the copy of a file that was replaced, as in `grades.former-1.csv`.
const FORMER: &str = "former-";

/// The inputs of a command, and the only way to write beside them.
#[derive(Default)]
pub(crate) struct Files {
    inputs: Vec<PathBuf>,
}

impl Files {
    /// Notes an input: a file, all files in a folder, or with `-` the standard input. A name that
    /// is none of these, such as a link or an id of the library, protects nothing.
    pub(crate) fn protect(&mut self, input: impl Into<PathBuf>) {
        self.inputs.push(input.into());
    }

    /// Notes the argument that names a scenario, a course or a trace. Of folders, only that of a
    /// test is read.
    pub(crate) fn protect_argument(&mut self, name: &str) {
        if !Path::new(name).is_dir() || crate::file_kind::run_in_folder(name).is_some() {
            self.protect(name);
        }
    }

    /// Refuses a file that is an input. Every method that writes does so too; a command calls this
    /// to refuse before it works, or before it writes the first of several files.
    pub(crate) fn check(&self, file: impl AsRef<Path>) -> Result<(), CliError> {
        let file = file.as_ref();
        let Some(output) = identity(file) else { return Ok(()) };
        let Some(input) = self.inputs.iter().find(|input| includes(input, &output)) else {
            return Ok(());
        };
        let input = if input == "-" {
            "the standard input".to_owned()
        } else if input.is_dir() {
            format!("a file of the input {}", input.display())
        } else {
            format!("the input {}", input.display())
        };
        Err(CliError::bad_input(format!(
            "{}: writing it would replace {input}; name another file",
            file.display()
        )))
    }

    /// Writes a result that the same command can make again.
    pub(crate) fn write(
        &self,
        file: impl AsRef<Path>,
        bytes: impl AsRef<[u8]>,
    ) -> Result<(), CliError> {
        let file = file.as_ref();
        self.check(file)?;
        fs::write(file, bytes).map_err(|error| cannot_write(file, &error))
    }

    /// Writes files whose former contents may exist nowhere else, such as grades that were
    /// corrected by hand. If one changes, all are first copied to new names with the same number.
    pub(crate) fn write_keeping_former(&self, files: &[(&str, &str)]) -> Result<(), CliError> {
        files.iter().try_for_each(|(file, _)| self.check(file))?;
        let has_contents =
            |file: &str| fs::metadata(file).is_ok_and(|it| it.is_file() && it.len() > 0);
        let present: Vec<_> = files.iter().filter(|(file, _)| has_contents(file)).collect();
        if present.iter().any(|(file, text)| !fs::read(file).is_ok_and(|it| it == text.as_bytes()))
        {
            keep_copies(&Vec::from_iter(
                present.iter().map(|(file, _)| behind_link(file.as_ref())),
            ))?;
        }
        files.iter().try_for_each(|(file, text)| self.write(file, text))
    }

    /// Replaces a file that the command has read in order to update it. That takes one step, so a
    /// full disk does not cost the work that is in it.
    pub(crate) fn update(&self, file: &Path, text: &str) -> Result<(), CliError> {
        self.check(file)?;
        let file = behind_link(file);
        let draft = |number: u32| file.with_added_extension(format!("new-{number}"));
        let number = first_number(|number| is_free(&draft(number)));
        replace_through(&draft(number), &file, text.as_bytes())
    }
}

/// Writes a `draft` that does not exist yet, and renames it to `file`, whose permissions stay.
pub(crate) fn replace_through(draft: &Path, file: &Path, bytes: &[u8]) -> Result<(), CliError> {
    let mut created = File::create_new(draft).map_err(|error| cannot_write(file, &error))?;
    let written = created.write_all(bytes).and_then(|()| match fs::metadata(file) {
        Ok(earlier) => created.set_permissions(earlier.permissions()),
        Err(_) => Ok(()),
    });
    drop(created);
    written.and_then(|()| fs::rename(draft, file)).map_err(|error| {
        let _ = fs::remove_file(draft);
        cannot_write(file, &error)
    })
}

/// Whether a file is named like the copies of [`Files::write_keeping_former`].
pub(crate) fn is_former(file: &Path) -> bool {
    let name = file.file_name().map(OsStr::to_string_lossy).unwrap_or_default();
    let mut numbers = name.split('.').filter_map(|part| part.strip_prefix(FORMER));
    numbers.any(|number| number.parse::<u32>().is_ok())
}

/// `None` unless it is a regular file: to open a pipe would wait for ever.
pub(crate) fn identity(file: &Path) -> Option<Handle> {
    file.is_file().then(|| Handle::from_path(file).ok())?
}

pub(crate) fn cannot_write(file: &Path, error: &io::Error) -> CliError {
    CliError::bad_input(format!("{}: cannot be written: {error}", file.display()))
}

fn includes(input: &Path, output: &Handle) -> bool {
    if input == "-" {
        return Handle::stdin().is_ok_and(|input| input == *output);
    }
    let is_output = |file: &Path| identity(file).as_ref() == Some(output);
    if !input.is_dir() {
        return is_output(input);
    }
    // `store/latest` is a link, and may lead out of the store.
    let entries = [input.to_owned(), input.join("latest")].into_iter().flat_map(WalkDir::new);
    entries.flatten().any(|entry| is_output(entry.path()))
}

fn keep_copies(files: &[PathBuf]) -> Result<(), CliError> {
    let copy_of = |file: &Path, number: u32| {
        let marked = file.with_extension(format!("{FORMER}{number}"));
        marked.with_added_extension(file.extension().unwrap_or_default())
    };
    let number = first_number(|number| files.iter().all(|file| is_free(&copy_of(file, number))));
    for file in files {
        let copy = copy_of(file, number);
        fs::copy(file, &copy).map_err(|error| cannot_write(&copy, &error))?;
        print_to_stderr(&format!("the former {} is kept as {}", file.display(), copy.display()));
    }
    Ok(())
}

fn first_number(fits: impl Fn(u32) -> bool) -> u32 {
    (1..u32::MAX).find(|number| fits(*number)).expect("no folder has so many files")
}

fn is_free(path: &Path) -> bool {
    fs::symlink_metadata(path).is_err()
}

/// The file to which a symbolic link leads, or else the path as the user has written it.
fn behind_link(file: &Path) -> PathBuf {
    let target = file.is_symlink().then(|| fs::canonicalize(file).ok());
    target.flatten().unwrap_or_else(|| file.to_owned())
}
