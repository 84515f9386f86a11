//! Converts version 1 of Zipkin's JSON to version 2. In version 1 a span may hold both sides of a
//! call, and annotations such as `cs` (client send) and `sr` (server receive) name their services.
//! Spans that were converted from Thrift have `host` for `endpoint`, and keys in snake case.

use super::values::{field, items, number, text};
use serde_json::{Map, Value, json};

/// One side of a call or of a message, with the names of its annotations.
struct Side {
    kind: &'static str,
    start: &'static str,
    end: Option<&'static str>,
    /// The binary annotation that has the address of the other side.
    remote: &'static str,
}

const SIDES: [Side; 4] = [
    Side { kind: "CLIENT", start: "cs", end: Some("cr"), remote: "sa" },
    Side { kind: "SERVER", start: "sr", end: Some("ss"), remote: "ca" },
    Side { kind: "PRODUCER", start: "ms", end: None, remote: "ma" },
    Side { kind: "CONSUMER", start: "mr", end: None, remote: "ma" },
];

pub(super) fn is_span(span: &Value) -> bool {
    let has_endpoints = items(&span["annotations"]).iter().any(|it| endpoint_of(it).is_object());
    span.get("id").is_some()
        && span["localEndpoint"].is_null()
        && (has_endpoints || field(span, &["binaryannotations"]).is_array())
}

/// A span for each side, or a single one for local work.
pub(super) fn as_v2(span: &Value) -> Vec<Value> {
    let (annotations, tags) =
        (items(&span["annotations"]), items(field(span, &["binaryannotations"])));
    let annotation = |name: &str| annotations.iter().find(|it| it["value"] == name);
    let time = |name: &str| number(&annotation(name)?["timestamp"]);
    let is_one_way = ["cs", "sr"].into_iter().all(|name| annotation(name).is_some())
        && ["ss", "cr"].into_iter().all(|name| annotation(name).is_none());
    let mut parts = Vec::new();
    for side in &SIDES {
        let Some(first) = annotation(side.start).or_else(|| annotation(side.end?)) else {
            continue;
        };
        let mut part = part(span, Some(endpoint_of(first)), side.remote);
        let (start, end) = (time(side.start), side.end.and_then(time));
        // The span's own times are those of its first side.
        let own = |key: &str| if parts.is_empty() { number(&span[key]) } else { None };
        let start = start.or(own("timestamp")).or(end);
        let duration = end.zip(start).map(|(end, start)| end.saturating_sub(start));
        part["timestamp"] = json!(start);
        part["duration"] = json!(duration.or(own("duration")));
        part["kind"] = json!(if is_one_way && parts.is_empty() { "PRODUCER" } else { side.kind });
        parts.push(part);
    }
    if parts.is_empty() {
        let local = annotations.iter().chain(tags).filter(|it| it["key"] != "sa");
        let endpoint = local.map(endpoint_of).find(|it| it.is_object());
        parts.push(part(span, endpoint, "sa"));
    }
    let is_core = |name: &str| SIDES.iter().any(|it| it.start == name || it.end == Some(name));
    for note in annotations.iter().filter(|it| !is_core(&text(&it["value"]))) {
        let owner = parts.iter().position(|part| part["localEndpoint"] == *endpoint_of(note));
        if let Value::Array(notes) = &mut parts[owner.unwrap_or(0)]["annotations"] {
            notes.push(note.clone());
        }
    }
    parts
}

fn part(span: &Value, endpoint: Option<&Value>, remote_key: &str) -> Value {
    let tags = items(field(span, &["binaryannotations"]));
    let remote = tags.iter().find(|tag| tag["key"] == remote_key).map(endpoint_of);
    let is_own = |tag: &&Value| endpoint_of(tag).is_null() || Some(endpoint_of(tag)) == endpoint;
    let own_tags = tags.iter().filter(is_own).map(|tag| (text(&tag["key"]), tag["value"].clone()));
    json!({
        "traceId": field(span, &["traceid"]), "id": span["id"],
        "parentId": field(span, &["parentid"]),
        "name": span["name"], "timestamp": span["timestamp"], "duration": span["duration"],
        "localEndpoint": endpoint, "remoteEndpoint": remote,
        "tags": own_tags.collect::<Map<_, _>>(), "annotations": [],
    })
}

fn endpoint_of(annotation: &Value) -> &Value {
    field(annotation, &["endpoint", "host"])
}
