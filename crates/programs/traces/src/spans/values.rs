//! Reads the fields of spans. Tools spell the same key, id or time in many ways.

use super::{Role, SpanId};
use serde_json::Value;

/// The name of a service that has none.
pub(super) const UNKNOWN_SERVICE: &str = "unknown service";

/// The first of these fields that an object has, or `null`. Keys are given in small letters, and
/// `traceid` also finds `traceId`, `TraceID` and `trace_id`.
pub(crate) fn field<'v>(object: &'v Value, keys: &[&str]) -> &'v Value {
    let named = |key: &&str| {
        let mut fields = object.as_object()?.iter();
        fields.find(|(name, value)| is_key(name, key) && !value.is_null()).map(|it| it.1)
    };
    keys.iter().find_map(named).unwrap_or(&Value::Null)
}

pub(super) fn is_key(written: &str, key: &str) -> bool {
    let letters = written.bytes().filter(|byte| !matches!(byte, b'_' | b' '));
    letters.map(|byte| byte.to_ascii_lowercase()).eq(key.bytes())
}

/// An attribute as a text, from a map or from a list of keys and values; empty if it is missing.
pub(super) fn attribute(attributes: &Value, key: &str) -> String {
    let in_list = || items(attributes).iter().find(|it| field(it, &["key"]) == key);
    attributes.get(key).or_else(in_list).map(attribute_value).unwrap_or_default()
}

/// The value of an attribute, without the objects that name its type.
pub(super) fn attribute_value(mut value: &Value) -> String {
    while value.is_object() {
        value = field(value, &["value", "stringvalue", "intvalue", "boolvalue", "vstr", "vbool"]);
    }
    text(value)
}

pub(super) fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], |items| items)
}

pub(crate) fn text(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::String(text) => text.clone(),
        other => other.to_string(),
    }
}

pub(super) fn service_name(name: String) -> String {
    if name.is_empty() { UNKNOWN_SERVICE.to_owned() } else { name }
}

/// An id, empty if it is missing or zero. Tools differ in the case and the zeros of hex digits.
pub(super) fn id(value: &Value) -> String {
    const ZERO_IN_BASE64: &str = "AAAAAAAAAAA=";
    let id = text(value);
    let digits = id.strip_prefix("0x").unwrap_or(&id);
    match digits.bytes().all(|byte| byte.is_ascii_hexdigit()) {
        true => digits.trim_start_matches('0').to_ascii_lowercase(),
        false if id == ZERO_IN_BASE64 => String::new(),
        false => id,
    }
}

/// The ids in an object, or in the context that it has.
pub(super) fn span_id(object: &Value) -> SpanId {
    let context = field(object, &["context", "spancontext"]);
    let context = if context.is_object() { context } else { object };
    SpanId { trace: id(field(context, &["traceid"])), span: id(field(context, &["spanid", "id"])) }
}

/// A kind of span, by its name or by its number in OTLP.
pub(super) fn role(kind: &str) -> Role {
    let kind = kind.to_ascii_lowercase();
    match kind.rsplit(['_', '.', ':']).next().unwrap_or_default() {
        "server" | "2" => Role::Server,
        "client" | "3" => Role::Client,
        "producer" | "4" => Role::Producer,
        "consumer" | "5" => Role::Consumer,
        _ => Role::Other,
    }
}

/// A number, which may stand in a text because JavaScript would round it.
pub(super) fn number(value: &Value) -> Option<u64> {
    let rounded = || value.as_f64().filter(|it| *it >= 0.0).map(|it| it as u64);
    value.as_u64().or_else(rounded).or_else(|| value.as_str()?.parse().ok())
}

