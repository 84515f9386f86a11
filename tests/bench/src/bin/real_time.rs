//! How many messages `faultline test` carries through one echo node, beside a plain harness in
//! Python with the same node: a JSON object for each number of clients.
//!
//! The node is this program, with the argument `node`; a slower one would be all that is measured.

use cpu_time::ProcessTime;
use faultline_harness::{Console, Options, run};
use serde_json::{Value, json};
use std::io::{BufRead, BufReader, BufWriter, Write, stdin, stdout};
use std::path::Path;
use std::process::Command;

const SECONDS: f64 = 1.0;
/// The best of so many tests counts.
const REPEATS: usize = 3;
const PLAIN_HARNESS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/plain_harness.py");

fn main() {
    if std::env::args().nth(1).as_deref() == Some("node") {
        return echo();
    }
    let node = std::env::current_exe().expect("this program is a file");
    for clients in [1, 10] {
        let best = |test: fn(&Path, u32) -> [f64; 2]| {
            let tests = (0..REPEATS).map(|_| test(&node, clients));
            tests.fold([0.0_f64; 2], |best, it| [best[0].max(it[0]), best[1].max(it[1])])
        };
        let (ours, plain) = (best(faultline), best(python));
        let line = json!({
            "measure": "test.echo",
            "clients": clients,
            "messages_per_s": ours[0] as u64,
            "python_messages_per_s": plain[0] as u64,
            "ratio": (100.0 * ours[0] / plain[0]).round() / 100.0,
            "messages_per_processor_s": ours[1] as u64,
            "python_messages_per_processor_s": plain[1] as u64,
        });
        println!("{line}");
    }
}

/// Messages for each second of the workload, and for each processor second of the harness. The
/// latter includes the check, and the writing of history and recording.
fn faultline(node: &Path, clients: u32) -> [f64; 2] {
    let mut options = Options::default();
    let flags =
        format!("workload=echo node-count=1 rate=1e9 time-limit={SECONDS} concurrency={clients}");
    for (flag, value) in flags.split(' ').filter_map(|flag| flag.split_once('=')) {
        assert_eq!(options.set(flag, &mut || Ok(value.to_owned())), Ok(true));
    }
    (options.program, options.arguments) = (node.to_owned(), vec!["node".into()]);
    options.store = node.with_file_name("real_time_store");
    let started = ProcessTime::now();
    let report = run(&options, Console { log: &mut |_| {}, guard: None }).expect("the node starts");
    let processor_s = started.elapsed().as_secs_f64();
    assert!(report.is_valid(), "{}", report.to_text());
    std::fs::remove_dir_all(&options.store).expect("the test has made it");
    let messages = report.to_json()["net"]["all"]["msg-count"].as_f64().expect("it counts them");
    [messages / SECONDS, messages / processor_s]
}

fn python(node: &Path, clients: u32) -> [f64; 2] {
    let mut python = Command::new("python3");
    python.args([PLAIN_HARNESS, &SECONDS.to_string(), &clients.to_string()]).arg(node).arg("node");
    let output = python.output().expect("Python is on the path");
    let said = serde_json::from_slice::<[f64; 2]>(&output.stdout);
    let [messages, processor_s] = said.expect("it prints its messages and its processor time");
    [messages / SECONDS, messages / processor_s]
}

fn echo() {
    let (mut input, mut output) = (BufReader::new(stdin().lock()), BufWriter::new(stdout().lock()));
    let mut line = String::new();
    while input.read_line(&mut line).is_ok_and(|length| length > 0) {
        let message: Value = serde_json::from_str(&line).expect("a harness writes JSON");
        let (src, dest, body) = (&message["src"], &message["dest"], &message["body"]);
        let (kind, id, echo) =
            (body["type"].as_str().unwrap_or(""), &body["msg_id"], &body["echo"]);
        let body = format!(r#"{{"type":"{kind}_ok","in_reply_to":{id},"echo":{echo}}}"#);
        let _ = writeln!(output, r#"{{"src":{dest},"dest":{src},"body":{body}}}"#);
        if input.buffer().is_empty() {
            let _ = output.flush();
        }
        line.clear();
    }
}
