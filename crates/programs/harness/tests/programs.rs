//! Tests of `node.mjs`, right and with mistakes. Times are short where the node is meant to be
//! silent, and otherwise so long that a busy machine changes nothing.

#[path = "programs/files.rs"]
mod files;
#[path = "programs/like_maelstrom.rs"]
mod like_maelstrom;

use faultline_foreign::recording::{Action, Recording};
use faultline_foreign::{Fault, Validity};
use faultline_harness::{Console, Options, Report, run};
use std::fs;
use std::path::Path;
use std::sync::atomic::{AtomicUsize, Ordering};

const USUAL: &str =
    "node-count=2 request-count=200 rate=1000 rest=0.1 timeout=30 init-timeout=60 seed=1";

/// A test, with the lines that it has logged and its recording.
struct Tested {
    report: Report,
    log: Vec<String>,
    recording: Recording,
}

fn options(flags: &str) -> Result<Options, String> {
    static TESTS: AtomicUsize = AtomicUsize::new(0);
    let mut options = Options::default();
    for flag in USUAL.split(' ').chain(flags.split(' ')) {
        let (name, value) = flag.split_once('=').unwrap_or((flag, ""));
        assert!(options.set(name, &mut || Ok(value.to_owned()))?, "{flag}");
    }
    let number = TESTS.fetch_add(1, Ordering::Relaxed);
    options.store = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("store-{number}"));
    let _ = fs::remove_dir_all(&options.store);
    options.program = "node".into();
    options.arguments = vec![concat!(env!("CARGO_MANIFEST_DIR"), "/tests/node.mjs").into()];
    Ok(options)
}

fn test(flags: &str, mistake: &str) -> Tested {
    let mut options = options(flags).expect(flags);
    options.arguments.extend(mistake.split(' ').map(Into::into));
    let mut log = Vec::new();
    let console = Console { log: &mut |line| log.push(line.to_owned()), guard: None };
    let report = run(&options, console).expect("Node is on the path");
    let read = |name: &str| fs::read_to_string(options.store.join("latest").join(name));
    let recording = Recording::from_json(&read("recording.json").expect("every test is recorded"));
    let recording = recording.expect("the recording is sound");
    assert_eq!(recording.verdict.as_ref().map(|it| &it.findings), Some(&report.verdict.findings));
    Tested { report, log, recording }
}

/// A test mostly waits, so these cases run at the same time.
fn at_once<T: Send, const N: usize>(cases: [T; N], each: impl Fn(T) + Sync) {
    std::thread::scope(|scope| {
        for case in cases {
            scope.spawn(|| each(case));
        }
    });
}

impl Tested {
    fn valid(self) -> Self {
        assert!(self.report.is_valid(), "{}", self.report.to_text());
        self
    }

    /// The text of the first finding, which is of this kind.
    fn finding(&self, fault: Fault) -> &str {
        let first = self.report.verdict.findings.first();
        assert_eq!(first.map(|it| it.fault), Some(fault), "{}", self.report.to_text());
        assert!(!self.report.is_valid());
        &self.report.verdict.findings[0].text
    }

    fn figure(&self, pointer: &str) -> f64 {
        self.report.to_json().pointer(pointer).and_then(|it| it.as_f64()).expect(pointer)
    }

    fn file(&self, name: &str) -> String {
        fs::read_to_string(self.report.folder.join(name)).expect(name)
    }

    fn count(&self, is_counted: impl Fn(&Action) -> bool) -> usize {
        self.recording.events.iter().filter(|event| is_counted(&event.action)).count()
    }
}

