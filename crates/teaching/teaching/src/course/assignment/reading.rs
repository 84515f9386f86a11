//! Reads the table of an assignment, as forgivingly as a scenario file is read.

use super::{Assignment, AssignmentSpec, RunSpec};
use crate::course::file::{table, text};
use faultline_scenario::base::read_json::read;
use faultline_scenario::guests::code::PROTOCOL;
use faultline_scenario::{Error, plain_key, read_knob, switch, whole_number};
use serde_json::{Map, Value};
use std::collections::BTreeMap;

const KEYS: [&str; 11] = [
    "title",
    "text",
    "hint",
    "messages",
    "workload",
    "services",
    "code",
    "solution",
    "config",
    "runs",
    "hidden_points",
];
const RUN_KEYS: [&str; 7] = ["summary", "points", "hidden", "seed", "config", "network", "inputs"];

type Table = Map<String, Value>;

impl Assignment {
    pub(in crate::course) fn from_value(value: &Value) -> Result<Self, Error> {
        let keys = table(value, &KEYS)?;
        let lines = |key| text(&keys, key).map(|text| text.replace('\r', "\n"));
        let messages = keys.get("messages").map(read).transpose();
        let mut spec = AssignmentSpec {
            title: lines("title")?,
            text: lines("text")?,
            hint: lines("hint")?,
            messages: messages.map_err(|error| error.within("messages"))?.unwrap_or_default(),
            workload: lines("workload")?,
            has_services: is_on(&keys, "services")?,
            code: lines("code")?,
            solution: lines("solution")?,
            config: config(&keys).map_err(|error| error.within("config"))?,
            runs: Vec::new(),
            withheld_points: points(&keys, "hidden_points")?.unwrap_or(0),
        };
        // One run too many is enough for the error.
        let runs = list(&keys, "runs")?.iter().take(AssignmentSpec::RUNS_MAX + 1);
        for (place, run) in runs.enumerate() {
            let run = read_run(run, &spec).map_err(|error| error.within(place).within("runs"))?;
            spec.runs.push(run);
        }
        Self::new(spec)
    }
}

fn read_run(value: &Value, assignment: &AssignmentSpec) -> Result<RunSpec, Error> {
    let keys = table(value, &RUN_KEYS)?;
    let default = assignment.next_run(is_on(&keys, "hidden")?);
    Ok(RunSpec {
        summary: text(&keys, "summary")?,
        points: points(&keys, "points")?.unwrap_or(default.points),
        is_hidden: default.is_hidden,
        seed: number(&keys, "seed")?.unwrap_or(default.seed),
        config: config(&keys).map_err(|error| error.within("config"))?,
        network: keys.get("network").cloned().unwrap_or_default(),
        inputs: list(&keys, "inputs")?.to_vec(),
    })
}

fn config(keys: &Table) -> Result<BTreeMap<String, u64>, Error> {
    let mut config = BTreeMap::new();
    let Some(written) = keys.get("config") else { return Ok(config) };
    for (name, value) in written.as_object().ok_or_else(|| Error::new("it must be a table"))? {
        let knob = read_knob(PROTOCOL, &plain_key(name), &scalar(value));
        let (id, value) = knob.map_err(|error| error.within(name.as_str()))?;
        if config.insert(id, value).is_some() {
            return Err(Error::new("it is there twice, in two spellings").within(name.as_str()));
        }
    }
    Ok(config)
}

/// A value as text, so that `2`, `2.0` and `"2"` are the same.
fn scalar(value: &Value) -> String {
    let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    text.strip_suffix(".0").unwrap_or(&text).to_owned()
}

fn number(keys: &Table, key: &str) -> Result<Option<u64>, Error> {
    let wrong = || Error::new("it must be a whole number from 0 up").within(key);
    keys.get(key).map(|value| whole_number(&scalar(value)).ok_or_else(wrong)).transpose()
}

fn points(keys: &Table, key: &str) -> Result<Option<usize>, Error> {
    Ok(number(keys, key)?.map(|points| usize::try_from(points).unwrap_or(usize::MAX)))
}

fn is_on(keys: &Table, key: &str) -> Result<bool, Error> {
    let is_on = keys.get(key).map_or(Some(false), |value| switch(&scalar(value)));
    is_on.ok_or_else(|| Error::new("it must be true or false").within(key))
}

fn list<'a>(keys: &'a Table, key: &str) -> Result<&'a [Value], Error> {
    match keys.get(key) {
        None => Ok(&[]),
        Some(Value::Array(items)) => Ok(items),
        Some(_) => Err(Error::new("it must be a list").within(key)),
    }
}
