//! Wrong and damaged scenario files.

use crate::common::{faultline, faultline_with};
use crate::refused;
use std::path::PathBuf;
use std::{env, fs, process};

/// A file that is deleted when the test is over.
struct Temporary(PathBuf);

impl Temporary {
    fn new(name: &str, bytes: &[u8]) -> Self {
        let path = env::temp_dir().join(format!("faultline-{}-{name}", process::id()));
        fs::write(&path, bytes).expect("the folder is there");
        Self(path)
    }

    fn name(&self) -> &str {
        self.0.to_str().expect("it is text")
    }
}

impl Drop for Temporary {
    fn drop(&mut self) {
        let _ = fs::remove_file(&self.0);
    }
}

const TOML: &str = "\
order = 1
format = 1
protocol = \"raft\"
version = 1
seed = 1

[[inputs]]
at_us = 1_000
do = \"crash\"
node = \"n5\"
";

#[test]
fn a_scenario_file_is_refused_with_the_line_and_the_key() {
    let cases = [
        (TOML.replace("seed = 1", "seed = one"), "line 5, column 8"),
        (
            TOML.replace("seed", "sead"),
            "line 5, column 1: sead: there is no such key; there are seed, ",
        ),
        (TOML.replace("1_000", "-4"), "line 8, column 1: inputs: number 1: at_us: -4 is not"),
        (TOML.replace("n5", "n6"), "line 7, column 1: inputs: number 1: there is no n6"),
        (TOML.replace("raft", "chess"), "line 3, column 1: protocol: there is no protocol “chess”"),
        (TOML.replace("version = 1", "version = 9"), "version 9 of raft"),
    ];
    for (number, (text, why)) in cases.iter().enumerate() {
        let file = Temporary::new(&format!("{number}.toml"), text.as_bytes());
        refused(&["run", file.name()], why);
        refused(&["link", "encode", file.name()], why);
        refused(&["check", file.name(), "--seeds", "1"], why);
    }
    let file = Temporary::new("good.toml", TOML.as_bytes());
    assert_eq!(faultline(&["run", file.name(), "--until", "10ms"]).code, 0);
    let file = Temporary::new("bad.json", b"{\n  \"format\": 1,\n  \"seed\": x\n}");
    refused(&["run", file.name()], "line 3 column 11");
    let json = "{\n \"format\": 1, \"protocol\": \"raft\", \"version\": 1, \"seed\": 1,\n\
                \"inputs\": [\n\
                {\"at_us\": 1, \"do\": \"heal\"},\n{\"at_us\": 1, \"do\": \"heel\"}]}";
    let file = Temporary::new("input.json", json.as_bytes());
    refused(&["run", file.name()], "line 5, column 20: inputs: number 2: do: there is no “heel”");
    let file = Temporary::new("bytes.json", b"{\n\xff\0");
    refused(&["run", file.name()], "line 2: this is not text");
}

#[test]
fn the_order_in_the_library_is_no_part_of_a_scenario() {
    let order =
        ["order = 1\n", "\"order\" = 1 # the first\n", "title = \"\"\"\n[x]\n\"\"\"\norder=1\n"];
    for (number, order) in order.iter().enumerate() {
        let summary = "summary = \"\"\"\norder = 2\nof these\"\"\"\n";
        let text = TOML.replace("order = 1\n", &[order, summary].concat());
        let file = Temporary::new(&format!("order-{number}.toml"), text.as_bytes());
        let link = faultline(&["link", "encode", file.name()]);
        let json = faultline(&["link", "decode", link.stdout.trim()]);
        assert!(json.stdout.contains("\"summary\": \"order = 2\\nof these\""), "{}", link.stderr);
    }
    let file = Temporary::new("order.toml", TOML.replace("order = 1", "order = 1.5").as_bytes());
    refused(&["run", file.name()], "line 1, column 1");
}

/// Parts of a scenario, each with one mistake, and the line and the key that the error names.
fn refused_parts(name: &str, cases: &[(&str, &str)]) {
    for (number, (part, why)) in cases.iter().enumerate() {
        let text = [TOML, "\n", part, "\n"].concat();
        let file = Temporary::new(&format!("{name}-{number}.toml"), text.as_bytes());
        refused(&["run", file.name()], why);
    }
}

