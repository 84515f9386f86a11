//! Writes what fuzzing begins with: valid input of every kind, a folder for each target.

#[path = "../../../src/support/random_script.rs"]
mod random_script;
#[path = "../../../src/support/random_timed_script.rs"]
mod random_timed_script;

use faultline_scenario::{Scenario, library, library_scenario, link, script};
use faultline_teaching::course::Receipt;
use random_script::{Writer, random_script};
use std::path::{Path, PathBuf};
use std::{env, fs, io};

const HISTORY: &str = r#"{"process":0,"type":"invoke","f":"write","key":"x","value":1}
{"process":1,"type":"invoke","f":"cas","key":"x","value":[1,2]}
{"process":0,"type":"ok"}
{"process":1,"type":"fail"}
{"process":2,"type":"invoke","f":"read","key":"x"}
{"process":2,"type":"ok","value":1}
"#;
const HISTORY_OF_TEXTS: &str = r#"{"process":0,"type":"invoke","f":"put","key":"x","value":"a"}
{"process":1,"type":"invoke","f":"append","key":"x","value":"b"}
{"process":0,"type":"info"}
{"process":1,"type":"ok"}
{"process":2,"type":"invoke","f":"get","key":"x"}
{"process":2,"type":"ok","value":"ab"}
"#;
const TRACES: &[&str] = &[
    "a {\"a\":1}\nasks\nb {\"a\":1, \"b\":1}\nhears\n",
    "(?<host>\\w+) (?<clock>{.*}) (?<event>.*)\n^=(?<trace>.*)\n=x\na {\"a\":1} asks\n",
    r#"[{"traceId":"1","id":"2","timestamp":9,"duration":9,"kind":"CLIENT"},
            {"traceId":"1","id":"3","parentId":"2","localEndpoint":{"serviceName":"a"}}]"#,
    r#"{"spans":[{"traceID":"1","spanID":"2","startTime":1,"references":[{"spanID":"2"}]}]}"#,
    r#"{"resourceSpans":[{"scopeSpans":[{"spans":[{"startTimeUnixNano":"1000"}]}]}]}"#,
    "2024/03/01 12:00:00.5 raft.go:1: [0] asks\n2024/03/01 12:00:01 Server 1 hears\n",
    "(?<time>\\S+) (?<host>\\w+) (?<event>.*)\n5ms a asks\n",
    include_str!("../../../../crates/programs/traces/tests/import/samples/etcd-trace.ndjson"),
    include_str!("../../../../crates/programs/traces/tests/import/samples/lab-debug.log"),
    include_str!(
        "../../../../crates/programs/traces/tests/import/samples/replicas-of-one-service.json"
    ),
    include_str!("../../../../crates/programs/traces/tests/import/samples/zipkin-64-128.json"),
    include_str!("../../../../crates/programs/traces/tests/import/samples/zipkin-v1-no-tags.json"),
];
const BARE_MESSAGES: [&str; 9] =
    ["hello", "play", "pause", "step", "stepBack", "seek", "setSpeed", "getState", "getLink"];

