//! The translation of an author's own story.

use crate::po::Entry;
use crate::prose;
use faultline_scenario::{Error, Scenario};
use serde_json::Value;

/// The texts of a scenario, each once.
#[must_use]
pub fn texts(scenario: &Scenario) -> Vec<Entry> {
    let mut entries: Vec<Entry> = Vec::new();
    prose::visit(&mut json_of(scenario), "story", &mut |place, text| {
        let text = text.trim().replace('\r', "");
        if prose::has_words(&text) && !entries.iter().any(|entry| entry.english == text) {
            entries.push(Entry::new("", place, &text));
        }
    });
    entries
}

/// A copy of a scenario with the texts that have a translation. Its title, questions and answers
/// keep their former words in `known_as`, so a course counts both as the same story.
///
/// # Errors
/// If a translation is too long for its place.
pub fn translate(scenario: &Scenario, entries: &[Entry]) -> Result<Scenario, Error> {
    let mut json = json_of(scenario);
    remember(&mut json, "title");
    let steps = json.get_mut("steps").and_then(Value::as_array_mut).into_iter().flatten();
    for question in steps.filter_map(|step| step.get_mut("question")) {
        remember(question, "text");
        let answers = question.get_mut("answers").and_then(Value::as_array_mut);
        answers.into_iter().flatten().for_each(|answer| remember(answer, "text"));
    }
    prose::visit(&mut json, "story", &mut |_, text| {
        let english = text.trim().replace('\r', "");
        if let Some(entry) = entries.iter().find(|it| it.is_translated() && it.english == english) {
            text.clone_from(&entry.translation);
        }
    });
    Scenario::from_json(&json.to_string())
}

fn json_of(scenario: &Scenario) -> Value {
    serde_json::from_str(&scenario.to_json()).expect("a scenario is written as JSON")
}

/// Copies a text into `known_as`, unless that has earlier words.
fn remember(object: &mut Value, key: &str) {
    if object["known_as"].is_null() && object[key].is_string() {
        object["known_as"] = object[key].clone();
    }
}
