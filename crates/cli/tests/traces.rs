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
        (&["-"][..], "hello", "no trace that can be read"),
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
    assert!(faultline(&["import", &copy, "-o", &copy]).stderr.contains("would replace its trace"));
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
