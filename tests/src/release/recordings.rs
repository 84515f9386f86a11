//! Recordings that a release has written, and traces of other tools that it has read.

use crate::commands::call;
use crate::event_digests::{Checksum, events, played};
use crate::records::{Observed, Topic, file_names, text, texts};
use crate::sessions::{execute, opened};
use faultline_foreign::recording::Recording;
use faultline_guests::recording;
use faultline_kernel::Time;
use faultline_session::{Command, describe};
use serde_json::{Value, json};
use std::fs;
use std::path::Path;

/// A recording lasts at most a day.
const END: Time = Time(86_400_000_000);

pub(crate) const RECORDINGS: Topic = Topic { file: "recordings", inputs, observe };

fn inputs(folder: &Path) -> Vec<(String, Value)> {
    let mut inputs = Vec::new();
    for name in file_names(&folder.join("files/recordings")) {
        let given = json!({ "file": format!("files/recordings/{name}") });
        inputs.push((format!("recording/{name}"), given));
    }
    let mut import = |name: &str, file: &str, flags: &[&str]| {
        let arguments = [&["import", file], flags].concat();
        inputs.push((format!("import/{name}"), json!({ "arguments": arguments })));
    };
    for name in file_names(&folder.join("files/traces")) {
        import(&name, &format!("files/traces/{name}"), &[]);
    }
    let expression = r"\[(?<host>\w+)\] (?<clock>{.*}) (?<event>.*)";
    let flags = ["--expression", expression, "--delimiter", "^--- .*", "--run", "2"];
    import("own-form", "files/own-form.log", &flags);
    inputs
}

fn observe(folder: &Path, given: &Value) -> Observed {
    if given["file"].is_string() {
        return playback(&fs::read_to_string(folder.join(text(given, "file")))?);
    }
    let import = |flags: &[&str]| call(folder, &[&texts(given, "arguments"), flags].concat(), b"");
    let (counted, written) = (import(&["--json"])?, import(&["-o", "-"])?);
    let counts: Value = serde_json::from_str(&counted.stdout).map_err(|_| counted.stderr)?;
    let mut gives = playback(&written.stdout)?;
    for key in ["source", "nodes", "events", "messages", "runs"] {
        gives["counts"][key] = counts[key].clone();
    }
    gives["exit"] = json!([counted.exit, written.exit]);
    Ok(gives)
}

/// What the page shows of a recording.
fn playback(file: &str) -> Observed {
    let scenario = recording::scenario(Recording::from_json(file)?)?;
    let run = played(&scenario, END)?;
    let mut session = opened(scenario)?;
    let opens_us = session.timeline().moment().time;
    let last = run.log().iter_from(0).last().map_or(Time::ZERO, |record| record.time);
    execute(&mut session, Command::RunTo(last))?;
    let summary = recording::summary(&session).ok_or("it is not played as a recording")?;
    let findings: Vec<Time> = summary.findings.iter().map(|(time, _)| *time).collect();
    let (operations, _) = recording::client_operations(&session, usize::MAX).ok_or("no history")?;
    let saved: Value = serde_json::from_str(&recording::to_json(&session).unwrap_or_default())?;
    let mut contents = Checksum::default();
    for event in saved["events"].as_array().into_iter().flatten() {
        contents
            .text(&json!([event["at_us"], event["do"], event["node"], event["to"]]).to_string());
    }
    Ok(json!({
        "nodes": describe::node_names(session.timeline()),
        "played": events(&run),
        "opens_us": opens_us,
        "validity": summary.validity,
        "findings_us": findings,
        "operations": operations.len(),
        "saved_again": contents.hex(),
    }))
}
