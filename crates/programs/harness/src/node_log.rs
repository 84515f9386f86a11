//! What a node writes to its standard error.

use faultline_foreign::excerpt;
use faultline_foreign::recording::TEXT_BYTES_MAX;
use std::fs::File;
use std::io::{self, Write};
use std::path::Path;

/// How many bytes the log of a node keeps.
pub(crate) const LOG_BYTES_MAX: usize = 32 << 20;
/// How many of its last lines tell why it has ended.
const LAST_LINES: usize = 12;

/// The log of a node, over all its starts.
pub(crate) struct NodeLog {
    file: File,
    bytes: usize,
    /// The line that is not complete yet.
    partial: Vec<u8>,
    /// The last bytes, also after the file is full.
    tail: Vec<u8>,
    /// Why the file lacks something.
    pub(crate) error: Option<io::Error>,
}

impl NodeLog {
    pub(crate) fn create(path: &Path) -> io::Result<Self> {
        let file = File::create(path)?;
        Ok(Self { file, bytes: 0, partial: Vec::new(), tail: Vec::new(), error: None })
    }

    /// Keeps the bytes, and calls `each` with the lines that they end. No bytes end a line too.
    pub(crate) fn write(&mut self, bytes: &[u8], mut each: impl FnMut(&str)) {
        self.tail.extend_from_slice(&bytes[bytes.len().saturating_sub(TEXT_BYTES_MAX)..]);
        self.tail.drain(..self.tail.len().saturating_sub(TEXT_BYTES_MAX));
        let kept = &bytes[..bytes.len().min(LOG_BYTES_MAX.saturating_sub(self.bytes))];
        self.bytes = self.bytes.saturating_add(bytes.len());
        if self.error.is_none() {
            self.error = self.file.write_all(kept).err();
        }
        let ends = if bytes.is_empty() { b"\n" } else { kept };
        for piece in ends.split_inclusive(|byte| *byte == b'\n') {
            let space = (2 * TEXT_BYTES_MAX).saturating_sub(self.partial.len());
            self.partial.extend_from_slice(&piece[..piece.len().min(space)]);
            if piece.ends_with(b"\n") {
                if !self.partial.trim_ascii_end().is_empty() {
                    each(&String::from_utf8_lossy(self.partial.trim_ascii_end()));
                }
                self.partial.clear();
            }
        }
    }

    pub(crate) fn is_full(&self) -> bool {
        self.bytes > LOG_BYTES_MAX
    }

    /// Its last lines that say something, each shortened.
    pub(crate) fn last_lines(&self) -> Vec<String> {
        let tail = String::from_utf8_lossy(&self.tail);
        let lines: Vec<&str> = tail.lines().filter(|line| !line.trim().is_empty()).collect();
        lines[lines.len().saturating_sub(LAST_LINES)..].iter().map(|it| excerpt(it)).collect()
    }
}
