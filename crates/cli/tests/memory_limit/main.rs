//! A system that refuses memory to the engine never causes a grade or a verdict.

#![cfg(target_os = "linux")]

use std::process::{Command, Output};

fn limited(limit: &str, arguments: &str) -> Output {
    Command::new("sh")
        .args(["-c", &format!(r#"ulimit {limit} && exec "$0" {arguments}"#)])
        .arg(env!("CARGO_BIN_EXE_faultline"))
        .current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/memory_limit"))
        .output()
        .expect("there is a shell")
}

#[test]
fn a_class_is_graded_on_one_core_if_two_need_too_much_memory() {
    let output = limited("-v 1200000", "grade course.toml receipt.txt ./receipt.txt --threads 2");
    let table = String::from_utf8_lossy(&output.stdout);
    // The note names the copy only if both files were graded.
    let has_both = table.contains("\",5,5,") && table.contains("same receipt is in ./receipt.txt");
    assert!(output.status.success() && has_both, "{output:?}");
}

#[test]
fn every_command_stops_and_names_the_cause() {
    assert!(limited("-d 1000000", "run greedy.toml --log none").status.success());
    for (limit, command) in [
        ("-v 400000", "grade course.toml receipt.txt"),
        ("-v 400000", "grade course.toml receipt.txt --gradescope"),
        ("-v 400000", "run greedy.toml"),
        ("-v 400000", "check greedy.toml --seeds 1..2"),
        ("-d 200000", "run greedy.toml"),
    ] {
        let Output { status, stdout, stderr } = limited(limit, command);
        let said = String::from_utf8_lossy(&[stdout, stderr].concat()).into_owned();
        assert!(
            status.code() == Some(2) && said.contains("too little memory"),
            "{command}: {said}"
        );
        assert!(!said.contains("broke") && !said.contains("score"), "{command}: {said}");
    }
}
