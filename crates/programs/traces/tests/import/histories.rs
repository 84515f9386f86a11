//! Histories of all of Maelstrom's workloads, as Jepsen and `faultline test` write them.

use super::{HISTORY, assert_remark, error, names, read};
use faultline_foreign::recording::Recording;
use faultline_foreign::{Evidence, Validity, Verdict};
use faultline_traces::history_file::HistoryFile;
use faultline_traces::{ConsistencyModel, Options, import};
use serde_json::json;

pub(super) const OF_KAFKA: &str = r#"0 :invoke :send [[:send "a" 7]]
0 :ok :send [[:send "a" [0 7]]]
1 :invoke :crash nil
1 :info :crash nil
2 :invoke :poll [[:poll]]
2 :ok :poll [[:poll {"a" [[0 7]]}]]
"#;

/// Operations one after the other, by two processes in turn: a name, a value, and a result.
fn in_turn(operations: &[[&str; 3]]) -> String {
    let both = |(place, [f, asked, told]): (usize, &[&str; 3])| {
        let entry = |kind, value| {
            format!("{{:type :{kind}, :f :{f}, :value {value}, :process {}}}\n", place % 2)
        };
        entry("invoke", asked) + &entry("ok", told)
    };
    operations.iter().enumerate().map(both).collect()
}

pub(super) fn verdict(text: &str) -> Verdict {
    read(text).recording.verdict.expect(text)
}

#[test]
fn transactions_without_processes_are_checked_unless_they_overlap() {
    let entry = |kind: &str, value: &str| format!("{{:type :{kind}, :value {value}}}\n");
    let [append, appended] = ["invoke", "ok"].map(|kind| entry(kind, "[[:append 1 2]]"));
    let [asked, missed] = ["invoke", "ok"].map(|kind| entry(kind, "[[:r 1 nil]]"));
    assert_eq!(verdict(&format!("{append}{appended}{asked}{missed}")).validity, Validity::Invalid);
    assert!(read(&format!("{append}{asked}{appended}{missed}")).recording.verdict.is_none());
}

#[test]
fn what_the_checker_of_transactions_tolerates_is_remarked_on() {
    let write = ["txn", "[[:w 1 2]]", "[[:w 1 2]]"];
    let reads = ["txn", "[[:r 1 nil] [:r 2 nil]]", "[[:r 1 2] [:r 2 0]]"];
    assert_remark(&read(&in_turn(&[write, reads])).recording, "which is checked as null");
}

#[test]
fn a_register_that_returns_a_value_which_nobody_wrote_is_invalid() {
    let write = ["txn", "[[:w 1 2]]", "[[:w 1 2]]"];
    let history = in_turn(&[write, ["txn", "[[:r 1 nil]]", "[[:r 1 7]]"]]);
    assert_eq!(verdict(&history).validity, Validity::Invalid);
}

