//! The rows of a sweep, in one go and in shards.

mod common;

use common::faultline;
use serde_json::Value;

const SCENARIO: &str = "raft/figure-8-lost";

const SWEEP: [&str; 9] = [
    "sweep",
    "rumour",
    "--seeds",
    "1..12",
    "--set",
    "k=1,3",
    "--metrics",
    "residue,traffic,t_last",
    "--until=4s",
];

#[test]
fn a_sweep_counts_each_run_and_its_parts_are_the_whole() {
    let whole = faultline(&SWEEP);
    assert_eq!(whole.code, 0, "{}", whole.stderr);
    let rows: Vec<Value> =
        whole.stdout.lines().map(|line| serde_json::from_str(line).expect("it is JSON")).collect();
    assert_eq!(rows.len(), 24);
    let mean = |k: u64| {
        let those = rows.iter().filter(|row| row["set"]["k"] == k);
        those.map(|row| row["metrics"]["residue"].as_f64().expect("a number")).sum::<f64>() / 12.0
    };
    assert!(mean(1) > mean(3), "with more contacts fewer sites miss the rumour");
    assert!(rows.iter().all(|row| row["metrics"]["traffic"].as_f64() > Some(0.0)));
    assert!(!whole.stdout.contains(".0,") && !whole.stdout.contains(".0}"), "{}", whole.stdout);

    let parts =
        ["1/3", "2/3", "3/3"].map(|part| faultline(&[&SWEEP[..], &["--shard", part]].concat()));
    let mut lines: Vec<&str> = parts.iter().flat_map(|part| part.stdout.lines()).collect();
    let mut all: Vec<&str> = whole.stdout.lines().collect();
    lines.sort_unstable();
    all.sort_unstable();
    assert_eq!(lines, all);
    let keys: std::collections::BTreeSet<String> =
        rows.iter().map(|row| row["key"].to_string()).collect();
    assert_eq!(keys.len(), 24, "no two runs share a key");
}

#[test]
fn the_keys_are_those_of_the_rows_on_any_number_of_cores() {
    let with = |more: &[&str]| faultline(&[&SWEEP[..], &["--shard=2/5"], more].concat());
    let rows = with(&["--threads=1"]).stdout;
    assert_eq!(rows, with(&[]).stdout);
    let key = |line| serde_json::from_str::<Value>(line).expect("it is JSON")["key"].clone();
    let keys: Vec<Value> = rows.lines().map(key).collect();
    assert_eq!(keys.len(), 5);
    assert_eq!(keys, with(&["--keys"]).stdout.lines().collect::<Vec<_>>());
    assert_eq!([with(&["--threads=0"]).code, with(&["--keys", "--csv"]).code], [2, 2]);
}

#[test]
fn a_sweep_continues_where_it_was_stopped() {
    let path = std::env::temp_dir().join(format!("faultline-sweep-{}.ndjson", std::process::id()));
    let name = path.to_str().expect("it is text");
    let whole = faultline(&SWEEP).stdout;
    let into_file = [&SWEEP[..], &["--out", name]].concat();
    // Stopped within the sixth line.
    let cut: usize = whole.lines().take(5).map(|line| line.len() + 1).sum::<usize>() + 9;
    std::fs::write(&path, &whole[..cut]).expect("the folder is there");
    let said = faultline(&into_file);
    assert!(said.code == 2 && said.stderr.contains("--resume"), "{}", said.stderr);
    let said = faultline(&[&into_file[..], &["--resume"]].concat());
    assert!(
        said.code == 0 && said.stderr.contains("5 rows are in the file already"),
        "{}",
        said.stderr
    );
    assert_eq!(std::fs::read_to_string(&path).expect("it is there"), whole);
    faultline(&[&into_file[..], &["--resume"]].concat());
    assert_eq!(std::fs::read_to_string(&path).expect("it is there"), whole);
    std::fs::write(&path, "{\"key\":7}\n").expect("the folder is there");
    let said = faultline(&[&into_file[..], &["--resume"]].concat());
    assert!(said.code == 2 && said.stderr.contains("line 1 is not a row"), "{}", said.stderr);
    std::fs::write(&path, "of another program").expect("the folder is there");
    let said = faultline(&[&into_file[..], &["--resume"]].concat());
    assert!(said.code == 2 && said.stderr.contains("its last line is neither"), "{}", said.stderr);
    assert_eq!(std::fs::read_to_string(&path).expect("it is there"), "of another program");
    std::fs::remove_file(&path).expect("it is there");
}

