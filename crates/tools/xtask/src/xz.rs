//! Packs the page's program and chunks with xz, which makes them a fifth smaller than gzip does.

use anyhow::Result;
use lzma_rust2::{CheckType, XzOptions, XzWriter};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::{fs, thread};

/// The page's decoder reserves this much memory, and the program is smaller.
const DICTIONARY_BYTES: u32 = 1 << 21;

/// Writes `NAME.wasm.xz` beside each `NAME.wasm`, on all cores.
pub(crate) fn write_copies(files: &[PathBuf]) -> Result<()> {
    let cores = thread::available_parallelism().map_or(1, usize::from);
    thread::scope(|scope| {
        let start = |core: usize| {
            let mut share = files.iter().skip(core).step_by(cores);
            scope.spawn(move || share.try_for_each(|file| write_copy(file)))
        };
        let workers: Vec<_> = (0..cores).map(start).collect();
        workers.into_iter().try_for_each(|worker| worker.join().expect("it does not panic"))
    })
}

fn write_copy(file: &Path) -> Result<()> {
    Ok(fs::write(file.with_extension("wasm.xz"), pack(&fs::read(file)?)?)?)
}

/// The content as an xz file with a CRC-32, the one checksum that every decoder knows.
fn pack(content: &[u8]) -> Result<Vec<u8>> {
    let mut options = XzOptions::with_preset(6);
    options.check_type = CheckType::Crc32;
    options.lzma_options.dict_size = DICTIONARY_BYTES;
    // Instructions are not aligned, so the position of a byte says nothing about it.
    options.lzma_options.pb = 0;
    // The byte before it says more than it does in a text.
    options.lzma_options.lc = 4;
    let mut writer = XzWriter::new(Vec::new(), options)?;
    writer.write_all(content)?;
    Ok(writer.finish()?)
}
