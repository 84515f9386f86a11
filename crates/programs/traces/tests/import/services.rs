//! Which spans belong to which node and to which trace.

use super::{assert_remark, messages, names, read, spans};
use serde_json::json;

pub(super) const REPLICAS: &str = include_str!("samples/replicas-of-one-service.json");
pub(super) const ZIPKIN_V1: &str = include_str!("samples/zipkin-v1-no-tags.json");
const SHORT_ID: &str = include_str!("samples/zipkin-64-128.json");
const CALL: [&str; 2] = ["shop>stock get 1..101", "stock>shop reply 801..901"];

#[test]
fn replicas_are_separate_nodes_or_a_remark_says_that_their_call_is_missing() {
    let with_key = |key| read(&REPLICAS.replace("service.instance.id", key)).recording;
    for key in ["service.instance.id", "host.name", "k8s.pod.name", "process.pid"] {
        let wanted = ["kv-0>kv-1 answer 1..2001", "kv-1>kv-0 reply 8001..10001"];
        assert_eq!(messages(&with_key(key)), wanted, "{key}");
    }
    assert_remark(&with_key("colour"), "they stay in one service");
}

#[test]
fn replicas_are_told_apart_in_every_format() {
    let process = |host| json!({ "serviceName": "kv", "tags": [{ "key": "ip", "value": host }] });
    let span = |id, parent, start| {
        json!({
            "traceID": "1", "spanID": id, "parentSpanID": parent, "processID": id,
            "operationName": "get", "startTime": start, "duration": 1,
        })
    };
    let jaeger = json!({
        "spans": [span("a", "", 1), span("b", "a", 2)],
        "processes": { "a": process("web"), "b": process("api") },
    });
    let zipkin = |text: &str| {
        let text = text.replace("shop", "web").replace("stock", "api");
        text.replace(r#""serviceName":"#, r#""serviceName": "kv", "ipv4":"#)
    };
    for text in [
        jaeger.to_string(),
        zipkin(SHORT_ID),
        zipkin(ZIPKIN_V1),
        spans::OF_NODE.replace("'service.name':", "'service.name': 'kv', 'host.name':"),
        spans::OF_COLLECTOR.replace("service.name:", "service.name: Str(kv)\n -> host.name:"),
    ] {
        let recording = read(&text).recording;
        assert_eq!(names(&recording), ["kv web", "kv api"], "{text}");
        assert_eq!(recording.message_count(), 2, "{text}");
    }
}

#[test]
fn a_trace_id_that_was_cut_to_64_bits_stays_in_its_trace() {
    for text in [SHORT_ID, &SHORT_ID.replace("aaaaaaaaaaaaaaaa", "00aaaaaaaaaaaaaa")] {
        let imported = read(text);
        assert_eq!(messages(&imported.recording), CALL);
        assert_eq!(imported.runs, 1);
    }
    assert_eq!(read(&SHORT_ID.replace("\"aaaa", "\"ccccccccccccccccaaaa")).runs, 2);
}

#[test]
fn version_1_of_zipkin_has_calls_and_one_way_messages() {
    let with_tags = ZIPKIN_V1.replace(r#""name""#, r#""binaryAnnotations": [], "name""#);
    let thrift =
        ZIPKIN_V1.replace("endpoint", "host").replace("Id", "_id").replace("Name", "_name");
    let one_way = ZIPKIN_V1.replace("\"ss\"", "\"done\"").replace("\"cr\"", "\"done\"");
    let queued = one_way.replace("\"cs\"", "\"ms\"").replace("\"sr\"", "\"mr\"");
    for (text, count) in
        [(ZIPKIN_V1, 2), (&with_tags, 2), (&thrift, 2), (&one_way, 1), (&queued, 1)]
    {
        assert_eq!(messages(&read(text).recording), CALL[..count], "{text}");
    }
}
