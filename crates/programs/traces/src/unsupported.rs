//! Names well-known formats of traces that are not read, and says what to do instead.

use crate::recognition::{has_key, is_json};

/// If a file is a trace in a well-known binary format: a message that names it.
#[must_use]
pub fn describe_binary(bytes: &[u8]) -> Option<&'static str> {
    const PACKET_CAPTURES: [&[u8]; 4] =
        [b"\xd4\xc3\xb2\xa1", b"\xa1\xb2\xc3\xd4", b"\x4d\x3c\xb2\xa1", b"\n\r\r\n"];
    let contains = |part: &[u8]| bytes.windows(part.len()).take(4_096).any(|it| it == part);
    Some(if PACKET_CAPTURES.iter().any(|magic| bytes.starts_with(magic)) && contains(b"\0") {
        "this is a packet capture (pcap), which Faultline does not read; open it in Wireshark"
    } else if bytes.starts_with(b"go 1.") && contains(b" trace\0") {
        "this is a Go execution trace, which Faultline does not read; open it with go tool trace"
    } else if contains(b"\x0cservice.name\x12") {
        "this is OTLP in Protobuf, which Faultline does not read; export the spans as JSON"
    } else {
        return None;
    })
}

/// The message for a text that no reader accepts, if its format is well known.
pub(crate) fn describe(head: &str) -> Option<&'static str> {
    let has = |keys: &[&str]| is_json(head) && keys.iter().all(|key| has_key(head, key));
    let begins = |starts: &[&str]| starts.iter().any(|it| head.trim_start().starts_with(it));
    let is_from_tlc = begins(&["TLC2 ", "@!@!@STARTMSG"])
        || (begins(&["Error:", "State 1:", "1:"]) && head.contains("<Initial predicate>"));
    Some(if has(&["traceEvents"]) || has(&["ph", "ts", "pid"]) {
        "this is a trace in Chrome's Trace Event format, which Faultline does not read; open it \
         in Perfetto"
    } else if has(&["log", "entries"]) && (has(&["creator"]) || has(&["startedDateTime"])) {
        "this is an HTTP archive (HAR), which Faultline does not read; open it in a browser's \
         developer tools"
    } else if has(&["Segments", "Document"]) || has(&["TraceSummaries"]) {
        "this is an AWS X-Ray trace, which Faultline does not read; export the spans as the JSON \
         of OTLP, Jaeger or Zipkin"
    } else if has(&["traceSegmentId"]) || has(&["segmentId", "serviceCode"]) {
        "this is a SkyWalking trace, which Faultline does not read; export the spans as the JSON \
         of OTLP, Jaeger or Zipkin"
    } else if (has(&["resourceLogs"]) || has(&["resourceMetrics"])) && !has(&["resourceSpans"]) {
        "this is a file of OpenTelemetry logs or metrics, which Faultline does not read; export \
         the spans as the JSON of OTLP, Jaeger or Zipkin"
    } else if has(&["vars", "states"]) {
        "this is an ITF trace of Apalache or Quint, which Faultline does not read; open it in the \
         ITF Trace Viewer"
    } else if is_from_tlc {
        "this is output of the TLA+ model checker TLC, which Faultline does not read; open it in \
         the TLA+ tools"
    } else if has(&["Action", "Package"]) {
        "this is output of go test -json, which Faultline does not read; run the test without \
         -json"
    } else if has(&["ClientId", "Call", "Return"]) {
        "this is a list of Porcupine's operations, which Faultline does not read; write each call \
         and each return as an entry with process, type, f and value"
    } else if has(&["src", "dest", "body"]) {
        "this is a list of Maelstrom's messages, which Faultline does not read; open the test's \
         history.edn or recording.json"
    } else {
        return None;
    })
}
