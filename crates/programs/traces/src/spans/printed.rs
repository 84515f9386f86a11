//! Spans that are printed as lines of `key: value`: by the console exporters of .NET, Rust, C++ and
//! Ruby, and by the collector's exporter `debug`. Each becomes an object as other exporters print
//! it.

use super::instances;
use super::values::is_key;
use crate::text::LeftOut;
use faultline_foreign::recording::{NAME_BYTES_MAX, shortened};
use serde_json::{Map, Value, json};

/// The keys of a span that are read, as [`is_key`] takes them.
const KEYS: [&str; 17] = [
    "traceid",
    "spanid",
    "id",
    "parentspanid",
    "parentid",
    "name",
    "displayname",
    "kind",
    "spankind",
    "start",
    "starttime",
    "starttimestamp",
    "endtime",
    "endtimestamp",
    "duration",
    "status",
    "statuscode",
];

/// The part of a span that a line belongs to.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
enum Section {
    #[default]
    Span,
    /// The library that made the span. It has a name too.
    Scope,
    Events,
    Links,
}

/// A span whose lines are being read.
#[derive(Default)]
struct OpenSpan {
    fields: Map<String, Value>,
    attributes: Map<String, Value>,
    links: Vec<Value>,
    events: Vec<Value>,
    section: Section,
    /// Whether its resource is printed before it. Otherwise it comes after it.
    follows_resource: bool,
}

/// Whether a text has a span in one of these forms.
pub(super) fn is_in(text: &str) -> bool {
    let has_key = |key| text.lines().filter_map(key_and_value).any(|it| is_key(it.0, key));
    text.lines().any(|line| is_first_line(line.trim())) && has_key("traceid")
}

fn is_first_line(line: &str) -> bool {
    // C++ pads its keys, and so it is told from JavaScript.
    let is_of_cpp = line.strip_prefix("name  ").is_some_and(|it| it.trim_start().starts_with(':'));
    is_of_cpp
        || line.starts_with("Span #")
        || line.starts_with("Activity.TraceId:")
        || line.starts_with("#<struct OpenTelemetry::SDK::Trace::SpanData")
}

/// The spans in these lines. Those that belong to none are added to `others`.
pub(super) fn read(lines: &[(usize, &str)], others: &mut LeftOut) -> Vec<Value> {
    let has_spans = lines.iter().any(|(_, line)| is_first_line(line.trim()));
    let (mut spans, mut open, mut resource) = (Vec::new(), None::<OpenSpan>, Map::new());
    for &(number, written) in lines {
        let line = written.trim();
        let is_other = !(has_spans && is_of_exporter(written));
        if is_first_line(line) {
            spans.extend(open.take().map(OpenSpan::finish));
            let mut span = OpenSpan::default();
            if line.starts_with("Span #") {
                span.follows_resource = true;
                span.fields.clone_from(&resource);
            }
            open = Some(span);
        } else if is_other && !matches!(line, "" | ",") {
            others.add(number);
            continue;
        } else if line.starts_with("Resource") {
            resource.clear();
        } else if line.starts_with("LogRecord") || line.starts_with("Metric") {
            spans.extend(open.take().map(OpenSpan::finish));
        }
        match (key_and_value(line), &mut open) {
            (Some((key, name)), open) if key == "service.name" || instances::is_key(key) => {
                resource.insert(key.to_owned(), shortened(name, NAME_BYTES_MAX).into());
                if let Some(span) = open.as_mut().filter(|span| !span.follows_resource) {
                    span.fields.entry(key).or_insert(name.into());
                }
            }
            (_, Some(span)) => span.add(line),
            (_, None) => {}
        }
    }
    spans.extend(open.map(OpenSpan::finish));
    spans
}

/// Whether a line may be a part of a span or of its resource, and not one of the program itself.
fn is_of_exporter(line: &str) -> bool {
    const BEGINNINGS: [&str; 10] = [
        "Activity.",
        "Resource",
        "Span",
        "Scope",
        "Instrumentation",
        "Attributes",
        "Events",
        "Links",
        "LogRecord",
        "Metric",
    ];
    matches!(line.trim(), "" | "{" | "}")
        || line.starts_with([' ', '\t'])
        || line.contains("ResourceSpans #")
        || BEGINNINGS.iter().any(|it| line.starts_with(it))
}

impl OpenSpan {
    fn add(&mut self, line: &str) {
        let (key, value) = key_and_value(line).unwrap_or((line, ""));
        let is = |name| is_key(key, name);
        match self.section {
            _ if is("instrumentationscope") && value.is_empty() => self.section = Section::Scope,
            _ if is("events") && value.is_empty() => self.section = Section::Events,
            _ if is("links") && value.is_empty() => self.section = Section::Links,
            Section::Scope if line.is_empty() => self.section = Section::Span,
            Section::Scope => {}
            Section::Events if is("name") => self.events.push(json!({ "name": value })),
            Section::Events if is("timestamp") => set_in_last(&mut self.events, "time", value),
            Section::Links if is("traceid") => self.links.push(json!({ "traceId": value })),
            Section::Links if is("id") || is("spanid") => {
                set_in_last(&mut self.links, "id", value);
            }
            Section::Events | Section::Links => self.add_in_one_line(line),
            Section::Span if KEYS.into_iter().any(is) => {
                // Rust says so in words if there is no parent, and Ruby prints zero bytes.
                let is_none = value.starts_with("None") || value == r"\x00".repeat(8);
                self.fields.entry(key).or_insert(if is_none { Value::Null } else { value.into() });
            }
            Section::Span => drop(self.attributes.insert(key.to_owned(), value.into())),
        }
    }

    /// .NET prints an event as `name [time]`, and a link as its two ids.
    fn add_in_one_line(&mut self, line: &str) {
        let is_id = |id: &str| id.len() >= 16 && id.bytes().all(|it| it.is_ascii_hexdigit());
        if let Some((trace, span)) = line.split_once(' ').filter(|it| is_id(it.0) && is_id(it.1)) {
            self.links.push(json!({ "traceId": trace, "id": span }));
        } else if let Some((name, time)) = line.strip_suffix(']').and_then(|it| it.split_once(" ["))
            && self.section == Section::Events
        {
            self.events.push(json!({ "name": name, "time": time }));
        }
    }

    fn finish(self) -> Value {
        let mut span = Value::Object(self.fields);
        span["attributes"] = self.attributes.into();
        (span["links"], span["events"]) = (self.links.into(), self.events.into());
        span
    }
}

fn set_in_last(objects: &mut [Value], key: &str, value: &str) {
    if let Some(last) = objects.last_mut() {
        last[key] = value.into();
    }
}

/// The key of a line such as `Activity.Kind: Client`, `-> db.system: Str(redis)` or
/// `"db.system"=>"redis",`, and its value without quotes and without the name of its type.
fn key_and_value(line: &str) -> Option<(&str, &str)> {
    let (key, value) = line.split_once([':', '='])?;
    let key = key.trim_start_matches([' ', '\t', '-', '>', '{']).trim_end();
    let key = key.strip_prefix("Activity.").unwrap_or(key);
    let mut value = value.trim_start_matches('>').trim().trim_end_matches([',', '}', '>']);
    for wrapper in ["Str(", "String(", "Static(", "Owned(", "RefCounted("] {
        value = value.strip_prefix(wrapper).and_then(|it| it.strip_suffix(')')).unwrap_or(value);
    }
    Some((unquoted(key), unquoted(value)))
}

fn unquoted(text: &str) -> &str {
    text.strip_prefix('"').and_then(|it| it.strip_suffix('"')).unwrap_or(text)
}
