//! What programs do in the terminal's engine. `tests/bench/engine.test.mjs` holds browsers to the
//! same golden.

mod explanations;
mod optional;

use faultline_engine::case_player as player;
use std::fs;

const GOLDEN: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/cases.golden");

fn played(host: &dyn faultline_foreign::host::Host, case: &str) -> String {
    player::play(host, case).unwrap_or_else(|error| panic!("{error}"))
}

/// One host plays all cases, so most run in the memory of a program that has failed.
fn all_cases_played() -> String {
    let host = faultline_engine::host();
    player::cases().map(|(name, case)| format!("=== {name}\n{}\n", played(&*host, case))).collect()
}

#[test]
fn every_case_has_the_effects_and_the_fuel_of_the_golden() {
    // The cases have the deepest recursions, and this is all the stack that the engine asks for.
    let thread = std::thread::Builder::new().stack_size(1 << 20).spawn(all_cases_played);
    let all = thread.expect("a thread starts").join().expect("the cases can be played");
    if std::env::var_os("FAULTLINE_UPDATE").is_some() {
        fs::write(GOLDEN, &all).expect("the golden can be written");
    }
    let golden = fs::read_to_string(GOLDEN).expect("there is a golden").replace("\r\n", "\n");
    for (found, expected) in all.split("\n=== ").zip(golden.split("\n=== ")) {
        assert_eq!(found, expected, "stored runs would change");
        let has_failed =
            found.trim_end().lines().last().is_some_and(|it| it.starts_with("  fails"));
        assert_eq!(has_failed, found.starts_with("fails: "), "{found}");
    }
    assert_eq!(all.len(), golden.len(), "the golden has other cases");
}

#[test]
fn a_node_does_not_notice_what_its_memory_has_held() {
    let probe = "const things = new Map();
        for (let i = 0; i < 3000; i++) things.set({}, new Uint8Array(300));
        console.log(typeof leftover, [].map, [...things.values()].some((it) => it.includes(1)));";
    let first = played(&*faultline_engine::host(), probe);
    assert!(first.contains("undefined [Function: map] false"), "{first}");
    let host = faultline_engine::host();
    let spoiler = "globalThis.leftover = new Uint8Array(2e6).fill(1); delete Array.prototype.map;";
    for earlier in [spoiler, "JSON.parse('['.repeat(1e5))", probe] {
        played(&*host, earlier);
        assert_eq!(played(&*host, probe), first, "after {earlier}");
    }
}

#[test]
fn a_program_as_editors_save_it_runs_as_a_clean_one() {
    let effects = |program: &str| {
        let all = played(&*faultline_engine::host(), program);
        all.split_once('\n').expect("a step has a line").1.to_owned()
    };
    let clean = "#!/usr/bin/env node\nrequire('./node').main();\n\nconsole.log(`a\nb`);";
    assert!(effects(clean).starts_with("  logs in line 4: a\nb\n"), "{}", effects(clean));
    assert_eq!(effects(&format!("\u{feff}{}", clean.replace('\n', "\r\n"))), effects(clean));
}
