//! The command line: flags, exit codes, files that are read and written, keys and values of JSON.

use crate::records::{Observed, Topic, text};
use faultline_lab::link;
use serde_json::{Value, json};
use std::io::{self, Write};
use std::path::Path;
use std::process::{self, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};
use std::{env, fs};

pub(crate) const COMMANDS: Topic = Topic { file: "commands", inputs, observe };

/// Keys whose values are sentences, which may be reworded.
const SENTENCE_KEYS: [&str; 9] =
    ["about", "because", "name", "says", "source", "sources", "summary", "text", "title"];

/// How a call ended.
pub(crate) struct Said {
    pub(crate) exit: Option<i32>,
    pub(crate) stdout: String,
    pub(crate) stderr: String,
}

/// Calls the program in a folder, with this on its standard input.
pub(crate) fn call(folder: &Path, arguments: &[&str], input: &[u8]) -> io::Result<Said> {
    let mut child = Command::new(env!("CARGO_BIN_EXE_faultline-for-tests"))
        .current_dir(folder)
        .args(arguments)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()?;
    // It may end without reading.
    let _ = child.stdin.take().expect("it is piped").write_all(input);
    let output = child.wait_with_output()?;
    let [stdout, stderr] =
        [&output.stdout, &output.stderr].map(|it| String::from_utf8_lossy(it).into_owned());
    Ok(Said { exit: output.status.code(), stdout, stderr })
}

/// The lines of `commands.txt`: a name and a command.
fn inputs(folder: &Path) -> Vec<(String, Value)> {
    let text = fs::read_to_string(folder.join("commands.txt")).expect("the commands are there");
    let lines = text.lines().filter(|line| !line.starts_with('#'));
    let lines = lines.filter_map(|line| line.split_once(':'));
    lines.map(|(name, line)| (name.to_owned(), json!({ "line": line.trim() }))).collect()
}

/// Runs a line. `|` and `;` join calls as in a shell, `<FILE` is the standard input, and `OUT` is
/// the name of a new file.
fn observe(folder: &Path, given: &Value) -> Observed {
    static FILES: AtomicU32 = AtomicU32::new(0);
    let name = format!("release-{}-{}", process::id(), FILES.fetch_add(1, Ordering::Relaxed));
    let out = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let (mut exits, mut piped) = (Vec::new(), String::new());
    for command in text(given, "line").split(['|', ';']) {
        let mut arguments = Vec::new();
        for word in command.split_whitespace() {
            match word.strip_prefix('<') {
                Some(file) => piped = fs::read_to_string(folder.join(file))?,
                None if word == "OUT" => arguments.push(out.to_str().ok_or("the path is no text")?),
                None => arguments.push(word),
            }
        }
        let said = call(folder, &arguments, piped.as_bytes())?;
        exits.push(said.exit);
        piped = said.stdout;
    }
    let mut gives = json!({ "exit": exits, "stdout": output(&piped) });
    if out.exists() {
        gives["file"] = output(&fs::read_to_string(&out)?);
        fs::remove_file(out)?;
    }
    Ok(gives)
}

/// JSON as far as it is compared; of anything else, what kind of thing it is.
fn output(text: &str) -> Value {
    let values: Result<Vec<Value>, _> =
        serde_json::Deserializer::from_str(text).into_iter().collect();
    match values {
        Ok(values) => without_notes(values).into_iter().map(without_sentences).collect(),
        Err(_) if text.trim_end().ends_with("</svg>") => "svg".into(),
        Err(_) if text.starts_with("#s1=") => "link".into(),
        Err(_) => "text".into(),
    }
}

/// Removes the notes from a log, and numbers its events and their causes without them.
fn without_notes(mut rows: Vec<Value>) -> Vec<Value> {
    let mut numbers = std::collections::BTreeMap::new();
    rows.retain(|row| row["kind"] != "note");
    for (number, row) in rows.iter_mut().enumerate() {
        let Some(id) = row["id"].as_u64() else { continue };
        numbers.insert(id, number);
        row["id"] = number.into();
        if let Some(cause) = row["cause"].as_u64() {
            row["cause"] = json!(numbers.get(&cause));
        }
    }
    rows
}

/// Replaces what may change by the kind of value that it is: sentences, numbers of events that
/// count notes, the steps of a search, and what contains a version.
pub(crate) fn without_sentences(value: Value) -> Value {
    let member = |(key, value): (String, Value)| {
        let value = match (key.as_str(), value) {
            (key, Value::String(_) | Value::Array(_)) if SENTENCE_KEYS.contains(&key) => "".into(),
            ("event" | "events" | "steps", Value::Number(_)) => 0.into(),
            ("key", Value::String(hash)) if hash.len() == 16 => "hash".into(),
            ("link", Value::String(link)) => link::decode(&link).is_ok().into(),
            (_, value) => without_sentences(value),
        };
        (key, value)
    };
    match value {
        Value::Array(values) => values.into_iter().map(without_sentences).collect(),
        Value::Object(mut object) => {
            // That of a scenario is the newest of its protocol, unless the scenario was read.
            if object.contains_key("format") && object.contains_key("version") {
                object.insert("version".to_owned(), 0.into());
            }
            object.into_iter().map(member).collect()
        }
        other => other,
    }
}
