//! Spans as consoles print them, messages through queues, and calls of which one side has no span.

use super::{assert_remark, error, messages, names, read};
use faultline_traces::{Options, import};
use serde_json::{Value, json};

/// Every sample has this call of `web` to `api`, on the first of March 2024 at noon.
const CALL: [&str; 2] = ["web>api serve 1..2001", "api>web reply 7001..9001"];
const NOON_US: u64 = 1_709_294_400_000_000;

pub(super) const OF_NODE: &str = "Listening on 8080
{
  resource: { attributes: { 'service.name': 'api', args: [Array] } },
  traceId: 'a1',
  parentSpanContext: { traceId: 'a1', spanId: 'b1', traceState: undefined },
  traceState: TraceState { _internalState: Map(1) { 'k' => 'v' } },
  name: 'serve', id: 'b2', kind: 1, timestamp: 1709294400002000, duration: 5000.25,
  attributes: { sql: 'it\\'s\\n' +
    \"long\" },
  events: [ { name: 'hit', time: [ 1709294400, 3000000 ] }, ... 2 more items ]
}
{
  resource: { attributes: { 'service.name': 'web' } },
  traceId: 'a1', parentId: undefined, name: 'ask', id: 'b1', kind: 2,
  timestamp: 1709294400000000, duration: 9000, status: { code: 0 }, links: []
}
";

pub(super) const OF_COLLECTOR: &str = "2024-03-01T12:00:01.000Z\tinfo\tResourceSpans #0
Resource attributes:
     -> service.name: Str(web)
Span #0
    Trace ID       : a1
    Parent ID      :
    ID             : b1
    Name           : ask
    Kind           : Client
    Start time     : 2024-03-01 13:00:00 +0100 CET
    End time       : 2024-03-01 12:00:00.009 +0000 UTC
ResourceSpans #1
Resource attributes:
     -> service.name: Str(api)
Span #0
    Trace ID       : a1
    Parent ID      : b1
    ID             : b2
    Name           : serve
    Kind           : Server
    Start time     : 2024-03-01 12:00:00.002 +0000 UTC
    End time       : 2024-03-01 12:00:00.007 +0000 UTC
Events:
SpanEvent #0
     -> Name: hit
     -> Timestamp: 2024-03-01 12:00:00.003 +0000 UTC
";

/// One side of the call.
struct Side {
    service: &'static str,
    name: &'static str,
    kind: &'static str,
    id: &'static str,
    parent: &'static str,
    start_ms: u64,
    end_ms: u64,
}

const SIDES: [Side; 2] = [
    Side {
        service: "api",
        name: "serve",
        kind: "Server",
        id: "b2",
        parent: "b1",
        start_ms: 2,
        end_ms: 7,
    },
    Side {
        service: "web",
        name: "ask",
        kind: "Client",
        id: "b1",
        parent: "00",
        start_ms: 0,
        end_ms: 9,
    },
];

fn date(ms: u64) -> String {
    format!("2024-03-01T12:00:00.{ms:03}Z")
}

fn nanos(ms: u64) -> u64 {
    (NOON_US + ms * 1_000) * 1_000
}

fn of_python(it: &Side) -> String {
    let span = json!({
        "name": it.name, "context": { "trace_id": "0xa1", "span_id": format!("0x{}", it.id) },
        "kind": format!("SpanKind.{}", it.kind.to_uppercase()),
        "parent_id": format!("0x{}", it.parent),
        "start_time": date(it.start_ms), "end_time": date(it.end_ms), "attributes": { "rate": 0.5 },
        "resource": { "attributes": { "service.name": it.service } },
    });
    format!("{span:#}\n")
}

fn of_go(it: &Side) -> String {
    let span = json!({
        "Name": it.name, "SpanContext": { "TraceID": "a1", "SpanID": it.id },
        "Parent": { "TraceID": "a1", "SpanID": it.parent },
        "SpanKind": if it.kind == "Server" { 2 } else { 3 }, "Links": null,
        "StartTime": format!("2024-03-01T06:30:00.{:03}-05:30", it.start_ms),
        "EndTime": date(it.end_ms),
        "Resource": [{ "Key": "service.name", "Value": { "Type": "STRING", "Value": it.service } }],
    });
    format!("{span}\n")
}

fn of_php(it: &Side) -> String {
    let span = json!([{
        "name": it.name, "context": { "trace_id": "a1", "span_id": it.id },
        "parent_span_id": it.parent,
        "kind": format!("KIND_{}", it.kind.to_uppercase()),
        "resource": { "service.name": it.service },
        "start": nanos(it.start_ms), "end": nanos(it.end_ms),
    }]);
    format!("{span:#}\n")
}

fn of_java(it: &Side) -> String {
    let span = json!({
        "traceId": "a1", "spanId": it.id, "parentSpanId": it.parent, "name": it.name,
        "kind": format!("SPAN_KIND_{}", it.kind.to_uppercase()),
        "startTimeUnixNano": nanos(it.start_ms), "endTimeUnixNano": nanos(it.end_ms),
    });
    format!("[main] INFO OtlpJsonLoggingSpanExporter - {}\n", resource(it.service, span))
}

fn of_dotnet(Side { service, name, kind, id, parent, start_ms, end_ms }: &Side) -> String {
    format!(
        "Activity.TraceId:      a1\nActivity.SpanId:       {id}\nActivity.ParentSpanId: {parent}\n\
         Activity.DisplayName:  {name}\nActivity.Kind:         {kind}\nActivity.StartTime:    {}\n\
         Activity.Duration:     00:00:00.00{}0000\nResource associated with Activity:\n    \
         service.name: {service}\n\n",
        date(*start_ms),
        end_ms - start_ms
    )
}

fn of_rust(Side { service, name, kind, id, parent, start_ms, end_ms }: &Side) -> String {
    format!(
        "Spans\nResource\n\t ->  service.name=String(Static(\"{service}\"))\nSpan #0\n\
         \tInstrumentation Scope\n\t\tName : \"library\"\n\n\tName : {name}\n\tTraceId : a1\n\
         \tSpanId : {id}\n\tParentSpanId: {parent}\n\tKind : {kind}\n\
         \tStart time: 2024-03-01 12:00:00.00{start_ms}\n\
         \tEnd time: 2024-03-01 12:00:00.00{end_ms}\n"
    )
}

fn of_cpp(Side { service, name, kind, id, parent, start_ms, end_ms }: &Side) -> String {
    format!(
        "{{\n  name          : {name}\n  trace_id      : a1\n  span_id       : {id}\n  \
         parent_span_id: {parent}\n  start         : {}\n  duration      : {}000000\n  \
         span kind     : {kind}\n  events        : \n  links         : \n  resources     : \n\
         \tservice.name: {service}\n}}\n",
        nanos(*start_ms),
        end_ms - start_ms
    )
}

fn of_ruby(Side { service, name, kind, id, parent, start_ms, end_ms }: &Side) -> String {
    format!(
        "#<struct OpenTelemetry::SDK::Trace::SpanData\n name=\"{name}\",\n kind=:{},\n \
         parent_span_id=\"{parent}\",\n start_timestamp={},\n end_timestamp={},\n resource=\n  \
         #<Resource\n   @attributes=\n    {{\"service.name\"=>\"{service}\"}}>,\n \
         instrumentation_scope=#<struct name=\"library\">,\n span_id=\"{id}\",\n \
         trace_id=\"a1\">\n",
        kind.to_lowercase(),
        nanos(*start_ms),
        nanos(*end_ms)
    )
}

#[test]
fn a_call_is_the_same_from_the_console_exporter_of_every_language() {
    let exporters = [of_python, of_go, of_php, of_java, of_dotnet, of_rust, of_cpp, of_ruby];
    for (place, exporter) in exporters.iter().enumerate() {
        // The other side is written in the same language, and then in another one.
        for other in [exporter, &exporters[(place + 1) % exporters.len()]] {
            let text = exporter(&SIDES[0]) + &other(&SIDES[1]);
            let recording = read(&text).recording;
            assert_eq!(
                (messages(&recording), recording.remarks),
                (CALL.map(String::from).into(), vec![]),
                "{text}"
            );
        }
    }
    for text in [OF_NODE, OF_COLLECTOR] {
        let recording = read(text).recording;
        assert_eq!(messages(&recording), CALL, "{text}");
        assert!(recording.to_json().contains(r#""at_us":3001,"do":"log","node":1,"text":"hit""#));
    }
}

#[test]
fn what_a_console_has_between_its_spans_is_left_out_with_a_remark() {
    let [server, client] = SIDES.each_ref().map(of_python);
    let log_record = r#"{"body":"hello","trace_id":"0xa1","span_id":"0xb2","timestamp":"2024"}"#;
    let text = format!("[INFO] ready {{\n{server}{log_record}\n{client}").replace("0.5", "NaN,");
    let in_containers: String = text.lines().map(|line| format!("shop-1  | {line}\n")).collect();
    for text in [text, in_containers] {
        let recording = read(&text).recording;
        assert_eq!(messages(&recording), CALL, "{text}");
        assert_eq!(recording.remarks, ["2 lines are left out, first line 1: there is no span."]);
    }
    let java = "INFO LoggingSpanExporter - 'GET /' : a1 b1 SERVER [tracer: tomcat]";
    assert!(error(java, &Options::default()).contains("OTEL_TRACES_EXPORTER=logging-otlp"));
}

#[test]
fn a_file_that_is_cut_off_anywhere_gives_its_whole_records() {
    let whole: String = SIDES.iter().map(of_go).collect();
    for next in [of_go(&SIDES[0]), of_python(&SIDES[0])] {
        for length in 1..next.trim_end().len() {
            let recording = read(&format!("{whole}{}", &next[..length])).recording;
            assert_eq!(messages(&recording), CALL);
            assert_remark(&recording, "cut off in the record that begins in line 3");
        }
    }
    let line = of_go(&SIDES[0]);
    for (start, remark) in [(&line[..30], "is damaged"), (&line[30..60], "there is no span")] {
        let recording = read(&format!("{start}\n{whole}")).recording;
        assert_eq!(messages(&recording), CALL);
        assert_remark(&recording, "Line 1 is left out");
        assert_remark(&recording, remark);
    }
    let alone = error(&line[..line.len() - 9], &Options::default());
    assert_eq!(alone, "line 1: the JSON stops before its end; is the file cut off?");
    let twice = read(&whole.repeat(2)).recording;
    assert_eq!(messages(&twice), CALL);
    assert_remark(&twice, "repeat an earlier one, and are left out: 2");
}

fn resource(service: &str, span: Value) -> Value {
    let name = json!({ "key": "service.name", "value": { "stringValue": service } });
    json!({ "resource": { "attributes": [name] }, "scopeSpans": [{ "spans": [span] }] })
}

/// A line of OTLP with a span that is the only one of its trace, and has these further keys.
fn otlp(
    service: &str,
    id: &str,
    kind: u8,
    [start_ms, end_ms]: [u64; 2],
    mut span: Value,
) -> String {
    (span["traceId"], span["spanId"], span["name"]) = (id.into(), id.into(), "orders".into());
    span["kind"] = kind.into();
    span["startTimeUnixNano"] = nanos(start_ms).into();
    span["endTimeUnixNano"] = nanos(end_ms).into();
    format!("{}\n", json!({ "resourceSpans": [resource(service, span)] }))
}

fn links(ids: &[&str]) -> Value {
    let links: Value = ids.iter().map(|id| json!({ "traceId": id, "spanId": id })).collect();
    json!({ "links": links })
}

#[test]
fn each_link_of_a_consumer_is_a_message() {
    let sent = otlp("web", "a", 4, [1, 2], json!({})) + &otlp("app", "b", 4, [3, 4], json!({}));
    let batch = sent.clone() + &otlp("job", "c", 5, [6, 9], links(&["a", "b", "f"]));
    let recording = read(&batch).recording;
    assert_eq!(messages(&recording), ["web>job orders 1..5001", "app>job orders 2001..5001"]);
    assert_remark(&recording, "their other span is not here: 1");
    let waiting = read(&(sent + &otlp("web", "c", 5, [0, 9], links(&["a"])))).recording;
    assert_eq!(messages(&waiting), ["web>web orders 1001..9001"]);
    assert_remark(&waiting, "the sender does not name it: 1");
    let alone = import(&batch, "t", &Options { run: Some(3), ..Options::default() });
    assert_remark(&alone.expect("it is there").recording, "their other span is not here: 3");
}

#[test]
fn a_reference_of_jaeger_to_another_trace_is_a_message() {
    let trace = |id: &str, service: &str, start: u64, references: Value| {
        let span = json!({
            "traceID": id, "spanID": id, "operationName": "mail", "references": references,
            "startTime": start, "duration": 10, "processID": "p1",
        });
        json!({ "spans": [span], "processes": { "p1": { "serviceName": service } } })
    };
    let follows = json!([{ "refType": "FOLLOWS_FROM", "traceID": "a", "spanID": "a" }]);
    let file =
        json!({ "data": [trace("a", "web", 100, json!([])), trace("b", "job", 300, follows)] });
    let recording = read(&file.to_string()).recording;
    assert_eq!(
        (messages(&recording), recording.remarks),
        (vec!["web>job mail 1..201".into()], vec![])
    );
}

#[test]
fn a_database_or_a_broker_without_spans_is_a_node() {
    let with = |key: &str, value: &str| {
        let attribute = json!({ "key": key, "value": { "stringValue": value } });
        json!({ "attributes": [attribute] })
    };
    let (query, answer) = ("web>redis orders 1..2", "redis>web reply 2000..2001");
    for (kind, attribute, wanted) in [
        (3, with("db.system", "redis"), &[query, answer][..]),
        (1, with("db.system.name", "redis"), &[query, answer]),
        (3, with("url.full", "https://me:secret@redis/path"), &[query, answer]),
        (4, with("messaging.system", "redis"), &[query]),
        (5, with("messaging.system", "redis"), &["redis>web orders 0..1"]),
    ] {
        let recording = read(&otlp("web", "a", kind, [0, 2], attribute)).recording;
        assert_eq!(messages(&recording), wanted);
        assert_remark(&recording, "drawn from the span of one side");
    }
    let client = |id: &str, parent: &str, remote: &str| {
        json!({
            "traceId": "a", "id": id, "parentId": parent, "kind": "CLIENT", "timestamp": 5,
            "duration": 9,
            "localEndpoint": { "serviceName": "web" }, "remoteEndpoint": { "serviceName": remote },
        })
    };
    let nested = read(&json!([client("1", "", "pool"), client("2", "1", "postgres")]).to_string());
    assert_eq!(names(&nested.recording), ["web", "postgres"]);
    let many: Value = (1..=300).map(|n| client(&n.to_string(), "", &format!("db{n}"))).collect();
    assert_remark(&read(&many.to_string()).recording, "no space for another node: 45");
}

#[test]
fn of_traces_from_several_days_the_fullest_day_is_shown() {
    const DAY_MS: u64 = 86_400_000;
    let span = |(id, at_ms): (&str, u64)| otlp(id, id, 1, [at_ms, at_ms + 1], json!({}));
    let text = [("a", 0), ("b", 3 * DAY_MS), ("c", 3 * DAY_MS + 5)].map(span).concat();
    let recording = read(&text).recording;
    assert_eq!(names(&recording), ["b", "c"]);
    assert_remark(&recording, "without 1 trace of other days");
}
