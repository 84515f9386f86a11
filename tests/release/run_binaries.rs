//! Runs the released programs that `Cargo.toml` lists as binaries.

use std::process::Command;

#[test]
fn a_protocol_written_for_1a0c0eb6_still_runs() {
    let status = Command::new(env!("CARGO_BIN_EXE_release_1a0c0eb6_foreign_echo")).status();
    assert!(status.expect("cargo has built it").success());
}