#[test]
fn a_sweep_continues_a_file_that_was_saved_on_windows() {
    let path = std::env::temp_dir().join(format!("faultline-saved-{}.txt", std::process::id()));
    let resume = ["--out", path.to_str().expect("it is text"), "--resume"];
    let sweep = ["sweep", "echo", "--seeds=1..4", "--metrics=events"];
    for (format, header_lines) in [(&[][..], 0), (&["--csv"], 1)] {
        let whole = faultline(&[&sweep, format].concat()).stdout;
        let lines: Vec<&str> = whole.lines().collect();
        let (begun, rest) = lines.split_at(header_lines + 2);
        let (begun, rest) = (begun.join("\r\n"), rest.join("\n") + "\n");
        let continued = |saved: &[u8]| {
            std::fs::write(&path, saved).expect("the folder is there");
            let said = faultline(&[&sweep, format, &resume].concat());
            (said, std::fs::read(&path).expect("it is there"))
        };

        let with_mark = format!("\u{feff}{begun}\r\n\r\n");
        let (said, found) = continued(with_mark.as_bytes());
        assert!(said.code == 0 && said.stderr.contains("2 rows are in"), "{}", said.stderr);
        assert_eq!(String::from_utf8_lossy(&found), with_mark.clone() + &rest);

        let (said, found) = continued(begun.as_bytes());
        assert_eq!(String::from_utf8_lossy(&found), format!("{begun}\n{rest}"), "{}", said.stderr);

        let utf_16: Vec<u8> = with_mark.encode_utf16().flat_map(u16::to_le_bytes).collect();
        let (said, found) = continued(&utf_16);
        assert!(said.code == 2 && said.stderr.contains("save it as UTF-8"), "{}", said.stderr);
        assert_eq!(found, utf_16);
    }
    std::fs::remove_file(&path).expect("it is there");
}

#[test]
fn a_last_row_of_another_seed_stays_though_it_has_no_line_end() {
    let path = std::env::temp_dir().join(format!("faultline-other-{}.ndjson", std::process::id()));
    let sweep = |seed, more: &[&str]| {
        faultline(&[&["sweep", "echo", "--metrics=events", "--seeds", seed], more].concat()).stdout
    };
    let (first, second) = (sweep("1", &[]), sweep("2", &[]));
    std::fs::write(&path, first.trim_end()).expect("the folder is there");
    sweep("2", &["--out", path.to_str().expect("it is text"), "--resume"]);
    assert_eq!(std::fs::read_to_string(&path).expect("it is there"), first + &second);
    std::fs::remove_file(&path).expect("it is there");
}