fn main() -> io::Result<()> {
    let folder = PathBuf::from(env::args_os().nth(1).expect("which folder?"));
    let rows = library();
    let read = |protocol, scene| library_scenario(protocol, scene).expect("the library is sound");
    let scenarios: Vec<Scenario> = rows.iter().map(|row| read(row.protocol, row.id)).collect();
    let texts: Vec<String> = scenarios.iter().map(Scenario::to_json).collect();
    let links: Vec<String> = scenarios.iter().map(link::encode).collect();
    let name = |row: &faultline_scenario::LibraryRow| {
        format!("#{}&n=5&seed=42&t=9", link::library_link(row.protocol, row.id))
    };
    let names: Vec<String> = rows.iter().map(name).collect();
    let load = |part: &str, text: &String| message("load", &format!(",{part:?}:{text:?}"));
    let mut messages: Vec<String> = BARE_MESSAGES.iter().map(|kind| message(kind, "")).collect();
    messages.push(message("seek", r#","timeUs":1500.5,"events":3"#));
    messages.push(message("setSpeed", r#","speed":0.02"#));
    messages.extend(links.iter().map(|link| load("link", link)));
    // A text of JSON in Rust's quotes is one in JSON's: scenarios hold no control characters.
    messages.extend(texts.iter().map(|text| load("scenario", text)));
    write(&folder.join("link"), links.iter().chain(&names))?;
    write(&folder.join("scenario"), texts.iter())?;
    write(&folder.join("message"), messages.iter())?;
    write(&folder.join("toml"), library_files()?.iter())?;
    let histories = [
        HISTORY,
        HISTORY_OF_TEXTS,
        include_str!("../../../histories/records.edn"),
        include_str!("../../../histories/maps.edn"),
        include_str!("../../../histories/log.txt"),
        include_str!("../../../histories/list.json"),
    ];
    write(&folder.join("history"), histories.map(str::to_owned).iter())?;
    let traces: Vec<String> = TRACES.iter().chain(&histories).map(|it| (*it).to_owned()).collect();
    write(&folder.join("trace"), traces.iter())?;
    let courses = [
        include_str!("../../../../examples/course.toml"),
        include_str!("../../../../examples/assignment.toml"),
        include_str!("../../../courses/course.toml"),
        include_str!("../../../courses/link.txt"),
    ];
    write(&folder.join("course"), courses.map(str::to_owned).iter())?;
    let answers = ["V = (2, 1, 0)", "a -> server 2 → x=1", "none"].map(str::to_owned);
    write(&folder.join("answer"), answers.iter())?;
    let receipt = include_str!("../../../courses/receipts/ann.txt");
    let inside = Receipt::from_bytes(receipt.as_bytes()).expect("it is sound");
    let inside = serde_json::to_string(&inside).expect("a receipt is JSON");
    write(&folder.join("receipt"), [receipt.to_owned(), inside].iter())?;
    let rosters = ["ann_11_9001_a.txt\nname;id\nAnn;701", "Ann_11_assignsubmission_file_\nid\n701"];
    write(&folder.join("roster"), rosters.map(str::to_owned).iter())?;
    let diagrams = [
        "p: a b\nq: . c\nr: d\nb -> d: m\nnote a: x\ncut: a c\ncut: b d\nselect: c",
        "sequenceDiagram\nactor A as Ann\nalt x\nA->>B: m\nelse\nB-xA: n\nend\nNote over A: y",
        "@startuml\nactor Ann as A\nA -[#red]> B ++: m\nnote left\nx\nend note\nreturn n\n@enduml",
    ];
    write(&folder.join("diagram"), diagrams.map(str::to_owned).iter())?;
    let examples = ["raft", "paxos"].into_iter().flat_map(faultline_ask::Situation::examples);
    let mut situations: Vec<String> = examples.map(|it| it.situation.to_text()).collect();
    situations.push("| server | term | 1 | 2 |\n|---|\n| (a) | 2 | 1 | |".to_owned());
    write(&folder.join("situation"), situations.iter())?;
    write(&folder.join("script"), scripts().iter().chain(&tours()?))?;
    let translation = include_str!("../../../../crates/teaching/languages/texts/es/echo.po");
    write(&folder.join("translation"), [translation.to_owned()].iter())?;
    let queries = ["?embed=1&controls=play&theme=dark&panels=events,captions&speed=1%2F50&t=700"];
    write(&folder.join("query"), queries.map(str::to_owned).iter())?;
    let arguments = "--seed\n7\n--until=1.5s\n--seeds\n1..=9\n--set\nservers=3\n--set=batch=on\n";
    write(&folder.join("arguments"), [arguments.to_owned()].iter())
}

/// Each example, a random script that begins like it, and every form of line that it can have.
/// Then as many with `from` and `at`.
fn scripts() -> Vec<String> {
    const LINES_PER_SCRIPT: usize = 12;
    let mut texts = Vec::new();
    for (number, (_, example)) in (0..).zip(script::examples()) {
        texts.extend([(*example).to_owned(), random_script(number)]);
        let first_line = example.lines().next().unwrap_or_default();
        let mut writer = Writer::new(first_line, number);
        for forms in script::line_forms(first_line).chunks(LINES_PER_SCRIPT) {
            texts.push(format!("{first_line}\n{}", writer.fill(&forms.join("\n"))));
        }
    }
    texts.extend((0..script::examples().len()).map(random_timed_script::random_timed_script));
    texts
}

/// The scripts of the tours, which have moves, tasks and solutions.
fn tours() -> io::Result<Vec<String>> {
    let folders = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("../../examples/tours"))?;
    let files = folders.filter_map(|folder| fs::read_dir(folder.ok()?.path()).ok()).flatten();
    let paths = files.flatten().map(|file| file.path());
    let scripts = paths.filter(|path| path.extension().is_some_and(|end| end == "txt"));
    scripts.map(fs::read_to_string).collect()
}

fn message(kind: &str, rest: &str) -> String {
    format!(r#"{{"app":"faultline","v":1,"id":7,"type":"{kind}"{rest}}}"#)
}

/// The library as it is written, in TOML, and the text of a diagram.
fn library_files() -> io::Result<Vec<String>> {
    let sources = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../crates/protocols/src");
    let mut texts = vec![include_str!("../../../../examples/diagram.txt").to_owned()];
    for protocol in fs::read_dir(sources)? {
        let Ok(files) = fs::read_dir(protocol?.path().join("scenarios")) else { continue };
        for file in files {
            let path = file?.path();
            if path.extension().is_some_and(|end| end == "toml") {
                texts.push(fs::read_to_string(path)?);
            }
        }
    }
    Ok(texts)
}

fn write<'a>(folder: &Path, texts: impl Iterator<Item = &'a String>) -> io::Result<()> {
    fs::create_dir_all(folder)?;
    for (number, text) in texts.enumerate() {
        fs::write(folder.join(format!("seed-{number}")), text)?;
    }
    Ok(())
}
