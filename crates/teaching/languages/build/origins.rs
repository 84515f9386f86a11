//! Says how the English of each translation is recognised in the files of the built page.
//! `web/pack/language-parts.mjs` divides the packs with this.

use crate::compile::TITLES;
use crate::key::{self, KEY_DIGITS};
use crate::message_format;
use crate::po::Entry;
use serde_json::{Map, Value, json};

/// For each key the part, the context and the needles of its text. A file that has the text
/// contains one of the needles.
pub(crate) struct Origins(Map<String, Value>);

impl Origins {
    pub(crate) fn of(english: &[Entry]) -> Self {
        let mut all = Self(Map::new());
        for entry in english {
            let (key, needles) =
                if entry.is_message() { of_message(entry) } else { of_text(entry) };
            all.add(key, entry, &needles);
        }
        for title in english.iter().filter(|entry| TITLES.contains(&&*entry.context)) {
            all.add_composed(&title.english);
        }
        all
    }

    /// Adds a text that code puts together, so that no file shows where it is needed.
    pub(crate) fn add_composed(&mut self, english: &str) {
        self.add(key::of_text(english), &Entry::default(), &[]);
    }

    pub(crate) fn into_json(self) -> String {
        Value::Object(self.0).to_string()
    }

    fn add(&mut self, key: u64, entry: &Entry, needles: &[String]) {
        let origin = json!({ "part": entry.part, "context": entry.context, "needles": needles });
        self.0.insert(format!("{key:0KEY_DIGITS$x}"), origin);
    }
}

fn of_message(Entry { context: id, english, .. }: &Entry) -> (u64, Vec<String>) {
    let pattern = message_format::read(english).expect("it was compiled from Fluent").pattern;
    let mut needles = vec![format!("{id}\n{pattern}")];
    // Courses have the goals of all playgrounds, without the ids of their messages.
    if id.contains("-goal-") {
        needles.push(format!("\t{pattern}"));
    }
    (key::of_message(id, &pattern), needles)
}

fn of_text(Entry { context, english, .. }: &Entry) -> (u64, Vec<String>) {
    let unescaped = english.split(['"', '\\', '\n', '\r', '\t', '&', '<', '>']);
    let mut needles = Vec::from_iter(unescaped.max_by_key(|run| run.len()).map(str::to_owned));
    // The forms of a term are a list in JSON.
    if context.ends_with(".words") {
        needles.push(english.replace(", ", "\",\""));
    }
    (key::of_text(english), needles)
}
