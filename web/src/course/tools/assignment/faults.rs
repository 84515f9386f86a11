//! The faults of a run, each as a row of fields over its JSON.

use super::fields::{Fields, number, remove_button, short};
use crate::base::words;
use faultline_teaching::course::RunSpec;
use serde_json::{Value, json};
use yew::prelude::*;

/// A new fault comes this long after the last one.
const GAP_US: u64 = 500_000;

/// The keys with numbers: their labels, and how many of their units make one in the form.
const NUMBERS: [(&str, &str, u64); 4] = [
    ("at_us", "page-assignment-fault-time", 1_000),
    ("ppm", "page-assignment-fault-share", 10_000),
    ("min_us", "page-assignment-fault-min", 1_000),
    ("max_us", "page-assignment-fault-max", 1_000),
];

/// The faults that the form can add, each with its name and an example.
fn kinds() -> [(&'static str, Value); 9] {
    [
        ("page-assignment-crash", json!({ "do": "crash", "node": "n0" })),
        ("page-assignment-restart", json!({ "do": "restart", "node": "n0" })),
        ("page-assignment-cut", json!({ "do": "cut", "groups": [["n0"]] })),
        ("page-assignment-heal", json!({ "do": "heal" })),
        ("page-assignment-pause", json!({ "do": "pause", "node": "n0" })),
        ("page-assignment-resume", json!({ "do": "resume", "node": "n0" })),
        ("page-assignment-loss", json!({ "do": "loss", "ppm": 200_000 })),
        ("page-assignment-duplication", json!({ "do": "duplication", "ppm": 200_000 })),
        ("page-assignment-latency", json!({ "do": "latency", "min_us": 1_000, "max_us": 60_000 })),
    ]
}

pub(super) fn view(run: &RunSpec, fields: &Fields<RunSpec>) -> Html {
    let add = fields.on(|run, mut fault: Value| {
        let last_us = run.inputs.last().and_then(|last| last["at_us"].as_u64()).unwrap_or(0);
        fault["at_us"] = last_us.saturating_add(GAP_US).into();
        run.inputs.push(fault);
    });
    let disabled = run.inputs.len() >= RunSpec::INPUTS_MAX;
    let button = |(word, example): (&str, Value)| {
        let (onclick, name) = (add.reform(move |_| example.clone()), words::plain(word));
        html! { <button type="button" class="small-button" {disabled} {onclick}>{ name }</button> }
    };
    let label = words::plain("page-assignment-add-fault");
    html! {
        <div class="assignment-list" tabindex="-1">
            { for run.inputs.iter().enumerate().map(|(place, it)| row(it, place, fields)) }
            <div class="course-buttons" role="group" aria-label={label.clone()}>
                <span class="secondary-text">{ label }</span><>{ for kinds().map(button) }</>
            </div>
        </div>
    }
}

/// Whether the fields of its kind can show all of a fault, which may have come from a file.
fn fits(fault: &Value, example: &Value) -> bool {
    let mut keys = fault.as_object().into_iter().flatten().map(|(key, _)| key);
    fault["do"] == example["do"]
        && keys.all(|key| key == "at_us" || example.get(key).is_some())
        && NUMBERS
            .iter()
            .all(|(key, _, unit)| fault[key].as_u64().unwrap_or(0).is_multiple_of(*unit))
}

fn row(fault: &Value, place: usize, run: &Fields<RunSpec>) -> Html {
    let remove = run.on(move |run, ()| _ = run.inputs.remove(place));
    let remove = remove_button("page-assignment-remove-fault", &remove);
    let Some((word, _)) = kinds().into_iter().find(|(_, example)| fits(fault, example)) else {
        return html! {
            <div class="assignment-row"><code>{ fault.to_string() }</code>{ remove }</div>
        };
    };
    let fields = run.element(|run| &mut run.inputs, place);
    let numbers = NUMBERS.into_iter().filter_map(|(key, word, unit)| {
        let set = fields.on(move |it, value: u64| it[key] = value.saturating_mul(unit).into());
        Some(number(word, fault[key].as_u64()? / unit, &set))
    });
    let node = fault["node"].as_str().map(|node| {
        let set = fields.on(|it, node: String| it["node"] = node.trim().into());
        short("page-assignment-fault-node", "text", node.to_owned(), &set)
    });
    let groups = fault["groups"].as_array().map(|groups| {
        let set = fields.on(|it, text: String| it["groups"] = read_groups(&text));
        short("page-assignment-fault-groups", "text", write_groups(groups), &set)
    });
    html! {
        <div class="assignment-row" role="group" aria-label={words::plain(word)}>
            <b>{ words::plain(word) }</b><>{ for numbers.chain(node).chain(groups) }</>{ remove }
        </div>
    }
}

/// Reads the sides of a partition, such as `n0, n1 | n2`.
fn read_groups(text: &str) -> Value {
    let group = |text: &str| Value::from_iter(text.split([',', ' ']).filter(|it| !it.is_empty()));
    text.split('|').map(group).collect()
}

fn write_groups(groups: &[Value]) -> String {
    let group = |group: &Value| {
        let nodes = group.as_array().into_iter().flatten().filter_map(Value::as_str);
        nodes.collect::<Vec<_>>().join(", ")
    };
    groups.iter().map(group).collect::<Vec<_>>().join(" | ")
}
