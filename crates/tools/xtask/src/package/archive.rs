//! Writes archives. They have no dates and no owners, so the same files give the same bytes.

use anyhow::Result;
use flate2::Compression;
use flate2::write::GzEncoder;
use std::fs::File;
use std::io::Write;
use std::path::Path;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

/// The date of every file, in seconds: 1980, as in a zip. Some programs warn of an earlier one.
const DATE: u64 = 315_532_800;

/// A file of an archive.
#[derive(PartialEq, Eq)]
pub(super) struct Entry {
    /// Its path, with `/`.
    pub(super) name: String,
    pub(super) contents: Vec<u8>,
    pub(super) is_executable: bool,
}

impl Entry {
    pub(super) fn file(name: &str, contents: impl Into<Vec<u8>>) -> Self {
        Self { name: name.to_owned(), contents: contents.into(), is_executable: false }
    }

    /// The same file in this folder.
    pub(super) fn inside(self, folder: &str) -> Self {
        Self { name: format!("{folder}/{}", self.name), ..self }
    }

    fn mode(&self) -> u32 {
        if self.is_executable { 0o755 } else { 0o644 }
    }
}

pub(super) fn write_zip(file: &Path, entries: &[Entry]) -> Result<()> {
    let mut zip = ZipWriter::new(File::create(file)?);
    let options = SimpleFileOptions::default().compression_method(CompressionMethod::Deflated);
    for entry in entries {
        zip.start_file(&entry.name, options.unix_permissions(entry.mode()))?;
        zip.write_all(&entry.contents)?;
    }
    zip.finish()?;
    Ok(())
}

pub(super) fn write_tar_gz(file: &Path, entries: &[Entry]) -> Result<()> {
    let mut tar = tar::Builder::new(GzEncoder::new(File::create(file)?, Compression::default()));
    for entry in entries {
        let mut header = tar::Header::new_ustar();
        header.set_size(entry.contents.len() as u64);
        header.set_mode(entry.mode());
        header.set_uid(0);
        header.set_gid(0);
        header.set_mtime(DATE);
        tar.append_data(&mut header, &entry.name, entry.contents.as_slice())?;
    }
    tar.into_inner()?.finish()?;
    Ok(())
}
