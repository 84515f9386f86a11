//! The flags of Maelstrom's tutorial, and the habits of the programs that are written for it.

use super::{Fault, Validity, at_once, options, test};
use faultline_harness::{Console, Options, run};
use std::fs;
use std::path::Path;

fn quietly(options: &Options) -> Result<faultline_harness::Report, String> {
    run(options, Console { log: &mut |_| {}, guard: None })
}

#[test]
fn nodes_have_the_names_that_the_flags_give_them_unless_there_is_a_count() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR"));
    let file = folder.join("nodes.txt");
    fs::write(&file, "\u{feff}left\r\n\r\nright\r\n").expect("the folder is writable");
    let mut named = Options::default();
    let flags =
        [("nodes-file", file.to_str().expect("it is text")), ("nodes", "n1, n7"), ("node", "x")];
    let usual =
        [("workload", "broadcast"), ("request-count", "40"), ("rate", "1000"), ("rest", "1")];
    for (flag, value) in
        flags.into_iter().chain(usual).chain([("init-timeout", "60"), ("timeout", "30")])
    {
        assert_eq!(named.set(flag, &mut || Ok(value.to_owned())), Ok(true));
    }
    let counted = options("workload=echo nodes=a,b,c request-count=1").expect("they are sound");
    (named.program, named.arguments) = (counted.program.clone(), counted.arguments.clone());
    named.store = counted.store.clone();
    for (options, names) in
        [(named, &["left", "n1", "n7", "right", "x"][..]), (counted, &["n0", "n1"])]
    {
        let report = quietly(&options).expect("Node is on the path");
        assert!(report.is_valid(), "{}", report.to_text());
        let logs = report.folder.join("node-logs");
        assert_eq!(fs::read_dir(&logs).expect("it is there").count(), names.len());
        for name in names {
            let log = fs::read_to_string(logs.join(format!("{name}.log"))).expect(name);
            assert!(log.starts_with(&format!("{name} is up")), "{log}");
        }
    }
}

#[test]
fn at_the_rate_0_nodes_pass_if_they_keep_running() {
    let idle = test("workload=lin-kv rate=0 time-limit=0.1", "").valid();
    assert!(idle.report.remarks[0].starts_with("At the rate 0 the clients make no requests"));
    assert!(!idle.file("results.edn").contains("false"));
}

#[test]
fn flags_that_mean_nothing_here_are_accepted_with_a_remark() {
    let flags = "workload=echo no-ssh password=secret consistency-models=serializable";
    let text = test(flags, "–-nemesis partition").valid().report.to_text();
    for remark in [
        "--no-ssh has no effect",
        "--password has no effect",
        "echo has no transactions",
        "For the flag write --nemesis.",
    ] {
        assert!(text.contains(remark) && !text.contains("secret"), "{text}");
    }
}

#[test]
fn the_messages_of_other_nodes_wait_until_a_node_has_handled_init() {
    let tested = test("workload=echo", "slow-init").valid();
    assert_eq!(tested.file("node-logs/n1.log"), "n1 is up\nbulk 0 of 0\n");
}