#[test]
fn a_sweep_refuses_the_file_of_another_sweep() {
    let path = std::env::temp_dir().join(format!("faultline-mixed-{}.txt", std::process::id()));
    let resume = ["--metrics=messages", "--out", path.to_str().expect("it is text"), "--resume"];
    for format in [&[][..], &["--csv"]] {
        let sweep = |words: &str| {
            let (protocol, options) = words.split_once(' ').expect("it has options");
            let scenario = format!("#p={protocol}&scene=none");
            let words = Vec::from_iter([&*scenario].into_iter().chain(options.split(' ')));
            let said = faultline(&[&["sweep"], &words[..], &resume, format].concat());
            (said, std::fs::read_to_string(&path).expect("it is there"))
        };
        let (_, first) = sweep("raft --seeds=1..2 --set=servers=3 --until=1s");
        for other in [
            "raft --seeds=1..2 --set=servers=3 --until=5s",
            "raft --seeds=3..4 --set=servers=3 --until=1s --network=loss=10%",
            "raft --seeds=1..2 --set=servers=3 --until=1s --chaos",
            "multipaxos --seeds=1..2 --set=servers=3 --until=1s",
        ] {
            let (said, found) = sweep(other);
            assert!(said.code == 2 && said.stderr.contains("another sweep"), "{}", said.stderr);
            assert_eq!(found, first, "{other}");
        }
        assert_eq!(sweep("raft --seeds=1..2 --until=1s").0.code, 2);
        let (said, found) = sweep("raft --seeds=2..3 --set=servers=5 --until=1s");
        assert!(said.code == 0 && found.starts_with(&first), "{}", said.stderr);
        assert_eq!(found.lines().count(), first.lines().count() + 2);
        std::fs::remove_file(&path).expect("it is there");
    }
}

#[test]
fn only_the_rows_of_a_corrected_metric_get_new_keys() {
    // These are the keys of release 0.8.0.
    for (protocol, metrics, released, stays) in [
        ("raft", "messages,ballots,time_to_leader_ms", "34b29e0977c444f0", true),
        ("rumour", "residue", "241324bfc0276a86", true),
        ("raft", "messages,median_latency_ms", "ccc1a7bdea668b76", false),
        ("raft", "time_without_leader_ms", "839167436c509523", false),
        ("rumour", "t_last", "491218b3e898f84c", false),
        ("swim", "detection_ms", "ab742bcb6035bfa7", false),
    ] {
        let said = faultline(&["sweep", protocol, "--seeds=1", "--keys", "--metrics", metrics]);
        assert_eq!((said.code, said.stdout.trim() == released), (0, stays), "{metrics}");
    }
}

#[test]
fn a_fault_at_the_leader_hits_the_leader_of_each_run_unless_it_is_told_to_stay() {
    let crash = r#""do": "crash", "node": "LEADER""#;
    let cut = r#""do": "cut", "groups": [["LEADER"]]"#;
    for (protocol, version, fault) in
        [("raft", 3, crash), ("raft", 3, cut), ("multipaxos", 3, crash)]
    {
        let start = format!("#p={protocol}&scene=none&seed=1");
        let log = faultline(&["run", &start, "--until=900ms", "--log=ndjson"]).stdout;
        let mut events = log.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok());
        let victory = events.rfind(|event| event["fields"]["note"] == "leads").expect("one leads");
        let fault = fault.replace("LEADER", victory["node"].as_str().expect("it has a name"));
        let file = format!(
            r#"{{"format": 1, "protocol": "{protocol}", "version": {version}, "seed": 1,
            "inputs": [{{"at_us": 900000, {fault}}}]}}"#
        );
        let with_second_election = |more: &[&str]| {
            let sweep = ["sweep", "-", "--seeds=1..12", "--until=2s", "--metrics=ballots"];
            let said = common::faultline_with(&[&sweep, more].concat(), file.as_bytes());
            assert_eq!(said.code, 0, "{}", said.stderr);
            said.stdout.lines().filter(|row| !row.contains(r#""ballots":1}"#)).count()
        };
        assert_eq!(with_second_election(&[]), 12, "{file}");
        assert!(fault.contains("cut") || with_second_election(&["--no-follow-leader"]) < 12);
    }
}

/// One row of a sweep over one seed.
fn counted(arguments: &[&str]) -> Value {
    let said = faultline(&[&["sweep"], arguments, &["--seeds", "7"]].concat());
    assert_eq!(said.code, 0, "{}", said.stderr);
    let row: Value = serde_json::from_str(said.stdout.trim()).expect("one row");
    row["metrics"].clone()
}

