//! Logs whose lines name a node, and have no vector clocks.

use super::{assert_remark, entries, error, names, read, with_expression};
use faultline_traces::{NEEDS_EXPRESSION, Options, import, recognise};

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
        ["10000 ann: 23:59:59 ann: a", "20000 bob: 23:59:59 bob: b", "30000 ann: 00:00:00 ann: c"]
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

#[test]
fn the_value_of_a_variable_is_no_server() {
    let imported = read(include_str!("samples/numbers-become-servers.log"));
    assert_eq!(names(&imported.recording), ["server 0", "server 1", "server 2"]);
    assert_eq!(imported.events, 6);
    assert_remark(&imported.recording, "2 lines are left out, first line 5:");
}

/// Twelve lines in which three servers take turns. `%` is the server, and `@` is a rising number.
fn turns(line: &str) -> String {
    let filled = |turn: usize| {
        line.replace('%', &(turn % 3).to_string()).replace('@', &(turn + 1).to_string()) + "\n"
    };
    (0..12).map(filled).collect()
}

#[test]
fn one_pattern_names_the_servers_whatever_other_lines_there_are() {
    let own = ["S% acts", "[%] acts", "Machine: %, acts", "Index:%, acts", "acts, rf.me:%"];
    let others =
        ["len(log): 40", "next: @ entries", "@ entries", "id @ is done", "leader -1 is it"];
    for time in ["2025/01/10 10:00:01 ", ""] {
        for (own, other) in own.iter().flat_map(|own| others.map(|other| (own, other))) {
            let imported = read(&turns(&format!("{time}{own}\n{time}{other}")));
            let counts = (imported.recording.nodes.len(), imported.events);
            assert_eq!(counts, (3, 12), "{time}{own} and {other}");
            assert_remark(&imported.recording, "12 lines are left out, first line 2:");
        }
    }
}

#[test]
fn a_term_before_the_server_is_no_server() {
    for line in ["[@] S% acts", "[@][%] acts", "@: % acts", "Epoch @ node % acts"] {
        let recording = read(&turns(&format!("10:00:01 {line}"))).recording;
        assert_eq!(recording.nodes.len(), 3, "{line}");
    }
}

