//! What is no scenario: messages of a host, the query of an address, and histories.

use super::{PLAY_BYTES_MAX, READ_BYTES_MAX, check_mutations, mutate_texts, pick};
use crate::support::chaos_scenarios;
use crate::support::damaged_input;
use crate::support::library_scenarios::{scenarios, swarms};
use faultline_analysis::chaos::with_clients;
use faultline_analysis::client_history;
use faultline_check::{History, Model, check};
use faultline_kernel::KeyedRng;
use faultline_scenario::{Scenario, link};
use faultline_session::{HeadlessRun, Session};
use faultline_traces::history_file::HistoryFile;
use faultline_wasm::host_message::{self, HostFieldValue, OutgoingMessage};
use faultline_wasm::host_message_handler;
use faultline_wasm::view_options::ViewOptions;
use serde_json::{Value, json};

/// How many steps are played after each message.
const STEPS: u32 = 200;

/// How many steps the checker may take for one history.
const CHECKER_STEPS: u64 = 2_000;

/// Does what a host asks, if it is understood; the answer is no longer than what it is about.
fn handle_message(text: &str) -> bool {
    let Ok(value) = serde_json::from_str::<Value>(text) else { return false };
    let (answer, accepted) = match host_message::read(&|name: &str| {
        HostFieldValue::of_json(&value, name)
    }) {
        Err(refusal) => (*refusal, false),
        Ok((id, ask)) => {
            let scenario = Scenario::plain("echo", 1).expect("the protocol exists");
            let mut session = Session::open(scenario).expect("a plain scenario opens");
            let answer = OutgoingMessage::new(host_message_handler::execute(&mut session, ask), id);
            session.work(STEPS);
            session.tick(16.0);
            drop((host_message_handler::state(&session), host_message_handler::tick(&session)));
            (answer, true)
        }
    };
    let answer = serde_json::to_string(&answer).expect("an answer has a form");
    assert!(answer.len() < 20_000 + text.len(), "{} bytes", answer.len());
    accepted
}

/// What a host may say, with all that the library has to load.
fn messages() -> Vec<Value> {
    let speak = |kind: &str| json!({ "app": "faultline", "v": 1, "id": 7, "type": kind });
    let mut messages: Vec<Value> =
        host_message_handler::FEATURES.iter().map(|kind| speak(kind)).collect();
    let mut add = |kind: &str, part: &str, value: Value| {
        let mut message = speak(kind);
        message[part] = value;
        messages.push(message);
    };
    add("seek", "timeUs", json!(1_500.0));
    add("seek", "events", json!(12));
    add("setSpeed", "speed", json!(0.02));
    for (_, scenario) in scenarios().into_iter().chain(swarms()) {
        add("load", "link", json!(link::encode(&scenario)));
        add("load", "scenario", json!(scenario.to_json()));
    }
    messages
}

#[test]
fn hostile_messages_of_a_host_are_obeyed_or_refused() {
    let trees = messages();
    let texts: Vec<String> = trees.iter().map(Value::to_string).collect();
    let make = |rng: &mut KeyedRng| {
        if rng.chance(500_000) {
            let (one, other) = pick(&trees, rng);
            return damaged_input::tree(one, other, rng).to_string();
        }
        let (one, other) = pick(&texts, rng);
        damaged_input::text(one, other, rng)
    };
    check_mutations("messages", 5, PLAY_BYTES_MAX, make, handle_message);
}

/// What clients of Raft saw, in both models: some runs append.
fn histories() -> Vec<(Model, String)> {
    let recorded = |seed| {
        let plain = chaos_scenarios::raft(3, None, seed);
        let scenario =
            with_clients(&plain, seed, chaos_scenarios::UNTIL).expect("Raft has clients");
        let mut recording = HeadlessRun::begin(&scenario, false).expect("it is sound");
        recording.record_clients();
        recording.play_until(faultline_kernel::Time(350_000));
        let (model, lines) = client_history::of_run(&recording);
        let line = |line| serde_json::to_string(&line).expect("a line has a form") + "\n";
        (model, lines.into_iter().map(line).collect())
    };
    (0..16).map(recorded).collect()
}

#[test]
fn hostile_histories_are_checked_or_refused() {
    let (models, texts): (Vec<Model>, Vec<String>) = histories().into_iter().unzip();
    for (number, wanted) in (7..).zip([Model::Register, Model::KeyValue]) {
        let of_model = texts.iter().zip(&models).filter(|(_, model)| **model == wanted);
        let texts: Vec<String> = of_model.map(|(text, _)| text.clone()).collect();
        let read = |text: &str| match History::read(wanted, text) {
            Ok(history) => {
                drop(check(&history, CHECKER_STEPS));
                true
            }
            Err(bad) => {
                assert!(bad.to_string().len() < 20_000 + 4 * text.len(), "it is a sentence");
                false
            }
        };
        let name = format!("histories ({wanted:?})");
        check_mutations(&name, number, READ_BYTES_MAX, mutate_texts(&texts), read);
    }
}

#[test]
fn hostile_files_of_jepsen_are_checked_or_refused() {
    let texts = [
        include_str!("../../histories/records.edn"),
        include_str!("../../histories/maps.edn"),
        include_str!("../../histories/log.txt"),
        include_str!("../../histories/list.json"),
    ];
    let read = |text: &str| {
        let history = HistoryFile::read(text).and_then(|file| {
            let history = |model| file.history(&file.interpretation(model));
            history(Model::Register).or_else(|_| history(Model::KeyValue))
        });
        match &history {
            Ok(history) => drop(check(history, CHECKER_STEPS)),
            Err(bad) => assert!(bad.to_string().len() < 20_000 + 4 * text.len(), "{bad}"),
        }
        history.is_ok()
    };
    assert!(texts.into_iter().all(read), "they are sound before they are damaged");
    let texts = texts.map(str::to_owned);
    check_mutations("files of Jepsen", 22, READ_BYTES_MAX, mutate_texts(&texts), read);
}

/// Queries of pages that embed.
const QUERIES: [&str; 7] = [
    "?embed=1&controls=play&theme=dark&panels=events,captions&autoplay=1",
    "?speed=1%2F50&t=700&until=1200&loop=1&start=click",
    "?motion=reduced&edit=0&lang=en-GB&panels=none",
    "?theme=contrast&speed=0.02&motion=auto&utm_source=a+course",
    "?panels=library%2Cinspector,properties,sentence&controls=none",
    "?embed=true&autoplay=no&edit=yes&loop=false&lang=%65%6e",
    "?t=18446744073709551615&until=0&speed=100",
];

#[test]
fn hostile_queries_are_read_and_what_they_mean_is_told() {
    let texts = QUERIES.map(str::to_owned);
    let read = |query: &str| {
        let options = ViewOptions::parse(query, query.len().is_multiple_of(2));
        assert!(options.class().len() < 500, "{}", options.class());
        assert_ne!(options.has_story(), options.class().contains("no-captions"));
        assert!(options.has_tools() || !options.has_playground() || options.details);
        assert!(options.editable || !options.has_tools());
        assert!(options.speed.is_none_or(|speed| (0.000_1..=100.0).contains(&speed)));
        assert!(options.autoplay.is_none_or(|plays| plays == options.plays_without_reader()));
        assert!(options.invalid_options.iter().all(|param| param.value.len() < 500));
        options.invalid_options.is_empty()
    };
    check_mutations("queries", 10, READ_BYTES_MAX, mutate_texts(&texts), read);
}
