//! The command line: flags, exit codes, files that are read and written, keys and values of JSON.

use crate::records::{Observed, Topic, at_least, file_names, text};
use faultline_scenario::link;
use serde_json::{Value, json};
use std::io::{self, BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::process::{self, Child, Command, Stdio};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicU32, Ordering};
use std::{env, fs};

pub(crate) const COMMANDS: Topic = Topic { file: "commands", inputs, observe };

/// The command line.
pub(crate) const PROGRAM: &str = env!("CARGO_BIN_EXE_faultline-for-tests");

/// Keys whose values are for readers, and may be reworded.
const SENTENCE_KEYS: [&str; 28] = [
    "about",
    "assumptions",
    "because",
    "concepts",
    "expected",
    "explanation",
    "finding",
    "given",
    "hint",
    "label",
    "name",
    "notes",
    "original",
    "output",
    "question",
    "reason",
    "reasons",
    "remarks",
    "right",
    "says",
    "scope",
    "source",
    "sources",
    "statement",
    "summary",
    "text",
    "title",
    "warning",
];

/// Keys of a scenario that the library may change: how it is shown, and its program.
const PRESENTATION_KEYS: [&str; 5] = ["focus", "names", "places", "premise", "program"];

/// How a call ended.
pub(crate) struct Said {
    pub(crate) exit: Option<i32>,
    pub(crate) stdout: String,
    pub(crate) stderr: String,
}

/// The path of a file or a folder that does not exist yet.
pub(crate) fn new_path() -> PathBuf {
    static PATHS: AtomicU32 = AtomicU32::new(0);
    let name = format!("release-{}-{}", process::id(), PATHS.fetch_add(1, Ordering::Relaxed));
    Path::new(env!("CARGO_TARGET_TMPDIR")).join(name)
}

/// A folder that stands in for the built page, which these tests do without.
pub(crate) fn small_site() -> &'static Path {
    const PAGE: &str = r#"<!doctype html><head><title>Faultline</title>
        <meta name="languages" content="en,English"></head>
        <script id="faultline-opens" type="application/json">{}</script>"#;
    static SITE: OnceLock<PathBuf> = OnceLock::new();
    SITE.get_or_init(|| {
        let site = Path::new(env!("CARGO_TARGET_TMPDIR")).join("release-site");
        fs::create_dir_all(&site).expect("the folder is writable");
        for name in ["index.html", "faultline.html"] {
            fs::write(site.join(name), PAGE).expect("the folder is writable");
        }
        site
    })
}

fn start(folder: &Path, arguments: &[&str]) -> io::Result<Child> {
    Command::new(PROGRAM)
        .current_dir(folder)
        .args(arguments)
        .env("FAULTLINE_SITE", small_site())
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
}

/// Starts a command that serves, and stops it when it has printed a line.
fn first_line(folder: &Path, arguments: &[&str]) -> io::Result<String> {
    let mut child = start(folder, arguments)?;
    let mut line = String::new();
    let read = BufReader::new(child.stdout.take().expect("it is piped")).read_line(&mut line);
    child.kill()?;
    child.wait()?;
    read.map(|_| line)
}

/// Calls the program in a folder, with this on its standard input.
pub(crate) fn call(folder: &Path, arguments: &[&str], input: &[u8]) -> io::Result<Said> {
    let mut child = start(folder, arguments)?;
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
/// the name of a new file; `OUT/NAME` makes it a folder. A call that ends with `&` is stopped
/// after its first line. `grep WORD` exits with 0 if its input has the word, and passes it on.
/// `cp FROM TO` copies a file, and `ls PATH` exits with 0 if the path exists.
fn observe(folder: &Path, given: &Value) -> Observed {
    let out = new_path();
    let (mut exits, mut piped) = (Vec::new(), String::new());
    for command in text(given, "line").split(['|', ';']) {
        let mut words = Vec::new();
        for word in command.split_whitespace() {
            if word.starts_with("OUT/") {
                fs::create_dir_all(&out)?;
            }
            match (word.strip_prefix('<'), word.strip_prefix("OUT")) {
                (Some(file), _) => piped = fs::read_to_string(folder.join(file))?,
                (_, Some(rest)) => words.push(format!("{}{rest}", out.display())),
                _ => words.push(word.to_owned()),
            }
        }
        let arguments: Vec<&str> = words.iter().map(String::as_str).collect();
        match arguments[..] {
            ["grep", word] => exits.push(Some(i32::from(!piped.contains(word)))),
            ["cp", from, to] => fs::write(to, fs::read(folder.join(from))?)?,
            ["ls", path] => exits.push(Some(i32::from(!folder.join(path).exists()))),
            [ref arguments @ .., "&"] => piped = first_line(folder, arguments)?,
            _ => {
                let said = call(folder, &arguments, piped.as_bytes())?;
                exits.push(said.exit);
                piped = said.stdout;
            }
        }
    }
    let mut gives = json!({ "exit": exits, "stdout": output(&piped) });
    if out.is_dir() {
        gives["files"] = at_least(file_names(&out));
        fs::remove_dir_all(out)?;
    } else if out.exists() {
        gives["file"] = output(&String::from_utf8_lossy(&fs::read(&out)?));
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
        Err(_) if text.starts_with("#k1=") || text.starts_with("#course=") => "course link".into(),
        Err(_) if text.starts_with("http://127.0.0.1:") => "address".into(),
        Err(_) if text.starts_with("PK") => "zip".into(),
        Err(_) if text.to_ascii_lowercase().starts_with("<!doctype html>") => "html".into(),
        Err(_) => table(text).unwrap_or_else(|| "text".into()),
    }
}

/// The rows of CSV, with the columns whose headings are no titles.
fn table(text: &str) -> Option<Value> {
    let is_id = |heading: &str| !heading.contains([' ', '"']);
    let cells = |line: &str| -> Vec<String> {
        let mut is_quoted = false;
        let ends_cell = |character| {
            is_quoted ^= character == '"';
            character == ',' && !is_quoted
        };
        line.split(ends_cell).map(str::to_owned).collect()
    };
    let mut lines = text.trim_start_matches('\u{feff}').lines().map(cells);
    let headings = lines.next().filter(|headings| headings.len() > 2 && is_id(&headings[0]))?;
    let row = |row: Vec<String>| {
        let columns = headings.iter().zip(row).filter(|(heading, _)| is_id(heading));
        let columns =
            columns.map(|(heading, cell)| (heading.clone(), cell.trim_matches('"').into()));
        without_sentences(Value::Object(columns.collect()))
    };
    Some(lines.map(row).collect())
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
            ("steps", Value::Array(steps)) if steps.iter().any(Value::is_string) => "".into(),
            ("key", Value::String(hash)) if hash.len() == 16 => "hash".into(),
            ("link" | "original_link" | "puzzle_link", Value::String(link)) => {
                link::decode(&link).is_ok().into()
            }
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
                object.retain(|key, _| !PRESENTATION_KEYS.contains(&key.as_str()));
            }
            object.into_iter().map(member).collect()
        }
        other => other,
    }
}
