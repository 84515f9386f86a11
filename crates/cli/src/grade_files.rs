//! The files that `faultline grade` finds in the folders of submissions.

use crate::file_ending;
use crate::file_kind::Kind;
use crate::files::{identity, is_former};
use crate::out::CliError;
use faultline_teaching::course::{FileKind, Receipt, is_ignored_file};
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf, is_separator};

/// How many files and folders are looked at.
const FOLDER_ENTRIES_MAX: usize = 50_000;

/// A file, and what the table calls it.
pub(crate) struct Found {
    pub(crate) name: String,
    pub(crate) path: PathBuf,
}

/// The name of a folder, and why it cannot be read.
type Unreadable = (String, io::Error);

/// The files in these folders, in the order of their names. Links to folders are not followed.
/// Also returns the folders that cannot be read.
pub(crate) fn files_in(folders: &[PathBuf]) -> Result<(Vec<Found>, Vec<Unreadable>), CliError> {
    let mut unreadable = Vec::new();
    let (mut files, mut waiting, mut seen) = (Vec::new(), Vec::new(), 0);
    for path in folders {
        let about = fs::metadata(path).map_err(|error| {
            CliError::bad_input(format!("{}: cannot be read: {error}", path.display()))
        })?;
        let (name, path) = (path.display().to_string(), path.clone());
        match about.is_dir() {
            true if folders.len() == 1 => waiting.push(Found { name: String::new(), path }),
            true => {
                let name = format!("{}/", name.trim_end_matches(is_separator));
                waiting.push(Found { name, path });
            }
            false => files.push(Found { name, path }),
        }
    }
    while let Some(folder) = waiting.pop() {
        let entries = fs::read_dir(&folder.path).and_then(|entries| {
            entries.take(FOLDER_ENTRIES_MAX + 1).collect::<io::Result<Vec<_>>>()
        });
        let entries = entries.unwrap_or_else(|error| {
            unreadable.push((folder.path.display().to_string(), error));
            Vec::new()
        });
        seen += entries.len();
        if seen > FOLDER_ENTRIES_MAX {
            let message = format!("there are more than {FOLDER_ENTRIES_MAX} files and folders");
            return Err(CliError::bad_input(message));
        }
        for entry in entries {
            let own_name = entry.file_name().to_string_lossy().into_owned();
            let (name, path) = (format!("{}{own_name}", folder.name), entry.path());
            if is_ignored_file(&own_name) {
                continue;
            } else if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
                waiting.push(Found { name: name + "/", path });
            } else {
                files.push(Found { name, path });
            }
        }
    }
    files.sort_by(|one, other| one.name.cmp(&other.name));
    Ok((files, unreadable))
}

/// One byte more than a receipt may have, so that the gradebook refuses a longer file.
pub(crate) fn read(path: &Path) -> io::Result<Vec<u8>> {
    // To open a pipe would wait for ever.
    if !fs::metadata(path)?.is_file() {
        return Err(io::Error::other("it is not a regular file"));
    }
    let mut bytes = Vec::new();
    File::open(path)?.take(Receipt::BYTES_MAX as u64 + 1).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Leaves out the teacher's own `inputs`, and the tables that earlier calls have written among the
/// submissions. Any other file that `table` names stays, because a student may have handed it in.
pub(crate) fn drop_teachers_files(found: &mut Vec<Found>, inputs: &[&str], table: Option<&str>) {
    let inputs: Vec<_> = inputs.iter().filter_map(|input| identity(input.as_ref())).collect();
    let table = table.and_then(|table| identity(table.as_ref()));
    found.retain(|Found { path, .. }| {
        let Some(file) = identity(path) else { return true };
        let was_written = is_former(path) || table.as_ref() == Some(&file);
        !(inputs.contains(&file) || was_written && is_table(path))
    });
}

/// Whether a file may be one that grading has written. A table for a platform has the roster's
/// headings, so only its name tells.
fn is_table(path: &Path) -> bool {
    let Ok(bytes) = read(path) else { return false };
    let text = bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(&bytes);
    let starts = ["name,score,", "student,id,flagged,", "{\"course\":"];
    let ending = file_ending::of(&path.to_string_lossy());
    let looks_so = starts.iter().any(|start| text.starts_with(start.as_bytes()))
        || ending == "csv"
        || ending == "json" && matches!(Kind::of(&bytes), None | Some(Kind::Output(_)));
    looks_so && FileKind::of(&bytes) == FileKind::Other
}
