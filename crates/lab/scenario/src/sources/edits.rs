//! Puts edited messages and stories in the place of those that were compiled in. The page of
//! `cargo xtask serve` does that once, before it opens anything.

use crate::catalogue::protocol_catalogue::{self, BundledScenario};
use crate::catalogue::words;
use crate::{Error, Scenario, ScenarioFile};
use std::collections::BTreeMap;

/// Rewords messages. Each is given by its id, its compiled pattern and its new one.
pub fn reword(messages: Vec<[String; 3]>) {
    words::REWORDED.get_or_init(|| messages);
}

/// Replaces stories by the texts of their files, which are given by their paths. Returns the
/// mistakes; a story that has one stays as it was compiled.
pub fn replace_stories(files: &BTreeMap<String, String>) -> Vec<String> {
    let mut mistakes = Vec::new();
    for entry in protocol_catalogue::entries() {
        let mut stories = entry.bundle().map_or(Vec::new(), |bundle| bundle.scenarios.to_vec());
        for story in &mut stories {
            let path = format!("crates/protocols/src/{}/scenarios/{}.toml", entry.id, story.id);
            match files.get(&path).map(|text| edited(story, entry.id, text)) {
                Some(Ok(new)) => *story = new,
                Some(Err(error)) => mistakes.push(format!("{path}: {error}")),
                None => {}
            }
        }
        entry.replace_scenarios(stories.leak());
    }
    mistakes
}

/// Reads a story as strictly as the library does, which respells nothing.
fn edited(story: &BundledScenario, protocol: &str, text: &str) -> Result<BundledScenario, Error> {
    let file = ScenarioFile::from_toml(text)?;
    let mut value = file.value().cloned().unwrap_or_default();
    let json = value.to_string().leak();
    let numbered = protocol_catalogue::protocol(protocol)?.number_choices(&mut value);
    let read = numbered.and_then(|()| Scenario::from_value(&value));
    read.map_err(|error| file.with_position(error))?;
    let [title, summary] =
        ["title", "summary"].map(|key| &*value[key].as_str().unwrap_or_default().to_owned().leak());
    Ok(BundledScenario { title, summary, json, ..*story })
}
