//! No text of a file or an argument reaches the terminal as a command.

mod common;

use common::{faultline, faultline_with};
use serde_json::{Value, json};

/// Colour, a window title, the same in one byte, and what overwrites or reverses a line.
const CODES: &str = "a\u{1b}[31m\u{1b}]0;b\u{7}\u{9b}1m\r\u{8}\u{7f}\u{202e}\u{fffe}z";

fn is_plain(text: &str) -> bool {
    text.chars().all(|letter| letter == '\n' || !letter.is_control() && letter != '\u{202e}')
}

#[test]
fn control_characters_are_spelled_out_by_every_command() {
    let scenario = json!({
        "format": 1, "protocol": "echo", "version": 1, "seed": 1, "title": CODES, "summary": CODES,
        "steps": [{ "at_us": 10, "text": CODES }],
    });
    let run = |arguments: &[&str], input: &str, code| {
        let said = faultline_with(arguments, input.as_bytes());
        assert_eq!(said.code, code, "{arguments:?}: {}", said.stderr);
        assert!(is_plain(&said.stdout) && is_plain(&said.stderr), "{arguments:?}");
        said.stdout + &said.stderr
    };
    let file = scenario.to_string();
    assert!(run(&["story", "-"], &file, 0).starts_with("a\\u001b[31m"));
    let picture = run(&["draw", "-", "--at", "1ms", "-o", "-"], &file, 0);
    assert!(picture.contains("a [31m") && !picture.contains('\u{fffe}'), "XML forbids it");
    let link = run(&["link", "encode", "-"], &file, 0);
    let decoded = run(&["link", "decode", link.trim()], "", 0);
    let decoded: Value = serde_json::from_str(&decoded).expect("it is still JSON");
    assert_eq!(decoded["title"], CODES, "and means the same");

    run(&["run", "-"], &json!({ "format": 1, "protocol": CODES }).to_string(), 2);
    run(&["run", "-"], &format!("title = {CODES}"), 2);
    let history = json!({ "process": 0, "type": CODES }).to_string();
    run(&["linearize", "--model", "kv", "-"], &history, 2);
    for arguments in [&[CODES][..], &["run", CODES], &["run", "echo", "--set", CODES]] {
        assert!(is_plain(&faultline(arguments).stderr), "{arguments:?}");
    }
}
