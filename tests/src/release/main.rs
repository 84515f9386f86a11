//! What a release offered is still offered: links, files, commands and JSON.
//!
//! `tests/release/README.md` says what is recorded and how.

mod catalogue;
mod changed_rules;
mod commands;
mod comparisons;
mod conditions;
mod corrections;
mod courses;
mod diagrams;
mod differences;
mod earlier_commit;
mod edited_runs;
mod event_digests;
mod homework;
mod picture_reading;
mod pictures;
mod playgrounds;
mod problems;
mod process_tests;
mod programs;
mod python;
mod recordings;
mod records;
mod rust_functions;
mod scenarios;
mod scripts;
mod searches;
mod sessions;
mod shared_runs;
mod situations;
mod tour_homework;
mod tour_work;
mod what_ifs;

use faultline_tests::{folders, parallel};
use records::Topic;

/// Each has a file of records in the folder of each release.
const TOPICS: [&Topic; 29] = [
    &scenarios::WHOLE_LINKS,
    &sessions::LIBRARY_LINKS,
    &shared_runs::SHARED_RUNS,
    &catalogue::LISTING,
    &catalogue::METRICS,
    &catalogue::RANDOM_FAULTS,
    &commands::COMMANDS,
    &pictures::TARGETS,
    &pictures::VIEWS,
    &programs::PROGRAMS,
    &programs::EXERCISES,
    &courses::COURSES,
    &recordings::RECORDINGS,
    &process_tests::PROCESS_TESTS,
    &python::PYTHON,
    &playgrounds::PLAYGROUNDS,
    &searches::SEARCHES,
    &diagrams::DIAGRAMS,
    &problems::PROBLEMS,
    &problems::EXAMS,
    &situations::SITUATIONS,
    &changed_rules::CHANGED_RULES,
    &scripts::SCRIPTS,
    &scripts::SCRIPT_LINKS,
    &conditions::CONDITIONS,
    &tour_work::TOUR_WORK,
    &what_ifs::WHAT_IFS,
    &comparisons::COMPARISONS,
    &edited_runs::EDITED_RUNS,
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

#[test]
fn the_steps_of_every_story_point_at_the_same_things() {
    pictures::TARGETS.hold();
}

#[test]
fn a_link_keeps_its_focus_and_its_places() {
    pictures::VIEWS.hold();
}

#[test]
fn a_program_in_a_link_gives_the_same_events_and_verdict() {
    programs::PROGRAMS.hold();
}

#[test]
fn an_exercise_checks_a_program_with_the_same_runs() {
    programs::EXERCISES.hold();
}

#[test]
fn courses_receipts_and_progress_count_the_same() {
    courses::COURSES.hold();
}

#[test]
fn recordings_and_traces_play_the_same() {
    recordings::RECORDINGS.hold();
}

#[test]
fn a_test_of_processes_takes_the_same_flags_and_writes_the_same_files() {
    process_tests::PROCESS_TESTS.hold();
}

#[test]
fn python_has_the_same_functions_and_results() {
    python::PYTHON.hold();
}

#[test]
fn playgrounds_start_the_same_and_reached_goals_still_count() {
    playgrounds::PLAYGROUNDS.hold();
}

#[test]
fn searches_give_the_same_answers() {
    searches::SEARCHES.hold();
}

#[test]
fn diagrams_have_the_same_events_and_timestamps() {
    diagrams::DIAGRAMS.hold();
}

#[test]
fn problems_have_the_same_instances_and_answers() {
    problems::PROBLEMS.hold();
}

#[test]
fn the_code_of_an_exam_gives_the_same_variants() {
    problems::EXAMS.hold();
}

#[test]
fn situations_keep_their_nodes_and_their_answers() {
    situations::SITUATIONS.hold();
}

#[test]
fn changed_rules_give_the_same_runs() {
    changed_rules::CHANGED_RULES.hold();
}

#[test]
fn scripts_give_the_same_runs_and_answers() {
    scripts::SCRIPTS.hold();
}

#[test]
fn links_to_scripts_keep_their_texts_and_their_moments() {
    scripts::SCRIPT_LINKS.hold();
}

#[test]
fn true_conditions_of_scripts_hold_and_end_a_wait_at_the_same_moment() {
    conditions::CONDITIONS.hold();
}

#[test]
fn work_in_courses_with_tours_keeps_its_points_and_its_chapter() {
    tour_work::TOUR_WORK.hold();
}

#[test]
fn links_to_what_ifs_open_as_they_were_shared() {
    what_ifs::WHAT_IFS.hold();
}

#[test]
fn links_to_comparisons_compare_the_same_runs() {
    comparisons::COMPARISONS.hold();
}

#[test]
fn edited_runs_keep_their_titles_settings_and_branches() {
    edited_runs::EDITED_RUNS.hold();
}
