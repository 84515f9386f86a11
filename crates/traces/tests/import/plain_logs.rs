//! Logs whose lines have a time and a node.

use super::{assert_remark, entries, error, names, read, with_expression};
use faultline_traces::import;

pub(super) const LAB: &str = include_str!("samples/lab-debug.log");
pub(super) const OF_GO: &str = "\
2024/03/01 12:00:00.000100 raft.go:12: Server 0 times out
2024/03/01 12:00:00.000200 raft.go:34: [term 1] Candidate 0 asks server 1
2024/03/01 12:00:00.000300 raft.go:56: request from server 0 reaches follower[1]
";

#[test]
fn the_debug_log_of_a_lab_has_a_lane_for_each_server() {
    let recording = read(LAB).recording;
    let wanted = [
        "2 S0: TIMR S0 timed out, term 1",
        "102 S0: VOTE S0 -> S1 asks for a vote",
        "802 S1: VOTE S1 grants its vote to S0",
        "1402 S0: LEAD S0 leads term 1",
    ];
    assert_eq!(entries(&recording), wanted);
    assert_remark(&recording, "Line 1 is left out");
    assert_eq!(read(&LAB.replace(' ', "\u{a0}")).recording, recording);
    let twice = read(&LAB.repeat(2));
    assert_eq!((twice.runs, twice.recording.events), (2, recording.events));
}

#[test]
fn a_server_keeps_its_lane_when_its_role_changes() {
    let imported = read(OF_GO);
    assert_eq!((imported.events, names(&imported.recording)), (3, vec!["Server 0", "Server 1"]));
}

#[test]
fn the_usual_prefixes_give_the_node_and_the_time() {
    for (line, node, gap_us) in [
        ("2024/03/01 12:00:0% % starts term 7", "S%", 1_000_000),
        ("2024/03/01 12:00:00.00% [#% ticker] starts", "S%", 1_000),
        ("2024/03/01 12:00:00.00% {Node %} asks {Node 7}", "Node %", 1_000),
        ("raft2024/03/01 12:00:0% INFO: % became follower", "S%", 1_000_000),
        ("[n%] 12:00:00.% starts", "n%", 100_000),
        ("12:00:00.% [%] asks S7", "S%", 100_000),
        ("12:00:00.% 节点%开始选举", "节点%", 100_000),
        ("2024-03-01 12:00:00,00% INFO [web-%] starts", "web-%", 1_000),
        ("I0301 12:00:00.00%000   4711 raft.go:9] peer % starts", "peer %", 1_000),
        ("    raft_test.go:9: 00001% T7 S% starts", "S%", 100),
        ("00001% INFO G100 S% starts", "G100 S%", 100),
        ("[ 1%ms] replica-%: starts", "replica-%", 1_000),
        ("S% 00001% starts", "S%", 100),
        ("1.% a% starts", "a%", 100_000),
        ("170000000000% P% starts", "P%", 1_000),
        ("db-%  | 2024-03-01T12:00:0%Z asks node 7", "db-%", 1_000_000),
        ("time=2024-03-01T12:00:0%+01:00 level=INFO msg=\"asks n7\" node=x%", "x%", 1_000_000),
        (r#"{"ts":1700000000.%,"node_id":%,"msg":"starts"}"#, "%", 100_000),
    ] {
        let both = |pattern: &str| ["1", "2"].map(|digit| pattern.replace('%', digit));
        let recording = read(&both(line).join("\n")).recording;
        assert_eq!(names(&recording), both(node), "{line}");
        assert_eq!(recording.events[1].at_us - recording.events[0].at_us, gap_us, "{line}");
    }
}

#[test]
fn a_log_may_pass_midnight_and_whole_seconds_only_give_an_order() {
    let recording = read("23:59:59 ann: a\n23:59:59 bob: b\n00:00:00 ann: c\n").recording;
    assert_eq!(
        entries(&recording),
        ["10000 ann: ann: a", "20000 bob: bob: b", "30000 ann: ann: c"]
    );
    assert!(!recording.is_timed);
}

#[test]
fn an_expression_needs_neither_a_clock_nor_a_time() {
    let log = "bob;7;hears\nann;5;asks\n";
    for (expression, wanted) in [
        (r"(?<host>\w+);(?<time>\d+);(?<event>.*)", ["2 ann: asks", "2002 bob: hears"]),
        (r"(?P<node>\w+);\d+;(?P<event>.*)", ["10000 bob: hears", "20000 ann: asks"]),
    ] {
        let given = import(log, "t", &with_expression(expression)).expect(expression);
        assert_eq!(entries(&given.recording), wanted);
        assert_eq!(read(&format!("{expression}\n{log}")), given);
    }
    assert!(error(log, &with_expression("(?<event>.*)")).contains("lacks the group (?<host>"));
    assert!(error(log, &with_expression("(?<host>eve)")).contains("matches no entry"));
}
