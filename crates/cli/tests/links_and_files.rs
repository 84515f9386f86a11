//! Links and scenario files as users bring them give the run of the clean ones.

mod common;

use common::{faultline, faultline_with};

/// The link to the scenario that the program finds.
fn found(name: &str, input: &[u8]) -> String {
    let said = faultline_with(&["link", "encode", name], input);
    assert_eq!((said.code, &*said.stderr), (0, ""), "{name}");
    said.stdout
}

#[test]
fn a_link_is_read_from_an_argument_and_from_a_text() {
    let clean = found("#p=raft&scene=split-vote", b"");
    for name in [
        "Raft/Split-Vote",
        "raft&scene=split-vote",
        "<https://example.org/lab/#p=Raft&amp;scene=split-vote>.",
        "https%3A%2F%2Fexample.org%2F%23p%3Draft%26scene%3Dsplit-vote",
    ] {
        assert_eq!(found(name, b""), clean, "{name}");
    }
    // PowerShell redirects into UTF-16.
    let utf_16 = format!("\u{feff}{clean}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    for input in [clean.clone().into_bytes(), utf_16] {
        assert_eq!(found("-", &input), clean);
    }
}

#[test]
fn a_link_without_a_scenario_runs_no_other_in_silence() {
    for (name, code, why) in [
        ("#c=gossip", 2, "concept"),
        ("https://example.org/lab/", 2, "the link is empty"),
        ("#p=raft&sc", 2, "incomplete"),
        ("raft (copy)", 2, "there is no file"),
        ("#seed=7", 0, "names no protocol"),
    ] {
        let said = faultline(&["link", "encode", name]);
        assert!(said.code == code && said.stderr.contains(why), "{name}: {}", said.stderr);
    }
}

#[test]
fn a_knob_is_set_by_the_name_of_a_choice() {
    let run = |set: &str| faultline(&["run", "mutex", "--until", "200ms", "--set", set]);
    assert_eq!(run("algorithm=Maekawa").stdout, run("algorithm=4").stdout);
    assert_ne!(run("algorithm=Maekawa").stdout, run("algorithm=0").stdout);
    let wrong = run("algorithm=bakery");
    assert!(wrong.code == 2 && wrong.stderr.contains("token-ring, lamport"), "{}", wrong.stderr);
    let sweep = |set: &str| {
        let options = ["--seeds", "1", "--metrics", "events", "--until", "200ms", "--set", set];
        faultline(&[&["sweep", "mutex"], &options[..]].concat()).stdout
    };
    let by_name = sweep("algorithm=lamport,maekawa");
    assert_eq!((by_name.lines().count(), &by_name), (2, &sweep("algorithm=2,4")));
}
