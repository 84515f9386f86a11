//! Every scenario of the library, played, must be what it was: goldens beside each scenario.
//!
//! `FAULTLINE_UPDATE=1 cargo xtask test --protocol NAME` writes those of one protocol anew, and
//! `FAULTLINE_UPDATE=1 cargo test -p faultline-tests` all; read the diff and commit what you
//! understand.

use crate::support::library_scenarios::{DEFAULT_END, all, golden_path, scenarios, swarms};
use faultline_analysis::swarm::SwarmRun;
use faultline_scenario::{Scenario, protocols};
use faultline_session::HeadlessRun;
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::{env, fs};

#[test]
fn every_scenario_is_what_it_was() {
    compare(scenarios(), |scenario| {
        let recording = HeadlessRun::of(scenario, DEFAULT_END).expect("a scenario can be played");
        let digest = recording.log().digest(recording.log().len());
        format!("{}check {digest:016x}\n", recording.transcript())
    });
}

#[test]
fn every_swarm_is_counted_as_it_was() {
    compare(swarms(), |scenario| {
        let run = SwarmRun::of(scenario, DEFAULT_END).expect("a scenario can be played");
        format!("{}check {}\n", run.table(), run.check_value())
    });
}

fn compare(scenarios: Vec<(String, Scenario)>, play: impl Fn(&Scenario) -> String) {
    let update = env::var_os("FAULTLINE_UPDATE").is_some();
    let on_ci = env::var_os("CI").is_some();
    assert!(!(update && on_ci), "a test cannot check what it rewrites: unset FAULTLINE_UPDATE");
    let mut differ = Vec::new();
    for (id, scenario) in scenarios {
        let found = play(&scenario);
        let path = golden_path(&id);
        if update {
            fs::write(&path, &found).expect("the folder is there");
        } else if fs::read_to_string(&path).ok().as_ref() != Some(&found) {
            let wanted = fs::read_to_string(&path).unwrap_or_default();
            let first = wanted.lines().zip(found.lines()).find(|(wanted, found)| wanted != found);
            differ.push(format!("{id}: {first:#?}"));
        }
    }
    assert!(differ.is_empty(), "not as before (FAULTLINE_UPDATE=1 rewrites):\n{differ:#?}");
}

#[test]
fn every_expectation_comes_true() {
    let mut unmet = Vec::new();
    for (id, scenario) in scenarios() {
        let recording = HeadlessRun::of(&scenario, DEFAULT_END).expect("a scenario can be played");
        let missed = recording.unmet_expectations(&scenario);
        unmet.extend(missed.into_iter().map(|what| format!("{id}: {what}")));
    }
    assert!(unmet.is_empty(), "{unmet:#?}");
}

#[test]
fn every_golden_belongs_to_a_scenario() {
    let known: BTreeSet<PathBuf> = all().iter().map(|(id, _)| golden_path(id)).collect();
    let mut found = 0;
    for (about, _) in protocols() {
        let folder = golden_path(&format!("{}/x", about.id)).with_file_name("");
        for entry in fs::read_dir(&folder).expect("a protocol has scenarios") {
            let path = folder.join(entry.expect("it can be read").file_name());
            if path.extension().is_some_and(|extension| extension == "log") {
                assert!(known.contains(&path), "{} has no scenario", path.display());
                found += 1;
            }
        }
    }
    // The other tests may not have written the first golden of a new scenario yet.
    let update = env::var_os("FAULTLINE_UPDATE").is_some();
    assert!(update || found == known.len(), "a scenario has no golden");
}
