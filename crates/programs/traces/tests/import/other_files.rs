//! Results, and recordings that are damaged.

use super::{LOG, error, read};
use faultline_traces::{Options, describe_binary, describe_output, recognise, without_cut_letter};

#[test]
fn results_are_no_traces_and_say_where_their_run_is() {
    for text in [
        "{:stats {:count 2},\n :workload {:op {:process 0, :type :invoke}},\n :valid? false}",
        r#"{"stats":{"count":2},"findings":[{"at_us":1,"node":"n0"}],"valid?":true}"#,
    ] {
        assert!(!recognise(text) && describe_output(text).is_some(), "{text}");
        assert!(error(text, &Options::default()).contains("give their folder to faultline open"));
    }
}

#[test]
fn a_damaged_recording_is_explained_in_our_words() {
    let sound = read(LOG).recording.to_json();
    for (text, cause) in [
        (sound[..sound.len() - 9].to_owned(), "it is cut off"),
        (sound.replace("\"timed\":false", "\"timed\":0"), "“timed” must be true or false"),
        (sound.replacen("\"server\"", "\"host\"", 1), "node 1 needs a name and a class"),
        (sound.replacen("\"log\"", "\"sing\"", 1), "event 1 needs at_us"),
        (sound.replace("\"recording\":1", "\"recording\":2"), "has format 2"),
        (sound.replacen("\"to\":2", "\"to\":7", 1), "there is no node 7"),
    ] {
        let refused = error(&text, &Options::default());
        assert!(refused.contains(cause), "{refused}");
    }
}

#[test]
fn a_letter_that_is_cut_in_two_is_left_out() {
    assert_eq!(without_cut_letter(&"a€".as_bytes()[..3]), b"a");
    assert_eq!(without_cut_letter(b"\xe9 a"), b"\xe9 a");
}

#[test]
fn a_well_known_format_that_is_not_read_is_named() {
    for (text, name) in [
        (r#"{"traceEvents":[]}"#, "Chrome"),
        (r#"[{"name":"a","ph":"B","ts":1,"pid":1}]"#, "Chrome"),
        (r#"{"log":{"creator":{},"entries":[]}}"#, "HAR"),
        (r#"{"Traces":[{"Segments":[{"Document":"{}"}]}]}"#, "X-Ray"),
        (r#"{"traceId":"1","traceSegmentId":"2","spans":[{"startTime":1}]}"#, "SkyWalking"),
        (r#"{"resourceLogs":[{"traceId":"1"}]}"#, "logs or metrics"),
        ("State 1: <Initial predicate>\n/\\ x = 1\n", "TLC"),
    ] {
        assert!(error(text, &Options::default()).contains(name), "{text}");
    }
    assert!(describe_binary(b"\xd4\xc3\xb2\xa1\x02\0").is_some_and(|it| it.contains("pcap")));
    assert_eq!(describe_binary(LOG.as_bytes()), None);
}
