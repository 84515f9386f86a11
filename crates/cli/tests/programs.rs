//! `faultline test` as a process: its exit codes, its output, and what it leaves behind.
//! The harness has the tests of workloads, faults and nodes that misbehave.

mod common;

use common::{CommandOutput, faultline};
use std::fs;
use std::path::{Path, PathBuf};

const NODE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../programs/harness/tests/node.mjs");

fn empty_folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("programs").join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("the folder is writable");
    folder
}

fn test(store: &Path, flags: &str, mistake: &str) -> CommandOutput {
    let usual =
        "test --node-count 2 --request-count 60 --rate 500 --timeout 30 --seed 1 --bin node";
    let mut arguments: Vec<&str> = usual.split(' ').chain(flags.split(' ')).collect();
    arguments.extend(["--store", store.to_str().expect("it is text"), "--", NODE]);
    arguments.extend(mistake.split(' '));
    faultline(&arguments)
}

#[test]
fn a_valid_test_exits_with_0_and_its_history_is_linearizable() {
    let store = empty_folder("valid");
    let said = test(&store, "-w lin-kv --json", "");
    let results: serde_json::Value = serde_json::from_str(&said.stdout).expect(&said.stderr);
    assert_eq!((said.code, &results["valid?"]), (0, &true.into()), "{results}");
    let history = store.join("latest/history.jsonl").display().to_string();
    assert_eq!(faultline(&["linearize", "--model", "register", &history]).code, 0);
}

#[test]
fn a_test_that_is_not_valid_or_unknown_exits_with_1() {
    let store = empty_folder("invalid");
    let said = test(&store, "-w echo", "nonsense");
    assert!(said.stdout.contains(r"got a \u001b[31mrequest"), "{}", said.stdout);
    assert!(said.code == 1 && said.stdout.ends_with("valid? false\n"), "{}", said.stdout);
    let said = test(&store, "-w broadcast --rest 0 --timeout 2", "hang");
    assert!(said.code == 1 && said.stdout.ends_with("valid? unknown\n"), "{}", said.stdout);
    let latest = fs::read_to_string(store.join("latest/results.edn")).expect("it is written");
    assert!(latest.ends_with(":valid? :unknown}\n"), "{latest}");
}

#[test]
fn a_silent_node_makes_the_test_and_its_history_unknown_in_every_workload_with_final_reads() {
    let check = |workload: &str| {
        let store = empty_folder(&format!("silent-{workload}"));
        let detail = if workload == "g-set" { "set" } else { "sum" };
        let flags = format!("-w {workload} --rest 0 --timeout 3");
        let said = test(&store, &flags, &format!("silent {detail}")).stdout;
        assert!(said.contains("n1 has not answered its final read"), "{workload}: {said}");
        assert!(said.ends_with("valid? unknown\n"), "{workload}: {said}");
        for file in ["latest/history.jsonl", "latest/history.edn"] {
            let said = faultline(&["import", &store.join(file).display().to_string()]).stdout;
            assert!(said.ends_with("valid? unknown\n"), "{workload}, {file}: {said}");
        }
    };
    std::thread::scope(|scope| {
        for workload in ["kafka", "broadcast", "g-set", "g-counter", "pn-counter"] {
            scope.spawn(move || check(workload));
        }
    });
}

#[test]
fn a_node_must_survive_a_poll_without_keys() {
    let said = test(&empty_folder("no-keys"), "-w kafka --rest 0", "needs-keys");
    assert!(said.code == 1 && said.stdout.ends_with("valid? false\n"), "{}", said.stdout);
}

#[test]
fn the_flags_of_an_interpreter_reach_it_or_the_error_points_to_two_dashes() {
    let store = empty_folder("interpreter");
    let said = test(&store, "-r fs -wecho", "");
    assert_eq!(said.code, 0, "{}", said.stderr);
    for flags in ["--no-warnings", "-w node.rb", "-rate 5"] {
        let said = test(&store, flags, "");
        assert!(said.code == 2 && said.stderr.contains("after --"), "{flags}: {}", said.stderr);
    }
}

