//! Work that students have done in the library of a release still counts, however its stories are
//! reworded, translated or illustrated.

mod released_digests;
mod released_tours;
mod stored_work;

use faultline_scenario::sources::library;
use faultline_scenario::{Scenario, ScenarioFile};
use serde_json::{Value, json};
use std::path::PathBuf;
use std::sync::LazyLock;

/// The keys whose values a rewording or a translation replaces.
const TEXT_KEYS: [&str; 6] = ["title", "summary", "text", "because", "hint", "shows"];

/// A story of the library, as its file has it.
struct Story {
    name: String,
    file: Value,
    scenario: Scenario,
}

impl Story {
    fn new(name: &str, file: Value) -> Self {
        let scenario = ScenarioFile::of_value(file.clone()).scenario();
        let scenario = scenario.unwrap_or_else(|error| panic!("{name}: {error}"));
        Self { name: name.to_owned(), file, scenario }
    }

    /// The same story with other words everywhere, other names, and other pointing.
    fn retold(&self) -> Self {
        let mut file = self.file.clone();
        reword(&mut file);
        file["focus"] = json!("another-picture");
        if !self.scenario.is_swarm() {
            file["names"] = json!({ "n1": "Erster" });
            for step in file["steps"].as_array_mut().expect("a story has steps") {
                step["point"] = json!({ "on": ["n1:some-id"], "words": "Hier" });
            }
        }
        Self::new(&self.name, file)
    }
}

fn reword(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(reword),
        Value::Object(entries) => {
            // Requests and disks are data, whatever their keys are called.
            let is_data = |key: &str| ["inputs", "disks"].contains(&key);
            for (key, value) in entries.iter_mut().filter(|(key, _)| !is_data(key)) {
                match value {
                    Value::String(text) if TEXT_KEYS.contains(&key.as_str()) => {
                        *text = text.chars().rev().chain(['ü']).collect();
                    }
                    other => reword(other),
                }
            }
        }
        _ => {}
    }
}

static STORIES: LazyLock<Vec<Story>> = LazyLock::new(|| {
    let read = |row: faultline_scenario::LibraryRow| {
        let path = format!("crates/protocols/src/{}/scenarios/{}.toml", row.protocol, row.id);
        let mut file: toml::Table = read_file(&path).parse().expect("it was compiled");
        file.remove("order");
        let name = format!("{}/{}", row.protocol, row.id);
        file.contains_key("steps").then(|| Story::new(&name, json!(file)))
    };
    library::rows().into_iter().filter_map(read).collect()
});

static RETOLD_STORIES: LazyLock<Vec<Story>> =
    LazyLock::new(|| STORIES.iter().map(Story::retold).collect());

fn story<'a>(stories: &'a [Story], name: &str) -> &'a Story {
    let found = stories.iter().find(|story| story.name == name);
    found.unwrap_or_else(|| panic!("{name} was released, and courses name it: keep its file"))
}

fn in_repository(path: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../../..").join(path)
}

fn read_file(path: &str) -> String {
    std::fs::read_to_string(in_repository(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}
