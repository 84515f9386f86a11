//! Small traces of our own in each format, and what they become.

mod etcd;
mod final_reads;
mod histories;
mod plain_logs;
mod services;
mod logs;
mod other_files;
mod spans;

use faultline_foreign::recording::{Action, Recording};
use faultline_foreign::{Fault, Validity};
use faultline_traces::{Imported, NEEDS_EXPRESSION, Options, import, recognise};
use serde_json::{Value, json};

const LOG: &str = "\
a {\"a\":1}\nasks b\nc {\"c\":1}\ntells b\nb {\"b\":2, \"a\":1, \"c\":1}\nanswers\n\
b {\"b\":1, \"a\":1, \"c\":1}\nhears both\na {\"a\":2, \"b\":2, \"c\":1}\nhears b\n";

const HISTORY: &str = "\
{:process 0, :type :invoke, :f :write, :value 1, :time 1000000}
{:process 0, :type :ok, :f :write, :value 1, :time 3000000}
{:process :nemesis, :type :info, :f :start, :time 3500000}
{:process 1, :type :invoke, :f :read, :value nil, :time 4000000}
{:process 1, :type :ok, :f :read, :value 1, :time 9000000}
";

fn read(text: &str) -> Imported {
    assert!(recognise(text), "{text}");
    import(text, "t", &Options::default()).expect(text)
}

fn error(text: &str, options: &Options) -> String {
    import(text, "t", options).expect_err(text)
}

#[track_caller]
fn assert_remark(recording: &Recording, part: &str) {
    assert!(recording.remarks.iter().any(|it| it.contains(part)), "{:?}", recording.remarks);
}

fn names(recording: &Recording) -> Vec<&str> {
    recording.nodes.iter().map(|node| node.name.as_str()).collect()
}

fn with_expression(expression: &str) -> Options {
    Options { expression: Some(expression.to_owned()), ..Options::default() }
}

/// Each message as `sender>receiver type sent..arrives`.
fn messages(recording: &Recording) -> Vec<String> {
    let name = |node: &u32| &recording.nodes[*node as usize].name;
    let all = recording.events.iter().filter_map(|event| match &event.action {
        Action::Send { node, to, kind, arrives_us: Some(arrives), .. } => {
            Some(format!("{}>{} {kind} {}..{arrives}", name(node), name(to), event.at_us))
        }
        _ => None,
    });
    all.collect()
}

/// Each entry as `time node: text`.
fn entries(recording: &Recording) -> Vec<String> {
    let all = recording.events.iter().filter_map(|event| match &event.action {
        Action::Log { node, text } => {
            Some(format!("{} {}: {text}", event.at_us, recording.nodes[*node as usize].name))
        }
        _ => None,
    });
    all.collect()
}

#[test]
fn a_log_in_any_order_has_direct_messages_only() {
    let Imported { recording, events, .. } = read(LOG);
    let wanted =
        ["a>b message 10000..19999", "c>b message 10000..19998", "b>a message 30000..39999"];
    assert_eq!(messages(&recording), wanted);
    assert_eq!((events, recording.nodes.len(), recording.is_timed), (5, 3, false));
    assert_eq!(read(&recording.to_json()).recording, recording);
}

#[test]
fn every_way_to_write_a_log_gives_the_same_recording() {
    let pairs: Vec<[&str; 2]> = LOG.lines().collect::<Vec<_>>().as_chunks().0.to_vec();
    let written = |write: fn(&str, &str) -> String| -> String {
        pairs.iter().map(|[clock, text]| write(clock, text)).collect()
    };
    let in_one_line = written(|clock, text| format!("[/x] {clock} {text}\n"));
    for text in [
        format!("\u{feff}\r\n{}", LOG.replace('\n', "  \r\n")),
        format!("(?<host>\\S*) (?<clock>{{.*}})\\n(?<event>.*)\n\n{LOG}"),
        format!("(?<host>\\w{{1,3}}) (?<clock>{{.*}})\\n(?<event>.*)\n{LOG}"),
        written(|clock, text| format!("{text}\n{clock}\n")),
        written(|clock, text| format!("1700000000 {clock}\n{text}\n\n")),
        format!("\\[\\/[[x]\\] (?<host>\\S+) (?<clock>.*\\}}) (?<event>.*)\n\n{in_one_line}"),
    ] {
        assert_eq!(read(&text).recording, read(LOG).recording, "{text}");
    }
    assert!(recognise(&in_one_line));
    assert!(error(&in_one_line, &Options::default()).starts_with(NEEDS_EXPRESSION));
}

#[test]
fn an_expression_finds_entries_between_many_other_lines() {
    let noise = |count| "noise\n".repeat(count);
    let text: String = (1..=40).map(|n| format!("{}a {{\"a\":{n}}}\ntext\n", noise(n))).collect();
    let options = with_expression(r"^(?<host>a) (?<clock>{.*})\n(?<event>.*)");
    let imported = import(&text, "t", &options).expect("it is sound");
    assert_eq!(imported.events, 40);
    assert_remark(&imported.recording, "820 lines are left out, first line 1:");
}

