//! `faultline import`, and `open` of what it reads. The formats have their tests in `traces`.

mod common;

use common::{faultline, faultline_with};
use serde_json::Value;
use std::fs;
use std::path::Path;
use std::process::Command;

const LOG: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../examples/order.log");

fn counts(arguments: &[&str], input: &[u8]) -> [Option<u64>; 3] {
    let said = faultline_with(&[&["import", "--json"], arguments].concat(), input);
    let counts: Value = serde_json::from_str(&said.stdout).expect(&said.stderr);
    ["nodes", "events", "messages"].map(|key| counts[key].as_u64())
}

#[test]
fn a_trace_is_counted_in_any_encoding_and_its_recording_is_read_again() {
    let text = fs::read_to_string(LOG).expect("it is there").replace('\n', "\r\n");
    let utf_16: Vec<u8> =
        format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    assert_eq!(counts(&[LOG], b""), [3, 6, 4].map(Some));
    assert_eq!(counts(&["-"], &utf_16), [3, 6, 4].map(Some));
    let written = faultline(&["import", LOG, "-o", "-"]);
    assert!(written.stderr.starts_with("shiviz: 3 nodes, 6 events, 4 messages\n"));
    let [nodes, _, messages] = counts(&["-"], written.stdout.as_bytes());
    assert_eq!([nodes, messages], [3, 4].map(Some));
}

#[test]
fn an_expression_and_a_run_can_be_chosen() {
    let log = b"--\n[a] x {\"a\":1} y\n--\n[a] x {\"a\":1} y\n[b] x {\"a\":1,\"b\":1} y\n";
    let expression = r"\[(?<host>\w+)\] (?<event>\w) (?<clock>{.*}) y";
    let run =
        |run| counts(&["-", "--expression", expression, "--delimiter", "^--$", "--run", run], log);
    assert_eq!([run("1"), run("2")], [[1, 1, 0].map(Some), [2, 2, 1].map(Some)]);
}

#[test]
fn what_cannot_be_imported_is_refused_with_its_cause() {
    for (arguments, input, cause) in [
        (&["-"][..], "hello", "not a trace in a known"),
        (&["-"], "", "the file is empty"),
        (&[LOG, "--run", "2"], "", "there is no run 2"),
        (&[LOG, "--expression", "("], "", "expression"),
        (&["no-such.log"], "", "no-such.log: cannot be read"),
        (&[], "", "needs a file"),
    ] {
        let said = faultline_with(&[&["import"], arguments].concat(), input.as_bytes());
        assert!(said.code == 2 && said.stderr.contains(cause), "{arguments:?}: {}", said.stderr);
    }
    let copy = Path::new(env!("CARGO_TARGET_TMPDIR")).join("own-trace.log").display().to_string();
    fs::copy(LOG, &copy).expect("the folder is writable");
    assert!(faultline(&["import", &copy, "-o", &copy]).stderr.contains("would replace the input"));
}

