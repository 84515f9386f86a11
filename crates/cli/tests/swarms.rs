//! Swarms on the command line.

mod common;

use common::faultline;
use serde_json::Value;

#[test]
fn a_swarm_is_run_as_a_table_of_slices() {
    let small = ["run", "rumour/ten-thousand", "--set", "nodes=2000"];
    let said = faultline(&small);
    assert_eq!(said.code, 0, "{}", said.stderr);
    let lines: Vec<&str> = said.stdout.lines().collect();
    let heading = "cycle sent arrived lost susceptible infective removed down";
    assert_eq!(lines[0].split_whitespace().collect::<Vec<_>>().join(" "), heading);
    let last: Vec<u64> =
        lines[lines.len() - 1].split_whitespace().map(|cell| cell.parse().expect("it")).collect();
    assert_eq!(last[0] + 2, lines.len() as u64, "one line for each cycle");
    assert_eq!((last[5], last[4] + last[6]), (0, 2_000), "it ends when no site spreads the rumour");
    assert!(
        said.stderr.contains("2\u{202f}000 nodes")
            && said.stderr.contains("nothing happens after that")
    );

    let said = faultline(&[&small[..], &["--log", "ndjson"]].concat());
    let rows: Vec<Value> =
        said.stdout.lines().map(|line| serde_json::from_str(line).expect("it is JSON")).collect();
    assert_eq!(rows.len() + 1, lines.len());
    let row = &rows[rows.len() - 1];
    assert_eq!(row["roles"]["susceptible"], last[4]);
    assert_eq!(row["time_us"], last[0] * 100_000);
    for bad in [&["--states"][..], &["--history", "x"], &["--time", "none"], &["--slice", "9s"]] {
        let said = faultline(&[&small[..], bad].concat());
        assert_eq!(said.code, 2, "{bad:?}: {}", said.stderr);
    }
    let said = faultline(&["run", "rumour", "--set", "nodes=100000"]);
    assert!(said.code == 2 && said.stderr.contains("time = \"cycles\""), "{}", said.stderr);
    let many = ["run", "rumour", "--set", "nodes=3000", "--time", "timed", "--until", "300ms"];
    let said = faultline(&[&many[..], &["--slice", "50ms"]].concat());
    assert_eq!((said.code, said.stdout.lines().count()), (0, 7), "{}", said.stderr);
    assert_eq!(faultline(&["check", "rumour/ten-thousand", "--seeds", "1"]).code, 2);
    assert_eq!(faultline(&["draw", "rumour/ten-thousand", "--at", "1s", "-o", "-"]).code, 2);
}

#[test]
fn a_swarm_with_more_slices_than_there_may_be_is_undecided() {
    let knobs = ["--set", "nodes=10", "--set", "keep_interest=on"];
    let swarm = ["--time", "timed", "--slice", "100us", "--until"];
    let run = |until: &str| {
        faultline(&[&["run", "rumour", "--log", "none"], &knobs[..], &swarm, &[until]].concat())
    };
    let said = run("11s");
    assert!(said.code == 3 && said.stderr.contains("that is the maximum"), "{}", said.stderr);
    assert_eq!(run("10s").code, 0, "they are just enough");
    let sweep = ["sweep", "rumour", "--seeds", "1", "--metrics", "residue"];
    let said = faultline(&[&sweep[..], &knobs, &swarm, &["11s"]].concat());
    assert_eq!(said.code, 3, "{}", said.stderr);
    assert!(
        said.stdout.contains("\"undecided\":\"the run has reached its maximum length\""),
        "{}",
        said.stdout
    );
}