/// The microseconds since 1970 of a date such as `2025-01-01T12:00:00.5+01:00`, or as Go prints it:
/// `2025-01-01 12:00:00.5 +0100 CET`. Without an offset it is taken to be UTC.
pub(crate) fn date_us(date: &str) -> Option<u64> {
    let (day, rest) = date.split_at_checked("2025-01-01T".len())?;
    let is_of_time = |letter: char| letter.is_ascii_digit() || matches!(letter, ':' | '.');
    let (time, zone) = rest.split_at(rest.find(|it| !is_of_time(it)).unwrap_or(rest.len()));
    let as_utc = humantime::parse_rfc3339_weak(&format!("{day}{time}")).ok()?;
    let as_utc = as_utc.duration_since(std::time::UNIX_EPOCH).ok()?;
    let zone = zone.trim_start();
    let digits: String = zone.chars().filter(char::is_ascii_digit).take(4).collect();
    let offset = digits.parse::<i64>().map_or(0, |it| (it / 100 * 60 + it % 100) * 60_000_000);
    let offset = if zone.starts_with('-') { -offset } else { offset };
    u64::try_from(as_utc.as_micros()).ok()?.checked_add_signed(-offset)
}

/// The microseconds of a length of time that is written as `5000ns`, `1m0.25s` or `00:00:00.25`.
pub(crate) fn length_us(length: &str) -> Option<u64> {
    if length.contains(':') {
        let add = |seconds: f64, part: &str| Some(seconds * 60.0 + part.parse::<f64>().ok()?);
        return Some((length.split(':').try_fold(0.0, add)? * 1e6).round() as u64);
    }
    // `humantime::parse_duration` panics when the sum is just too large.
    let (mut rest, mut total_us) = (length.trim(), None);
    while !rest.is_empty() {
        let (number, after) = rest.split_at(rest.find(char::is_alphabetic)?);
        let unit_end = after.find(|it: char| !it.is_alphabetic()).unwrap_or(after.len());
        let (unit, after) = after.split_at(unit_end);
        let unit_us = match unit {
            "ns" => 1e-3,
            "us" | "µs" | "μs" => 1.0,
            "ms" => 1e3,
            "s" => 1e6,
            "m" => 6e7,
            "h" => 3.6e9,
            _ => return None,
        };
        *total_us.get_or_insert(0.0) += number.trim().parse::<f64>().ok()? * unit_us;
        rest = after;
    }
    total_us.map(|it: f64| it.round() as u64)
}

/// The database, broker or server at the other end of a span, as its attributes name it; empty if
/// they do not. The names are those of OpenTelemetry's semantic conventions and of OpenTracing.
pub(super) fn peer(attributes: &Value, role: Role) -> String {
    const SERVICES: [&str; 2] = ["peer.service", "service.peer.name"];
    const DATABASES: [&str; 3] = ["db.system.name", "db.system", "db.type"];
    const BROKERS: [&str; 2] = ["messaging.system", "message_bus.destination"];
    const HOSTS: [&str; 6] = [
        "server.address",
        "net.peer.name",
        "peer.hostname",
        "http.host",
        "network.peer.address",
        "net.peer.ip",
    ];
    let first = |keys: &[&str]| {
        keys.iter().map(|key| attribute(attributes, key)).find(|name| !name.is_empty())
    };
    let host_of_url = || {
        let url = first(&["url.full", "http.url"])?;
        let authority = url.split_once("://")?.1.split(['/', '?', '#']).next()?;
        authority.rsplit('@').next().map(str::to_owned)
    };
    let name = match role {
        Role::Server => first(&SERVICES),
        Role::Consumer => first(&SERVICES).or_else(|| first(&BROKERS)),
        // Many libraries give the span of a query no kind.
        Role::Other => first(&DATABASES),
        Role::Client | Role::Producer => {
            let named = [&SERVICES[..], &DATABASES, &BROKERS, &HOSTS].into_iter().find_map(first);
            named.or_else(host_of_url)
        }
    };
    name.unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::length_us;

    #[test]
    fn a_length_of_time_has_any_units_and_never_overflows() {
        for (length, expected) in [
            ("5000ns", Some(5)),
            ("1.5µs", Some(2)),
            ("1m 0.25s", Some(60_250_000)),
            ("00:00:00.25", Some(250_000)),
            ("18446744073709551615s 1000ms", Some(u64::MAX)),
            ("5", None),
            ("5 weeks", None),
            ("", None),
        ] {
            assert_eq!(length_us(length), expected, "{length}");
        }
    }
}
