//! True conditions on the roles and fields of every protocol, and where `wait until` stops at them.
//!
//! The conditions are made from the exported states of the nodes, so that they are true whatever
//! the release thought of them. Those that it did not accept are left out.

use crate::records::Topic;
use crate::scripts::{input, observe};
use crate::sessions::opened;
use faultline_lab::Exporter;
use faultline_scenario::{Error, script};
use faultline_session::describe;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::Path;

pub(crate) const CONDITIONS: Topic = Topic { file: "conditions", inputs, observe };

/// How many scripts with `wait until` each protocol gets.
const WAITS_MAX: usize = 4;

fn inputs(_: &Path) -> Vec<(String, Value)> {
    let mut inputs = Vec::new();
    for (_, example) in script::examples().iter().filter(|(name, _)| !name.contains('/')) {
        let later = format!("{example}wait 1s\n");
        let [at_first, at_last] =
            [*example, &later].map(|script| true_conditions(script).expect("it can be played"));
        let is_new = |condition: &&String| !is_met(&format!("{example}expect {condition}"));
        let new = Vec::from_iter(at_last.iter().filter(is_new));
        let expect = |condition: &String| format!("expect {condition}\n");
        let before = String::from_iter(at_first.iter().map(expect));
        let after = String::from_iter(new.iter().copied().map(expect));
        inputs.push(input("expect", &format!("{example}{before}wait 1s\n{after}")));
        for condition in new.iter().rev().step_by(new.len().div_ceil(WAITS_MAX).max(1)) {
            let line = format!("wait until {condition}");
            inputs.push(input(&line, &[*example, &line].concat()));
        }
    }
    inputs
}

fn is_met(script: &str) -> bool {
    script::play(script).is_met()
}

/// What is true at the end of a script. Each role and each value of a field is said of one node.
fn true_conditions(script: &str) -> Result<Vec<String>, Error> {
    let scenario = script::play(script).into_scenario()?;
    let names = describe::node_names(opened(scenario.clone())?.timeline());
    let names = BTreeMap::from_iter((1..).map(|number| format!("n{number}")).zip(names));
    let (mut exporter, mut states) = (Exporter::begin(&scenario)?, BTreeMap::new());
    loop {
        let step = exporter.step(scenario.default_end())?;
        if step.is_empty() {
            break;
        }
        for event in exporter.events(step, true).iter().filter(|event| event.state.is_some()) {
            states.insert(written(&json!(event.node), &names), json!(event.state));
        }
    }
    let mut subjects = BTreeMap::new();
    for (node, state) in &states {
        subjects.extend(predicates(state, &names).into_iter().map(|predicate| (predicate, node)));
    }
    let conditions = subjects.iter().map(|(predicate, node)| format!("{node} {predicate}"));
    Ok(conditions.filter(|condition| is_met(&format!("{script}expect {condition}"))).collect())
}

fn predicates(state: &Value, names: &BTreeMap<String, String>) -> Vec<String> {
    let mut predicates = vec![format!("is {}", written(&state["role"], names))];
    for (id, value) in ["disk", "memory"].iter().filter_map(|it| state[it].as_object()).flatten() {
        let field = id.replace(['-', '_'], " ");
        let has = |value| format!("has {field} {}", written(value, names));
        match value {
            Value::Object(peers) => predicates.extend(peers.iter().map(|(peer, value)| {
                format!("{} for {}", has(value), written(&json!(peer), names))
            })),
            Value::Array(values) => predicates.extend(values.iter().map(has)),
            // A duration is exported in microseconds.
            Value::Number(_) => predicates.extend([has(value), has(value) + "us"]),
            _ => predicates.push(has(value)),
        }
    }
    predicates
}

/// A value of JSON in the words of a script, where nodes have their author's names.
fn written(value: &Value, names: &BTreeMap<String, String>) -> String {
    match value {
        Value::Null => "none".to_owned(),
        Value::String(text) => {
            let is_gap = |letter: char| !letter.is_alphanumeric();
            let rename = |part: &str| {
                let word = part.trim_end_matches(is_gap);
                names.get(word).map_or(part.to_owned(), |name| part.replace(word, name))
            };
            text.split_inclusive(is_gap).map(rename).collect()
        }
        other => other.to_string(),
    }
}
