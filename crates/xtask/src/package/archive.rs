//! Writes archives. They have no dates and no owners, so the same files give the same bytes.

use anyhow::Result;
use flate2::Compression;
use flate2::write::{DeflateEncoder, GzEncoder};
use rawzip::time::UtcDateTime;
use rawzip::{CompressionMethod, ZipArchiveWriter};
use std::fs::File;
use std::io::Write;
use std::path::Path;

/// The date of every file, in seconds: 1980, as in a zip. Some programs warn of an earlier one.
const DATE: u32 = 315_532_800;
/// The bits of a mode that say that an entry is an ordinary file.
const REGULAR_FILE: u32 = 0o100_000;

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
    let mut zip = ZipArchiveWriter::new(File::create(file)?);
    for entry in entries {
        let (mut packed, config) = zip
            .new_file(entry.name.as_str())
            .compression_method(CompressionMethod::DEFLATE)
            .last_modified(UtcDateTime::from_unix(DATE.into()))
            .unix_permissions(REGULAR_FILE | entry.mode())
            .start()?;
        let mut writer = config.wrap(DeflateEncoder::new(&mut packed, Compression::default()));
        writer.write_all(&entry.contents)?;
        let (encoder, descriptor) = writer.finish()?;
        encoder.finish()?;
        packed.finish(descriptor)?;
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
        header.set_mtime(DATE.into());
        tar.append_data(&mut header, &entry.name, entry.contents.as_slice())?;
    }
    tar.into_inner()?.finish()?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use flate2::read::DeflateDecoder;
    use std::io::read_to_string;

    #[test]
    fn a_zip_has_the_contents_and_says_which_file_is_a_program() {
        let file = std::env::temp_dir().join(format!("faultline-{}.zip", std::process::id()));
        let program = Entry { is_executable: true, ..Entry::file("bin/run", "#!/bin/sh") };
        write_zip(&file, &[Entry::file("a.txt", "text"), program]).expect("it is writable");
        let bytes = std::fs::read(&file).expect("it was written");
        std::fs::remove_file(file).expect("it is ours");
        let zip = rawzip::ZipArchive::from_slice(&bytes).expect("it is a zip");
        let (mut entries, mut found) = (zip.entries(), Vec::new());
        while let Some(entry) = entries.next_entry().expect("it is sound") {
            let packed = zip.get_entry(entry.wayfinder()).expect("it is there");
            let text = read_to_string(DeflateDecoder::new(packed.data())).expect("it is text");
            found.push((text, entry.mode().value()));
        }
        assert_eq!(found, [("text".to_owned(), 0o100_644), ("#!/bin/sh".to_owned(), 0o100_755)]);
    }
}
