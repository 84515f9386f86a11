//! `faultline import`.

use crate::option_values::{number, text};
use crate::out::{CliError, ExitStatus, Out, print_to_stderr, unexpected};
use crate::scenario_source;
use faultline_traces::{BYTES_MAX, Imported, NEEDS_EXPRESSION, Options};
use lexopt::{Arg, Parser, ValueExt};
use serde_json::json;
use std::fs;
use std::path::Path;

const HELP: &str = "\
faultline import FILE [options]

Reads a trace, and says what it has: a log of ShiViz or GoVector, a history of Jepsen, or spans of
OpenTelemetry, Jaeger or Zipkin. The format is recognised; - is the standard input.
faultline open shows a trace, or its recording, in the browser.

  --out FILE, -o FILE write its recording; - is the standard output
  --json              print the counts as JSON
  --expression REGEX  for a log: its ShiViz expression, with the groups host, clock and event
  --delimiter REGEX   for a log: the lines between its runs
  --run N             which run of a log, or which trace among spans, from 1; without it the first
                      run, or all traces

Exit code: 0 it was read, whatever its verdict; 2 bad input.
";

pub(crate) fn main(parser: &mut Parser, out: &mut Out) -> Result<ExitStatus, CliError> {
    let (mut name, mut file, mut is_json, mut options) = (None, None, false, Options::default());
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("help") | Arg::Short('h') => return out.help(HELP),
            Arg::Long("out") | Arg::Short('o') => file = Some(text(parser)?),
            Arg::Long("json") => is_json = true,
            Arg::Long("expression") => options.expression = Some(text(parser)?),
            Arg::Long("delimiter") => options.delimiter = Some(text(parser)?),
            Arg::Long("run") => {
                options.run = Some(number(parser, "--run")?.try_into().unwrap_or(usize::MAX));
            }
            Arg::Value(value) if name.is_none() => name = Some(value.string()?),
            other => return Err(unexpected(other, HELP)),
        }
    }
    let name = name.ok_or_else(|| CliError::missing("a file", "import"))?;
    let imported = import(&name, &scenario_source::read(&name, BYTES_MAX)?, &options)?;
    let summary = if is_json { counts(&imported) } else { in_words(&imported) };
    match file.as_deref() {
        Some("-") => {
            print_to_stderr(&summary);
            out.line(&imported.recording.to_json())?;
            return Ok(ExitStatus::Success);
        }
        Some(file)
            if fs::canonicalize(file).is_ok_and(|it| fs::canonicalize(&name).ok() == Some(it)) =>
        {
            return Err(CliError::bad_input(format!(
                "{file}: the recording would replace its trace"
            )));
        }
        Some(file) => fs::write(file, imported.recording.to_json())
            .map_err(|error| CliError::bad_input(format!("{file}: cannot be written: {error}")))?,
        None => {}
    }
    out.line(&summary)?;
    Ok(ExitStatus::Success)
}

/// Reads the text of the file with this name.
pub(crate) fn import(name: &str, text: &str, options: &Options) -> Result<Imported, CliError> {
    let title = Path::new(name).file_name().filter(|_| name != "-");
    let title = title.map_or("Trace".into(), |title| title.to_string_lossy());
    faultline_traces::import(text, &title, options).map_err(|error| {
        let hint = match error.starts_with(NEEDS_EXPRESSION) {
            true => "\nfaultline import also takes it after --expression.",
            false => "",
        };
        CliError::bad_input(format!("{name}: {error}{hint}"))
    })
}

fn counts(imported: &Imported) -> String {
    let recording = &imported.recording;
    let counts = json!({
        "source": recording.source,
        "nodes": recording.nodes.len(),
        "events": imported.events,
        "messages": recording.message_count(),
        "runs": imported.runs,
        "remarks": recording.remarks,
        "verdict": recording.verdict,
    });
    counts.to_string()
}

fn in_words(imported: &Imported) -> String {
    let recording = &imported.recording;
    let count =
        |count: usize, noun: &str| format!("{count} {noun}{}", if count == 1 { "" } else { "s" });
    let mut lines = vec![format!(
        "{}: {}, {}, {}",
        recording.source,
        count(recording.nodes.len(), "node"),
        count(imported.events, "event"),
        count(recording.message_count(), "message")
    )];
    lines.extend(recording.remarks.iter().cloned());
    if imported.runs > 1 {
        lines.push(format!("--run chooses one of the {} in the file.", imported.runs));
    }
    if let Some(verdict) = &recording.verdict {
        lines.extend(verdict.findings.iter().map(|finding| finding.text.clone()));
        let validity = verdict.validity.to_json().to_string();
        lines.push(format!("valid? {}", validity.trim_matches('"')));
    }
    lines.join("\n")
}