#[test]
fn a_stray_number_or_another_field_is_no_server() {
    for (line, stray) in [
        ("10:00:01 % acts", "10:00:01 7 entries are new"),
        ("10:00:01 server % acts", "10:00:01 server 500 is an error"),
        ("10:00:01 [web-%] acts", "10:00:01 retry: at once"),
        (r#"{"ts":1,"node":%,"msg":"acts"}"#, r#"{"ts":1,"host":"x","msg":"starts"}"#),
    ] {
        let recording = read(&(turns(line) + stray)).recording;
        assert_eq!(recording.nodes.len(), 3, "{line}");
        assert_remark(&recording, "Line 13 is left out");
    }
}

#[test]
fn a_log_without_times_keeps_the_order_of_its_file() {
    let recording = read(include_str!("samples/no-times.log")).recording;
    let wanted = [
        "10000 Server 0: Server: 0 begins an election",
        "20000 Server 1: Server: 1 (term: 1) gives its vote to 0",
        "30000 Server 2: Server: 2 (term: 1) gives its vote to 0",
        "40000 Server 0: Server: 0 (term: 1) leads",
    ];
    assert_eq!(entries(&recording), wanted);
    assert!(!recording.is_timed);
    assert_eq!(names(&read(&turns("% asks server 7")).recording), ["S0", "S1", "S2"]);
}

#[test]
fn other_texts_about_servers_are_no_logs() {
    for text in [
        "S1: term 2\nS2: term 2\nS3: term 1\nS4: term 3\n".to_owned(),
        turns("{ at = \"1s\", do = \"crash\", node = \"n%\" },"),
        format!("sequenceDiagram\n{}", turns("S%->>S1: vote")),
        turns("p%: a@ b@"),
    ] {
        assert!(!recognise(&text), "{text}");
    }
}

/// The number of nodes and of events in each run.
fn runs_of(text: &str) -> Vec<(usize, usize)> {
    let counts = |run| {
        let options = Options { run: Some(run), ..Options::default() };
        let imported = import(text, "t", &options).expect(text);
        (imported.recording.nodes.len(), imported.events)
    };
    (1..=read(text).runs).map(counts).collect()
}

#[test]
fn each_test_is_a_run_although_the_time_goes_on() {
    let text = include_str!("samples/two-tests.log");
    assert_eq!(runs_of(text), [(3, 5), (2, 3)]);
    assert_remark(&read(text).recording, "run 1 of 2 in the log: Test (3A): first cluster.");
}

#[test]
fn tests_are_told_apart_in_their_usual_forms() {
    for time in ["2025/01/10 10:00:01 ", ""] {
        let lines = |count: usize| -> String {
            (0..count).map(|server| format!("{time}S{server} acts\n")).collect()
        };
        // The servers start at the first `%`, which comes before the heading of their test.
        for test in [
            "%Test (3A): election ...\n%  ... Passed --   3.0  #   60   16450    0\n",
            "%Test (3A): a (reliable network)...\n%  ... Passed --  time  3.0s #peers # #RPCs 6\n",
            "%Test: election ...\n%Test: my own note\n--- FAIL: TestElection (1.00s)\n",
            "=== RUN   TestA\n%Test: one ...\n  ... Passed\nTest: two ...\n%--- PASS: TestA (1s)\n",
            "%%PASS\nok  \traft\t3.1s\n",
        ] {
            let filled =
                |count| test.replace("# ", &format!("{count} ")).replace('%', &lines(count));
            let text = [3, 5, 3].map(filled).concat();
            assert_eq!(runs_of(&text), [(3, 6), (5, 10), (3, 6)], "{text}");
        }
    }
}

#[test]
fn a_server_of_an_earlier_test_is_left_out_of_the_next() {
    let text = "Test: large ...\n000100 S0 acts\n000200 S4 acts\n  ... Passed --  1.0  5  9  0\n\
                Test: small ...\n000300 S4 stops\n000400 S0 acts\n  ... Passed --  1.0  3  9  0\n";
    assert_eq!(runs_of(text), [(2, 2), (1, 1)]);
    let second = import(text, "t", &Options { run: Some(2), ..Options::default() }).expect(text);
    assert_remark(&second.recording, "Line 6 is left out: the server is not among the 3");
}

#[test]
fn appended_runs_are_split_but_the_joined_files_of_nodes_are_not() {
    let file = |node| format!("000010 S{node} starts\n009000 S{node} stops\n");
    assert_eq!(runs_of(&[0, 1].map(file).concat()), [(2, 4)]);
    assert_eq!(runs_of(&[0, 1, 0, 1].map(file).concat()), [(2, 4), (2, 4)]);
}

#[test]
fn lists_hours_addresses_and_candidates_are_no_nodes() {
    let stack = "raft.(*Raft).ticker(0xc00016c540)\n".repeat(200);
    for text in [
        turns("10:00:01 p% acts\n10:00:01 [DEBUG]: [1 1 1]\n10:00:01 [DEBUG]: [1 0 1]"),
        turns(&format!("2025/01/10 10:00:01 me:% acts{}", "\n2025/01/10 10:00:01 done".repeat(3))),
        format!("Test: hangs ...\n{}{stack}", turns("10:00:01 node % acts")),
        turns("S% times out\nC% asks for votes"),
    ] {
        assert_eq!(read(&text).recording.nodes.len(), 3, "{text}");
    }
    assert_eq!(names(&read(&turns("S0 serves\nC% sends")).recording), ["C0", "C1", "C2", "S0"]);
}

#[test]
fn a_line_without_a_time_follows_the_line_before_it() {
    let containers =
        "ann  | 2027-01-05T10:00:00.100Z leads\nbob  | 2027-01-05T10:00:00.200Z follows\n";
    let servers = "10:00:00.100 S0 leads\n10:00:00.200 S1 follows\n";
    let records = "{\"ts\":1.1,\"node\":\"a\",\"msg\":\"leads\"}\n\
                   {\"ts\":1.2,\"node\":\"b\",\"msg\":\"follows\"}\n";
    for (log, line, entry) in [
        (containers, "ann  | panic: index out of range", "ann: panic: index out of range"),
        (containers, "eve  | cannot start", "eve: cannot start"),
        (containers, "bob exited with code 2", "bob: bob exited with code 2"),
        (servers, "S0 gives up", "S0: S0 gives up"),
        (servers, "panic: nil map", "(program): panic: nil map"),
        (records, r#"{"node":"a","msg":"dies"}"#, "a: dies"),
    ] {
        let recording = read(&format!("{log}{line}\n")).recording;
        assert_eq!(entries(&recording)[2..], [format!("100004 {entry}")]);
        assert!(recording.is_timed);
    }
    let stack = format!("{containers}{}", "bob  | main.run()\nbob  |\n".repeat(40));
    assert_eq!(read(&stack).events, 42);
}

#[test]
fn a_line_without_a_time_keeps_its_place_when_the_files_of_nodes_are_joined() {
    let log =
        "a | 10:00:00.100 leads\na | 10:00:00.900 stops\nb | boots\nb | 10:00:00.200 follows\n";
    let wanted = ["2 a: leads", "100002 b: boots", "100004 b: follows", "800002 a: stops"];
    assert_eq!(entries(&read(log).recording), wanted);
}

#[test]
fn a_log_with_vector_clocks_in_few_of_its_lines_needs_its_expression() {
    let log = |form: &str, clocks: [&str; 4]| -> String {
        let entry = |(host, clock): (&str, &str)| {
            let state = format!("/\\ active = ({host} :> TRUE)\n").repeat(4);
            format!("State: <Send>\n/\\ Host = {host}\n{}\n{state}", form.replace('%', clock))
        };
        ["n1", "n2", "n1", "n2"].into_iter().zip(clocks).map(entry).collect()
    };
    let vectors = [r#"{"n1":1}"#, r#"{"n2":1}"#, r#"{"n1":2}"#, r#"{"n1":2,"n2":2}"#];
    let quoted = vectors.map(|clock| clock.replace('"', "\\\""));
    for (text, clock) in [
        (log("Clock = \"%\"", quoted.each_ref().map(String::as_str)), "Clock = \"(?<clock>.*)\""),
        (log("vc=% (merged)", vectors), "vc=(?<clock>{.*})"),
    ] {
        assert!(error(&text, &Options::default()).starts_with(NEEDS_EXPRESSION), "{text}");
        let advised = format!("<(?<event>\\w*)>\\n.* = (?<host>.*)\\n{clock}\n{text}");
        assert_eq!(read(&advised).recording.message_count(), 1);
    }
    let matched = [r#"{"n1":1}"#, r#"{"n1":1,"n2":1}"#, r#"{"n1":2,"n2":1}"#, r#"{"n1":2,"n2":2}"#];
    assert_remark(&read(&log("match=%", matched)).recording, "If the log has vector clocks, put");
}
