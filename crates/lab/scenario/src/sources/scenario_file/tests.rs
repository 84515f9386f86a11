use super::values::read_knob;
use super::*;
use crate::catalogue::protocol_catalogue;

const TOML: &str = r#"format = 1
protocol = "raft"
version = 1
title = "Größe: the “5 €” run"
seed = 1
until_us = 2_000_000

[config]
pre_vote = 1
read_mode = 1
heartbeat_ms = 40

[network]
latency_us = [1_000, 2_500]

[load]
every_us = 50_000
from_us = 0
random = true

[[inputs]]
at_us = 350_000
do = "cut-link"
from = "n1"
to = "n2"

[[inputs]]
at_us = 400_000
do = "request"
node = "n1"
request = { add = "n2" }

[[expect]]
at_us = 500_000
node = "n3"
field = "role"
value = "follower"
"#;

fn read(text: &str) -> Result<Scenario, Error> {
    ScenarioFile::from_bytes(text.as_bytes())?.scenario()
}

fn changed(from: &str, to: &str) -> String {
    assert!(TOML.contains(from), "{from}");
    TOML.replace(from, to)
}

#[test]
fn what_has_one_meaning_gives_the_scenario_of_the_clean_file() {
    let clean = read(TOML).expect("it is clean");
    for (from, to) in [
        ("protocol = \"raft\"", "Protocol = \"Raft\""),
        ("seed = 1", "seed = \"1\""),
        ("seed = 1", "seed = 1.0"),
        ("pre_vote = 1", "pre_vote = true"),
        ("pre_vote = 1", "Pre-Vote = \"On\""),
        ("read_mode = 1", "read_mode = \"read-index\""),
        ("read_mode = 1", "read_mode = \"by read index\""),
        ("heartbeat_ms = 40", "heartbeat_ms = \"0.04s\""),
        ("heartbeat_ms = 40", "heartbeat = \"40 ms\""),
        ("until_us = 2_000_000", "until = \"2s\""),
        ("latency_us = [1_000, 2_500]", "latency = [\"1ms\", \"2.5ms\"]"),
        ("latency_us = [1_000, 2_500]", "latency_ms = [1, 2.5]"),
        ("from_us = 0", "from = 0"),
        ("random = true", "random = \"on\""),
        ("at_us = 350_000", "at_us = \"350ms\""),
        ("at_us = 350_000", "at = \"350\u{a0}ms\""),
        ("cut-link", "Cut_Link"),
        ("\"n", "\"N"),
        ("add", "Add"),
        ("\"role\"\nvalue = \"follower\"", "\"Role\"\nvalue = \"Follower\""),
        (" = ", "\u{a0}=\u{202f}"),
        ("seed", "\u{200b}seed"),
        ("\n", "\r\n"),
        ("\n", "\r"),
        ("\"raft\"", "“raft” # it’s “Raft”"),
        ("\"n2\"", "„n2“"),
        ("\"n2\"", "‘n2’"),
        ("\"raft\"", "\"raft”"),
        ("\"Größe: the “5 €” run\"", "“Größe: the “5 €” run”"),
        ("\"Größe: the “5 €” run\"", "“””\nGröße: the “5 €” run”””"),
        ("format", "```toml\nformat"),
        ("format", "#:schema https://example.org/scenario.schema.json\nformat"),
        ("format", "\"$schema\" = \"scenario.schema.json\"\nformat"),
    ] {
        assert_eq!(read(&changed(from, to)).as_ref(), Ok(&clean), "{to}");
    }
    let json = clean.to_json();
    for text in [
        json.replace(",\"", ",\u{a0}\""),
        json.replace("\"seed\"", "“seed”"),
        json.replace("\"seed\"", "\"summary\":null,\"seed\""),
        json.replace("\"seed\"", "\"$schema\":\"https://example.org/schema.json#\",\"seed\""),
        json.replace("\"at_us\":350000", "\"at\":\"350ms\""),
        format!("// A run\n{}, /* the end */ }}", &json[..json.len() - 1]),
        format!("Try this:\r\n<https://example.org/#{}>\r\n", link::encode(&clean)),
        json,
    ] {
        assert_eq!(read(&text).as_ref(), Ok(&clean), "{text}");
    }
}

#[test]
fn text_inside_strings_stays_as_it_is() {
    for (written, meant) in [
        ("\"a\u{a0}“b”, \\\" # c\"", "a\u{a0}“b”, \" # c"),
        ("'it\u{200b} \\ “is”'", "it\u{200b} \\ “is”"),
        ("\"\"\"\n```\n\"a\"\u{a0}\"\"\"\"", "```\n\"a\"\u{a0}\""),
        ("“the “a” #1, it’s 5\" long”", "the “a” #1, it’s 5\" long"),
    ] {
        let text = changed("seed = 1", &format!("summary\u{a0}= {written}\nseed = 1"));
        assert_eq!(read(&text).expect(written).summary, meant);
    }
}