#[test]
fn a_sweep_measures_swarms_as_it_measures_other_runs() {
    let metrics =
        ["--metrics", "residue,traffic,t_last,t_last_reached,t_ave_reached,messages,lost"];
    let knobs = ["--set", "nodes=1000", "--set", "jitter_ms=0", "--set", "k=1"];
    let told = "rumour/ten-thousand";
    let sweep = |seeds: &str, more: &[&str]| {
        let said = faultline(
            &[&["sweep", told, "--seeds", seeds], &metrics[..], &knobs[..], more].concat(),
        );
        assert_eq!(said.code, 0, "{}", said.stderr);
        let rows = said.stdout.lines().map(|line| serde_json::from_str(line).expect("it is JSON"));
        rows.map(|row: Value| row["metrics"].clone()).collect::<Vec<_>>()
    };
    let rows = sweep("1..60", &[]);
    let mean =
        |id: &str| rows.iter().map(|row| row[id].as_f64().expect("a number")).sum::<f64>() / 60.0;
    // Demers and others, table 1: k = 1.
    assert!((0.16..0.20).contains(&mean("residue")), "{}", mean("residue"));
    assert!((1.6..1.8).contains(&mean("traffic")), "{}", mean("traffic"));
    assert!((15.8..17.8).contains(&mean("t_last_reached")), "{}", mean("t_last_reached"));
    // 11.0 in the paper, and 9.85 in what `cargo xtask reproduce` plays for itself.
    assert!((9.5..10.2).contains(&mean("t_ave_reached")), "{}", mean("t_ave_reached"));
    assert!(rows.iter().all(|row| row["t_last"].is_null()), "no run reaches all sites");
    let timed = sweep("1", &["--time", "timed"]);
    assert!(timed[0]["t_last_reached"].as_f64() > Some(8.0), "{timed:?}");
    let said = faultline(&["sweep", told, "--seeds", "1", "--metrics", "events"]);
    assert!(said.code == 2 && said.stderr.contains("a swarm of rumour has no metric “events”"));
    let said = faultline(&["sweep", told, "--seeds", "1", "--metrics", "lost", "--chaos"]);
    assert_eq!(said.code, 2, "{}", said.stderr);
}

#[test]
fn a_row_is_written_as_soon_as_its_run_is_over() {
    let path = std::env::temp_dir().join(format!("faultline-slow-{}.ndjson", std::process::id()));
    let name = path.to_str().expect("it is text");
    let sweep = ["sweep", "rumour", "--time=cycles", "--seeds=1..2000", "--set=nodes=30000"];
    let mut child = std::process::Command::new(env!("CARGO_BIN_EXE_faultline"))
        .args([&sweep[..], &["--metrics=residue", "--out", name]].concat())
        .stderr(std::process::Stdio::null())
        .spawn()
        .expect("the program starts");
    let rows = || std::fs::read_to_string(&path).unwrap_or_default();
    while rows().is_empty() && child.try_wait().expect("it can be asked").is_none() {
        std::thread::sleep(std::time::Duration::from_millis(1));
    }
    let found = rows();
    child.kill().expect("it still runs");
    child.wait().expect("it ends");
    std::fs::remove_file(&path).expect("it is there");
    assert!(found.lines().count() < 20, "{} rows at once", found.lines().count());
}

#[test]
fn a_run_that_was_too_long_is_undecided_though_its_row_is_there_already() {
    let path = std::env::temp_dir().join(format!("faultline-long-{}.ndjson", std::process::id()));
    let name = path.to_str().expect("it is text");
    let hectic = ["--set=servers=101", "--set=election_min_ms=1", "--set=election_max_ms=1"];
    let sweep = ["sweep", "raft/split-vote", "--seeds=1", "--metrics=events", "--until=20000s"];
    let sweep = [&sweep[..], &hectic, &["--out", name, "--resume"]].concat();
    let codes = [faultline(&sweep).code, faultline(&sweep).code];
    let rows = std::fs::read_to_string(&path).expect("it is there");
    std::fs::remove_file(&path).expect("it is there");
    assert_eq!((codes, rows.lines().count()), ([3, 3], 1));
}

#[test]
fn hidden_spares_are_not_part_of_a_swarm() {
    let file = br#"{"format": 1, "protocol": "rumour", "version": 1, "seed": 1,
        "config": {"spares": 8, "keep_interest": 1},
        "inputs": [{"at_us": 1000, "do": "request", "node": "n1"}]}"#;
    let sweep = ["sweep", "-", "--seeds=1", "--until=4s", "--time=timed", "--metrics=residue"];
    let said = common::faultline_with(&sweep, file);
    assert!(said.stdout.contains(r#""residue":0}"#), "{}{}", said.stdout, said.stderr);
}