#[test]
fn an_error_in_a_setting_or_an_input_names_its_line_and_key() {
    let cases = [
        ("[network]\nlatency_us = [5, 1]", "line 13, column 1: network: latency_us: "),
        ("[network]\nloss = 5", "network: loss: there is no such key; there are loss_ppm, "),
        ("[load]\nevery_us = 5", "load: every_us: 5us is out of range"),
        (
            "[load]\nevery = 5",
            "line 13, column 1: load: every: 5 has no unit and is ambiguous; write every = ",
        ),
        (
            "[config]\nserver = 5",
            "line 13, column 1: config: server: raft has no such knob; it has servers, ",
        ),
        ("[config]\nservers = \"x\"", "config: servers: the text “x” is not a whole number"),
        (
            "[[inputs]]\nat_us = 5\ndo = \"crash\"\nnode = \"n9\"",
            "line 12, column 1: inputs: number 2: there is no n9",
        ),
        (
            "[[inputs]]\nat_us = 5\ndo = \"crahs\"",
            "line 14, column 1: inputs: number 2: do: there is no “crahs”; there are crash, ",
        ),
        (
            "[[inputs]]\nat_us = 5\ndo = \"heal\"\ntimer = \"x\"",
            "inputs: number 2: this input has no key timer",
        ),
        (
            "[[inputs]]\nat_us = 5\ndo = \"fire\"\nnode = \"n1\"\ntimer = \"elections\"",
            "line 16, column 1: inputs: number 2: timer: raft has no timer “elections”; \
             it has election, ",
        ),
        (
            "[[inputs]]\nat_us = 5\ndo = \"request\"\nnode = \"n1\"\nrequest = { putt = \"x\" }",
            "line 16, column 13: inputs: number 2: request: putt: there is no such key; \
             there are put, ",
        ),
        (
            "[[inputs]]\nat_us = 5\ndo = \"request\"\nnode = \"n1\"\nrequest = { add = \"n9\" }",
            "inputs: number 2: request: there is no n9",
        ),
    ];
    refused_parts("input", &cases);
}

#[test]
fn an_error_in_any_other_part_of_a_scenario_names_its_line_and_key() {
    let cases = [
        ("[disks.n9]", "line 12, column 8: disks: n9: there is no such node"),
        (
            "[disks.n1]\nvoted = \"n1\"",
            "line 13, column 1: disks: n1: voted: there is no such key; there are voted_for, ",
        ),
        (
            "[[steps]]\nat_us = 5\ntxt = \"\"",
            "line 14, column 1: steps: number 1: txt: there is no such key; \
             there are text, at_us",
        ),
        (
            "[[expect]]\nat_us = 5\nnode = \"n1\"\nfield = \"roles\"\nvalue = \"x\"",
            "line 15, column 1: expect: number 1: field: raft has no field “roles”; it has role, ",
        ),
        (
            "[[expect]]\nat_us = 5\nnode = \"n1\"\nfield = \"role\"\nvalue = \"lead\"",
            "line 16, column 1: expect: number 1: value: raft has no role “lead”; it has leader, ",
        ),
        (
            "[[expect]]\nat_us = 5\nproperty = \"log-match\"\nholds = true",
            "line 14, column 1: expect: number 1: property: raft has no property “log-match”; \
             it has log-matching, ",
        ),
        (
            "[[expect]]\nat_us = 5\nholds = true",
            "line 12, column 1: expect: number 1: an expectation has either",
        ),
        (
            "[[branches]]\nid = 1\nat = { events = 1, time = 1 }\ninputs = []",
            "line 14, column 20: branches: number 1: at: time: 1 has no unit",
        ),
        (
            "[[branches]]\nid = 1\nparent = 7\nat = { events = 1, time_us = 1 }\ninputs = []",
            "line 14, column 1: branches: number 1: parent: there is no branch 7",
        ),
    ];
    refused_parts("part", &cases);
}

#[test]
fn an_expectation_of_a_missing_node_is_refused() {
    let expected = "\n[[expect]]\nat_us = 5\nnode = \"n6\"\nfield = \"role\"\nvalue = \"leader\"\n";
    let file = Temporary::new("expected.toml", [TOML, expected].concat().as_bytes());
    refused(&["run", file.name()], "line 14, column 1: expect: number 1: node: there is no n6");
}

#[test]
fn a_key_with_too_many_parts_is_refused_with_its_line() {
    let more = "steps = [\n  { at_us = 1, text = \"\"\"\nx\"\"\" },\n]\n".repeat(100);
    // The parser has two limits, and gives a position only with the higher one.
    let (deep, deeper) = ("a.".repeat(80), "a.".repeat(200));
    let keys = [
        (format!("{deep}b = 1"), "line 7"),
        (format!("[{deep}b]"), "line 7"),
        (format!("{deeper}b = 1"), "line 7, column 163"),
        (format!("[{deeper}b]"), "line 7, column 164"),
    ];
    for (number, (key, place)) in keys.iter().enumerate() {
        let text = TOML.replace("[[inputs]]", &format!("{key}\n[[inputs]]")) + &more;
        let file = Temporary::new(&format!("parts-{number}.toml"), text.as_bytes());
        refused(&["run", file.name()], &format!("toml: {place}: a key has too many parts"));
    }
}

#[test]
fn an_error_has_a_few_lines_however_long_the_file_is() {
    let long = "[".repeat(100_000);
    for (name, text) in
        [("long.toml", format!("a = {long}")), ("long.json", format!("{{\"{long}\":1}}"))]
    {
        let file = Temporary::new(name, text.as_bytes());
        let said = faultline(&["run", file.name()]);
        assert!(said.code == 2 && said.stderr.len() < 4_000, "{name}: {}", said.stderr.len());
        assert!(said.stderr.contains("line 1"), "{name}: {}", said.stderr);
    }
}

