//! The kinds of values, and the keys of objects that have them.

use super::Definitions;
use serde_json::{Value, json};

/// The keys of times have this kind, or [`RANGE`], and four spellings.
pub(super) const TIME: &str = "time";
pub(super) const RANGE: &str = "range";

pub(super) fn definitions() -> Definitions {
    let with_unit = "^[0-9][0-9_]*(\\.[0-9]+)? ?(us|µs|ms|s|sec|min)$";
    let with_unit = json!({ "type": "string", "pattern": with_unit, "examples": ["250ms"] });
    let range = |of| json!({ "type": "array", "items": refer(of), "minItems": 2, "maxItems": 2 });
    let node = refer("node");
    let by_node =
        |it: Value| json!({ "type": "object", "propertyNames": node, "additionalProperties": it });
    let target = "^(client|c[1-9][0-9]*|((N|\\*)>(N|\\*)|N|premise|figure(\\.N)?)([:#].+)?)$"
        .replace('N', "n[1-9][0-9]*");
    let targets =
        json!({ "type": "array", "items": refer("target"), "minItems": 1, "maxItems": 6 });
    let Value::Object(definitions) = json!({
        "text": { "type": "string" },
        "number": { "type": "integer", "minimum": 0 },
        "text-or-number": { "anyOf": [refer("text"), refer("number")] },
        "positive": { "type": "integer", "minimum": 1 },
        "ppm": { "type": "integer", "minimum": 0, "maximum": 1_000_000 },
        "rate": { "type": "integer", "minimum": 1_000, "maximum": 100_000_000 },
        "switch": { "enum": [true, false, "on", "off", 1, 0] },
        "node": { "type": "string", "pattern": "^n[1-9][0-9]*$" },
        "client": { "type": "string", "pattern": "^c[1-9][0-9]*$" },
        "node-or-client": { "type": "string", "pattern": "^(c|n|n[0-9]+[.][.]n)[1-9][0-9]*$" },
        "with-unit": with_unit,
        "time": { "anyOf": [refer("with-unit"), { "const": 0 }] },
        "time-us": { "anyOf": [refer("number"), refer("with-unit")] },
        "time-ms-or-s": { "anyOf": [{ "type": "number", "minimum": 0 }, refer("with-unit")] },
        "range": range("time"),
        "range-us": range("time-us"),
        "range-ms-or-s": range("time-ms-or-s"),
        "format": { "const": faultline_scenario::scenario::FORMAT },
        "rng": { "enum": [1, 2] },
        "view": { "enum": ["logs", "space-time"] },
        "time-model": { "enum": ["cycles", "timed"] },
        "counting": { "enum": ["events", "steps"] },
        "order": { "type": "integer" },
        "config": { "type": "object" },
        "disks": { "type": "object", "propertyNames": refer("node") },
        "request": {},
        "names": by_node(json!({ "type": "string", "minLength": 1, "maxLength": 24 })),
        "places": by_node(range("thousandths")),
        "former-places": by_node(json!({ "anyOf": [range("thousandths"), { "const": [] }] })),
        "thousandths": { "type": "integer", "minimum": 0, "maximum": 1_000 },
        "premise": { "type": ["array", "string"], "items": { "type": "string" }, "maxItems": 4 },
        "subject": { "type": "array", "items": refer("node"), "maxItems": 8 },
        "target": { "type": "string", "pattern": target },
        "targets": { "anyOf": [refer("target"), targets] },
        "words": { "type": "string", "minLength": 1, "maxLength": 48 },
    }) else {
        unreachable!("it is an object")
    };
    definitions
}

/// The schema of a kind of value: the name of a definition, or `[kind]` for a list.
pub(super) fn refer(kind: &str) -> Value {
    match kind.strip_prefix('[').and_then(|kind| kind.strip_suffix(']')) {
        Some(item) => json!({ "type": "array", "items": refer(item) }),
        None => json!({ "$ref": format!("#/definitions/{kind}") }),
    }
}

pub(super) fn is_time(kind: &str) -> bool {
    [TIME, RANGE].contains(&kind)
}

/// A key as programs write it.
pub(super) fn written(key: &str, kind: &str) -> String {
    if is_time(kind) { format!("{key}_us") } else { key.to_owned() }
}

/// All spellings of a key.
pub(super) fn spellings(key: &str, kind: &str) -> Vec<String> {
    let units: &[&str] = if is_time(kind) { &["", "_us", "_ms", "_s"] } else { &[""] };
    units.iter().map(|unit| format!("{key}{unit}")).collect()
}

/// The condition that an object has this key, in one of its spellings.
pub(super) fn require(key: &str, kind: &str) -> Value {
    match is_time(kind) {
        true => any_of_keys(&spellings(key, kind)),
        false => json!({ "required": [key] }),
    }
}

pub(super) fn any_of_keys(keys: &[String]) -> Value {
    json!({ "anyOf": keys.iter().map(|key| json!({ "required": [key] })).collect::<Vec<_>>() })
}

/// Adds a key to the schema of an object. Editors offer a time without a unit and with `_us`.
pub(super) fn add_key(object: &mut Value, key: &str, kind: &str, description: &str) {
    let described = |kind: &str, unit: &str| {
        let mut schema = refer(kind);
        schema["description"] = json!(format!("{description}{unit}"));
        schema
    };
    if is_time(kind) {
        object["properties"][key] = described(kind, " (with a unit, as in \"250ms\")");
        object["properties"][written(key, kind)] = described(&format!("{kind}-us"), " (in µs)");
        object["patternProperties"][format!("^{key}_m?s$")] = refer(&format!("{kind}-ms-or-s"));
    } else {
        object["properties"][key] = described(kind, "");
    }
}