#[cfg(unix)]
#[test]
fn a_reply_that_cannot_reach_its_request_is_explained() {
    let mistakes = [
        (["c0", "n0", "1"], "It sent init_ok from c0 to itself: swap src and dest."),
        (["n0", "n0", "1"], "It sent init_ok to itself: the dest of a reply is the src of its"),
        (["n0", "c0", r#""1""#], "has a string as “in_reply_to”"),
    ];
    at_once(mistakes, |([src, dest, id], said)| {
        let body = format!(r#"{{"type":"init_ok","in_reply_to":{id}}}"#);
        let line = format!(r#"{{"src":"{src}","dest":"{dest}","body":{body}}}"#);
        let mut options =
            options("workload=echo node-count=1 init-timeout=2").expect("it is sound");
        options.program = "sh".into();
        options.arguments = ["-c", r#"echo "$0"; cat >&2"#, &line].map(Into::into).into();
        let text = quietly(&options).expect("there is a shell").to_text();
        assert!(text.contains("has not answered init") && text.contains(said), "{text}");
    });
}

#[test]
fn an_error_without_a_code_leaves_the_outcome_unknown() {
    assert!(test("workload=unique-ids", "no-code").valid().figure("/stats/info-count") > 0.0);
}

#[test]
fn what_maelstrom_finds_malformed_passes_with_a_remark() {
    let text = test("workload=broadcast", "untidy").valid().report.to_text();
    for remark in [
        "broadcast_ok has no field “message”",
        "topology_ok has no field “n0”",
        "output is empty",
        "has other keys than “src”, “dest” and “body”",
    ] {
        assert_eq!(text.matches(remark).count(), 1, "{remark}: {text}");
    }
}

#[test]
fn a_node_that_refuses_everything_is_not_valid() {
    let tested = test("workload=unique-ids", "refuse");
    assert!(tested.finding(Fault::Unavailable).starts_with("No generate has succeeded."));
    assert_eq!(tested.report.verdict.validity, Validity::Invalid);
}

#[test]
fn a_client_of_kafka_commits_what_it_has_polled_and_polls_to_the_end() {
    let tested = test("workload=kafka key-count=2 max-writes-per-key=40", "").valid();
    let history = tested.file("history.edn");
    assert!(history.contains(":f :commit_offsets") && history.contains(r#"[[:send "0" [0 1]]]"#));
    // The node returns three messages of a key at a time.
    assert!(history.matches(":final? true").count() > 2 * 2 * 5, "{history}");
    let operations =
        tested.figure("/stats/count") - tested.figure("/stats/by-f/commit_offsets/count");
    let messages = tested.figure("/net/all/msg-count");
    assert_eq!(tested.figure("/net/all/msgs-per-op"), messages / operations);
}

#[cfg(unix)]
#[test]
fn a_program_that_cannot_be_started_gets_advice() {
    use std::os::unix::fs::PermissionsExt;
    let cases = [
        ("plain.py", "import sys\n", 0o755, "write --bin python3 "),
        ("plain.rb", "puts 1\n", 0o644, "the line #!/usr/bin/env ruby and make it executable"),
        ("locked.sh", "#!/bin/sh\n", 0o644, "it is not executable; run chmod +x "),
        ("absent.py", "#!/no/such/python -u\n", 0o755, "names the interpreter /no/such/python,"),
        ("windows.sh", "#!/bin/sh\r\n", 0o755, "save the file with LF line ends"),
        ("through-env.sh", "#!/usr/bin/env sh\r\n", 0o755, "save the file with LF line ends"),
        ("main.go", "package main\n", 0o644, "it is source code; compile it"),
        ("node.jar", "PK", 0o644, "write --bin java -- -jar "),
    ];
    let advice = |program: &Path| {
        let mut options = options("workload=echo node-count=1").expect("they are sound");
        options.program = program.into();
        quietly(&options).map_or_else(|error| error, |report| report.to_text())
    };
    for (name, text, mode, said) in cases {
        let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
        // A child writes it: a file that this process has open while another test starts its nodes
        // cannot be executed.
        let mut shell = std::process::Command::new("sh");
        shell.args(["-c", r#"printf %s "$1" > "$0""#]).arg(&file).arg(text);
        assert!(shell.status().expect("there is a shell").success());
        fs::set_permissions(&file, fs::Permissions::from_mode(mode)).expect("it is ours");
        let advice = advice(&file);
        assert!(advice.contains(said), "{name}: {advice}");
    }
    let commands = [
        ("python3 x.py", "leave out the quotes: --bin python3 x.py"),
        ("java -jar x.jar", "--bin java -- -jar x.jar"),
        ("~/go/bin/node", "the shell has not replaced the ~"),
    ];
    at_once(commands, |(command, said)| {
        assert!(advice(Path::new(command)).contains(said), "{command}")
    });
}