#[test]
fn every_checker_passes_a_right_node_and_catches_a_wrong_one() {
    let faults = [
        ("echo", Fault::WrongEcho),
        ("unique-ids", Fault::DuplicateId),
        ("broadcast", Fault::Lost),
        ("g-counter", Fault::WrongSum),
        ("lin-kv", Fault::NotLinearizable),
        ("g-set", Fault::Lost),
        ("pn-counter", Fault::WrongSum),
        ("kafka", Fault::InconsistentLog),
        ("txn-rw-register", Fault::Anomaly),
        ("txn-list-append", Fault::Anomaly),
    ];
    at_once(faults, |(workload, fault)| {
        let detail = if workload == "g-set" { "set" } else { "" };
        let flags = format!("workload={workload}");
        let right =
            test(&format!("{flags} availability=total"), &format!("right {detail}")).valid();
        let text = right.report.to_text();
        assert!(!text.contains("malformed"), "{text}");
        test(&flags, &format!("wrong {detail}")).finding(fault);
    });
}

#[test]
fn figures_files_and_recording_agree() {
    let flags = "workload=broadcast node-count=3 topology=line concurrency=2n latency=20";
    let tested = test(&format!("{flags} log-stderr log-net-send log-net-recv"), "").valid();
    let (operations, broadcasts) =
        (tested.figure("/stats/count"), tested.figure("/stats/by-f/broadcast/count"));
    assert_eq!(tested.figure("/net/servers/msg-count"), 2.0 * broadcasts);
    assert_eq!(tested.figure("/net/servers/msgs-per-op"), 2.0 * broadcasts / operations);
    assert_eq!(tested.figure("/net/clients/send-count"), 2.0 * (operations + 6.0));
    let sent = tested.figure("/net/all/send-count") as usize;
    assert_eq!(tested.recording.message_count(), sent);
    assert_eq!(tested.log.iter().filter(|line| line.contains("  send {")).count(), sent);
    assert_eq!(tested.log.iter().filter(|line| line.contains("  recv {")).count(), sent);
    assert!(tested.log.iter().any(|line| line.ends_with("n2: n2 is up")));
    assert_eq!(tested.file("node-logs/n1.log"), "n1 is up\nneighbours: n0,n2\n");
    assert_eq!(tested.file("history.jsonl").lines().count() as f64, 2.0 * operations);
    let edn = tested.file("results.edn");
    assert!(edn.contains(":lost-count 0,\n") && edn.ends_with(" :valid? true}\n"), "{edn}");
    for event in &tested.recording.events {
        if let Action::Send { kind, arrives_us: Some(arrives_us), .. } = &event.action {
            assert!(kind != "gossip" || arrives_us - event.at_us >= 20_000);
        }
    }
}

#[test]
fn a_partition_loses_what_is_sent_only_once() {
    // With this interval the only partition lasts to the end.
    let flags = "workload=broadcast nemesis=partition nemesis-interval=3600 time-limit=1 rate=100";
    let once = test(flags, "once");
    assert!(once.finding(Fault::Lost).starts_with("At the end n"));
    assert_eq!(once.count(|it| matches!(it, Action::Cut { .. })), 2);
    let lost = once.count(|it| matches!(it, Action::Send { arrives_us: None, .. }));
    assert_eq!(
        lost as f64,
        once.figure("/net/all/send-count") - once.figure("/net/all/recv-count")
    );
    test(&format!("{flags} rest=1 latency=5 latency-dist=exponential"), "retry").valid();
}

#[test]
fn a_killed_node_starts_again_without_its_memory() {
    let flags = "node-count=1 nemesis=kill nemesis-interval=3600 time-limit=1 rate=100 timeout=2";
    let (broadcast, echo) =
        (format!("workload=broadcast {flags}"), format!("workload=echo {flags}"));
    std::thread::scope(|scope| {
        scope.spawn(|| {
            let tested = test(&broadcast, "");
            tested.finding(Fault::Lost);
            assert_eq!(tested.file("node-logs/n0.log").matches("is up\nneighbours").count(), 2);
        });
        scope.spawn(|| {
            let excused = test(&echo, "").valid();
            assert_eq!(excused.figure("/stats/info-count"), 1.0);
        });
        test(&format!("{echo} availability=total"), "").finding(Fault::Unavailable);
    });
}