#[test]
fn the_page_for_the_folder_of_a_test_carries_its_recording_as_text() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("opened-recording");
    fs::create_dir_all(&folder).expect("the folder is writable");
    let page = r#"<script id="faultline-opens" type="application/json">{}</script>"#;
    let recording = faultline_with(&["import", "-", "-o", "-"], b"a {\"a\":1}\n</script>\n").stdout;
    for (name, text) in
        [("index.html", ""), ("faultline.html", page), ("recording.json", &recording)]
    {
        fs::write(folder.join(name), text).expect("the folder is writable");
    }
    let mut open = Command::new(env!("CARGO_BIN_EXE_faultline"));
    open.env("FAULTLINE_SITE", &folder).args(["open", "-o", "-"]).arg(&folder);
    let html = String::from_utf8(open.output().expect("it starts").stdout).expect("it is text");
    assert!(html.contains(r#""fragment":"p=recording""#), "{html}");
    assert!(html.contains(r#""text":"\u003c/script>""#), "{html}");
}

/// Runs a short test of this workload, and gives the folder of its files.
fn store_of(workload: &str) -> String {
    const NODE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../programs/harness/tests/node.mjs");
    let store = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("reopened-{workload}"));
    let store = store.display().to_string();
    let _ = fs::remove_dir_all(&store);
    let flags = "--node-count 1 --concurrency 2n --request-count 300 --rate 5000 --timeout 30 \
                 --rest 0 --seed 1 --bin node";
    let mut arguments = vec!["test", "-w", workload, "--store", &store];
    arguments.extend(flags.split(' ').chain(["--", NODE]));
    let said = faultline(&arguments);
    assert_eq!(said.code, 0, "{}{}", said.stdout, said.stderr);
    format!("{store}/latest")
}

#[test]
fn the_files_of_a_test_open_again_with_a_lane_for_each_client() {
    for workload in ["lin-kv", "broadcast"] {
        let test = store_of(workload);
        for file in ["history.jsonl", "history.edn", "history.txt", "recording.json", "", ".."] {
            let said = faultline(&["import", &format!("{test}/{file}")]);
            assert!(
                said.stdout.ends_with("valid? true\n"),
                "{file}: {}{}",
                said.stdout,
                said.stderr
            );
            assert!(!file.starts_with("history") || said.stdout.starts_with("jepsen: 2 nodes"));
        }
        let said = faultline(&["linearize", "--model", "register", &test]);
        assert!(
            said.code == 0 || said.stderr.contains("faultline import checks"),
            "{}",
            said.stderr
        );
        assert_eq!(said.code == 0, workload == "lin-kv");
        assert!(faultline(&["draw", &test, "-o", "-"]).stdout.starts_with("<svg"));
        assert!(faultline(&["run", &test]).stderr.contains("this is the folder of a test"));
        for file in ["results.edn", "results.json", "jepsen.log"] {
            let said = faultline(&["import", &format!("{test}/{file}")]);
            assert!(said.stderr.contains("these are the results of a test"), "{}", said.stderr);
        }
    }
}

#[test]
fn a_trace_is_drawn_at_its_end_or_at_a_moment() {
    for options in [&[][..], &["--view", "spacetime"], &["--at", "15ms", "--view", "log"]] {
        let said = faultline(&[&["draw", LOG, "-o", "-"], options].concat());
        assert!(
            said.code == 0 && said.stdout.contains("order.log"),
            "{options:?}: {}",
            said.stderr
        );
    }
    let said = faultline(&["draw", LOG, "--seed", "2", "-o", "-"]);
    assert!(said.code == 2 && said.stderr.contains("a recording cannot be changed"));
}

#[test]
fn every_command_reads_a_file_of_ours_or_names_the_command_that_does() {
    let stored = |path: &str| {
        fs::read(Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)).expect(path)
    };
    let printed = |line: &str| faultline(&Vec::from_iter(line.split(' '))).stdout.into_bytes();
    // A file, what it is called, and the commands that read it.
    let files = [
        (stored("examples/partition.toml"), "faultline run plays it", "run draw open link"),
        (b"#p=echo".to_vec(), "faultline run plays it", "run draw open link"),
        (stored("tests/courses/course.toml"), "faultline course lists it", "course open link"),
        (stored("tests/courses/link.txt"), "faultline course lists it", "course open link"),
        (stored("tests/courses/receipts/ann.txt"), "receipt; faultline grade", ""),
        (stored("tests/courses/progress.txt"), "saved progress; drop it on the page", ""),
        (
            stored("examples/stale-read.jsonl"),
            "a history; faultline import",
            "import linearize draw open",
        ),
        (stored("examples/order.log"), "vector clocks; faultline import", "import draw open"),
        (
            faultline(&["import", LOG, "-o", "-"]).stdout.into(),
            "a recording; faultline import",
            "import draw open",
        ),
        (printed("sweep echo --seeds 1 --metrics events"), "the rows of faultline sweep", ""),
        (printed("check echo --seeds 1 --json"), "the result of faultline check", ""),
        (printed("run echo --log ndjson"), "events that faultline run has printed", ""),
        (printed("draw echo --at 1ms -o -"), "a picture; open it in a browser", ""),
    ];
    let commands = [
        "run - --log none",
        "draw - --at 1ms -o -",
        "open - -o -",
        "link encode -",
        "course -",
        "import -",
        "linearize --model register -",
    ];
    for (bytes, called, readers) in files {
        for command in commands.map(|line| Vec::from_iter(line.split(' '))) {
            if !readers.contains(command[0]) {
                let said = faultline_with(&command, &bytes);
                assert!(
                    said.code == 2 && said.stderr.contains(called),
                    "{command:?} {called}: {}",
                    said.stderr
                );
            } else if command[0] != "open" {
                let said = faultline_with(&command, &bytes);
                assert_ne!(said.code, 2, "{command:?} {called}: {}", said.stderr);
            }
        }
    }
    assert!(faultline(&["import", "raft"]).stderr.contains("a scenario; faultline run"));
    assert!(
        faultline(&["grade", "introduction", LOG]).stderr.contains("faultline import reads it")
    );
    assert!(faultline(&["exercise", "echo", LOG]).stderr.contains("faultline import reads it"));
}

#[test]
fn import_and_linearize_give_the_same_explanation() {
    let history = b"0 :invoke :write 5\n0 :ok :write 5\n1 :invoke :read nil\n1 :ok :read nil\n";
    let reason = faultline_with(&["linearize", "--model", "register", "-"], history).stderr;
    assert!(reason.contains("Knossos"), "{reason}");
    let imported = faultline_with(&["import", "-"], history).stdout;
    assert!(imported.to_lowercase().contains(&reason.trim().to_lowercase()), "{imported}");
}

#[test]
fn the_consistency_models_of_transactions_can_be_chosen() {
    let history = b"0 :invoke :txn [[:w 1 2]]\n0 :ok :txn [[:w 1 2]]\n\
                    1 :invoke :txn [[:r 1 nil]]\n1 :ok :txn [[:r 1 nil]]\n";
    let import = |options: &[&str]| faultline_with(&[&["import", "-"], options].concat(), history);
    assert!(import(&[]).stdout.ends_with("valid? false\n"));
    let weak = import(&["--consistency-models", "read-committed, serializable"]).stdout;
    assert!(weak.ends_with("models read-committed, serializable.\nvalid? true\n"), "{weak}");
    assert!(import(&["--consistency-models", "strict"]).stderr.contains("not a consistency model"));
}

const LOST_MESSAGE: &str = "{:process 0, :type :invoke, :f :broadcast, :value 5}
{:process 0, :type :ok, :f :broadcast, :value 5}
{:process 1, :type :invoke, :f :read, :final? true}
{:process 1, :type :ok, :f :read, :value [], :final? true}
";

#[test]
fn the_operations_of_any_workload_are_shown_with_the_one_that_is_wrong() {
    use faultline_guests::recording;
    use faultline_scenario::OperationResult;
    use faultline_session::Session;
    let imported =
        faultline_traces::import(LOST_MESSAGE, "t", &Default::default()).expect("it is sound");
    let opened = recording::scenario(imported.recording).and_then(Session::open);
    let mut session = opened.expect("it opens");
    while session.work(100_000) {}
    let (operations, _) = recording::client_operations(&session, 9).expect("it is a recording");
    let shown = Vec::from_iter(operations.iter().map(|it| (it.label.as_str(), it.result)));
    let wanted =
        [("broadcast 5", OperationResult::Done), ("read → []", OperationResult::Contradicts)];
    assert_eq!(shown, wanted);
    assert!(recording::about_operations(&session).is_some_and(|it| it.starts_with("Not valid.")));
}

#[test]
fn a_log_with_arrows_and_colons_is_not_taken_for_a_diagram() {
    for log in [
        "Test: basic\n000310 VOTE S0 -> S1: ask\n000311 VOTE S1 -> S0: yes\n",
        "10:00:00.100 S0 leads\n10:00:00.200 S1 follows\npanic: nil map\n",
        "0310: S0 starts\n0311: S1 votes\n",
        "000310 VOTE S0 -> S1 asks\n000311 VOTE S1 -> S0 agrees\n",
        "2024/03/01 12:00:00 S0 -> S1\n2024/03/01 12:00:01 S1 -> S0\n",
    ] {
        let said = faultline_with(&["run", "-"], log.as_bytes());
        assert!(said.stderr.contains("this is a log"), "{log}: {}", said.stderr);
    }
}

const STALE_READ: &str = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read 2\n";

#[test]
fn the_exit_code_of_import_is_its_verdict() {
    let late = "0 :invoke :broadcast 5\n0 :ok :broadcast 5\n1 :invoke :read nil\n1 :ok :read []\n";
    let unrelated = "0 :invoke :txn [[:append 1 1]]\n1 :invoke :txn [[:r 2 nil]]\n\
                     0 :ok :txn [[:append 1 1]]\n1 :ok :txn [[:r 2 nil]]\n";
    let ambiguous = "0 :invoke :write [0 1]\n0 :ok :write [0 1]\n0 :invoke :write [1 2]\n\
                     0 :ok :write [1 2]\n0 :invoke :read [0 1]\n0 :ok :read [0 1]\n";
    let recording = faultline_with(&["import", "-", "-o", "-"], STALE_READ.as_bytes()).stdout;
    for (file, code) in [
        (STALE_READ, 1),
        (LOST_MESSAGE, 1),
        (late, 3),
        (&recording, 1),
        (unrelated, 3),
        (ambiguous, 3),
        (&STALE_READ.replace(":read 2", ":read 1"), 0),
        ("0 :invoke :acquire nil\n0 :ok :acquire nil\n", 0),
    ] {
        for options in [&[][..], &["--json"], &["-o", "-"]] {
            let said = faultline_with(&[&["import", "-"], options].concat(), file.as_bytes());
            assert_eq!(said.code, code, "{options:?} {file}{}{}", said.stdout, said.stderr);
        }
    }
}

#[test]
fn a_command_that_shows_a_script_fails_with_its_expectation() {
    for (role, code) in [("leader", 0), ("follower", 1)] {
        let script = format!("raft S1-S3\nS1 times out\n> It leads.\nexpect S1 is {role}\n");
        for command in ["story -", "story - --handout -", "draw - --steps -o -", "script -"] {
            let said = faultline_with(&Vec::from_iter(command.split(' ')), script.as_bytes());
            assert!(said.code == code && !said.stdout.is_empty(), "{command}: {}", said.stderr);
        }
    }
}

/// The texts in the picture of a trace.
fn drawn(trace: &str, view: &str) -> Vec<String> {
    let said = faultline_with(&["draw", "-", "--view", view, "-o", "-"], trace.as_bytes());
    assert_eq!(said.code, 0, "{}", said.stderr);
    let text = |element: &str| element.rsplit_once('>').map(|(_, text)| text.to_owned());
    said.stdout.split("</text>").filter_map(text).collect()
}

#[test]
fn every_view_has_the_words_of_each_line_and_operation() {
    let plain = "10:00:00.100 S0 stands\n10:00:00.120 S1 gives its vote\n10:00:00.140 S0 leads\n";
    let prefixed = "db1  | [2027-01-05T10:00:00.100Z INFO  store::consensus] elected\n\
                    db2  | [2027-01-05T10:00:00.200Z INFO  store::consensus] follows\n\
                    db2  | panic: out of range\n";
    let clocked = "a {\"a\":1}\nstarts\na {\"a\":2}\nasks\nb {\"a\":2,\"b\":1}\nhears\n";
    // The graph has only the last line of each node.
    for (trace, earlier, latest) in [
        (plain, "stands", ["gives its vote", "leads"]),
        (prefixed, "follows", ["elected", "panic: out of range"]),
        (clocked, "starts", ["asks", "hears"]),
        (STALE_READ, "asks for x = 1", ["x = 1", "→ 2"]),
    ] {
        for view in ["graph", "spacetime", "sequence", "log"] {
            let texts = drawn(trace, view).join(" ");
            for words in latest.into_iter().chain((view != "graph").then_some(earlier)) {
                assert!(texts.contains(words), "{view}, {words}: {texts:?}");
            }
        }
    }
    assert!(drawn(prefixed, "graph").contains(&"elected".to_owned()));
}

#[test]
fn lines_that_are_close_together_are_all_written() {
    let line = |number| format!("10:00:00.001 S{} stores entry {number}\n", number % 2);
    let log = (0..30).map(line).collect::<String>() + "10:00:09.000 S0 stops\n";
    for view in ["spacetime", "sequence"] {
        let texts = drawn(&log, view).join(" ") + " ";
        for words in (0..30).map(|number| format!("stores entry {number} ")) {
            assert!(texts.contains(&words), "{view}, {words}: {texts:?}");
        }
    }
}

#[test]
fn no_seconds_are_shown_that_a_trace_lacks() {
    let whole_seconds = "10:00:00 S0 leads\n10:00:00 S1 follows\n10:00:50 S1 times out\n";
    let clocked = fs::read_to_string(LOG).expect("it is there");
    let has_seconds = |text: &str| {
        let words = Vec::from_iter(text.split([' ', ':', ',']));
        words.windows(2).any(|it| it[0].parse::<f64>().is_ok() && ["s", "s."].contains(&it[1]))
    };
    for trace in [whole_seconds, &clocked, STALE_READ] {
        for view in ["graph", "spacetime", "log"] {
            let texts = drawn(trace, view);
            assert!(!texts.iter().any(|text| has_seconds(text)), "{view}: {texts:?}");
            assert!(texts.iter().any(|text| text.contains("in the order of events")), "{texts:?}");
        }
    }
    let printed = faultline_with(&["import", "-"], STALE_READ.as_bytes()).stdout;
    assert!(printed.contains("step 3 to step 4") && !has_seconds(&printed), "{printed}");
    let timed = drawn("10:00:00 S0 leads\n10:00:50 S1 times out\n", "spacetime");
    assert!(timed.contains(&"50 s".to_owned()), "{timed:?}");
}

#[test]
fn an_error_advises_only_an_option_that_its_command_has_and_that_helps() {
    let mixed =
        "0 :invoke :read [:a nil]\n0 :ok :read [:a nil]\n1 :invoke :write 3\n1 :ok :write 3\n";
    let linearize = ["linearize", "--model", "register", "-"];
    for command in [&["import", "-"][..], &["draw", "-", "-o", "-"], &["open", "-", "-o", "-"]] {
        let said = faultline_with(command, mixed.as_bytes());
        assert!(said.code == 2 && !said.stderr.contains("--pairs"), "{}", said.stderr);
    }
    assert!(faultline_with(&linearize, mixed.as_bytes()).stderr.contains("--pairs values"));
    let advised = [&linearize[..], &["--pairs", "values"]].concat();
    assert_ne!(faultline_with(&advised, mixed.as_bytes()).code, 2);
    let said = faultline_with(&linearize, mixed.replace(":write", ":cas").as_bytes());
    assert!(said.code == 2 && !said.stderr.contains("--pairs"), "{}", said.stderr);
}
