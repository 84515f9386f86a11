//! The exhaustive search: its questions, their answers, and the links of counter-examples. The
//! numbers of states are not compared, and neither is which counter-example is found.

use crate::commands::call;
use crate::records::{Observed, Topic, keys, text, texts};
use crate::scenarios::outcome_of_link;
use serde_json::{Value, json};
use std::path::Path;

/// A search that needs more megabytes takes too long to be recorded.
const MEGABYTES_MAX: u32 = 12;
const LINK_KEYS: [&str; 3] = ["link", "story_link", "puzzle_link"];

pub(crate) const SEARCHES: Topic = Topic { file: "searches", inputs, observe };

/// What `faultline explore` prints, with its exit code under `exit`.
fn explore(folder: &Path, line: &str) -> Observed {
    let arguments: Vec<&str> =
        ["explore", "--json"].into_iter().chain(line.split_whitespace()).collect();
    let said = call(folder, &arguments, b"")?;
    let mut printed: Value = serde_json::from_str(&said.stdout).map_err(|_| said.stderr)?;
    printed["exit"] = said.exit.into();
    Ok(printed)
}

fn rows(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

/// Each question with all its rules, and with each rule switched off.
fn inputs(folder: &Path) -> Vec<(String, Value)> {
    let mut inputs = Vec::new();
    for question in rows(&explore(folder, "").expect("there is a list")["questions"]) {
        let id = text(question, "id");
        let rules: Vec<&str> = rows(&question["rules"]).map(|rule| text(rule, "id")).collect();
        inputs.push((id.to_owned(), json!({ "question": id, "rules": rules })));
        let broken = rules.iter().map(|rule| (*rule, format!("{id} --break {rule}")));
        for (name, line) in broken.chain([("all-rules", id.to_owned())]) {
            let found = explore(folder, &format!("{line} --memory {MEGABYTES_MAX}")).expect(id);
            if found["answer"] != "undecided" {
                let links = LINK_KEYS.iter().filter_map(|key| found["counter_example"].get(key));
                let given = json!({ "line": line, "links": Vec::from_iter(links) });
                inputs.push((format!("{id}/{name}"), given));
            }
        }
    }
    inputs
}

fn observe(folder: &Path, given: &Value) -> Observed {
    if let Some(id) = given["question"].as_str() {
        return listed(folder, id);
    }
    let found = explore(folder, text(given, "line"))?;
    let example = &found["counter_example"];
    let runs: Observed = texts(given, "links").into_iter().map(outcome_of_link).collect();
    let mut gives = json!({
        "exit": found["exit"], "answer": found["answer"], "property": example["property"],
        "keys": [keys(&found), keys(example), keys(&example["steps"][0])], "run": runs?,
    });
    // Only this order promises a shortest run.
    if found["question"]["order"] == "any" {
        gives["depth"] = example["depth"].clone();
    }
    Ok(gives)
}

fn listed(folder: &Path, id: &str) -> Observed {
    let list = explore(folder, "")?;
    let question = rows(&list["questions"]).find(|it| it["id"] == id).ok_or("it is gone")?;
    let bounds = rows(&question["bounds"]).map(|bound| {
        let range = json!({ "min": bound["min"], "max": bound["max"], "value": bound["value"] });
        (text(bound, "id"), range)
    });
    let rules = rows(&question["rules"]).map(|rule| (text(rule, "id"), rule["off"].clone()));
    // Under `knobs` a range may grow.
    Ok(json!({
        "order": question["order"], "knobs": bounds.collect::<Value>(),
        "rules": rules.collect::<Value>(),
    }))
}
