//! Scenarios: as JSON, as links, as names of the library, as TOML.

use super::{PLAY_BYTES_MAX, check_mutations, mutate_texts, pick};
use crate::support::damaged_input;
use crate::support::library_scenarios::{golden_path, scenarios, swarms};
use crate::support::random_commands::random_session;
use faultline_analysis::swarm::SwarmSession;
use faultline_kernel::{KeyedRng, NodeId, Time};
use faultline_scenario::{Error, Input, Scenario, ScenarioFile, library, link, scenario};
use faultline_session::{Command, Session, describe, saved};
use serde_json::Value;
use std::sync::OnceLock;

/// How many steps of what was accepted are played.
const STEPS: u32 = 200;

/// Of a larger swarm than this only the beginning is played.
const SWARM_NODES_MAX: u32 = 20_000;

/// Valid scenarios: the library, and some with branches and many kinds of interventions.
fn corpus() -> Vec<Scenario> {
    static CORPUS: OnceLock<Vec<Scenario>> = OnceLock::new();
    CORPUS.get_or_init(make_corpus).clone()
}

fn make_corpus() -> Vec<Scenario> {
    let library = scenarios().into_iter().map(|(_, scenario)| scenario);
    let walked = library.clone().zip(0..).map(|(scenario, seed)| random_session(&scenario, seed));
    let walked = walked.map(|session| saved::scenario(session.timeline())).collect::<Vec<_>>();
    let swarms = swarms().into_iter().map(|(_, scenario)| scenario);
    library.chain(walked).chain(swarms).collect()
}

/// Plays what was read; what was refused is refused in a sentence.
fn play(read: Result<Scenario, Error>) -> bool {
    let accepted = read.is_ok();
    match read {
        Ok(scenario) => open_and_play(scenario),
        Err(error) => assert!(error.to_string().len() < 20_000, "an error is a sentence"),
    }
    accepted
}

/// What was accepted can be opened, looked at and played: after the check nothing fails.
fn open_and_play(scenario: Scenario) {
    if scenario.is_swarm() {
        return open_and_play_swarm(scenario);
    }
    let mut session = Session::open(scenario).expect("what is accepted can be opened");
    session.work(STEPS);
    exercise_session(&mut session);
    assert!(
        session.timeline().heap_bytes() < 64 << 20,
        "{} bytes",
        session.timeline().heap_bytes()
    );
}

/// The same for a swarm; of a large one only the beginning.
fn open_and_play_swarm(scenario: Scenario) {
    let mut swarm = SwarmSession::open(scenario).expect("what is accepted can be opened");
    let budget = if swarm.count() > SWARM_NODES_MAX { 1 } else { u64::from(STEPS) * 100 };
    let commands = [
        Command::StepForward,
        Command::Play,
        Command::Intervene(Input::CrashSome { ppm: 250_000 }),
        Command::StepBack,
        Command::Intervene(Input::Crash { node: NodeId(0) }),
        Command::Undo,
        Command::Redo,
        Command::SeekTime(Time(50_000_000)),
        Command::End,
        Command::PreviousMark,
    ];
    for command in commands.into_iter().filter(|_| budget > 1) {
        let _ = swarm.apply(command);
        swarm.tick(16.0);
        swarm.work(budget);
    }
    drop((swarm.summary(), swarm.traffic_text(), swarm.input_sentences(), swarm.role_counts()));
    drop((swarm.explanation(&swarm.sides()), swarm.journal()));
    drop((swarm.story(), swarm.cells().count(), swarm.counts_over_time(0).count()));
    assert!(swarm.heap_bytes() < 128 << 20, "{} bytes", swarm.heap_bytes());
    let canonical = swarm.scenario_here();
    let again = Scenario::from_json(&canonical.to_json()).expect("what we write we read");
    assert_eq!(again, canonical);
}

fn exercise_session(session: &mut Session) {
    let commands = [
        Command::Play,
        Command::StepBack,
        Command::End,
        Command::StepForward,
        Command::Intervene(Input::Crash { node: NodeId(0) }),
        Command::StepForward,
        Command::PreviousMark,
        Command::Intervene(Input::Heal),
        Command::Undo,
        Command::ReturnToStory,
        Command::Continue,
        Command::Answer(0),
        Command::PreviousStep,
        Command::GoToStep(1),
    ];
    for command in commands {
        // Waits while it is still opening, which may take longer than we do.
        let _ = session.apply(command);
        session.tick(16.0);
        session.work(STEPS);
    }
    let end = session.timeline().event_count();
    drop((
        describe::scene(session.timeline()),
        session.story().view(),
        describe::sentence(session),
    ));
    drop((
        describe::events(session.timeline(), end.saturating_sub(20)..end),
        describe::properties(session.timeline()),
        describe::branches(session.timeline()),
    ));
    drop((
        describe::node_panel(session.timeline(), NodeId(0)),
        describe::why(session.timeline(), end.saturating_sub(1)),
    ));
    let canonical = saved::scenario(session.timeline());
    let again = Scenario::from_json(&canonical.to_json()).expect("what we write we read");
    assert_eq!(again, canonical);
}