#[test]
fn a_byte_order_mark_is_no_part_of_a_file() {
    let file = Temporary::new("marked.toml", format!("\u{feff}{TOML}").as_bytes());
    assert_eq!(faultline(&["run", file.name(), "--until", "10ms"]).code, 0);
    let read = "\u{feff}{\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}\r\n";
    let said = faultline_with(&["linearize", "--model", "register", "-"], read.as_bytes());
    assert_eq!(said.code, 0, "{}", said.stderr);
}

#[test]
fn an_unknown_version_of_the_random_draws_is_refused() {
    let file = |rng: u32| {
        let text = TOML.replace("seed = 1", &format!("rng = {rng}\nseed = 1"));
        Temporary::new(&format!("draws-{rng}.toml"), text.as_bytes())
    };
    let run = |name: &str| faultline(&["run", name, "--until", "500ms"]);
    let [one, two] = [1, 2].map(|rng| {
        let file = file(rng);
        let link = faultline(&["link", "encode", file.name()]);
        let said = run(file.name());
        assert_eq!((said.code, link.code), (0, 0), "{}", said.stderr);
        assert_eq!(run(link.stdout.trim()).stdout, said.stdout);
        said.stdout
    });
    assert_ne!(one, two);
    for rng in [0, 3] {
        let file = file(rng);
        let why = format!("rng: {rng} is unknown; it is 1 or 2");
        refused(&["run", file.name()], &why);
        refused(&["link", "encode", file.name()], &why);
    }
}

#[test]
fn a_scenario_file_of_an_older_version_runs_and_says_so() {
    let text = TOML.replace("raft", "broadcast") + "[config]\nsearch = 2\n";
    let file = Temporary::new("older.toml", text.as_bytes());
    let said = faultline(&["run", file.name(), "--until", "10ms"]);
    assert_eq!(said.code, 0, "{}", said.stderr);
    assert!(said.stderr.contains("made with version 1 of our simulation"), "{}", said.stderr);
    let newest = faultline(&["list", "--json"]).stdout;
    let newest: serde_json::Value = serde_json::from_str(&newest).expect("it is JSON");
    let protocols = newest["protocols"].as_array().expect("a list");
    let broadcast = protocols.iter().find(|protocol| protocol["id"] == "broadcast");
    let newest = &broadcast.expect("it is there")["version"];
    let newer = text.replace("version = 1", &format!("version = {newest}"));
    let file = Temporary::new("newer.toml", newer.as_bytes());
    refused(&["run", file.name()], "search: broadcast has no such knob");
}

/// Changes a few bytes of a good text; a seed always changes the same ones.
fn spoil(text: &[u8], seed: u64) -> Vec<u8> {
    let mut state = seed.wrapping_mul(0x9e37_79b9_7f4a_7c15) | 1;
    let mut draw = |n: usize| {
        state ^= state << 13;
        state ^= state >> 7;
        state ^= state << 17;
        usize::try_from(state % n as u64).expect("below a usize")
    };
    let mut bytes = text.to_vec();
    for _ in 0..=draw(4) {
        if bytes.is_empty() {
            break;
        }
        let place = draw(bytes.len());
        match draw(4) {
            0 => bytes[place] = u8::try_from(draw(256)).expect("a byte"),
            1 => drop(bytes.remove(place)),
            2 => bytes.insert(place, b"{}[]\",:0-9e."[draw(12)]),
            _ => bytes.truncate(place.max(1)),
        }
    }
    bytes
}

#[test]
fn damaged_files_and_links_never_cause_a_panic() {
    let history = concat!(
        "{\"process\":0,\"type\":\"invoke\",\"f\":\"put\",\"key\":\"x\",\"value\":\"a\"}\n",
        "{\"process\":0,\"type\":\"ok\"}\n",
        "{\"process\":1,\"type\":\"invoke\",\"f\":\"get\",\"key\":\"x\"}\n",
        "{\"process\":1,\"type\":\"ok\",\"value\":\"a\"}\n",
    );
    let link = faultline(&["link", "encode", "raft/figure-8-lost"]).stdout;
    for seed in 0..150 {
        let toml = Temporary::new("spoiled.toml", &spoil(TOML.as_bytes(), seed));
        let broken =
            String::from_utf8_lossy(&spoil(link.trim().as_bytes(), seed)).replace('\0', "");
        let history = spoil(history.as_bytes(), seed);
        let said = [
            faultline(&["run", toml.name(), "--until", "10ms", "--log", "none"]),
            faultline(&["link", "decode", &broken]),
            faultline_with(&["linearize", "--model", "kv", "-"], &history),
        ];
        for said in said {
            assert!(matches!(said.code, 0..=2), "{seed}: {}", said.stderr);
            assert!(!said.stderr.contains("panicked"), "{seed}: {}", said.stderr);
        }
    }
}
