//! Finds the spans in the JSON of OpenTelemetry, Jaeger and Zipkin, whatever is wrapped around it.

use super::instances::Instance;
use super::values::{
    attribute, attribute_value, date_us, field, id, items, length_us, number, peer, role,
    service_name, span_id, text,
};
use super::{Role, Span, SpanId, console, zipkin_v1};
use serde_json::Value;

/// The keys under which servers, their pages and Elasticsearch put traces.
const WRAPPERS: [&str; 6] = ["data", "result", "trace", "traces", "hits", "_source"];
/// The keys of the scopes of a resource in OTLP.
const SCOPES: [&str; 2] = ["scopespans", "instrumentationlibraryspans"];

/// The spans of a file, and the format of the last of them.
#[derive(Default)]
pub(super) struct Found {
    pub(super) spans: Vec<Span>,
    pub(super) source: &'static str,
    /// How many objects in lists of spans are none.
    pub(super) other_items: usize,
}

impl Found {
    /// Adds the spans of a document. The parser has bounded its depth.
    pub(super) fn add(&mut self, value: &Value) {
        if let Some(items) = value.as_array() {
            return self.add_list(items);
        }
        let resources = field(value, &["resourcespans", "batches"]);
        let is_zipkin = value.get("traceId").is_some() && value.get("id").is_some();
        if resources.is_array() {
            items(resources).iter().for_each(|resource| self.add_resource(resource));
        } else if field(value, &SCOPES).is_array() {
            // Java's exporter `logging-otlp` prints each resource alone.
            self.add_resource(value);
        } else if value["spans"].is_array() {
            items(&value["spans"]).iter().for_each(|it| self.add_listed(it, &value["processes"]));
        } else if value.get("operationName").is_some() {
            self.push("jaeger", jaeger_span(value, &Value::Null));
        } else if zipkin_v1::is_span(value) {
            zipkin_v1::as_v2(value).iter().for_each(|it| self.push("zipkin", zipkin_span(it)));
        } else if is_zipkin && !console::is_of_javascript(value) {
            self.push("zipkin", zipkin_span(value));
        } else if let Some(span) = console::span(value) {
            self.push("opentelemetry", span);
        } else {
            WRAPPERS.iter().filter_map(|key| value.get(key)).for_each(|it| self.add(it));
        }
    }

    fn add_list(&mut self, items: &[Value]) {
        let mut others = 0;
        for item in items {
            let before = self.spans.len();
            self.add(item);
            others += usize::from(self.spans.len() == before && item.is_object());
        }
        // A list without any span is told of as a whole.
        self.other_items += if others < items.len() { others } else { 0 };
    }

    fn push(&mut self, source: &'static str, span: Span) {
        self.source = source;
        self.spans.push(span);
    }

    /// Adds an item of a list `spans`, which is usually Jaeger's.
    fn add_listed(&mut self, span: &Value, processes: &Value) {
        match console::span(span) {
            Some(span) => self.push("opentelemetry", span),
            None => self.push("jaeger", jaeger_span(span, processes)),
        }
    }

    fn add_resource(&mut self, resource: &Value) {
        let attributes = &resource["resource"]["attributes"];
        let service = service_name(attribute(attributes, "service.name"));
        let instance = Instance::of(&[attributes]);
        for span in items(field(resource, &SCOPES)).iter().flat_map(|it| items(&it["spans"])) {
            self.push("opentelemetry", otlp_span(span, &service, &instance));
        }
    }
}

fn otlp_span(span: &Value, service: &str, instance: &Instance) -> Span {
    let micros = |value, key: &str| Some(number(field(value, &[key]))? / 1_000);
    let (start_us, end_us) = (micros(span, "starttimeunixnano"), micros(span, "endtimeunixnano"));
    let note = |event| Some((micros(event, "timeunixnano")?, text(&event["name"])));
    let (status, role) = (&span["status"]["code"], role(&text(&span["kind"])));
    Span {
        id: span_id(span),
        parent: id(field(span, &["parentspanid"])),
        links: items(&span["links"]).iter().map(span_id).collect(),
        service: service.to_owned(),
        instance: instance.clone(),
        peer: peer(&span["attributes"], role),
        name: text(&span["name"]),
        role,
        start_us: start_us.filter(|time| *time > 0),
        duration_us: end_us.zip(start_us).map_or(0, |(end, start)| end.saturating_sub(start)),
        has_failed: status == 2 || status == "STATUS_CODE_ERROR",
        notes: items(&span["events"]).iter().filter_map(note).collect(),
    }
}