#[test]
fn a_test_is_repeated_with_other_seeds_until_it_is_not_valid() {
    let store = empty_folder("repeated");
    let seeds = |mistake| {
        let said = test(&store, "-w echo --test-count 3 --json", mistake);
        let results =
            said.stdout.lines().map(|line| line.parse::<serde_json::Value>().expect(line));
        (said.code, results.filter_map(|it| it["seed"].as_u64()).collect::<Vec<_>>())
    };
    assert_eq!((seeds(""), seeds("wrong")), ((0, vec![1, 2, 3]), (1, vec![1])));
}

#[cfg(unix)]
#[test]
fn the_limit_of_open_files_is_raised_as_far_as_the_nodes_need() {
    let node = r#"read -r line; id=${line#*msg_id\":}; id=${id%%,*}
        echo '{"src":"n0","dest":"c0","body":{"type":"init_ok","in_reply_to":'$id'}}'
        read -r line"#;
    let under = |limit: &str| {
        let flags = "-w echo --node-count 70 --rate 0 --time-limit 0.01 --init-timeout 60";
        let script = format!(r#"ulimit {limit} 256; exec "$0" test {flags} --bin sh -- -c "$1""#);
        let mut shell = std::process::Command::new("sh");
        shell.args(["-c", &script, env!("CARGO_BIN_EXE_faultline"), node]);
        shell.current_dir(empty_folder("files")).output().expect("there is a shell")
    };
    let raised = under("-Sn");
    assert!(raised.status.success(), "{raised:?}");
    let refused = under("-n");
    let said = String::from_utf8_lossy(&refused.stderr);
    assert!(said.contains("70 nodes need 296 open files, and the system allows 256"), "{said}");
}

#[test]
fn bad_input_exits_with_2() {
    let store = empty_folder("bad");
    for (flags, cause) in [
        ("-w txn", "there is no workload “txn”"),
        ("--node-cuont 3", "there are --node-count"),
        ("--concurrency 9000n", "18000 clients"),
        ("--bin ./no-such-node", "./no-such-node cannot be started"),
    ] {
        let said = test(&store, flags, "");
        assert!(said.code == 2 && said.stderr.contains(cause), "{flags}: {}", said.stderr);
    }
    assert!(faultline(&["test", "-w", "echo"]).stderr.contains("needs a program after --bin"));
}

#[test]
fn the_manual_has_the_flags_of_the_help() {
    let flags = |text: &str, start: &str| {
        let rows = text.lines().filter(|line| line.starts_with(start));
        let words = rows.flat_map(|row| row.split([' ', '`']).take(8));
        let flags = words.filter(|word| word.starts_with("--") && word.len() > 2);
        flags.map(str::to_owned).collect::<std::collections::BTreeSet<_>>()
    };
    let manual = flags(include_str!("../../../docs/testing-programs.md"), "| `-");
    assert_eq!(manual, flags(&faultline(&["test", "--help"]).stdout, "  --"));
    assert!(manual.len() > 20);
}

#[cfg(target_os = "linux")]
#[test]
fn no_process_is_left_after_the_end_or_a_signal() {
    use std::os::unix::process::ExitStatusExt;
    use std::process::{Command, Stdio};
    // The node, a child, and an orphan in a session of its own; none ends with its input.
    let script =
        "echo $$ >> ids; sleep 60 & echo $! >> ids; (setsid sleep 60 & echo $! >> ids); wait";
    for signal in [None, Some(2), Some(15)] {
        let folder = empty_folder("signals");
        let mut command = Command::new(env!("CARGO_BIN_EXE_faultline"));
        command.args(["test", "--node-count", "2", "--bin", "sh", "--init-timeout"]);
        command.args([if signal.is_some() { "60" } else { "2" }, "--", "-c", script]);
        let mut running =
            command.current_dir(&folder).stdout(Stdio::null()).spawn().expect("starts");
        let ids = || fs::read_to_string(folder.join("ids")).unwrap_or_default();
        while ids().lines().count() < 6 && running.try_wait().expect("it is a child").is_none() {
            std::thread::sleep(std::time::Duration::from_millis(10));
        }
        if let Some(signal) = signal {
            let kill = format!("kill -{signal} {}", running.id());
            assert!(Command::new("sh").args(["-c", &kill]).status().expect("a shell").success());
        }
        assert_eq!(running.wait().expect("it ends").signal(), signal);
        assert_eq!(ids().lines().count(), 6);
        assert_eq!(ids().lines().find(|id| Path::new("/proc").join(id).exists()), None);
        assert!(folder.join("store/latest/recording.json").is_file());
    }
}