#[test]
fn one_of_several_runs_is_chosen() {
    let text = format!("=== first ===\n{LOG}\n=== second ===\nz {{\"z\":1}}\nalone\n");
    let first = read(&text);
    assert_eq!((first.runs, first.events), (2, 5));
    let run = |run| Options { run: Some(run), ..Options::default() };
    let second = import(&text, "t", &run(2)).expect("it is there").recording;
    assert_eq!(second.remarks[0], "This is run 2 of 2 in the log: second.");
    assert!(error(&text, &run(3)).starts_with("there is no run 3"));
}

#[test]
fn a_wrong_log_is_refused_with_its_line() {
    for (text, cause) in [
        (format!("{LOG}{LOG}"), "lines 1 and 11 are both event 1 of “a”"),
        (LOG.replace("\"c\":1}\nanswers", "\"c\":-1}\nanswers"), "line 5: {"),
        (LOG.replace("a {\"a\":1}", "a {\"a\":1, \"b\":1}"), "each come before the other"),
        ((0..300).map(|n| format!("h{n} {{\"h{n}\":1}}\nx\n")).collect(), "more than 256 nodes"),
    ] {
        let error = error(&text, &Options::default());
        assert!(error.contains(cause), "{error}");
    }
    let one_line = "a {\"a\":1} ".repeat(5_000);
    for (text, expression, cause) in [
        (LOG, r"(?<host>\S*) (?<clock>{.*})", "lacks the group (?<event>"),
        (LOG, r"(?=a)(?<host>a)(?<clock>b)(?<event>c)", "cannot be used"),
        (LOG, r"(?<host>(a{99}){99})(?<clock>b)(?<event>c)", "cannot be used"),
        (&"a".repeat(5_000), r"(?<host>(a*)*b)(?<clock>b)(?<event>c)", "matches no entry"),
        (&"x".repeat(4 << 20), r"(?<host>.{0,400})(?<clock>@)(?<event>x)", "take too long"),
        (&one_line, r"(?<host>a) (?<clock>{.*?})(?<event>.*z)?", "a line of its own"),
    ] {
        let error = error(text, &with_expression(expression));
        assert!(error.contains(cause), "{error}");
    }
}

#[test]
fn a_log_whose_messages_would_fill_the_memory_is_refused() {
    let first = (0..130).map(|n| format!("h{n} {{\"h{n}\":1}}\n{}\n", "x".repeat(4_096)));
    let second = (0..130).map(|n| {
        let counts = (0..130).map(|of| format!("\"h{of}\":{}", 1 + u8::from(of == n)));
        format!("h{n} {{{}}}\nhears all\n", counts.collect::<Vec<_>>().join(","))
    });
    let error = error(&first.chain(second).collect::<String>(), &Options::default());
    assert!(error.starts_with("with its messages the log has more than"), "{error}");
}

/// A front end calls a database, whose clock is wrong by so much. The id, the parent, the service,
/// the kind, the start and the duration.
fn spans(skew_us: u64) -> [(&'static str, &'static str, &'static str, &'static str, u64, u64); 3] {
    [
        ("c3", "b2", "db", "server", 5_000_300 - skew_us, 400),
        ("a1", "", "web", "server", 5_000_000, 1_000),
        ("b2", "a1", "web", "client", 5_000_100, 800),
    ]
}

fn zipkin(skew_us: u64) -> Value {
    let span =
        |(id, parent, service, kind, start, duration): (&str, &str, &str, &str, u64, u64)| {
            // The server shares the id of its client.
            let (id, parent) = if service == "db" { (parent, "a1") } else { (id, parent) };
            json!({
                "traceId": "1", "id": id, "parentId": parent, "name": "get", "timestamp": start,
                "kind": kind.to_uppercase(), "duration": duration,
                "localEndpoint": { "serviceName": service },
            })
        };
    spans(skew_us).into_iter().map(span).collect()
}

const CALL: [&str; 2] = ["web>db get 101..301", "db>web reply 701..901"];

