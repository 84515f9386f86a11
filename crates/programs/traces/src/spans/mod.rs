//! Spans. A node is a service, and a span whose parent belongs to another service is a call: a
//! request and its reply, or one message if its sender does not wait.

mod console;
mod documents;
mod formats;
mod instances;
mod javascript;
mod printed;
mod selection;
mod tree;
pub(crate) mod values;
mod writer;
mod zipkin_v1;

use crate::Imported;
use crate::text::{counted, mended_json};
use faultline_foreign::recording::Recording;
use formats::Found;
use std::borrow::Cow;

/// Keys of which all spans in JSON have one.
const KEYS: [&str; 7] =
    ["traceId", "traceID", "TraceID", "TraceId", "trace_id", "resourceSpans", "resource_spans"];
/// Java's first console exporter, which prints no times.
const JAVA_EXPORTER: &str = "LoggingSpanExporter";

/// A span, in any format.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Span {
    id: SpanId,
    /// A span of the same trace; empty if it has none.
    parent: String,
    /// Other spans that have led to it, such as those that sent the messages that it handles.
    links: Vec<SpanId>,
    service: String,
    instance: instances::Instance,
    /// What it calls or is called by, as far as it says so itself; otherwise empty.
    peer: String,
    name: String,
    role: Role,
    start_us: Option<u64>,
    duration_us: u64,
    has_failed: bool,
    /// What happened within it, and when.
    notes: Vec<(u64, String)>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct SpanId {
    trace: String,
    span: String,
}

/// The part of a span in a call.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Role {
    Client,
    Server,
    Producer,
    Consumer,
    Other,
}

/// Whether the beginning of a text has spans.
pub(crate) fn are_in(head: &str) -> bool {
    let has = |key: &str| crate::recognition::has_key(head, key);
    // SkyWalking's segments look like Jaeger's traces, but have other units and references.
    (KEYS.into_iter().any(has) && !has("traceSegmentId"))
        || head.contains("traceId: '")
        || head.contains(JAVA_EXPORTER)
        || printed::is_in(&without_container_names(head))
}

pub(crate) fn import(text: &str, title: &str, run: Option<usize>) -> Result<Imported, String> {
    let (Found { mut spans, source, .. }, remarks) =
        find(&mended_json(&without_container_names(text)))?;
    if spans.iter().all(|span| span.start_us.is_none()) {
        return Err(format!(
            "the file has {}, but no start time that can be read; export the spans again with \
             their times, as the JSON of OTLP, Jaeger or Zipkin",
            counted(spans.len(), "span")
        ));
    }
    let mut recording = Recording::new(title, source);
    selection::widen_trace_ids(&mut spans);
    let traces = selection::traces(&spans);
    let chosen = match run {
        Some(number) => Some(selection::keep_trace(&mut spans, &traces, number)?),
        None => selection::keep_one_day(&mut spans),
    };
    recording.remarks.extend(chosen.into_iter().chain(remarks));
    recording.remarks.extend(selection::drop_copies(&mut spans));
    let unnamed = spans.iter().filter(|span| is_unnamed(&span.service)).count();
    if unnamed > 0 {
        recording.remarks.push(format!(
            "Spans whose service has no name, so that different services may be drawn as one: \
             {unnamed}. The variable OTEL_SERVICE_NAME gives a program its name."
        ));
    }
    recording.remarks.extend(instances::separate(&mut spans));
    writer::write(&spans, &mut recording)?;
    Ok(Imported { recording, events: spans.len(), runs: traces.len() })
}

/// The spans of a text, of which there is one at least, and remarks about the rest of it.
fn find(text: &str) -> Result<(Found, Vec<String>), String> {
    let mut found = Found::default();
    let mut take = |document: &serde_json::Value| {
        let before = found.spans.len();
        found.add(document);
        found.spans.len() > before
    };
    let mut rest = documents::read(text, &mut take);
    let mut partial = 0;
    for object in printed::read(&rest.loose_lines, &mut rest.other_lines) {
        partial += usize::from(!take(&object));
    }
    let mut remarks: Vec<String> = rest.remarks().collect();
    partial += found.other_items;
    remarks.extend((partial > 0).then(|| {
        format!(
            "Records that are left out, because they lack the id or the times of a span: {partial}."
        )
    }));
    match rest.first_problem {
        _ if !found.spans.is_empty() => Ok((found, remarks)),
        _ if text.contains(JAVA_EXPORTER) => Err(format!(
            "Java's {JAVA_EXPORTER} prints neither times nor parents; run the program again with \
             OTEL_TRACES_EXPORTER=logging-otlp"
        )),
        Some(problem) => Err(problem),
        None => Err("the file names traces, but has no span with an id and its times; \
                     export the spans as the JSON of OTLP, Jaeger or Zipkin"
            .to_owned()),
    }
}

/// OpenTelemetry's libraries have a name of their own for a service that has none.
fn is_unnamed(service: &str) -> bool {
    service == values::UNKNOWN_SERVICE || service.starts_with("unknown_service")
}

/// `docker compose logs` begins each line with the name of its container and a bar.
fn without_container_names(text: &str) -> Cow<'_, str> {
    fn after_name(line: &str) -> Option<&str> {
        let is_of_name = |letter: char| letter.is_ascii_alphanumeric() || "-_.".contains(letter);
        let rest = line.strip_prefix(is_of_name)?.trim_start_matches(is_of_name);
        let rest = rest.strip_prefix(' ')?.trim_start_matches(' ').strip_prefix('|')?;
        Some(rest.strip_prefix(' ').unwrap_or(rest))
    }
    match text.lines().any(|line| after_name(line).is_some()) {
        true => text.split_inclusive('\n').map(|line| after_name(line).unwrap_or(line)).collect(),
        false => text.into(),
    }
}