#[test]
fn a_sweep_continues_a_file_of_an_older_release() {
    let path = std::env::temp_dir().join(format!("faultline-older-{}.ndjson", std::process::id()));
    let name = path.to_str().expect("it is text");
    let sweep = ["sweep", "raft", "--seeds", "1..4", "--metrics", "events,lost", "--until=1s"];
    let whole = faultline(&sweep).stdout;
    let begun = whole.lines().next().expect("a row");
    let row: Value = serde_json::from_str(begun).expect("it is JSON");
    let events = row["metrics"]["events"].as_u64().expect("a whole number");
    // Older releases wrote whole numbers as fractions.
    let older = begun.replace(&format!(":{events},"), &format!(":{events}.0,"));
    assert_ne!(older, begun);
    std::fs::write(&path, format!("{older}\n")).expect("the folder is there");
    let said = faultline(&[&sweep[..], &["--out", name, "--resume"]].concat());
    assert!(
        said.code == 0 && said.stderr.contains("1 rows are in the file already"),
        "{}",
        said.stderr
    );
    let found = std::fs::read_to_string(&path).expect("it is there");
    assert_eq!(found, whole.replace(begun, &older));
    std::fs::remove_file(&path).expect("it is there");
}

#[test]
fn a_story_that_names_its_usual_view_keeps_the_keys_of_its_rows() {
    for name in ["raft/first-leader", "dht/half-crash"] {
        let story = faultline_scenario::find_scenario(name).expect(name);
        let mut released: Value = serde_json::from_str(&story.to_json()).expect("it is JSON");
        released.as_object_mut().and_then(|keys| keys.remove("focus")).expect("it has a focus");
        let keys = |scenario, input: &str| {
            let sweep = ["sweep", scenario, "--seeds", "1..2", "--metrics", "lost", "--keys"];
            let said = common::faultline_with(&sweep, input.as_bytes());
            assert_eq!(said.code, 0, "{}", said.stderr);
            said.stdout
        };
        assert_eq!(keys(name, ""), keys("-", &released.to_string()), "{name}");
    }
}

#[test]
fn metrics_agree_with_the_events_of_the_run() {
    let log =
        faultline(&["run", SCENARIO, "--seed", "7", "--until", "300ms", "--log", "ndjson"]).stdout;
    let events: Vec<Value> =
        log.lines().map(|line| serde_json::from_str(line).expect("it is JSON")).collect();
    let of_kind = |kind: &str| events.iter().filter(|event| event["kind"] == kind).count();
    let first = events.iter().find(|event| event["fields"]["note"] == "leads").expect("one leads");
    let wanted = "events,messages,lost,broken,time_to_leader_ms,time_without_leader_ms,ballots";
    let found = counted(&[SCENARIO, "--until", "300ms", "--metrics", wanted]);
    assert_eq!(found["events"], events.len() as f64);
    assert_eq!(found["messages"], of_kind("send") as f64);
    assert_eq!(found["lost"], of_kind("lost") as f64);
    let leader = first["time_us"].as_f64().expect("a time") / 1e3;
    assert_eq!(found["time_to_leader_ms"], leader);
    assert!(found["time_without_leader_ms"].as_f64() >= Some(leader));
    assert!(found["ballots"].as_f64() >= Some(1.0));
    let calm = counted(&["raft", "--until", "50ms", "--metrics", "time_to_leader_ms"]);
    assert!(calm["time_to_leader_ms"].is_null(), "there is no leader so early");
    let fast = counted(&["fastpaxos", "--metrics", "time_to_leader_ms,time_without_leader_ms"]);
    assert!(fast["time_without_leader_ms"].as_f64() >= fast["time_to_leader_ms"].as_f64());
}