#[test]
fn a_call_is_two_messages_in_every_format_of_spans() {
    let jaeger = spans(0).map(|(id, parent, service, _, start, duration)| {
        json!({
            "traceID": "1", "spanID": id, "operationName": "get", "processID": service,
            "references": [{ "refType": "CHILD_OF", "spanID": format!("00{parent}") }],
            "startTime": start, "duration": duration,
        })
    });
    let processes = json!({ "web": { "serviceName": "web" }, "db": { "serviceName": "db" } });
    let jaeger = json!({ "spans": jaeger, "processes": processes });
    let otlp = spans(0).map(|(id, parent, service, kind, start, duration)| {
        let span = json!({
            "traceId": "1", "spanId": id.to_uppercase(), "parentSpanId": parent, "name": "get",
            "kind": if kind == "server" { 2 } else { 3 },
            "startTimeUnixNano": format!("{start}000"),
            "endTimeUnixNano": format!("{}000", start + duration),
        });
        let name = json!({ "key": "service.name", "value": { "stringValue": service } });
        let (resource, scopes) = (json!({ "attributes": [name] }), json!([{ "spans": [span] }]));
        json!({ "resourceSpans": [{ "resource": resource, "scopeSpans": scopes }] }).to_string()
    });
    for (source, text) in [
        ("zipkin", format!("{:#}", zipkin(0))),
        ("zipkin", json!([zipkin(0)]).to_string()),
        ("jaeger", jaeger.to_string()),
        ("jaeger", json!({ "data": [jaeger] }).to_string()),
        ("opentelemetry", otlp.join("\n")),
    ] {
        let Imported { recording, events, .. } = read(&text);
        assert_eq!(messages(&recording), CALL, "{text}");
        assert_eq!((recording.source.as_str(), events, recording.remarks.len()), (source, 3, 0));
    }
}

#[test]
fn a_call_that_a_clock_puts_before_its_caller_is_moved() {
    let recording = read(&zipkin(60_000).to_string()).recording;
    assert_eq!(messages(&recording), CALL);
    assert!(recording.remarks[0].starts_with("Calls that were moved"));
}

#[test]
fn a_producer_gets_no_reply_and_a_circle_of_parents_ends() {
    let queued = zipkin(0).to_string().replace("CLIENT", "PRODUCER");
    assert_eq!(messages(&read(&queued).recording), CALL[..1]);
    for parent in ["b2", "ff"] {
        let text =
            zipkin(0).to_string().replace(r#""parentId":"""#, &format!(r#""parentId":"{parent}""#));
        let imported = read(&text);
        assert_eq!(imported.events, 3);
        assert!(imported.recording.remarks.iter().any(|it| it.contains("not in the file: 1")));
    }
}

#[test]
fn a_history_has_its_times_and_its_verdict() {
    let right = read(HISTORY).recording;
    let times: Vec<u64> = right.events.iter().map(|event| event.at_us).collect();
    assert_eq!((times, right.is_timed), (vec![1, 2_000, 3_000, 8_000], true));
    assert_eq!(right.verdict.expect("it is checked").validity, Validity::Valid);
    let wrong = read(&HISTORY.replace(":read, :value 1", ":read, :value 2")).recording;
    let finding = &wrong.verdict.expect("it is checked").findings[0];
    let found = (finding.fault, finding.at_us, finding.node.as_deref());
    assert_eq!(found, (Fault::NotLinearizable, 8_000, Some("process 1")));
    assert!(finding.text.ends_with("up to line 5."), "{finding:?}");
}

#[test]
fn processes_that_replace_each_other_share_a_client() {
    let entry = |process: u32, kind: &str| {
        format!("{}\n", json!({ "process": process, "type": kind, "f": "write", "value": 1 }))
    };
    let text: String = (0..300).map(|n| entry(n, "invoke") + &entry(n, "info")).collect();
    let recording = read(&text).recording;
    assert_eq!((recording.nodes.len(), recording.is_timed), (1, false));
}

#[test]
fn other_files_are_not_taken_for_traces() {
    for text in [
        r#"{"format":1,"protocol":"raft","version":1,"seed":1,"config":{"servers":3}}"#,
        "format = 1\nprotocol = \"raft\"\nconfig = { servers = 3 }\ntitle = \"To :invoke\"\n",
        "https://example.org/#p=raft",
        "1: p1 p2\n2: r1 r2\np1 -> r2\n",
        "1. Crash n1\n2. Restart n1\n",
        "100 1 2\n200 2 3\n",
        "12:00:00 lunch\n13:00:00 lecture 5\n",
        "",
    ] {
        assert!(!recognise(text), "{text}");
    }
}

#[test]
fn a_damaged_trace_is_refused_or_gives_a_recording_that_opens() {
    let mut read_count = 0;
    let huge = zipkin(0).to_string().replace("5000300", "18446744073709551615");
    let samples = [
        LOG,
        HISTORY,
        spans::OF_NODE,
        spans::OF_COLLECTOR,
        histories::OF_KAFKA,
        etcd::ELECTION,
        plain_logs::LAB,
        plain_logs::OF_GO,
        services::REPLICAS,
        services::ZIPKIN_V1,
    ];
    for text in samples.map(str::to_owned).into_iter().chain([zipkin(900).to_string(), huge]) {
        for at in (0..text.len()).step_by(1 + text.len() / 300) {
            let (before, after) = (&text[..at], &text[at + 1..]);
            for middle in ["", "9", "\n", "\"", "é", "99999999999"] {
                let damaged = [before, middle, after].concat();
                if let Ok(Imported { recording, .. }) = import(&damaged, "t", &Options::default()) {
                    assert_eq!(Recording::from_json(&recording.to_json()), Ok(recording));
                    read_count += 1;
                }
            }
        }
    }
    assert!(read_count > 1_000, "{read_count}");
}