#[test]
fn hostile_scenario_texts_are_read_or_refused() {
    let texts: Vec<String> = corpus().iter().map(Scenario::to_json).collect();
    let read = |text: &str| play(Scenario::from_json(text));
    check_mutations("texts", 1, PLAY_BYTES_MAX, mutate_texts(&texts), read);
}

#[test]
fn hostile_scenario_trees_are_read_or_refused() {
    let tree = |scenario: &Scenario| serde_json::from_str(&scenario.to_json()).expect("JSON");
    let trees: Vec<Value> = corpus().iter().map(tree).collect();
    let make = |rng: &mut KeyedRng| {
        let (one, other) = pick(&trees, rng);
        damaged_input::tree(one, other, rng).to_string()
    };
    check_mutations("trees", 2, PLAY_BYTES_MAX, make, |text| play(Scenario::from_json(text)));
}

#[test]
fn hostile_links_are_read_or_refused() {
    let links: Vec<String> = corpus().iter().map(link::encode).collect();
    check_mutations("links", 3, PLAY_BYTES_MAX, mutate_texts(&links), |text| {
        play(link::decode(text))
    });
}

#[test]
fn hostile_names_are_read_or_refused() {
    let name = |row: faultline_scenario::LibraryRow| {
        format!("#{}&n=5&seed=42", link::library_link(row.protocol, row.id))
    };
    let names = library().into_iter().map(name).enumerate();
    let names: Vec<String> = names.map(|(place, name)| as_mailed(&name, place)).collect();
    let read = |text: &str| {
        // Whatever it is, what is told of it is a part of it.
        assert!(link::unknown_param(text).is_none_or(|part| text.contains(part)));
        play(link::decode(text))
    };
    check_mutations("names", 4, PLAY_BYTES_MAX, mutate_texts(&names), read);
}

/// Half of all links as they are, and the others in one of the forms in which mail delivers them.
fn as_mailed(link: &str, place: usize) -> String {
    let encoded = || link.replace('#', "%23").replace('=', "%3D").replace('&', "%26");
    match place % 8 {
        0 => format!("See <https://example.org/?a=1{}>.", link.replace('&', "\r\n> &amp;")),
        1 => format!("https://redirect.example/?url=https%3A%2F%2Fa.example{}&e=1", encoded()),
        2 => link.replace('=', "=3D").replace('-', "-=\r\n"),
        3 => format!("[“{link}…”](https://example.org/{link}?utm_source=mail)"),
        _ => link.to_owned(),
    }
}

/// Half of all files as they are, and the others as people type them or paste them.
fn as_typed(file: String, place: usize) -> String {
    match place % 6 {
        0 => file.replace("= \"", "=\u{a0}“").replace("\"\n", "”\n"),
        1 => file.replace("\"n", "\"N").replace("_us = ", "_ms = ").replace("_000\n", ".0\n"),
        2 => file.replace("at_us = ", "At = \"1.5 s\" # ").replace(" = 1\n", " = \"1\"\n"),
        _ => file,
    }
}

#[test]
fn hostile_scenario_files_are_read_or_refused() {
    let file = |(id, _): (String, Scenario)| {
        std::fs::read_to_string(golden_path(&id).with_extension("toml")).expect("it is there")
    };
    let files = scenarios().into_iter().map(file).enumerate();
    let mut files: Vec<String> = files.map(|(place, file)| as_typed(file, place)).collect();
    files.extend([library_text().replace("\":", "”\u{a0}:"), as_mailed("#p=echo&seed=7", 0)]);
    let read = |text: &str| {
        let bytes: Vec<u8> = match text.len() % 8 {
            0 => format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect(),
            1 => text.chars().map(|letter| u32::from(letter).to_le_bytes()[0]).collect(),
            _ => text.into(),
        };
        play(ScenarioFile::from_bytes(&bytes).and_then(|file| file.scenario()))
    };
    check_mutations("files", 6, PLAY_BYTES_MAX, mutate_texts(&files), read);
}

#[test]
fn a_small_link_that_unpacks_to_much_is_refused() {
    let mut bomb = library_text();
    bomb.insert_str(1, &" ".repeat(scenario::JSON_BYTES_MAX));
    let padded = link::encode_json(&bomb);
    assert!(padded.len() < link::READ_CHARS_MAX, "it is small: {}", padded.len());
    let memory = allocation_counter::measure(|| {
        let refused = link::decode(&padded).expect_err("it is large");
        assert!(refused.to_string().contains("too large"), "{refused}");
    });
    let most = 4 * scenario::JSON_BYTES_MAX as u64;
    assert!(memory.bytes_max < most, "{} bytes to refuse it", memory.bytes_max);
}

fn library_text() -> String {
    faultline_scenario::default_scenario().expect("the library is not empty").to_json()
}