fn jaeger_span(span: &Value, processes: &Value) -> Span {
    let process = field(span, &["processid"]).as_str().and_then(|id| processes.get(id));
    let process = process.unwrap_or(&span["process"]);
    let own_id = span_id(span);
    let target = |reference: &Value| match span_id(reference) {
        SpanId { trace, span } if trace.is_empty() => SpanId { trace: own_id.trace.clone(), span },
        whole => whole,
    };
    // Its parent is a span of its own trace. All other references are links.
    let references = items(&span["references"]);
    let in_trace = || references.iter().filter(|it| target(it).trace == own_id.trace);
    let child_of = in_trace().find(|it| it["refType"] != "FOLLOWS_FROM");
    let parent = child_of.or_else(|| in_trace().next()).map(|it| target(it).span);
    let only_follows = child_of.is_none() && parent.is_some();
    let parent = parent.unwrap_or_else(|| id(field(span, &["parentspanid"])));
    let is_link = |it: &SpanId| it.trace != own_id.trace || it.span != parent;
    let links = references.iter().map(target).filter(is_link).collect();
    let micros = |time: &Value| number(time).or_else(|| date_us(time.as_str()?));
    let note = |log: &Value| {
        let fields = items(&log["fields"]).iter().map(attribute_value);
        Some((micros(&log["timestamp"])?, fields.collect::<Vec<_>>().join(", ")))
    };
    let (tags, duration) = (&span["tags"], &span["duration"]);
    let role = role(&attribute(tags, "span.kind"));
    let only_follows = only_follows && !matches!(role, Role::Client | Role::Producer);
    Span {
        id: own_id,
        parent,
        links,
        service: service_name(text(&process["serviceName"])),
        instance: Instance::of(&[&process["tags"], &process["tag"]]),
        peer: peer(tags, role),
        name: text(&span["operationName"]),
        role: if only_follows { Role::Consumer } else { role },
        start_us: micros(&span["startTime"]).filter(|time| *time > 0),
        duration_us: number(duration).or_else(|| length_us(duration.as_str()?)).unwrap_or(0),
        has_failed: attribute(tags, "error") == "true",
        notes: items(&span["logs"]).iter().filter_map(note).collect(),
    }
}

fn zipkin_span(span: &Value) -> Span {
    let note = |it: &Value| Some((number(&it["timestamp"])?, text(&it["value"])));
    let (role, remote) = (role(&text(&span["kind"])), &span["remoteEndpoint"]);
    // The address from which a server was called says little: every user has another one.
    let address = match role {
        Role::Client | Role::Producer => text(field(remote, &["ipv4", "ipv6"])),
        Role::Server | Role::Consumer | Role::Other => String::new(),
    };
    let names = [text(field(remote, &["servicename"])), peer(&span["tags"], role), address];
    Span {
        id: span_id(span),
        parent: id(&span["parentId"]),
        links: Vec::new(),
        service: service_name(text(field(&span["localEndpoint"], &["servicename"]))),
        instance: Instance::of(&[&span["localEndpoint"], &span["tags"]]),
        peer: names.into_iter().find(|name| !name.is_empty()).unwrap_or_default(),
        name: text(&span["name"]),
        role,
        start_us: number(&span["timestamp"]).filter(|time| *time > 0),
        duration_us: number(&span["duration"]).unwrap_or(0),
        has_failed: span["tags"].get("error").is_some(),
        notes: items(&span["annotations"]).iter().filter_map(note).collect(),
    }
}
