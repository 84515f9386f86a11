//! Programs in links, and the checks of exercises: their events, messages and verdicts. Neither
//! fuel nor the words of an error are compared.

use crate::event_digests::{Checksum, events};
use crate::records::{Observed, Topic, file_names, number, text};
use faultline_guests::code::{self, Exercise};
use faultline_lab::{ExportedEvent, Exporter};
use faultline_scenario::guests::code::findings::Finding;
use faultline_scenario::{Scenario, ScenarioFile, link};
use faultline_session::Session;
use serde_json::{Value, json};
use std::fs;
use std::path::Path;
use std::sync::Once;

const PROTOCOL: &str = "code";
/// What the recorded programs begin their own entries of the log with. Others are the library's.
const OWN_LOG: &str = "LOG";
/// The workloads whose starting code is recorded.
const WORKLOADS: [&str; 5] = ["g-set", "pn-counter", "kafka", "txn-rw-register", "txn-list-append"];

pub(crate) const PROGRAMS: Topic = Topic { file: "programs", inputs: links, observe: linked };
pub(crate) const EXERCISES: Topic =
    Topic { file: "exercises", inputs: submissions, observe: checked };

pub(crate) fn enable_engine() {
    static ENGINE: Once = Once::new();
    ENGINE.call_once(|| faultline_code::set_host(faultline_engine::host));
}

fn version() -> u32 {
    Scenario::plain(PROTOCOL, 1).expect("the protocol is there").version
}

/// The protocol of programs, if its version is higher than in a release. It is in no list.
pub(crate) fn risen_protocol(release: &str) -> Option<String> {
    let released = number(&PROGRAMS.records(release).first()?.given, "version");
    (u64::from(version()) > released).then(|| PROTOCOL.to_owned())
}

/// The starting code of each workload, without faults and with them, and `files/code/*.toml`.
fn links(folder: &Path) -> Vec<(String, Value)> {
    enable_engine();
    let faults = json!([
        { "at_us": 800_000, "do": "cut", "groups": [["n1"]] },
        { "at_us": 2_000_000, "do": "heal" },
        { "at_us": 2_500_000, "do": "crash", "node": "n0" },
        { "at_us": 3_000_000, "do": "restart", "node": "n0" },
    ]);
    let mut scenarios = Vec::new();
    for workload in WORKLOADS {
        let starter = link::decode(&format!("p={PROTOCOL}&scene={workload}")).expect("it is there");
        let mut written = serde_json::to_value(&starter).expect("a scenario is JSON");
        written["inputs"] = faults.clone();
        let faulty = Scenario::from_json(&written.to_string()).expect("it is sound");
        scenarios.extend([(workload.to_owned(), starter), (format!("{workload}-faults"), faulty)]);
    }
    for name in file_names(&folder.join("files/code")) {
        let Some(stem) = name.strip_suffix(".toml") else { continue };
        let bytes = fs::read(folder.join("files/code").join(&name)).expect("it can be read");
        let scenario = ScenarioFile::from_bytes(&bytes).and_then(|file| file.scenario());
        scenarios.push((stem.to_owned(), scenario.unwrap_or_else(|it| panic!("{name}: {it}"))));
    }
    let input = |(name, scenario): (String, Scenario)| {
        let given = json!({ "link": link::encode(&scenario), "version": version() });
        (format!("{PROTOCOL}/{name}"), given)
    };
    scenarios.into_iter().map(input).collect()
}

fn linked(_: &Path, given: &Value) -> Observed {
    enable_engine();
    played(&link::decode(text(given, "link"))?)
}

/// For each exercise the code to begin with, in the first run that it fails, and the solution in
/// `tests/exercises/`, in the last run. Other tests play the solutions through all runs.
fn submissions(_: &Path) -> Vec<(String, Value)> {
    let mut inputs = Vec::new();
    for exercise in Exercise::all() {
        let name = exercise.name();
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("exercises/{name}.toml"));
        let file = fs::read_to_string(path).expect("it is there");
        let file: Value = toml::from_str(&file).expect("it is TOML");
        let mut add = |which: &str, program: &str, run: Value| {
            let given = json!({ "exercise": name, "program": program, "run": run });
            inputs.push((format!("{name}/{which}"), given));
        };
        let start = exercise.scenario().expect("it is sound").program;
        let run_count = exercise.runs(&start).expect("it is sound").len();
        add("start", &start, file["start"]["run"].clone());
        add("solution", text(&file, "solution"), run_count.into());
    }
    inputs
}

/// What decides each run of an exercise, and what happens in the run with the given number.
fn checked(_: &Path, given: &Value) -> Observed {
    enable_engine();
    let exercise = Exercise::named(text(given, "exercise"))?;
    let runs = exercise.runs(text(given, "program"))?;
    let digest = |Scenario { seed, config, network, inputs, .. }: &Scenario| {
        Checksum::of(&json!([seed, config, network, inputs]).to_string())
    };
    let run = runs.get(usize::try_from(number(given, "run"))? - 1).ok_or("the run is gone")?;
    Ok(json!({
        "key": exercise.key(),
        "version": exercise.version(),
        "all": runs.iter().map(digest).collect::<Vec<_>>(),
        "played": played(run)?,
    }))
}

/// Plays a program to its verdict.
fn played(scenario: &Scenario) -> Observed {
    let end = code::end(&Session::open(scenario.clone())?);
    let mut exporter = Exporter::begin(scenario)?;
    let (mut bodies, mut log) = (Checksum::default(), Checksum::default());
    loop {
        let step = exporter.step(end)?;
        if step.is_empty() {
            break;
        }
        for ExportedEvent { kind, fields, .. } in exporter.events(step, false) {
            let Some(written) = fields.get("text").and_then(Value::as_str) else { continue };
            match kind {
                "send" => bodies.text(&without_error_text(written)),
                "note" if written.starts_with(OWN_LOG) => {
                    log.text(&format!(
                        "{written} {:?}",
                        fields.get("line").and_then(Value::as_u64)
                    ));
                }
                _ => {}
            }
        }
    }
    let report = code::report_of_run(exporter.recording()).ok_or("there is no verdict")?;
    let finding = |Finding { fault, node, line, moment, .. }: &Finding| {
        json!([fault, node, line, moment.time])
    };
    Ok(json!({
        "run": { "events": events(exporter.recording()), "bodies": bodies.hex(), "log": log.hex() },
        "verdict": {
            "validity": report.validity,
            "first_finding": report.findings.first().map(finding),
            "figures": with_fractions_as_texts(report.figures.into()),
        },
    }))
}

/// The body of a message without the sentence that an error may have.
fn without_error_text(body: &str) -> String {
    let Ok(Value::Object(mut body)) = serde_json::from_str(body) else { return body.to_owned() };
    if body.get("type").is_some_and(|kind| kind == "error") {
        body.remove("text");
    }
    Value::Object(body).to_string()
}

/// The parser of JSON does not read every fraction back exactly.
fn with_fractions_as_texts(value: Value) -> Value {
    match value {
        Value::Number(number) if number.is_f64() => number.to_string().into(),
        Value::Object(object) => {
            object.into_iter().map(|(key, value)| (key, with_fractions_as_texts(value))).collect()
        }
        other => other,
    }
}
