//! The kinds of input. Which keys each of them takes is read from the table in the manual.

use super::keys::{SCENARIOS, description, expected_by};
use super::values::{add_key, require, spellings, written};
use crate::manual::tables::{Row, code_in, names, rows_under, set};
use faultline_sim::ScheduledInput;
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// The keys that only some inputs have: name, kind, a value in JSON, and description.
const KEYS: [[&str; 4]; 23] = [
    ["node", "node", r#""n1""#, "the node"],
    ["rate_ppm", "rate", "1000", "the rate of the clock; 1 000 000 is normal"],
    ["timer", "text", r#""election""#, "the id of the timer"],
    ["about", "node", r#""n2""#, "the partner, or the peer of a timer or a field"],
    ["field", "text", r#""next-index""#, "the part of the state that is damaged"],
    ["value", "text-or-number", r#""1""#, "its new value, or the number of the ballot"],
    ["request", "request", r#""join""#, "what the client asks; without it, the next sample"],
    ["client", "client", r#""c1""#, "the client; without it, the first that waits for nothing"],
    ["timeout", "time", "1000", "how long the client waits; with it, it follows redirects"],
    ["groups", "[[node-or-client]]", r#"[["n1"],["n2"]]"#, "the sides, or the groups"],
    ["from", "node", r#""n1""#, "the sender's end of the link"],
    ["to", "node", r#""n2""#, "the receiver's end of the link"],
    ["both", "switch", "true", "whether the other direction is meant as well"],
    ["ppm", "ppm", "1", "the share, in parts per million"],
    ["min", "time", "1", "the shortest time"],
    ["max", "time", "2", "the longest time"],
    ["message", "message", r#"{"from":"n1","to":"n2","sent_us":0}"#, "the message in flight"],
    ["by", "time", "1", "the delay"],
    ["every", "time", "1000", "the time between two requests"],
    ["kbps", "positive", "1", "the capacity of each link, in kbit/s"],
    ["queue", "number", "1", "how many messages can wait at each link"],
    ["steps", "number", "1", "how many steps of this time come first"],
    ["on", "switch", "false", "whether messages are held or timers run; false removes a setting"],
];

struct Kind {
    name: String,
    required: Vec<String>,
    optional: Vec<String>,
}

fn rows() -> Vec<Row> {
    rows_under(SCENARIOS, "Kinds of input")
}

fn kind(row: &Row) -> Kind {
    let (required, optional) = row[1].split_once('(').unwrap_or((&row[1], ""));
    let keys = |text| code_in(text).map(str::to_owned).collect();
    Kind { name: row[0].replace('`', ""), required: keys(required), optional: keys(optional) }
}

fn key(name: &str) -> [&'static str; 4] {
    *KEYS.iter().find(|[known, ..]| *known == name).unwrap_or_else(|| panic!("no key {name}"))
}

/// All of [`KEYS`], as programs write them.
pub(super) fn keys_of_kinds() -> BTreeSet<String> {
    set(KEYS.map(|[name, kind, ..]| written(name, kind)))
}

/// The schema of the key `do`.
pub(super) fn kinds() -> Value {
    let word = |row: &Row| json!({ "const": kind(row).name, "description": description(row) });
    let words: Vec<Value> = rows().iter().map(word).collect();
    json!({ "description": "the kind of the input", "anyOf": words })
}

/// Adds to the schema of an input the keys of all kinds, and which of them each kind takes.
pub(super) fn with_kinds(mut input: Value) -> Value {
    for [name, kind, _, description] in KEYS {
        add_key(&mut input, name, kind, description);
    }
    let conditions = input["allOf"].as_array_mut().expect("`at` and `do` are required");
    for Kind { name, required, optional } in rows().iter().map(kind) {
        let own = required.iter().chain(&optional).flat_map(|name| spellings(name, key(name)[1]));
        let common = ["do", "after", "after_steps"].map(String::from);
        let allowed: Vec<String> = own.chain(spellings("at", "time")).chain(common).collect();
        let mut then = json!({ "propertyNames": { "enum": allowed } });
        let needs: Vec<Value> = required.iter().map(|name| require(name, key(name)[1])).collect();
        if optional.iter().any(|name| name == "on") {
            then["oneOf"] = json!([{ "allOf": needs }, require("on", "switch")]);
        } else if !needs.is_empty() {
            then["allOf"] = needs.into();
        }
        let is_kind = json!({ "properties": { "do": { "const": name } }, "required": ["do"] });
        conditions.push(json!({ "if": is_kind, "then": then }));
    }
    input
}

/// Whether the reader takes an input of this kind with these keys.
fn is_read(kind: &str, keys: &[&str]) -> bool {
    let mut input = json!({ "at_us": 0, "do": kind });
    for [name, kind, sample, _] in keys.iter().map(|name| key(name)) {
        input[written(name, kind)] = serde_json::from_str(sample).expect("it is JSON");
    }
    serde_json::from_value::<ScheduledInput<Value>>(input).is_ok()
}

#[test]
fn the_manual_has_every_kind_of_input_with_the_keys_that_the_reader_takes() {
    assert_eq!(names(&rows()), expected_by::<ScheduledInput<Value>>(r#"{"do":"?"}"#));
    for Kind { name, required, optional } in rows().iter().map(kind) {
        let required: Vec<&str> = required.iter().map(String::as_str).collect();
        assert!(is_read(&name, &required), "{name}");
        for [key, ..] in KEYS {
            if required.contains(&key) {
                let others: Vec<&str> = required.iter().copied().filter(|it| *it != key).collect();
                assert!(!is_read(&name, &others), "{name} does not need {key}");
                continue;
            }
            // The keys of a link go together, and `on` takes the place of the value of a part.
            let is_taken = is_read(&name, &[&required[..], &[key]].concat())
                || is_read(&name, &[&required[..], &[key, "from", "to"]].concat())
                || key == "on" && (is_read(&name, &["on"]) || is_read(&name, &["on", "node"]));
            assert_eq!(is_taken, optional.iter().any(|it| it == key), "{name}, {key}");
        }
    }
}
