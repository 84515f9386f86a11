//! `faultline test`: its flags, exit codes, results and files. The nodes run in real time, so of
//! the figures only their keys are compared.

use crate::commands::{call, new_path};
use crate::records::{Observed, Topic, at_least, file_names, keys, text};
use serde_json::{Value, json};
use std::fs;
use std::path::Path;

pub(crate) const PROCESS_TESTS: Topic = Topic { file: "process-tests", inputs, observe };

/// The number of requests ends a test, and no result depends on the speed of the machine.
const COMMON_FLAGS: &str = "--time-limit 3000 --rate 1000 --rest 0 --timeout 60 \
    --init-timeout 60 --seed 1 --json";
const NODE: &str = "--bin node files/code/data-node.mjs";

fn inputs(_: &Path) -> Vec<(String, Value)> {
    let tests = [
        ("g-set", "-w g-set --nodes alpha"),
        ("pn-counter", "-w pn-counter -n alpha --test-count 1 counter"),
        ("kafka", "-w kafka --node alpha --key-count 2 --max-writes-per-key 64"),
        ("txn-list-append", "-w txn-list-append --node-count 1 --max-txn-length 3"),
        (
            "txn-rw-register",
            "-w txn-rw-register --nodes-file files/code/nodes.txt \
             --consistency-models read-committed,serializable",
        ),
        (
            "flags-of-jepsen",
            "-w g-set --node-count 1 --username ann --password none --ssh-private-key none \
             --no-ssh --strict-host-key-checking --leave-db-running --logging-json",
        ),
        ("forgetful", "-w g-set --node-count 1 forgetful"),
    ];
    let input = |(name, flags)| {
        let line = format!("test {COMMON_FLAGS} --request-count 60 {NODE} {flags}");
        (format!("test/{name}"), json!({ "line": line }))
    };
    tests.into_iter().map(input).collect()
}

fn observe(folder: &Path, given: &Value) -> Observed {
    let store = new_path();
    let mut arguments: Vec<&str> = text(given, "line").split(' ').collect();
    arguments.splice(1..1, ["--store", store.to_str().ok_or("the path is no text")?]);
    let said = call(folder, &arguments, b"")?;
    let results: Value = serde_json::from_str(&said.stdout).map_err(|_| said.stderr)?;
    let latest = store.join("latest");
    let stored: Value = serde_json::from_slice(&fs::read(latest.join("results.json"))?)?;
    let history = fs::read_to_string(latest.join("history.jsonl"))?;
    let first_line: Value = serde_json::from_str(history.lines().next().unwrap_or_default())?;
    let gives = json!({
        "exit": said.exit,
        "results": shape(&results),
        "stored": stored["valid?"],
        "history": keys(&first_line),
        "files": at_least(file_names(&latest)),
        "logs": at_least(file_names(&latest.join("node-logs"))),
    });
    fs::remove_dir_all(store)?;
    Ok(gives)
}

/// The keys of a value, with its verdicts and the kind of its first finding.
fn shape(value: &Value) -> Value {
    let Value::Object(object) = value else { return 0.into() };
    let member = |(key, value): (&String, &Value)| {
        let kept = match key.as_str() {
            "valid?" | "fault" | "seed" => value.clone(),
            "findings" => shape(&value[0]),
            _ => shape(value),
        };
        (key.clone(), kept)
    };
    object.iter().map(member).collect()
}
