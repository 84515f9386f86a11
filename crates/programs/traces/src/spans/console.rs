//! Spans as OpenTelemetry's console exporters print them: one object for each span, with its
//! resource inside. Each language has keys and units of its own.

use super::instances::Instance;
use super::values::{
    attribute, date_us, field, id, items, length_us, number, peer, role, service_name, span_id,
    text,
};
use super::{Role, Span};
use serde_json::Value;

const STARTS: [&str; 5] =
    ["starttime", "start", "starttimestamp", "starttimeunixnano", "timestamp"];
const ENDS: [&str; 4] = ["endtime", "end", "endtimestamp", "endtimeunixnano"];
/// Swift counts time from the year 2001.
const SWIFT_EPOCH_US: u64 = 978_307_200_000_000;

/// Whether a span is JavaScript's. Those have the keys of Zipkin's, but a number for their kind.
pub(super) fn is_of_javascript(span: &Value) -> bool {
    span["kind"].is_number() && span.get("id").is_some() && span.get("localEndpoint").is_none()
}

/// The span that an object is. A log record has ids and a time too, but no end.
pub(super) fn span(span: &Value) -> Option<Span> {
    let (own_id, name) = (span_id(span), field(span, &["name", "displayname", "span"]));
    let (start, end, duration) =
        (field(span, &STARTS), field(span, &ENDS), field(span, &["duration"]));
    let has_end = !end.is_null() || !duration.is_null();
    if own_id.span.is_empty() || span.get("operationName").is_some() || start.is_null() || !has_end
    {
        return None;
    }
    let epoch_us = if span["span"].is_string() { SWIFT_EPOCH_US } else { 0 };
    let start_us = time_us(start).filter(|time| *time > 0);
    let until_end = time_us(end).zip(start_us).map(|(end, start)| end.saturating_sub(start));
    let parent = match field(span, &["parent", "parentspancontext"]) {
        context @ Value::Object(_) => span_id(context).span,
        _ => id(field(span, &["parentspanid", "parentid"])),
    };
    let note = |event: &Value| {
        let time = time_us(field(event, &["timestamp", "time", "timeunixnano"]))?;
        Some((time.saturating_add(epoch_us), text(field(event, &["name"]))))
    };
    let role = kind(span);
    Some(Span {
        id: own_id,
        parent,
        links: items(field(span, &["links"])).iter().map(span_id).collect(),
        service: service(span),
        instance: Instance::of(&resource_attributes(span)),
        peer: peer(field(span, &["attributes", "tags"]), role),
        name: text(name),
        role,
        start_us: start_us.map(|time| time.saturating_add(epoch_us)),
        duration_us: until_end.or_else(|| duration_us(duration, start)).unwrap_or(0),
        has_failed: has_failed(span),
        notes: items(field(span, &["events"])).iter().filter_map(note).collect(),
    })
}

fn kind(span: &Value) -> Role {
    match span["kind"].as_u64() {
        // JavaScript counts the kinds from 0, and OTLP from 1.
        Some(number) if is_of_javascript(span) => role(&number.saturating_add(1).to_string()),
        _ => role(&text(field(span, &["kind", "spankind"]))),
    }
}

/// The objects in which exporters put the attributes of a span's resource.
fn resource_attributes(span: &Value) -> [&Value; 3] {
    let resource = field(span, &["resource", "resources"]);
    [field(resource, &["attributes"]), resource, span]
}

fn service(span: &Value) -> String {
    let names = resource_attributes(span).map(|it| attribute(it, "service.name"));
    let own_name = field(span, &["service", "servicename"]).as_str().map(str::to_owned);
    let mut names = names.into_iter().chain(own_name);
    service_name(names.find(|name| !name.is_empty()).unwrap_or_default())
}

fn has_failed(span: &Value) -> bool {
    let status = field(span, &["status", "statuscode"]);
    let code = if status.is_object() { field(status, &["code", "statuscode"]) } else { status };
    code == 2 || text(code).to_ascii_lowercase().contains("error")
}

/// A moment, in microseconds: a date, a number, or JavaScript's pair of seconds and nanoseconds.
fn time_us(time: &Value) -> Option<u64> {
    if let [seconds, nanos] = items(time) {
        return number(seconds)?.checked_mul(1_000_000)?.checked_add(number(nanos)? / 1_000);
    }
    in_unit_of(time, time).or_else(|| date_us(time.as_str()?))
}

fn duration_us(duration: &Value, start: &Value) -> Option<u64> {
    in_unit_of(duration, start).or_else(|| length_us(duration.as_str()?))
}

/// The microseconds of a number that has the unit of a moment. The size of a moment of our days
/// tells its unit.
fn in_unit_of(value: &Value, moment: &Value) -> Option<u64> {
    let scaled = |factor: f64| {
        let float = value.as_f64().or_else(|| value.as_str()?.parse().ok())?;
        Some((float * factor).round() as u64)
    };
    match number(moment)? {
        100_000_000_000_000_000.. => Some(number(value)? / 1_000),
        100_000_000_000_000.. => number(value),
        100_000_000_000.. => scaled(1e3),
        _ => scaled(1e6),
    }
}
