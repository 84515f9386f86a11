//! Which files are Faultline's own, and so no traces, though they have something like a clock.

use faultline_teaching::course::{FileKind, Progress};

#[test]
fn scenarios_courses_and_progress_are_own_files_even_if_damaged() {
    let progress = Progress::default().to_text() + "\n{\"n1\":2}";
    for text in [
        "// note\n{\"protocol\": \"raft\", \"config\": {\"servers\": 3}}",
        "// note\n{\"Protocol\": \"raft\", \"config\": {\"servers\": 3} ]",
        "protocol = 'raft'\ntitle = 'At {\"n1\":2}'",
        "title = 'At {\"n1\":2}'\r\nprotocol = 'raft'\r\n[[",
        "title = 'At {\"n1\":2}'",
        "{ /* a course */ \"title\": \"{}\", \"items\": [], \"more\": {\"n1\":2} }",
        "See https://example.org/#p=raft\nIt has {\"n1\":2}.",
        &progress,
    ] {
        assert!(FileKind::is_own(text.as_bytes()), "{text}");
    }
}

#[test]
fn traces_are_not_even_if_they_name_a_protocol() {
    for text in [
        include_str!("../../../examples/order.log"),
        include_str!("../../../examples/stale-read.jsonl"),
        "a {\"a\":1}\nasks https://example.org/#top with protocol = tcp\n",
        "{\"process\":0,\"type\":\"invoke\",\"protocol\":1}\n{\"process\":0,\"type\":\"ok\"}",
        "{:process 0, :type :invoke, :f :read, :protocol :tcp}",
        "#jepsen.history.Op{:process 0, :type :invoke, :f :read}",
        "[{\"traceId\":\"1\",\"id\":\"1\",\"tags\":{\"protocol\":\"http\"}}]",
        "{\"recording\":1,\"nodes\":[],\"events\":[]}",
    ] {
        assert!(!FileKind::is_own(text.as_bytes()), "{text}");
    }
}
