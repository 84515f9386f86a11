//! Writes the rows of a sweep to the standard output, or to a file that a later call can continue.

use crate::out::{CliError, Out};
use crate::row_format::RowFormat;
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs::{self, File, OpenOptions};
use std::io::{BufWriter, Write};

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

impl<'o> RowOutput<'o> {
    /// Opens a file. It must be new, or with `resume` may have rows already.
    pub(crate) fn open(
        name: Option<&str>,
        resume: bool,
        format: RowFormat,
        out: &'o mut Out,
    ) -> Result<Self, CliError> {
        let (mut existing, mut whole) = (ExistingRowKeys::new(), 0);
        let Some(name) = name else {
            return Self { destination: Destination::Out(out), format, existing }.with_header();
        };
        let bad_file = |what: String| CliError::bad_input(format!("{name}: {what}"));
        let file = if resume && fs::exists(name).unwrap_or(false) {
            let text = fs::read_to_string(name);
            let text = text.map_err(|error| bad_file(format!("cannot be read: {error}")))?;
            (existing, whole) = read_rows(&text, &format).map_err(bad_file)?;
            let file = OpenOptions::new().append(true).open(name);
            file.and_then(|file| file.set_len(whole as u64).map(|()| file))
        } else {
            OpenOptions::new().write(true).create_new(true).open(name)
        };
        let file = file.map_err(|error| match error.kind() {
            std::io::ErrorKind::AlreadyExists => {
                bad_file("it exists already; --resume continues it".into())
            }
            _ => bad_file(format!("cannot be written: {error}")),
        })?;
        let file = BufWriter::new(file);
        let destination = Destination::File { name: name.to_owned(), file };
        let rows = Self { destination, format, existing };
        if whole == 0 { rows.with_header() } else { Ok(rows) }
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

/// The rows of a file, and the length of its whole lines. The last line has no end if the sweep was
/// stopped while it wrote it.
fn read_rows(text: &str, format: &RowFormat) -> Result<(ExistingRowKeys, usize), String> {
    let whole = text.rfind('\n').map_or(0, |end| end + 1);
    let mut lines = (1..).zip(text[..whole].lines());
    let mut existing = ExistingRowKeys::new();
    if let Some(header) = format.header() {
        match lines.next() {
            None if header.starts_with(text) => return Ok((existing, 0)),
            Some((_, first)) if first == header => {}
            _ => return Err(format!("it is no table with the columns of this sweep, {header}")),
        }
    } else if text.starts_with("key,") {
        return Err("it is a table; --csv continues it".into());
    }
    for (number, line) in lines {
        let row = format.read(line).map_err(|why| format!("line {number} is no row: {why}"))?;
        existing.insert(row.key, row.undecided.is_some());
    }
    match format.is_beginning_of_row(&text[whole..]) {
        true => Ok((existing, whole)),
        false => Err("its last line is no row, nor the beginning of one".into()),
    }
}
