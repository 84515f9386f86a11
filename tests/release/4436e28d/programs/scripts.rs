//! Plays a script, reads what has become of its lines, and shares it.

use faultline_lab::script::{self, Line, Remark, RemarkKind};
use faultline_lab::{Input, NodeId, Time, link};

const TEXT: &str = "raft A B C\nB times out\nexpect B is leader";

fn main() -> Result<(), faultline_lab::Error> {
    assert!(script::is_script(TEXT) && TEXT.len() < script::BYTES_MAX);
    assert_eq!(script::protocol(TEXT), Some("raft"));

    let played = script::play(TEXT);
    assert!(played.is_met());
    assert!(matches!(played.remarks[..], [Remark { line: 3, kind: RemarkKind::Holds, .. }]));
    assert!(played.lines.iter().any(|&Line { number, at, .. }| number == 2 && at > Time::ZERO));
    assert_eq!(played.into_scenario()?.script(), Some(TEXT));
    assert_eq!(script::play("raft A B C\ncrash Z").error().map(|error| error.line), Some(2));

    let shared = script::link(TEXT);
    assert_eq!(script::in_link(&shared).as_deref(), Some(TEXT));
    assert_eq!(link::decode(&shared)?.protocol, "raft");

    let crash = script::line_for(TEXT, &Input::Crash { node: NodeId(1) }).expect("it has a line");
    assert!(script::play(&format!("{TEXT}\n{crash}\nexpect B is down")).is_met());
    Ok(())
}
