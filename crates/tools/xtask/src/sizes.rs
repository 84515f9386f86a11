//! The sizes of the page's files.

use crate::{build, paths, shell};
use anyhow::{Context, Result};
use std::fs;
use std::path::PathBuf;

/// One file of the page.
pub(crate) struct FileSize {
    /// Its path in `dist/`.
    pub(crate) path: String,
    /// Uncompressed, in bytes.
    pub(crate) raw: usize,
    /// Compressed with brotli at its highest level, in bytes.
    pub(crate) brotli: usize,
}

/// A script for Node: prints the compressed size of each file, one per line.
const COMPRESS: &str = "
const { brotliCompressSync, constants } = require('node:zlib');
const { readFileSync } = require('node:fs');
for (const file of process.argv.slice(1)) {
  const text = readFileSync(file);
  const params = {
    [constants.BROTLI_PARAM_QUALITY]: 11,
    [constants.BROTLI_PARAM_SIZE_HINT]: text.length,
  };
  console.log(brotliCompressSync(text, { params }).length);
}";

/// Every file of the page, including those that are loaded later, without their packed copies, the
/// single file and the manual.
pub(crate) fn of_dist() -> Result<Vec<FileSize>> {
    let mut files = build::files_of_page()?;
    files.retain(|file| {
        let is_packed = file.extension().is_some_and(|it| it == "gz" || it == "xz");
        !is_packed && !file.ends_with("faultline.html")
    });
    of(&files)
}

/// The sizes of these files.
pub(crate) fn of(files: &[PathBuf]) -> Result<Vec<FileSize>> {
    let told = shell::stdout_of(shell::command("node").args(["-e", COMPRESS, "--"]).args(files))?;
    let mut sizes = Vec::new();
    for (file, brotli) in files.iter().zip(told.lines()) {
        sizes.push(FileSize {
            path: file.strip_prefix(paths::dist()).unwrap_or(file).display().to_string(),
            raw: usize::try_from(fs::metadata(file)?.len())?,
            brotli: brotli.parse().context("node printed no size")?,
        });
    }
    Ok(sizes)
}

/// Prints a table with the sum.
pub(crate) fn print(sizes: &[FileSize]) {
    println!("{:>10} {:>10}  file", "bytes", "brotli");
    for size in sizes {
        println!("{:>10} {:>10}  {}", size.raw, size.brotli, size.path);
    }
    let raw: usize = sizes.iter().map(|size| size.raw).sum();
    let brotli: usize = sizes.iter().map(|size| size.brotli).sum();
    println!("{raw:>10} {brotli:>10}  together");
}