#[test]
fn a_history_of_each_workload_gets_the_verdict_of_its_checker() {
    let (send, poll) = (r#"[[:send "a" 7]]"#, "[[:poll]]");
    // The last result is right as it stands, and wrong if it is the one after the list.
    let cases: [(&str, &[[&str; 3]], &str); 9] = [
        ("echo", &[["echo", "\"hi\"", "{:type \"echo_ok\", :echo \"hi\"}"]], "{:echo \"ho\"}"),
        (
            "unique-ids",
            &[["generate", "nil", "[1 :a]"], ["generate", "nil", &"9".repeat(30)]],
            "[1 :a]",
        ),
        ("broadcast", &[["broadcast", "4", "4"], ["read", "nil", "(4)"]], "nil"),
        ("g-set", &[["add", "4", "4"], ["read", "nil", "#{4}"]], "#{}"),
        ("g-counter", &[["add", "4", "4"], ["read", "nil", "4"]], "3"),
        ("pn-counter", &[["add", "-4", "-4"], ["read", "nil", "-4"]], "0"),
        (
            "kafka",
            &[
                ["send", send, r#"[[:send "a" [0 7]]]"#],
                ["poll", poll, r#"[[:poll {"a" [[0 7]]}]]"#],
            ],
            "[[:poll {}]]",
        ),
        (
            "txn-rw-register",
            &[["txn", "[[:w :x 1]]", "[[:w :x 1]]"], ["txn", "[[:r :x nil]]", "[[:r :x 1]]"]],
            "[[:r :x nil]]",
        ),
        (
            "txn-list-append",
            &[
                ["txn", "[[:append 1 2]]", "[[:append 1 2]]"],
                ["txn", "[[:r 1 nil]]", "[[:r 1 [2]]]"],
            ],
            "[[:r 1 []]]",
        ),
    ];
    for (workload, operations, wrong) in cases {
        let right = read(&in_turn(operations)).recording;
        assert_remark(&right, &format!("workload {workload}"));
        assert_eq!(right.verdict.map(|it| it.validity), Some(Validity::Valid), "{workload}");
        let mut operations = operations.to_vec();
        let last = operations.last_mut().expect("there is one");
        let marked = format!("{}, :final? true", last[1]);
        last[2] = wrong;
        if ["read", "poll"].contains(&last[0]) {
            last[1] = &marked;
        }
        let wrong = read(&in_turn(&operations)).recording;
        let found = wrong.verdict.as_ref().expect("it is checked");
        assert_eq!(found.validity, Validity::Invalid, "{workload}");
        let node = found.findings[0].node.as_deref().expect("it has a client");
        assert!(names(&wrong).contains(&node), "{node}");
    }
    assert_eq!(verdict(OF_KAFKA).validity, Validity::Valid);
}

#[test]
fn a_history_in_which_no_request_of_some_type_succeeds_is_not_valid() {
    let text = in_turn(&[["broadcast", "4", "4"], ["read", "nil", "[]"]]);
    let found = verdict(&text.replace(":ok, :f :broadcast", ":info, :f :broadcast"));
    assert_eq!(found.validity, Validity::Invalid);
    assert_eq!(
        found.findings[0].text,
        "No broadcast has succeeded. There was no reply to process 0."
    );
    let unread = read(&text.replace(":ok, :f :read", ":fail, :f :read")).recording;
    assert_remark(&unread, "final reads that have no result: 1");
}

#[test]
fn a_final_poll_of_our_clients_may_go_back_but_one_of_maelstrom_may_not() {
    let again = "2 :invoke :poll [[:poll]]\n2 :ok :poll [[:poll {\"a\" [[0 7]]}]]\n";
    let commit = "2 :invoke :commit_offsets {\"a\" 0}\n2 :ok :commit_offsets {\"a\" 0}\n";
    assert_eq!(verdict(&[OF_KAFKA, commit, again].concat()).validity, Validity::Valid);
    let found = verdict(&[OF_KAFKA, again].concat());
    assert!(found.findings[0].text.contains("the node of process 2 goes back"), "{found:?}");
}

#[test]
fn transactions_are_checked_against_the_models_that_are_asked_for() {
    let stale = in_turn(&[
        ["txn", "[[:append 1 2]]", "[[:append 1 2]]"],
        ["txn", "[[:r 1 nil]]", "[[:r 1 []]]"],
    ]);
    let strict = read(&stale).recording;
    assert_remark(&strict, "against the consistency model strict-serializable");
    let found = strict.verdict.expect("it is checked");
    assert!(matches!(found.evidence_of(&found.findings[0]), Some(Evidence::Cycle { .. })));
    let mut weak = Options::default();
    weak.consistency_models.push(ConsistencyModel::named("serializable").expect("it exists"));
    let with_weak = |text: &str| import(text, "t", &weak).expect(text);
    let recording = with_weak(&stale).recording;
    assert_remark(&recording, "against the consistency model serializable.");
    assert_eq!(recording.verdict.map(|it| it.validity), Some(Validity::Valid));
    assert_remark(&with_weak(HISTORY).recording, "The consistency models have no effect");
    // Without invocations nothing is known of real time, and Elle's examples name no operation.
    let ends = stale.lines().filter(|line| line.contains(":ok"));
    let ends = ends.collect::<Vec<_>>().join("\n").replace(":f :txn,", "");
    assert_eq!(verdict(&ends).validity, Validity::Valid);
}

#[test]
fn only_the_marked_reads_are_final_and_a_history_that_is_cut_off_has_none() {
    let text = in_turn(&[
        ["broadcast", "4", "4"],
        ["read", "nil", "[]"],
        ["read", "nil, :final? true", "[4]"],
    ]);
    assert_eq!(verdict(&text).validity, Validity::Valid);
    let cut = read(&text[..text.find(":final?").expect("it is there")]).recording;
    assert_remark(&cut, "The file is cut off in line 5");
    assert_eq!(cut.verdict.map(|it| it.validity), Some(Validity::Unknown));
    let open_quote = text.replacen(":value 4", ":value \"4", 2).replacen("\"4", "4", 1);
    assert!(error(&open_quote, &Options::default()).starts_with("line 2: a text in quotes"));
}

#[test]
fn a_history_without_a_checker_is_drawn_and_says_why_it_has_no_verdict() {
    for (text, reason) in [
        (in_turn(&[["acquire", "nil", "nil"], ["release", "nil", "nil"]]), "(acquire, release)"),
        (
            in_turn(&[["add", "[0 1]", "[0 1]"], ["read", "nil", "[0 [1]]"]]),
            "the operation in line 1",
        ),
        (in_turn(&[["read", "nil", "{0 5}"]]), "only reads"),
        (HISTORY.replace(":process 0, ", "").replace(":process 1, ", ""), "name no process"),
    ] {
        let recording = read(&text).recording;
        assert!(recording.verdict.is_none() && !recording.events.is_empty(), "{text}");
        assert_remark(&recording, reason);
    }
}

#[test]
fn the_history_of_a_test_has_a_lane_for_each_client_and_its_times() {
    let entry = |place: u64, is_end: bool| {
        let line = json!({
            "process": place, "client": place % 10 + 1, "node": "n0", "f": "write", "key": 0,
            "value": 1,
            "type": if is_end { "ok" } else { "invoke" },
            "time_us": 100 + place * 10 + u64::from(is_end),
        });
        format!("{line}\n")
    };
    let text: String = (0..400).map(|place| entry(place, false) + &entry(place, true)).collect();
    let recording = read(&text).recording;
    assert_eq!(names(&recording), (1..=10).map(|it| format!("c{it}")).collect::<Vec<_>>());
    assert_eq!((recording.is_timed, recording.events[0].at_us), (true, 100));
    // Without the clients, processes that follow each other share a lane.
    assert_eq!(
        read(&text.replace("\"client\"", "\"other\"").replace("\"node\"", "\"host\""))
            .recording
            .nodes
            .len(),
        1
    );
    let at_once: String = (0..300).map(|place| entry(place, false)).collect();
    assert_remark(&read(&at_once).recording, "more than 256 are open at once: 44");
}

#[test]
fn a_history_in_json_is_read_however_its_writer_has_spelled_it() {
    let clean = concat!(
        "{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":1}\n",
        "{\"process\":0,\"type\":\"ok\"}\n",
        "{\"process\":1,\"type\":\"invoke\",\"f\":\"read\"}\n",
        "{\"process\":1,\"type\":\"ok\",\"value\":2}\n",
    );
    let wanted = read(clean).recording;
    for text in [
        clean.replace(":0,", ":\"0\",").replace(":1,", ":1.0,"),
        clean.replace('\n', "\r"),
        clean.replace("}\n", ",},\n"),
        clean.replace("invoke", ":invoke").replace("read", "READ"),
        format!("\u{feff}{clean}\u{1a}"),
    ] {
        assert_eq!(read(&text).recording, wanted, "{text}");
        assert!(HistoryFile::read(&text).is_ok(), "{text}");
    }
    let named = read(&format!("// by hand\n{}", clean.replace(":0,", ":\"ann\","))).recording;
    assert_eq!(names(&named), ["process 1", "process ann"]);
    for (right, wrong, message) in [
        ("\"ok\"}", "\"ok\"} 7", "line 2, column 27: the JSON is damaged at “7”"),
        (":1,", ":[1],", "line 3: the process “[1]” is neither"),
        ("\"ok\"}", "7}", "line 2: “7” is none of the types"),
        ("\"ok\"}", "\"ok\",\"type\":1}", "has one of its keys twice"),
    ] {
        let refused = error(&clean.replace(right, wrong), &Options::default());
        assert!(refused.contains(message), "{refused}");
    }
}

#[test]
fn a_finding_about_a_register_shows_its_operations_and_says_where_jepsen_differs() {
    let found = verdict(&in_turn(&[["write", "3", "3"], ["read", "nil", "nil"]]));
    let finding = &found.findings[0];
    assert!(finding.text.contains("Line 4 reads nil, which Knossos would accept"), "{finding:?}");
    let evidence = found.evidence_of(finding).expect("it is attached");
    let culprits: Vec<bool> = evidence.calls().iter().map(|call| call.is_culprit).collect();
    assert_eq!((culprits, finding.contradicts), (vec![false, true], Some(0)));
}

#[test]
fn replies_that_maelstrom_writes_as_failures_count_only_in_our_own_history() {
    let failed = |end: &str| {
        let text = in_turn(&[["write", "[0 3]", "[0 3]"], ["cas", "[0 [3 4]]", end]]);
        read(&text.replace(":ok, :f :cas", ":fail, :f :cas")).recording
    };
    let validity = |it: &Recording| it.verdict.as_ref().map(|verdict| verdict.validity);
    let of_maelstrom = failed("[0 [3 4]], :error [:precondition-failed \"no\"]");
    assert_eq!(validity(&of_maelstrom), Some(Validity::Valid));
    assert_remark(&of_maelstrom, "not linearizable from line 4 on");
    assert_remark(&of_maelstrom, "no cas in it has succeeded");
    let own = failed("[0 [3 4]], :reply [:precondition-failed \"no\"]");
    assert_eq!(validity(&own), Some(Validity::Invalid));
    let dead = in_turn(&[["write", "3", "3"]]).replace(":ok", ":info");
    assert_eq!(verdict(&dead).validity, Validity::Valid);
    assert_remark(&read(&dead).recording, "no operation in it has succeeded");
    let own_line = |kind: &str, time_us: u64| {
        json!({
            "process": 1, "type": kind, "f": "write", "value": 3, "node": "n0", "time_us": time_us,
        })
    };
    let own_dead = format!("{}\n{}\n", own_line("invoke", 1), own_line("info", 2));
    assert_eq!(verdict(&own_dead).validity, Validity::Invalid);
}

#[test]
fn a_long_value_is_checked_whole_and_shown_cut() {
    let [one, other] = ["a", "b"].map(|end| format!("\"{}{end}\"", "x".repeat(5_000)));
    let recording = read(&in_turn(&[["write", &one, &one], ["read", "nil", &other]])).recording;
    assert_remark(&recording, "too long to be shown whole: 3");
    assert_eq!(recording.verdict.map(|it| it.validity), Some(Validity::Invalid));
    assert_eq!(verdict(&in_turn(&[["echo", &one, &other]])).validity, Validity::Invalid);
    assert_remark(&read(HISTORY).recording, "What the nemesis does (1 line) is left out");
}

#[test]
fn a_damaged_line_before_other_results_is_not_taken_for_the_end() {
    let read_of =
        |value: u8| format!("{{:process 1, :type :ok, :f :txn, :value [[:r :x [{value}]]]}}\n");
    let append = "{:process 0, :type :ok, :f :txn, :value [[:append :x 1]]}\n";
    let damaged = [append, &read_of(1).replace('}', ""), &read_of(9)].concat();
    assert!(error(&damaged, &Options::default()).contains("line 2"));
}

#[test]
fn maps_that_are_keys_of_maps_do_not_grow_with_each_level() {
    let nested = (0..40).fold("\"a\"".to_owned(), |key, _| format!("{{{key} 1}}"));
    let recording = read(&HISTORY.replace(":value 1,", &format!(":value {nested},"))).recording;
    assert_eq!(recording.verdict.map(|it| it.validity), Some(Validity::Valid));
}

#[test]
fn a_history_of_another_tool_that_names_nodes_keeps_the_verdict_of_knossos() {
    let unsure = HISTORY.replace(":ok, :f :write", ":info, :f :write");
    let recording = read(&unsure.replace(", :time", ", :node \"n1\", :time")).recording;
    assert_remark(&recording, "no write in it has succeeded");
    assert_eq!(recording.verdict.map(|it| it.validity), Some(Validity::Valid));
}

#[test]
fn without_invocations_a_model_of_sessions_is_undecided() {
    let text = "{:process 0, :type :ok, :f :txn, :value [[:append :x 1]]}\n\
                {:process 0, :type :ok, :f :txn, :value [[:r :x nil]]}\n\
                {:process 1, :type :ok, :f :txn, :value [[:r :x [1]]]}\n";
    let mut options = Options::default();
    options.consistency_models.push(ConsistencyModel::StrongSessionSerializable);
    let recording = import(text, "t", &options).expect(text).recording;
    assert_eq!(recording.verdict.map(|it| it.validity), Some(Validity::Unknown));
}

#[test]
fn a_read_of_a_failed_write_is_found_without_invocations() {
    let failed = "{:process 0, :type :fail, :f :txn, :value [[:append :x 40]]}\n";
    let invoked = "{:process 1, :type :invoke, :f :txn, :value [[:r :x]]}\n";
    let seen = "{:process 1, :type :ok, :f :txn, :value [[:r :x [40]]]}\n";
    for text in [
        [failed, seen].concat(),
        [failed, seen].concat().replace(":f :txn, ", ""),
        [failed, seen].concat().replace(":append", ":w").replace("[40]", "40"),
        [failed, invoked, seen].concat(),
        [invoked, seen, failed].concat(),
        "0 :fail :txn [[:append :x 40]] :conflict\n1 :ok :txn [[:r :x [40]]]\n".to_owned(),
        r#"[{"type":"fail","value":[["w","x",1]]},{"type":"ok","value":[["r","x",1]]}]"#.to_owned(),
    ] {
        let found = verdict(&text);
        assert_eq!(found.figures["workload"]["anomaly-types"], json!(["G1a"]), "{text}");
        assert_eq!(verdict(&text.replace("fail", "info")).validity, Validity::Valid, "{text}");
    }
}