#[test]
fn a_restarted_node_hears_of_its_neighbours_before_it_hears_from_them() {
    let flags = "workload=broadcast nemesis=kill nemesis-interval=0.2 time-limit=1.5 rate=100";
    let tested = test(&format!("{flags} node-count=3 timeout=0.5"), "needs-topology");
    let findings = &tested.report.verdict.findings;
    assert!(findings.iter().all(|it| it.fault != Fault::Failed), "{}", tested.report.to_text());
    assert!(tested.count(|it| matches!(it, Action::Crash { .. })) > 0);
}

#[cfg(unix)]
#[test]
fn a_paused_node_answers_when_it_goes_on() {
    let flags =
        "workload=echo node-count=1 nemesis=pause nemesis-interval=3600 time-limit=1 rate=100";
    let tested = test(&format!("{flags} availability=total"), "").valid();
    let events = &tested.recording.events;
    let resume = events.iter().position(|it| matches!(it.action, Action::Resume { .. }));
    let after = &events[resume.expect("the pause ends") + 1..];
    assert!(matches!(&after[0].action, Action::Send { kind, .. } if kind == "echo_ok"));
}

#[test]
fn registers_may_be_forwarded_but_not_kept_in_a_weaker_service() {
    let tested = test("workload=lin-kv key-count=2", "forward").valid();
    let halves = tested.count(|it| matches!(it, Action::Operation { .. }));
    assert_eq!(halves as f64, 2.0 * tested.figure("/stats/count"));
    test("workload=lin-kv", "service lww-kv").finding(Fault::NotLinearizable);
}

#[test]
fn a_log_has_the_lines_that_were_still_unread_when_the_test_ended() {
    let flags = "workload=echo node-count=1 request-count=1 log-net-send";
    let mut options = options(flags).expect(flags);
    let marker = options.store.with_extension("logged");
    let _ = fs::remove_file(&marker);
    options.arguments.extend(["late-log".into(), marker.clone().into()]);
    // The test reads nothing while it logs, and the nonsense after the reply then ends it.
    let mut wait_for_line = |line: &str| {
        while line.contains("echo_ok") && !marker.exists() {
            std::thread::sleep(std::time::Duration::from_millis(10));
        }
    };
    let report = run(&options, Console { log: &mut wait_for_line, guard: None });
    let file = report.expect("Node is on the path").folder.join("node-logs/n0.log");
    assert_eq!(fs::read_to_string(file).expect("it is there"), "n0 is up\none more line\n");
}

#[test]
fn messages_that_are_larger_than_a_pipe_arrive_whole_and_in_order() {
    let log = test("workload=echo", "large").valid().file("node-logs/n0.log");
    assert_eq!(log, "n0 is up\nbulk 0 of 300000\nbulk 1 of 300000\nbulk 2 of 300000\n");
}

#[test]
fn ids_keep_all_their_digits() {
    test("workload=unique-ids", "wide").valid();
}

#[test]
fn a_node_that_misbehaves_is_named_with_its_line() {
    for (mistake, said) in [
        ("nonsense", "Line 3 of n1's output is not JSON: got a"),
        ("no-body", "Line 3 of n1's output has no object “body”"),
        ("not-utf8", "Line 3 of n1's output is not UTF-8"),
        ("stranger", "Line 3 of n1's output has “n7” as dest"),
        ("two-services", "Line 3 of n1's output is from a service to a service"),
        ("deep", "A message of n1 cannot be read"),
        ("endless-line", "Line 3 of n1's output has more than 1048576 bytes: xxx"),
        ("blank-flood", "of n1's output is part of a flood"),
        ("bulk", "n0 has stopped reading, or is sent more than it can read"),
        (
            "die",
            "after line 2 of its output.\nIts standard error ends with:\n  n1 is up\n  out of luck",
        ),
        ("close", "n1 has closed its standard output"),
    ] {
        let tested = test("workload=echo request-count=99999", mistake);
        let text = tested.finding(Fault::Failed);
        assert!(text.contains(said), "{mistake}: {text}");
    }
    let tested = test("workload=echo request-count=99999 latency=60000", "bulk");
    assert!(tested.finding(Fault::Failed).starts_with("n1 floods the network"));
}

