//! `faultline import`.

use crate::course::counted;
use crate::file_ending::{self, Format};
use crate::file_kind::{self, Kind};
use crate::option_values::{number, text};
use crate::out::{CliError, ExitStatus, Out, print_to_stderr, unexpected};
use faultline_foreign::Validity;
use faultline_scenario::decode_text;
use faultline_traces::{BYTES_MAX, ConsistencyModel, Imported, NEEDS_EXPRESSION, Options};
use lexopt::{Arg, Parser, ValueExt};
use serde_json::json;
use std::path::Path;

const HELP: &str = "\
faultline import FILE [options]

Reads a trace and summarises it. A trace is a log with times or vector clocks (ShiViz, GoVector),
a history from Jepsen, Maelstrom or faultline test (which is also checked), a trace of etcd's Raft,
or OpenTelemetry, Jaeger or Zipkin spans. The format is detected automatically.
FILE may also be a recording, the folder of a test, or - for the standard input.
faultline open shows a trace, or its recording, in the browser.

  --out FILE, -o FILE write its recording; - is the standard output
  --json              print the counts as JSON
  --expression REGEX  for a log: an expression with the groups host, event, and clock or time
  --delimiter REGEX   for a log: the lines between its runs
  --run N             which run of a log, or which trace among spans, from 1; without it the first
                      run, or all traces
  --consistency-models MODELS
                      for a history of transactions: the models that it must satisfy, joined by
                      commas, such as read-committed; without it strict-serializable

Exit code: 0 it was read, and is valid or has no verdict; 1 not valid; 2 bad input; 3 undecided.
";

/// For how many findings the operations that show them are printed.
const EVIDENCE_PRINTED: usize = 3;

pub(crate) fn main(parser: &mut Parser, out: &mut Out) -> Result<ExitStatus, CliError> {
    let (mut name, mut file, mut is_json, mut options) = (None, None, false, Options::default());
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("help") | Arg::Short('h') => return out.help(HELP),
            Arg::Long("out") | Arg::Short('o') => file = Some(text(parser)?),
            Arg::Long("json") => is_json = true,
            Arg::Long("expression") => options.expression = Some(text(parser)?),
            Arg::Long("delimiter") => options.delimiter = Some(text(parser)?),
            Arg::Long("consistency-models") => {
                options.consistency_models.extend(read_models(&text(parser)?)?);
            }
            Arg::Long("run") => {
                options.run = Some(number(parser, "--run")?.try_into().unwrap_or(usize::MAX));
            }
            Arg::Value(value) if name.is_none() => name = Some(value.string()?),
            other => return Err(unexpected(other, HELP)),
        }
    }
    let name = name.ok_or_else(|| CliError::missing("a file", "import"))?;
    out.files.protect_argument(&name);
    let name = match file_kind::run_in_folder(&name) {
        // The recording of a test has its verdict already, so other models need its history.
        Some(run) if options.consistency_models.is_empty() => run,
        run => file_kind::history_in_folder(&name).or(run).unwrap_or(name),
    };
    let read = |bytes: &[u8]| import(&name, bytes, &options);
    let imported = file_kind::read(&name, BYTES_MAX, Kind::is_trace, read)?;
    let summary = if is_json { counts(&imported) } else { in_words(&imported) };
    let status = exit_status(&imported);
    file.iter().for_each(|file| file_ending::warn_unless(Format::Json, "recording", file));
    match file.as_deref() {
        Some("-") => {
            print_to_stderr(&summary);
            out.line(&file_of(&imported)?)?;
            return out.end(status);
        }
        Some(file) => out.files.write(file, file_of(&imported)?)?,
        None => {}
    }
    out.line(&summary)?;
    out.end(status)
}

fn exit_status(imported: &Imported) -> ExitStatus {
    match imported.recording.verdict.as_ref().map(|verdict| verdict.validity) {
        None | Some(Validity::Valid) => ExitStatus::Success,
        Some(Validity::Invalid) => ExitStatus::Broken,
        Some(Validity::Unknown) => ExitStatus::Undecided,
    }
}

/// Reads the content of the file with this name.
pub(crate) fn import(name: &str, bytes: &[u8], options: &Options) -> Result<Imported, CliError> {
    let title = Path::new(name).file_name().filter(|_| name != "-");
    let title = title.map_or("Trace".into(), |title| title.to_string_lossy());
    if let Some(message) = faultline_traces::describe_binary(bytes) {
        return Err(CliError::bad_input(message));
    }
    let text = decode_text(faultline_traces::without_cut_letter(bytes))?;
    // The lines of a script begin with names of nodes, as those of a log do.
    if faultline_scenario::script::is_script(&text) {
        return Err(Kind::Scenario.advice());
    }
    faultline_traces::import(&text, &title, options).map_err(|error| {
        let hint = match error.starts_with(NEEDS_EXPRESSION) {
            true => "\nfaultline import also takes it after --expression.",
            false => "",
        };
        CliError::bad_input(format!("{error}{hint}"))
    })
}

/// The file of its recording, unless that would be too long to be opened again.
fn file_of(imported: &Imported) -> Result<String, CliError> {
    let json = imported.recording.to_json();
    // The standard output adds a line end.
    match json.len() < BYTES_MAX {
        true => Ok(json),
        false => Err(CliError::bad_input(format!(
            "the recording would have more than {BYTES_MAX} bytes, and could not be opened again; \
             import a part of the trace, or one of its runs with --run"
        ))),
    }
}

fn read_models(names: &str) -> Result<Vec<ConsistencyModel>, CliError> {
    let models: Result<_, String> = names.split(',').map(ConsistencyModel::named).collect();
    models.map_err(|error| CliError::bad_input(format!("--consistency-models: {error}")))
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
    let mut lines = vec![format!(
        "{}: {}, {}, {}",
        recording.source,
        counted(recording.nodes.len(), "node"),
        counted(imported.events, "event"),
        counted(recording.message_count(), "message")
    )];
    lines.extend(recording.remarks.iter().cloned());
    if imported.runs > 1 {
        lines.push(format!("--run chooses one of the {} in the file.", imported.runs));
    }
    if let Some(verdict) = &recording.verdict {
        for (place, finding) in verdict.findings.iter().enumerate() {
            lines.push(finding.text.clone());
            let evidence = verdict.evidence_of(finding).filter(|_| place < EVIDENCE_PRINTED);
            let text = evidence.map(|it| it.to_text(recording.time_scale())).unwrap_or_default();
            lines.extend(text.lines().map(|line| format!("  {line}")));
        }
        let validity = verdict.validity.to_json().to_string();
        lines.push(format!("valid? {}", validity.trim_matches('"')));
    }
    lines.join("\n")
}