#[test]
fn what_is_ambiguous_or_wrong_is_refused_with_its_line_and_cause() {
    for (from, to, why) in [
        ("at_us = 350_000", "at = 350", "line 22, column 1: inputs: number 1: at: 350 has no unit"),
        ("at_us = 350_000", "at = \"350\"", "350 has no unit and is ambiguous"),
        ("at_us = 350_000", "at = \"1,500s\"", "write “1500s” or “1.5s”"),
        ("at_us = 350_000", "at_s = \"5m\"", "“5m” is not a time"),
        ("at_us = 350_000", "At = \"2000min\"", "line 22, column 1: inputs: number 1: at_us: this"),
        ("at_us = 350_000", "at_us = 5\nat = \"6us\"", "at_us is there twice"),
        ("heartbeat_ms = 40", "heartbeat = 40", "line 11, column 1: config: heartbeat: 40 has no"),
        ("heartbeat_ms = 40", "heartbeat_ms = \"1.5ms\"", "a whole number of milliseconds"),
        ("heartbeat_ms = 40", "servers = true", "is not a whole number"),
        ("read_mode = 1", "read_mode = \"fast\"", "is not one of log, read-index, lease"),
        ("seed = 1", "seed = 1.5", "line 5, column 1: seed: 1.5 is not"),
        ("seed = 1", "seed = \"1\n# https://example.org/#p=paxos", "line 5, column "),
        ("raft", "chess", "line 2, column 1: protocol: there is no protocol “chess”"),
        (TOML, "{\n\"seed\": NaN\n}", "line 2 column 9: \"seed\": NaN"),
        (TOML, "'protocol' = 5 # https://example.org/#p=paxos", "line 1, column 1: protocol: 5"),
        (TOML, " \n", "it is empty"),
        (TOML, "https://example.org/#c=gossip", "concept"),
    ] {
        let said = read(&changed(from, to)).expect_err(to).to_string();
        assert!(said.contains(why), "{said}");
    }
}

#[test]
fn a_scenario_of_the_library_has_the_one_spelling() {
    for row in library::rows() {
        let scenario = library::scenario(row.protocol, row.id).expect("it is listed");
        let written = serde_json::to_value(scenario).expect("it has a form in JSON");
        assert_eq!(
            spelling::respell(&written, protocol_names::find(row.protocol)),
            Ok(written),
            "{}",
            row.id
        );
    }
}

#[test]
fn every_choice_that_the_page_lists_has_a_name() {
    for protocol in protocol_catalogue::protocols() {
        let id = protocol.about.id;
        for knob in protocol.knobs {
            let label = crate::catalogue::words::word(&[id, "knob", knob.id]);
            let names = protocol.choices.iter().find(|(of, _)| *of == knob.id);
            let is_choice = label.contains("(0: ") && label.contains(", 1: ");
            assert_eq!(names.is_some(), is_choice, "{id}: {label}");
            let Some((_, names)) = names else { continue };
            assert_eq!(names.len() as u64, knob.max + 1, "{id}: {label}");
            for (name, value) in names.iter().zip(0..) {
                assert_eq!(read_knob(id, knob.id, name), Ok((knob.id.to_owned(), value)));
            }
        }
    }
    for (name, value) in [("Maekawa", 4), ("Ricart and Agrawala", 3), ("token ring", 1)] {
        assert_eq!(read_knob("mutex", "algorithm", name), Ok(("algorithm".to_owned(), value)));
    }
}

#[test]
fn a_wrong_request_is_told_which_ones_there_are() {
    let request = |protocol: &str| {
        let text = format!(
            "format = 1\nprotocol = '{protocol}'\nversion = 1\nseed = 1\n\
             inputs = [{{ at_us = 1, do = 'request', node = 'n1', request = {{ sail = 1 }} }}]"
        );
        read(&text).expect_err(protocol).to_string()
    };
    assert!(request("crdt").contains("{ increment = 1 }, "), "{}", request("crdt"));
    for said in library::protocol_ids().into_iter().map(request) {
        assert!(!said.contains("untagged") && !said.contains("the allowed forms"), "{said}");
    }
}

#[test]
fn the_label_of_a_target_keeps_its_hyphens_capitals_and_colons() {
    let step = r#"
        [[steps]]
        at = "1s"
        text = "Look."
        point = { on = ["N1 # voted-for ", "Figure.N2#entry(key=X)", "figure#'a: b'", "n1: #2"] }
    "#;
    let scenario = read(&[TOML, step].concat()).expect("it is valid");
    let targets = &scenario.pointer(0).expect("the step points").on;
    assert_eq!(targets, &["n1#voted-for", "figure.n2#entry(key=X)", "figure#'a: b'", "n1:#2"]);
}
