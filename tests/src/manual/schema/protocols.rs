//! What belongs to a protocol: its knobs, requests, timers, roles, fields and properties.

use super::Definitions;
use super::values::refer;
use faultline_kernel::{Protocol, ProtocolConfig, ProtocolInfo, ProtocolRequest};
use faultline_lab::{KnobListing, ProtocolListing, listing};
use faultline_scenario::sources::library::aliases;
use faultline_scenario::words;
use serde_json::{Value, json};
use std::cell::RefCell;

/// What only the types of a protocol know.
struct Declared {
    about: ProtocolInfo,
    choices: &'static [(&'static str, &'static [&'static str])],
    retired: &'static [&'static str],
    requests: Value,
}

fn declared() -> Vec<Declared> {
    thread_local!(static FOUND: RefCell<Vec<Declared>> = const { RefCell::new(Vec::new()) });
    fn law<P: Protocol>() {
        let (choices, retired) = (P::Config::CHOICES, P::Config::RETIRED);
        let requests = json!(P::Request::examples());
        FOUND.with_borrow_mut(|all| {
            all.push(Declared { about: P::INFO, choices, retired, requests })
        });
    }
    include!(concat!(env!("OUT_DIR"), "/protocols.rs"));
    FOUND.take()
}

/// Adds the definitions of all protocols, and returns the conditions that choose among them.
pub(super) fn add_all(definitions: &mut Definitions) -> Vec<Value> {
    let (declared, mut ids, mut conditions) = (declared(), Vec::new(), Vec::new());
    for listed in listing() {
        let id = listed.id;
        let declared = declared.iter().find(|it| it.about.id == id).expect("it is a protocol");
        definitions.insert(format!("{id}.inputs"), json!({ "items": input(declared) }));
        definitions.insert(format!("{id}.names"), names(&declared.about));
        definitions.insert(format!("{id}.scenario"), scenario(&listed, declared));
        let spellings = [vec![id], aliases(id)].concat();
        ids.push(json!({ "enum": spellings, "description": listed.title }));
        let named = json!({ "protocol": { "enum": spellings } });
        let is_it = json!({ "properties": named, "required": ["protocol"] });
        conditions.push(json!({ "if": is_it, "then": refer(&format!("{id}.scenario")) }));
    }
    definitions.insert("protocol".into(), json!({ "anyOf": ids }));
    conditions
}

fn scenario(listed: &ProtocolListing, declared: &Declared) -> Value {
    let [inputs, names] = ["inputs", "names"].map(|part| refer(&format!("{}.{part}", listed.id)));
    let under = |key: &str, schema: &Value| json!({ "properties": { key: schema } });
    let answers = json!({ "items": under("if", &names) });
    let step = json!({ "question": under("answers", &answers), "exercise": under("goal", &names) });
    json!({ "properties": {
        "version": { "maximum": listed.version, "default": listed.version },
        "time": listed.swarm.is_some(),
        "config": config(listed, declared),
        "inputs": inputs,
        "branches": { "items": under("inputs", &inputs) },
        "expect": { "items": names },
        "steps": { "items": { "properties": step } },
    } })
}

fn config(listed: &ProtocolListing, declared: &Declared) -> Value {
    let mut config = json!({ "additionalProperties": false });
    let is_knob = |id: &str| listed.knobs.iter().any(|knob| knob.id == id);
    for listed in &listed.knobs {
        let choices = declared.choices.iter().find(|(id, _)| *id == listed.id);
        config["properties"][listed.id] = knob(listed, choices.map(|(_, names)| *names));
        if let Some(stem) = listed.id.strip_suffix("_ms").filter(|stem| !is_knob(stem)) {
            config["patternProperties"][format!("^{stem}$")] = refer("with-unit");
        }
    }
    for id in declared.retired {
        config["properties"][id] = json!({ "description": "ignored; only for an older version" });
    }
    config
}

fn knob(knob: &KnobListing, choices: Option<&[&str]>) -> Value {
    let max = knob.max_in_swarm.unwrap_or(knob.max);
    let number = json!({ "type": "integer", "minimum": knob.min, "maximum": max });
    let mut schema = match (choices, knob.unit) {
        (Some(names), _) => json!({ "anyOf": [{ "enum": names }, number] }),
        (None, "switch") => refer("switch"),
        (None, "ms") => json!({ "anyOf": [number, refer("with-unit")] }),
        (None, _) => number,
    };
    let breaks = knob.breaks.map(|property| format!("; violates {property}")).unwrap_or_default();
    schema["description"] = json!(format!("{}{breaks}", knob.name));
    schema["default"] = json!(knob.default);
    schema
}

/// Only the protocol's code knows all forms of its requests, so the schema has examples.
fn input(declared: &Declared) -> Value {
    let timers = one_of(declared.about.timers.iter().map(|kind| kind.id));
    json!({ "properties": { "timer": timers, "request": { "examples": declared.requests } } })
}

/// The names that expectations and goals may have.
fn names(about: &ProtocolInfo) -> Value {
    let prefix = format!("{}-field-", about.id);
    let mut fields: Vec<&str> = words::ids().filter_map(|id| id.strip_prefix(&prefix)).collect();
    fields.push("role");
    fields.sort_unstable();
    fields.dedup();
    let properties = one_of(about.properties.iter().map(|kind| kind.id));
    json!({ "properties": {
        "field": { "enum": fields },
        "role": one_of(about.roles.iter().map(|kind| kind.id)),
        "property": properties,
        "broken": properties,
    } })
}

/// An `enum` may not be empty; the schema `false` accepts nothing.
fn one_of<'a>(names: impl Iterator<Item = &'a str>) -> Value {
    let names: Vec<&str> = names.collect();
    if names.is_empty() { json!(false) } else { json!({ "enum": names }) }
}