#[test]
fn a_node_that_does_not_answer_init_is_told_why() {
    let mistakes = [
        ("no-newline", "It has not ended this line: {"),
        ("no-in-reply-to", "Line 1 of n0's output goes to a client, but has no msg_id"),
    ];
    at_once(mistakes, |(mistake, said)| {
        let tested = test("workload=echo node-count=1 init-timeout=3", mistake);
        let text = tested.finding(Fault::Failed);
        assert!(text.starts_with("n0 has not answered init within 3.000 s: {"), "{text}");
        assert!(text.contains(said), "{text}");
    });
}

#[test]
fn a_node_that_hangs_is_named_with_the_request() {
    let echo = test("workload=echo timeout=2", "hang");
    let text = echo.finding(Fault::Unavailable);
    assert!(text.starts_with(r#"n1 has not answered an echo within 2.000 s: {"echo":"#), "{text}");
    let ids = test("workload=unique-ids timeout=2", "hang").valid();
    assert!(ids.report.remarks[0].starts_with("n1 has not answered any request since"));
}

#[test]
fn a_node_without_a_final_read_leaves_the_result_unknown() {
    let tested = test("workload=broadcast timeout=2", "hang");
    assert!(tested.finding(Fault::Undecided).starts_with("n1 has not answered its final read"));
    assert_eq!(tested.report.verdict.validity, Validity::Unknown);
}

#[test]
fn a_flood_of_logs_is_cut_off_and_told() {
    let tested = test("workload=echo", "chatter").valid();
    let log = tested.report.folder.join("node-logs/n1.log");
    assert_eq!(fs::metadata(&log).expect("it is there").len(), 32 << 20);
    fs::remove_file(log).expect("it is there");
    let remark = &tested.recording.remarks[0];
    assert!(remark.starts_with("n1 floods its standard error") && remark.ends_with("enough"));
}

#[test]
#[expect(clippy::disallowed_types, reason = "the recording is compared with real time")]
fn many_short_logs_do_not_move_the_clock() {
    let started = std::time::Instant::now();
    let tested = test("workload=echo node-count=1 request-count=1", "short-logs").valid();
    let last_us = tested.recording.events.last().expect("it has events").at_us;
    assert!(u128::from(last_us) < started.elapsed().as_micros());
}

#[test]
fn what_is_wrong_or_not_supported_is_refused_by_name() {
    for (flag, said) in [
        ("workload=kafak", "--workload: there is no workload “kafak”"),
        ("consistency-models=serializable,good", "“good” is not a consistency model"),
        ("test-count=0", "--test-count: “0” is not a whole number from 1"),
        ("nodes=a,../b", "“../b” cannot name a node"),
        ("nodes=a,A", "“A” is named twice"),
        ("node=c1", "is the name of a client or a service"),
        ("nodes=,", "it names no node"),
        ("nodes-file=no-such-file", "no-such-file cannot be read"),
        ("nemesis=partition,clock", "--nemesis: “clock” is not supported"),
        ("latency-dist=normal", "there are constant, uniform, exponential"),
        ("topology=ring", "“ring” is not supported"),
        ("node-count=0", "from 1 to 100"),
        ("concurrency=n", "nor like 2n"),
        ("rate=NaN", "“NaN” is not a number"),
        ("time-limit=10s", "in seconds"),
        ("availability=99", "from 0 to 1, nor total"),
    ] {
        let error = options(flag).expect_err(flag);
        assert!(error.contains(said), "{error}");
    }
}

#[test]
fn a_program_that_cannot_be_started_leaves_no_files() {
    let here = Path::new(env!("CARGO_MANIFEST_DIR"));
    for (program, said) in [("none", "there is no such file"), ("src", "it is a folder")] {
        let mut options = options("workload=echo").expect("they are sound");
        options.program = here.join(program);
        let error = run(&options, Console { log: &mut |_| {}, guard: None }).expect_err(program);
        assert!(error.ends_with(said) && !options.store.exists(), "{error}");
    }
}
