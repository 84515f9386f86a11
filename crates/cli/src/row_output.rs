//! Writes the rows of a sweep to the standard output, or to a file that a later call can continue.

use crate::out::{CliError, Out};
use crate::row_format::{ExistingRow, RowFormat};
use encoding_rs::UTF_8;
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs::{self, File, OpenOptions};
use std::io::{self, BufWriter, Write};

/// Writes rows one after the other.
pub(crate) struct RowOutput<'o> {
    destination: Destination<'o>,
    format: RowFormat,
    existing: ExistingRowKeys,
}

/// The keys of the rows that a file has already, and whether their runs were too long.
pub(crate) type ExistingRowKeys = BTreeMap<String, bool>;

enum Destination<'o> {
    Out(&'o mut Out),
    File { name: String, file: BufWriter<File> },
}

/// What stays of a file that is continued.
#[derive(Default)]
struct Kept {
    rows: Vec<ExistingRow>,
    /// The length of the file without a line that was cut.
    bytes: usize,
    lacks_line_end: bool,
}

impl<'o> RowOutput<'o> {
    /// Opens a file. It must be new, or with `resume` may have rows already.
    pub(crate) fn open(
        name: Option<&str>,
        resume: bool,
        format: RowFormat,
        out: &'o mut Out,
    ) -> Result<Self, CliError> {
        let Some(name) = name else {
            let (destination, existing) = (Destination::Out(out), ExistingRowKeys::new());
            return Self { destination, format, existing }.with_header();
        };
        let bad_file = |what: String| CliError::bad_input(format!("{name}: {what}"));
        let (file, kept) = if resume && fs::exists(name).unwrap_or(false) {
            let kept = read_file(name, &format)?;
            (continue_file(name, &kept), kept)
        } else {
            (OpenOptions::new().write(true).create_new(true).open(name), Kept::default())
        };
        let file = file.map_err(|error| match error.kind() {
            io::ErrorKind::AlreadyExists => {
                bad_file("it exists already; --resume continues it".into())
            }
            _ => bad_file(format!("cannot be written: {error}")),
        })?;
        let file = BufWriter::new(file);
        let destination = Destination::File { name: name.to_owned(), file };
        let existing = kept.rows.into_iter().map(|row| (row.key, row.undecided.is_some()));
        let rows = Self { destination, format, existing: existing.collect() };
        if kept.bytes == 0 { rows.with_header() } else { Ok(rows) }
    }

    fn with_header(mut self) -> Result<Self, CliError> {
        self.format.header().map_or(Ok(()), |header| self.write_line(&header))?;
        Ok(self)
    }

    /// Takes the keys of the rows that the file has already.
    pub(crate) fn take_existing(&mut self) -> ExistingRowKeys {
        std::mem::take(&mut self.existing)
    }

    pub(crate) fn write(&mut self, row: &Value) -> Result<(), CliError> {
        self.write_line(&self.format.line(row))
    }

    fn write_line(&mut self, line: &str) -> Result<(), CliError> {
        match &mut self.destination {
            Destination::Out(out) => out.line(line),
            // A row may have taken long, so it is written at once.
            Destination::File { name, file } => {
                writeln!(file, "{line}").and_then(|()| file.flush()).map_err(|error| {
                    CliError::bad_input(format!("{name}: cannot be written: {error}"))
                })
            }
        }
    }

    pub(crate) fn close(self) -> Result<(), CliError> {
        match self.destination {
            Destination::Out(out) => out.flush(),
            Destination::File { name, mut file } => file.flush().map_err(|error| {
                CliError::bad_input(format!("{name}: cannot be written: {error}"))
            }),
        }
    }
}

/// The rows of a file that is to be continued; none if it does not exist yet.
pub(crate) fn existing_rows(name: &str, format: &RowFormat) -> Result<Vec<ExistingRow>, CliError> {
    if fs::exists(name).unwrap_or(false) {
        Ok(read_file(name, format)?.rows)
    } else {
        Ok(Vec::new())
    }
}

fn read_file(name: &str, format: &RowFormat) -> Result<Kept, CliError> {
    let bytes = fs::read(name).map_err(|error| format!("cannot be read: {error}"));
    let kept = bytes.and_then(|bytes| read_rows(&bytes, format));
    kept.map_err(|what| CliError::bad_input(format!("{name}: {what}")))
}

/// Removes the line that was cut, and opens the file for appending. That takes two handles: on
/// Windows, one that appends is not allowed to shorten its file.
fn continue_file(name: &str, kept: &Kept) -> io::Result<File> {
    OpenOptions::new().write(true).open(name)?.set_len(kept.bytes as u64)?;
    let mut file = OpenOptions::new().append(true).open(name)?;
    if kept.lacks_line_end {
        file.write_all(b"\n")?;
    }
    Ok(file)
}

/// Reads a file that is to be continued. Its last line has no end if the sweep was stopped while it
/// wrote it, or if an editor has saved it so.
fn read_rows(bytes: &[u8], format: &RowFormat) -> Result<Kept, String> {
    let (text, encoding, _) = UTF_8.decode(bytes);
    // Rows are appended in UTF-8, but `>` in Windows PowerShell writes UTF-16.
    if encoding != UTF_8 {
        return Err("it is in UTF-16; save it as UTF-8 to continue it".into());
    }
    let whole = bytes.iter().rposition(|byte| *byte == b'\n').map_or(0, |end| end + 1);
    let (whole_lines, last_line) = text.rsplit_once('\n').unwrap_or(("", &text));
    let lines = whole_lines.lines().map(str::trim_end);
    let mut lines = (1..).zip(lines).filter(|(_, line)| !line.is_empty());
    if let Some(header) = format.header() {
        match lines.next() {
            None if header.starts_with(text.trim()) => return Ok(Kept::default()),
            Some((_, first)) if first == header => {}
            _ => return Err(format!("it is not a table with the columns of this sweep, {header}")),
        }
    } else if text.starts_with("key,") {
        return Err("it is a table; --csv continues it".into());
    }
    let mut kept = Kept { bytes: whole, ..Kept::default() };
    for (number, line) in lines {
        let row = format.read(line).map_err(|why| format!("line {number} is not a row: {why}"))?;
        kept.rows.push(row);
    }
    // Only JSON shows whether a line is complete: a table may have been cut in its last cell.
    if let (RowFormat::Json, Ok(row)) = (format, format.read(last_line)) {
        kept.rows.push(row);
        (kept.bytes, kept.lacks_line_end) = (bytes.len(), true);
    } else if !format.is_beginning_of_row(last_line.trim()) {
        return Err("its last line is neither a row nor the beginning of one".into());
    }
    Ok(kept)
}