#[test]
fn a_table_has_the_same_rows_and_can_be_continued() {
    let as_table = [&SWEEP[..], &["--csv"]].concat();
    let table = faultline(&as_table).stdout;
    let header = "key,protocol,seed,k,residue,traffic,t_last,undecided";
    let as_cells = |line: &str| {
        let row: Value = serde_json::from_str(line).expect("it is JSON");
        let metrics = ["residue", "traffic", "t_last"].map(|id| &row["metrics"][id]);
        let cells = [&row["key"], &row["protocol"], &row["seed"], &row["set"]["k"]];
        let cells = cells.iter().chain(&metrics).map(|cell| format!("{cell},"));
        cells.collect::<String>().replace("null", "") + "\n"
    };
    let rows: String = faultline(&SWEEP).stdout.lines().map(as_cells).collect();
    assert_eq!(table, format!("{header}\n{rows}"));
    let shard = faultline(&[&as_table[..], &["--shard", "2/3"]].concat()).stdout;
    assert!(shard.starts_with(header) && shard.lines().count() == 1 + 8, "{shard}");

    let path = std::env::temp_dir().join(format!("faultline-table-{}.csv", std::process::id()));
    let resume = ["--out", path.to_str().expect("it is text"), "--resume"];
    for cut in [0, 5, header.len() + 1, table.len() / 2, table.len()] {
        std::fs::write(&path, &table[..cut]).expect("the folder is there");
        let said = faultline(&[&as_table[..], &resume].concat());
        assert_eq!(said.code, 0, "{}", said.stderr);
        assert_eq!(std::fs::read_to_string(&path).expect("it is there"), table, "{cut}");
    }
    for (options, why) in [
        (&[][..], "--csv continues it"),
        (&[], "the rows are JSON; --csv writes a table"),
        (&["--csv", "--metrics", "residue"], "not a table with the columns of this sweep"),
    ] {
        let said = faultline(&[&SWEEP[..], &resume, options].concat());
        assert!(said.code == 2 && said.stderr.contains(why), "{}", said.stderr);
    }
    assert_eq!(std::fs::read_to_string(&path).expect("it is there"), table);
    std::fs::remove_file(&path).expect("it is there");
}

#[test]
fn names_and_places_go_with_their_node() {
    let file = br#"{"format": 1, "protocol": "raft", "version": 3, "seed": 1, "until_us": 400000,
        "names": {"n1": "Oslo", "n5": "Rome"}, "places": {"n4": [0, 0]},
        "steps": [{"at_us": 1, "text": "Look.", "point": {"on": ["n5"]}}]}"#;
    let run = common::faultline_with(&["run", "-", "--set", "servers=3"], file);
    assert!(run.code == 0 && run.stdout.contains("Oslo"), "{}{}", run.stdout, run.stderr);
    let sweep = ["sweep", "-", "--set", "servers=3,5", "--seeds", "1", "--metrics", "events"];
    let sweep = common::faultline_with(&sweep, file);
    assert_eq!((sweep.code, sweep.stdout.lines().count()), (0, 2), "{}", sweep.stderr);
}

#[test]
fn a_fault_that_finds_no_leader_or_comes_after_the_end_is_reported() {
    let sweep = |option| {
        let rest = ["--follow-leader", "--seeds=1..3", "--metrics=messages", option];
        let output = faultline(&[&["sweep", "raft/leader-cut-off"][..], &rest].concat());
        assert_eq!(output.code, 0, "{}", output.stderr);
        (output.stdout.matches("\"missed_fault\":true").count(), output.stderr)
    };
    for option in ["--network=loss=100%", "--until=100ms"] {
        let (rows, warning) = sweep(option);
        assert!(rows == 3 && warning.contains("in 3 of the runs, a fault"), "{option}: {warning}");
    }
    assert_eq!(sweep("--until=2s"), (0, String::new()));
    let table = ["sweep", "raft/leader-cut-off", "--seeds=1", "--metrics=lost", "--until=1ms"];
    let table = faultline(&[&table[..], &["--csv"]].concat()).stdout;
    assert!(
        table.contains("lost,missed_fault,undecided") && table.ends_with(",true,\n"),
        "{table}"
    );
}
