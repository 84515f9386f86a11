//! Finds the spans in the JSON of OpenTelemetry, Jaeger and Zipkin, whatever is wrapped around it.

use super::{Role, Span};
use serde_json::Value;

/// The keys under which servers and their pages put traces.
const WRAPPERS: [&str; 4] = ["data", "result", "trace", "traces"];
/// The name of a service that has none.
const UNKNOWN_SERVICE: &str = "unknown service";

/// The spans of a file, and the format of the last of them.
#[derive(Default)]
pub(super) struct Found {
    pub(super) spans: Vec<Span>,
    pub(super) source: &'static str,
}

impl Found {
    /// Adds the spans of a document. The parser has bounded its depth.
    pub(super) fn add(&mut self, value: &Value) -> Result<(), String> {
        if let Some(items) = value.as_array() {
            return items.iter().try_for_each(|item| self.add(item));
        }
        let resources = field(value, &["resourceSpans", "resource_spans", "batches"]);
        if resources.is_array() {
            self.source = "opentelemetry";
            items(resources).iter().for_each(|resource| self.add_resource(resource));
        } else if value["spans"].is_array() {
            self.source = "jaeger";
            let spans = items(&value["spans"]).iter();
            self.spans.extend(spans.map(|span| jaeger_span(span, &value["processes"])));
        } else if value.get("traceId").is_some() && value.get("id").is_some() {
            if value.get("binaryAnnotations").is_some() {
                return Err("this is version 1 of Zipkin's JSON; version 2 can be read".to_owned());
            }
            self.source = "zipkin";
            self.spans.push(zipkin_span(value));
        } else {
            WRAPPERS.iter().filter_map(|key| value.get(key)).try_for_each(|it| self.add(it))?;
        }
        Ok(())
    }

    fn add_resource(&mut self, resource: &Value) {
        let service = attribute(&resource["resource"]["attributes"], "service.name");
        let service = name_of(field(service, &["stringValue", "string_value"]));
        let scopes = field(resource, &["scopeSpans", "scope_spans", "instrumentationLibrarySpans"]);
        for span in items(scopes).iter().flat_map(|scope| items(&scope["spans"])) {
            let micros = |value, keys: &[&str]| Some(number(field(value, keys))? / 1_000);
            let start_us = micros(span, &["startTimeUnixNano", "start_time_unix_nano"]);
            let end_us = micros(span, &["endTimeUnixNano", "end_time_unix_nano"]);
            let note = |event| {
                Some((micros(event, &["timeUnixNano", "time_unix_nano"])?, text(&event["name"])))
            };
            let status = &span["status"]["code"];
            self.spans.push(Span {
                trace: id(field(span, &["traceId", "trace_id"])),
                id: id(field(span, &["spanId", "span_id"])),
                parent: id(field(span, &["parentSpanId", "parent_span_id"])),
                service: service.clone(),
                name: text(&span["name"]),
                role: role(&span["kind"]),
                start_us: start_us.filter(|time| *time > 0),
                duration_us: end_us.zip(start_us).map_or(0, |it| it.0.saturating_sub(it.1)),
                has_failed: status == 2 || status == "STATUS_CODE_ERROR",
                notes: items(&span["events"]).iter().filter_map(note).collect(),
            });
        }
    }
}

fn jaeger_span(span: &Value, processes: &Value) -> Span {
    let process = span["processID"].as_str().and_then(|id| processes.get(id));
    let references = items(&span["references"]);
    let child_of = references.iter().find(|it| it["refType"] == "CHILD_OF");
    let parent = child_of.or(references.first()).map_or(&span["parentSpanID"], |it| &it["spanID"]);
    let only_follows = child_of.is_none() && !references.is_empty();
    let note = |log: &Value| {
        let fields = items(&log["fields"]).iter().map(|field| text(&field["value"]));
        Some((number(&log["timestamp"])?, fields.collect::<Vec<_>>().join(", ")))
    };
    let error = attribute(&span["tags"], "error");
    Span {
        trace: id(&span["traceID"]),
        id: id(&span["spanID"]),
        parent: id(parent),
        service: name_of(&process.unwrap_or(&span["process"])["serviceName"]),
        name: text(&span["operationName"]),
        role: if only_follows {
            Role::Consumer
        } else {
            role(attribute(&span["tags"], "span.kind"))
        },
        start_us: number(&span["startTime"]),
        duration_us: number(&span["duration"]).unwrap_or(0),
        has_failed: error == true || error == "true",
        notes: items(&span["logs"]).iter().filter_map(note).collect(),
    }
}

fn zipkin_span(span: &Value) -> Span {
    let note = |it: &Value| Some((number(&it["timestamp"])?, text(&it["value"])));
    Span {
        trace: id(&span["traceId"]),
        id: id(&span["id"]),
        parent: id(&span["parentId"]),
        service: name_of(&span["localEndpoint"]["serviceName"]),
        name: text(&span["name"]),
        role: role(&span["kind"]),
        start_us: number(&span["timestamp"]).filter(|time| *time > 0),
        duration_us: number(&span["duration"]).unwrap_or(0),
        has_failed: span["tags"].get("error").is_some(),
        notes: items(&span["annotations"]).iter().filter_map(note).collect(),
    }
}

/// A kind of span, by its name or by OpenTelemetry's number.
fn role(kind: &Value) -> Role {
    match text(kind).to_ascii_lowercase().trim_start_matches("span_kind_") {
        "server" | "2" => Role::Server,
        "client" | "3" => Role::Client,
        "producer" | "4" => Role::Producer,
        "consumer" | "5" => Role::Consumer,
        _ => Role::Other,
    }
}

/// The first of these fields that an object has, or `null`.
fn field<'v>(object: &'v Value, keys: &[&str]) -> &'v Value {
    keys.iter().find_map(|key| object.get(key)).unwrap_or(&Value::Null)
}

/// The value of a key in a list of keys and values, or `null`.
fn attribute<'v>(list: &'v Value, key: &str) -> &'v Value {
    items(list).iter().find(|it| it["key"] == key).map_or(&Value::Null, |it| &it["value"])
}

fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], |items| items)
}

fn text(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::String(text) => text.clone(),
        other => other.to_string(),
    }
}

fn name_of(service: &Value) -> String {
    Some(text(service)).filter(|name| !name.is_empty()).unwrap_or_else(|| UNKNOWN_SERVICE.into())
}

/// An id, empty if it is missing or zero. Tools differ in the case and the zeros of hex digits.
fn id(value: &Value) -> String {
    let id = text(value);
    match id.bytes().all(|byte| byte.is_ascii_hexdigit()) {
        true => id.trim_start_matches('0').to_ascii_lowercase(),
        false => id,
    }
}

/// A number, which may stand in a text because JavaScript would round it.
fn number(value: &Value) -> Option<u64> {
    let rounded = || value.as_f64().filter(|it| *it >= 0.0).map(|it| it as u64);
    value.as_u64().or_else(rounded).or_else(|| value.as_str()?.parse().ok())
}
