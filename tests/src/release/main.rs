//! What a release offered is still offered: links, files, commands and JSON.
//!
//! `tests/release/README.md` says what is recorded and how. This program uses only what the first
//! recorded release has, so that it also compiles there.

mod catalogue;
mod commands;
mod corrections;
mod differences;
mod earlier_commit;
mod event_digests;
mod records;
mod scenarios;
mod sessions;
mod shared_runs;

#[path = "../parallel.rs"]
mod parallel;

use records::Topic;

/// Each has a file of records in the folder of each release.
const TOPICS: [&Topic; 7] = [
    &scenarios::WHOLE_LINKS,
    &sessions::LIBRARY_LINKS,
    &shared_runs::SHARED_RUNS,
    &catalogue::LISTING,
    &catalogue::METRICS,
    &catalogue::RANDOM_FAULTS,
    &commands::COMMANDS,
];

#[test]
fn the_link_of_every_scenario_plays_the_same_run() {
    scenarios::WHOLE_LINKS.hold();
}

#[test]
fn library_links_open_at_the_same_moment() {
    sessions::LIBRARY_LINKS.hold();
}

#[test]
fn links_with_interventions_and_branches_open_as_they_were_shared() {
    shared_runs::SHARED_RUNS.hold();
}

#[test]
fn every_knob_metric_and_name_is_still_listed() {
    catalogue::LISTING.hold();
}

#[test]
fn metrics_have_the_same_values() {
    catalogue::METRICS.hold();
}

#[test]
fn a_seed_gives_the_same_random_faults() {
    catalogue::RANDOM_FAULTS.hold();
}

#[test]
fn commands_give_the_same_exit_codes_and_json() {
    commands::COMMANDS.hold();
}
